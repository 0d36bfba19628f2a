export const id = 811;
export const ids = [811];
export const modules = {

/***/ 2811:
/***/ ((__unused_webpack_module, __webpack_exports__, __webpack_require__) => {

__webpack_require__.r(__webpack_exports__);
/* harmony export */ __webpack_require__.d(__webpack_exports__, {
/* harmony export */   parseCommandLine: () => (/* binding */ parseCommandLine)
/* harmony export */ });
/* harmony import */ var _actions_core__WEBPACK_IMPORTED_MODULE_4__ = __webpack_require__(6360);
/* harmony import */ var commander__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(8179);
/* harmony import */ var _model_js__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(182);
/* harmony import */ var _inputs_js__WEBPACK_IMPORTED_MODULE_2__ = __webpack_require__(1356);
/* harmony import */ var _reader_js__WEBPACK_IMPORTED_MODULE_3__ = __webpack_require__(9066);





const OPTIONS = {
    peers: ['nodes', 'the nodes, as an option'],
    timeout: ['duration', 'timeout per node'],
    wait: ['duration', 'keep polling until the gate passes, up to this long'],
    queues: [
        'names',
        'partitioned queues that the release creates; once all exist, a node that is down is only a warning',
    ],
    region: ['region', 'region for signing the queue lookup'],
    'default-port': ['port', 'SQS port of nodes listed without one'],
    'raft-port': [
        'ports',
        'require every node to report its members on these ports, or "none" to skip discovery',
    ],
    capability: ['name', 'capability that every node must advertise'],
};
const VARIABLES = {
    'access-key-id': 'HTFIFO_ACCESS_KEY_ID',
    'secret-access-key': 'HTFIFO_SECRET_ACCESS_KEY',
};
const EPILOG = `
Example:
  htfifo-gate kv01 kv02 kv03 --wait 5m

Environment:
  ${Object.values(VARIABLES).join(', ')}  credentials for the queue lookup

Exit codes: 0 passed, 1 failed, 2 invalid options`;
function parseCommandLine(argv) {
    const command = defineCommand();
    const usageError = parse(command, argv);
    const { json = false, verbose = (0,_actions_core__WEBPACK_IMPORTED_MODULE_4__/* .isDebug */ ._o)() } = command.opts();
    return {
        isCli: true,
        isJson: json,
        isVerbose: verbose,
        readInputs() {
            const error = checkNodeVersion() ?? rejectCredentialOptions(argv) ?? usageError;
            if (error)
                throw new _model_js__WEBPACK_IMPORTED_MODULE_1__/* .InputError */ .dz([error]);
            return (0,_inputs_js__WEBPACK_IMPORTED_MODULE_2__/* .readInputs */ .Ko)(createReader(command, argv));
        },
    };
}
function defineCommand() {
    const command = new commander__WEBPACK_IMPORTED_MODULE_0__/* .Command */ .uB('htfifo-gate')
        .description('Fails unless every elastickv node advertises htfifo on /sqs_health.')
        .argument('[nodes...]', 'every node of the cluster: host, host:port or URL');
    const defaults = _inputs_js__WEBPACK_IMPORTED_MODULE_2__/* .DEFAULTS */ .zY;
    for (const [name, [argument, description]] of Object.entries(OPTIONS)) {
        const suffix = defaults[name] ? ` (default: ${defaults[name]})` : '';
        command.option(`--${name} <${argument}>`, description + suffix, collect);
    }
    return command
        .option('--json', 'print the result as JSON, and progress on stderr')
        .option('--verbose', 'log requests and responses on stderr')
        .version(_model_js__WEBPACK_IMPORTED_MODULE_1__/* .VERSION */ .xv, '--version', 'print the version')
        .helpOption('-h, --help', 'print this help')
        .addHelpText('after', EPILOG)
        .exitOverride();
}
const collect = (value, previous = []) => [...previous, value];
function parse(command, argv) {
    let helpOrVersion = '';
    command.configureOutput({
        outputError: () => undefined,
        writeOut(text) {
            helpOrVersion += text;
        },
    });
    try {
        command.parse(argv, { from: 'user' });
        return undefined;
    }
    catch (error) {
        if (!(error instanceof commander__WEBPACK_IMPORTED_MODULE_0__/* .CommanderError */ .b7))
            throw error;
        if (isHostOption(command))
            return '-h prints the help, and takes no node. List the nodes without it, as in: htfifo-gate kv01 kv02 kv03';
        if (error.exitCode === 0) {
            process.stdout.write(helpOrVersion);
            process.exit(0);
        }
        return error.message
            .replace(/^error: /, '')
            .replace(/=.*'/s, "'")
            .replaceAll('\n', ' ');
    }
}
function isHostOption(command) {
    const { args } = command;
    const hasNode = args.some((word) => !word.startsWith('-')) || 'peers' in command.opts();
    return hasNode && args.includes('-h') && !args.includes('--help');
}
function createReader(command, argv) {
    const optionValues = (name) => command.getOptionValue(new commander__WEBPACK_IMPORTED_MODULE_0__/* .Option */ .c$(`--${name}`).attributeName()) ?? [];
    const reader = new _reader_js__WEBPACK_IMPORTED_MODULE_3__/* .InputReader */ .i_({
        labelOf: (name) => VARIABLES[name] ?? (name === 'peers' ? name : `--${name}`),
        valuesOf(name) {
            const variable = VARIABLES[name];
            if (variable)
                return [process.env[variable] ?? ''];
            return name === 'peers'
                ? joinPeers(command.args, optionValues(name), argv)
                : optionValues(name);
        },
    });
    for (const argument of command.args) {
        const queue = /(?:^|[\s,;/])([\w-]+\.fifo)(?:$|[\s,;])/.exec(argument)?.[1];
        if (queue)
            reader.reject('peers', `${(0,_reader_js__WEBPACK_IMPORTED_MODULE_3__/* .quote */ .hD)(queue)} looks like a queue. Separate queues with commas, as in --queues a.fifo,b.fifo`);
    }
    return reader;
}
function joinPeers(args, lists, argv) {
    if (args.length === 0)
        return lists;
    const positional = args.map((argument) => argument.trim() || '""').join(' ');
    const isOptionFirst = argv.findIndex((word) => word.startsWith('--peers')) < argv.indexOf(args[0] ?? '');
    return isOptionFirst ? [...lists, positional] : [positional, ...lists];
}
function rejectCredentialOptions(argv) {
    const name = Object.keys(VARIABLES).find((name) => argv.some((word) => word.startsWith(`--${name}`)));
    return (name && `--${name} is not an option. Set the environment variable ${VARIABLES[name]} instead`);
}
function checkNodeVersion() {
    const [major = 0, minor = 0, patch = 0] = process.versions.node.split('.').map(Number);
    const version = major * 1e6 + minor * 1e3 + patch;
    const isSupported = version >= (major === 20 ? 20_018_001 : 22_001_000);
    return isSupported
        ? undefined
        : `htfifo-gate needs Node.js 22.1 or later, or 20.x from 20.18.1, but this is ${process.version}`;
}


/***/ })

};

export const id = 811;
export const ids = [811];
export const modules = {

/***/ 2811:
/***/ ((__unused_webpack_module, __webpack_exports__, __webpack_require__) => {

__webpack_require__.r(__webpack_exports__);
/* harmony export */ __webpack_require__.d(__webpack_exports__, {
/* harmony export */   readArguments: () => (/* binding */ readArguments)
/* harmony export */ });
/* harmony import */ var node_fs__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(3024);
/* harmony import */ var node_fs__WEBPACK_IMPORTED_MODULE_0___default = /*#__PURE__*/__webpack_require__.n(node_fs__WEBPACK_IMPORTED_MODULE_0__);
/* harmony import */ var commander__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(8179);
/* harmony import */ var yaml__WEBPACK_IMPORTED_MODULE_2__ = __webpack_require__(8815);
/* harmony import */ var _inputs_js__WEBPACK_IMPORTED_MODULE_3__ = __webpack_require__(8028);
/* harmony import */ var _reader_js__WEBPACK_IMPORTED_MODULE_4__ = __webpack_require__(9066);





/** Takes the inputs from the command line. Ends the process after --help and after a mistake. */
function readArguments() {
    const action = (0,yaml__WEBPACK_IMPORTED_MODULE_2__/* .parse */ .qg)((0,node_fs__WEBPACK_IMPORTED_MODULE_0__.readFileSync)(__webpack_require__.ab + "action.yml", 'utf8'));
    const { peers, ...options } = action.inputs;
    const command = new commander__WEBPACK_IMPORTED_MODULE_1__/* .Command */ .uB('htfifo-gate')
        .description(action.description)
        .argument('<peers...>', peers.description)
        // 0 after --help, otherwise 2.
        .exitOverride(({ exitCode }) => process.exit(exitCode && 2));
    // An older Node.js would fail later, with words that nobody understands.
    if (isOlder(process.versions.node, OLDEST_NODE))
        command.error(`htfifo-gate needs Node.js ${OLDEST_NODE} or newer, but this is ${process.version}`);
    for (const name in options)
        command.option(`--${name} <value>`, options[name].description, options[name].default);
    command.parse();
    const texts = new Map();
    for (const option of command.options)
        texts.set(option.name(), command.getOptionValue(option.attributeName()));
    try {
        return (0,_inputs_js__WEBPACK_IMPORTED_MODULE_3__/* .readInputs */ .Ko)(new _reader_js__WEBPACK_IMPORTED_MODULE_4__/* .InputReader */ .i_((name) => name === 'peers' ? joinNodes(command.args) : (texts.get(name) ?? '')));
    }
    catch (error) {
        return command.error(error.message);
    }
}
const OLDEST_NODE = '20.18.1';
/** Compares versions such as 18.20.4 and 20.18.1. */
const isOlder = (version, other) => version.localeCompare(other, 'en', { numeric: true }) < 0;
/** Joins arguments such as `kv01,kv02` and `kv03` to one list. */
function joinNodes(args) {
    // In `kv01 "$KV02" kv03`, for example.
    if (args.some((arg) => !arg.trim()))
        throw new Error('found an empty argument, expected a node. Is a variable not set?');
    return args.join(' ');
}


/***/ })

};

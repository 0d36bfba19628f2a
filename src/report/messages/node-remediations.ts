import type { NodeFailureCode } from '../../failure-kinds.ts'
import { type Context, type RequiredNode, USUAL_SQS_PORT, type Verdict } from '../../model.ts'
import { findOldNodes, needsOnlyUpgrades } from '../../policy/message-loss.ts'
import { upperFirst } from '../text/english.ts'
import { input, networkGuide, runbook, runner } from '../text/inputs-and-links.ts'
import { codeSpan } from '../text/markdown.ts'
import { addressWithPort, nameMembers } from '../text/names.ts'
import { formatDuration } from '../text/numbers.ts'

/** One safe first step for the nodes that need it. */
type Remediation = (context: Context, nodes: RequiredNode[], verdict: Verdict) => string

/** A `timeout` to try for a node that is slow. */
export const suggestTimeout = (context: Context): string =>
  input(context, 'timeout', formatDuration(3 * context.inputs.timeoutMs))

const peers = (context: Context) => input(context, 'peers')
const downRunbook = (context: Context) => runbook(context, 'a-node-is-down')

const checkProcess = (context: Context) =>
  `Check whether elastickv is running there, and read its log. Don't restart the other nodes. ${downRunbook(context)}`

const useScheme = (scheme: string) => (context: Context, nodes: RequiredNode[]) => {
  const urls = nodes.slice(0, 10).map(({ url }) => `${scheme}://${addressWithPort(url)}`)
  return `In ${peers(context)}, use ${codeSpan(urls.join(', '))}${nodes.length > 10 ? ' and so on' : ''}.`
}

const useSqsPort = (context: Context, nodes: RequiredNode[]) => {
  const hasTriedDefault = nodes.some(({ url }) => url.port === USUAL_SQS_PORT)
  return `Check that ${peers(context)} has the host and port from the node's \`--sqsAddress\` flag${hasTriedDefault ? '' : ` (usually port ${USUAL_SQS_PORT})`}.`
}

const addSqsPort: Remediation = (context, nodes) => {
  const { defaultPort } = context.inputs
  // Only one example: a list could be pasted over `peers`, which would drop the other nodes.
  const example = `http://${nodes[0]?.url.hostname}:${defaultPort === 80 ? USUAL_SQS_PORT : defaultPort}`
  const step = nodes.length === 1 ? 'the node itself, add its' : 'the nodes themselves, add their'
  return `A URL without a port means port 80. If you meant ${step} SQS port, as in ${codeSpan(example)}. If you meant a reverse proxy, check that it is running and reachable. ${runbook(context, 'the-sqs-port-is-closed')}`
}

const checkResponder: Remediation = (context, nodes) => {
  const advice = nodes.some(({ proxy }) => proxy)
    ? `Another service or ${runner(context)}'s proxy may have answered. ${useSqsPort(context, nodes)} ${bypassProxy(context, nodes)}`
    : `Another service or a reverse proxy may have answered. ${useSqsPort(context, nodes)}`
  return nodes.some(({ url }) => url.pathname !== '/')
    ? `${advice} If the path is a reverse proxy's, check that the proxy strips it. ${networkGuide(context)}`
    : advice
}

const bypassProxy = (context: Context, nodes: RequiredNode[]) => {
  // The new value replaces the runner's, so it has to include the existing entries.
  const hosts = new Set([...context.noProxy, ...nodes.slice(0, 50).map(({ url }) => url.hostname)])
  const setting = context.isCli
    ? `${codeSpan(`no_proxy=${[...hosts].join()}`)} in the environment`
    : `${codeSpan(`no_proxy: ${[...hosts].join()}`)} in the step's \`env\``
  return `To bypass ${runner(context)}'s proxy, set ${setting}. If the nodes are reachable only through a proxy, point \`http_proxy\` (or \`https_proxy\`) at an HTTP proxy that can reach their SQS port.`
}

/** The first step for each failure. The keys are in the order of the advice, most urgent first. */
export const REMEDIATIONS: Record<NodeFailureCode, Remediation | undefined> = {
  // Message loss. `message-loss.ts` has the one item for all old nodes.
  'too-old': undefined,
  'too-old-image': undefined,

  // What any restart can make worse.
  'membership-mismatch': (context) =>
    `Don't restart or replace any node yet, because each side may hold messages that the other lacks. If ${peers(context)} mixes two clusters, such as staging and production, check each one separately. Otherwise, the cluster may have split. ${runbook(context, 'a-node-is-not-in-the-cluster')}`,
  unhealthy: (context) => `Read the elastickv log there. ${downRunbook(context)}`,

  // Outages, starting with those that call for caution.
  'down-after-not-ready': (context) =>
    `Don't rerun while it is down: a new run would not remember that it wasn't ready, and it may come back in the same state. Read its elastickv log, and don't restart the other nodes. ${downRunbook(context)}`,
  'not-a-member': (context, [node]) =>
    `The members are ${nameMembers(node?.failure?.members ?? [])}. Don't start this node yet. If it was removed on purpose, remove it from ${peers(context)} too. If you aren't sure, keep it listed. ${runbook(context, 'a-node-is-not-in-the-cluster')}`,
  'port-80-unreachable': addSqsPort,
  refused: checkProcess,
  'all-refused': (context) =>
    `Every node refused the connection, so the port may be wrong, or elastickv may be stopped on all of them. Compare ${input(context, 'default-port')}, or any port in ${peers(context)}, with the nodes' \`--sqsAddress\` flag. ${runbook(context, 'the-sqs-port-is-closed')}`,
  'sqs-port-closed': (context) =>
    `Don't restart elastickv yet: it may still be starting. First check that it has an \`--sqsAddress\` flag, with the same port as ${input(context, 'default-port')} or ${peers(context)}. ${runbook(context, 'the-sqs-port-is-closed')}`,
  'tunnel-refused': () =>
    'This is a loopback address, so check whatever should have opened the SSH tunnel or started the node, and read its log.',
  reset: checkProcess,
  'tunnel-reset': (context) =>
    `If this is an SSH tunnel, check that its target is the node's \`--sqsAddress\`, and that sshd allows it (\`AllowTcpForwarding\`, and the key's \`permitopen\`). If so, check whether elastickv is running there. ${downRunbook(context)}`,
  'response-timeout': (context) =>
    `Read the elastickv log there. If the node is healthy but slow or far away, set ${suggestTimeout(context)}. ${downRunbook(context)}`,
  'tls-timeout': (context) =>
    `elastickv has no TLS, so check the reverse proxy at that address, and read its log. ${networkGuide(context)}`,
  'connect-failed': (context) =>
    `Check whether the host is up. If it is, look for a firewall between it and ${runner(context)}. ${downRunbook(context)}`,
  'server-error': (context) =>
    `elastickv always answers this probe with HTTP 200, so the error probably comes from a reverse proxy or load balancer. Check whether elastickv is running, then read its log and the proxy's. ${downRunbook(context)}`,
  'down-behind-proxy': (context) =>
    `${upperFirst(runner(context))}'s proxy reaches other nodes, so check this address for typos. ${checkProcess(context)}`,

  // The gate's own configuration.
  'connect-blocked': (context) =>
    `Check the outbound firewall rules and the routes of ${runner(context)}. ${networkGuide(context)}`,
  'multiple-addresses': (context) =>
    `Each address could be a different node. In ${peers(context)}, replace the load balancer or shared DNS name with the individual nodes. If the addresses all belong to one node, list one address that elastickv listens on.`,
  'dns-error': (context) =>
    `Check the spelling in ${peers(context)}. If it is correct, connect ${runner(context)} to the network that resolves the name (for example, over a VPN), or use the IP address.`,
  'member-dns-error': (context) =>
    `The cluster uses a name that ${runner(context)} can't resolve, such as a container's. Add any missing node to ${peers(context)}. If the cluster only has other names for the listed nodes, and the list is complete, set ${input(context, 'raft-port', 'none')}.`,
  'expects-http': (context, nodes) =>
    `${useScheme('http')(context, nodes)} If you expected TLS, use the address of your reverse proxy instead.`,
  'expects-https': useScheme('https'),
  'https-redirect': (context) =>
    `The gate doesn't follow redirects, so put that HTTPS URL in ${peers(context)}.`,
  'not-http': (context, nodes) => `It may be the Raft port. ${useSqsPort(context, nodes)}`,
  'tls-failed': (context) =>
    `elastickv has no TLS, so check that the reverse proxy at that address serves this hostname, and requires no client certificate. ${networkGuide(context)}`,
  'bad-certificate': (context) =>
    `If the issuer is an untrusted private CA, set the environment variable \`NODE_EXTRA_CA_CERTS\` to the path of its certificate. Otherwise, check the name in ${peers(context)}. If that is right, the reverse proxy must serve a valid certificate for it, with the full chain.`,
  'proxy-error': bypassProxy,
  'proxy-upstream-error': (context, nodes) =>
    `No node answered through this proxy, so either the nodes are down or the proxy can't reach them. ${bypassProxy(context, nodes)}`,
  'login-required': (context) =>
    `elastickv doesn't authenticate health probes, so this probably comes from a reverse proxy. Use the node's direct address in ${peers(context)}, or exempt \`GET /sqs_health\` from the proxy's authentication. Exempting \`POST /\` too would expose the SQS API, unless elastickv requires authentication.`,
  'route-missing': (context) =>
    `The reverse proxy probably has no route there: either the URL in ${peers(context)} is wrong, or the node is stopped and the proxy dropped its route. If the URL is right, check whether elastickv is running. ${downRunbook(context)}`,
  'unexpected-status': checkResponder,
  'invalid-body': checkResponder,
  'oversized-body': checkResponder,
  'request-failed': (context) =>
    `Check the address in ${peers(context)}, and read the elastickv log there. ${downRunbook(context)}`,
  'missing-capability': (context, _nodes, verdict) => {
    const checkSpelling = `Check the spelling of ${input(context, 'capability')}.`
    return findOldNodes(verdict).length > 0 || !needsOnlyUpgrades(verdict)
      ? `${checkSpelling} Don't upgrade for it until the other problems are resolved.`
      : `${checkSpelling} If it is correct, upgrade one node at a time, and only while all other nodes are up. ${runbook(context, 'restart-or-upgrade-nodes')}`
  },
  'raft-unavailable': (context, _nodes, { discovery }) => {
    const alternative =
      discovery === 'unavailable'
        ? ` If it is right but blocked, remove ${input(context, 'raft-port')} and list every node in ${peers(context)}.`
        : ''
    return `Check that ${input(context, 'raft-port')} is the port that the nodes use.${alternative} Never open that port to ${runner(context)}: it gives full access to the data. ${runbook(context, 'a-raft-port-does-not-answer')}`
  },
}

/** The failures whose step is the same whatever the Detail column says. */
const STEP_IGNORES_DETAIL: NodeFailureCode[] = [
  'down-after-not-ready',
  'refused',
  'all-refused',
  'port-80-unreachable',
  'reset',
]

/** Whether the advice on a node must repeat what was observed, because an annotation has no table. */
export const needsDetail = ({ failure }: RequiredNode): boolean =>
  failure !== undefined && !STEP_IGNORES_DETAIL.includes(failure.code)

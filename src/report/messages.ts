import type { NodeFailureCode } from '../model.ts'

/** The text for a failure code. */
export interface Message {
  /** The state of the node in a few words, for the log, the table and the headline. */
  state: string
  /** Set if the node itself is ready, and only its cluster is not as it should be. Ends the headline, after "but". */
  but?: string
  /** Says what was seen. Goes on after the address of the node. */
  seen: string
  /** The first step. It is certain and harmless, or a line to paste. */
  first: string
}

const RUNS_OLD_VERSION =
  'runs an elastickv from before 5 May 2026, which loses the messages of partitioned queues'

const READ_LOG =
  'On {hosts}, check whether elastickv is running, and read its log. What to do next: {runbook}#a-node-is-down'

// Without the brackets in [-], grep would also find itself.
const SHOW_ADDRESS = `this prints where elastickv listens: \`ps axww -o args | grep -oE '[-]-sqsAddress[= ][^ ]*'\`
   - If it is another port, write that into \`peers\`, as in \`kv01:9400\`.
   - If it is the address that was asked, elastickv is probably still loading its data: wait a few minutes.
   - If it is \`localhost\` or \`127.0.0.1\`, only the machine itself can ask elastickv there, and that flag has to change: {runbook}#a-node-is-down`

/**
 * All causes of failure, in the order in which people should act: first what may lose messages, then what is
 * down, because no other node may be restarted before that, then what is too old, then what could not be
 * asked, and last what may only be a wrong input.
 *
 * Words in braces are replaced. In `seen`, that is {evidence} and {cause}. In `first`, it is {runbook}, the facts
 * that `collectFacts` returns, and settings such as {raft-port: none}.
 */
export const MESSAGES: Record<NodeFailureCode, Message> = {
  'membership-mismatch': {
    state: 'ready, but in a separate cluster',
    but: 'they do not form one cluster',
    seen: 'is in a cluster that consists only of {evidence}',
    first:
      'Do not restart or replace any node yet: each part may have messages that the other lacks. If `peers` mixes two clusters, such as staging and production, give each of them a step of its own. Otherwise, read {runbook}#a-node-is-not-in-the-cluster',
  },
  unhealthy: {
    state: 'unhealthy',
    seen: 'says that its status is {evidence}',
    first: 'Read the log of elastickv on {hosts}. What to do next: {runbook}#a-node-is-down',
  },
  'not-a-member': {
    state: 'down or removed',
    seen: '{cause}. It is not among the members of the cluster, which are {evidence}',
    first:
      'If somebody has removed it from the cluster on purpose, take it out of `peers`. If you are not sure, leave it there, and read {runbook}#a-node-is-not-in-the-cluster',
  },
  refused: {
    state: 'down',
    seen: 'refused the connection: nothing is listening on that port',
    first: READ_LOG,
  },
  'all-refused': {
    state: 'not answering',
    seen: 'refused the connection: nothing is listening on that port',
    first: `Probably, elastickv listens on another port. On one of these machines, ${SHOW_ADDRESS}
   - If there is nothing, elastickv is down: {runbook}#a-node-is-down`,
  },
  'sqs-port-closed': {
    state: 'not serving SQS',
    seen: 'refused the connection. elastickv is running on that machine, but does not listen on that port',
    first: `On {hosts}, ${SHOW_ADDRESS}
   - If there is nothing, it was started without that flag: {runbook}#a-node-is-down`,
  },
  'tunnel-refused': {
    state: 'down',
    seen: 'refused the connection: nothing is listening on that port of this runner',
    first:
      'Check the step before this one, which should open the SSH tunnel to the node, or start the node itself. If it has started a node, read the log of that.',
  },
  reset: {
    state: 'not answering',
    seen: 'closed the connection without an answer',
    first: READ_LOG,
  },
  'tunnel-reset': {
    state: 'not answering',
    seen: 'closed the connection without an answer',
    first:
      'Probably, this is an SSH tunnel, and nothing is listening at its other end. In the step that opens it, compare host and port with the `--sqsAddress` flag of elastickv on that node. If they are right, the node is down: {runbook}#a-node-is-down',
  },
  'response-timeout': {
    state: 'not answering',
    seen: 'accepted the connection, but gave no answer within {evidence}',
    first:
      'Read the log of elastickv on {hosts}. If the node is well, but far away, give it more time: {longerTimeout}. What to do next: {runbook}#a-node-is-down',
  },
  'connect-failed': {
    state: 'not reached',
    seen: 'could not be reached: {evidence}',
    first:
      'Check whether {hosts} is up. If it is, look for a firewall between that machine and this runner. What to do next: {runbook}#a-node-is-down',
  },
  'server-error': {
    state: 'probably down',
    seen: 'answered {evidence}, which does not come from elastickv',
    first:
      'Probably, a load balancer or a reverse proxy answered, because the node behind it is down. Find out which machine that is, check there whether elastickv is running, and read its log. What to do next: {runbook}#a-node-is-down',
  },
  'too-old': {
    state: 'too old',
    seen: RUNS_OLD_VERSION,
    first:
      'If the cluster has no queue with a `PartitionCount` yet, upgrade elastickv on {hosts}: one node at a time, and only while all other nodes are up. If it has one, or if you are not sure, first read {runbook}#a-node-is-too-old',
  },
  'too-old-image': {
    state: 'too old',
    seen: RUNS_OLD_VERSION,
    first:
      'If this is the test of an image, do not deploy that image. If it is a tunnel to a node in use, read {runbook}#a-node-is-too-old',
  },
  'multiple-addresses': {
    state: 'not asked (several machines)',
    seen: 'is the name of several machines: {evidence}',
    first: 'In `peers`, list each node by itself, not a load balancer or a common name.',
  },
  'dns-error': {
    state: 'not asked (unknown name)',
    seen: 'could not be looked up: this runner does not know the name',
    first:
      'Check how the name is spelled in `peers`. If it is right, connect this runner to the network that knows the name, for example by a VPN, or write the IP address.',
  },
  'member-dns-error': {
    state: 'not asked (unknown name)',
    seen: 'could not be looked up: only the cluster knows the name',
    first: 'Add this node to `peers`, by a name or an IP address that this runner knows.',
  },
  'expects-http': {
    state: 'not asked (http, not https)',
    seen: 'speaks http, not https',
    first: 'In `peers`, write {httpAddresses}.',
  },
  'expects-https': {
    state: 'not asked (https, not http)',
    seen: 'speaks https, not http',
    first: 'In `peers`, write {httpsAddresses}.',
  },
  'https-redirect': {
    state: 'not asked (https, not http)',
    seen: 'redirects to https: {evidence}',
    first: 'In `peers`, write that `https` address.',
  },
  'not-http': {
    state: 'not asked (wrong port)',
    seen: 'speaks another protocol than http on that port, probably that of Raft',
    first: 'In `peers`, write the port from the `--sqsAddress` flag of elastickv{usualSqsPort}.',
  },
  'bad-certificate': {
    state: 'not asked (certificate)',
    seen: 'has a certificate that this runner does not accept: {evidence}',
    first:
      'If your own certificate authority has signed it, store the certificate of that authority on the runner, and set `NODE_EXTRA_CA_CERTS: /path/to/that/file.pem` in the `env` of this step. Otherwise, check whether the certificate is still valid, and whether it is for the name in `peers`.',
  },
  'proxy-error': {
    state: 'not asked (proxy)',
    seen: 'could not be asked through the proxy of this runner: {evidence}',
    first:
      'To ask without the proxy, set {noProxy} in the `env` of this step. If the runner has no other way to the nodes, it needs an http proxy that lets this request through.',
  },
  'login-required': {
    state: 'not asked (login)',
    seen: 'answered {evidence}. That does not come from elastickv, but from a proxy in front of it, which probably wants a login',
    first:
      'Let the path `/sqs_health` through that proxy without a login. If another address leads past the proxy to the node, list that instead.',
  },
  'invalid-response': {
    state: 'not asked (wrong address)',
    seen: 'answered {evidence}, which is not the health report of elastickv',
    first:
      'Probably, another program uses that port. In `peers`, write the host and the port from the `--sqsAddress` flag of elastickv{usualSqsPort}.',
  },
  'request-failed': {
    state: 'not asked',
    seen: 'could not be asked: {evidence}',
    first:
      'Check the address in `peers`, and read the log of elastickv on {hosts}. What to do next: {runbook}#a-node-is-down',
  },
  'missing-capability': {
    state: 'without that capability',
    seen: 'does not advertise {evidence}',
    first:
      'Check how the `capability` input is spelled. If it is right, the node needs a newer elastickv: {runbook}#restart-or-upgrade-nodes',
  },
  'raft-unavailable': {
    state: 'ready, but silent at the Raft port',
    but: 'a Raft port does not answer',
    seen: 'did not name the members of its cluster, because port {evidence} {cause}',
    first:
      "Compare the `raft-port` input with what this prints on {hosts}: `ps axww -o args | grep -oE '[-]-(address|raftGroups)[= ][^ ]*'`. If there is a `--raftGroups` flag, write all of its ports, as in {raft-port: 50051,50061}.",
  },
}

/** What people read of a doubt about the whole cluster. */
export interface MembershipMessage {
  /** Set if the doubt closes the gate. Ends the headline, after "but". */
  but?: string
  /** Says what was seen. */
  seen: string
  /** The first step. It is certain and harmless. */
  first: string
}

const ONLY_LIST =
  'Only the nodes in `peers` were asked. This check cannot see whether the cluster has others, because port {evidence} {cause}.'

/** All doubts about a cluster. Words in braces are replaced as above. */
export const MEMBERSHIP_MESSAGES = {
  'unprobed-members': {
    but: 'the cluster has more',
    seen: 'The cluster has more members than were asked: {evidence}.',
    first:
      'In `peers`, list each of them. If a machine runs several nodes, write each with its port, as in `kv01:9324, kv01:9325`.',
  },
  'single-node': {
    but: 'the cluster may have more',
    seen: 'There is only one node in `peers`, and this check cannot see whether its cluster has others, because port {evidence} {cause}.',
    first:
      'In `peers`, list all nodes of the cluster. If this address is an SSH tunnel, open one to each node. If there is only this node, set {raft-port: none}.',
  },
  'only-list': {
    seen: ONLY_LIST,
    first: 'That is usual. Make sure that `peers` has all nodes.',
  },
  'only-runner': {
    seen: ONLY_LIST,
    first: 'If this address is an SSH tunnel, open one to each node, and list all of them.',
  },
} satisfies Record<string, MembershipMessage>

import { startCluster } from '../test/fakes/cluster.ts'

// Serves a cluster with the ports of production for ten minutes, to actions in other processes.
await startCluster(['ready', 'ready', 'ready'], { port: 9324, raftPort: 50051 })
setTimeout(() => undefined, 600_000)

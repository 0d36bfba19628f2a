import { startCluster } from '../test/fakes/cluster.ts'

// Serves a ready cluster on the default ports for ten minutes, for CI to run the action against.
await startCluster(['ready', 'ready', 'ready'], { port: 9324, raftPort: 50051 })
setTimeout(() => undefined, 600_000)

/**
 * Scenarios that show the limits of linearizability. A single node executes commands one at a time, so every key is
 * linearizable, even when the node is paused and clients time out: a write without a reply may take effect later, or
 * never. Reads from a replica can be stale, and are not even monotonic for a client that alternates between the primary
 * and the replica.
 */
import type { ProbeSpec, Scenario } from '../../../sim/model/scenario.ts';
import { everythingHolds, noLedger } from '../../authoring/expectations.ts';
import { at, client, clog, pause } from '../../authoring/plan.ts';
import { topologyOf } from '../../authoring/topologies.ts';

const server = 'redis-main:6379';
const probes: readonly ProbeSpec[] = [{ name: 'P1', zone: 'zone-a', server }];
const oneNode = topologyOf('one server', [{ name: 'redis-main' }]);

export const oneNodeIsLinearizable: Scenario = {
  name: 'replication/one-node-is-linearizable',
  teaches: 'A single node is linearizable under any workload: timeouts make outcomes unknown, not wrong.',
  topology: oneNode,
  workload: {
    clients: [
      client('C1', 'sharedRegister', { server, keys: 2, operationsPerSecond: 20 }),
      client('C2', 'sharedRegister', { server, keys: 2, operationsPerSecond: 20 }),
      client('C3', 'sharedRegister', { server, keys: 2, loop: 'closed', thinkMs: 40 }),
      client('C4', 'counter', { server }),
      client('C5', 'counter', { server, loop: 'closed', thinkMs: 50 }),
      client('C6', 'queue', { server, queue: { side: 'producer' } }),
      client('C7', 'queue', { server, queue: { side: 'consumer', takesBy: 'BLPOP' } }),
      client('C8', 'queue', { server, queue: { side: 'consumer' } }),
      client('C9', 'lock', { server, lock: { leaseMs: 8000, holdMs: 1000 } }),
      client('C10', 'lock', { server, lock: { leaseMs: 8000, holdMs: 1000 } }),
      client('C11', 'multiKey', { server }),
      client('C12', 'multiKey', { server }),
      client('C13', 'register', { server }),
      client('C14', 'setAdd', { server }),
    ],
    probes,
  },
  plan: [pause(at(10_000), 'redis-main', 3000)],
  durationMs: 25_000,
  settlingMs: 5000,
  expects: {
    verdicts: {
      ...everythingHolds,
      // The node has no replicas, so the replication invariants are not exercised.
      'history-prefix': 'not exercised',
      'equal-offset-equal-data': 'not exercised',
      convergence: 'not exercised',
      linearizable: 'holds',
      'read-your-writes': 'holds',
      'monotonic-reads': 'holds',
      'monotonic-writes': 'holds',
      'writes-follow-reads': 'holds',
      'lock-mutual-exclusion': 'holds',
      'queue-no-loss': 'holds',
      'queue-no-duplicates': 'holds',
      'counter-exact': 'holds',
    },
    lost: { max: 0 },
  },
};

const DELAY_MS = 1500;

export const replicaReadsNotLinearizable: Scenario = {
  name: 'replication/not-linearizable-reads',
  teaches:
    'Reading from a replica breaks linearizability even though nothing is lost: with two servers, clients see values go back in time.',
  topology: topologyOf('a primary and a replica', [
    { name: 'redis-main', directives: [['repl-diskless-sync-delay', '0']] },
    { name: 'redis-replica-1', follows: 'redis-main' },
  ]),
  workload: {
    clients: [
      client('C1', 'sharedRegister', { server }),
      client('C2', 'sharedRegister', { server }),
      client('R1', 'reader', { server: 'redis-replica-1:6379' }),
      client('R2', 'reader', { server, servers: [server, 'redis-replica-1:6379'] }),
    ],
    probes,
  },
  plan: [clog(at(10_000), 'redis-main', 'redis-replica-1', DELAY_MS, 8000)],
  durationMs: 25_000,
  settlingMs: 10_000,
  expects: {
    verdicts: {
      ...everythingHolds,
      ...noLedger,
      linearizable: 'violated',
      'monotonic-reads': 'violated',
      'fresh-reads': 'violated',
      // The clients that write also read from the primary, so they see their own writes.
      'read-your-writes': 'holds',
    },
    downtimeMs: { max: 0 },
    staleMs: { min: 1000, max: 2500 },
  },
};

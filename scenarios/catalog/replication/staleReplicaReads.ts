/**
 * A replica serves reads however far behind it is. The link to one of two replicas gets 2 s of latency for 10 s. No
 * error occurs, but reads from that replica are up to 2 s stale. Reads from the other replica stay fresh, because on a
 * healthy link replication is hardly slower than the reply to the writer.
 *
 * The initial full syncs start without delay, because reads from a replica that is still empty are stale too.
 */
import type { Scenario } from '../../../sim/model/scenario.ts';
import { everythingHolds } from '../../authoring/expectations.ts';
import { at, client, clog } from '../../authoring/plan.ts';
import { topologyOf } from '../../authoring/topologies.ts';

const server = 'redis-main:6379';
const DELAY_MS = 2000;

export const staleReplicaReads: Scenario = {
  name: 'replication/stale-replica-reads',
  teaches: 'A replica on a slow link silently serves stale data: the higher the latency, the staler the reads.',
  topology: topologyOf('a primary and two replicas', [
    { name: 'redis-main', directives: [['repl-diskless-sync-delay', '0']] },
    { name: 'redis-replica-1', follows: 'redis-main' },
    { name: 'redis-replica-2', follows: 'redis-main' },
  ]),
  workload: {
    clients: [
      client('C1', 'register', { server }),
      client('R1', 'reader', { server: 'redis-replica-1:6379', operationsPerSecond: 20 }),
      client('R2', 'reader', { server: 'redis-replica-2:6379', operationsPerSecond: 20 }),
    ],
    probes: [{ name: 'P1', zone: 'zone-a', server }],
  },
  plan: [clog(at(15_000), 'redis-main', 'redis-replica-1', DELAY_MS, 10_000)],
  durationMs: 40_000,
  settlingMs: 15_000,
  expects: {
    verdicts: { ...everythingHolds, 'fresh-reads': 'violated' },
    lost: { max: 0 },
    downtimeMs: { max: 0 },
    staleMs: { min: 1800, max: 2200 },
  },
};

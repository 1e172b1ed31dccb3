/**
 * https://github.com/redis/redis/issues/9926: while memory use exceeds `maxmemory`, every command in a transaction is
 * rejected. Sentinels reconfigure a server inside MULTI, so an old primary whose memory is full cannot be demoted. It
 * remains a second primary until it gets more memory. Fixed in Redis 7.4 and Valkey 8.
 */
import { at, client, command, partition } from '../../authoring/plan.ts';
import { clientsOf, sentinelDeployment, sentinelsOf } from '../sentinel/deployment.ts';
import { PRIMARY_NAME } from '../../authoring/topologies.ts';
import type { Incident } from './incident.ts';

const topology = sentinelDeployment({
  replicas: 2,
  sentinels: 3,
  quorum: 2,
  placement: 'apart',
  directives: [['maxmemory', '2500000']],
  downAfterMs: 3000,
  failoverTimeoutMs: 10_000,
});
const { clients, probes } = clientsOf(topology);
/** A client whose values use almost all of `maxmemory`. */
const catalogue = client('catalogue', 'register', {
  sentinel: { name: PRIMARY_NAME, sentinels: sentinelsOf(topology), listens: false },
  keys: 600,
  valueBytes: 4000,
  operationsPerSecond: 40,
});

export const fullPrimary: Incident = {
  reports: ['https://github.com/redis/redis/issues/9926'],
  says: 'When memory usage exceeds maxmemory, every command between MULTI and EXEC fails, so Sentinel cannot demote a primary either.',
  today: 'shown',
  scenario: {
    name: 'incidents/redis-9926',
    teaches:
      'A primary that is over maxmemory refuses to become a replica: after a failover there are two primaries until it gets more memory.',
    topology,
    workload: { clients: [...clients, catalogue], probes },
    plan: [
      partition(at(30_000), [['n1'], ['n2', 'n3', 's1', 's2', 's3']], 10_000),
      ...['n2', 'n3'].map((name) => command(at(50_000), name, 'CONFIG', 'SET', 'maxmemory', '100mb')),
    ],
    durationMs: 70_000,
    settlingMs: 20_000,
    expects: {
      verdicts: { 'service-restored': 'holds', 'one-writable-primary': 'violated', convergence: 'violated' },
      failovers: { min: 1, max: 1 },
    },
  },
  notes: [
    'Giving the old primary more memory (`CONFIG SET maxmemory`) resolves it immediately. `--as redis-7.4` shows that Redis 7.4 is not affected.',
  ],
};

/** The scenarios that exist only to test the claims about persistence. */
import type { Scenario, WorkloadSpec } from '../../../sim/model/scenario.ts';
import { appendOnly, loneNode } from '../persistence/deployment.ts';
import { at, client, command, kill } from '../../authoring/plan.ts';

const SERVER = 'redis-main:6379';

/** Clients that overwrite the same keys repeatedly, so that the AOF grows larger than a snapshot. */
const rewriters: WorkloadSpec = {
  clients: ['C1', 'C2', 'C3'].map((name) =>
    client(name, 'register', { server: SERVER, operationsPerSecond: 100, keys: 300, valueBytes: 100 }),
  ),
  probes: [],
};

const common = {
  workload: rewriters,
  durationMs: 40_000,
  settlingMs: 10_000,
  expects: { verdicts: { 'service-restored': 'holds' } },
} as const;

export const loadsSnapshot: Scenario = {
  ...common,
  name: 'claims/loads-snapshot',
  teaches: 'A snapshot stores each key once, so its load time depends only on the size of the dataset.',
  topology: loneNode([
    ['save', '3600', '1'],
    ['appendonly', 'no'],
  ]),
  plan: [command(at(30_000), 'redis-main', 'SAVE'), kill(at(30_200), 'redis-main')],
};

export const loadsLog: Scenario = {
  ...common,
  name: 'claims/loads-log',
  teaches: 'An AOF stores every write since its last rewrite, and each one is replayed at startup.',
  topology: loneNode(appendOnly('everysec')),
  plan: [kill(at(30_200), 'redis-main')],
};

/** Measures the AOF before and after a rewrite. By default, the base of a rewritten AOF is a snapshot. */
export const logAndSnapshot: Scenario = {
  ...common,
  name: 'claims/log-and-snapshot',
  teaches: 'An AOF grows larger than a snapshot of the same data; right after a rewrite, it is essentially a snapshot.',
  topology: loneNode(appendOnly('everysec')),
  plan: [
    command(at(30_000), 'redis-main', 'INFO', 'persistence'),
    command(at(30_100), 'redis-main', 'BGREWRITEAOF'),
    command(at(30_200), 'redis-main', 'INFO', 'persistence'),
  ],
};

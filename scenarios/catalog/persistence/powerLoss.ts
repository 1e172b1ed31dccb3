/**
 * Three scenarios in which a single node loses power for five seconds, and with it whatever was not on disk. With
 * snapshots, that is everything since the last complete one. With `everysec`, it is the last second or two. With
 * `always`, nothing is lost, at the cost of an fsync before every reply.
 */
import type { Scenario } from '../../../sim/model/scenario.ts';
import { everythingHolds } from '../../authoring/expectations.ts';
import { at, power, threeClients } from '../../authoring/plan.ts';
import { appendOnly, loneNode } from './deployment.ts';

const OUTAGE_MS = 5000;

const common: Pick<Scenario, 'workload' | 'plan' | 'durationMs' | 'settlingMs'> = {
  workload: threeClients('redis-main:6379'),
  plan: [power(at(20_350), 'redis-main', OUTAGE_MS)],
  durationMs: 40_000,
  settlingMs: 15_000,
};

/** The expected verdicts for a single node, where invariants that compare nodes are not exercised. */
const alone = {
  ...everythingHolds,
  'history-prefix': 'not exercised',
  'equal-offset-equal-data': 'not exercised',
  convergence: 'not exercised',
  'loads-own-prefix': 'holds',
} as const;

export const powerLossSnapshots: Scenario = {
  ...common,
  name: 'persistence/power-loss-snapshots',
  teaches:
    'With only RDB save points, a power loss loses everything since the last snapshot: minutes of writes, not seconds.',
  topology: loneNode([
    ['save', '15', '1'],
    ['appendonly', 'no'],
  ]),
  expects: {
    verdicts: alone,
    // The writes since the snapshot at 15 to 16 s are lost: ten a second from each of two SADD clients. SET values get
    // overwritten.
    lost: { min: 60, max: 180 },
    downtimeMs: { min: OUTAGE_MS, max: 9000 },
  },
};

export const powerLossEverysec: Scenario = {
  ...common,
  name: 'persistence/power-loss-everysec',
  teaches: 'appendfsync everysec loses the last second or two of writes, even though they were acknowledged.',
  topology: loneNode(appendOnly('everysec')),
  expects: {
    verdicts: { ...alone, 'everysec-window': 'holds' },
    lost: { max: 40 },
    downtimeMs: { min: OUTAGE_MS, max: 9000 },
  },
};

export const powerLossAlways: Scenario = {
  ...common,
  name: 'persistence/power-loss-always',
  teaches: 'appendfsync always loses no acknowledged writes: each reply waits for the disk.',
  topology: loneNode(appendOnly('always')),
  expects: {
    verdicts: { ...alone, 'always-no-loss': 'holds' },
    lost: { max: 0 },
    downtimeMs: { min: OUTAGE_MS, max: 9000 },
  },
};

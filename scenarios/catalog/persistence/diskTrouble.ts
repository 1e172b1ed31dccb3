/**
 * Scenarios with full or slow disks. A primary that cannot write its AOF rejects writes, and even PING. A replica in
 * that state exits at the next write from its primary. An fsync that takes seconds blocks writes.
 */
import type { Scenario } from '../../../sim/model/scenario.ts';
import { everythingHolds } from '../../authoring/expectations.ts';
import { at, fullDisk, slowDisk, threeClients } from '../../authoring/plan.ts';
import { appendOnly, primaryWithReplicas } from './deployment.ts';

const common: Pick<Scenario, 'workload' | 'durationMs' | 'settlingMs'> = {
  workload: threeClients('redis-main:6379'),
  durationMs: 60_000,
  settlingMs: 30_000,
};

export const fullDiskPrimary: Scenario = {
  ...common,
  name: 'persistence/full-disk-primary',
  teaches:
    'A primary with a full disk replies MISCONF to every write and to PING: downtime without a dead node, and no data loss.',
  topology: primaryWithReplicas(appendOnly('everysec')),
  plan: [fullDisk(at(15_000), 'redis-main', 20_000)],
  expects: { verdicts: everythingHolds, lost: { max: 0 }, downtimeMs: { min: 18_000, max: 24_000 } },
};

export const fullDiskReplica: Scenario = {
  ...common,
  name: 'persistence/full-disk-replica',
  teaches: 'A replica with a full disk exits rather than apply writes that it cannot persist; clients are unaffected.',
  topology: primaryWithReplicas(appendOnly('everysec')),
  plan: [fullDisk(at(15_000), 'redis-replica-1', 20_000)],
  expects: { verdicts: everythingHolds, lost: { max: 0 }, downtimeMs: { max: 0 } },
};

export const slowDiskPrimary: Scenario = {
  ...common,
  name: 'persistence/slow-disk-primary',
  teaches:
    'When fsync is slow, everysec postpones AOF writes for two seconds and then blocks: the node hangs waiting for its disk.',
  topology: primaryWithReplicas(appendOnly('everysec')),
  plan: [slowDisk(at(15_000), 'redis-main', 6000, 20_000)],
  expects: { verdicts: everythingHolds, lost: { max: 0 }, downtimeMs: { min: 2000 } },
};

/** A replica loses power and restarts. Clients are unaffected, and the replica resyncs from the primary. */
import type { Scenario } from '../../../sim/model/scenario.ts';
import { everythingHolds } from '../../authoring/expectations.ts';
import { at, boot, power, threeClients } from '../../authoring/plan.ts';

export const replicaPowerLoss: Scenario = {
  name: 'replication/replica-power-loss',
  teaches: 'Losing a replica loses no data: the primary keeps serving, and the replica resyncs when it returns.',
  topology: { file: 'replication.compose.yaml' },
  workload: threeClients('redis-main:6379'),
  plan: [power(at(20_000), 'redis-replica-1'), boot(at(30_000), 'redis-replica-1')],
  durationMs: 60_000,
  settlingMs: 30_000,
  expects: { verdicts: everythingHolds, lost: { max: 0 }, downtimeMs: { max: 0 } },
};

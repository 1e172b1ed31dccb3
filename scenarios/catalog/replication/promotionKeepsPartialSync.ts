/**
 * Shows the purpose of the secondary replication ID. A promoted replica gets a new ID, but accepts the old ID up to the
 * offset of its promotion. The other replica sends PSYNC with the old ID and an offset within that range, so it gets
 * the missing bytes and the new ID without a full sync.
 *
 * A partial resync works only if the other replica is not ahead, so the most advanced replica must be promoted.
 */
import type { Scenario } from '../../../sim/model/scenario.ts';
import { everythingHolds } from '../../authoring/expectations.ts';
import { at, follow, lossy, point, power, promote, threeClients } from '../../authoring/plan.ts';

export const promotionKeepsPartialSync: Scenario = {
  name: 'replication/promotion-keeps-partial-sync',
  teaches:
    'A promotion changes the replication ID and keeps the old one as the secondary ID: the other replica needs only a partial resync.',
  topology: { file: 'replication.compose.yaml' },
  workload: threeClients('redis-main:6379'),
  plan: [
    lossy(at(15_000), 'redis-main', 'redis-replica-2', 20, 6000),
    power(at(20_000), 'redis-main'),
    promote(at(25_000), 'the most advanced replica'),
    follow(at(25_500), 'a replica', 'the primary'),
    point(at(26_000), 'redis-main', 'the primary'),
  ],
  durationMs: 50_000,
  settlingMs: 20_000,
  expects: {
    verdicts: everythingHolds,
    downtimeMs: { min: 5000, max: 8000 },
    // Only the initial full syncs of the two replicas.
    fullSyncs: { min: 2, max: 2 },
  },
};

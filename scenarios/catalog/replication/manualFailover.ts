/**
 * A planned handover with FAILOVER: the primary pauses writes, lets a replica catch up, promotes it and becomes its
 * replica. The new primary has every acknowledged write, so nothing is lost. Clients see a pause, and then READONLY
 * errors until DNS points to the new primary.
 */
import type { Scenario } from '../../../sim/model/scenario.ts';
import { everythingHolds } from '../../authoring/expectations.ts';
import { at, command, point, threeClients } from '../../authoring/plan.ts';

export const manualFailover: Scenario = {
  name: 'replication/manual-failover',
  teaches:
    'FAILOVER hands over the primary role without losing a write: it pauses writes and waits for a replica to catch up.',
  topology: { file: 'replication.compose.yaml' },
  workload: threeClients('redis-main:6379'),
  plan: [
    command(at(20_000), 'redis-main', 'FAILOVER', 'TIMEOUT', '10000'),
    point(
      { after: { kind: 'note.mark', node: 'redis-main', fields: { name: 'failoverHandedOver' } }, delayMs: 500 },
      'redis-main',
      'the primary',
    ),
  ],
  durationMs: 45_000,
  settlingMs: 20_000,
  expects: {
    verdicts: everythingHolds,
    lost: { max: 0 },
    downtimeMs: { min: 100, max: 3000 },
    // Only the two initial full syncs: the old primary and its remaining replica both use a partial resync.
    fullSyncs: { min: 2, max: 2 },
  },
};

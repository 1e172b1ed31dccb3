/**
 * `min-replicas-to-write` limits the loss of `primary-isolated`: a primary rejects writes once no replica has
 * acknowledged for `min-replicas-max-lag` seconds. The lag is counted in whole seconds and checked once a second, so up
 * to two more seconds of writes are lost. Without the setting, the same plan loses 18 s of writes.
 */
import type { Scenario } from '../../../sim/model/scenario.ts';
import { everythingHolds } from '../../authoring/expectations.ts';
import { at, command, threeClients } from '../../authoring/plan.ts';
import { primaryIsolatedPlan } from './primaryIsolated.ts';

const MAX_LAG_SECONDS = 3;

export const minReplicas: Scenario = {
  name: 'replication/min-replicas',
  teaches:
    'With min-replicas-to-write 1, an isolated primary stops accepting writes: it loses only min-replicas-max-lag plus a second or two.',
  topology: { file: 'replication.compose.yaml' },
  workload: threeClients('redis-main:6379'),
  plan: [
    command(
      at(12_000),
      'the primary',
      'CONFIG',
      'SET',
      'min-replicas-to-write',
      '1',
      'min-replicas-max-lag',
      String(MAX_LAG_SECONDS),
    ),
    ...primaryIsolatedPlan,
  ],
  durationMs: 60_000,
  settlingMs: 30_000,
  expects: {
    verdicts: everythingHolds,
    // One client loses 3 to 5 s of writes at ten a second, compared with 18 s in `primary-isolated`.
    lost: { min: 20, max: 50 },
  },
};

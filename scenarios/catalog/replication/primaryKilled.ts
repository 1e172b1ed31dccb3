/**
 * The worst of the common mistakes: a primary without persistence restarts before a replica is promoted. It comes back
 * empty with a new replication ID, so its replicas do a full sync of the empty dataset. Every earlier write is lost on
 * every node.
 */
import type { Scenario } from '../../../sim/model/scenario.ts';
import { everythingHolds } from '../../authoring/expectations.ts';
import { UNPERSISTED, primaryWithReplicas } from '../persistence/deployment.ts';
import { at, kill, start, threeClients } from '../../authoring/plan.ts';

export const primaryKilled: Scenario = {
  name: 'replication/primary-killed',
  teaches: 'A primary without persistence that restarts before a promotion wipes its replicas: all data is lost.',
  // The usual Compose file is unsuitable here, because its image enables the AOF.
  topology: primaryWithReplicas(UNPERSISTED, 'no'),
  workload: threeClients('redis-main:6379'),
  plan: [kill(at(20_000), 'redis-main'), start(at(22_000), 'redis-main')],
  durationMs: 60_000,
  settlingMs: 30_000,
  expects: {
    verdicts: everythingHolds,
    // The two SADD clients lose twenty seconds of writes. Most of the SET client's values are overwritten anyway.
    lost: { min: 300 },
  },
};

/**
 * https://github.com/redis/redis/issues/12570: primary A stops, and B is promoted and receives writes. Minutes later B
 * stops and A is started. A reports itself as a primary, so it has no broken replication link that would disqualify it.
 * The sentinels promote it, and all writes to B are lost.
 */
import { sentinelsHold } from '../../authoring/expectations.ts';
import { at, kill, start } from '../../authoring/plan.ts';
import { PERSISTED, clientsOf, sentinelDeployment } from '../sentinel/deployment.ts';
import type { Incident } from './incident.ts';

const pair = sentinelDeployment({
  replicas: 1,
  sentinels: 3,
  quorum: 2,
  placement: 'apart',
  directives: PERSISTED,
  failoverTimeoutMs: 5000,
});

export const stalePrimaryAgain: Incident = {
  reports: ['https://github.com/redis/redis/issues/12570'],
  says: 'The old primary is started after the new one goes down: it becomes the primary again, without the writes made in between.',
  today: 'shown',
  scenario: {
    name: 'incidents/redis-12570',
    teaches:
      'An old primary that starts while the new one is down is promoted with stale data; an equally stale replica would be rejected.',
    topology: pair,
    workload: clientsOf(pair),
    // After n2 dies, the first failover attempt finds no candidate. The retry comes after twice `failover-timeout`.
    plan: [kill(at(15_000), 'n1'), kill(at(60_000), 'n2'), start(at(65_000), 'n1'), start(at(85_000), 'n2')],
    durationMs: 105_000,
    settlingMs: 40_000,
    expects: { verdicts: sentinelsHold, failovers: { min: 2, max: 2 }, lost: { min: 700 } },
  },
};

/**
 * Scenarios on replica selection. The leader promotes the replica with the lowest `replica-priority`, but never one
 * with 0. It also skips a replica whose link has been down for longer than ten times `down-after-milliseconds` plus the
 * primary's time in SDOWN, preferring downtime to very stale data.
 */
import type { Scenario } from '../../../sim/model/scenario.ts';
import { noReplicaChosen, sentinelsHold } from '../../authoring/expectations.ts';
import { at, kill, partition, start } from '../../authoring/plan.ts';
import { PERSISTED, clientsOf, sentinelDeployment } from './deployment.ts';

const ranked = sentinelDeployment({
  replicas: 3,
  sentinels: 3,
  quorum: 2,
  placement: 'apart',
  directives: PERSISTED,
  failoverTimeoutMs: 10_000,
  directivesOf: { n3: [['replica-priority', '10']], n4: [['replica-priority', '0']] },
});

/** After the first failover, the nodes with priority 10 and 100 both die, leaving only the replica with priority 0. */
export const replicaPriorities: Scenario = {
  name: 'sentinel/replica-priorities',
  teaches:
    'The replica with the lowest replica-priority is promoted, but never one with 0, even if that leaves no primary at all.',
  topology: ranked,
  workload: clientsOf(ranked),
  plan: [
    kill(at(20_000), 'n1'),
    kill(at(50_000), 'n2'),
    kill(at(50_000), 'n3'),
    start(at(75_000), 'n3'),
    start(at(78_000), 'n1'),
    start(at(78_000), 'n2'),
  ],
  durationMs: 95_000,
  settlingMs: 45_000,
  expects: {
    verdicts: sentinelsHold,
    failovers: { min: 1, max: 1 },
    lost: { max: 0 },
    // Measured: 28.7 to 29.7 s: a failover, and the 25 s until the last primary is started again.
    downtimeMs: { min: 27_000, max: 35_000 },
  },
};

const lone = sentinelDeployment({
  replicas: 1,
  sentinels: 3,
  quorum: 2,
  placement: 'apart',
  downAfterMs: 1000,
  failoverTimeoutMs: 10_000,
  // With the default `repl-timeout`, the replica would report a silent link as up for a minute, and be promoted.
  directives: [...PERSISTED, ['repl-timeout', '5']],
});

export const staleReplicaRefused: Scenario = {
  name: 'sentinel/stale-replica-refused',
  teaches:
    'A replica partitioned for longer than 10 x down-after is not promoted: downtime instead of a large data loss.',
  topology: lone,
  workload: clientsOf(lone),
  plan: [partition(at(15_000), [['n1'], ['n2']], 50_000), kill(at(45_000), 'n1'), start(at(62_000), 'n1')],
  durationMs: 75_000,
  settlingMs: 45_000,
  expects: {
    verdicts: noReplicaChosen,
    failovers: { max: 0 },
    lost: { max: 0 },
    // The outage lasts 17 s, from the primary's kill until its restart.
    downtimeMs: { min: 16_500, max: 20_000 },
  },
};

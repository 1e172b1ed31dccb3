/**
 * https://github.com/redis/redis/issues/13533: Sentinel selects a replica by its link status, not by its data. The
 * worst case came with https://github.com/redis/redis/pull/8785: a replica that has never synced reports its link as
 * down for -1 seconds, which is below any limit. If it is the only candidate, it is promoted empty, and the old primary
 * syncs the empty dataset when it returns.
 */
import type { ProcessSpec, Topology } from '../../../sim/model/topology/topology.ts';
import { sentinelsHold } from '../../authoring/expectations.ts';
import { at, kill, recreate, start } from '../../authoring/plan.ts';
import { PERSISTED, clientsOf, sentinelDeployment } from '../sentinel/deployment.ts';
import type { Incident } from './incident.ts';

/** Redis's default: a full sync waits 5 s for further replicas. */
const DELAY = ['repl-diskless-sync-delay', '5'] as const;
const pair = sentinelDeployment({
  replicas: 1,
  sentinels: 3,
  quorum: 2,
  placement: 'apart',
  directives: [...PERSISTED, DELAY],
});
const withoutVolume: Topology = {
  ...pair,
  processes: pair.processes.map((process): ProcessSpec =>
    process.name === 'n2' ? { ...process, persistentData: false } : process,
  ),
};

export const neverSynced: Incident = {
  reports: ['https://github.com/redis/redis/issues/13533', 'https://github.com/redis/redis/pull/8785'],
  says: 'Sentinel promotes replicas that are not in sync with their primary, because it checks the link status and not the data.',
  today: 'shown',
  scenario: {
    name: 'incidents/redis-13533',
    teaches:
      'A replica that is still waiting for its first full sync counts as up to date: it is promoted empty, and all data is lost.',
    topology: withoutVolume,
    workload: clientsOf(withoutVolume),
    plan: [recreate(at(20_000), 'n2', 1000), kill(at(23_000), 'n1'), start(at(40_000), 'n1')],
    durationMs: 60_000,
    settlingMs: 40_000,
    // The loss covers everything that the three clients wrote in the first 23 s.
    expects: {
      verdicts: sentinelsHold,
      failovers: { min: 1, max: 1 },
      lost: { min: 600 },
      downtimeMs: { min: 3000, max: 9000 },
    },
  },
};

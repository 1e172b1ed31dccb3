/**
 * Incidents in which a primary restarts with less data than its replicas, before any failover.
 *
 * - https://github.com/redis/redis/issues/2087: memory-only primaries restart immediately and wipe their replicas.
 * - https://github.com/redis/redis/issues/6434: persistence is off, but a disk-based full sync left a snapshot.
 *   The primary loads that old data instead of starting empty.
 * - https://github.com/spotahome/redis-operator/issues/97: a pod restarts before the sentinels notice.
 * - https://github.com/apecloud/kubeblocks/issues/10753: the same with an AOF, whose volume was lost with the pod.
 */
import type { PlanEntry, Scenario } from '../../../sim/model/scenario.ts';
import type { ProcessSpec, Topology } from '../../../sim/model/topology/topology.ts';
import { everythingHolds, noVotesRequested } from '../../authoring/expectations.ts';
import { UNPERSISTED, primaryWithReplicas } from '../persistence/deployment.ts';
import { at, kill, recreate, start, threeClients } from '../../authoring/plan.ts';
import { PERSISTED, clientsOf, sentinelDeployment } from '../sentinel/deployment.ts';
import type { Incident } from './incident.ts';

const MEMORY_ONLY = primaryWithReplicas(UNPERSISTED);

export const emptyAfterRestart: Incident = {
  reports: ['https://github.com/redis/redis/issues/2087'],
  says: 'Primaries without persistence, restarted immediately by their supervisor, come back empty, and their replicas sync the empty dataset.',
  today: 'shown',
  scenario: {
    name: 'incidents/redis-2087',
    teaches:
      'A memory-only primary that is restarted immediately comes back empty, and wipes two replicas that had all the data.',
    topology: MEMORY_ONLY,
    workload: threeClients('redis-main:6379'),
    plan: [kill(at(25_000), 'redis-main')],
    durationMs: 40_000,
    settlingMs: 20_000,
    // Lost: everything that the two SADD clients wrote before the kill, and the SET client's last values.
    expects: { verdicts: everythingHolds, lost: { min: 450 }, downtimeMs: { max: 3000 } },
  },
};

const LATE = 'redis-replica-1';
const twoReplicas = primaryWithReplicas([...UNPERSISTED, ['repl-diskless-sync', 'no']], 'no');
/** A deployment with one replica that has no volume, and so needs a full sync whenever it is recreated. */
const diskBased: Topology = {
  ...twoReplicas,
  processes: twoReplicas.processes.map((process): ProcessSpec =>
    process.name === LATE ? { ...process, persistentData: false } : process,
  ),
};

export const snapshotOfSynchronisation: Incident = {
  reports: ['https://github.com/redis/redis/issues/6434'],
  says: 'A primary without persistence is expected to restart empty, but it loads a snapshot that it once saved for a replica.',
  today: 'shown',
  scenario: {
    name: 'incidents/redis-6434',
    teaches:
      'A disk-based full sync leaves a snapshot behind: a primary without persistence restarts with the data from that moment.',
    topology: diskBased,
    workload: threeClients('redis-main:6379'),
    plan: [recreate(at(10_000), LATE, 2000), kill(at(25_000), 'redis-main'), start(at(26_000), 'redis-main')],
    durationMs: 45_000,
    settlingMs: 20_000,
    // The three clients make 390 writes in the 13 s between the snapshot and the kill.
    expects: { verdicts: { ...everythingHolds, 'loads-own-prefix': 'holds' }, lost: { min: 350, max: 430 } },
  },
};

const watchedInMemory = sentinelDeployment({ replicas: 2, sentinels: 3, quorum: 2, placement: 'apart' });

/** Returns the topology with data nodes that lose their data when their container is replaced. */
const withoutVolumes = (topology: Topology): Topology => ({
  ...topology,
  processes: topology.processes.map((process): ProcessSpec =>
    process.kind === 'redis' ? { ...process, persistentData: false } : process,
  ),
});

const volumeLost = withoutVolumes(
  sentinelDeployment({ replicas: 2, sentinels: 3, quorum: 2, placement: 'apart', directives: PERSISTED }),
);

const podReplaced: Pick<Scenario, 'plan' | 'durationMs' | 'settlingMs' | 'expects'> = {
  // The primary is down for 2 s, less than the sentinels' `down-after-milliseconds` of 3 s.
  plan: [recreate(at(25_000), 'n1', 2000)] satisfies readonly PlanEntry[],
  durationMs: 45_000,
  settlingMs: 30_000,
  expects: { verdicts: noVotesRequested, failovers: { max: 0 }, lost: { min: 450 } },
};

export const fasterThanDetection: Incident = {
  reports: ['https://github.com/spotahome/redis-operator/issues/97'],
  says: "Kubernetes restarts the primary's pod before the sentinels elect a new primary: without persistence it is empty, and soon its replicas are too.",
  today: 'shown',
  scenario: {
    ...podReplaced,
    name: 'incidents/redis-operator-97',
    teaches:
      'Sentinel sees no failure if a pod restarts within down-after: the primary is empty, and the log shows only a reboot.',
    topology: watchedInMemory,
    workload: clientsOf(watchedInMemory),
  },
};

export const volumeLostWithPod: Incident = {
  reports: ['https://github.com/apecloud/kubeblocks/issues/10753'],
  says: "The primary's pod and volume are lost and recreated within down-after: the empty node remains the primary, and the replicas' files are overwritten too.",
  today: 'shown',
  scenario: {
    ...podReplaced,
    name: 'incidents/kubeblocks-10753',
    teaches:
      'appendonly on every node does not help if the primary restarts without its volume: replicas overwrite their files with the empty dataset.',
    topology: volumeLost,
    workload: clientsOf(volumeLost),
  },
};

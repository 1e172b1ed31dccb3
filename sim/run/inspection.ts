/**
 * Asks the servers for their data and their lists of members, after the final read. It happens with real binaries, whose
 * data has no digest, and if the scenario lists one of these checks or turns excuses off.
 *
 * Always holds: nothing is sent before the end of the run.
 */
import { type Bytes, bytes } from '../../engine/index.ts';
import { MICROS_PER_MS } from '../../engine/core/units.ts';
import type { Script } from '../client/cluster/clusterAdmin.ts';
import { passwordOf } from '../topology/topology.ts';
import type { FinalState } from '../verify/check.ts';
import { LISTS_CHECK, MEMBERS_CHECK } from '../verify/checkRows.ts';
import type { NamedResult } from '../verify/excuses/excuses.ts';
import {
  type ListComparison,
  compareMembers,
  compareSentinelLists,
  listsAgree,
} from '../verify/inspection/memberLists.ts';
import {
  type ComparedReplica,
  REPLICA_DATA_CHECK,
  compareReplica,
  replicaDataMatches,
} from '../verify/inspection/replicaData.ts';
import { NEWS_MS_MAX } from '../verify/invariants/sentinelsAgree.ts';
import type { NodeView } from '../verify/views/nodeView.ts';
import type { SentinelView } from '../verify/views/sentinelView.ts';
import type { Serving } from '../verify/views/serving.ts';
import type { World } from './world.ts';

const INSPECTION_CHECKS: readonly string[] = [REPLICA_DATA_CHECK, MEMBERS_CHECK, LISTS_CHECK];

/** Filled in while its script runs. */
export interface Inspection {
  readonly replicas: ComparedReplica[];
  members: ListComparison;
  sentinels: ListComparison;
}

export const newInspection = (): Inspection => {
  const none = { compared: 0, differences: [] };
  return { replicas: [], members: none, sentinels: none };
};

/** A declared size has no real keys to read. */
export const isInspected = ({ scenario: { expects, excuses, topology }, servers }: World): boolean =>
  INSPECTION_CHECKS.some((name) => name in expects.verdicts) ||
  (topology.size === undefined && (excuses === false || servers.some(({ hasRunBinary }) => hasRunBinary)));

const placeOf = ({ process, port }: NodeView | SentinelView): Bytes => bytes(`${process.machine.address}:${port}`);

export const passwordsOf = ({ views, sentinels, scenario }: World): ReadonlyMap<string, string | undefined> =>
  new Map(
    [...views, ...sentinels].map((view) => {
      const spec = scenario.topology.processes.find(({ name }) => name === view.name);
      return [placeOf(view), spec === undefined ? undefined : (passwordOf(spec) ?? undefined)];
    }),
  );

export function* inspect(world: World, serving: Serving, inspection: Inspection): Script<string> {
  const { views, sentinels, observers } = world;
  const running = views.filter(({ process }) => process.state === 'running');
  // What clients write to a replica is replicated nowhere.
  for (const replica of observers.ledger.hasWritableReplicas ? [] : running) {
    const primary = serving.above(replica);
    if (primary === null || primary === replica || replica.sync !== 'connected' || replica.id !== primary.id) continue;
    if (replica.lacksSomething || primary.lacksSomething) continue;
    const compared = yield* compareReplica(primary, replica, placeOf);
    if (compared !== null) inspection.replicas.push(compared);
  }
  // A node whose joining has not ended may know the others, and be unknown to them.
  const outside = world.plan
    .reports()
    .flatMap(({ entry, targets = [], endedMs, refused }) =>
      entry.do === 'removeNode' || (entry.do === 'addNode' && (endedMs === undefined || refused === true))
        ? targets
        : [],
    );
  if (observers.clusterWatch.views.length > 0)
    inspection.members = yield* compareMembers(
      running.filter(({ name }) => !outside.includes(name)),
      placeOf,
    );
  inspection.sentinels = yield* compareSentinelLists(
    sentinels.filter(({ process }) => process.state === 'running'),
    running,
    observers.places,
    placeOf,
  );
  return 'asked';
}

export const inspectionResults = (
  { views, observers, plan }: World,
  { sentinels, clusterNodes, now }: FinalState,
  inspection: Inspection,
): readonly NamedResult[] => {
  const hadTime = now - plan.changedAt >= NEWS_MS_MAX * MICROS_PER_MS;
  const listed = (name: string, comparison: ListComparison): NamedResult => ({
    name,
    isSafety: false,
    ...listsAgree(comparison, hadTime),
  });
  return [
    replicaDataMatches(inspection.replicas, views, observers.defects),
    ...(clusterNodes.length === 0 ? [] : [listed(MEMBERS_CHECK, inspection.members)]),
    ...(sentinels.length === 0 ? [] : [listed(LISTS_CHECK, inspection.sentinels)]),
  ];
};

/**
 * Queries the servers for their data and member lists after the final read. This inspection happens if the run uses
 * real Redis binaries, which report no checksum of their data. It also happens if the scenario lists an invariant from
 * `INSPECTION_CHECKS`, or sets `excuses: false`. AOFs and blocked clients are examined only if the scenario also has
 * `commands` clients, or lists the corresponding invariants.
 *
 * Invariant: nothing is sent before the end of the run.
 */
import { type Bytes, bytes } from '../../engine/index.ts';
import { MICROS_PER_MS } from '../../engine/core/units.ts';
import type { AdminScript } from '../world/client/cluster/clusterAdmin.ts';
import { commandText } from '../base/schema/commandWords.ts';
import { passwordOf } from '../model/topology/topology.ts';
import type { FinalState } from '../verify/check.ts';
import { LISTS_CHECK, MEMBERS_CHECK } from '../verify/checkRows.ts';
import type { NamedResult } from '../verify/excuses/excuses.ts';
import { AOF_DATA_CHECK, type AofCopy, aofDataMatches, compareAof, copyAof } from '../verify/inspection/aofData.ts';
import type { ContentAspect } from '../verify/inspection/readContent.ts';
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
import {
  type ExaminedClients,
  STUCK_CHECK,
  type WaitingClient,
  type WaitingWorld,
  examineClients,
  noStuckClients,
} from '../verify/inspection/waitingClients.ts';
import { PROPAGATION_MS_MAX } from '../verify/invariants/sentinelsAgree.ts';
import type { NodeView } from '../verify/views/nodeView.ts';
import type { SentinelView } from '../verify/views/sentinelView.ts';
import type { Serving } from '../verify/views/serving.ts';
import { restartCopy } from './restartCopy.ts';
import type { World } from './world.ts';

const INSPECTION_CHECKS: readonly string[] = [
  REPLICA_DATA_CHECK,
  MEMBERS_CHECK,
  LISTS_CHECK,
  AOF_DATA_CHECK,
  STUCK_CHECK,
];

/** The results of inspecting the servers, filled in as the inspection scripts run. */
export interface Inspection {
  readonly replicas: ComparedReplica[];
  readonly aofs: AofCopy[];
  readonly clients: ExaminedClients;
  members: ListComparison;
  sentinels: ListComparison;
}

export const newInspection = (): Inspection => {
  const none = { compared: 0, differences: [] };
  return { replicas: [], aofs: [], clients: { blocked: 0, stuck: null }, members: none, sentinels: none };
};

/**
 * Whether to inspect the servers. If the scenario declares a dataset size, that dataset has no real keys, so the run is
 * inspected only if the scenario lists an invariant that needs it.
 */
export const isInspected = ({ scenario: { expects, excuses, topology }, servers }: World): boolean =>
  INSPECTION_CHECKS.some((name) => name in expects.verdicts) ||
  (topology.size === undefined && (excuses === false || servers.some(({ hasRunBinary }) => hasRunBinary)));

const evaluates = (world: World, check: string): boolean =>
  check in world.scenario.expects.verdicts ||
  (isInspected(world) && world.scenario.workload.clients.some(({ kind }) => kind === 'commands'));

/**
 * Returns the clients that `no-stuck-clients` examines. Open-loop clients, which send without waiting for replies, are
 * excluded because they disconnect at the end of the run.
 */
export const waitingClients = (world: World): readonly WaitingClient[] =>
  (evaluates(world, STUCK_CHECK) ? world.scenario.workload.clients : []).flatMap(({ name, loop }) => {
    const [process, open] = [world.process(name), world.history.openCommands.get(name)];
    const waits = loop === 'closed' && open !== undefined && open.unanswered.length > 0;
    return waits && process?.state === 'running' ? [{ process, open }] : [];
  });

/** Whether the run may have sent a command that matches `command`. An application can send any command. */
const maySend = ({ scenario: { workload, plan }, applications }: World, command: RegExp): boolean =>
  applications.apps.length > 0 ||
  workload.clients.some(({ commands = [] }) => commands.some((line) => command.test(line))) ||
  plan.some((entry) => command.test(commandText(entry.with?.['argv'])));

/** Matches an XREADGROUP that rereads pending entries, which raises delivery counts only in that server's memory. */
const REREADS_PENDING = /xreadgroup [^;]*streams (?![^ ;]+ >(?: ;|$))/i;

/**
 * Returns the stream metadata to ignore when comparing copies of the data: delivery counts after a reread, and the
 * counters that Redis 6.2 lacks.
 */
const unpreserved = (world: World): readonly ContentAspect[] => [
  ...(maySend(world, REREADS_PENDING) ? (['deliveries'] as const) : []),
  ...(world.scenario.topology.processes.some(({ version }) => version === 'redis-6.2')
    ? (['entriesAdded', 'maxDeletedId'] as const)
    : []),
];

const runningNodes = ({ views }: World): readonly NodeView[] =>
  views.filter(({ process }) => process.state === 'running');

const endpointOf = ({ process, port }: NodeView | SentinelView): Bytes => bytes(`${process.machine.address}:${port}`);

export const passwordsOf = ({ views, sentinels, scenario }: World): ReadonlyMap<string, string | undefined> =>
  new Map(
    [...views, ...sentinels].map((view) => {
      const spec = scenario.topology.processes.find(({ name }) => name === view.name);
      return [endpointOf(view), spec === undefined ? undefined : (passwordOf(spec) ?? undefined)];
    }),
  );

/** Returns the inspection scripts. They are separate because each needs its own connections and time limit. */
export const inspectionScripts = (
  world: World,
  serving: Serving,
  inspection: Inspection,
): readonly AdminScript<string>[] => [
  inspect(world, serving, inspection),
  ...(evaluates(world, AOF_DATA_CHECK) ? [copyAofs(world, inspection)] : []),
  ...(waitingClients(world).length > 0 ? [inspectClients(world, inspection)] : []),
];

function* copyAofs(world: World, { aofs }: Inspection): AdminScript<string> {
  for (const view of runningNodes(world)) {
    const copy = yield* copyAof(view, endpointOf(view));
    if (copy !== null) aofs.push(copy);
  }
  return 'asked';
}

function* inspectClients(world: World, { clients }: Inspection): AdminScript<string> {
  const { ledger, places } = world.observers;
  const seen: WaitingWorld = {
    nodes: runningNodes(world),
    hasWritableReplicas: ledger.hasWritableReplicas,
    rewindsGroups: maySend(world, /xgroup setid \S+ \S+ [^$]/i),
    endpointOf,
    primaryOf: ({ primary }) => (primary === null ? null : places.node(primary)),
  };
  yield* examineClients(seen, waitingClients(world), clients);
  return 'asked';
}

function* inspect(world: World, serving: Serving, inspection: Inspection): AdminScript<string> {
  const { sentinels, observers } = world;
  const running = runningNodes(world);
  // Skip the comparison if replicas are writable, because writes to a replica are not replicated.
  for (const replica of observers.ledger.hasWritableReplicas ? [] : running) {
    const primary = serving.above(replica);
    if (primary === null || primary === replica || replica.sync !== 'connected' || replica.id !== primary.id) continue;
    if (replica.lacksSomething || primary.lacksSomething) continue;
    const compared = yield* compareReplica(primary, replica, endpointOf, unpreserved(world));
    if (compared !== null) inspection.replicas.push(compared);
  }
  // Exclude removed nodes, and nodes that have not finished joining, which the others may not know yet.
  const outside = world.plan
    .reports()
    .flatMap(({ entry, targets = [], endedMs, refused }) =>
      entry.do === 'removeNode' || (entry.do === 'addNode' && (endedMs === undefined || refused === true))
        ? targets
        : [],
    );
  if (observers.clusterWatch.views.length > 0)
    inspection.members = yield* compareMembers(
      running.filter(({ name }) => !outside.includes(name) && world.groups.of(name).topology.cluster !== undefined),
      endpointOf,
    );
  inspection.sentinels = yield* compareSentinelLists(
    sentinels.filter(({ process }) => process.state === 'running'),
    running,
    observers.places,
    endpointOf,
  );
  return 'asked';
}

const aofResult = (world: World, { aofs }: Inspection): NamedResult => {
  const { topology, plan } = world.scenario;
  // An AOF rewrite without an RDB preamble omits a consumer group's pending IDs if their stream entries were deleted.
  const mayLackPreamble = JSON.stringify([topology, plan]).includes('aof-use-rdb-preamble');
  const ignored = [...unpreserved(world), ...(mayLackPreamble ? (['deletedPending'] as const) : [])];
  const compared = aofs.flatMap((copy) => {
    const restarted = restartCopy(world, copy);
    return restarted === null ? [] : [compareAof(copy, restarted, ignored)];
  });
  return aofDataMatches(compared, world.views, world.observers.defects);
};

export const inspectionResults = (
  world: World,
  { sentinels, clusterNodes, now }: FinalState,
  inspection: Inspection,
): readonly NamedResult[] => {
  const { views, observers, plan } = world;
  const hadTime = now - plan.changedAt >= PROPAGATION_MS_MAX * MICROS_PER_MS;
  const listed = (name: string, comparison: ListComparison): NamedResult => ({
    name,
    isSafety: false,
    ...listsAgree(comparison, hadTime),
  });
  return [
    replicaDataMatches(inspection.replicas, views, observers.defects),
    ...(evaluates(world, AOF_DATA_CHECK) ? [aofResult(world, inspection)] : []),
    ...(evaluates(world, STUCK_CHECK) ? [noStuckClients(inspection.clients)] : []),
    ...(clusterNodes.length === 0 ? [] : [listed(MEMBERS_CHECK, inspection.members)]),
    ...(sentinels.length === 0 ? [] : [listed(LISTS_CHECK, inspection.sentinels)]),
  ];
};

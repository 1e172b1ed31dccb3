/**
 * Decides whether a stall was unavoidable. A stall means that the deployment does not serve, or that its nodes still
 * disagree, after the faults have ended and it has had time to recover. The proof, called an excuse, comes from the
 * final state: which processes are permanently down, which roles were set manually, and how many votes were needed. A
 * stall without a proof is a violation.
 *
 * Invariant: every proof names the processes concerned. A merely likely reason is not enough.
 */
import { commandText } from '../../base/schema/commandWords.ts';
import { directiveOf } from '../../model/topology/topology.ts';
import { type Phrase, type Wording, joinMessages, phrase } from '../../base/text/phrase.ts';
import { type Check, type FinalState, resultOf } from '../check.ts';
import type { SimProcess } from '../../world/machine/simProcess.ts';
import type { ExcusableResult } from '../evidence/defectViolations.ts';
import { clusterExcuse } from './clusterExcuse.ts';
import { LISTS_CHECK, MEMBERS_CHECK } from '../checkRows.ts';
import { whyNotInSync } from '../invariants/convergence.ts';
import { IN_TIME_CHECK, SYNCS_CHECK } from '../invariants/recovery.ts';
import { forgottenByReset } from './eligible.ts';
import { memoryExcuse } from './memoryExcuse.ts';
import { missingReplicas, missingReplicasWithoutSentinel } from './missingReplicas.ts';
import { refusingPrimaries } from './refusingPrimaries.ts';
import { sizeExcuse } from './sizeExcuse.ts';
import { misledByDns, sentinelExcuse } from './sentinelExcuse.ts';
import {
  type StalledWorld,
  clockWentBack,
  lineage,
  manualRoleReason,
  pointedAtReplica,
  refusesAfterFailedSync,
  setByPlan,
} from './stalledWorld.ts';
import type { NodeView } from '../views/nodeView.ts';
import { versionExcuse } from './versionExcuse.ts';

/**
 * A clock that was set back justifies a late recovery only if it still delays a server's timers this long after the
 * last fault. The recovery deadlines already allow for shorter delays.
 */
const DELAY_MS_MIN = 5000;

/**
 * The lowest `rdb-key-save-delay` at which a save counts as slow. At this delay, saving a few dozen keys takes longer
 * than a short `repl-timeout`.
 */
const SLOW_SAVE_MICROS = 100_000;

/** The invariants that depend on the servers' timers having fired by the end of the run. */
const BY_TIMERS: readonly string[] = [MEMBERS_CHECK, LISTS_CHECK, IN_TIME_CHECK, SYNCS_CHECK];

/** The liveness invariants, which are violated when the deployment fails to recover. */
const STALLS: readonly string[] = [
  'service-restored',
  'convergence',
  'sentinels-agree',
  'one-writable-primary',
  'slot-maps-agree',
  'config-epochs-unique',
  ...BY_TIMERS,
];

export interface NamedResult extends ExcusableResult {
  readonly name: string;
  readonly isSafety: Check['isSafety'];
  /** Why the violation is tolerated. For a failure to recover, this is the proof that it was unavoidable. */
  readonly excuse?: Wording;
  /** Whether this is a `sometimes` assertion, which needs to hold in only one run of a campaign. */
  readonly isSometimes?: true;
  /**
   * The servers that this invariant found to fail at every start, each with the reason. They count as permanently down,
   * so the outages that they cause are not reported as additional failures.
   */
  readonly failingStarts?: ReadonlyMap<SimProcess, Phrase>;
}

/**
 * Looks for a proof that each liveness violation was unavoidable, and adds a result for the invariant
 * `stall-is-excusable`. `isAsked` is whether the scenario lists that invariant. If it does, a violation that was proven
 * unavoidable gets the verdict `not exercised`. Otherwise its verdict stays `violated`.
 */
export const withExcuses = (
  found: readonly NamedResult[],
  given: StalledWorld,
  state: FinalState,
  isAsked: boolean,
): readonly NamedResult[] => {
  const failing = new Map(found.flatMap(({ failingStarts = [] }) => [...failingStarts]));
  const world: StalledWorld = {
    ...given,
    whyPermanentlyDown: (process) => given.whyPermanentlyDown(process) ?? failing.get(process) ?? null,
  };
  const results = found.map((result) => withKnownDefect(result, world));
  const stalls = results.filter(({ name, verdict }) => verdict === 'violated' && STALLS.includes(name));
  const proofs = new Map(
    stalls.map(
      (stall) =>
        [
          stall,
          excuse(stall.name, world, state) ??
            restartExcuse(stall, world, state) ??
            clockExcuse(stall, world, state) ??
            operatorExcuse(stall, world, state),
        ] as const,
    ),
  );
  const open = stalls.filter((stall) => proofs.get(stall) === null);
  const result =
    open.length > 0
      ? resultOf(
          'violated',
          joinMessages(
            open.map((one) => phrase('stall.unproven', { check: one.name, detail: one.phrase ?? one.detail })),
          ),
        )
      : resultOf(
          'holds',
          stalls.length === 0
            ? phrase('stall.none')
            : joinMessages([...proofs.values()].filter((proof) => proof !== null)),
        );
  const shown = results.map((one): NamedResult => {
    const proof = proofs.get(one) ?? null;
    if (proof === null) return one;
    if (!isAsked) return { ...one, excuse: proof };
    const excused = phrase('stall.excused', { detail: one.phrase ?? one.detail, why: proof });
    return { name: one.name, isSafety: one.isSafety, excuse: proof, ...resultOf('not exercised', excused, 0) };
  });
  return [...shown, { name: 'stall-is-excusable', isSafety: false, comparisons: stalls.length, ...result }];
};

/**
 * Applies the known Redis defects to an invariant's result. Violations that match a defect are ignored only if that
 * defect is tolerated on every server that shows them. Otherwise they are added to the result.
 */
const withKnownDefect = ({ known, ...result }: NamedResult, { defects }: StalledWorld): NamedResult => {
  if (known === undefined) return result;
  const { defect, servers, unexcused } = known;
  const isExcused =
    servers.every((server) => defects.wouldExcuse(defect, server)) && defects.excuses(defect, ...servers);
  return isExcused ? result : { ...result, ...unexcused };
};

const excuse = (check: string, world: StalledWorld, state: FinalState): Wording | null =>
  sizeExcuse(check, world, state) ??
  versionExcuse(check, world, state) ??
  memoryExcuse(check, world, state) ??
  proxyExcuse(check, world) ??
  saveExcuse(check, world, state) ??
  slowSaveExcuse(check, world, state) ??
  excuseByRoles(check, world, state) ??
  pauseExcuse(check, world, state);

/**
 * Explains a node that is out of sync because it is in a crash loop. Such a node is treated as down, even if it happens
 * to be running when the run ends.
 */
const restartExcuse = (stall: NamedResult, world: StalledWorld, state: FinalState): Wording | null => {
  if (stall.name !== 'convergence' && stall.phrase?.code !== 'primary.notFollowed') return null;
  const whyDown = ({ isAlive, process }: NodeView): Phrase | null =>
    isAlive ? world.whyPermanentlyDown(process) : null;
  const reasons = state.views.flatMap((view) => whyDown(view) ?? []);
  if (reasons.length === 0 || state.serving.primaries.length === 0) return null;
  const views = state.views.filter((view) => whyDown(view) === null);
  if (views.every((view) => whyNotInSync(state.serving, view) === null)) return joinMessages(reasons);
  const ofOthers = excuse(stall.name, world, { ...state, views });
  return ofOthers === null ? null : joinMessages([...reasons, ofOthers]);
};

/** Whether the deployment did recover, but after the deadline. */
const isLate = (stall: NamedResult): boolean => stall.phrase?.code.endsWith('.late') === true;

/** Explains a missed deadline by a clock that went back, delaying a server's timers until after the last fault. */
const clockExcuse = (
  stall: NamedResult,
  { strikes, changedMs }: StalledWorld,
  { views, sentinels }: FinalState,
): Phrase | null =>
  BY_TIMERS.includes(stall.name) || isLate(stall)
    ? ([...views, ...sentinels]
        .map((view) => clockWentBack({ strikes, nowMs: changedMs + DELAY_MS_MIN }, view))
        .find((why) => why !== null) ?? null)
    : null;

/** Explains an outage by a CLIENT PAUSE that has not expired because the wall clock went back. */
const pauseExcuse = (check: string, world: StalledWorld, { views }: FinalState): Phrase | null => {
  const isPaused = ({ name }: NodeView): boolean =>
    world.strikes.some(
      ({ entry, resolved }) => resolved === name && /^client pause/i.test(commandText(entry.with?.['argv'])),
    );
  const paused = check === 'convergence' || check === 'service-restored' ? views.filter(isPaused) : [];
  return paused.map((view) => clockWentBack(world, view)).find((why) => why !== null) ?? null;
};

/**
 * Explains MISCONF after a disk fault. The primary refuses writes and new replicas until a save succeeds, and its next
 * save point may be an hour away.
 */
const saveExcuse = (check: string, world: StalledWorld, state: FinalState): Phrase | null => {
  const hadDiskFault = ({ process }: NodeView): boolean =>
    world.strikes.some(
      ({ entry, targets = [] }) => ['fullDisk', 'ioError'].includes(entry.do) && targets.includes(process.machine.name),
    );
  const primaries =
    check === 'service-restored' || check === 'convergence' ? refusingPrimaries(world, state, 'MISCONF') : [];
  const [first] = primaries;
  return first !== undefined && primaries.every((view) => hadDiskFault(view) && !view.hasFailedSync)
    ? phrase('stall.failedSave', { node: first.name })
    : null;
};

/** Explains full syncs that time out because a plan step left a high `rdb-key-save-delay` on the primary. */
const slowSaveExcuse = (check: string, world: StalledWorld, { views }: FinalState): Phrase | null => {
  if (check !== SYNCS_CHECK && check !== 'convergence') return null;
  for (const view of views) {
    const { name: node, role } = view;
    const micros = Number(directiveOf({ directives: setByPlan(world, view) }, 'rdb-key-save-delay')?.[0] ?? 0);
    if (role === 'primary' && micros >= SLOW_SAVE_MICROS) return phrase('stall.slowSave', { node, micros });
  }
  return null;
};

/** Explains an outage in which all proxies are permanently down, since their clients have no other route. */
const proxyExcuse = (check: string, { proxies = [], whyPermanentlyDown }: StalledWorld): Wording | null => {
  const dead = proxies.filter(({ starts }) => starts > 0).map(whyPermanentlyDown);
  return check !== 'service-restored' || dead.length === 0 || dead.includes(null)
    ? null
    : joinMessages(dead.filter((why) => why !== null));
};

/** Returns why a Kubernetes operator recovered the deployment late or not at all, or null if no reason is known. */
const operatorExcuse = (stall: NamedResult, { reconciler }: StalledWorld, state: FinalState): Wording | null =>
  (isLate(stall) ? reconciler?.actedAfter(state.settledFrom) : reconciler?.whyStuck()) ?? null;

const excuseByRoles = (check: string, world: StalledWorld, state: FinalState): Wording | null => {
  if (state.clusterNodes.length > 0) return clusterExcuse(check, world, state);
  if (state.sentinels.length > 0)
    return (
      sentinelExcuse(check, world, state) ??
      missingReplicas(check, world, state) ??
      (check === 'sentinels-agree' || check === LISTS_CHECK ? null : forgottenByReset(world, state)) ??
      (check === 'sentinels-agree' ? null : misledByDns(check, world, state))
    );
  return manualExcuse(check, world, state);
};

/** Explains a failure to recover without Sentinel or Cluster, where roles change only manually. */
const manualExcuse = (check: string, world: StalledWorld, state: FinalState): Wording | null => {
  if (check === 'service-restored') return noServiceAt(world, state);
  if (check === SYNCS_CHECK) return inCycle(world, state);
  if (check !== 'convergence') return null;
  if (state.serving.primaries.length === 0) return noServiceAt(world, state);
  const reasons = state.views
    .filter((view) => whyNotInSync(state.serving, view) !== null)
    .map((view) => whyNotFollowing(world, view));
  return reasons.includes(null) ? null : joinMessages(reasons.filter((reason) => reason !== null));
};

/** Explains repeated syncs by a replication cycle. Its replicas get no pings, so their links keep timing out. */
const inCycle = (world: StalledWorld, { views }: FinalState): Phrase | null => {
  const view = views.find(
    (candidate) => candidate.primary !== null && lineage(world, candidate).every(({ role }) => role === 'replica'),
  );
  return view === undefined ? null : manualRoleReason(world, view);
};

/** Returns why the node that clients connect to accepts no writes, or null if no reason is proven. */
const noServiceAt = (world: StalledWorld, state: FinalState): Phrase | null => {
  const [entry] = world.entryNodes();
  if (entry === undefined) return null;
  const dead = world.whyPermanentlyDown(entry.process);
  if (dead !== null) return phrase('stall.nobodyReplaces', { why: dead });
  return entry.isAlive && entry.role === 'replica'
    ? (manualRoleReason(world, entry) ?? pointedAtReplica(world, entry))
    : (refusesAfterFailedSync(entry) ?? missingReplicasWithoutSentinel(world, state, entry));
};

/** Returns why a node does not replicate from the serving primary, or null if no reason is proven. */
const whyNotFollowing = (world: StalledWorld, view: NodeView): Phrase | null => {
  const chain = lineage(world, view);
  const top = chain.at(-1);
  // The node has no upstream primary that could be at fault, so look for a manual role change.
  if (top === undefined || top === view) return manualRoleReason(world, view);
  const dead = world.whyPermanentlyDown(top.process) ?? refusesAfterFailedSync(top);
  if (dead !== null) return phrase('stall.follows', { node: view.name, primary: top.name, why: dead });
  const late = view.sync === 'connected' ? null : clockWentBack(world, top);
  return late === null
    ? manualRoleReason(world, view)
    : phrase('stall.waitsFor', { node: view.name, primary: top.name, why: late });
};

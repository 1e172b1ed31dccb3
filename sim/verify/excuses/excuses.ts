/**
 * Excuses for stalls: why there could be no service or no agreement after settling. They are proven from the final
 * state: who is dead for good, which roles a human set, how many votes were needed. A stall without such a proof is a
 * violation.
 *
 * Always holds: an excuse names the processes that it is about; being likely is not enough.
 */
import { commandText } from '../../schema/commandWords.ts';
import { MICROS_PER_MS } from '../../../engine/core/units.ts';
import { type Phrase, type Wording, allOf, phrase } from '../../text/phrase.ts';
import { type Check, type FinalState, resultOf } from '../check.ts';
import type { SimProcess } from '../../machine/simProcess.ts';
import type { ExcusableResult } from '../evidence/defectViolations.ts';
import { clusterExcuse } from './clusterExcuse.ts';
import { LISTS_CHECK, MEMBERS_CHECK } from '../checkRows.ts';
import { whyNotInStep } from '../invariants/convergence.ts';
import { IN_TIME_CHECK, SYNCS_CHECK } from '../invariants/recovery.ts';
import { forgottenByReset } from './eligible.ts';
import { memoryExcuse } from './memoryExcuse.ts';
import { missingReplicas, replicasLeftAway } from './missingReplicas.ts';
import { refusing } from './refusing.ts';
import { sizeExcuse } from './sizeExcuse.ts';
import { misledByName, sentinelExcuse } from './sentinelExcuse.ts';
import {
  type StalledWorld,
  clockWentBack,
  humanRoles,
  lineage,
  refusesAfterFailedSync,
  pointedAtReplica,
} from './stalledWorld.ts';
import type { NodeView } from '../views/nodeView.ts';
import { versionExcuse } from './versionExcuse.ts';

/** A shorter delay is within the deadlines. */
const DELAY_MS_MIN = 5000;

/** By key. A few dozen keys then take longer than a short repl-timeout. */
const SLOW_SAVE_MICROS = 100_000;

/** Checks of what any server's timers must have done by the end. */
const BY_TIMERS: readonly string[] = [MEMBERS_CHECK, LISTS_CHECK, IN_TIME_CHECK, SYNCS_CHECK];

/** Checks that are violated by a stall. */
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
  /** Why a violation is forgiven: for a stall the proof that it was unavoidable. */
  readonly excuse?: Wording;
  /** Of a campaign's runs one is enough in which it holds. */
  readonly isSometimes?: true;
  /** The servers that this check has shown to fail at every start, and why. Stalls that follow are not further failures. */
  readonly failingStarts?: ReadonlyMap<SimProcess, Phrase>;
}

/**
 * Adds the check `stall-is-excusable` to the results. If the scenario names that check, an excused stall counts as `not
 * exercised`; otherwise its check stays `violated`.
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
    deadForGood: (process) => given.deadForGood(process) ?? failing.get(process) ?? null,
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
          allOf(open.map((one) => phrase('stall.unproven', { check: one.name, detail: one.phrase ?? one.detail }))),
        )
      : resultOf(
          'holds',
          stalls.length === 0 ? phrase('stall.none') : allOf([...proofs.values()].filter((proof) => proof !== null)),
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

/** The violations with the symptom of a known defect count, unless it is excused on every server that shows them. */
const withKnownDefect = ({ known, ...result }: NamedResult, { defects }: StalledWorld): NamedResult => {
  if (known === undefined) return result;
  const { defect, servers, unexcused } = known;
  const isExcused = servers.every((one) => defects.wouldExcuse(defect, one)) && defects.excuses(defect, ...servers);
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

/** A run can end while a server that fails at every start is trying again. That server counts as down. */
const restartExcuse = (stall: NamedResult, world: StalledWorld, state: FinalState): Wording | null => {
  if (stall.name !== 'convergence' && stall.phrase?.code !== 'primary.notFollowed') return null;
  const whyDown = ({ isAlive, process }: NodeView): Phrase | null => (isAlive ? world.deadForGood(process) : null);
  const reasons = state.views.flatMap((view) => whyDown(view) ?? []);
  if (reasons.length === 0 || state.serving.primaries.length === 0) return null;
  const views = state.views.filter((view) => whyDown(view) === null);
  if (views.every((view) => whyNotInStep(state.serving, view) === null)) return allOf(reasons);
  const ofOthers = excuse(stall.name, world, { ...state, views });
  return ofOthers === null ? null : allOf([...reasons, ofOthers]);
};

/** All was well in the end, but not in time. */
const isLate = (stall: NamedResult): boolean => stall.phrase?.code.endsWith('.late') === true;

/** Timers that a clock has delayed until after the last fault do not keep the deadlines. */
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

/** CLIENT PAUSE ends by the wall clock. */
const pauseExcuse = (check: string, world: StalledWorld, { views }: FinalState): Phrase | null => {
  const isPaused = ({ name }: NodeView): boolean =>
    world.strikes.some(
      ({ entry, resolved }) => resolved === name && /^client pause/i.test(commandText(entry.with?.['argv'])),
    );
  const paused = check === 'convergence' || check === 'service-restored' ? views.filter(isPaused) : [];
  return paused.map((view) => clockWentBack(world, view)).find((why) => why !== null) ?? null;
};

/** After a save has failed, a primary refuses writes and new replicas until one succeeds, and its save points may be an hour away. */
const saveExcuse = (check: string, world: StalledWorld, state: FinalState): Phrase | null => {
  const hadDiskFault = ({ process }: NodeView): boolean =>
    world.strikes.some(
      ({ entry, targets = [] }) => ['fullDisk', 'ioError'].includes(entry.do) && targets.includes(process.machine.name),
    );
  const primaries = check === 'service-restored' || check === 'convergence' ? refusing(world, state, 'MISCONF') : [];
  const [first] = primaries;
  return first !== undefined && primaries.every((view) => hadDiskFault(view) && !view.hasFailedSync)
    ? phrase('stall.failedSave', { node: first.name })
    : null;
};

/** Replicas give up a snapshot that a step has slowed down, if no later step has undone that. */
const slowSaveExcuse = (check: string, { strikes }: StalledWorld, { views }: FinalState): Phrase | null => {
  if (check !== SYNCS_CHECK && check !== 'convergence') return null;
  for (const { name: node, role, process } of views) {
    const delays = strikes
      .filter(
        ({ resolved, refused, endedMs = 0 }) =>
          resolved === node && refused !== true && endedMs * MICROS_PER_MS > (process.readiedAt.at(-1) ?? 0),
      )
      .sort((left, right) => (left.endedMs ?? 0) - (right.endedMs ?? 0))
      .flatMap(
        ({ entry }) => /^config set rdb-key-save-delay (\d+)$/i.exec(commandText(entry.with?.['argv']))?.[1] ?? [],
      );
    const micros = Number(delays.at(-1) ?? 0);
    if (role === 'primary' && micros >= SLOW_SAVE_MICROS) return phrase('stall.slowSave', { node, micros });
  }
  return null;
};

/** Clients that connect through a proxy have no other way. */
const proxyExcuse = (check: string, { proxies = [], deadForGood }: StalledWorld): Wording | null => {
  const dead = proxies.filter(({ starts }) => starts > 0).map(deadForGood);
  return check !== 'service-restored' || dead.length === 0 || dead.includes(null)
    ? null
    : allOf(dead.filter((why) => why !== null));
};

/** A Kubernetes operator repairs at its own pace, and not everything. */
const operatorExcuse = (stall: NamedResult, { reconciler }: StalledWorld, state: FinalState): Wording | null =>
  (isLate(stall) ? reconciler?.actedAfter(state.settledFrom) : reconciler?.whyStuck()) ?? null;

const excuseByRoles = (check: string, world: StalledWorld, state: FinalState): Wording | null => {
  if (state.clusterNodes.length > 0) return clusterExcuse(check, world, state);
  if (state.sentinels.length > 0)
    return (
      sentinelExcuse(check, world, state) ??
      missingReplicas(check, world, state) ??
      (check === 'sentinels-agree' || check === LISTS_CHECK ? null : forgottenByReset(world, state)) ??
      (check === 'sentinels-agree' ? null : misledByName(check, world, state))
    );
  return manualExcuse(check, world, state);
};

/** Without sentinels or a cluster only a human changes roles: nobody replaces a dead primary or promotes a replica. */
const manualExcuse = (check: string, world: StalledWorld, state: FinalState): Wording | null => {
  if (check === 'service-restored') return noServiceAt(world, state);
  if (check === SYNCS_CHECK) return inCycle(world, state);
  if (check !== 'convergence') return null;
  if (state.serving.primaries.length === 0) return noServiceAt(world, state);
  const reasons = state.views
    .filter((view) => whyNotInStep(state.serving, view) !== null)
    .map((view) => whyNotFollowing(world, view));
  return reasons.includes(null) ? null : allOf(reasons.filter((reason) => reason !== null));
};

/** Replicas that follow each other get no pings, so their links time out again and again. */
const inCycle = (world: StalledWorld, { views }: FinalState): Phrase | null => {
  const view = views.find((one) => one.primary !== null && lineage(world, one).every(({ role }) => role === 'replica'));
  return view === undefined ? null : humanRoles(world, view);
};

/** The nodes that clients are led to, and why they take no writes. */
const noServiceAt = (world: StalledWorld, state: FinalState): Phrase | null => {
  const [entry] = world.entries();
  if (entry === undefined) return null;
  const dead = world.deadForGood(entry.process);
  if (dead !== null) return phrase('stall.nobodyReplaces', { why: dead });
  return entry.isAlive && entry.role === 'replica'
    ? (humanRoles(world, entry) ?? pointedAtReplica(world, entry))
    : (refusesAfterFailedSync(entry) ?? replicasLeftAway(world, state, entry));
};

/** Why a node does not follow the one that serves. */
const whyNotFollowing = (world: StalledWorld, view: NodeView): Phrase | null => {
  const chain = lineage(world, view);
  const top = chain.at(-1);
  // Who follows nobody waits for nobody.
  if (top === undefined || top === view) return humanRoles(world, view);
  const dead = world.deadForGood(top.process) ?? refusesAfterFailedSync(top);
  if (dead !== null) return phrase('stall.follows', { node: view.name, primary: top.name, why: dead });
  const late = view.sync === 'connected' ? null : clockWentBack(world, top);
  return late === null
    ? humanRoles(world, view)
    : phrase('stall.waitsFor', { node: view.name, primary: top.name, why: late });
};

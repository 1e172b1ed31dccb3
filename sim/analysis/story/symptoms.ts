/**
 * Decides which faults explain a symptom, such as a node that stopped replying. No other code links an explanation step
 * to a fault.
 *
 * Invariant: a fault is returned only if it was active at the time and hit the affected node or link. It must also be
 * of a kind that can produce the symptom, and be long or large enough to do so. `test/gate/story` checks that adding
 * harmless plan steps does not change the reported causes.
 */
import type { Effect, EffectKind } from '../../fault/effects.ts';
import { LATE_MS } from '../outcome/spans.ts';
import type { RunHistory } from './runHistory.ts';
import { type DraftStep, justBefore } from './step.ts';

/** A plan step or a process exit, with its effect and the nodes that it affected. */
export interface Fault extends Effect {
  readonly step: DraftStep;
  readonly untilMs: number;
  /** True for an injected fault, and for an operator's action that stops or stalls a process. */
  readonly isFault?: boolean;
  /** The names of the affected processes and machines. */
  readonly nodes: readonly string[];
  /** The groups of nodes between which links are affected. Absent unless the fault affects only those links. */
  readonly sides?: readonly (readonly string[])[] | undefined;
}

const FAILING: readonly EffectKind[] = ['stops', 'stalls', 'cuts'];
const DEGRADING: readonly EffectKind[] = ['delays', 'slows', 'failsNames', 'movesClock', 'resets', 'locksOut'];
const ORDERS: readonly EffectKind[] = ['failsOver', 'orders'];

type SymptomName =
  | ('down' | 'crashed' | 'unhealthy' | 'silent' | 'unreachable' | 'unserved' | 'unsynced' | 'tilted' | 'refusing')
  | (
      | 'crashedAtStart'
      | 'limited'
      | 'unwritten'
      | 'unsaved'
      | 'forgotten'
      | 'damaged'
      | 'overwritten'
      | 'migrated'
      | 'ordered'
      | 'failedOver'
    );

/**
 * For each symptom, the fault effects that can cause it, in groups by priority. A later group is used only if no fault
 * matches an earlier one.
 */
const CAUSES: Readonly<Record<SymptomName, readonly (readonly EffectKind[])[]>> = {
  down: [['stops']],
  crashed: [['stops', 'failsDisk']],
  // A server reads its files only when it starts.
  crashedAtStart: [['stops', 'failsDisk', 'damages']],
  unhealthy: [
    ['stops', 'stalls'],
    ['slows', 'failsDisk', 'locksOut', 'limitsWrites'],
  ],
  silent: [FAILING, DEGRADING],
  unreachable: [FAILING],
  unserved: [FAILING, [...DEGRADING, ...ORDERS, 'failsDisk', 'limitsWrites', 'movesSlots']],
  unsynced: [[...FAILING, 'resets', 'orders', 'failsDisk', 'locksOut', 'limitsSync'], DEGRADING],
  tilted: [
    ['stalls', 'movesClock'],
    ['slows', 'failsNames'],
  ],
  refusing: [['locksOut', 'failsDisk', 'stalls']],
  limited: [['limitsWrites']],
  unwritten: [['failsDisk'], ['slows'], ['setsPersistence']],
  unsaved: [['setsPersistence']],
  forgotten: [['lies']],
  damaged: [['damages']],
  overwritten: [['writes'], ['stalls']],
  migrated: [['movesSlots'], ORDERS],
  ordered: [ORDERS],
  failedOver: [['failsOver']],
};

export interface Symptom {
  readonly is: SymptomName;
  /** The nodes that show the symptom. `peers` lists the nodes that they needed to reach. */
  readonly nodes: readonly string[];
  readonly peers?: readonly string[];
  /**
   * The end of the period in which to look for the symptom's cause. A fault must have been active between `sinceMs` and
   * this time.
   */
  readonly atMs: number;
  readonly sinceMs?: number;
  /** The minimum length of a stall or delay that can explain the symptom. */
  readonly needsMs?: number;
}

/** The fault effects that explain a symptom only if the delay that they cause is long enough. */
export const DELAYING_EFFECTS: readonly EffectKind[] = [
  'stalls',
  'cuts',
  'delays',
  'slows',
  'failsNames',
  'movesClock',
];

const hits = ({ nodes: own, sides }: Fault, { nodes, peers = [] }: Symptom): boolean => {
  if (sides === undefined) return [...nodes, ...peers].some((node) => own.includes(node));
  const sidesOf = (names: readonly string[]): readonly (readonly string[])[] =>
    sides.filter((side) => names.some((name) => side.includes(name)));
  return sidesOf(nodes).some((near) => sidesOf(peers).some((far) => far !== near));
};

export const faultsBehind = ({ faults }: RunHistory, symptom: Symptom): readonly Fault[] => {
  const { atMs, sinceMs = atMs, needsMs = LATE_MS / 2 } = symptom;
  const able = faults.filter((fault) => {
    const { does, step, untilMs, delayMs = Infinity } = fault;
    const isLarge = !DELAYING_EFFECTS.includes(does) || Math.min(delayMs, untilMs - step.atMs) >= needsMs;
    return step.atMs <= atMs && untilMs >= sinceMs && isLarge && hits(fault, symptom);
  });
  return (
    CAUSES[symptom.is].map((list) => able.filter(({ does }) => list.includes(does))).find(({ length }) => length > 0) ??
    []
  );
};

export const stepsBehind = (runHistory: RunHistory, symptom: Symptom): readonly DraftStep[] =>
  faultsBehind(runHistory, symptom).map(({ step }) => step);

export const causesOfExit = (runHistory: RunHistory, node: string, atMs: number): readonly DraftStep[] =>
  stepsBehind(runHistory, { is: 'down', nodes: [node], atMs });

export const isFailing = ({ does }: Fault): boolean => FAILING.includes(does);

/** Returns when the first fault began that could disturb any server, or Infinity if there was none. */
export const disturbedMs = (runHistory: RunHistory): number => {
  const all = [...runHistory.dataNodes, ...runHistory.sentinels];
  const symptom = { nodes: all, peers: all, sinceMs: 0, atMs: Infinity };
  const faults = (['unserved', 'unsynced', 'ordered'] as const).flatMap((is) =>
    faultsBehind(runHistory, { is, ...symptom }),
  );
  return Math.min(...faults.map(({ step }) => step.atMs));
};

/** Returns the given steps together with all their direct and indirect causes. */
export const withCauses = (steps: readonly (DraftStep | undefined)[]): ReadonlySet<DraftStep> => {
  const found = new Set(steps.filter((step) => step !== undefined));
  for (const step of found) for (const cause of step.causes) found.add(cause);
  return found;
};

/**
 * Returns the faults at the root of these steps, sorted by time. A process exit that a plan step caused is not a
 * separate fault, and neither is an operator's reaction to a failure.
 */
export const faultsOf = (
  runHistory: RunHistory,
  steps: readonly (DraftStep | undefined)[],
  reactions: readonly EffectKind[] = ['orders'],
): readonly Fault[] => {
  const found = withCauses(steps);
  const own = runHistory.faults.filter(({ step }) => found.has(step) && step.causes.length === 0);
  const hitsPrimary = ({ nodes, step }: Fault): boolean =>
    runHistory.unreplacedPrimariesAt(justBefore(step.atMs)).some((node) => nodes.includes(node));
  const failures = own.filter((fault) => fault.does === 'failsOver' || (isFailing(fault) && hitsPrimary(fault)));
  const isReaction = (fault: Fault): boolean =>
    reactions.includes(fault.does) &&
    failures.some(({ step }) => step.atMs < fault.step.atMs) &&
    (fault.step.code === 'point' || !hitsPrimary(fault));
  return own.filter((fault) => !isReaction(fault)).sort((left, right) => left.step.atMs - right.step.atMs);
};

/** Returns the steps at or before `atMs` that report the end of these faults. */
export const endsOf = (runHistory: RunHistory, faults: readonly Fault[], atMs: number): readonly DraftStep[] =>
  runHistory.steps.filter(
    (end) =>
      end.atMs <= atMs &&
      end.facts.some(({ is }) => is === 'lasted') &&
      faults.some(({ step }) => end.causes.includes(step)),
  );

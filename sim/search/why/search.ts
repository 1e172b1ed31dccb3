/**
 * The search for the causes of a run's problems. It reruns the same seed with one change at a time, and then with
 * groups of changes. Changes that helped are then confirmed with other seeds.
 *
 * Invariant: a set of changes counts as a cause only if it helps with every seed that shows the problem, and every
 * change in it is needed. Each run with the changes must be clearly better than the best of those seeds' runs without
 * them.
 */
import { LATE_MS } from '../../analysis/outcome/spans.ts';
import { minimise } from '../explore/minimise.ts';
import type { Change } from './change.ts';
import type { ExperimentRunner, Trials } from './experimentRunner.ts';
import { amountOf, isAffordable, isClearlyLess, isComparable } from './observation.ts';
import type { Harm, RunObservation } from '../../model/results/experiments.ts';

/** The maximum number of consecutive seeds to run unchanged, starting with the original seed. */
const SEEDS_MAX = 7;
/**
 * A problem is investigated only if the seeds that show it outnumber the other seeds by at least this many. A rarer
 * problem could disappear after any change, merely because the timing is different.
 */
const LEAD_MIN = 3;
/**
 * Another seed counts as reproducing a problem if it shows at least this fraction of the original run's data loss or
 * downtime. If too few seeds reach the fraction, seeds with any loss or downtime count too.
 */
const SIMILAR = 1 / 4;
/**
 * How many runs of the budget are kept for confirming results with other seeds: while single changes are tried
 * (`singles`), and while combinations are tried (`groups`).
 */
const RESERVE = { singles: 12, groups: 6 } as const;
const GROUP_MAX = 4;

export interface CauseFinding {
  readonly harm: Harm;
  /** The seeds that were run without changes. `harmed` lists the seeds in which `harm` occurred. */
  readonly seeds: readonly number[];
  readonly harmed: readonly number[];
  readonly isSteady: boolean;
  readonly causes: readonly (readonly Change[])[];
  /** The sets of changes that helped with the original seed, but were not confirmed before the budget ran out. */
  readonly unconfirmed: readonly (readonly Change[])[];
}

interface HarmInvestigation extends Pick<CauseFinding, 'harm' | 'seeds' | 'harmed' | 'isSteady'> {
  candidates: readonly (readonly Change[])[];
}

export class Search {
  private readonly lab: ExperimentRunner;
  private readonly seed: number;

  constructor(lab: ExperimentRunner, seed: number) {
    this.lab = lab;
    this.seed = seed;
  }

  /**
   * Finds the causes of each harm by trying `changes`, the most promising first. `triesGroups` also tries combinations.
   */
  *find(harms: readonly Harm[], changes: readonly Change[], triesGroups: boolean): Trials<readonly CauseFinding[]> {
    const { lab, seed } = this;
    if (harms.length === 0 || changes.length === 0) return [];
    const open: HarmInvestigation[] = [];
    for (const harm of harms) open.push(yield* this.repeatOnSeeds(harm));
    const steady = open.filter(({ isSteady }) => isSteady);
    if (steady.length > 0)
      yield* lab.run(
        changes.map((change) => ({ changes: [change], seed })),
        RESERVE.singles,
      );
    for (const investigation of steady)
      investigation.candidates = changes
        .map((change) => [change])
        .filter((set) => this.helps(investigation, set, seed));
    for (const investigation of triesGroups ? steady : [])
      investigation.candidates = [...investigation.candidates, ...(yield* this.findGroups(investigation, changes))];
    yield* this.confirm(steady);
    return open.map(({ candidates, ...one }) => {
      const isRun = (set: readonly Change[]): boolean =>
        one.harmed.every((other) => lab.result({ changes: set, seed: other }) !== undefined);
      return { ...one, causes: candidates.filter(isRun), unconfirmed: candidates.filter((set) => !isRun(set)) };
    });
  }

  private unchanged(seed: number): RunObservation | null {
    return this.lab.result({ changes: [], seed }) ?? null;
  }

  /**
   * Reruns the unchanged scenario with more seeds, until it is clear whether `harm` (such as data loss) occurs
   * reliably.
   */
  private *repeatOnSeeds(harm: Harm): Trials<HarmInvestigation> {
    const amountIn = (seed: number): number => {
      const run = this.unchanged(seed);
      return run === null ? 0 : amountOf(run, harm);
    };
    for (let count = LEAD_MIN; ; count += 2) {
      const seeds = Array.from({ length: count }, (_, index) => (this.seed + index) % Number.MAX_SAFE_INTEGER);
      yield* this.lab.run(seeds.map((seed) => ({ changes: [], seed })));
      const amount = amountIn(this.seed);
      const leadOf = (some: readonly number[]): number => 2 * some.length - count;
      const similar = seeds.filter((seed) => amountIn(seed) >= amount * SIMILAR);
      const harmed =
        leadOf(similar) >= LEAD_MIN || amount === Infinity ? similar : seeds.filter((seed) => amountIn(seed) > 0);
      const lead = leadOf(harmed);
      if (lead >= LEAD_MIN || lead + SEEDS_MAX - count < LEAD_MIN)
        return { harm, seeds, harmed, isSteady: lead >= LEAD_MIN, candidates: [] };
    }
  }

  /**
   * Whether the run with these changes has clearly less of `harm`, such as data loss, than every unchanged run that
   * showed it. False if the runs cannot be fairly compared.
   */
  private helps({ harm, harmed }: HarmInvestigation, changes: readonly Change[], seed: number): boolean {
    const [before, after] = [this.unchanged(seed), this.lab.result({ changes, seed }) ?? null];
    if (before === null || after === null || !this.isEvidence(changes, before, after)) return false;
    // A total loss is no improvement: the count is lower only because fewer writes were made.
    if (harm.kind === 'loss' && after.isTotalLoss) return false;
    // The availability probes keep writing after the clients stop. If they lost writes for longer than the clients did,
    // the change only postponed the loss, which is no improvement.
    if (harm.kind === 'loss' && after.probesLostMs > after.lossSpanMs + LATE_MS) return false;
    // `min-replicas-to-write` delays writes until replicas have synced, which can avoid a violation by timing alone. So
    // it counts as helping only if fewer writes are lost too.
    const shiftsClients = changes.some(({ id }) => id.startsWith('min-replicas-to-write='));
    if (harm.kind === 'invariant' && shiftsClients && after.lost >= before.lost) return false;
    const least = Math.min(...harmed.map((one) => amountOf(this.unchanged(one) ?? before, harm)));
    // Check the side effects of every fix. Also check those of a removed setting that keeps the replicas in sync, since
    // it may achieve that only by preventing a failover.
    const isPriced = changes.some(({ kind }) => kind === 'fix' || (kind !== 'step' && harm.kind === 'redundancy'));
    return isClearlyLess(harm, least, amountOf(after, harm)) && (!isPriced || isAffordable(before, after));
  }

  /**
   * Whether the changed run `after` can be compared with the unchanged run `before`. It must not have more plan steps
   * that failed to take effect. The exception is a change that removes a step, since that can leave later steps without
   * a target.
   */
  private isEvidence(changes: readonly Change[], before: RunObservation, after: RunObservation): boolean {
    return (
      isComparable(before, after) && (after.misses <= before.misses || changes.some(({ kind }) => kind === 'step'))
    );
  }

  /**
   * Tries combinations of the changes that did not help alone. If two settings each cause the problem, only changing
   * both helps.
   */
  private *findGroups(open: HarmInvestigation, changes: readonly Change[]): Trials<readonly (readonly Change[])[]> {
    const before = this.unchanged(this.seed) as RunObservation;
    const neutral = changes.filter((change) => {
      const after = this.lab.result({ changes: [change], seed: this.seed });
      if (change.isProtective === true || after === null || this.helps(open, [change], this.seed)) return false;
      // Always include removals of plan steps: removing all steps helps, even if removing one makes the run worse.
      if (change.kind === 'step') return true;
      return after === undefined || (this.isEvidence([change], before, after) && isAffordable(before, after));
    });
    const found: (readonly Change[])[] = [];
    for (const kinds of [['setting'], ['setting', 'fix'], ['step']]) {
      const isOfKind = ({ kind }: Change): boolean => kinds.includes(kind);
      const pool = neutral.filter(isOfKind);
      if (pool.length < 2 || [...open.candidates, ...found].some((set) => set.every(isOfKind))) continue;
      const group = yield* this.findMinimalGroup(pool, (set) => this.tryChanges(open, set));
      if (group !== null) found.push(group);
    }
    return found;
  }

  /** Runs the changes with the original seed and returns whether they help, or null if the budget has run out. */
  private *tryChanges(open: HarmInvestigation, changes: readonly Change[]): Trials<boolean | null> {
    const wanted = { changes, seed: this.seed };
    yield* this.lab.run([wanted], RESERVE.groups);
    return this.lab.result(wanted) === undefined ? null : this.helps(open, changes, this.seed);
  }

  /**
   * Returns a minimal subset of `pool` that helps, or null if there is none or the budget runs out. Bisection finds
   * each member in a logarithmic number of runs, and delta debugging then shows that each is needed.
   */
  private *findMinimalGroup(
    pool: readonly Change[],
    tries: (changes: readonly Change[]) => Trials<boolean | null>,
  ): Trials<readonly Change[] | null> {
    let isSpent = false;
    function* helps(changes: readonly Change[]): Trials<boolean> {
      const result = isSpent ? null : yield* tries(changes);
      isSpent ||= result === null;
      return result === true;
    }
    if (!(yield* helps(pool))) return null;
    const needed: Change[] = [];
    for (let high = pool.length; !(yield* helps(needed)); high--) {
      if (isSpent || high === 0 || needed.length === GROUP_MAX) return null;
      for (let low = 0; low + 1 < high;) {
        const middle = Math.floor((low + high) / 2);
        if (yield* helps([...needed, ...pool.slice(0, middle)])) high = middle;
        else low = middle;
      }
      needed.push(pool[high - 1] as Change);
    }
    const group = yield* minimise(needed, helps);
    return isSpent ? null : this.lab.sorted(group);
  }

  /**
   * Reruns the promising changes with other seeds, and drops those that no longer help. It alternates between problems,
   * and between settings and plan steps, so that each gets a share of the remaining runs.
   */
  private *confirm(all: readonly HarmInvestigation[]): Trials<void> {
    const queues = all.flatMap((open) =>
      [false, true].map((isStep) => ({
        open,
        sets: open.candidates
          .filter((set) => set.some(({ kind }) => kind === 'step') === isStep)
          .sort((left, right) => this.amountWith(open, left) - this.amountWith(open, right)),
      })),
    );
    const rounds = Math.max(0, ...queues.map(({ sets }) => sets.length));
    const wanted = Array.from({ length: rounds }).flatMap((_, round) =>
      queues.flatMap(({ open, sets }) =>
        sets.slice(round, round + 1).flatMap((changes) => open.harmed.map((seed) => ({ changes, seed }))),
      ),
    );
    yield* this.lab.run(wanted);
    for (const open of all)
      open.candidates = open.candidates.filter((changes) =>
        open.harmed.every(
          (seed) => this.lab.result({ changes, seed }) === undefined || this.helps(open, changes, seed),
        ),
      );
  }

  private amountWith({ harm }: HarmInvestigation, changes: readonly Change[]): number {
    return amountOf(this.lab.result({ changes, seed: this.seed }) as RunObservation, harm);
  }
}

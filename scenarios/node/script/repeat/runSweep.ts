/** Runs a body again for each fault that its run without a fault has planned, and passes on the failures. */
import { ScenarioError } from '../../../../engine/core/errors.ts';
import { isOutage } from '../../sweep/round.ts';
import type { SweepPlan, Trial } from '../../sweep/sweepPlan.ts';
import {
  counted,
  outageText,
  listText,
  someText,
  sweptText,
  untriedKinds,
  untriedRepeats,
  untriedTaken,
  unjudgedRefusals,
  untriedLater,
} from '../../sweep/sweepText.ts';
import { shortened, summaryOf } from '../../errors/failureText.ts';
import { type ScriptResult, type ScriptSetup, invariantFailure, runScript } from '../run/runScript.ts';
import type { RunSelection } from './runSelection.ts';
import { type SweepShard, hasFault } from './shard.ts';
import { type AcceptMatch, AcceptedFailures } from '../../sweep/acceptedFailures.ts';
import { DryRuns } from './dryRuns.ts';
import type { SweepTarget } from '../everyFault/everyFault.ts';
import { printLine, progressPrinter } from './sweepOutput.ts';
import { firstRun } from './firstRun.ts';
import { type Remark, notJudged, notTried, remarkLines } from '../../sweep/remarks.ts';
import { sourceLineOf } from '../body/commandOrigins.ts';
import type { CallsSeen, RecoveryFailure } from '../everyFault/afterBody.ts';
import { type PlannedOutage, comesAfterBody, isAway } from '../../sweep/outages.ts';
import { growthLines } from '../../sweep/growth.ts';
import { outageLines } from '../../sweep/outageTable.ts';
import { outageRowOf } from '../everyFault/outageRow.ts';
import type { OutageRow } from '../../../../sim/model/results/testActions.ts';
import { FailedFaults } from './failedFaults.ts';
import { canShareWorld, nextTurns, passedIn, turnsOf, violatesInvariant } from './sharedWorld.ts';
import { withoutSeriesIfNeeded } from './usedUpData.ts';
import { causeOf, foundLine } from './foundFailure.ts';
import type { Share } from './share.ts';

export const REASONS_MAX = 3;
const REASON_LENGTH_MAX = 60;

const UNDISTURBED = notTried('the handling of errors, since no call of a client failed while the function ran');

const UNJUDGED = { acceptance: 'unlisted', unrecovered: [] } as const;

const shardSentence = (shard: SweepShard | undefined, planned: number, elsewhere: number): string =>
  shard === undefined
    ? ''
    : `Shard ${shard.index}/${shard.count} has ${(planned - elsewhere).toLocaleString('en-US')} of ${counted(planned, 'fault')}.`;

/** A fault with which the test has failed. */
export interface FailedTrial extends SweepTarget {
  /** The value of `FAULTLINE_FAULT` that repeats it. */
  readonly number: number;
  readonly acceptance: AcceptMatch;
  /** What has stayed broken, apart from the run's own failure and from what is accepted. */
  readonly unrecovered: readonly RecoveryFailure[];
}

/** Keeps what is needed of the failed runs of one seed. */
export interface FailureList {
  /** The number of kinds of failure. */
  readonly size: number;
  add(result: ScriptResult, trial: FailedTrial): Promise<void>;
}

interface Attempt {
  readonly verdict: 'void' | 'passed' | 'accepted' | 'failed';
  readonly result: ScriptResult;
  readonly trial: FailedTrial;
  /** Set for an outage after which the run has gone on with another. The rest of `result` is about the last. */
  readonly survived?: CallsSeen | undefined;
}

/** A fault of a seed, with the value of `FAULTLINE_FAULT` that repeats it. */
export type NumberedTarget = SweepTarget & { readonly number: number };

/** The runs of one fault. An outage that was too early for a connection has a second, after the body. */
export type Attempts = readonly [first: Attempt, late?: Attempt];

/** What one world has shown of the faults that it was given. */
interface TurnsDone {
  readonly judged: readonly (readonly [NumberedTarget, Attempts])[];
  /** The outages that must be repeated, each in a world of its own. */
  readonly alone: readonly NumberedTarget[];
}

const hasFailed = (attempts: Attempts): boolean => attempts.some((one) => one?.verdict === 'failed');

/** The sweeps of one `simulate` call, over all its seeds. */
export class Sweeps {
  /** The faults that were tried with the latest seed. */
  tried: readonly Trial[] = [];
  /** Those of them whose failures were accepted. */
  excused: ReadonlySet<Trial> = new Set();
  /** The faults of the latest seed that belong to other shards. */
  elsewhere: readonly Trial[] = [];
  /** Those that `FAULTLINE_BAIL` has left out. */
  skipped: readonly Trial[] = [];
  /** What the callers have got in the outages of the latest seed. */
  outages: readonly OutageRow[] = [];
  readonly shard: SweepShard | undefined;
  readonly accepted: AcceptedFailures = new AcceptedFailures();
  private readonly setup: ScriptSetup;
  /** The number of the one fault to try, if `FAULTLINE_FAULT` is set. */
  private readonly only: number | undefined;
  private readonly selection: RunSelection;
  readonly history: FailedFaults;
  /** The first fault of each kind of failure, by its cause. */
  private readonly found: Map<string, Trial> = new Map();
  readonly totals = { seeds: 0, passed: 0, accepted: 0, rejected: 0, planned: 0, elsewhere: 0 };
  /** The number of runs that showed nothing, by their fault and the reason. */
  readonly voids: Map<
    string,
    { readonly what: string; readonly why: string; readonly isAtCommands: boolean; count: number }
  > = new Map();
  /** What the runs have left open, by its text. */
  readonly remarks: Map<string, Remark> = new Map();
  /** The source lines at which accepted failures have ended the body. */
  readonly endings: Set<string> = new Set();
  /** The first reasons with which the function rejected. They may show a bug that the assertions overlook. */
  readonly reasons: Set<string> = new Set();
  /** Whether the clients have hidden every fault from the function. */
  isUndisturbed = true;
  private plans: readonly SweepPlan[] = [];
  private planned = 0;
  private growth: readonly string[] = [];
  /** Names the outages that were left out, since the function is not called again. */
  private needy: readonly Remark[] = [];
  private dryRuns: DryRuns | null = null;
  private readonly showProgress = progressPrinter(() => performance.now());

  constructor(setup: ScriptSetup, selection: RunSelection) {
    const { fault, shard } = selection;
    this.setup = setup;
    this.selection = selection;
    this.history = new FailedFaults(setup.runner.name, shard);
    this.only = fault;
    this.shard = shard;
  }

  /** Whether a fault was left to another shard. A test without a sweep leaves none. */
  get isPartial(): boolean {
    return this.totals.elsewhere > 0;
  }

  /** The first seed that fails is reported, so the one that has failed last time comes first only with `FAULTLINE_BAIL`. */
  *seeds(): Generator<number> {
    const [{ seeds, hasSeed, bails }, { seed: failed }] = [this.selection, this.history];
    const first = bails && failed !== undefined && hasSeed(failed) ? failed : null;
    if (first !== null) yield first;
    for (const seed of seeds) if (seed !== first) yield seed;
  }

  /** Returns a seed's run without a fault. The first seed has dry runs, unless only one fault is to be repeated. */
  begin(seed: number): Promise<ScriptResult> {
    const hasDryRuns = this.dryRuns === null && this.only === undefined;
    return firstRun(this.setup, seed, hasDryRuns ? (this.dryRuns = new DryRuns(this.setup)) : null);
  }

  /** Tries the faults that `clean` has planned, and adds the failed runs to `kinds`. `ended` is called for each other run. */
  async run(
    clean: ScriptResult,
    ended: (result: ScriptResult, fault: number) => void,
    kinds: FailureList,
    share: Share = (lists, attemptAll) => attemptAll(lists.own),
  ): Promise<void> {
    const { only, shard, totals } = this;
    const { seed } = clean;
    const targets = this.targetsOf(clean);
    if (clean.sweep.calls.length === 0) return;
    if (only !== undefined && only > targets.length)
      throw new ScenarioError(
        `FAULTLINE_FAULT is ${only}, but seed ${seed} of this test has ${counted(targets.length, 'fault')}; run only the test whose report printed it`,
      );
    this.noteUsual(clean);
    const [tried, excused, outages, skipped] = [[] as Trial[], new Set<Trial>(), [] as OutageRow[], [] as Trial[]];
    const isInShard = (index: number): boolean => shard === undefined || hasFault(shard, seed, index + 1);
    const elsewhere = targets.flatMap(({ fault }, index) => (isInShard(index) ? [] : [fault]));
    const own = targets.flatMap((target, index) =>
      (only === undefined ? isInShard(index) : only === index + 1) ? { ...target, number: index + 1 } : [],
    );
    let hasRejected = false;
    const lists = { seed, own, tried, excused, outages, elsewhere };
    for await (const [target, attempts] of share(lists, (some) => this.attemptAll(seed, some, ended))) {
      if (attempts === null) skipped.push(target.fault);
      for (const attempt of attempts ?? []) if (attempt !== undefined) await this.record(attempt, kinds);
      if (attempts === null || attempts[0].verdict === 'void') continue;
      const [{ verdict, result, survived }, late] = attempts;
      tried.push(target.fault);
      if (isOutage(target.fault))
        outages.push(
          outageRowOf(target.fault, late !== undefined && late.verdict !== 'void' ? late.result : result, survived),
        );
      const { answer } = survived ?? result.sweep.afterBody;
      this.isUndisturbed &&= isAway(target.fault) ? answer?.problem?.kind === 'hangs' : result.sweep.isUndisturbed;
      hasRejected ||= result.sweep.outcome?.status === 'rejected';
      if (hasFailed(attempts)) continue;
      if ([verdict, late?.verdict].includes('accepted')) excused.add(target.fault);
      else this.countRejection(result);
    }
    if (only === undefined && kinds.size > 0) this.history.save(seed, [...this.found.values()], skipped);
    this.skipped = skipped;
    if (tried.length === 0 && elsewhere.length === 0)
      throw new ScenarioError(
        `sim.everyFault: no fault was tried. ${remarkLines([...this.needy, ...this.voidRemarks()]).join(' ')}`,
      );
    if (kinds.size === 0) await this.dryRuns?.check(hasRejected);
    [this.tried, this.excused, this.plans] = [tried, excused, clean.sweep.calls.map(({ plan }) => plan)];
    [this.elsewhere, this.outages, this.planned] = [elsewhere, outages, targets.length];
    totals.seeds++;
    totals.planned += targets.length;
    totals.elsewhere += elsewhere.length;
    totals.passed += tried.length - excused.size;
    totals.accepted += excused.size;
  }

  /** Says how many faults of the latest seed belong to the shard, or returns '' without one. */
  seedShardSentence(): string {
    return shardSentence(this.shard, this.planned, this.elsewhere.length);
  }

  /** Returns what the latest seed has left out. */
  untried(): readonly Remark[] {
    const plans = this.only === undefined ? this.plans : [];
    return [
      ...untriedKinds(plans),
      ...untriedRepeats(plans, '{ repeats: Infinity }'),
      ...untriedTaken(plans),
      ...this.needy,
      ...this.voidRemarks(),
      ...(this.skipped.length === 0
        ? []
        : [notTried(`${counted(this.skipped.length, 'other fault')}, since FAULTLINE_BAIL is set`)]),
    ];
  }

  /** Returns the lines with which the sweep of the latest seed ends, whether it has passed or not. */
  endingLines(): readonly string[] {
    return [...outageLines(this.outages), ...this.growth];
  }

  /** Call it when the test has passed. It prints the result of its sweeps, or without any only the given remarks. */
  pass(others: readonly Remark[]): void {
    if (this.only === undefined && this.selection.hasSeed(this.history.seed ?? -1)) this.history.forget();
    const { seeds, passed, accepted, rejected, planned, elsewhere } = this.totals;
    if (seeds === 0) return remarkLines(others).forEach((line) => printLine(line, 'simulate'));
    const last = sweptText(this.tried.filter((fault) => !this.excused.has(fault)));
    const all = seeds === 1 ? last : `${counted(passed, 'fault')} in ${seeds} seeds, ${last} in the last`;
    const reasons = this.accepted.reasons.map((reason) => shortened(reason.replace(/\s+/g, ' ')));
    const clauses = [
      this.setup.runner.seesVerdict ? `passed ${all}` : `the body threw no error with ${all}`,
      ...(rejected === 0 ? [] : [`the function rejected with ${rejected} of them (${[...this.reasons].join('; ')})`]),
      ...(accepted === 0 ? [] : [`accepted ${counted(accepted, 'failure')} (${reasons.join('; ')})`]),
    ];
    const remarks = [
      ...this.untried(),
      ...(this.isUndisturbed && this.only === undefined && !this.isPartial ? [UNDISTURBED] : []),
      ...this.remarks.values(),
      ...(this.endings.size === 0
        ? []
        : [notJudged(`any assertions after an accepted failure (${someText([...this.endings])})`)]),
      ...(this.dryRuns?.remarks ?? []),
      ...others,
    ];
    const headline = `${clauses.join('; ')}. ${shardSentence(this.shard, planned, elsewhere)}`.trimEnd();
    printLine([headline, ...remarkLines(remarks), ...this.endingLines()].join('\n  '));
  }

  /** Returns the faults of the seed. An outage after the body needs a function that is called again, and that settles. */
  private targetsOf({
    sweep: {
      calls,
      afterBody: { baseline },
    },
  }: ScriptResult): readonly SweepTarget[] {
    const all = (['faults', 'outages'] as const).flatMap((part) =>
      calls.flatMap((call) => call.plan[part].map((fault): SweepTarget => ({ call, fault, baseline }))),
    );
    const isPossible = ({ call, fault }: SweepTarget): boolean => {
      const usual = baseline?.calls.get(call.index);
      return !comesAfterBody(fault) || (usual !== undefined && usual.problem?.kind !== 'hangs');
    };
    const names = [...new Set(all.flatMap((one) => (isPossible(one) ? [] : one.fault.fault)))];
    this.needy =
      names.length === 0
        ? []
        : [notTried(`${listText(names, 'and')} (${names.length === 1 ? 'needs' : 'need'} the recovery check)`)];
    return all.filter(isPossible);
  }

  /** Notes what the run without a fault has shown. */
  private noteUsual(clean: ScriptResult): void {
    this.note(clean.sweep.afterBody.remarks);
    for (const call of clean.sweep.calls) {
      const own = [...untriedLater([...call.untriedLater], call.later.shortenedMs), ...unjudgedRefusals(call.round)];
      this.note(own.map((remark) => ({ ...remark, text: clean.redact(remark.text) })));
      this.accepted.add(call);
    }
    this.note(clean.sqlProbes.map((sql) => notJudged(`SQL that fails even without a fault (${sql})`)));
    this.growth = growthLines(clean.sweep.afterBody.baseline?.growth ?? []).map(clean.redact);
  }

  /**
   * Yields the runs of each fault in the order of the plan, or null for one that `FAULTLINE_BAIL` leaves out. Those that
   * have failed last time are made first, and wait for their turn, so that the order changes no report.
   */
  private async *attemptAll(
    seed: number,
    targets: readonly NumberedTarget[],
    ended: (result: ScriptResult, fault: number) => void,
  ): AsyncGenerator<readonly [NumberedTarget, Attempts | null]> {
    const [{ bails, seedCount }, known] = [this.selection, new Map<NumberedTarget, Attempts | null>()];
    const isShared = ({ fault }: SweepTarget): boolean => comesAfterBody(fault) && canShareWorld(this.setup);
    let yielded = 0;
    const attempt = async (turns: readonly NumberedTarget[]): Promise<void> => {
      const [target, done] = [turns[0] as NumberedTarget, yielded + known.size];
      if (bails && this.found.size > 0) return void known.set(target, null);
      const failures = this.found.size === 0 ? '' : `, ${counted(this.found.size, 'kind')} of failure so far`;
      // A seed that fails is the last.
      const seedsLeft = this.found.size === 0 ? seedCount - this.totals.seeds : 1;
      const line = `seed ${seed}, ${done} of ${counted(targets.length, 'fault')} tried${failures}`;
      this.showProgress(line, seedsLeft * targets.length - done);
      const { judged, alone } = await this.attemptTurns(seed, turns, ended);
      for (const [one, attempts] of judged) known.set(one, attempts);
      for (const one of alone) await attempt([one]);
    };
    for (const target of this.history.among(targets, ({ fault }) => fault)) {
      await attempt([target]);
      // Its row in the table of outages must come from the same world as usual.
      if (isShared(target) && known.get(target)?.[0].verdict === 'passed') known.delete(target);
    }
    for (const [index, target] of targets.entries()) {
      const turns = isShared(target) ? turnsOf(target, targets.slice(index)) : [target];
      while (!known.has(target)) await attempt(nextTurns(turns, (one) => known.has(one)));
      yield [target, known.get(target) ?? null];
      known.delete(target);
      yielded++;
    }
  }

  /** Makes one run with the first of the faults, and with as many of the others as it can take. */
  private async attemptTurns(
    seed: number,
    turns: readonly NumberedTarget[],
    ended: (result: ScriptResult, fault: number) => void,
  ): Promise<TurnsDone> {
    const [target, ...others] = turns as [NumberedTarget, ...NumberedTarget[]];
    const run = (own: SweepTarget): Promise<ScriptResult> =>
      runScript(this.setup, seed, { faults: null, target: own, isShown: this.only !== undefined });
    const result = await run({ ...target, following: others.map(({ fault }) => fault as PlannedOutage) });
    const { afterBody, round } = result.sweep;
    if (afterBody.survived.length === 0) {
      const first = this.attemptOf(target, await withoutSeriesIfNeeded(target, result, run), ended);
      // A second outage in the same run could undo the first.
      const isTooEarly = target.baseline !== null && round?.isTooEarly === true;
      if (!isTooEarly || first.verdict === 'void' || first.verdict === 'failed')
        return { judged: [[target, [first]]], alone: [] };
      const late = { ...target, isLate: true } as const;
      return { judged: [[target, [first, this.attemptOf(late, await run(late), ended)]]], alone: [] };
    }
    const [begun, count] = [turns.slice(0, afterBody.survived.length + 1), passedIn(result)];
    if (count === begun.length) ended(result, target.number);
    const judged = begun.slice(0, count).map((one, index): TurnsDone['judged'][number] => {
      this.accepted.judge({ ...one, redact: result.redact, hasInjected: true, hasRecorded: false }, null);
      return [
        one,
        [{ verdict: 'passed', result, trial: { ...one, ...UNJUDGED }, survived: afterBody.survived[index] }],
      ];
    });
    return { judged, alone: begun.slice(count) };
  }

  /** Judges a run with one fault. It passes the run to `ended`, or else prints its failure if that is of a new kind. */
  private attemptOf(
    target: NumberedTarget,
    result: ScriptResult,
    ended: (result: ScriptResult, fault: number) => void,
  ): Attempt {
    const isVoid = result.sweep.whyVoid !== null;
    const trial = { ...target, ...(isVoid ? UNJUDGED : this.judge(target, result)) };
    if (!isVoid && result.failure !== null && trial.acceptance !== 'accepted') {
      const cause = causeOf(result);
      if (!this.found.has(cause) && this.only === undefined) printLine(foundLine(result, target.fault, target.number));
      this.found.getOrInsert(cause, target.fault);
      return { verdict: 'failed', result, trial };
    }
    ended(result, target.number);
    return { verdict: isVoid ? 'void' : result.failure === null ? 'passed' : 'accepted', result, trial };
  }

  /** Takes from a run what the report needs. */
  private async record({ verdict, result, trial, survived }: Attempt, kinds: FailureList): Promise<void> {
    if (survived !== undefined) return;
    const { failure, hasBodyEnded, sweep } = result;
    if (sweep.whyVoid !== null) return this.countVoid(trial, sweep.whyVoid);
    if (verdict === 'failed') return kinds.add(result, trial);
    this.note(sweep.afterBody.remarks);
    if (failure !== null && !hasBodyEnded && !sweep.isCutShort)
      this.endings.add(sourceLineOf(failure.error) ?? 'in the body');
  }

  private note(remarks: readonly Remark[]): void {
    for (const remark of remarks) this.remarks.set(remark.text, remark);
  }

  /**
   * Judges a run by `accept`. What an accepted error would hide becomes the run's failure: a failed recovery, or a
   * violated invariant.
   */
  private judge(target: SweepTarget, result: ScriptResult): Pick<FailedTrial, 'acceptance' | 'unrecovered'> {
    const { redact, sweep, runner } = result;
    const run = { ...target, redact, hasInjected: sweep.hasInjected, hasRecorded: runner.hasRecorded };
    let acceptance = this.accepted.judge(run, result.failure);
    const unrecovered: RecoveryFailure[] = [];
    for (const recovery of sweep.afterBody.failures.filter((one) => one !== result.failure)) {
      const own = this.accepted.judge(run, recovery);
      if (own === 'accepted') continue;
      if (acceptance !== 'accepted') unrecovered.push(recovery);
      else {
        Object.assign(result, { failure: recovery, endedMicros: recovery.atMicros });
        acceptance = own;
      }
    }
    if (acceptance === 'accepted' && result.failure?.isInvariant !== true && violatesInvariant(result))
      acceptance = this.accepted.judge(
        run,
        Object.assign(result, { failure: invariantFailure(result.report) }).failure,
      );
    return { acceptance, unrecovered };
  }

  private countRejection(result: ScriptResult): void {
    const { outcome } = result.sweep;
    if (outcome?.status !== 'rejected') return;
    this.totals.rejected++;
    if (this.reasons.size < REASONS_MAX) this.reasons.add(summaryOf(outcome.reason, result, REASON_LENGTH_MAX));
  }

  private countVoid({ fault, isLate }: SweepTarget, why: string): void {
    const what = isOutage(fault) ? `${outageText(fault)}${isLate ? ' after the body' : ''}` : fault.fault;
    const known = this.voids.get(`${what} ${why}`) ?? { what, why, count: 0, isAtCommands: !isOutage(fault) };
    this.voids.set(`${what} ${why}`, { ...known, count: known.count + 1 });
  }

  private voidRemarks(): readonly Remark[] {
    return [...this.voids.values()].map(({ what, why, count, isAtCommands }) =>
      notTried(`${isAtCommands ? `${what} at ${counted(count, 'command')}` : what}, since ${why}`),
    );
  }
}

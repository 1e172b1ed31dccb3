/** Runs a body again for each fault that its run without a fault has planned, and keeps each kind of failure. */
import { ScenarioError } from '../../../../engine/core/errors.ts';
import { failuresOf } from '../../../../sim/run/failures.ts';
import { FAILOVER_MS_MAX } from '../../live/sweep/round.ts';
import type { PlannedFault, SweepPlan } from '../../live/sweep/sweepPlan.ts';
import {
  counted,
  lengthText,
  repeatsSentence,
  sweptText,
  takenSentence,
  untriedSentence,
} from '../../live/sweep/sweepText.ts';
import type { FailureSetup } from '../failure.ts';
import { shortened, summaryOf } from '../failures/failureText.ts';
import { type ScriptResult, invariantFailure, runScript } from '../runScript.ts';
import { type AcceptMatch, AcceptedFailures } from './acceptedFailures.ts';
import { DryRuns } from './dryRuns.ts';
import type { SweepTarget } from './everyFault.ts';
import { type FailureKind, failureKeyOf, failureKindOf } from './failureKind.ts';
import { printLine, progressPrinter } from './sweepOutput.ts';

const REASONS_MAX = 3;
const REASON_LENGTH_MAX = 60;

/** The sweeps of one `simulate` call, over all its seeds. */
export class Sweeps {
  /** The faults that were tried with the latest seed. */
  tried: readonly PlannedFault[] = [];
  /** Those of them whose failures were accepted. */
  excused: ReadonlySet<PlannedFault> = new Set();
  readonly accepted: AcceptedFailures = new AcceptedFailures();
  private readonly setup: FailureSetup;
  /** The number of the one fault to try, if `FAULTLINE_FAULT` is set. */
  private readonly only: number | undefined;
  private readonly totals = { seeds: 0, passed: 0, accepted: 0, rejected: 0, unreplaced: 0 };
  /** The first reasons with which the function rejected. They may show a bug that the assertions overlook. */
  private readonly reasons: Set<string> = new Set();
  private plans: readonly SweepPlan[] = [];
  private dryRuns: DryRuns | null = null;
  private readonly showProgress = progressPrinter(() => performance.now());

  constructor(setup: FailureSetup, only: number | undefined) {
    this.setup = setup;
    this.only = only;
  }

  /** Returns a seed's run without a fault. The first seed has dry runs, unless only one fault is to be repeated. */
  begin(seed: number): Promise<ScriptResult> {
    if (this.dryRuns !== null || this.only !== undefined) return runScript(this.setup, seed);
    return (this.dryRuns = new DryRuns(this.setup)).begin(seed);
  }

  /** Tries the faults that `clean` has planned, and returns the failures. `ended` is called for each other run. */
  async run(
    clean: ScriptResult,
    ended: (result: ScriptResult, fault: number) => void,
  ): Promise<readonly FailureKind[]> {
    const { only, totals } = this;
    const { seed } = clean;
    const targets = clean.sweep.calls.flatMap((call) => call.plan.faults.map((fault) => ({ call, fault })));
    if (targets.length === 0) return [];
    if (only !== undefined && only > targets.length)
      throw new ScenarioError(
        `FAULTLINE_FAULT is ${only}, but seed ${seed} of this test has ${counted(targets.length, 'fault')}; run only the test whose report printed it`,
      );
    await this.dryRuns?.compare(clean);
    for (const call of clean.sweep.calls) this.accepted.add(call);
    const [kinds, tried, excused] = [new Map<string, FailureKind>(), [] as PlannedFault[], new Set<PlannedFault>()];
    for (const [index, target] of targets.entries()) {
      if (only !== undefined && only !== index + 1) continue;
      const failures = kinds.size === 0 ? '' : `, ${counted(kinds.size, 'kind')} of failure so far`;
      this.showProgress(`seed ${seed}, ${index} of ${counted(targets.length, 'fault')} tried${failures}`);
      const result = await runScript(this.setup, seed, { faults: null, target, isShown: only !== undefined });
      const { isUnreplaced } = result.sweep;
      const acceptance = isUnreplaced ? 'unlisted' : this.judge(target, result);
      if (isUnreplaced) totals.unreplaced++;
      else tried.push(target.fault);
      if (acceptance === 'accepted') excused.add(target.fault);
      if (result.failure === null || isUnreplaced || acceptance === 'accepted') {
        if (result.failure === null) this.countRejection(result);
        ended(result, index + 1);
        continue;
      }
      const key = failureKeyOf(result, target);
      const kind =
        kinds.get(key) ??
        failureKindOf(this.setup, result, { ...target, number: index + 1, acceptance }, kinds.size === 0);
      kinds.set(key, kind);
      kind.faults.push(target.fault);
    }
    if (tried.length === 0) throw new ScenarioError(`sim.everyFault: no fault was tried. ${this.unreplacedSentence()}`);
    if (kinds.size === 0 && this.dryRuns?.leak) throw this.dryRuns.leak;
    [this.tried, this.excused, this.plans] = [tried, excused, clean.sweep.calls.map(({ plan }) => plan)];
    totals.seeds++;
    totals.passed += tried.length - excused.size;
    totals.accepted += excused.size;
    return [...kinds.values()];
  }

  /** Says what the latest seed has left out. */
  leftOutLines(): readonly string[] {
    const plans = this.only === undefined ? this.plans : [];
    return [
      untriedSentence(plans),
      repeatsSentence(plans, '{ repeats: Infinity }'),
      takenSentence(plans),
      this.unreplacedSentence(),
    ].filter((line) => line !== '');
  }

  /** Prints the line of a test that has passed, if it called `sim.everyFault`. */
  printPass(): void {
    const { seeds, passed, accepted, rejected } = this.totals;
    if (seeds === 0) return;
    const last = sweptText(this.tried.filter((fault) => !this.excused.has(fault)));
    const all = seeds === 1 ? last : `${counted(passed, 'fault')} in ${seeds} seeds, ${last} in the last`;
    const reasons = this.accepted.reasons.map((reason) => shortened(reason.replace(/\s+/g, ' ')));
    const clauses = [
      this.setup.runner.seesVerdict ? `passed ${all}` : `the body threw no error with ${all}`,
      ...(rejected === 0 ? [] : [`the function rejected with ${rejected} of them (${[...this.reasons].join('; ')})`]),
      ...(accepted === 0 ? [] : [`accepted ${counted(accepted, 'failure')} (${reasons.join('; ')})`]),
    ];
    printLine([`${clauses.join('; ')}.`, ...this.leftOutLines(), ...(this.dryRuns?.remarks ?? [])].join(' '));
  }

  /** Judges a run by `accept`. A violated invariant that an accepted error would hide becomes the run's failure. */
  private judge(target: SweepTarget, result: ScriptResult): AcceptMatch {
    const acceptance = this.accepted.judge(target, result);
    if (acceptance !== 'accepted' || result.failure?.isInvariant === true) return acceptance;
    // A body that has thrown may have ended before the steps of its scenario's plan.
    if (failuresOf(result.report).every(({ kind }) => kind === 'entry')) return acceptance;
    return this.accepted.judge(target, Object.assign(result, { failure: invariantFailure(result.report) }));
  }

  private countRejection(result: ScriptResult): void {
    const { outcome } = result.sweep;
    if (outcome?.status !== 'rejected') return;
    this.totals.rejected++;
    if (this.reasons.size < REASONS_MAX) this.reasons.add(summaryOf(outcome.reason, result, REASON_LENGTH_MAX));
  }

  private unreplacedSentence(): string {
    const { unreplaced } = this.totals;
    return unreplaced === 0
      ? ''
      : `Left out: primaryLost at ${counted(unreplaced, 'command')}, since the deployment did not fail over within ${lengthText(FAILOVER_MS_MAX)}.`;
  }
}

/** Runs a body again for each fault that its run without a fault has planned, and keeps each kind of failure. */
import { ScenarioError } from '../../../../engine/core/errors.ts';
import { FAILOVER_MS_MAX } from '../../live/sweep/round.ts';
import type { PlannedFault, SweepPlan } from '../../live/sweep/sweepPlan.ts';
import { counted, lengthText, repeatsSentence, sweptText, untriedSentence } from '../../live/sweep/sweepText.ts';
import { signatureOf } from '../diagnose.ts';
import type { FailureSetup } from '../failure.ts';
import { type ScriptResult, runScript } from '../runScript.ts';
import { DryRuns } from './dryRuns.ts';
import { type FailureKind, failureKindOf, summaryOf } from './failureKind.ts';
import { printLine, progressPrinter } from './sweepOutput.ts';

const REASONS_MAX = 3;
const REASON_LENGTH_MAX = 60;

/** The sweeps of one `simulate` call, over all its seeds. */
export class Sweeps {
  /** The faults that were tried with the latest seed. */
  tried: readonly PlannedFault[] = [];
  private readonly setup: FailureSetup;
  /** The number of the one fault to try, if `FAULTLINE_FAULT` is set. */
  private readonly only: number | undefined;
  private readonly totals = { seeds: 0, faults: 0, rejected: 0, unreplaced: 0 };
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

  /** Tries the faults that `clean` has planned, calls `passed` for each run that passes, and returns the failures. */
  async run(
    clean: ScriptResult,
    passed: (result: ScriptResult, fault: number) => void,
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
    const [kinds, tried] = [new Map<string, FailureKind>(), [] as PlannedFault[]];
    for (const [index, target] of targets.entries()) {
      if (only !== undefined && only !== index + 1) continue;
      const failures = kinds.size === 0 ? '' : `, ${counted(kinds.size, 'kind')} of failure so far`;
      this.showProgress(`seed ${seed}, ${index} of ${counted(targets.length, 'fault')} tried${failures}`);
      const result = await runScript(this.setup, seed, { faults: null, target, isShown: only !== undefined });
      const { fault, call } = target;
      if (result.sweep.isUnreplaced) totals.unreplaced++;
      else tried.push(fault);
      this.countRejection(result);
      if (result.failure === null) passed(result, index + 1);
      if (result.failure === null || result.sweep.isUnreplaced) continue;
      const key = JSON.stringify([call.index, fault.command.shape, fault.fault, signatureOf(result)]);
      const kind = kinds.get(key) ?? failureKindOf(this.setup, result, { ...target, number: index + 1 }, kinds.size);
      kinds.set(key, kind);
      kind.faults.push(fault);
    }
    if (tried.length === 0) throw new ScenarioError(`sim.everyFault: no fault was tried. ${this.unreplacedSentence()}`);
    if (kinds.size === 0 && this.dryRuns?.leak) throw this.dryRuns.leak;
    [this.tried, this.plans] = [tried, clean.sweep.calls.map(({ plan }) => plan)];
    totals.seeds++;
    totals.faults += tried.length;
    return [...kinds.values()];
  }

  /** Says what the latest seed has left out. */
  leftOutLines(): readonly string[] {
    const plans = this.only === undefined ? this.plans : [];
    return [untriedSentence(plans), repeatsSentence(plans, '{ repeats: Infinity }'), this.unreplacedSentence()].filter(
      (line) => line !== '',
    );
  }

  /** Prints the line of a test that has passed, if it called `sim.everyFault`. */
  printPass(): void {
    const { seeds, faults, rejected } = this.totals;
    if (seeds === 0) return;
    const last = sweptText(this.tried);
    const passed = seeds === 1 ? last : `${counted(faults, 'fault')} in ${seeds} seeds, ${last} in the last`;
    const verdict = this.setup.runner.seesVerdict ? `passed ${passed}` : `the body threw no error with ${passed}`;
    const rejections = `; the function rejected with ${rejected} of them (${[...this.reasons].join('; ')})`;
    const remarks = [...this.leftOutLines(), ...(this.dryRuns?.remarks ?? [])];
    printLine([`${verdict}${rejected === 0 ? '' : rejections}.`, ...remarks].join(' '));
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

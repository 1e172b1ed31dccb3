/**
 * Continues a run after its body, for the recovery check.
 *
 * Invariant: nothing that happens then reaches the test runner, the test's output or its `sometimes` assertions.
 */
import { ScenarioError } from '../../../../engine/core/errors.ts';
import { MICROS_PER_MS } from '../../../../engine/core/units.ts';
import { isHealthy } from '../../../../sim/run/live/liveState.ts';
import { OutageSteps, type RoundClock } from '../../sweep/outageSteps.ts';
import { KILLED_OWNER } from '../../loop/borrowing.ts';
import { framesOf, withFrames } from '../../errors/callSites.ts';
import { runOutsideScript } from '../../loop/context.ts';
import { messageOf } from '../../errors/errorText.ts';
import { type EventLoop, PHASE } from '../../loop/eventLoop.ts';
import { summaryOf } from '../../errors/failureText.ts';
import type { RunnerState } from '../testRunner/runnerState.ts';
import { RecoveryCheck, type RepeatedFunction, type UsualRecovery } from '../../sweep/recoveryCheck.ts';
import type { Harness } from '../body/harness.ts';
import type { ScriptFailure } from '../../loop/loopHooks.ts';
import { isAssertion } from '../../errors/errorKinds.ts';
import { BODY_MACHINE } from '../body/tasks.ts';
import type { Started } from '../../sweep/recoveryJudge.ts';
import {
  type RunWording,
  baselineRemarks,
  breakagesOf,
  excusesOf,
  isUsable,
  periodText,
  unjudgedRecovery,
} from '../../sweep/recoveryText.ts';
import { type Remark, notJudged } from '../../sweep/remarks.ts';

/** The run with a fault whose recovery is to be checked. */
export interface FaultedRun {
  readonly baseline: UsualRecovery;
  /** An error whose stack leads to the call of `sim.everyFault`. */
  readonly origin: Error;
  readonly started: Started;
  /** The machine of the task that the fault has killed. Unlike a program, a task does not start again by itself. */
  readonly killedTask: string | null;
  /** Waits until the fault is over, since the body may have ended early. Resolves to false if the run shows nothing. */
  readonly finish: (clock: RoundClock) => Promise<boolean>;
}

/** A failed recovery, or an error that has ended the check. */
export interface RecoveryFailure extends ScriptFailure {
  readonly isRecovery: true;
  readonly atMicros: number;
  /** Whether the wire shows a client that has stayed broken. */
  readonly isOfClient: boolean;
}

const ERROR_LENGTH_MAX = 100;

/** A clock that belongs to no machine, so that no fault of a client stops it. */
const loopClock = (loop: EventLoop): RoundClock => {
  const sleep = (ms: number): Promise<void> =>
    new Promise((resolve) => void loop.schedule(Math.ceil(ms * MICROS_PER_MS), resolve, PHASE.timers));
  return { nowMs: () => loop.run.nowMicros / MICROS_PER_MS, sleep, skip: sleep, act: runOutsideScript };
};

/** Takes an error that would fail the test if the body were still running. Returns whether it only counts against a call. */
const absorbs = (check: RecoveryCheck, { error, escaped }: ScriptFailure): boolean => {
  const isStray = escaped === 'uncaught' ? isAssertion(error) : escaped !== 'task' && !(error instanceof ScenarioError);
  if (escaped === 'task') check.failCall(error);
  if (isStray) check.noteAssertion(error);
  return isStray || escaped === 'task';
};

export class AfterBody {
  /** What the run without a fault has learned, unless there is nothing to compare. */
  baseline: UsualRecovery | null = null;
  readonly failures: RecoveryFailure[] = [];
  readonly remarks: Remark[] = [];
  readonly steps: OutageSteps;
  private readonly harness: Harness;
  private readonly runner: RunnerState;

  constructor(harness: Harness, runner: RunnerState) {
    this.harness = harness;
    this.runner = runner;
    this.steps = new OutageSteps(harness.loop.run, loopClock(harness.loop));
  }

  /** Resumes the event loop. It learns the baseline if `faulted` is null, and otherwise checks the recovery. */
  begin(functions: readonly RepeatedFunction[], faulted: FaultedRun | null): void {
    const { harness, runner, steps } = this;
    if (!runner.canShelter) {
      this.remarks.push(unjudgedRecovery('this test runner may record the assertions of further calls'));
      return;
    }
    const check = new RecoveryCheck(steps, functions);
    harness.loop.atEnd(runner.conceal());
    harness.setSilent(true);
    harness.resume((failure) => void (absorbs(check, failure) || this.abort(failure, faulted)));
    const work = async (): Promise<void> => {
      if ((await faulted?.finish(steps.clock)) === false) return;
      harness.extendLimit(check.limitMs(faulted?.baseline ?? null));
      await (faulted === null ? this.learn(check) : this.check(check, faulted));
    };
    runOutsideScript(work).then(
      () => harness.end(),
      (error: unknown) => this.abort({ error }, faulted),
    );
  }

  private get run(): RunWording {
    return {
      redact: (text) => this.steps.world.applications.secrets.redactor.text(text),
      ofMachine: (machine) => (machine === BODY_MACHINE ? '' : ` of '${machine}'`),
    };
  }

  private async learn(check: RecoveryCheck): Promise<void> {
    const baseline = await check.learn();
    this.baseline = isUsable(baseline) ? baseline : null;
    this.remarks.push(...baselineRemarks(baseline, this.run));
  }

  private async check(check: RecoveryCheck, { baseline, started, killedTask, origin }: FaultedRun): Promise<void> {
    const recovery = await check.check(baseline, started);
    if (!this.harness.isRunning) return;
    this.remarks.push(...excusesOf(recovery, this.run));
    for (const { text, machine } of breakagesOf(recovery, this.run)) {
      const error = withFrames(new Error(`${periodText(isHealthy(this.steps.world))}, and ${text}`), framesOf(origin));
      if (machine === null || machine !== killedTask) this.fail({ error }, machine !== null);
      else
        this.remarks.push(notJudged(`the recovery after a kill, since nothing starts the work of '${machine}' again`));
    }
  }

  /** Ends the check for an error that no call has caught. */
  private abort(failure: ScriptFailure, faulted: FaultedRun | null): void {
    const { error } = failure;
    if (!this.harness.isRunning) return;
    if (faulted === null)
      this.remarks.push(
        unjudgedRecovery(`a later call ends the run (${summaryOf(error, this.run, ERROR_LENGTH_MAX)})`),
      );
    else if (error instanceof ScenarioError && KILLED_OWNER.test(messageOf(error)))
      this.remarks.push(notJudged('the recovery after a kill, since the function uses a client of the killed task'));
    else this.fail(failure, false);
    this.harness.end();
  }

  private fail(failure: ScriptFailure, isOfClient: boolean): void {
    this.failures.push({ ...failure, isRecovery: true, isOfClient, atMicros: this.harness.loop.run.nowMicros });
  }
}

/**
 * Continues a run after its body, for the outages that come then, and for the recovery check.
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
import { type FailedCalls, type Recovery, RecoveryCheck, type UsualRecovery } from '../../sweep/recoveryCheck.ts';
import type { Harness } from '../body/harness.ts';
import type { ScriptFailure } from '../../loop/loopHooks.ts';
import { isAssertion, mistakeIn } from '../../errors/errorKinds.ts';
import { BODY_MACHINE } from '../body/tasks.ts';
import type { Started } from '../../sweep/recoveryJudge.ts';
import {
  type RunWording,
  baselineRemarks,
  breakagesOf,
  excusesOf,
  isUsable,
  optionalText,
  periodText,
  slownessText,
  unjudgedEmptied,
  unjudgedRecovery,
} from '../../sweep/recoveryText.ts';
import { type Remark, notJudged, notTried } from '../../sweep/remarks.ts';
import { type CallAnswer, LaterCalls, type RepeatedFunction } from '../../sweep/laterCalls.ts';
import { callWhileAway, waitLimitMs } from '../../sweep/awayCalls.ts';
import { comesAfterBody, isAway } from '../../sweep/outages.ts';
import type { Round } from '../../sweep/round.ts';
import type { EveryFaultOptions } from '../../sweep/sweepPlan.ts';
import type { CallWaits } from './callWaits.ts';
import type { ClientWatch } from './clientWatch.ts';
import type { OutageRow } from '../../../../sim/model/results/testActions.ts';

/** The run with a fault whose recovery is to be checked. */
export interface FaultedRun {
  readonly baseline: UsualRecovery;
  readonly round: Round;
  /** The call of `sim.everyFault`, with an error whose stack leads to it. */
  readonly call: { readonly index: number; readonly origin: Error; readonly options: EveryFaultOptions };
  readonly waits: CallWaits;
  readonly clients: ClientWatch | null;
  readonly started: Started;
  /** Whether a series of calls comes while the servers are away. */
  readonly hasSeries: boolean;
  /** The machine of the task that the fault has killed. Unlike a program, a task does not start again by itself. */
  readonly killedTask: string | null;
  /**
   * Waits until the fault is over, since the body may have ended early. Resolves to false if the run shows nothing.
   * An outage after the body calls `during` once it has begun.
   */
  readonly finish: (clock: RoundClock, during: () => Promise<void>) => Promise<boolean>;
  /** Prepares the next outage that shares this world, or returns null if there is none. */
  readonly next: () => FaultedRun | null;
}

/** What the calls during and after one outage have shown. */
export type CallsSeen = Pick<AfterBody, 'answer' | 'workedAgain'>;

/** A failed recovery, or an error that has ended the check. */
export interface RecoveryFailure extends ScriptFailure {
  readonly isRecovery: true;
  readonly atMicros: number;
  /** Whether the wire shows a client that has stayed broken. */
  readonly isOfClient: boolean;
  /** Whether it is what a caller has got during the fault, rather than something that has stayed broken. */
  readonly isOfCaller: boolean;
}

const ERROR_LENGTH_MAX = 100;

const UNSENT = notTried(
  'how long a caller waits under down and frozen, since later calls send no command (test the first call with sim.outage)',
);

/** A clock that belongs to no machine, so that no fault of a client stops it. */
const loopClock = (loop: EventLoop): RoundClock => {
  const sleep = (ms: number): Promise<void> =>
    new Promise((resolve) => void loop.schedule(Math.ceil(ms * MICROS_PER_MS), resolve, PHASE.timers));
  return { nowMs: () => loop.run.nowMicros / MICROS_PER_MS, sleep, skip: sleep, act: runOutsideScript };
};

/** Takes an error that would fail the test if the body were still running. Returns whether it only counts against a call. */
const absorbs = (calls: LaterCalls, { error, escaped }: ScriptFailure): boolean => {
  const isStray = escaped === 'uncaught' ? isAssertion(error) : escaped !== 'task' && !(error instanceof ScenarioError);
  if (escaped === 'task') calls.failCall(error);
  if (isStray) calls.noteAssertion(error);
  return isStray || escaped === 'task';
};

const reachesRedis = ({ attempts, clients }: FailedCalls): boolean =>
  (attempts.at(-1)?.wire.filter(({ problem }) => problem === 'unserved').length ?? 0) < Math.max(1, clients);

export class AfterBody {
  /** What the run without a fault has learned, unless there is nothing to compare. */
  baseline: UsualRecovery | null = null;
  /** What a caller has got in an outage after the body. Of several calls, it is the slowest. */
  answer: CallAnswer | null = null;
  /** Whether and how soon the calls have worked again after an outage. */
  workedAgain: Pick<OutageRow, 'hasRecovered' | 'workedAgainMs'> = {};
  /** Which call has waited too long while the servers were away, if any has. */
  slowCall: 'first' | 'later' | null = null;
  /** The earlier outages of this run. After each of them, all was as without a fault. */
  readonly survived: CallsSeen[] = [];
  /** Whether the recovery check has excused a call that did not work as usual. */
  hasExcuses = false;
  /** Whether a call has reached Redis again but not worked, so that earlier calls may only have used up the data. */
  mayLackData = false;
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
    let calls = new LaterCalls(steps);
    harness.loop.atEnd(runner.conceal());
    harness.setSilent(true);
    harness.resume((failure) => void (absorbs(calls, failure) || this.abort(failure, faulted)));
    const work = async (): Promise<void> => {
      if (faulted === null) return this.learn(new RecoveryCheck(calls, functions));
      for (let run: FaultedRun | null = faulted; await this.survives(calls, functions, run);) {
        if ((run = run.next()) === null) return;
        this.survived.push({ answer: this.answer, workedAgain: this.workedAgain });
        [this.answer, this.workedAgain] = [null, {}];
        calls.wire.stop();
        calls = new LaterCalls(steps);
      }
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
    this.harness.extendLimit(check.limitMs(null));
    const baseline = await check.learn();
    this.baseline = isUsable(baseline) ? baseline : null;
    this.remarks.push(...baselineRemarks(baseline, this.run));
  }

  /**
   * Ends a fault, and checks the recovery. Resolves to whether another outage would meet the clients as the first did.
   * An open circuit breaker, for example, would hide a hang.
   */
  private async survives(
    calls: LaterCalls,
    functions: readonly RepeatedFunction[],
    faulted: FaultedRun,
  ): Promise<boolean> {
    const [{ harness }, check] = [this, new RecoveryCheck(calls, functions)];
    if (!(await faulted.finish(this.steps.clock, () => this.callWhileAway(calls, functions, faulted)))) return false;
    harness.extendLimit(check.limitMs(faulted.baseline));
    const fromMs = this.steps.nowMs;
    const recovery = await check.check(faulted.baseline, faulted.started, faulted.round.outage?.fault === 'emptied');
    if (!harness.isRunning) return false;
    this.judge(recovery, faulted, fromMs);
    const hasFailed = harness.failure !== null || this.failures.length > 0;
    return recovery.isAsUsual && !hasFailed && !this.hasExcuses && this.answer?.problem?.kind !== 'hangs';
  }

  private async callWhileAway(
    calls: LaterCalls,
    functions: readonly RepeatedFunction[],
    faulted: FaultedRun,
  ): Promise<void> {
    const { round, call, baseline, waits, clients, hasSeries } = faulted;
    const [repeated, usual] = [functions.find(({ index }) => index === call.index), baseline.calls.get(call.index)];
    if (round.outage === null || !isAway(round.outage) || repeated === undefined || usual === undefined) return;
    const [{ withinMs }, waiting] = [call.options, waits.followCommands()];
    const kinds = new Set(usual.clients.flatMap(({ work }) => [...work.keys()]));
    const onSlow = (count: number): void => {
      const own = waiting().filter(
        ({ pattern }) =>
          pattern !== null && (kinds.size === 0 || kinds.has(pattern) || kinds.has(pattern.split(' ', 1).join())),
      );
      for (const client of new Set(own.map((one) => one.client))) clients?.noteSlow(client);
      this.slowCall = count === 0 ? 'first' : 'later';
      this.failCaller(slownessText(withinMs, own[0]?.pattern ?? null), faulted);
      if (usual.clients.length > 1)
        this.remarks.push(notJudged('the wait for other clients, behind one whose wait is accepted'));
    };
    const answers = await callWhileAway(calls, repeated, {
      ...{ limitMs: waitLimitMs(withinMs, usual.tookMs), forMs: round.outage.forMs ?? 0, hasSeries, onSlow },
      excusedMs: (sinceMs) => waits.untilMs(sinceMs),
    });
    const mistake = answers
      .map(({ problem }) => problem?.kind === 'rejects' && mistakeIn(problem.reason))
      .find(Boolean);
    if (mistake !== undefined && usual.problem === null && this.harness.isRunning)
      this.fail({ error: mistake }, false, true);
    if (kinds.size === 0 && this.slowCall === null) this.remarks.push(UNSENT);
    this.noteAnswers(answers, faulted);
  }

  private noteAnswers(answers: readonly CallAnswer[], faulted: FaultedRun): void {
    const { call, baseline } = faulted;
    const problem = answers.find((one) => one.problem?.kind === 'rejects')?.problem;
    this.answer = answers.toSorted((left, right) => right.tookMs - left.tookMs)[0] ?? null;
    if (
      problem?.kind === 'rejects' &&
      call.options.optional === true &&
      baseline.calls.get(call.index)?.problem === null
    )
      this.failCaller(optionalText(problem.reason, this.run), faulted);
  }

  /** `fromMs` is when the recovery check began. */
  private judge(recovery: Recovery, faulted: FaultedRun, fromMs: number): void {
    const { killedTask, round, call } = faulted;
    const [{ origin }, { outage, outageSteps, isPostponed, finishedMs }] = [call, round];
    const first = recovery.first.get(call.index);
    if (isPostponed && this.answer === null && first !== undefined) this.noteAnswers([first], faulted);
    // The time that the rest of the body has taken does not count.
    const endedMs = (outageSteps?.endedMs ?? fromMs) + (isPostponed ? 0 : fromMs - (finishedMs ?? fromMs));
    if (recovery.calls.length + recovery.background.length > 0) this.workedAgain = { hasRecovered: false };
    else if (recovery.workedAtMs !== null)
      // The sweep itself waits for the clients after the other outages, so a first call that works has no time to show.
      this.workedAgain = {
        hasRecovered: true,
        ...((!recovery.isPrompt || (outage !== null && comesAfterBody(outage) && !outage.isBefore)) && {
          workedAgainMs: Math.max(0, Math.round(recovery.workedAtMs - endedMs)),
        }),
      };
    const excuses = excusesOf(recovery, this.run);
    this.hasExcuses = excuses.length > 0;
    this.mayLackData = this.hasExcuses || recovery.calls.some(reachesRedis);
    this.remarks.push(...excuses);
    if (outage?.fault === 'emptied' && this.workedAgain.hasRecovered === undefined)
      this.remarks.push(unjudgedEmptied(first?.problem ?? null, this.run));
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

  private failCaller(text: string, { call }: FaultedRun): void {
    if (this.harness.isRunning) this.fail({ error: withFrames(new Error(text), framesOf(call.origin)) }, true, true);
  }

  private fail(failure: ScriptFailure, isOfClient: boolean, isOfCaller = false): void {
    this.failures.push({
      ...failure,
      isRecovery: true,
      isOfClient,
      isOfCaller,
      atMicros: this.harness.loop.run.nowMicros,
    });
  }
}

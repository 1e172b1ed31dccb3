/** `sim.everyFault` within one run of a body: it runs the function as a round, with the run's one fault or with none. */
import { ScenarioError } from '../../../../engine/core/errors.ts';
import { MICROS_PER_MS } from '../../../../engine/core/units.ts';
import { armedSteps } from '../../../../sim/run/live/steps.ts';
import { FUNCTION, checkArgument, checkOptions } from '../../../authoring/checkOptions.ts';
import type { RoundClock } from '../../sweep/outageSteps.ts';
import { Round, killedMachineOf, recoveryMsMax } from '../../sweep/round.ts';
import {
  EVERY_FAULT_OPTIONS,
  type EveryFaultOptions,
  type SweepPlan,
  type Trial,
  planSweep,
} from '../../sweep/sweepPlan.ts';
import { KILLING_FAULTS, counted, listText, someText, untriedTaken } from '../../sweep/sweepText.ts';
import { callPath } from '../../errors/callPath.ts';
import type { CommandOrigins } from '../body/commandOrigins.ts';
import { runOutsideScript } from '../../loop/context.ts';
import { inexcusableIn, isAssertion, isOfClient } from '../../errors/errorKinds.ts';
import { keepComparedValues, withText } from '../../errors/errorText.ts';
import type { EventLoop } from '../../loop/eventLoop.ts';
import type { ScriptPrograms } from '../programs/programs.ts';
import type { ScriptProcess } from '../../loop/scriptProcess.ts';
import { BODY_MACHINE, type ScriptTask, type Tasks } from '../body/tasks.ts';
import type { RunnerState } from '../testRunner/runnerState.ts';
import { AfterBody, type FaultedRun } from './afterBody.ts';
import { watchClientFailures } from './clientFailures.ts';
import { ClientWatch } from './clientWatch.ts';
import { type UsualTraffic, Floods } from './floods.ts';
import type { UsualRecovery } from '../../sweep/recoveryCheck.ts';
import { unjudgedRecovery } from '../../sweep/recoveryText.ts';
import type { Harness } from '../body/harness.ts';
import {
  HOLD_MS,
  type LaterWork,
  NO_LATER_WORK,
  type Survey,
  TRAILING_MS,
  hold,
  laterMsMax,
  shapeOf,
  writeOf,
} from '../../sweep/laterWork.ts';
import { type Remark, notJudged, notTried, remarkLines } from '../../sweep/remarks.ts';
import type { Started } from '../../sweep/recoveryJudge.ts';
import { resultsOf } from '../../sweep/wire.ts';
import type { CallAnswer, RepeatedFunction } from '../../sweep/laterCalls.ts';
import { type PlannedOutage, comesAfterBody } from '../../sweep/outages.ts';
import type { SqlLog } from '../database/sqlLog.ts';
import { CallWaits } from './callWaits.ts';
import { limitSettling } from './limitSettling.ts';

/** The fault of a run, and the call of `sim.everyFault` that it belongs to. */
export interface SweepTarget {
  readonly call: SweptCall;
  readonly fault: Trial;
  /** What later calls do without a fault, or null if the recovery is not checked. */
  readonly baseline: UsualRecovery | null;
  /** Set if an outage comes after the body, because it was too early for a connection in the previous run. */
  readonly isLate?: true;
  /** Set if the series of calls while the servers are away is left out, since it may have used up the test's data. */
  readonly isSparing?: true;
  /** The outages after the body that may follow this one in the same world. */
  readonly following?: readonly PlannedOutage[];
}

/** The calls of `sim.everyFault` that a dry run skips. */
export interface Skip {
  /** The position of the first. */
  readonly from: number;
  /** The reason with which the first is reported as rejected. Without it, all are fulfilled. */
  readonly reason?: Error;
  /** Holds the body at the first, to see what the clients send: after its function, or without it from this time on. */
  readonly hold?: 'called' | number;
}

interface SweepParts {
  readonly harness: Harness;
  readonly tasks: Tasks;
  readonly programs: ScriptPrograms;
  readonly runner: RunnerState;
  readonly sql: SqlLog;
}

/** A call of `sim.everyFault` in the run without a fault. */
export interface SweptCall {
  /** The call's position among those of its body. */
  readonly index: number;
  /** An error whose stack leads to the call. */
  readonly origin: Error;
  readonly options: EveryFaultOptions;
  readonly round: Round;
  readonly plan: SweepPlan;
  readonly origins: CommandOrigins;
  readonly tookMs: number;
  /** The ways in which the calls of clients fail even without a fault. */
  readonly clientFailures: ReadonlySet<string>;
  /** The faults of `sim.atCommand` that are still armed after the call, and so are meant for later commands. */
  readonly armedLater: ReadonlySet<string>;
  /** The traffic from the call to the end of the body. */
  readonly peak: UsualTraffic;
  readonly later: LaterWork;
  /** The kinds of command that follow the function, but are not tried. It grows until the end of the body. */
  readonly untriedLater: ReadonlySet<string>;
}

/** The body of a run that has failed is not resumed for the recovery check. */
const never = (): Promise<never> => new Promise(() => {});

export const missedError = (): Error =>
  new ScenarioError(
    "sim.everyFault: a rerun did not send the command that the first run sent. Look for state that outlives the body, such as a module's cache, and import 'faultline/test' before libraries that keep Math.random or Date",
  );

/** Whether a task on the machine was killed, and neither the machine nor the task's code has had a task since. */
const isTaskLost = (tasks: readonly ScriptTask[], machine: string): boolean => {
  const index = tasks.findLastIndex((task) => task.machine === machine);
  return tasks[index]?.isKilled === true && tasks.slice(index + 1).every(({ code }) => code !== tasks[index]?.code);
};

/** Returns the steps of `sim.atCommand` that wait for their commands, each with its index and a description. */
const armedFaults = ({ run: { world } }: EventLoop): readonly (readonly [number, string])[] => {
  const armed = new Set(armedSteps(world).map(({ entry }) => entry));
  return world.plan
    .reports()
    .flatMap(({ entry }, index) =>
      armed.has(entry) ? [[index, JSON.stringify([entry.target, entry.with])] as const] : [],
    );
};

/** Returns a proxy of a result that calls `onRead` when one of the named members is read. */
const observed = <Result extends object>(
  result: Result,
  names: readonly string[],
  onRead: (name: string) => void,
): Result =>
  new Proxy(result, {
    get: (_, name) => {
      if (names.includes(name as string)) onRead(name as string);
      return Reflect.get(result, name);
    },
  });

const dryResult = ({ from, reason }: Skip, index: number): PromiseSettledResult<unknown> =>
  reason !== undefined && index === from ? { status: 'rejected', reason } : { status: 'fulfilled', value: undefined };

/** Names the commands that an outage after the body cannot reach, because later calls do not send them. */
const untriedLate = ({ call: { round, index }, fault }: SweepTarget, { calls }: UsualRecovery): readonly Remark[] => {
  const repeated = new Set(calls.get(index)?.clients.flatMap(({ work }) => [...work.keys()]));
  const patterns = round.own
    .flatMap((passage) => resultsOf(passage, 0))
    .filter(({ command, code }) => code === null && command.connection.openedAt >= round.fromMicros)
    .flatMap(({ pattern }) => (repeated.has(pattern) || repeated.has(pattern.split(' ', 1).join()) ? [] : pattern));
  const text = `${fault.fault} at ${someText(patterns)}, which later calls do not send (connect the client before the call)`;
  return patterns.length === 0 ? [] : [notTried(text)];
};

export class EveryFault {
  /** The finished calls of a run without a fault. */
  readonly calls: SweptCall[] = [];
  /** The round that had the run's fault, and how its function ended. */
  round: Round | null = null;
  outcome: PromiseSettledResult<unknown> | null = null;
  /** When that function was called, and when it settled or the body ended. */
  private times: { readonly fromMicros: number; toMicros?: number } | null = null;
  /** Whether it has resolved in a sweep of all kinds, and its clients are known to have hidden the fault from it. */
  isUndisturbed = false;
  /** Whether the run has ended in a hang, a flood or an unhandled error, so that nothing more could be judged. */
  isCutShort = false;
  /** Why the run was given up, if the deployment has not done what its fault needs. */
  whyVoid: string | null = null;
  readonly afterBody: AfterBody;
  readonly clients: ClientWatch | null;
  /** The rejections that no failed call of a client explains, and that the body has not looked at. */
  readonly unanswered: Set<PromiseSettledResult<unknown>> = new Set();
  /** Whether a function was skipped, and which members of the result in its place the body has read. */
  isDry = false;
  readonly readMembers: Set<string> = new Set();
  /** What the clients have sent while the body was held. */
  survey: Survey | null = null;
  /** The rounds of `sim.outage`. */
  readonly singleOutages: Round[] = [];
  readonly floods: Floods;
  readonly waits: CallWaits;
  private readonly harness: Harness;
  private readonly loop: EventLoop;
  private readonly tasks: Tasks;
  private readonly programs: ScriptPrograms;
  private readonly runner: RunnerState;
  private readonly sql: SqlLog;
  private readonly target: SweepTarget | null;
  private readonly skip: Skip | null;
  private readonly later: readonly LaterWork[];
  /** Whether the run prints the test's output. */
  private readonly isShown: boolean;
  private readonly functions: RepeatedFunction[] = [];
  /** Waits until the run's fault is over. */
  private finishFault: ((clock: RoundClock) => Promise<void>) | null = null;
  private stopWatchingFloods: (() => void) | null = null;
  private count = 0;
  private isRunning = false;

  constructor(
    { harness, tasks, programs, runner, sql }: SweepParts,
    run: { readonly target?: SweepTarget; readonly skip?: Skip; readonly later: readonly LaterWork[] },
  ) {
    this.harness = harness;
    this.loop = harness.loop;
    this.tasks = tasks;
    this.programs = programs;
    this.runner = runner;
    this.sql = sql;
    this.target = run.target ?? null;
    this.skip = run.skip ?? null;
    this.later = run.later;
    this.isShown = !harness.isSilent;
    this.floods = new Floods(harness);
    this.waits = new CallWaits(harness);
    this.afterBody = new AfterBody(harness, runner);
    this.clients = this.target && new ClientWatch(harness.loop);
    if (this.clients !== null) harness.traffic.followClients(this.clients);
    // The previous dry run has printed what comes before the call that it skipped.
    if ((this.skip?.from ?? 0) > 0) harness.setSilent(true);
  }

  /** Whether the function that has the run's fault has been called. */
  get isCalled(): boolean {
    return this.times !== null;
  }

  /** What its caller has got. */
  get answer(): CallAnswer | null {
    const { outcome, times } = this;
    if (times === null) return null;
    const tookMs = ((times.toMicros ?? times.fromMicros) - times.fromMicros) / MICROS_PER_MS;
    if (outcome === null) return { problem: { kind: 'hangs' }, tookMs };
    return { problem: outcome.status === 'rejected' ? { kind: 'rejects', reason: outcome.reason } : null, tookMs };
  }

  get hasBegun(): boolean {
    return this.count > 0;
  }

  /** The indexes of the plan's steps that only prepare an outage, clean up or read. */
  get chores(): readonly number[] {
    const steps = [...this.singleOutages, this.round].map((round) => round?.outageSteps);
    return [...steps, this.afterBody.steps].flatMap((one) => one?.chores ?? []);
  }

  /** Whether the run's fault has begun. */
  get hasInjected(): boolean {
    return this.round !== null && !this.round.isUnhit;
  }

  /**
   * Withdraws the test's own armed faults, except those to keep. The run's fault may have kept the function from their
   * commands, and they must then neither fail the test nor hit its assertions.
   */
  withdrawArmed(kept: ReadonlySet<string> = new Set()): void {
    if (!this.hasInjected && !this.harness.hasResumed) return;
    for (const [index, text] of armedFaults(this.loop)) if (!kept.has(text)) this.loop.run.world.plan.withdraw(index);
  }

  /** Throws if the body has ended without completing its calls, reaching the one with the fault, or heeding its error. */
  checkFinished(): void {
    if (this.isRunning)
      throw new ScenarioError(
        'sim.everyFault: the body ended before the function; await the result of sim.everyFault()',
      );
    if (this.target !== null && this.round === null) throw missedError();
    for (const outcome of this.unanswered) throw (outcome as PromiseRejectedResult).reason;
  }

  /** Call it after the body. It resumes the event loop if the recovery can be learned or checked. */
  checkRecovery(): void {
    const { harness, loop, target, round, finishFault, afterBody, functions } = this;
    const { error, escaped } = harness.failure ?? {};
    if (this.isDry || !this.hasBegun) return;
    this.noteEnd();
    if (target === null) {
      if (functions.length === 0) afterBody.remarks.push(unjudgedRecovery('the option recovery is false'));
      if (functions.length === 0 || harness.failure !== null) return;
      // A later call may spin on what the first has left, such as a lock.
      this.floods.watch(
        this.calls.map(({ peak }) => peak),
        'a client',
      );
      return afterBody.begin(functions, null);
    }
    const { baseline, fault } = target;
    if (round === null || finishFault === null || !this.hasInjected || this.whyVoid !== null) return;
    const hasCrashed = escaped === 'uncaught' && !isAssertion(error);
    const isStuck = this.floods.hasEnded || (this.isRunning && error instanceof ScenarioError);
    this.isCutShort = hasCrashed || isStuck || loop.run.checkLimits() !== null;
    if (this.isCutShort) {
      afterBody.remarks.push(
        notJudged('the assertions and the recovery after a hang, a flood or an unhandled error that is accepted'),
      );
      return;
    }
    if (baseline === null) {
      if (round.isTooEarly)
        afterBody.remarks.push(
          notTried(`${fault.fault} for a connection that the function opens (needs the recovery check)`),
        );
      return;
    }
    keepComparedValues(error);
    afterBody.begin(functions, this.faultedRun({ ...target, baseline }, round, this.startedIn(round), finishFault));
  }

  /** `prepare` resolves when the round can catch up with its outage, if that is postponed. */
  private faultedRun(
    target: SweepTarget & { readonly baseline: UsualRecovery },
    round: Round,
    started: Started,
    prepare: (clock: RoundClock) => Promise<void>,
  ): FaultedRun {
    const [{ harness, programs, afterBody }, { baseline, call, fault }] = [this, target];
    const killed = killedMachineOf(fault);
    return {
      ...{ baseline, round, call, started, waits: this.waits, clients: this.clients },
      hasSeries: target.isSparing !== true,
      killedTask: killed === null || programs.runsOn(killed) ? null : killed,
      finish: async (clock, during) => {
        if (round.isPostponed) harness.extendLimit((fault.forMs ?? 0) + recoveryMsMax(fault));
        await prepare(clock);
        const awaitPrograms = programs.allowExits(round.outage?.programs ?? []);
        await round.catchUp(clock, during);
        if (round.whyVoid === null) await awaitPrograms();
        if (round.isPostponed && round.whyVoid === null && !comesAfterBody(fault))
          afterBody.remarks.push(...untriedLate(target, baseline));
        this.whyVoid = round.whyVoid;
        return this.whyVoid === null;
      },
      next: () => {
        const [next, ...following] = target.following ?? [];
        // The migration of a program that starts again would make wrong SQL look like a probe.
        if (next === undefined || this.sql.mistakes(String).length > 0) return null;
        programs.forbidExits();
        this.watchFloods(call);
        const later = new Round(this.loop.run, next);
        later.stop();
        later.isPostponed = true;
        return this.faultedRun({ ...target, fault: next, following }, later, started, async () => {});
      },
    };
  }

  /** The backlog that is allowed grows from now on. */
  private watchFloods({ peak }: SweptCall): void {
    this.stopWatchingFloods?.();
    this.stopWatchingFloods = this.floods.watch([peak], 'after the fault, a client');
  }

  private noteEnd(): void {
    if (this.times !== null) this.times.toMicros ??= this.loop.run.nowMicros;
  }

  /** A function or body that has failed may not have started the periodic work that it starts without a fault. */
  private startedIn({ listeners, passages }: Round): Started {
    const isWhole = this.outcome?.status === 'fulfilled' && this.harness.failure === null;
    const seen = new Set(
      isWhole ? [] : passages.flatMap((passage) => resultsOf(passage, 0).map(({ pattern }) => pattern)),
    );
    const hasBegun = (pattern: string): boolean =>
      isWhole || seen.has(pattern) || this.later.some(({ background }) => background.has(pattern));
    return { listeners, hasBegun };
  }

  /** Runs the function on the caller's machine. Its errors fail the test, also if they are caught. */
  async run<Result>(
    { caller, origin }: { readonly caller: ScriptProcess; readonly origin: Error },
    work: () => Result,
    options: EveryFaultOptions,
    clock: RoundClock,
  ): Promise<PromiseSettledResult<Awaited<Result>>> {
    const { harness, loop, target } = this;
    checkArgument('sim.everyFault', 'the first argument', work, FUNCTION);
    checkOptions('sim.everyFault', options, EVERY_FAULT_OPTIONS);
    if (harness.hasResumed) return never();
    if (this.isRunning)
      throw new ScenarioError(
        'sim.everyFault: another call is still running; put the concurrent work into one function',
      );
    const index = this.count++;
    if (this.skip !== null) harness.setSilent(!this.isShown || index !== this.skip.from - 1);
    if (this.skip !== null && index >= this.skip.from)
      return this.runDry(this.skip, index, work, clock) as Promise<PromiseSettledResult<Awaited<Result>>>;
    const later = this.later[index] ?? NO_LATER_WORK;
    harness.extendLimit(2 * laterMsMax(later));
    const own = target?.call.index === index ? target : null;
    const round = runOutsideScript(() => new Round(loop.run, own?.fault ?? null, later));
    const [origins, firstTask] = [harness.traffic.origins, this.tasks.started.length];
    const peak = target === null ? this.floods.measure() : target.call.peak;
    if (own !== null) this.watch(round, own);
    const repeated = { index, post: (call: () => void) => void caller.post(call), work, later, tookMs: 0 };
    if (options.recovery !== false) this.functions.push(repeated);
    this.isRunning = true;
    if (round.outage !== null) await this.beginOutage(round, own as SweepTarget, clock);
    if (own !== null) this.times = { fromMicros: loop.run.nowMicros };
    const [stopWatching, fromMicros] = [watchClientFailures(harness, round), loop.run.nowMicros];
    harness.setAwaited('the function of sim.everyFault');
    const [settled] = await Promise.allSettled([(async (): Promise<Awaited<Result>> => await work())()]);
    if (harness.hasResumed) return never();
    harness.setAwaited(null);
    repeated.tookMs = (loop.run.nowMicros - fromMicros) / MICROS_PER_MS;
    if (own !== null) this.noteEnd();
    const { count, failures } = stopWatching();
    const isArmedHit = target === null && round.passages.some((passage) => round.isHit(passage));
    const usual = isArmedHit ? new Set<string>() : (target?.call.clientFailures ?? null);
    const outcome = this.judge(settled, own, this.tasks.started.slice(firstTask), { failures, usual });
    if (own !== null && options.kinds === undefined && count > 0 && outcome.status === 'fulfilled')
      this.isUndisturbed = failures.isSubsetOf(own.call.clientFailures);
    await (own === null ? round.finish(clock) : this.finishFault?.(clock));
    if (harness.hasResumed || round.whyVoid !== null) return never();
    this.isRunning = false;
    if (round.isUnhit) throw missedError();
    if (own !== null) this.withdrawArmed(own.call.armedLater);
    if (target === null && harness.failure === null) {
      const spawned = this.tasks.started.slice(firstTask).map((task) => task.machine);
      const armedLater = new Set(armedFaults(loop).map(([, text]) => text));
      const call = {
        index,
        origin,
        options,
        round,
        origins,
        peak,
        armedLater,
        later,
        untriedLater: this.watchWrites(later, caller),
      };
      const { tookMs } = repeated;
      this.plan({ ...call, tookMs, clientFailures: usual ?? failures }, caller.simulated.name, spawned);
    }
    return this.unanswered.has(outcome)
      ? observed(outcome, ['status', 'reason'], () => this.unanswered.delete(outcome))
      : outcome;
  }

  /** Resolves when the function is to begin. It then has until two minutes after the outage. */
  private async beginOutage(
    round: Round,
    { call, fault, baseline, isLate }: SweepTarget,
    clock: RoundClock,
  ): Promise<void> {
    const { harness } = this;
    await round.begin(clock, isLate || comesAfterBody(fault) ? 'always' : baseline === null ? 'never' : 'ifUnfelt');
    if (harness.hasResumed || round.whyVoid !== null) return never();
    limitSettling(harness, round, call, () => this.outcome !== null);
  }

  /** Takes the place of a call in a dry run. Unless it holds the body, as much time passes as after a function that ends at once. */
  private async runDry(skip: Skip, index: number, work: () => unknown, clock: RoundClock): Promise<object> {
    const { harness, loop, runner } = this;
    const held = index === skip.from ? skip.hold : undefined;
    if (!this.isDry) {
      this.isDry = true;
      runner.defer();
    }
    // The function itself may send many commands at once.
    const watchFloods = (): void => void (index === skip.from && this.floods.watch(null, 'a client'));
    if (held !== 'called') watchFloods();
    const round = runOutsideScript(() => new Round(loop.run, null));
    if (held === undefined) {
      await round.finish(clock);
      return observed(dryResult(skip, index), ['status', 'value', 'reason'], (name) => this.readMembers.add(name));
    }
    round.stop();
    const [result] = await Promise.allSettled([held === 'called' ? (async () => work())() : undefined]);
    await clock.sleep(held === 'called' ? TRAILING_MS : Math.max(0, held - loop.run.nowMicros) / MICROS_PER_MS);
    if (held === 'called') watchFloods();
    harness.extendLimit(HOLD_MS);
    const { survey, done } = hold(loop.run.world, this.afterBody.steps.clock);
    this.survey = survey;
    await done;
    // The rest of the body may have to clean up, but its assertions would fail.
    if (runner.canShelter) return result;
    harness.end();
    return never();
  }

  /** Returns the writes that the hold has seen too late, and adds those that other machines make after its length. */
  private watchWrites({ untried, background }: LaterWork, caller: ScriptProcess): ReadonlySet<string> {
    const [writes, { world, nowMicros }] = [new Set(untried), this.loop.run];
    world.applications.traps.observers.add((passage) => {
      const isLate =
        world.kernel.now > nowMicros + HOLD_MS * MICROS_PER_MS && !this.harness.hasResumed && !this.isRunning;
      const write =
        isLate && ![BODY_MACHINE, caller.simulated.name].includes(passage.machine) ? writeOf(world, passage) : null;
      if (write !== null && !background.has(shapeOf(passage))) writes.add(write);
    });
    return writes;
  }

  /**
   * Returns the result of a call whose function has settled, and fails the test for a rejection that cannot be an answer
   * to a fault. `own` is the fault of this call, and `tasks` are those that have started since the call. `usual` has the
   * failures of clients that no fault has caused, and is null if there has been no fault.
   */
  private judge<Value>(
    settled: PromiseSettledResult<Value>,
    own: SweepTarget | null,
    tasks: readonly ScriptTask[],
    { failures, usual }: { readonly failures: ReadonlySet<string>; readonly usual: ReadonlySet<string> | null },
  ): PromiseSettledResult<Value> {
    const killed = own && killedMachineOf(own.fault);
    const isKilled = killed !== null && isTaskLost(tasks, killed);
    if (settled.status === 'fulfilled') {
      const reason = isKilled ? new Error(`the task on '${killed}' was killed`) : null;
      const outcome = reason === null ? settled : ({ status: 'rejected', reason } as const);
      if (own !== null) this.outcome = outcome;
      return outcome;
    }
    const { reason } = settled;
    if (own !== null) this.outcome = settled;
    const inexcusable = inexcusableIn(reason);
    if (inexcusable !== undefined) this.loop.fail(inexcusable);
    else if (usual === null)
      this.loop.fail(withText(reason, 'The function of sim.everyFault must succeed when there is no fault.'));
    else if (own?.call.options.optional === true && killed === null)
      this.loop.fail(withText(reason, 'With optional: true, the function must succeed under every fault.'));
    else if (!isKilled && !isOfClient(reason) && [...failures].every((one) => usual.has(one)))
      this.unanswered.add(settled);
    return settled;
  }

  private plan(call: Omit<SweptCall, 'plan'>, caller: string, spawned: readonly string[]): void {
    const mayPause = (machine: string): boolean => machine !== BODY_MACHINE && machine !== caller;
    const mayKill = (machine: string): boolean =>
      mayPause(machine) && (spawned.includes(machine) || this.programs.runsOn(machine));
    const plan = planSweep(call.round, call.options, {
      mayPause,
      mayKill,
      isProgram: (machine) => machine !== caller && this.programs.isRunningOn(machine),
      scriptNames: this.harness.traffic.origins.scriptNames.byHash,
      linesOf: (command) => callPath(call.origins.originOf(command)),
    });
    if (plan.seen === 0)
      throw new ScenarioError(
        'sim.everyFault: the function sent no command, so no fault was tried. It must return a promise for its work; SQL, handshakes, PING and commands to sentinels do not count',
      );
    const count = plan.faults.length + plan.outages.length;
    if (count === 0 && plan.taken.length > 0)
      throw new ScenarioError(`sim.everyFault: no fault was tried. ${remarkLines(untriedTaken([plan])).join(' ')}`);
    if (count === 0)
      throw new ScenarioError(
        `sim.everyFault: none of the kinds applies to the function's ${counted(plan.seen, 'command')}. paused needs a program or a task of sim.spawn, ${listText(KILLING_FAULTS, 'and')} a program or a task that the function spawns, primaryLost a write on a deployment that fails over, demoted and silent such a deployment, resharded a key in a cluster, full a write on a server that does not evict all keys, and downAtStart a program`,
      );
    this.calls.push({ ...call, plan });
  }

  /** Gives the fault its time, and ends the run if the client floods the server or the deployment does not fail over. */
  private watch(round: Round, { fault, call }: SweepTarget): void {
    const { harness, loop } = this;
    this.round = round;
    this.programs.hideStartUp();
    harness.extendLimit((fault.forMs ?? 0) + recoveryMsMax(fault));
    this.watchFloods(call);
    loop.afterEachTurn(() => {
      if (harness.failure === null && !harness.hasResumed) this.whyVoid = round.whyVoid;
      if (this.whyVoid !== null) throw new ScenarioError(this.whyVoid);
    });
    const killed = killedMachineOf(fault);
    const restarted = killed === null ? null : this.programs.restartAfterKill(killed);
    this.finishFault = async (clock) => {
      if (harness.hasResumed) harness.extendLimit((fault.forMs ?? 0) + recoveryMsMax(fault));
      await round.finish(clock);
      await restarted?.();
    };
  }
}

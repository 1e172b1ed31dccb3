/** `sim.everyFault` within one run of a body: it runs the function as a round, with the run's one fault or with none. */
import { ScenarioError } from '../../../../engine/core/errors.ts';
import { MICROS_PER_SECOND } from '../../../../engine/core/units.ts';
import { FUNCTION, checkArgument, checkOptions } from '../../../authoring/checkOptions.ts';
import { Round, recoveryMsMax } from '../../live/sweep/round.ts';
import {
  EVERY_FAULT_OPTIONS,
  type EveryFaultOptions,
  type PlannedFault,
  type SweepPlan,
  planSweep,
} from '../../live/sweep/sweepPlan.ts';
import { counted } from '../../live/sweep/sweepText.ts';
import { callPath } from '../callPath.ts';
import type { CommandOrigins } from '../commandOrigins.ts';
import { runOutsideScript } from '../context.ts';
import { assertionIn } from '../assertions.ts';
import { withText } from '../errorText.ts';
import type { EventLoop } from '../eventLoop.ts';
import type { ScriptPrograms } from '../program/programs.ts';
import { BODY_MACHINE, type Tasks } from '../tasks.ts';

/** The fault of a run, and the call of `sim.everyFault` that it belongs to. */
export interface SweepTarget {
  readonly call: SweptCall;
  readonly fault: PlannedFault;
}

/** A call of `sim.everyFault` in the run without a fault. */
export interface SweptCall {
  /** The call's position among those of its body. */
  readonly index: number;
  readonly round: Round;
  readonly plan: SweepPlan;
  readonly origins: CommandOrigins;
  /** The most commands in one second, from the call to the end of the body. */
  readonly peak: { commands: number };
}

/** The commands in one second that count as a flood: this many, and ten times the most without the fault. */
const FLOOD_COMMANDS = 2000;
const FLOOD_FACTOR = 10;

const missedError = (): Error =>
  new ScenarioError(
    "sim.everyFault: a rerun did not send the command that the first run sent. Look for state that outlives the body, such as a module's cache, and import 'faultline/test' before libraries that keep Math.random or Date",
  );

export class EveryFault {
  /** The finished calls of a run without a fault. */
  readonly calls: SweptCall[] = [];
  /** The round that had the run's fault, and how its function ended. */
  round: Round | null = null;
  outcome: PromiseSettledResult<unknown> | null = null;
  /** Whether the run was given up, because no replica replaced the lost primary. */
  isUnreplaced = false;
  private readonly loop: EventLoop;
  private readonly tasks: Tasks;
  private readonly programs: ScriptPrograms;
  private readonly target: SweepTarget | null;
  private count = 0;
  private isRunning = false;

  constructor(loop: EventLoop, tasks: Tasks, programs: ScriptPrograms, target: SweepTarget | null) {
    this.loop = loop;
    this.tasks = tasks;
    this.programs = programs;
    this.target = target;
  }

  get hasBegun(): boolean {
    return this.count > 0;
  }

  /** Throws if the body has ended without completing its calls, or without reaching the one with the fault. */
  checkFinished(): void {
    if (this.isRunning)
      throw new ScenarioError(
        'sim.everyFault: the body ended before the function; await the result of sim.everyFault()',
      );
    if (this.target !== null && this.round === null) throw missedError();
  }

  /** Runs the function on `machine`. Its errors fail the test, also if they are caught. */
  async run<Result>(
    machine: string,
    work: () => Result,
    options: EveryFaultOptions,
    sleep: (ms: number) => Promise<void>,
  ): Promise<PromiseSettledResult<Awaited<Result>>> {
    const { loop, target } = this;
    checkArgument('sim.everyFault', 'the first argument', work, FUNCTION);
    checkOptions('sim.everyFault', options, EVERY_FAULT_OPTIONS);
    if (this.isRunning)
      throw new ScenarioError(
        'sim.everyFault: another call is still running; put the concurrent work into one function',
      );
    const index = this.count++;
    const own = target?.call.index === index ? target : null;
    const round = runOutsideScript(() => new Round(loop.run, own?.fault ?? null));
    const [origins, firstTask] = [loop.origins, this.tasks.started.length];
    const peak = { commands: 0 };
    if (own !== null) this.watch(round, own);
    else if (target === null) this.countCommands((count) => (peak.commands = Math.max(peak.commands, count)));
    const restarted = own?.fault.fault === 'killed' ? this.programs.restartAfterKill(own.fault.machine) : null;
    this.isRunning = true;
    loop.unsettled = 'the function of sim.everyFault';
    const [outcome] = await Promise.allSettled([(async (): Promise<Awaited<Result>> => await work())()]);
    loop.unsettled = null;
    if (own !== null) this.outcome = outcome;
    if (outcome.status === 'rejected') this.judgeRejection(outcome.reason);
    await round.finish({ sleep, skip: sleep });
    await restarted?.();
    this.isRunning = false;
    if (round.isUnhit) throw missedError();
    if (target === null)
      this.plan({ index, round, origins, peak }, options, machine, this.tasks.started.slice(firstTask));
    return outcome;
  }

  /** A rejection is a result only if a fault can have caused it, and if it is not the test's own assertion. */
  private judgeRejection(reason: unknown): void {
    const assertion = assertionIn(reason);
    if (assertion !== undefined) this.loop.fail(assertion);
    else if (this.target === null)
      this.loop.fail(withText(reason, 'The function of sim.everyFault must succeed when there is no fault.'));
  }

  private plan(
    call: Omit<SweptCall, 'plan'>,
    options: EveryFaultOptions,
    caller: string,
    spawned: readonly string[],
  ): void {
    const mayPause = (machine: string): boolean => machine !== BODY_MACHINE && machine !== caller;
    const mayKill = (machine: string): boolean =>
      mayPause(machine) && (spawned.includes(machine) || this.programs.runsOn(machine));
    const plan = planSweep(call.round, options, {
      mayPause,
      mayKill,
      linesOf: (command) => callPath(call.origins.originOf(command)),
    });
    if (plan.seen === 0)
      throw new ScenarioError(
        'sim.everyFault: the function sent no command, so no fault was tried. It must return a promise for its work; handshakes, PING and commands to sentinels do not count',
      );
    if (plan.faults.length === 0)
      throw new ScenarioError(
        `sim.everyFault: none of the kinds applies to the function's ${counted(plan.seen, 'command')}. paused needs a program or a task of sim.spawn, killed a program or a task that the function spawns, and primaryLost a write on a deployment that fails over`,
      );
    this.calls.push({ ...call, plan });
  }

  /** Gives the fault its time, and ends the run if the client floods the server or the deployment does not fail over. */
  private watch(round: Round, { fault, call }: SweepTarget): void {
    const { loop } = this;
    const limit = FLOOD_COMMANDS + FLOOD_FACTOR * call.peak.commands;
    this.round = round;
    loop.extendLimit((fault.forMs ?? 0) + recoveryMsMax(fault));
    this.countCommands((count) => {
      if (count !== limit) return;
      loop.fail(
        new ScenarioError(
          `after the fault, a client floods the server: ${counted(limit, 'command')} were sent within a second. Make it wait between attempts`,
        ),
      );
    });
    loop.watchers.push(() => {
      this.isUnreplaced ||= loop.failure === null && round.isUnreplaced;
      if (this.isUnreplaced) throw new ScenarioError('no replica replaced the primary');
    });
  }

  /** From now on, calls `onCommand` for each command, with the number of those in the current second. */
  private countCommands(onCommand: (count: number) => void): void {
    const { run } = this.loop;
    let second = { fromMicros: run.nowMicros, commands: 0 };
    run.world.applications.traps.observers.add(({ side }) => {
      if (run.nowMicros - second.fromMicros > MICROS_PER_SECOND) second = { fromMicros: run.nowMicros, commands: 0 };
      if (side === 'request') onCommand(++second.commands);
    });
  }
}

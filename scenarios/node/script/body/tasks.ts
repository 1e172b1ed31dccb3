/** Runs a `simulate()` test body and its `sim.spawn` tasks on their simulated machines. */
import { ScenarioError } from '../../../../engine/core/errors.ts';
import type { SimProcess } from '../../../../sim/world/machine/simProcess.ts';
import { runOutsideScript } from '../../loop/context.ts';
import type { EventLoop } from '../../loop/eventLoop.ts';
import { ScriptProcess } from '../../loop/scriptProcess.ts';
import { Destinations } from '../../runtime/destinations.ts';

/** The name of the machine that runs the test body. */
export const BODY_MACHINE = 'test';

export interface ScriptTask {
  readonly machine: string;
  readonly code: () => unknown;
  isKilled: boolean;
}

type Occupant = 'program' | 'database';

export class Tasks {
  /** The tasks so far, in order. */
  readonly started: ScriptTask[] = [];
  private readonly loop: EventLoop;
  /** The machines that run something other than tasks. */
  readonly reserved: Map<string, Occupant> = new Map();
  private readonly processes: Map<SimProcess, ScriptProcess> = new Map();
  private readonly addOns: readonly string[];
  private readonly begun: (process: ScriptProcess) => void;

  /** `addOns` are the native add-ons that the test allows. `begun` gets each new process, beginning with the body's. */
  constructor(loop: EventLoop, addOns: readonly string[], begun: (process: ScriptProcess) => void) {
    this.loop = loop;
    this.addOns = addOns;
    this.begun = begun;
    loop.atEnd(() => this.processes.forEach((process) => process.cleanUp()));
  }

  /**
   * Starts a task, once its machine has power. Calls `ended` with the task's result, or with null if the task is
   * killed. If the task throws, the test fails instead.
   */
  start<Result>(machine: string, task: () => Result, ended: (result: { value: Awaited<Result> } | null) => void): void {
    const { loop } = this;
    const simulated = this.machine('sim.spawn', machine);
    if (!simulated.machine.isUp)
      return loop.when(
        () => simulated.machine.isUp,
        () => this.start(machine, task, ended),
      );
    this.revive(simulated);
    const started: ScriptTask = { machine, code: task, isKilled: false };
    this.started.push(started);
    let isOver = false;
    const end: typeof ended = (result) => {
      if (isOver) return;
      [isOver, started.isKilled] = [true, result === null];
      ended(result);
    };
    simulated.whenEnded(() => end(null));
    this.processOf(simulated).enter(() => {
      const failed = (error: unknown): void => void loop.fail(error, machine === BODY_MACHINE ? undefined : 'task');
      try {
        Promise.resolve(task()).then((value) => end({ value }), failed);
      } catch (error) {
        failed(error);
      }
    });
  }

  /** Gives a whole machine to a program or a database. `call` names the caller in the errors. */
  reserve(call: string, machine: string, occupant: Occupant): SimProcess {
    if (this.loop.run.world.servers.some(({ name }) => name === machine))
      throw new ScenarioError(
        `${call}: '${machine}' is a server of the deployment, and ${call} runs your own ${occupant}s; to start it again, call sim.heal('${machine}')`,
      );
    const [simulated, earlier] = [this.machine(call, machine), this.reserved.get(machine)];
    if (earlier !== undefined)
      throw new ScenarioError(
        `${call}: '${machine}' already has a ${earlier}; add another machine, or call sim.heal('${machine}') to start it again`,
      );
    if (this.started.some((task) => task.machine === machine))
      throw new ScenarioError(`${call}: '${machine}' runs the body or a task; add another machine for the ${occupant}`);
    this.reserved.set(machine, occupant);
    return simulated;
  }

  /** Starts a process as soon as its machine has power, also after a loss of it, and calls `begin` at each start. */
  atEachStart(simulated: SimProcess, begin: (process: ScriptProcess) => void): void {
    const { loop } = this;
    const awaitStart = (isBooting: boolean): void => {
      if (isBooting)
        loop.when(
          () => simulated.machine.isUp,
          () => this.revive(simulated),
        );
      loop.when(
        () => simulated.state === 'running',
        () => {
          const process = this.processOf(simulated);
          simulated.whenEnded(() => awaitStart(!simulated.machine.isUp));
          process.enter(() => begin(process));
        },
      );
    };
    awaitStart(true);
  }

  /** Starts a dead process, if its machine has power. */
  revive({ state, machine, name }: SimProcess): void {
    if (state === 'dead' && machine.isUp) runOutsideScript(() => this.loop.run.inject({ do: 'start', target: name }));
  }

  /** Returns the simulated process of one of the script's machines. `call` names the caller in the error. */
  private machine(call: string, machine: string): SimProcess {
    const simulated = this.loop.run.world.applications.outside.find(({ name }) => name === machine)?.running;
    if (simulated !== undefined) return simulated;
    throw new ScenarioError(`${call}: unknown machine '${machine}'; add it to the options: machines: ['${machine}']`);
  }

  private processOf(simulated: SimProcess): ScriptProcess {
    const known = this.processes.get(simulated);
    if (known?.isKilled === false) return known;
    const [{ loop }, { name }] = [this, simulated];
    const destinations = new Destinations({ name, env: {}, isScript: true }, loop.run.world.scenario.topology);
    const process = new ScriptProcess(loop, simulated, { stream: `script/${name}`, addOns: this.addOns, destinations });
    this.processes.set(simulated, process);
    this.begun(process);
    return process;
  }
}

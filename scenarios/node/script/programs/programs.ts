/** Implements `sim.start`: checks its arguments, and gives each machine's program a supervisor. */
import type { FieldDescriptions } from '../../../../sim/base/schema/field.ts';
import { FLAG, FREE_TEXT, entries, listOf } from '../../../../sim/base/schema/stored.ts';
import { checkArgument, checkOptions, integer } from '../../../authoring/checkOptions.ts';
import { certainSecretsOf } from '../../runtime/secrets.ts';
import { mainGroupOf } from '../../../../sim/model/topology/serverGroups.ts';
import { serviceEnv } from '../../runtime/serviceEnv.ts';
import type { Watchdog } from '../../runtime/watchdog/watchdog.ts';
import { PATH } from '../../io/paths.ts';
import { inOrder } from '../../loop/intercept/threadPool.ts';
import type { ScriptProcess } from '../../loop/scriptProcess.ts';
import type { StartOptions, StartedProgram } from '../body/simulation.ts';
import type { Tasks } from '../body/tasks.ts';
import { codeOf } from '../../loop/program/programCode.ts';
import { ProgramLog } from './programLog.ts';
import { watchTurns } from '../../loop/program/programWatchdog.ts';
import { Supervisor } from './supervisor.ts';
import type { Harness } from '../body/harness.ts';

const OPTIONS: FieldDescriptions<StartOptions> = {
  env: entries(Infinity, FREE_TEXT),
  args: listOf(FREE_TEXT),
  port: integer(1),
  restart: FLAG,
  mocks: PATH,
  watchdogMs: integer(0),
  watchdogMemoryMb: integer(1),
};

export class ScriptPrograms {
  readonly log: ProgramLog;
  private readonly harness: Harness;
  private readonly tasks: Tasks;
  private readonly supervisors: Map<string, Supervisor> = new Map();
  private watchdog: Watchdog | null = null;

  constructor(harness: Harness, tasks: Tasks) {
    this.harness = harness;
    this.tasks = tasks;
    this.log = new ProgramLog(() => harness.loop.run.nowMicros);
  }

  runsOn(machine: string): boolean {
    return this.supervisors.has(machine);
  }

  /** Whether the machine's program has started, and has not ended. */
  isRunningOn(machine: string): boolean {
    return this.runsOn(machine) && this.harness.loop.run.world.process(machine)?.state === 'running';
  }

  /** Lets the programs exit while Redis is down. Returns a function for when it is back, which waits until they are ready. */
  allowExits(machines: readonly string[]): () => Promise<unknown> {
    const ends = machines.map((machine) => this.supervisors.get(machine)?.allowExits());
    return () => Promise.all(ends.map((end) => end?.()));
  }

  /** Keeps what the running programs have printed at their start out of errors. */
  hideStartUp(): void {
    for (const supervisor of this.supervisors.values()) supervisor.hidesStartUp = true;
  }

  /** Undoes `allowExits`. */
  forbidExits(): void {
    for (const supervisor of this.supervisors.values()) supervisor.forbidExits();
  }

  async start(
    caller: ScriptProcess,
    machine: string,
    file: string | URL,
    options: StartOptions,
  ): Promise<StartedProgram> {
    const { harness, tasks } = this;
    const { loop } = harness;
    const { scenario, applications } = loop.run.world;
    const simulated = tasks.reserve('sim.start', machine, 'program');
    checkArgument('sim.start', 'file', file, PATH);
    checkOptions('sim.start', options, OPTIONS);
    (this.watchdog ??= watchTurns(loop, `To repeat it, set FAULTLINE_SEED=${loop.run.world.kernel.seed}.`)).add({
      ...options,
      name: machine,
    });
    const supervisor = new Supervisor(harness, tasks, simulated, options, this.log.open(machine));
    this.supervisors.set(machine, supervisor);
    const env = {
      NODE_ENV: 'production',
      HOSTNAME: machine,
      ...serviceEnv(mainGroupOf(scenario.topology)),
      ...options.env,
    };
    for (const secret of certainSecretsOf(options.env ?? {})) applications.secrets.redactor.add(secret);
    supervisor.start({ code: await inOrder(caller, () => codeOf(file, options.mocks)), env });
    await supervisor.ready();
    this.log.noteReady(machine);
    return supervisor.view;
  }

  /**
   * Makes the machine's program start again after a kill, as its container would. Returns a function that ends this, and
   * resolves when the program is ready.
   */
  restartAfterKill(machine: string): () => Promise<void> {
    const supervisor = this.supervisors.get(machine);
    if (supervisor !== undefined) supervisor.restartsAfterKill = true;
    return async () => {
      if (supervisor === undefined) return;
      supervisor.restartsAfterKill = false;
      await supervisor.ready();
    };
  }
}

/**
 * Replays a run up to a given moment in a new simulation, so that its state can be inspected. Querying a node adds a
 * client and changes the simulation, which must then be discarded.
 *
 * Invariant: until the first query, the events are the same as those of `runScenario` with this scenario and seed,
 * whatever the step sizes.
 */
import { ScenarioError, micros } from '../../engine/index.ts';
import { said } from '../../engine/core/said.ts';
import { CONSOLE_TIMEOUT_MS, type ConsoleAnswers, consoleProgram, newConsoleAnswers } from '../world/client/console.ts';
import { unknownName } from '../base/text/nearest.ts';
import type { ResolvedScenario } from '../model/scenario.ts';
import { passwordOf } from '../model/topology/topology.ts';
import type { TraceSink } from '../base/time/traceEvent.ts';
import { World } from './world.ts';
import { MICROS_PER_MS } from '../../engine/core/units.ts';
import { injectedBugs } from './run.ts';

const STEP_MS = 1;

/** A simulation that advances step by step. It cannot rewind: create a new instance to go back. */
export class SteppedRun {
  readonly world: World;
  private hasSettled = false;

  /** `sink` gets all records from the first one on. */
  constructor(scenario: ResolvedScenario, seed: number, sink: TraceSink | null = null, bugs: readonly string[] = []) {
    this.world = new World(scenario, seed, injectedBugs(bugs), sink);
    this.world.start();
  }

  /** The end of the recovery phase, in simulated microseconds. A declared dataset size may postpone it. */
  get end(): number {
    return this.settledFrom + this.world.scenario.settlingMs * MICROS_PER_MS;
  }

  private get settledFrom(): number {
    return this.world.scenario.durationMs * MICROS_PER_MS;
  }

  /** The current time in simulated microseconds. All events up to and including this time have fired. */
  get at(): number {
    return this.world.kernel.now;
  }

  /** Fires all events up to `atMicros` or the end of the recovery phase. A time in the past has no effect. */
  advance(atMicros: number): void {
    const { kernel } = this.world;
    const runTo = (limit: () => number): void => {
      do kernel.runUntil(micros(Math.min(atMicros, limit())));
      while (this.at < Math.min(atMicros, limit()));
    };
    if (Math.min(atMicros, this.end) < this.at) return;
    if (!this.hasSettled) {
      runTo(() => this.settledFrom);
      if (atMicros < this.settledFrom) return;
      this.world.settle();
      this.hasSettled = true;
    }
    runTo(() => this.end);
  }

  /** Sends all subsequent records to `sink`. Pass `null` to detach it. */
  attach(sink: TraceSink | null): void {
    this.world.kernel.attach(sink);
  }
}

/**
 * Sends commands to a server from a new client in its zone. There is no reply if the server is dead, paused or busy for
 * longer than `CONSOLE_TIMEOUT_MS` of simulated time. Throws `ScenarioError` for an unknown name.
 */
export const queryServer = (world: World, name: string, commands: readonly (readonly string[])[]): ConsoleAnswers => {
  const { topology } = world.scenario;
  const spec = topology.processes.find((process) => process.name === name);
  const machine = topology.machines.find((candidate) => candidate.name === spec?.machine);
  const view = [...world.views, ...world.sentinels].find((one) => one.name === name);
  if (spec === undefined || machine === undefined || view === undefined) {
    throw new ScenarioError(
      unknownName(
        said`server`,
        name,
        topology.processes.map((process) => process.name),
      ),
    );
  }
  const answers = newConsoleAnswers();
  const server = { host: view.process.machine.address, port: spec.port };
  const { kernel } = world;
  world
    .addClientProcess(
      world.freeName('console'),
      machine.zone,
      consoleProgram(server, passwordOf(spec) ?? undefined, commands, answers),
    )
    .start();
  const until = kernel.now + 2 * CONSOLE_TIMEOUT_MS * MICROS_PER_MS;
  while (!answers.isDone && kernel.now < until) kernel.runUntil(micros(kernel.now + STEP_MS * MICROS_PER_MS));
  answers.failure ??= answers.isDone ? null : 'no answer in time';
  return answers;
};

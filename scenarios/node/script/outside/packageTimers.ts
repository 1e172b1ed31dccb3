/**
 * Looks after the timers that packages keep in their modules, as undici keeps one for all its timeouts. A package stays
 * loaded, and would wait for ever for a timer that has ended with a machine or a run.
 *
 * Such a timer passes to the body's machine when its own is killed. After the run it fires, without simulated time
 * passing, until its package stops setting it. Carrying it into the next run would make that run depend on this one.
 *
 * Invariant: a run that passes leaves no such timer pending, unless the option `shared` lists its package.
 */
import { ScenarioError } from '../../../../engine/core/errors.ts';
import type { Timeout } from '../../runtime/timers.ts';
import { runOutsideScript } from '../../loop/context.ts';
import type { ScriptProcess } from '../../loop/scriptProcess.ts';
import type { RunnerState } from '../testRunner/runnerState.ts';
import { keeperOf } from './keptTimers.ts';
import type { Harness } from '../body/harness.ts';

/** How often the timers may fire after a run. That is enough for a timeout of undici of over an hour. */
const FIRINGS_MAX = 10_000;

const endlessError = (name: string): Error =>
  new ScenarioError(
    [
      `simulate: the package ${name} keeps a timer in a module, and it does not stop when the run ends, so a later run would wait for it in vain. Do one of these:`,
      "  - Stop it before the body returns, with the package's own function.",
      '  - Run the code that uses it with sim.start, which loads packages again.',
      `  - If no result depends on it, list it in the options: shared: ['${name}']`,
    ].join('\n'),
  );

export class PackageTimers {
  private readonly harness: Harness;
  private readonly shared: readonly string[];
  /** The living processes, beginning with the body's. */
  private readonly processes: Set<ScriptProcess> = new Set();

  constructor(harness: Harness, shared: readonly string[]) {
    this.harness = harness;
    this.shared = shared;
  }

  follow(process: ScriptProcess): void {
    this.processes.add(process);
    const [heir = process] = this.processes;
    if (heir === process) return;
    process.simulated.whenEnded(() => {
      this.processes.delete(process);
      for (const [timer] of this.keptBy(process, keeperOf)) timer.moveTo(heir.timers);
    });
  }

  /** Fires one timer in each turn. The run is over, so nothing that they cause counts. */
  *runDown(runner: RunnerState): Generator<void, void> {
    const { harness } = this;
    const { loop } = harness;
    const keepers = new Map<object, string | null>();
    // A package that sets a new timer for each tick need not be inspected each time.
    const keyOf = (timer: Timeout): object =>
      !timer.repeats && timer.origin?.values.length === 0 ? timer.origin.callback : timer;
    const keeper = (timer: Timeout): string | null => keepers.getOrInsertComputed(keyOf(timer), () => keeperOf(timer));
    const next = (): readonly [Timeout, string] | undefined =>
      [...this.processes].flatMap((process) => this.keptBy(process, keeper))[0];
    for (let firings = 0, kept = next(); kept !== undefined; firings++, kept = next()) {
      const [timer, name] = kept;
      if (firings === FIRINGS_MAX) return harness.reject(endlessError(name));
      if (firings === 0) loop.atEnd(runner.conceal());
      harness.seal();
      yield loop.guard(() => timer.fireNow());
    }
  }

  private keptBy(
    { program, timers }: ScriptProcess,
    keeper: (timer: Timeout) => string | null,
  ): readonly (readonly [Timeout, string])[] {
    return [...(program === null ? timers.pending : [])].flatMap((timer) => {
      const name = runOutsideScript(() => keeper(timer));
      return name === null || this.shared.includes(name) ? [] : [[timer, name] as const];
    });
  }
}

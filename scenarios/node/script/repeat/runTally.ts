/** Collects what the runs of one `simulate` call show only together. */
import { NO_GAPS, type SqlGaps, addGaps } from '../database/sqlGaps.ts';
import type { ScriptResult } from '../run/runScript.ts';
import type { RunnerState } from '../testRunner/runnerState.ts';

export class RunTally {
  /** Whether each `sim.sometimes` has been true. */
  readonly sometimes: Map<string, boolean> = new Map();
  sqlGaps: SqlGaps = NO_GAPS;
  readonly #runner: RunnerState;

  constructor(runner: RunnerState) {
    this.#runner = runner;
  }

  /** Notes a run that has passed, whose failure is accepted, or that does not count. */
  readonly add = (result: ScriptResult, fault?: number): void => {
    const run = { seed: result.seed, ...(fault !== undefined && { fault }) };
    if (result.failure === null) this.#runner.pass(run);
    else this.#runner.excuse(run);
    this.merge(result.sometimes, result.sqlGaps);
  };

  merge(sometimes: Iterable<readonly [string, boolean]>, sqlGaps: SqlGaps): void {
    this.sqlGaps = addGaps(this.sqlGaps, sqlGaps);
    for (const [name, wasTrue] of sometimes) this.sometimes.set(name, wasTrue || this.sometimes.get(name) === true);
  }
}

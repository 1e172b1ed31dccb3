/**
 * The state file of a campaign of real runs. Each finished run is appended immediately as a line of JSON, so that an
 * interrupted campaign can resume.
 *
 * Invariant: no run is removed. Runs that failed or were disturbed by machine load stay in the file and are counted.
 */
import { createHash } from 'node:crypto';
import { appendFileSync, existsSync } from 'node:fs';
import { ConfigError } from '../../../engine/core/errors.ts';
import type { ResolvedScenario } from '../../../sim/model/scenario.ts';
import type { MeasuredRun } from '../../../scenarios/cli/compare/comparison.ts';
import { stateLines } from '../../support/stateLines.ts';

/** One run of a campaign. */
export interface FinishedRun {
  readonly scenario: string;
  /** Hash of the scenario. Runs with another hash are ignored. */
  readonly digest: string;
  readonly world: string;
  /** The version string that the server reports. */
  readonly version: string;
  /** The time at which the run ended, in ISO 8601. */
  readonly endedAt: string;
  /** The one-minute load average at the end of the run. */
  readonly load: number;
  /** The longest time for which the network switch and the clients stalled. */
  readonly stallMs: number;
  /** The run's measurements, or null if it gave no result. */
  readonly run: MeasuredRun | null;
  /** The details of each violated invariant, or the reason why the run gave no result. */
  readonly details: Readonly<Record<string, string>>;
}

/** The longest stall that a valid run may have. A longer one exceeds the tolerance of the compared metrics. */
export const STALL_MS_MAX = 500;

const DIGEST_LENGTH = 16;

/**
 * Scenario fields that the hash ignores, because they do not affect a real run: text, expectations, and fields for
 * `check` and applications. `isContainer` only decides whether a killed server's children exit too, and no listed
 * scenario kills a server during a background save.
 */
const IGNORED: readonly string[] = [
  'teaches',
  'origin',
  'warnings',
  'notes',
  'phrases',
  'expects',
  'unplaced',
  'published',
  'isContainer',
  'dockerDns',
];

export const digestOf = (scenario: ResolvedScenario): string =>
  createHash('sha256')
    .update(JSON.stringify(scenario, (name, value: unknown) => (IGNORED.includes(name) ? undefined : value)))
    .digest('hex')
    .slice(0, DIGEST_LENGTH);

export type RunKind = 'counted' | 'disturbed' | 'failed';

export const kindOf = ({ run, stallMs }: FinishedRun): RunKind => {
  if (run === null) return 'failed';
  return stallMs > STALL_MS_MAX ? 'disturbed' : 'counted';
};

export class FidelityState {
  readonly runs: FinishedRun[] = [];
  private readonly file: string;

  /** Loads the state file. Throws `ConfigError` if it is invalid, or if it exists and `isResumed` is false. */
  constructor(file: string, isResumed: boolean) {
    this.file = file;
    if (!existsSync(file)) return;
    if (!isResumed)
      throw new ConfigError(
        `${file} already contains runs; use --resume to continue, or --state to choose another file`,
      );
    for (const [index, line] of stateLines(file).entries()) {
      const run = readRun(line);
      if (run === null) throw new ConfigError(`${file}: line ${index + 1} is not a valid campaign run`);
      this.runs.push(run);
    }
  }

  add(run: FinishedRun): void {
    this.runs.push(run);
    appendFileSync(this.file, `${JSON.stringify(run)}\n`);
  }

  /** Returns the runs of one kind that match a scenario, its current hash and a server implementation. */
  of(scenario: string, digest: string, world: string, kind: RunKind): readonly FinishedRun[] {
    return this.runs.filter(
      (run) => run.scenario === scenario && run.digest === digest && run.world === world && kindOf(run) === kind,
    );
  }
}

/** Parses a line of the state file. Returns null if it is not a valid run. */
const readRun = (line: string): FinishedRun | null => {
  try {
    const value = JSON.parse(line) as Partial<FinishedRun> | null;
    return typeof value?.scenario === 'string' && typeof value.world === 'string' && value.run !== undefined
      ? (value as FinishedRun)
      : null;
  } catch (error) {
    if (error instanceof SyntaxError) return null;
    throw error;
  }
};

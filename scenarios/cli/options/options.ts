/** Parsers for flag values. Each returns the parsed value, or throws a one-line `ConfigError` that names the flag. */
import { availableParallelism } from 'node:os';
import { ConfigError } from '../../../engine/core/errors.ts';
import { said } from '../../../engine/core/said.ts';
import { unknownName } from '../../../sim/base/text/nearest.ts';
import { OMISSION_NAMES, type OmissionName } from '../../../sim/model/topology/topology.ts';
import { type RunGate, parseRunRequirements } from '../../check/runRequirements.ts';
import type { AppFlags } from './appFlags.ts';
import type { BinaryFlags } from './binaryFlags.ts';
import type { Shard } from '../documents/campaignDocument.ts';
import { parseDuration } from '../../../sim/base/text/parseDuration.ts';

/** The maximum number of runs in a campaign. */
const RUNS_MAX = 10_000_000;
export const WORKERS_MAX = 256;

/** The raw flags of `run`, as parsed by commander. */
export interface RunFlags extends AppFlags, BinaryFlags {
  readonly seed?: string;
  readonly seeds?: string;
  readonly shard?: string;
  readonly workers?: string;
  readonly fresh?: boolean;
  readonly verify?: boolean;
  readonly trace?: string;
  readonly appLog?: string;
  readonly serverLogs?: string;
  readonly save?: string;
  readonly html?: string;
  readonly csv?: string;
  readonly world?: string;
  readonly network?: string;
  readonly server?: string;
  readonly sentinelServer?: string;
  readonly module?: readonly string[];
  readonly property?: string;
  readonly require?: string;
  readonly accept?: readonly string[];
  readonly vary?: string;
  readonly why?: boolean;
  readonly change?: string;
  readonly inspect?: boolean;
  readonly json?: boolean;
  readonly quiet?: boolean;
  readonly verbose?: boolean;
}

export interface RunOptions {
  readonly seed: number;
  /** The value of `--seeds`: how many seeds to run. Null for a single run. */
  readonly seeds: number | null;
  readonly shard: Shard;
  readonly workers: number;
  readonly isWorkersGiven: boolean;
  /** Whether `--why` may reuse cached results of earlier runs. False with `--fresh`. */
  readonly usesStore: boolean;
  readonly verify: boolean;
  readonly trace: string | null;
  /** The file that receives all output of the applications, or null. */
  readonly appLog: string | null;
  /** The folder that receives a log file for each server, or null. */
  readonly serverLogs: string | null;
  readonly save: string | null;
  readonly html: string | null;
  /** The CSV file that receives a row for each run of a campaign, or null. */
  readonly csv: string | null;
  /** The requirements that each run must meet, or null. */
  readonly gate: RunGate | null;
  /** Whether `--why` was given: find the causes of loss or downtime by rerunning with changed settings and faults. */
  readonly why: boolean;
  /**
   * The IDs given with `--change`. Each names a change that `--why` tries, such as removing a setting. These changes
   * are applied before the run.
   */
  readonly changes: readonly string[];
  readonly json: boolean;
  readonly quiet: boolean;
  readonly verbose: boolean;
}

const DEFAULT_SEED = 1;

/** Parses a seed: a non-negative decimal integer below 2^53. */
export const parseSeed = (text: string, flag: string = '--seed'): number => {
  const value = /^\d{1,16}$/.test(text) ? Number(text) : -1;
  if (value < 0 || !Number.isSafeInteger(value)) {
    throw new ConfigError(
      said`${flag}: expected a decimal integer from 0 to ${Number.MAX_SAFE_INTEGER}, got '${text}'`,
    );
  }
  return value;
};

/** Parses an integer from 1 to `max`. */
export const parseCount = (text: string, flag: string, max: number): number => {
  const value = /^\d{1,9}$/.test(text) ? Number(text) : 0;
  if (value < 1 || value > max)
    throw new ConfigError(said`${flag}: expected an integer from 1 to ${max}, got '${text}'`);
  return value;
};

export const parseShard = (text: string): Shard => {
  const match = /^(\d{1,5})\/(\d{1,5})$/.exec(text);
  const index = Number(match?.[1] ?? 0);
  const count = Number(match?.[2] ?? 0);
  if (index < 1 || index > count) {
    throw new ConfigError(said`--shard: expected I/N with I from 1 to N, such as 1/4, got '${text}'`);
  }
  return { index, count };
};

/** Parses the values of `--accept`, each of which may be a comma-separated list. */
export const parseAccepted = (values: readonly string[]): readonly OmissionName[] =>
  values
    .flatMap((names) => names.split(','))
    .map((text) => {
      const found = OMISSION_NAMES.find((name) => name === text.trim());
      if (found === undefined)
        throw new ConfigError(said`--accept: ${unknownName(said`omission`, text, OMISSION_NAMES)}`);
      return found;
    });

/** Checks the flags of `run` one by one and against each other. */
export const parseRunFlags = (flags: RunFlags): RunOptions => {
  const seeds = flags.seeds === undefined ? null : parseCount(flags.seeds, '--seeds', RUNS_MAX);
  if (seeds === null && flags.shard !== undefined) throw new ConfigError(said`--shard: requires --seeds`);
  if (seeds === null && flags.workers !== undefined && flags.why !== true)
    throw new ConfigError(said`--workers: requires --seeds or --why`);
  if (seeds === null && flags.csv !== undefined) throw new ConfigError(said`--csv: requires --seeds`);
  for (const name of ['trace', 'save', 'html', 'appLog', 'serverLogs', 'why', 'change'] as const) {
    if (seeds !== null && flags[name] !== undefined)
      throw new ConfigError(
        said`--${name.replace('L', '-l')}: applies to a single run and cannot be used with --seeds`,
      );
  }
  if (flags.why === true && flags.change !== undefined)
    throw new ConfigError(
      said`--why: cannot be used with --change; save the changed run with --save, and replay that with --why`,
    );
  const seed = flags.seed === undefined ? DEFAULT_SEED : parseSeed(flags.seed);
  if (seeds !== null && !Number.isSafeInteger(seed + seeds)) {
    throw new ConfigError(said`--seed: ${seed} is too large to be the first of ${seeds} seeds`);
  }
  const { require, accept } = flags;
  if (require === undefined && accept !== undefined) throw new ConfigError(said`--accept: requires --require`);
  return {
    gate:
      require === undefined
        ? null
        : { requirements: parseRunRequirements(require), accepted: parseAccepted(accept ?? []) },
    seed,
    seeds,
    shard: flags.shard === undefined ? { index: 1, count: 1 } : parseShard(flags.shard),
    workers: flags.workers === undefined ? availableParallelism() : parseCount(flags.workers, '--workers', WORKERS_MAX),
    isWorkersGiven: flags.workers !== undefined,
    usesStore: flags.fresh !== true && flags.verify !== true,
    verify: flags.verify === true,
    trace: flags.trace ?? null,
    appLog: flags.appLog ?? null,
    serverLogs: flags.serverLogs ?? null,
    save: flags.save ?? null,
    html: flags.html ?? null,
    csv: flags.csv ?? null,
    why: flags.why === true,
    changes: flags.change?.split(',') ?? [],
    json: flags.json === true,
    quiet: flags.quiet === true,
    verbose: flags.verbose === true,
  };
};

/** Reads a duration such as `30s`, in whole milliseconds. Returns 0 for any other text. */
export const durationMsOf = (text: string): number => Math.round(parseDuration(text) ?? 0);

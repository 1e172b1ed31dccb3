/** Validates the flags of `explore` and `shrink`. An invalid value throws a one-line `ConfigError`. */
import { availableParallelism } from 'node:os';
import { ConfigError } from '../../../engine/core/errors.ts';
import { said } from '../../../engine/core/said.ts';
import { unknownName } from '../../../sim/base/text/nearest.ts';
import { NO_ENGINE_BUGS } from '../../../sim/world/machine/serverProgram.ts';
import { OBJECTIVES, type Objective } from '../../../sim/search/explore/objectives.ts';
import { FAULTLINE } from '../../../sim/base/text/command.ts';
import type { AgainstFlags } from './againstFlags.ts';
import type { AppFlags } from './appFlags.ts';
import type { BinaryFlags } from './binaryFlags.ts';
import type { RunnerSetup } from '../../node/runner/runner.ts';
import { WORKERS_MAX, durationMsOf, parseCount, parseSeed, parseShard } from './options.ts';
import type { Shard } from '../documents/campaignDocument.ts';

/** The raw flags of `explore`, as parsed by commander. */
export interface ExploreFlags extends AppFlags, BinaryFlags, AgainstFlags {
  readonly seed?: string;
  readonly seeds?: string;
  readonly workers?: string;
  readonly budget?: string;
  readonly shard?: string;
  readonly resume?: string;
  readonly junit?: string;
  readonly github?: boolean;
  readonly json?: boolean;
  readonly quiet?: boolean;
  readonly verbose?: boolean;
  readonly objective?: string;
  readonly out?: string;
  readonly injectBug?: string;
  readonly module?: readonly string[];
  readonly property?: string;
  /** Whether to shrink failures. False with `--no-shrink`. */
  readonly shrink?: boolean;
  /** Whether to mutate the plans of interesting runs. False with `--no-mutate`. */
  readonly mutate?: boolean;
  readonly stopAtFirst?: boolean;
  readonly queue?: string;
  readonly machines?: string;
}

export interface ExploreCommandOptions {
  readonly seed: number;
  /** The total number of runs across all shards. */
  readonly seeds: number;
  readonly shard: Shard;
  readonly workers: number;
  /** The wall-time limit for searching and shrinking together, or null for no limit. */
  readonly budgetMs: number | null;
  readonly resume: string | null;
  readonly junit: string | null;
  readonly github: boolean;
  readonly json: boolean;
  readonly quiet: boolean;
  readonly verbose: boolean;
  readonly objective: Objective | null;
  readonly out: string;
  readonly planted: readonly string[];
  /** The files with custom checks and workloads. `property` is the file given with `--property`, or null. */
  readonly modules: readonly string[];
  readonly property: string | null;
  readonly shrinks: boolean;
  readonly mutates: boolean;
  /** Whether the search stops at the first failed run. */
  readonly stopsAtFirst: boolean;
  /** The address of the Redis queue that distributes runs to remote workers, or null to run locally. */
  readonly queue: string | null;
  /**
   * The value of `--machines`, which multiplies the number of runs in each round of the search. It therefore changes
   * the results even if the search runs on one machine.
   */
  readonly machines: number;
}

/** The options of a search, together with its loaded custom code. */
export interface Search extends ExploreCommandOptions, RunnerSetup {}

const SEEDS_DEFAULT = 200;
const SEEDS_MAX = 10_000_000;
const MACHINES_MAX = 1000;
const BUDGET_MS_MAX = 7 * 24 * 3_600_000;
export const OUT_DEFAULT = 'faultline-failures';

/** Parses a `--budget` such as `90s`, `5m`, `1h` or `500ms` into milliseconds. */
export const parseBudget = (text: string): number => {
  const ms = durationMsOf(text);
  if (ms < 1 || ms > BUDGET_MS_MAX)
    throw new ConfigError(
      said`--budget: expected a duration such as 500ms, 60s, 5m or 1h (one week at most), got '${text}'`,
    );
  return ms;
};

const parseObjective = (text: string): Objective => {
  const found = OBJECTIVES.find((objective) => objective === text);
  if (found === undefined)
    throw new ConfigError(said`${'--objective'}: ${unknownName(said`objective`, text, OBJECTIVES)}`);
  return found;
};

/** Parses the comma-separated bug names of `--inject-bug`. */
export const parseInjectedBugs = (text: string | undefined): readonly string[] => {
  const names = text === undefined ? [] : text.split(',').map((name) => name.trim());
  const unknown = names.find((name) => !Object.hasOwn(NO_ENGINE_BUGS, name));
  if (unknown !== undefined)
    throw new ConfigError(said`${'--inject-bug'}: ${unknownName(said`bug`, unknown, Object.keys(NO_ENGINE_BUGS))}`);
  return names;
};

export const parseExploreFlags = (flags: ExploreFlags): ExploreCommandOptions => {
  const seed = flags.seed === undefined ? 1 : parseSeed(flags.seed);
  const budgetMs = flags.budget === undefined ? null : parseBudget(flags.budget);
  const most = budgetMs === null ? SEEDS_DEFAULT : SEEDS_MAX;
  const seeds = flags.seeds === undefined ? most : parseCount(flags.seeds, '--seeds', SEEDS_MAX);
  if (!Number.isSafeInteger(seed + seeds))
    throw new ConfigError(said`--seed: ${seed} is too large to be the first of ${seeds} seeds`);
  const shard = flags.shard === undefined ? { index: 1, count: 1 } : parseShard(flags.shard);
  if (shard.index > seeds) throw new ConfigError(said`--shard: this shard is empty with only ${seeds} {0|seed|seeds}`);
  const machines = flags.machines === undefined ? 1 : parseCount(flags.machines, '--machines', MACHINES_MAX);
  if (shard.count > 1 && (flags.queue !== undefined || machines > 1))
    throw new ConfigError(
      said`--shard: cannot be used with ${flags.queue === undefined ? '--machines' : '--queue'}, because shards run independently`,
    );
  if (flags.queue !== undefined && flags.workers !== undefined)
    throw new ConfigError(
      said`--workers: cannot be used with --queue, which runs nothing locally; pass it to ${FAULTLINE} worker`,
    );
  return {
    seed,
    seeds,
    shard,
    budgetMs,
    workers: flags.workers === undefined ? availableParallelism() : parseCount(flags.workers, '--workers', WORKERS_MAX),
    resume: flags.resume ?? null,
    junit: flags.junit ?? null,
    github: flags.github === true,
    json: flags.json === true,
    quiet: flags.quiet === true,
    verbose: flags.verbose === true,
    objective: flags.objective === undefined ? null : parseObjective(flags.objective),
    out: flags.out ?? OUT_DEFAULT,
    planted: parseInjectedBugs(flags.injectBug),
    modules: flags.module ?? [],
    property: flags.property ?? null,
    shrinks: flags.shrink !== false,
    mutates: flags.mutate !== false,
    stopsAtFirst: flags.stopAtFirst === true,
    queue: flags.queue ?? null,
    machines,
  };
};

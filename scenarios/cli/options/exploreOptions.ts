/**
 * The values of the flags of `explore` and `shrink`: each is checked, and what is wrong is a `ConfigError` of one line.
 */
import { availableParallelism } from 'node:os';
import { ConfigError } from '../../../engine/core/errors.ts';
import { said } from '../../../engine/core/said.ts';
import { unknownName } from '../../../sim/text/nearest.ts';
import { NO_ENGINE_BUGS } from '../../../sim/machine/serverProgram.ts';
import { OBJECTIVES, type Objective } from '../../../sim/explore/objectives.ts';
import { FAULTLINE } from '../../../sim/text/command.ts';
import type { AgainstFlags } from './againstFlags.ts';
import type { AppFlags } from './appFlags.ts';
import type { BinaryFlags } from './binaryFlags.ts';
import type { RunWith } from '../../node/runner/runWith.ts';
import { durationMsOf, type Shard, WORKERS_MAX, parseCount, parseSeed, parseShard } from './options.ts';

/** Flags of `explore`, as commander hands them over. */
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
  readonly plant?: string;
  readonly module?: readonly string[];
  readonly property?: string;
  /** False with `--no-shrink`. */
  readonly shrink?: boolean;
  /** False with `--no-mutate`. */
  readonly mutate?: boolean;
  readonly stopAtFirst?: boolean;
  readonly queue?: string;
  readonly machines?: string;
}

export interface ExploreOptions {
  readonly seed: number;
  /** Runs of all shards together. */
  readonly seeds: number;
  readonly shard: Shard;
  readonly workers: number;
  /** Wall time for the search and for shrinking what it finds; null: no limit. */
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
  /** Files with checks and workloads of the user's own, and one with a property; null: none. */
  readonly modules: readonly string[];
  readonly property: string | null;
  readonly shrinks: boolean;
  readonly mutates: boolean;
  /** The search ends with the first run that fails. */
  readonly stopsAtFirst: boolean;
  /** The Redis by which other machines make the runs; null: they are made here. */
  readonly queue: string | null;
  /** Rounds are so many times as long. Whoever changes that makes another search, wherever it runs. */
  readonly machines: number;
}

/** The same with the modules that these files are. */
export interface Search extends ExploreOptions, RunWith {}

const SEEDS_DEFAULT = 200;
const SEEDS_MAX = 10_000_000;
const MACHINES_MAX = 1000;
const BUDGET_MS_MAX = 7 * 24 * 3_600_000;
export const OUT_DEFAULT = 'faultline-failures';

/** `90s`, `5m`, `1h`, `500ms` as milliseconds. */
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

/** Names separated by commas. */
export const parsePlanted = (text: string | undefined): readonly string[] => {
  const names = text === undefined ? [] : text.split(',').map((name) => name.trim());
  const unknown = names.find((name) => !Object.hasOwn(NO_ENGINE_BUGS, name));
  if (unknown !== undefined)
    throw new ConfigError(said`${'--inject-bug'}: ${unknownName(said`bug`, unknown, Object.keys(NO_ENGINE_BUGS))}`);
  return names;
};

export const parseExploreFlags = (flags: ExploreFlags): ExploreOptions => {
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
    planted: parsePlanted(flags.plant),
    modules: flags.module ?? [],
    property: flags.property ?? null,
    shrinks: flags.shrink !== false,
    mutates: flags.mutate !== false,
    stopsAtFirst: flags.stopAtFirst === true,
    queue: flags.queue ?? null,
    machines,
  };
};

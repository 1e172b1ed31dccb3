/** The flags of `faultline check`. */
import { availableParallelism } from 'node:os';
import { ConfigError } from '../../../engine/core/errors.ts';
import { said } from '../../../engine/core/said.ts';
import type { OmissionName } from '../../../sim/topology/topology.ts';
import { type CheckDeploymentOptions, PAIR_SEEDS_DEFAULT } from '../../check/checkDeployment.ts';
import { parseRequirements } from '../../check/requirements.ts';
import type { AppFlags } from './appFlags.ts';
import { parseBudget } from './exploreOptions.ts';
import { WORKERS_MAX, parseCount, parseSeed } from './options.ts';

export interface CheckFlags extends AppFlags {
  readonly seeds?: string;
  readonly seed?: string;
  readonly pairs?: boolean;
  readonly pairSeeds?: string;
  readonly within?: string;
  readonly budget?: string;
  readonly require?: string;
  readonly accept?: readonly string[];
  readonly place?: string;
  readonly spread?: boolean;
  readonly only?: string;
  readonly show?: string;
  readonly upgradeTo?: string;
  readonly findings?: boolean;
  readonly fix?: boolean;
  readonly workers?: string;
  readonly html?: string;
  readonly junit?: string;
  readonly save?: string;
  readonly json?: boolean;
  readonly quiet?: boolean;
  readonly verbose?: boolean;
}

export interface CheckOptions {
  /** What `checkDeployment` is asked for. */
  readonly asked: CheckDeploymentOptions & { readonly firstSeed: number };
  /** For all runs, those of findings included; null: as long as they take. */
  readonly budgetMs: number | null;
  readonly place: string | null;
  readonly workers: number;
  readonly html: string | null;
  readonly junit: string | null;
  readonly json: boolean;
  readonly quiet: boolean;
}

const SEEDS_MAX = 100_000;
const WITHIN_MS_MAX = 3_600_000;
const MS_PER: Readonly<Record<string, number>> = { s: 1000, m: 60_000 };

/** Throws `ConfigError` that names the flag. */
export const parseCheckFlags = (flags: CheckFlags): CheckOptions => {
  if (flags.require !== undefined) parseRequirements(flags.require);
  const firstSeed = flags.seed === undefined ? 1 : parseSeed(flags.seed);
  if (!Number.isSafeInteger(firstSeed + SEEDS_MAX))
    throw new ConfigError(said`--seed: ${firstSeed} is too large to be the first of a range of seeds`);
  if (flags.save !== undefined && flags.show === undefined)
    throw new ConfigError(said`--save: requires --show, because it saves a single run`);
  if (flags.upgradeTo !== undefined && flags.require !== undefined)
    throw new ConfigError(said`--require: cannot be used with --upgrade-to, because it applies to faults`);
  if (flags.fix === true && flags.findings === false)
    throw new ConfigError(said`--fix: cannot be used with --no-findings`);
  const pairSeeds =
    flags.pairSeeds === undefined
      ? flags.pairs === true
        ? PAIR_SEEDS_DEFAULT
        : null
      : parseCount(flags.pairSeeds, '--pair-seeds', SEEDS_MAX);
  return {
    asked: {
      firstSeed,
      findings: flags.findings !== false,
      fix: flags.fix === true,
      accept: (flags.accept ?? []).flatMap((names) => names.split(',').map((name) => name.trim() as OmissionName)),
      ...(flags.seeds === undefined ? {} : { seeds: parseCount(flags.seeds, '--seeds', SEEDS_MAX) }),
      ...(pairSeeds === null ? {} : { pairSeeds }),
      ...(flags.within === undefined ? {} : { withinMs: parseTime(flags.within, '--within') }),
      ...(flags.only === undefined ? {} : { only: flags.only }),
      ...(flags.require === undefined ? {} : { require: flags.require }),
    },
    budgetMs: flags.budget === undefined ? null : parseBudget(flags.budget),
    place: flags.place ?? null,
    junit: flags.junit ?? null,
    workers: flags.workers === undefined ? availableParallelism() : parseCount(flags.workers, '--workers', WORKERS_MAX),
    html: flags.html ?? null,
    json: flags.json === true,
    quiet: flags.quiet === true,
  };
};

const parseTime = (text: string, flag: string): number => {
  const match = /^(\d{1,6})(s|m)$/.exec(text);
  const ms = Number(match?.[1] ?? 0) * (MS_PER[match?.[2] ?? ''] ?? 0);
  if (ms < 1000 || ms > WITHIN_MS_MAX)
    throw new ConfigError(said`${flag}: expected a duration from 1s to 60m, such as 90s, got '${text}'`);
  return ms;
};

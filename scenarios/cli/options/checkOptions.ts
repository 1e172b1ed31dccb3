/** The flags of `faultline check`. */
import { availableParallelism } from 'node:os';
import { ConfigError } from '../../../engine/core/errors.ts';
import { said } from '../../../engine/core/said.ts';
import type { OmissionName } from '../../../sim/model/topology/topology.ts';
import type { CheckDeploymentOptions } from '../../check/checkDeployment.ts';
import { FINDING_SEVERITIES, type FindingSeverity } from '../../check/findings/finding.ts';
import { parseRequirements } from '../../check/requirements.ts';
import type { AppFlags } from './appFlags.ts';
import type { BinaryFlags } from './binaryFlags.ts';
import type { DnsFlags } from './dnsFlags.ts';
import { parseBudget } from './exploreOptions.ts';
import { WORKERS_MAX, parseCount, parseSeed, durationMsOf } from './options.ts';

export interface CheckFlags extends AppFlags, BinaryFlags, DnsFlags {
  /** The path of the configuration file, or `false` for `--no-config`. */
  readonly config?: string | false;
  readonly seeds?: string;
  readonly seed?: string;
  readonly pairs?: boolean;
  readonly pairSeeds?: string;
  readonly within?: string;
  readonly budget?: string;
  readonly require?: string;
  readonly accept?: readonly string[];
  readonly failOn?: string;
  /** The path of the baseline report, or `false` for `--no-baseline`. */
  readonly baseline?: string | false;
  readonly place?: string;
  readonly spread?: boolean;
  readonly supervised?: boolean;
  readonly group?: string;
  readonly only?: string;
  readonly show?: string;
  readonly why?: boolean;
  readonly change?: string;
  readonly upgradeTo?: string;
  readonly findings?: boolean;
  readonly finding?: string;
  readonly cache?: boolean;
  readonly headroom?: boolean;
  readonly fix?: boolean;
  readonly migrate?: boolean;
  readonly workers?: string;
  readonly fresh?: boolean;
  readonly html?: string;
  readonly appLog?: string;
  readonly serverLogs?: string;
  readonly junit?: string;
  readonly sarif?: string;
  readonly markdown?: string;
  readonly github?: boolean;
  readonly save?: string;
  readonly json?: boolean;
  readonly quiet?: boolean;
  readonly verbose?: boolean;
}

export interface CheckOptions {
  /** The options to pass to `checkDeployment`. */
  readonly asked: CheckDeploymentOptions & { readonly firstSeed: number };
  /** The time limit for all runs, including those that look for findings, or null for no limit. */
  readonly budgetMs: number | null;
  readonly place: string | null;
  /** The lowest severity of a finding that fails the check, or null if there is no such threshold. */
  readonly failOn: FindingSeverity | null;
  readonly baseline: string | null;
  readonly workers: number;
  readonly usesStore: boolean;
  readonly html: string | null;
  readonly junit: string | null;
  readonly sarif: string | null;
  readonly markdown: string | null;
  readonly github: boolean;
  readonly json: boolean;
  readonly quiet: boolean;
  readonly verbose: boolean;
}

/** The values of `--fail-on`. */
export const FAIL_ON: readonly string[] = [...FINDING_SEVERITIES, 'none'];

/** The maximum number of seeds per fault. */
export const SEEDS_MAX = 100_000;
const WITHIN_MS_MAX = 3_600_000;

/** Validates the flags of `check` and converts them to options. Throws a `ConfigError` that names the invalid flag. */
export const parseCheckFlags = (flags: CheckFlags): CheckOptions => {
  if (flags.require !== undefined) parseRequirements(flags.require);
  const firstSeed = flags.seed === undefined ? 1 : parseSeed(flags.seed);
  if (!Number.isSafeInteger(firstSeed + SEEDS_MAX))
    throw new ConfigError(said`--seed: ${firstSeed} is too large to be the first of a range of seeds`);
  if (flags.save !== undefined && flags.show === undefined)
    throw new ConfigError(said`--save: requires --show, because it saves a single run`);
  if (flags.appLog !== undefined && flags.show === undefined)
    throw new ConfigError(said`--app-log: requires --show, because it applies to a single run`);
  if (flags.serverLogs !== undefined && flags.show === undefined)
    throw new ConfigError(said`--server-logs: requires --show, because it applies to a single run`);
  if ((flags.why === true || flags.change !== undefined) && flags.show === undefined)
    throw new ConfigError(said`--why and --change require --show, because they apply to a single run`);
  if (flags.upgradeTo !== undefined && flags.require !== undefined)
    throw new ConfigError(said`--require: cannot be used with --upgrade-to, because it applies to faults`);
  if (flags.fix === true && flags.findings === false)
    throw new ConfigError(said`--fix: cannot be used with --no-findings`);
  if (flags.finding !== undefined && flags.findings === false)
    throw new ConfigError(said`--finding: cannot be used with --no-findings`);
  if (flags.migrate === true && flags.fix !== true) throw new ConfigError(said`--migrate: requires --fix`);
  checkGateFlags(flags);
  return {
    asked: {
      firstSeed,
      findings: flags.findings !== false,
      pairs: flags.pairs === true,
      headroom: flags.headroom === true,
      fix: flags.fix === true,
      migrate: flags.migrate === true,
      cache: flags.cache === true,
      ...(flags.finding === undefined ? {} : { finding: flags.finding }),
      accept: (flags.accept ?? []).flatMap((names) => names.split(',').map((name) => name.trim() as OmissionName)),
      ...(flags.seeds === undefined ? {} : { seeds: parseCount(flags.seeds, '--seeds', SEEDS_MAX) }),
      ...(flags.pairSeeds === undefined ? {} : { pairSeeds: parseCount(flags.pairSeeds, '--pair-seeds', SEEDS_MAX) }),
      ...(flags.within === undefined ? {} : { withinMs: parseTime(flags.within, '--within') }),
      ...(flags.only === undefined ? {} : { only: flags.only }),
      ...(flags.require === undefined ? {} : { require: flags.require }),
    },
    budgetMs: flags.budget === undefined ? null : parseBudget(flags.budget),
    place: flags.place ?? null,
    failOn: FINDING_SEVERITIES.find((severity) => severity === flags.failOn) ?? null,
    baseline: typeof flags.baseline === 'string' ? flags.baseline : null,
    junit: flags.junit ?? null,
    sarif: flags.sarif ?? null,
    markdown: flags.markdown ?? null,
    github: flags.github === true,
    workers: flags.workers === undefined ? availableParallelism() : parseCount(flags.workers, '--workers', WORKERS_MAX),
    usesStore: flags.fresh !== true,
    html: flags.html ?? null,
    json: flags.json === true,
    quiet: flags.quiet === true,
    verbose: flags.verbose === true,
  };
};

/**
 * Rejects CI flags such as `--fail-on` and `--baseline` if they are invalid or would have no effect. Silently ignoring
 * such a flag would let the CI job always pass.
 */
const checkGateFlags = (flags: CheckFlags): void => {
  const { failOn, baseline, sarif, markdown, github, headroom, finding, show, upgradeTo } = flags;
  if (failOn !== undefined && !FAIL_ON.includes(failOn))
    throw new ConfigError(said`--fail-on: expected one of ${FAIL_ON.join(', ')}, got '${failOn}'`);
  const given = {
    'fail-on': failOn === 'none' ? undefined : failOn,
    baseline,
    sarif,
    markdown,
    github,
    headroom,
    finding,
  };
  const [name] = Object.entries(given).find(([, value]) => value !== undefined && value !== false) ?? [];
  if (name !== undefined && (show !== undefined || upgradeTo !== undefined))
    throw new ConfigError(
      said`--${name}: cannot be used with ${show === undefined ? '--upgrade-to' : '--show'}, because it applies to the table of faults`,
    );
};

/** Parses the duration of a fault into milliseconds. Throws a `ConfigError` that names `flag`. */
export const parseTime = (text: string, flag: string): number => {
  const ms = durationMsOf(text);
  if (ms < 1000 || ms > WITHIN_MS_MAX)
    throw new ConfigError(said`${flag}: expected a duration from 1s to 60m, such as 90s, got '${text}'`);
  return ms;
};

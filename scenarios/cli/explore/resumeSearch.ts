/**
 * Decides how each search of `explore` starts: from scratch, or from its saved state in the `--resume` file.
 *
 *   saved state                          the search
 *   has the same scenario and flags      resumes
 *   has the same files and flags         resumes with the scenario stored in the state
 *   stores no scenario (version 1)       resumes with the current scenario and a warning, if its seeds and plans fit
 *   anything else                        is rejected
 *
 * Invariant: a resumed search keeps all its counts, seeds and failures, and its recorded rules (`RunRules`).
 */
import { existsSync } from 'node:fs';
import { ConfigError, ScenarioError } from '../../../engine/core/errors.ts';
import { said } from '../../../engine/core/said.ts';
import { type CampaignSetup, ROUND_RUNS } from '../../../sim/search/explore/campaign.ts';
import { readCampaignFile } from '../../../sim/stored/campaignFile.ts';
import {
  NEW_CAMPAIGN,
  type SavedCampaign,
  type SearchSources,
  setupDigest,
} from '../../../sim/search/explore/campaignState.ts';
import { matchesSetup } from '../../../sim/stored/campaignFile.ts';
import { scenarioOf } from '../../../sim/search/explore/candidate.ts';
import { overlapsOf } from '../../../sim/fault/holds.ts';
import { readingFile } from '../../../sim/base/schema/problems.ts';
import { timersOf } from '../../../sim/world/machine/timers.ts';
import { type SavedRun, saveRun } from '../../index.ts';
import { readTextFile } from '../../node/io/files.ts';
import { escapeControls, translate } from '../../node/io/language.ts';
import { parseJson } from '../../node/io/parseJson.ts';
import { baseHashes } from '../../node/runner/customCodeHashes.ts';
import { appFlags } from '../../node/replay/savedModules.ts';
import { type DeploymentFlags, choiceOf } from '../options/deploymentFlags.ts';
import type { Search } from '../options/exploreOptions.ts';
import { type Input, checkInput } from '../options/inputs.ts';
import { sizeChoiceOf } from '../options/sizeFlags.ts';
import { changedSource, sourcesOf } from './searchSources.ts';
import { readRunInOrder } from './shardPart.ts';
import { binaryFlags } from '../../node/binary/binaries.ts';
import { withRules } from '../../../sim/fault/runRules.ts';
import { upgradeRun } from '../../../sim/stored/upgradeRun.ts';
import type { PlanGenerator } from '../../../sim/model/scenario.ts';

/** The starting point of a new or resumed search. */
export interface SearchStart {
  readonly input: Input;
  readonly setup: CampaignSetup;
  /** The search's entry in the state file. */
  readonly saved: SavedCampaign;
}

const setupOf = (
  scenario: Input['scenario'],
  { seed, shard, objective, mutates, machines }: Search,
): CampaignSetup => ({
  scenario,
  firstSeed: seed,
  shard: shard.index - 1,
  shards: shard.count,
  objective,
  mutates,
  ...(machines === 1 ? {} : { roundRuns: ROUND_RUNS * machines }),
});

/**
 * Returns the options that affect a search's results but are not in `CampaignSetup`. They go into the digest by which
 * `--resume` recognises the same search.
 */
const decisiveFlags = ({
  planted,
  modules,
  property,
  own: { apps = [], binaries, base },
}: Search): readonly string[] => [
  ...planted,
  ...modules,
  ...(property === null ? [] : [`property ${property}`]),
  // The digests in saved states spell `--mocks` this way.
  ...appFlags(apps).map((flag) => flag.replace(/^--mocks /, '--stand-ins ')),
  ...binaryFlags(binaries).map(({ flag, hash }) => `${flag} ${hash}`),
  ...baseHashes(base).map(({ hash }) => hash),
];

/** Lists all flags that affect a search. Saved states store a hash of the list, so existing items must not change. */
const allFlags = (search: Search, flags: DeploymentFlags): readonly unknown[] => {
  const { seed, shard, objective, mutates, machines } = search;
  const { chart, as, data, writeRate, keys, speeds } = flags;
  const info = (sizeChoiceOf(flags).info ?? []).map(({ text }) => text);
  return [
    [seed, shard.index, shard.count, objective, mutates, machines],
    decisiveFlags(search),
    [chart, as, data, writeRate, keys, speeds, info],
  ];
};

const startOf = (
  input: Input,
  search: Search,
  sources: SearchSources,
  progress: Pick<SavedCampaign, 'state' | 'begun' | 'unverifiedRuns'>,
): SearchStart => {
  const { scenario } = input;
  const setup = setupOf(scenario, search);
  const digest = setupDigest(setup, decisiveFlags(search));
  const run = saveRun(scenario, search.seed, '');
  return { input, setup, saved: { scenario: scenario.name, digest, sources, run, ...progress } };
};

const warn = (line: string): void => void process.stderr.write(`faultline: ${escapeControls(line)}\n`);

/**
 * Returns the starting point of each search. `flags` are those that the inputs were loaded with. Rejects with
 * `ScenarioError` or `ConfigError` if the state file is invalid or belongs to another search.
 */
export const searchStarts = async (
  inputs: readonly Input[],
  search: Search,
  flags: DeploymentFlags,
): Promise<readonly SearchStart[]> => {
  const { resume: file } = search;
  const campaigns =
    file !== null && existsSync(file) ? readCampaignFile(parseJson(readTextFile(file), file), file).campaigns : null;
  const starts: SearchStart[] = [];
  for (const input of inputs) {
    const sources = sourcesOf(input, allFlags(search, flags), choiceOf(flags).variables ?? {});
    starts.push(
      file === null || campaigns === null
        ? startOf(input, search, sources, { state: NEW_CAMPAIGN })
        : await resumeSearch(input, search, sources, file, campaigns),
    );
  }
  return starts;
};

const resumeSearch = async (
  given: Input,
  search: Search,
  sources: SearchSources,
  file: string,
  campaigns: readonly SavedCampaign[],
): Promise<SearchStart> => {
  const { name } = given.scenario;
  const place = campaigns.findIndex(({ scenario }) => scenario === name);
  const saved = campaigns[place];
  if (saved === undefined) {
    const known = campaigns.map(({ scenario }) => scenario).join(', ');
    throw new ConfigError(said`--resume: ${file} was saved for ${known === '' ? '(none)' : known}, not for ${name}`);
  }
  const { scenario: _name, digest, sources: before, run, ...progress } = saved;
  const { timers, overlaps, scenario: stored } = (run ?? {}) as Partial<SavedRun>;
  // A version that the files name is one of the search's inputs, so a change of it must be noticed.
  const generator = [given.scenario.plan, stored?.plan]
    .map((plan) => (plan as PlanGenerator | undefined)?.generatorVersion)
    .find((version) => version !== undefined);
  const scenario = withRules(given.scenario, upgradeRun({ timers, overlaps, generator }));
  const isSame =
    timersOf(scenario) === timersOf(given.scenario) &&
    overlapsOf(scenario) === overlapsOf(given.scenario) &&
    scenario.plan === given.scenario.plan;
  const input = isSame ? given : { ...given, scenario, isStored: true };
  const setup = setupOf(input.scenario, search);
  let start = startOf(input, search, sources, progress);
  if (!matchesSetup(digest, setup, decisiveFlags(search))) {
    if (before === undefined) {
      await checkUnverified(input, setup, saved, file);
      const runs = saved.state.runs + (saved.begun ?? []).filter((result) => result !== null).length;
      start = startOf(input, search, sources, { ...progress, unverifiedRuns: runs });
    } else {
      checkSources(before, sources, file, name);
      const stored = readingFile(file, () => readRunInOrder(run, `campaigns[${place}].run`));
      start = startOf(await withStored(input, stored.scenario, file), search, sources, progress);
      warn(
        translate`--resume: this build reads ${input.argument} differently; continuing with the scenario stored in ${file}`,
      );
    }
  }
  const { unverifiedRuns = 0 } = start.saved;
  if (unverifiedRuns > 0)
    warn(
      translate`--resume: an earlier release made ${unverifiedRuns} {0|run|runs} in ${file}, with a deployment and flags that could not be verified; the results are kept, but may not replay`,
    );
  return start;
};

const differentSearchError = (file: string, name: string): ConfigError =>
  new ConfigError(
    said`--resume: ${file} was saved by a different search of ${name}: --seed, --shard, --machines, --objective, --no-mutate, --inject-bug, --module, --property, --app, --binary, --against, --chart, --as or the size has changed`,
  );

const checkSources = (before: SearchSources, now: SearchSources, file: string, name: string): void => {
  if (before.flags !== now.flags) throw differentSearchError(file, name);
  const changed = changedSource(before, now);
  if (changed !== null)
    throw new ConfigError(said`--resume: ${file} was saved by a different search of ${name}: ${changed} has changed`);
};

/**
 * Replaces the input's scenario with the stored one. Applications need the real passwords, which are never saved, so
 * those come from the current import.
 */
const withStored = async (input: Input, stored: Input['scenario'], file: string): Promise<Input> => {
  const { redacted } = input.scenario.topology;
  const scenario = redacted === undefined ? stored : { ...stored, topology: { ...stored.topology, redacted } };
  await checkInput({ ...input, scenario, argument: file });
  return { ...input, scenario, isStored: true };
};

/**
 * Validates a saved state that stores no scenario: its seeds must belong to this search, and its plans must be
 * runnable.
 */
const checkUnverified = async (
  input: Input,
  { scenario, firstSeed, shard, shards }: CampaignSetup,
  { state: { best, firsts, groups, fresh } }: SavedCampaign,
  file: string,
): Promise<void> => {
  const runs = [
    ...Object.values(best).flat(),
    ...firsts,
    ...groups.flatMap((group) => [...group.runs, group.smallest]),
  ];
  const ordinals = runs.map(({ seed }) => (seed - firstSeed - shard) / shards);
  if (ordinals.some((ordinal) => !Number.isInteger(ordinal) || ordinal < 0 || ordinal >= fresh))
    throw differentSearchError(file, scenario.name);
  for (const run of new Map(runs.map((one) => [JSON.stringify(one.plan), one])).values()) {
    try {
      await checkInput({ ...input, scenario: scenarioOf(scenario, run) });
    } catch (error) {
      if (!(error instanceof ScenarioError)) throw error;
      throw new ConfigError(said`--resume: ${file} has a plan for a different deployment: ${error.said}`);
    }
  }
};

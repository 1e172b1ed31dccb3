/**
 * `faultline merge`: combines the reports of a search that was split with `--shard` into the report of an unsplit
 * search. It runs simulations only to shrink a failing run that the merged report shows but that no shard has shrunk.
 */
import { ConfigError, ScenarioError } from '../../../engine/core/errors.ts';
import { said } from '../../../engine/core/said.ts';
import { type FailureGroup, sameGroup } from '../../../sim/search/explore/campaignState.ts';
import { mergeCampaigns } from '../../../sim/search/explore/mergeCampaigns.ts';
import { appsOf, deploymentIn } from '../options/appFlags.ts';
import { Budget } from '../../node/io/budget.ts';
import { type ExploreFlags, type Search, parseExploreFlags } from '../options/exploreOptions.ts';
import { printExplored } from './exploreOutput.ts';
import type { FinishedCampaign } from './exploreRun.ts';
import { mergeRuns } from './mergeRuns.ts';
import { Outputs, checkOutput, checkOutputDirectory } from '../../node/io/outputs.ts';
import {
  type CustomCodeHash,
  appSettingsHashes,
  customCodeHashes,
  differentBinaries,
} from '../../node/runner/customCodeHashes.ts';
import { resolveCustomModules } from '../../node/runner/loadCustomModules.ts';
import { ExploreProgress } from '../output/progress.ts';
import { hasRuns } from '../run/runsPart.ts';
import { readShardPart } from './shardPart.ts';
import type { ShardPart } from '../documents/exploreDocument.ts';
import { type LoadedShard, shardDocuments, shardsOf } from '../run/shardReports.ts';
import { shrinkGroups } from './shrinkGroups.ts';
import type { Topology } from '../../../sim/model/topology/topology.ts';
import { withSecretNames } from '../../node/runtime/secrets.ts';
import { loadInput } from '../options/inputs.ts';
import type { ShrunkFailure } from '../../node/runner/exploreJob.ts';
import { seedPool } from '../../node/runner/seedPool.ts';
import { baseOf } from '../options/againstFlags.ts';
import { binariesOf } from '../options/binaryFlags.ts';

export type MergeFlags = Pick<
  ExploreFlags,
  | 'json'
  | 'junit'
  | 'github'
  | 'quiet'
  | 'verbose'
  | 'out'
  | 'workers'
  | 'module'
  | 'property'
  | 'app'
  | 'instances'
  | 'env'
  | 'mocks'
  | 'addOn'
  | 'binary'
  | 'binaryModule'
  | 'against'
  | 'againstModule'
>;

type Shards = readonly LoadedShard<ShardPart>[];

export const mergeCommand = async (files: readonly string[], flags: MergeFlags): Promise<number> => {
  const options = parseExploreFlags(flags);
  checkOutput('--junit', options.junit);
  checkOutputDirectory('--out', options.out);
  const documents = shardDocuments(files);
  const isOfRun = documents.map(([first]) => hasRuns(first?.shard));
  if (isOfRun.includes(true)) {
    const other = isOfRun.indexOf(false);
    if (other >= 0)
      throw new ConfigError(
        said`${files[other] ?? ''}: is an explore report, but ${files[isOfRun.indexOf(true)] ?? ''} is a run report`,
      );
    if ((flags.against ?? flags.againstModule) !== undefined)
      throw new ConfigError(said`--against: applies only to the reports of explore`);
    return mergeRuns(documents, options);
  }
  const searches = shardsOf(documents, readShardPart);
  const first = searches[0]?.[0] as LoadedShard<ShardPart>;
  const apps = await appsOf(flags, () => deploymentIn([first.target]));
  const own = {
    ...(await resolveCustomModules(options.modules, options.property)),
    ...binariesOf(flags),
    ...baseOf(flags),
    apps: apps.length === 0 ? apps : withSecretNames(apps, deployedAt(first.target)),
  };
  checkCustomCode(first, [...customCodeHashes(own), ...appSettingsHashes(own)]);
  const search: Search = { ...options, own, planted: first.run.planted ?? [] };
  return printExplored(await mergeAll(searches, search), search, new Outputs(), null);
};

/** Loads the searched deployment if its file is available, to find out which variables hold its passwords. */
const deployedAt = (target: string): readonly Topology[] => {
  try {
    return [loadInput(target).scenario.topology];
  } catch (error) {
    if (error instanceof ScenarioError || error instanceof ConfigError) return [];
    throw error;
  }
};

/** Checks that `merge` was given the same custom code as the search. A report file never causes code to be loaded. */
const checkCustomCode = ({ file, own }: LoadedShard<ShardPart>, given: readonly CustomCodeHash[]): void => {
  const hashes = (code: readonly CustomCodeHash[]): string => code.map(({ hash }) => hash).join();
  if (hashes(own) === hashes(given)) return;
  const binaries = differentBinaries(own, given);
  if (binaries !== null)
    throw new ConfigError(said`merge: ${file} was created with ${binaries[0]}, but this command has ${binaries[1]}`);
  const flags = own
    .map(({ flag }) => flag)
    .filter((flag) => flag !== '')
    .join(' ');
  throw new ConfigError(
    own.length === 0
      ? said`merge: ${file} was created without custom code; remove ${given.map(({ flag }) => flag).join(' ')}`
      : given.length === 0
        ? said`merge: ${file} was created with custom code, which is never loaded automatically; add ${flags}`
        : said`merge: ${file} was created with ${flags}, which differs from the code specified here`,
  );
};

const mergeAll = async (searches: readonly Shards[], search: Search): Promise<readonly FinishedCampaign[]> => {
  const scenarios = searches.map(([first]) => (first as ShardPart).run.scenario);
  const pool = seedPool<'explore'>({ scenarios, planted: search.planted, own: search.own }, search.workers);
  const progress = new ExploreProgress(search.quiet);
  try {
    const explored: FinishedCampaign[] = [];
    for (const [place, shards] of searches.entries()) {
      const {
        run: { scenario },
        target,
        shrinks,
      } = shards[0] as ShardPart;
      const state = mergeCampaigns(shards.map((shard) => shard.state));
      const failures = await shrinkGroups(state, shrinks, {
        pool,
        place,
        budget: new Budget(null),
        progress,
        known: (group) => shrunkIn(shards, group),
      });
      const isStored = shards.some((shard) => shard.isStored === true);
      explored.push({
        input: { scenario, argument: target, seed: null, planted: [], failure: null, own: search.own, isStored },
        setup: null,
        state,
        failures,
      });
    }
    return explored;
  } finally {
    await pool.close();
  }
};

/**
 * Finds the shard that has already shrunk `group.smallest`, the smallest run with this failure, and returns its result.
 * Returns null if no shard shrank that run.
 */
const shrunkIn = (shards: Shards, group: FailureGroup): ShrunkFailure | null => {
  for (const { state, shrunk } of shards) {
    const index = state.groups.findIndex(
      (candidate) => sameGroup(candidate, group) && candidate.smallest.seed === group.smallest.seed,
    );
    const found = shrunk[index] ?? null;
    if (found !== null) return found;
  }
  return null;
};

/**
 * What the report of a shard of `explore` tells `faultline merge`: which part of which search it is, and what it knows of its runs.
 *
 * Always holds: it loads no code. A report may come from anybody, so it is read as saved runs and states of searches are.
 */
import { ScenarioError } from '../../../engine/core/errors.ts';
import { said } from '../../../engine/core/said.ts';
import { type CampaignState, checkClass, readState, setupDigest } from '../../../sim/explore/campaignState.ts';
import type { CampaignSetup } from '../../../sim/explore/campaign.ts';
import type { ExpandedScenario } from '../../../sim/scenario.ts';
import { checkText, readInteger, readList, readObject, readRecord, readText, valueOf } from '../../../sim/schema/fields.ts';
import { type SavedRun, readSavedRun, saveRun } from '../../index.ts';
import { buildName } from '../../node/io/buildName.ts';
import type { Search } from '../options/exploreOptions.ts';
import type { Explored } from './exploreRun.ts';
import { type OwnCode, ownCode, settingsOf } from '../../node/runner/ownCode.ts';
import type { ShardHead } from '../run/shardReports.ts';
import type { ShrunkFailure } from '../../node/runner/exploreJob.ts';

export interface ShardPart extends ShardHead {
  /** What was searched, as it was named. */
  readonly target: string;
  readonly own: readonly OwnCode[];
  readonly shrinks: boolean;
  /** The scenario, as saved runs have it. */
  readonly run: SavedRun;
  /** Without what only the search itself needs. */
  readonly state: CampaignState;
  /** By group of failures. */
  readonly shrunk: readonly (ShrunkFailure | null)[];
}

const FIELDS: readonly string[] = ['index', 'count', 'build', 'seed', 'seeds', 'search', 'target', 'own', 'shrinks', 'run', 'state', 'shrunk'];
const SHARDS_MAX = 99_999;
const OWN_MAX = 1000;

export const shardPart = ({ input, state, failures }: Explored, setup: CampaignSetup, { shard, seed, seeds, planted, own, shrinks }: Search): ShardPart => {
  const code = [...ownCode(own), ...settingsOf(own)];
  const { loss, outage } = state.best;
  return {
    ...shard, build: buildName(), seed, seeds, search: setupDigest({ ...setup, shard: 0 }, [...planted, String(shrinks), ...code.map(({ hash }) => hash)]),
    target: input.argument, own: code, shrinks, run: saveRun(setup.scenario, seed, '', { planted }),
    state: { ...state, best: { loss: loss.slice(0, 1), outage: outage.slice(0, 1), rare: [] } }, shrunk: failures.map(({ shrunk }) => shrunk),
  };
};

/** Takes the field `shard` of a report. Throws a `ScenarioError` of one line that names the file. */
export const readShardPart = (value: unknown, origin: string): ShardPart => {
  try {
    return read(value);
  } catch (error) {
    if (error instanceof ScenarioError) throw new ScenarioError(said`${origin}: ${error.said}`);
    throw error;
  }
};

const read = (value: unknown): ShardPart => {
  const fields = readObject(value, 'shard', FIELDS);
  const count = readInteger(fields, 'count', 2, SHARDS_MAX);
  const state = readState(valueOf(fields, 'state'), 'shard.state');
  return {
    count, index: readInteger(fields, 'index', 1, count), build: readText(fields, 'build'), search: readText(fields, 'search'), target: readText(fields, 'target'),
    seed: readInteger(fields, 'seed', 0, Number.MAX_SAFE_INTEGER), seeds: readInteger(fields, 'seeds', 1, Number.MAX_SAFE_INTEGER), shrinks: valueOf(fields, 'shrinks') === true,
    own: readList(fields, 'own', OWN_MAX, (item, path) => {
      const { values } = readRecord(item, path);
      return { flag: checkText(values['flag'], `${path}.flag`), hash: checkText(values['hash'], `${path}.hash`) };
    }),
    run: inOrderOf(valueOf(fields, 'run'), readSavedRun(valueOf(fields, 'run'), 'shard.run')), state,
    shrunk: readList(fields, 'shrunk', state.groups.length, (item, path) => (item === null ? null : readShrunk(item, path))),
  };
};

const A_SHRUNK = { seed: 0, traceHash: '', detail: '', runs: 0, steps: [], consequences: [], scenario: { plan: [] } };

const readShrunk = (value: unknown, path: string): ShrunkFailure => {
  checkClass(value, A_SHRUNK, path);
  const shrunk = value as ShrunkFailure;
  const { scenario } = readSavedRun(saveRun(shrunk.scenario, shrunk.seed, shrunk.traceHash), path);
  return { ...shrunk, scenario: inOrderOf(shrunk.scenario, scenario as ExpandedScenario) };
};

/** What was read has its fields where the file has them, so that files which are made of it are the shard's own, to the byte. */
const inOrderOf = <Value>(given: unknown, value: Value): Value => {
  if (typeof value !== 'object' || value === null || typeof given !== 'object' || given === null) return value;
  const fieldOf = (name: string): unknown => (given as Readonly<Record<string, unknown>>)[name];
  if (Array.isArray(value)) return value.map((item: unknown, index) => inOrderOf(fieldOf(String(index)), item)) as Value;
  const names = [...new Set([...Object.keys(given), ...Object.keys(value)])].filter((name) => Object.hasOwn(value, name));
  return Object.fromEntries(names.map((name) => [name, inOrderOf(fieldOf(name), (value as Readonly<Record<string, unknown>>)[name])])) as Value;
};

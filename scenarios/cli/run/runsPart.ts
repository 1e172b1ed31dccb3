/** What the report of a shard of `run --seeds` tells `faultline merge`: all its runs. */
import { createHash } from 'node:crypto';
import { ScenarioError } from '../../../engine/core/errors.ts';
import { said } from '../../../engine/core/said.ts';
import { checkLike } from '../../../sim/explore/campaignState.ts';
import { readInteger, readList, readObject, readRecord, readText } from '../../../sim/schema/fields.ts';
import { buildName } from '../../node/io/buildName.ts';
import type { CampaignSetup } from './campaign.ts';
import type { RunOptions } from '../options/options.ts';
import { ownCode, settingsOf } from '../../node/runner/ownCode.ts';
import type { ShardHead } from './shardReports.ts';
import type { CampaignRun } from '../../node/runner/campaignRun.ts';

export interface ShardRun extends CampaignRun {
  /** The line that runs it again, where it failed. */
  readonly replay?: string;
}

export interface RunsPart extends ShardHead {
  readonly wallMs: number;
  readonly runs: readonly ShardRun[];
}

const RUNS_MAX = 10_000_000;
const DIGITS = 16;

export const runsPart = (
  { scenario, planted, own, verify }: CampaignSetup, runs: readonly CampaignRun[], wallMs: number,
  { shard, seed, seeds }: RunOptions, replay: (seed: number) => string,
): RunsPart => ({
  ...shard, wallMs, build: buildName(), seed, seeds: seeds ?? 1,
  search: createHash('sha256').update(JSON.stringify([scenario, planted, verify, [...ownCode(own), ...settingsOf(own)].map(({ hash }) => hash)])).digest('hex').slice(0, DIGITS),
  runs: runs.map((run) => (run.ok ? run : { ...run, replay: replay(run.seed) })),
});

/** True for such a part, false for one of `explore`. */
export const hasRuns = (shard: unknown): boolean => typeof shard === 'object' && shard !== null && 'runs' in shard;

/** Throws a `ScenarioError` of one line that names the file. */
export const readRunsPart = (value: unknown, origin: string): RunsPart => {
  try {
    const fields = readObject(value, 'shard', ['index', 'count', 'build', 'seed', 'seeds', 'search', 'wallMs', 'runs']);
    const count = readInteger(fields, 'count', 2, RUNS_MAX);
    return {
      count, index: readInteger(fields, 'index', 1, count), build: readText(fields, 'build'), search: readText(fields, 'search'),
      seed: readInteger(fields, 'seed', 0, Number.MAX_SAFE_INTEGER), seeds: readInteger(fields, 'seeds', 1, RUNS_MAX),
      wallMs: readInteger(fields, 'wallMs', 0, Number.MAX_SAFE_INTEGER), runs: readList(fields, 'runs', RUNS_MAX, readRun),
    };
  } catch (error) {
    if (error instanceof ScenarioError) throw new ScenarioError(said`${origin}: ${error.said}`);
    throw error;
  }
};

const readRun = (value: unknown, path: string): ShardRun => {
  checkLike(value, { seed: 0, figures: {}, violated: [], traceHash: '', failures: [], excuses: [] }, path);
  const { values } = readRecord(value, path);
  if (typeof values['ok'] !== 'boolean' || typeof values['virtualMs'] !== 'number') throw new ScenarioError(said`${path}: is no run`);
  return value as ShardRun;
};

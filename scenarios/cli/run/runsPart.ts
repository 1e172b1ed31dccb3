/** The `shard` field of a `run --seeds` report, which passes all the shard's runs to `faultline merge`. */
import { createHash } from 'node:crypto';
import { buildName } from '../../node/io/buildName.ts';
import type { CampaignSetup } from './campaign.ts';
import type { RunOptions } from '../options/options.ts';
import { appSettingsHashes, customCodeHashes } from '../../node/runner/customCodeHashes.ts';
import { readShard } from './shardReports.ts';
import type { CampaignRun } from '../../node/runner/campaignRun.ts';
import { count, like, listOf } from '../../../sim/base/schema/stored.ts';
import { readingFile } from '../../../sim/base/schema/problems.ts';
import { flag, number } from '../../../sim/base/schema/parameters.ts';
import type { RunsPart } from '../documents/campaignDocument.ts';

const RUNS_MAX = 10_000_000;
const DIGITS = 16;

export const runsPart = (
  { scenario, planted, own, verify }: CampaignSetup,
  runs: readonly CampaignRun[],
  wallMs: number,
  { shard, seed, seeds }: RunOptions,
  replay: (seed: number) => string,
): RunsPart => ({
  ...shard,
  wallMs,
  build: buildName(),
  seed,
  seeds: seeds ?? 1,
  search: createHash('sha256')
    .update(
      JSON.stringify([
        scenario,
        planted,
        verify,
        [...customCodeHashes(own), ...appSettingsHashes(own)].map(({ hash }) => hash),
      ]),
    )
    .digest('hex')
    .slice(0, DIGITS),
  runs: runs.map((run) => (run.ok ? run : { ...run, replay: replay(run.seed) })),
});

/** Whether a report's `shard` field comes from `run --seeds` rather than from `explore`. */
export const hasRuns = (shard: unknown): boolean => typeof shard === 'object' && shard !== null && 'runs' in shard;

const RUN = like(
  { seed: 0, figures: {}, violated: [], traceHash: '', failures: [], excuses: [] },
  { ok: flag(''), virtualMs: number('ms', '', { max: Infinity }) },
);

/** Validates the `shard` field of a `run --seeds` report. Throws a `ScenarioError` that names the file. */
export const readRunsPart = (value: unknown, origin: string): RunsPart =>
  readingFile(origin, () =>
    readShard(value, { seeds: count(1, RUNS_MAX), wallMs: count(), runs: listOf(RUN, RUNS_MAX) }),
  );

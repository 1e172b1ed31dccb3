/** `faultline merge` for shards of `run --seeds`: sorts all runs by seed and combines them into one report. */
import { ConfigError } from '../../../engine/core/errors.ts';
import { said } from '../../../engine/core/said.ts';
import { printCampaign } from '../run/campaignOutput.ts';
import { campaignReport } from '../run/campaignReport.ts';
import type { CampaignReport } from '../documents/campaignDocument.ts';
import type { ExploreCommandOptions } from '../options/exploreOptions.ts';
import { readRunsPart } from '../run/runsPart.ts';
import { type ShardDocument, shardsOf } from '../run/shardReports.ts';

/** Merges the shards' runs, prints the report and returns the exit status. */
export const mergeRuns = (
  documents: readonly (readonly ShardDocument[])[],
  { json, quiet, verbose, junit, github }: ExploreCommandOptions,
): number => {
  if (junit !== null || github)
    throw new ConfigError(said`merge: ${junit === null ? '--github' : '--junit'} applies only to explore reports`);
  const reports: CampaignReport[] = [];
  for (const [place, shards] of shardsOf(documents, readRunsPart).entries()) {
    const runs = shards.flatMap((shard) => shard.runs).sort((left, right) => left.seed - right.seed);
    // The shards ran in parallel, so the wall time is that of the slowest.
    const report = campaignReport(shards[0]?.scenario ?? '', runs, Math.max(...shards.map(({ wallMs }) => wallMs)));
    reports.push(report);
    if (json) continue;
    if (place > 0) process.stdout.write('\n');
    printCampaign(report, runs, { quiet, verbose }, (seed) => runs.find((run) => run.seed === seed)?.replay ?? '');
  }
  if (json) process.stdout.write(`${JSON.stringify(reports.length === 1 ? reports[0] : reports, null, 2)}\n`);
  return reports.every(({ ok }) => ok) ? 0 : 1;
};

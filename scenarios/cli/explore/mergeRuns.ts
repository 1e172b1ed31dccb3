/** `faultline merge` of shards of `run --seeds`: all runs in the order of their seeds, and one report of them. */
import { ConfigError } from '../../../engine/core/errors.ts';
import { said } from '../../../engine/core/said.ts';
import { printCampaign } from '../run/campaignOutput.ts';
import { type CampaignReport, campaignReport } from '../run/campaignReport.ts';
import type { ExploreOptions } from '../options/exploreOptions.ts';
import { readRunsPart } from '../run/runsPart.ts';
import { type ShardDocument, shardsOf } from '../run/shardReports.ts';

/** Answers with the exit status. */
export const mergeRuns = (
  documents: readonly (readonly ShardDocument[])[],
  { json, quiet, verbose, junit, github }: ExploreOptions,
): number => {
  if (junit !== null || github)
    throw new ConfigError(said`merge: ${junit === null ? '--github' : '--junit'} applies only to explore reports`);
  const reports: CampaignReport[] = [];
  for (const [place, shards] of shardsOf(documents, readRunsPart).entries()) {
    const runs = shards.flatMap((shard) => shard.runs).sort((left, right) => left.seed - right.seed);
    // Side by side they took as long as the slowest.
    const report = campaignReport(shards[0]?.scenario ?? '', runs, Math.max(...shards.map(({ wallMs }) => wallMs)));
    reports.push(report);
    if (json) continue;
    if (place > 0) process.stdout.write('\n');
    printCampaign(report, runs, { quiet, verbose }, (seed) => runs.find((run) => run.seed === seed)?.replay ?? '');
  }
  if (json) process.stdout.write(`${JSON.stringify(reports.length === 1 ? reports[0] : reports, null, 2)}\n`);
  return reports.every(({ ok }) => ok) ? 0 : 1;
};

/** Prints the result of `run --seeds`, whether it ran locally or was merged from shards. */
import { campaignHarm, campaignText } from './campaignReport.ts';
import type { CampaignReport } from '../documents/campaignDocument.ts';
import { translate } from '../../node/io/language.ts';
import { neverTrueText } from '../output/neverTrueText.ts';
import { plural, styleFor } from '../../node/io/tables.ts';
import type { CampaignRun } from '../../node/runner/campaignRun.ts';

/** Prints the report of a campaign. `replay` returns the command that reruns a seed. */
export const printCampaign = (
  report: CampaignReport,
  runs: readonly CampaignRun[],
  { quiet, verbose }: Record<'quiet' | 'verbose', boolean>,
  replay: (seed: number) => string,
): void => {
  const lines = !quiet
    ? [campaignText(styleFor(process.stdout), report, runs, replay, verbose)]
    : [
        [
          report.ok ? translate`ok` : translate`FAILED`,
          report.scenario,
          plural(report.runs, 'seed'),
          ...campaignHarm(report),
        ].join('  '),
        ...report.failed.map((seed) => translate`reproduce: ${replay(seed)}`),
        ...neverTrueText(report.runs, report.neverTrue),
      ];
  process.stdout.write(`${lines.join('\n')}\n`);
};

/** Prints the results of a search and writes its output files. Used by `explore` and `merge`. */
import { githubLines, junitText } from '../output/ciReports.ts';
import type { Search } from '../options/exploreOptions.ts';
import { exploreReport } from './exploreReport.ts';
import type { ExploreReport } from '../documents/exploreDocument.ts';
import type { FinishedCampaign } from './exploreRun.ts';
import { comparisonText, exploreText } from './exploreText.ts';
import { localize, translate } from '../../node/io/language.ts';
import { neverTrueText } from '../output/neverTrueText.ts';
import type { Outputs } from '../../node/io/outputs.ts';
import { styleFor } from '../../node/io/tables.ts';
import { print } from '../output/terminal.ts';

/** The number of runs that this process executed, and their wall time. Runs from before a `--resume` are excluded. */
export interface SearchThroughput {
  readonly wallMs: number;
  readonly runs: number;
}

/**
 * Prints the search reports and returns the exit status. `pace` is null for `merge`, which reports runs that other
 * processes executed.
 */
export const printExplored = async (
  explored: readonly FinishedCampaign[],
  options: Search,
  outputs: Outputs,
  pace: SearchThroughput | null,
): Promise<number> => {
  const reports: ExploreReport[] = [];
  for (const campaign of explored) reports.push(await exploreReport(campaign, options, outputs));
  if (options.junit !== null) outputs.write(options.junit, () => junitText(reports).trimEnd());
  if (options.json) print(JSON.stringify(reports.length === 1 ? reports[0] : reports, null, 2));
  else if (options.quiet) {
    for (const { scenario, ok, runs, failedRuns, failed, neverTrue, alreadyInBase = [] } of reports) {
      print(
        ok
          ? `${translate`ok`}  ${scenario}  ${translate`${runs} {0|run|runs}`}`
          : `${translate`FAILED`}  ${scenario}  ${translate`${runs} {0|run|runs}, ${failedRuns} failed`}`,
      );
      neverTrueText(runs, neverTrue).forEach(print);
      for (const { detail, detailPhrase, comparison, seed, replay } of failed) {
        const what = [
          localize(detailPhrase, detail),
          ...(comparison === undefined ? [] : [comparisonText(comparison)]),
        ];
        print(translate`${what.join('; ')}, seed ${seed}, reproduce: ${replay}`);
      }
      for (const { detail, detailPhrase } of alreadyInBase)
        print(translate`already in the base: ${localize(detailPhrase, detail)}`);
    }
  } else {
    const style = styleFor(process.stdout);
    print(
      reports
        .map((report, index) => exploreText(style, report, explored[index] as FinishedCampaign, pace, options.verbose))
        .join('\n\n'),
    );
  }
  // With `--json`, annotations go to stderr so that stdout contains only the JSON document.
  if (options.github)
    for (const line of githubLines(reports)) (options.json ? process.stderr : process.stdout).write(`${line}\n`);
  return outputs.finish(reports.every(({ ok }) => ok) ? 0 : 1);
};

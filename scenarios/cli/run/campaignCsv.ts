/** The runs of campaigns for spreadsheets and notebooks: a line each, with every figure. */
import { FIGURES } from '../../../sim/outcome/figures.ts';
import type { CampaignRun } from '../../node/runner/campaignRun.ts';

export interface CampaignRuns {
  readonly scenario: string;
  readonly runs: readonly CampaignRun[];
}

/** Columns keep their places, so newer ones come last. */
const FIRST = FIGURES.map(({ name }) => name).filter((name) => name !== 'downtimeMs');
const HEAD: readonly string[] = [
  'scenario',
  'seed',
  'ok',
  ...FIRST,
  'traceHash',
  'checksViolated',
  'downtimeMs',
  'caveats',
];

/** By RFC 4180. A name that a spreadsheet would compute is text to it with an apostrophe in front. */
const cell = (text: string): string => {
  const harmless = /^[=+\-@\t\r]/.test(text) ? `'${text}` : text;
  return /[",\r\n]/.test(harmless) ? `"${harmless.replaceAll('"', '""')}"` : harmless;
};

/** What was not measured is empty. */
export const campaignCsv = (campaigns: readonly CampaignRuns[]): string =>
  [
    HEAD.join(','),
    ...campaigns.flatMap(({ scenario, runs }) =>
      runs.map(({ seed, ok, figures, traceHash, violated, caveats = [] }) =>
        [
          cell(scenario),
          seed,
          ok,
          ...FIRST.map((name) => figures[name] ?? ''),
          traceHash,
          cell(violated.join(' ')),
          figures.downtimeMs ?? '',
          caveats.join(' '),
        ].join(','),
      ),
    ),
  ].join('\n');

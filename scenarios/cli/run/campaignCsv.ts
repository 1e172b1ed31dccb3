/** Exports campaigns as CSV for spreadsheets and notebooks, with a row of all metrics for each run. */
import { METRICS } from '../../../sim/analysis/outcome/metrics.ts';
import type { CampaignRun } from '../../node/runner/campaignRun.ts';
import { APP_METRICS } from '../../../sim/analysis/outcome/appMetrics.ts';

export interface CampaignRuns {
  readonly scenario: string;
  readonly runs: readonly CampaignRun[];
}

/**
 * The metric columns that come first in the CSV. `downtimeMs` goes near the end instead, so that the other columns stay
 * at the positions that existing readers of the file expect.
 */
const FIRST = METRICS.map(({ name }) => name).filter((name) => name !== 'downtimeMs');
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

/** Quotes a CSV field as in RFC 4180. Prefixes an apostrophe to text that a spreadsheet would treat as a formula. */
const cell = (text: string): string => {
  const harmless = /^[=+\-@\t\r]/.test(text) ? `'${text}` : text;
  return /[",\r\n]/.test(harmless) ? `"${harmless.replaceAll('"', '""')}"` : harmless;
};

/** Renders the CSV. Unmeasured values are empty, and an application metric gets a column only if some run has it. */
export const campaignCsv = (campaigns: readonly CampaignRuns[]): string => {
  const ofApps = APP_METRICS.map(({ key }) => key).filter((key) =>
    campaigns.some(({ runs }) => runs.some(({ apps }) => apps?.[key] !== undefined)),
  );
  return [
    [...HEAD, ...ofApps.map((key) => `app.${key}`)].join(','),
    ...campaigns.flatMap(({ scenario, runs }) =>
      runs.map(({ seed, ok, figures, traceHash, violated, caveats = [], apps }) =>
        [
          cell(scenario),
          seed,
          ok,
          ...FIRST.map((name) => figures[name] ?? ''),
          traceHash,
          cell(violated.join(' ')),
          figures.downtimeMs ?? '',
          caveats.join(' '),
          ...ofApps.map((key) => apps?.[key] ?? ''),
        ].join(','),
      ),
    ),
  ].join('\n');
};

/**
 * One run of a campaign (a scenario run with many seeds), reduced to its metrics and failures. A run that throws counts
 * as failed, except that an `ApplicationError` is rethrown.
 */
import { rethrowApplicationError } from '../../../sim/applications/applicationError.ts';
import { sometimesOf } from '../../../sim/search/explore/coverage.ts';
import { type Excuse, excusesOf } from '../../../sim/search/explore/campaignRecord.ts';
import { METRICS } from '../../../sim/analysis/outcome/metrics.ts';
import type { MetricName } from '../../../sim/model/results/metricName.ts';
import { type Caveat, caveatsOf } from '../../../sim/analysis/outcome/caveats.ts';
import { type RunReport, type AppReport } from '../../../sim/model/report.ts';
import type { Wording } from '../../../sim/base/text/phrase.ts';
import { messageWithLocation } from '../runtime/userFrames.ts';
import { APP_METRICS, UNKNOWN, combineValues } from '../../../sim/analysis/outcome/appMetrics.ts';

/** One run of a campaign. */
export interface CampaignRun {
  readonly seed: number;
  readonly ok: boolean;
  readonly virtualMs: number;
  /** The metrics that could be measured. Empty if the run ended in an error. */
  readonly figures: Readonly<Partial<Record<MetricName, number>>>;
  /** The combined metrics of all applications, by the keys of `APP_METRICS`. An unmeasured metric is null. */
  readonly apps?: Readonly<Record<string, number | null>>;
  /** Names of the checks that were violated, whether that was expected or not. */
  readonly violated: readonly string[];
  /**
   * Problems of the run that its metrics do not show, such as a failed recovery. Absent if the run ended in an error.
   */
  readonly caveats?: readonly Caveat[];
  readonly traceHash: string;
  /** The reasons why the result is not `ok`, one line each. */
  readonly failures: readonly string[];
  /** The `failures` in localisable form. */
  readonly failurePhrases?: readonly Wording[];
  /**
   * The invariant violations that were tolerated, because the outage was unavoidable or a known server bug caused them.
   */
  readonly excuses: readonly Excuse[];
  /** The result of each `sometimes` assertion: 1 if it was ever true, otherwise 0. */
  readonly sometimes?: Readonly<Record<string, number>>;
}

const figuresOf = (report: RunReport): CampaignRun['figures'] =>
  Object.fromEntries(
    METRICS.flatMap(({ name, of }) => {
      const value = of(report);
      // Round to microseconds, the resolution of virtual time.
      return value === null ? [] : [[name, Math.round(value * 1000) / 1000]];
    }),
  );

const appFiguresOf = (apps: readonly AppReport[]): NonNullable<CampaignRun['apps']> =>
  Object.fromEntries(
    APP_METRICS.flatMap(({ key, of, isMs }) => {
      const value = combineValues(apps.map(of), isMs);
      return value === null ? [] : [[key, value === UNKNOWN ? null : value]];
    }),
  );

/** Executes one run of a campaign. `verify` repeats the run and returns any differences. */
export const campaignRun = async (
  seed: number,
  run: () => Promise<RunReport>,
  verify: () => Promise<readonly Wording[]>,
): Promise<CampaignRun> => {
  try {
    const report = await run();
    const differs = await verify();
    return {
      seed,
      ok: report.ok && differs.length === 0,
      virtualMs: report.virtualMs,
      figures: figuresOf(report),
      ...(report.apps === undefined ? {} : { apps: appFiguresOf(report.apps) }),
      violated: report.verdicts.filter(({ verdict }) => verdict === 'violated').map(({ name }) => name),
      caveats: report.outcome === undefined ? [] : caveatsOf(report.outcome),
      traceHash: report.traceHash,
      failures: [...report.failures, ...differs.map(String)],
      failurePhrases: [...(report.failurePhrases ?? report.failures), ...differs],
      excuses: excusesOf(report),
      sometimes: sometimesOf(report.verdicts),
    };
  } catch (error) {
    rethrowApplicationError(error);
    return {
      seed,
      ok: false,
      virtualMs: 0,
      figures: {},
      violated: [],
      traceHash: '',
      failures: [messageWithLocation(error)],
      excuses: [],
    };
  }
};

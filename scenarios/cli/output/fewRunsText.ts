/** Warns when a campaign or search found no failure, but had too few runs for that to be meaningful. */
import { translate } from '../../node/io/language.ts';

/**
 * The number of runs below which a warning is shown. Fewer runs can easily miss a failure that occurs 10 % of the time.
 */
const ENOUGH_RUNS = 30;
/** The minimum number of runs for which a histogram is meaningful. */
export const HISTOGRAM_RUNS_MIN = 10;

/** Returns a warning that advises raising `flag` to get more runs, or null if there were enough runs. */
export const fewRunsText = (runs: number, flag: string): string | null =>
  runs >= ENOUGH_RUNS ? null : translate`That is too few runs to rule out failures: raise ${flag}.`;

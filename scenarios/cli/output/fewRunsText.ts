/** What a campaign or a search without a failure says about its own size. */
import { say } from '../../node/io/language.ts';

/** Fewer runs can easily miss a failure that one run in ten has. */
const ENOUGH_RUNS = 30;
/** Fewer values make no distribution. */
export const HISTOGRAM_RUNS_MIN = 10;

/** `flag`: the one that makes more runs. Null if there are enough. */
export const fewRunsText = (runs: number, flag: string): string | null =>
  runs >= ENOUGH_RUNS ? null : say`That is too few runs to rule out failures: raise ${flag}.`;

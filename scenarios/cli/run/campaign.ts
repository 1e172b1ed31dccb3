/**
 * A campaign: one scenario, many seeds, on several worker threads.
 *
 * Always holds: results stand in the order of their seeds, whatever the number of workers and whoever finished first. A
 * run that ends in an internal error counts as a failed seed; it does not end the campaign.
 */
import { builtProgram } from '../../../engine/node/packageRoot.ts';
import type { Excuse } from '../../../sim/explore/runSummary.ts';
import type { Wording } from '../../../sim/text/phrase.ts';
import type { FigureName } from '../../../sim/outcome/figures.ts';
import type { ResolvedScenario } from '../../../sim/scenario.ts';
import type { Shard } from '../options/options.ts';
import type { RunWith } from '../../node/runner/runWith.ts';
import { runJobs } from '../../node/io/workerPool.ts';

/** What a worker is started with. */
export interface CampaignSetup extends RunWith {
  readonly scenario: ResolvedScenario;
  readonly verify: boolean;
}

/** Data loss was not measured; the downtime of some clients was not measured; some clients never recovered. */
export type Caveat = 'lossUnmeasured' | 'downtimeUnmeasured' | 'neverRecovered';

/** One run of a campaign. */
export interface CampaignRun {
  readonly seed: number;
  readonly ok: boolean;
  readonly virtualMs: number;
  /** Those that there was something to measure for: none where the run ended in an error. */
  readonly figures: Readonly<Partial<Record<FigureName, number>>>;
  /** Names of the checks that were violated, whether that was expected or not. */
  readonly violated: readonly string[];
  /** What the figures do not show; missing in shard reports of earlier versions. */
  readonly caveats?: readonly Caveat[];
  readonly traceHash: string;
  /** Why it is not ok, one line each. */
  readonly failures: readonly string[];
  /** The same for other languages. */
  readonly failurePhrases?: readonly Wording[];
  /** What was violated, and forgiven. */
  readonly excuses: readonly Excuse[];
  /** By `sometimes` statement: 1 if it was true, else 0. */
  readonly sometimes?: Readonly<Record<string, number>>;
}

/** The seeds of a shard: every `count`-th of `seeds` seeds from `first`. */
export const campaignSeeds = (first: number, seeds: number, shard: Shard): readonly number[] =>
  Array.from({ length: seeds }, (_, index) => index)
    .filter((index) => index % shard.count === shard.index - 1)
    .map((index) => first + index);

export interface CampaignOptions extends CampaignSetup {
  readonly seeds: readonly number[];
  readonly workers: number;
  readonly onProgress: (done: number) => void;
}

/** Runs every seed. Rejects only when a worker itself breaks down. */
export const runCampaign = ({ scenario, planted, own, verify, seeds, workers, onProgress }: CampaignOptions): Promise<readonly CampaignRun[]> =>
  runJobs<number, CampaignRun>({
    program: builtProgram('campaignWorker'), setup: { scenario, planted, own, verify } satisfies CampaignSetup, jobs: seeds,
    workers, onProgress,
  });

/**
 * A campaign: one scenario, many seeds, on several worker threads.
 *
 * Invariant: results are in seed order, regardless of the number of workers and of which finishes first. A run that
 * ends in an internal error counts as a failed seed, and the campaign continues.
 */
import type { ResolvedScenario } from '../../../sim/model/scenario.ts';
import type { RunGate } from '../../check/runRequirements.ts';
import type { Shard } from '../documents/campaignDocument.ts';
import type { RunnerSetup } from '../../node/runner/runner.ts';
import { seedPool } from '../../node/runner/seedPool.ts';
import type { CampaignRun } from '../../node/runner/campaignRun.ts';

/** The setup that each worker of a campaign receives at start. */
export interface CampaignSetup extends RunnerSetup {
  readonly scenario: ResolvedScenario;
  readonly verify: boolean;
}

/** Returns a shard's seeds. The `seeds` consecutive seeds from `first` are dealt round-robin to the shards. */
export const campaignSeeds = (first: number, seeds: number, shard: Shard): readonly number[] =>
  Array.from({ length: seeds }, (_, index) => index)
    .filter((index) => index % shard.count === shard.index - 1)
    .map((index) => first + index);

export interface CampaignOptions extends CampaignSetup {
  readonly gate?: RunGate | null;
  readonly seeds: readonly number[];
  readonly workers: number;
  readonly onProgress: (done: number) => void;
}

/** Runs every seed. Rejects only if a worker thread itself fails. */
export const runCampaign = ({
  scenario,
  planted,
  own,
  verify,
  gate = null,
  seeds,
  workers,
  onProgress,
}: CampaignOptions): Promise<readonly CampaignRun[]> =>
  seedPool<'campaign'>({ scenarios: [scenario], planted, own }, workers).runAndClose(
    seeds.map((seed) => ({ kind: 'campaign', scenario: 0, seed, verify, gate })),
    onProgress,
  );

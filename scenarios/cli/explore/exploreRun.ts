/**
 * A campaign of `faultline explore` over worker threads: round after round until the seeds or the budget are used up,
 * the state saved after each round; then one run of each group of failures is shrunk. The budget is for both.
 *
 * Always holds: the state file is whole. A round that was not finished is in it as it was before, with the results that
 * are known: who goes on makes the other runs, and comes to what an uninterrupted search would have found. Wall time
 * decides when a search ends, never what it runs.
 */
import { Campaign, type CampaignSetup } from '../../../sim/explore/campaign.ts';
import type { Candidate } from '../../../sim/explore/candidate.ts';
import { CAMPAIGN_VERSION, type CampaignFile, type CampaignState } from '../../../sim/explore/campaignState.ts';
import type { RunSummary } from '../../../sim/explore/runSummary.ts';
import { Budget } from '../../node/io/budget.ts';
import type { Search } from '../options/exploreOptions.ts';
import type { Input } from '../options/inputs.ts';
import { Outputs } from '../../node/io/outputs.ts';
import type { ExploreProgress } from '../output/progress.ts';
import { type ExploredFailure, shrinkGroups } from './shrinkGroups.ts';
import type { JobPool } from '../../node/io/workerPool.ts';
import { type ExploreJob, type ExploreResult } from '../../node/runner/exploreJob.ts';
import { type SeedSetup, seedPool } from '../../node/runner/seedPool.ts';
import type { SearchStart } from './resumeSearch.ts';

/** One campaign, at its end. */
export interface Explored {
  readonly input: Input;
  /** Null: it was put together from those of its shards. */
  readonly setup: CampaignSetup | null;
  readonly state: CampaignState;
  /** One for each group of failures, in the same order. */
  readonly failures: readonly ExploredFailure[];
}

/** What workers are started with. */
export const exploreSetup = (starts: readonly SearchStart[], { planted, own }: Search): SeedSetup => ({
  scenarios: starts.map(({ setup }) => setup.scenario),
  planted,
  own,
});

/** The state before it, and what is known of its runs. */
interface BegunRound {
  readonly state: CampaignState;
  readonly results: readonly (RunSummary | null)[];
}

export class Exploration {
  private readonly starts: readonly SearchStart[];
  private readonly options: Search;
  private readonly progress: ExploreProgress;
  private readonly campaigns: readonly Campaign[];
  /** By campaign: the round that was not finished. */
  private readonly begun: (BegunRound | null)[];
  private readonly pool: JobPool<ExploreJob, ExploreResult>;

  /** A search goes on if its state cannot be written, and says so at the end. */
  readonly outputs: Outputs = new Outputs();

  /** `elsewhere`: makes the runs in the place of threads of this process. */
  constructor(
    starts: readonly SearchStart[],
    options: Search,
    progress: ExploreProgress,
    elsewhere: JobPool<ExploreJob, ExploreResult> | null = null,
  ) {
    this.starts = starts;
    this.options = options;
    this.progress = progress;
    this.campaigns = starts.map(({ setup, saved }) => new Campaign(setup, saved.state));
    this.begun = starts.map(({ saved: { state, begun } }) => (begun === undefined ? null : { state, results: begun }));
    this.pool = elsewhere ?? seedPool<'explore'>(exploreSetup(starts, options), options.workers);
  }

  /** Runs that are finished, of all campaigns. */
  get runs(): number {
    return this.campaigns.reduce((sum, campaign) => sum + campaign.state.runs, 0);
  }

  async run(): Promise<readonly Explored[]> {
    // A file that cannot be written is found now, not after the first round.
    this.save();
    const { budgetMs } = this.options;
    const startedAt = performance.now();
    try {
      const explored: Explored[] = [];
      for (const [place, campaign] of this.campaigns.entries()) {
        const leftMs = budgetMs === null ? null : Math.max(0, startedAt + budgetMs - performance.now());
        const budget = new Budget(leftMs === null ? null : leftMs / (this.campaigns.length - place));
        await this.explore(place, campaign, budget);
        const { state } = campaign;
        const failures = await shrinkGroups(state, this.options.shrinks, {
          pool: this.pool,
          place,
          budget,
          progress: this.progress,
        });
        const { input, setup } = this.starts[place] as SearchStart;
        explored.push({ input, setup, state, failures });
      }
      return explored;
    } finally {
      await this.close();
    }
  }

  /** Ends the workers, whatever they do. */
  close(): Promise<void> {
    return this.pool.close();
  }

  private async explore(place: number, campaign: Campaign, budget: Budget): Promise<void> {
    const { options } = this;
    const { index, count } = options.shard;
    // Of all runs those whose number falls to this shard.
    const runsMax = Math.floor((options.seeds - index) / count) + 1;
    this.progress.start(this.starts[place]?.saved.scenario ?? '', runsMax, budget.ms);
    let isStopped = false;
    while (!isStopped && !budget.isSearchOver(campaign.state.failedRuns > 0)) {
      const { state } = campaign;
      const round = campaign.nextRound(runsMax);
      if (round.length === 0) break;
      const results = await this.runRound(place, round, state, budget);
      const done = round.flatMap((candidate, at) => {
        const summary = results[at] ?? null;
        return summary === null ? [] : [{ candidate, summary }];
      });
      isStopped = done.length < round.length;
      campaign.absorb(
        done.map(({ candidate }) => candidate),
        done.map(({ summary }) => summary),
      );
      this.begun[place] = isStopped ? { state, results } : null;
      this.save();
    }
    this.progress.stop();
  }

  /** The results of a round, as far as it came: null where a run was not made. */
  private async runRound(
    place: number,
    round: readonly Candidate[],
    { runs, failedRuns }: CampaignState,
    budget: Budget,
  ): Promise<readonly (RunSummary | null)[]> {
    const known = this.begun[place]?.results ?? [];
    const results = round.map((_, at) => known[at] ?? null);
    const missing = round.flatMap((_, at) => (results[at] === null ? [at] : []));
    let done = runs + round.length - missing.length;
    let failed = failedRuns + results.filter(hasFailed).length;
    let firstFailure = round.length;
    await this.pool.runSome(
      missing.map((at): ExploreJob => ({ kind: 'run', scenario: place, candidate: round[at] as Candidate })),
      {
        onResult: (result, job) => {
          if (result.kind !== 'run') return;
          const at = missing[job] as number;
          results[at] = result.summary;
          if (hasFailed(result.summary)) {
            failed++;
            firstFailure = Math.min(firstFailure, at);
          }
          this.progress.update(++done, failed);
        },
        isOver: () => budget.isSearchOver(failed > 0) || (this.options.stopsAtFirst && firstFailure < round.length),
        // A new failure takes longest to compare, so it would be the most likely run to be given up.
        endsAt: this.options.own.base === undefined ? budget.givenUpAt : null,
        needsOne: runs === 0,
      },
    );
    // What other workers had begun behind it depends on their number.
    return this.options.stopsAtFirst ? results.map((result, at) => (at > firstFailure ? null : result)) : results;
  }

  private save(): void {
    if (this.options.resume === null) return;
    const file: CampaignFile = {
      explore: CAMPAIGN_VERSION,
      campaigns: this.campaigns.map((campaign, place) => {
        const { state: _state, begun: _begun, ...saved } = (this.starts[place] as SearchStart).saved;
        const begun = this.begun[place] ?? null;
        return begun === null
          ? { ...saved, state: campaign.state }
          : { ...saved, state: begun.state, begun: begun.results };
      }),
    };
    this.outputs.write(this.options.resume, () => JSON.stringify(file));
  }
}

const hasFailed = (summary: RunSummary | null): boolean => summary !== null && summary.failures.length > 0;

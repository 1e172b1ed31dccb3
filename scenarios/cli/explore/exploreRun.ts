/**
 * Runs the campaigns of `faultline explore` on worker threads. A campaign is the search of one scenario, and runs in
 * batches called rounds. Rounds continue until the seeds or the time budget run out, and the state is saved after each
 * round. Then one run is shrunk for each kind of failure. The budget covers both searching and shrinking.
 *
 * Invariant: the `--resume` file is always consistent. For an unfinished round it holds the state before that round and
 * the results so far, so a resumed search finds the same as an uninterrupted one. Wall time decides only when a search
 * ends, never what it runs.
 */
import { Campaign, type CampaignSetup } from '../../../sim/search/explore/campaign.ts';
import type { Candidate } from '../../../sim/search/explore/candidate.ts';
import { CAMPAIGN_VERSION, type CampaignFile, type CampaignState } from '../../../sim/search/explore/campaignState.ts';
import type { RunSummary } from '../../../sim/search/explore/campaignRecord.ts';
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

/** The result of a finished campaign. */
export interface FinishedCampaign {
  readonly input: Input;
  /** The campaign's setup, or null if the result was merged from shards. */
  readonly setup: CampaignSetup | null;
  readonly state: CampaignState;
  /** One result for each failure group in `state`, in the same order. */
  readonly failures: readonly ExploredFailure[];
}

/** Returns the setup that workers receive at start: the scenarios, injected bugs and custom code. */
export const exploreSetup = (starts: readonly SearchStart[], { planted, own }: Search): SeedSetup => ({
  scenarios: starts.map(({ setup }) => setup.scenario),
  planted,
  own,
});

/** An unfinished round: the campaign state before the round, and the results of its completed runs. */
interface UnfinishedRound {
  readonly state: CampaignState;
  readonly results: readonly (RunSummary | null)[];
}

export class CampaignRunner {
  private readonly starts: readonly SearchStart[];
  private readonly options: Search;
  private readonly progress: ExploreProgress;
  private readonly campaigns: readonly Campaign[];
  /** The unfinished round of each campaign, or null. */
  private readonly unfinishedRounds: (UnfinishedRound | null)[];
  private readonly pool: JobPool<ExploreJob, ExploreResult>;

  /**
   * The writer of output files. If the state cannot be saved, the search continues and reports the error at the end.
   */
  readonly outputs: Outputs = new Outputs();

  /** If `remotePool` is given, that pool executes the runs instead of local worker threads. */
  constructor(
    starts: readonly SearchStart[],
    options: Search,
    progress: ExploreProgress,
    remotePool: JobPool<ExploreJob, ExploreResult> | null = null,
  ) {
    this.starts = starts;
    this.options = options;
    this.progress = progress;
    this.campaigns = starts.map(({ setup, saved }) => new Campaign(setup, saved.state));
    this.unfinishedRounds = starts.map(({ saved: { state, begun } }) =>
      begun === undefined ? null : { state, results: begun },
    );
    this.pool = remotePool ?? seedPool<'explore'>(exploreSetup(starts, options), options.workers);
  }

  /** The number of finished runs across all campaigns. */
  get runs(): number {
    return this.campaigns.reduce((sum, campaign) => sum + campaign.state.runs, 0);
  }

  async run(): Promise<readonly FinishedCampaign[]> {
    // Save now, so that an unwritable state file is detected before the first round.
    this.save();
    const { budgetMs } = this.options;
    const startedAt = performance.now();
    try {
      const explored: FinishedCampaign[] = [];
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

  /** Terminates the workers, even in the middle of a run. */
  close(): Promise<void> {
    return this.pool.close();
  }

  private async explore(campaignIndex: number, campaign: Campaign, budget: Budget): Promise<void> {
    const { options } = this;
    const { index, count } = options.shard;
    // The number of the search's runs that belong to this shard.
    const runsMax = Math.floor((options.seeds - index) / count) + 1;
    this.progress.start(this.starts[campaignIndex]?.saved.scenario ?? '', runsMax, budget.ms);
    let isStopped = false;
    while (!isStopped && !budget.isSearchOver(campaign.state.failedRuns > 0)) {
      const { state } = campaign;
      const round = campaign.nextRound(runsMax);
      if (round.length === 0) break;
      const results = await this.runRound(campaignIndex, round, state, budget);
      const done = round.flatMap((candidate, at) => {
        const summary = results[at] ?? null;
        return summary === null ? [] : [{ candidate, summary }];
      });
      isStopped = done.length < round.length;
      campaign.absorb(
        done.map(({ candidate }) => candidate),
        done.map(({ summary }) => summary),
      );
      this.unfinishedRounds[campaignIndex] = isStopped ? { state, results } : null;
      this.save();
    }
    this.progress.stop();
  }

  /** Runs a round until it ends or is stopped. Returns each candidate's result, or null if it did not run. */
  private async runRound(
    campaignIndex: number,
    round: readonly Candidate[],
    { runs, failedRuns }: CampaignState,
    budget: Budget,
  ): Promise<readonly (RunSummary | null)[]> {
    const known = this.unfinishedRounds[campaignIndex]?.results ?? [];
    const results = round.map((_, at) => known[at] ?? null);
    const missing = round.flatMap((_, at) => (results[at] === null ? [at] : []));
    let done = runs + round.length - missing.length;
    let failed = failedRuns + results.filter(hasFailed).length;
    let firstFailure = round.length;
    await this.pool.runSome(
      missing.map((at): ExploreJob => ({ kind: 'run', scenario: campaignIndex, candidate: round[at] as Candidate })),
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
        // With `--against`, let running jobs finish after the time limit. A failure that the `--against` binary does
        // not have takes longest to confirm, so a hard deadline would drop exactly the failures that matter.
        endsAt: this.options.own.base === undefined ? budget.hardDeadline : null,
        needsOne: runs === 0,
      },
    );
    // Discard results after the first failure, because which of them exist depends on the number of workers.
    return this.options.stopsAtFirst ? results.map((result, at) => (at > firstFailure ? null : result)) : results;
  }

  private save(): void {
    if (this.options.resume === null) return;
    const file: CampaignFile = {
      explore: CAMPAIGN_VERSION,
      campaigns: this.campaigns.map((campaign, campaignIndex) => {
        const { state: _state, begun: _begun, ...saved } = (this.starts[campaignIndex] as SearchStart).saved;
        const begun = this.unfinishedRounds[campaignIndex] ?? null;
        return begun === null
          ? { ...saved, state: campaign.state }
          : { ...saved, state: begun.state, begun: begun.results };
      }),
    };
    this.outputs.write(this.options.resume, () => JSON.stringify(file));
  }
}

const hasFailed = (summary: RunSummary | null): boolean => summary !== null && summary.failures.length > 0;

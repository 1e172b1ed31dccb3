/**
 * A campaign of `faultline explore` over worker threads: round after round until the seeds or the budget are used up,
 * the state saved after each round; then one run of each group of failures is shrunk. The budget is for both.
 *
 * Always holds: the state file is whole. A round that was not finished is in it as it was before, with the results that
 * are known: who goes on makes the other runs, and comes to what an uninterrupted search would have found. Wall time
 * decides when a search ends, never what it runs.
 */
import { existsSync } from 'node:fs';
import { ConfigError } from '../../../engine/core/errors.ts';
import { said } from '../../../engine/core/said.ts';
import { Campaign, type CampaignSetup, ROUND_RUNS } from '../../../sim/explore/campaign.ts';
import type { Candidate } from '../../../sim/explore/candidate.ts';
import {
  CAMPAIGN_VERSION,
  type CampaignFile,
  type CampaignState,
  NEW_CAMPAIGN,
  type SavedCampaign,
  isOfSetup,
  setupDigest,
} from '../../../sim/explore/campaignState.ts';
import type { RunSummary } from '../../../sim/explore/runSummary.ts';
import { Budget } from '../../node/io/budget.ts';
import type { Search } from '../options/exploreOptions.ts';
import { readTextFile } from '../../node/io/files.ts';
import type { Input } from '../options/inputs.ts';
import { parseJson } from '../../node/io/parseJson.ts';
import { Outputs } from '../../node/io/outputs.ts';
import { appFlags } from '../../node/runner/savedOwn.ts';
import type { ExploreProgress } from '../output/progress.ts';
import { type ExploredFailure, shrinkGroups } from './shrinkGroups.ts';
import type { JobPool } from '../../node/io/workerPool.ts';
import { revealSecrets } from '../../../sim/importers/secrets/placeholders.ts';
import { type ExploreJob, type ExploreResult } from '../../node/runner/exploreJob.ts';
import { type SeedSetup, seedPool } from '../../node/runner/seedPool.ts';
import { readCampaignFile } from '../../../sim/explore/campaignFile.ts';
import { withReleasedProse } from './releasedProse.ts';

/** One campaign, at its end. */
export interface Explored {
  readonly input: Input;
  /** Null: it was put together from those of its shards. */
  readonly setup: CampaignSetup | null;
  readonly state: CampaignState;
  /** One for each group of failures, in the same order. */
  readonly failures: readonly ExploredFailure[];
}

export const setupOf = (
  scenario: Input['scenario'],
  { seed, shard, objective, mutates, machines }: Search,
): CampaignSetup => ({
  scenario,
  firstSeed: seed,
  shard: shard.index - 1,
  shards: shard.count,
  objective,
  mutates,
  ...(machines === 1 ? {} : { roundRuns: ROUND_RUNS * machines }),
});

/** What decides a search beside its setup. */
const decisiveFlags = (
  { planted, modules, property, own: { apps = [] } }: Search,
  ofApps: readonly string[] = appFlags(apps),
): readonly string[] => [
  ...planted,
  ...modules,
  ...(property === null ? [] : [`property ${property}`]),
  // Digests keep the flag's earlier name.
  ...ofApps.map((flag) => flag.replace(/^--mocks /, '--stand-ins ')),
];

/** Whether a state with this digest was started by the same search. The releases hashed their own prose, and the real passwords. */
export const isOfSearch = (digest: string, setup: CampaignSetup, search: Search): boolean => {
  const isOf = (scenario: CampaignSetup['scenario'], flags: readonly string[]): boolean =>
    [scenario, withReleasedProse(scenario)].some((one) => isOfSetup(digest, { ...setup, scenario: one }, flags));
  return (
    isOf(setup.scenario, decisiveFlags(search)) ||
    isOf(
      revealSecrets(setup.scenario),
      decisiveFlags(
        search,
        appFlags(search.own.apps ?? [], () => false),
      ),
    )
  );
};

/** What workers are started with. */
export const exploreSetup = (inputs: readonly Input[], { planted, own }: Search): SeedSetup => ({
  scenarios: inputs.map(({ scenario }) => scenario),
  planted,
  own,
});

/** The state before it, and what is known of its runs. */
interface BegunRound {
  readonly state: CampaignState;
  readonly results: readonly (RunSummary | null)[];
}

export class Exploration {
  private readonly inputs: readonly Input[];
  private readonly options: Search;
  private readonly progress: ExploreProgress;
  private readonly setups: readonly CampaignSetup[];
  private readonly campaigns: readonly Campaign[];
  /** By campaign: the round that was not finished. */
  private readonly begun: (BegunRound | null)[];
  private readonly pool: JobPool<ExploreJob, ExploreResult>;

  /** Throws `ScenarioError` or `ConfigError` for a state file that is none, or is one of something else. */
  /** A search goes on if its state cannot be written, and says so at the end. */
  readonly outputs: Outputs = new Outputs();

  /** `elsewhere`: makes the runs in the place of threads of this process. */
  constructor(
    inputs: readonly Input[],
    options: Search,
    progress: ExploreProgress,
    elsewhere: JobPool<ExploreJob, ExploreResult> | null = null,
  ) {
    this.inputs = inputs;
    this.options = options;
    this.progress = progress;
    this.setups = inputs.map(({ scenario }) => setupOf(scenario, options));
    const saved =
      options.resume !== null && existsSync(options.resume)
        ? readCampaignFile(parseJson(readTextFile(options.resume), options.resume), options.resume)
        : null;
    const known = this.setups.map((setup) => (saved === null ? null : this.savedIn(saved, setup)));
    this.campaigns = this.setups.map((setup, place) => new Campaign(setup, known[place]?.state ?? NEW_CAMPAIGN));
    this.begun = known.map((one) => (one?.begun === undefined ? null : { state: one.state, results: one.begun }));
    this.pool = elsewhere ?? seedPool<'explore'>(exploreSetup(inputs, options), options.workers);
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
        explored.push({
          input: this.inputs[place] as Input,
          setup: this.setups[place] as CampaignSetup,
          state,
          failures,
        });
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
    this.progress.start(this.inputs[place]?.scenario.name ?? '', runsMax, budget.ms);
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
        endsAt: budget.givenUpAt,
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
        const setup = this.setups[place] as CampaignSetup;
        const begun = this.begun[place] ?? null;
        const saved = {
          scenario: setup.scenario.name,
          digest: setupDigest(setup, decisiveFlags(this.options)),
          state: begun?.state ?? campaign.state,
        };
        return begun === null ? saved : { ...saved, begun: begun.results };
      }),
    };
    this.outputs.write(this.options.resume, () => JSON.stringify(file));
  }

  private savedIn(file: CampaignFile, setup: CampaignSetup): SavedCampaign {
    const { name } = setup.scenario;
    const saved = file.campaigns.find(({ scenario }) => scenario === name);
    if (saved === undefined) {
      const known = file.campaigns.map(({ scenario }) => scenario).join(', ');
      throw new ConfigError(
        said`--resume: ${this.options.resume ?? ''} was saved for ${known === '' ? '(none)' : known}, not for ${name}`,
      );
    }
    if (!isOfSearch(saved.digest, setup, this.options)) {
      throw new ConfigError(
        said`--resume: ${this.options.resume ?? ''} was saved by a different search of ${name}: the scenario, --seed, --shard, --machines, --objective, --no-mutate, --inject-bug, --module, --property or --app has changed`,
      );
    }
    return saved;
  }
}

const hasFailed = (summary: RunSummary | null): boolean => summary !== null && summary.failures.length > 0;

/** The JSON documents of `run --seeds` and `run --vary`. */
import type { ExcuseGroup } from '../../../sim/search/explore/campaignState.ts';
import type { Distribution } from '../../../sim/search/explore/histogram.ts';
import type { MetricName } from '../../../sim/model/results/metricName.ts';
import type { Caveat } from '../../../sim/analysis/outcome/caveats.ts';
import type { Downtime, Measurement } from '../../../sim/model/results/outcome.ts';
import type { CampaignRun } from '../../node/runner/campaignRun.ts';
import type { CustomCodeHash } from '../../node/runner/customCodeHashes.ts';

/** The distribution of a metric over the runs that measured it. */
export interface CampaignMetric extends Distribution {
  readonly runs: number;
  /** The first seed with the greatest value. */
  readonly seed: number;
}

export interface ViolatedCheck {
  readonly check: string;
  readonly runs: number;
  /** The first seed that violates the invariant. */
  readonly seed: number;
}

export interface SometimesRow {
  readonly name: string;
  /** The number of runs in which the assertion was true. */
  readonly runs: number;
  /** The first seed for which the assertion was true, or `null`. */
  readonly seed: number | null;
}

export interface CampaignReport {
  /** The name of the scenario. */
  readonly scenario: string;
  /** The number of runs. */
  readonly runs: number;
  /** Whether every run met its expectations, and each `sometimes` assertion was true in some run. */
  readonly ok: boolean;
  /** The number of lost writes per run. */
  readonly lost: Distribution;
  /**
   * The distribution of how long writes failed in the least affected zone. This is not the downtime, which is
   * `downtimeMs` in `figures`.
   */
  readonly unavailableMs: Distribution;
  /**
   * Counts of runs. `lostData` counts the runs that lost acknowledged writes. The other fields count the runs whose
   * `lost` or `downtimeMs` is only a lower bound, by reason.
   */
  readonly outcomes: Readonly<Record<'lostData' | Caveat, number>>;
  /** The seeds of the failed runs. */
  readonly failed: readonly number[];
  /** The distribution of each metric, by its name. */
  readonly figures: Readonly<Partial<Record<MetricName, CampaignMetric>>>;
  /** The metrics of all applications together; null if some run did not measure one. Absent without applications. */
  readonly apps?: Readonly<Record<string, CampaignMetric | null>>;
  /** The violated invariants, most frequent first, including expected violations. */
  readonly violated: readonly ViolatedCheck[];
  /** The `sometimes` assertions. Absent if there are none. */
  readonly sometimes?: readonly SometimesRow[];
  /** The `sometimes` assertions that were true in no run. */
  readonly neverTrue?: readonly string[];
  /** The number of lost writes in all runs that Redis's expected behaviour does not explain. Each indicates a bug. */
  readonly bugs: number;
  /** The violations that did not fail a run, grouped by reason: unavoidable outages and known server bugs. */
  readonly excuses: readonly ExcuseGroup[];
  /** The simulated time of all runs. */
  readonly virtualMs: number;
  /** The real time that the campaign took. */
  readonly wallMs: number;
  /** With `--shard`: the input for `faultline merge`. */
  readonly shard?: RunsPart;
}

/**
 * The results for one value of the `--vary` setting, over all application instances and seeds. For a duration, each
 * seed contributes the value of its most affected instance, and the row has the median of those values.
 */
export interface VariedRow {
  readonly value: string;
  /** The applications' metrics, by name. */
  readonly figures: Readonly<Record<string, number>>;
  readonly commands: number;
  readonly answered: number;
  readonly errors: number;
  readonly unanswered: number;
  readonly sentAgain: number;
  /**
   * The application's outage time. An outage that never ended is counted up to the end of the run. Prefer
   * `appDowntime`, which shows that there was no recovery.
   */
  readonly outageMs: number;
  /**
   * The downtime of the most affected application instance, as the median over the seeds. If the worst seed has no
   * duration, for example because the application never recovered, this is that seed's result instead. Absent without
   * applications.
   */
  readonly appDowntime?: Measurement<Downtime>;
  /** The overall downtime of a run, aggregated over the seeds like `appDowntime`. */
  readonly downtime: Measurement<Downtime>;
  /** With `--require`: the number of runs that did not meet the requirements. */
  readonly unmetRuns?: number;
  /** With `--vary as=…` or `--vary failover-delay=…`: the metrics of the runs, by name. */
  readonly run?: Readonly<Record<string, number>>;
  /** When versions are compared: the settings that this version ignores. */
  readonly warnings?: readonly string[];
  readonly unmodelled?: readonly string[];
  /** The number of runs that did not meet the scenario's expectations. */
  readonly failedRuns: number;
  /** The last line that each application instance printed in the first run. */
  readonly said: readonly string[];
}

export interface ShardRun extends CampaignRun {
  /** For a failed run: the command that reproduces it. */
  readonly replay?: string;
}

export interface RunsPart extends ShardHeader {
  readonly wallMs: number;
  readonly runs: readonly ShardRun[];
}

/** The fields that identify a shard (one part of a search split with `--shard`) and the search that it belongs to. */
export interface ShardHeader extends Shard {
  readonly build: string;
  /** The first seed of the search. `seeds` is the total number of runs across all shards. */
  readonly seed: number;
  readonly seeds: number;
  /** A hash of the other settings that all shards must share. */
  readonly search: string;
  /** Hashes of the user's modules and the server binaries that the shard ran with, if the report lists them. */
  readonly own?: readonly CustomCodeHash[];
}

export interface Shard {
  /** The number of this shard, starting at 1. */
  readonly index: number;
  readonly count: number;
}

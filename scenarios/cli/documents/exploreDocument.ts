/** The JSON document of `explore`. */
import type { BaseComparison } from '../../../sim/search/explore/baseComparison.ts';
import type { SearchReach } from '../../../sim/search/explore/reach.ts';
import type { Detail, FailureClass } from '../../../sim/search/explore/failureClass.ts';
import type { Distribution } from '../../../sim/search/explore/histogram.ts';
import type { Objective, RunImpact } from '../../../sim/search/explore/objectives.ts';
import type { ShrinkStep } from '../../../sim/search/explore/shrink.ts';
import type { Consequence } from '../../node/runner/consequences.ts';
import type { CampaignState, ExcuseGroup } from '../../../sim/search/explore/campaignState.ts';
import type { ShardHeader, SometimesRow } from './campaignDocument.ts';
import type { Caveat } from '../../../sim/analysis/outcome/caveats.ts';
import type { SavedRun } from '../../index.ts';
import type { CustomCodeHash } from '../../node/runner/customCodeHashes.ts';
import type { ShrunkFailure } from '../../node/runner/exploreJob.ts';

export interface FailedRow extends FailureClass, Detail {
  readonly seed: number;
  /** The number of runs that failed in this way. `seeds` lists the seeds of the first few. */
  readonly runs: number;
  readonly seeds: readonly number[];
  /**
   * The path of the shrunk run. `null` if the run was not shrunk: for example with `--no-shrink`, or if the failure did
   * not recur when the generated steps were rerun as a fixed plan.
   */
  readonly shrunk: string | null;
  /** The path of the shrunk run, or of the original failing run if it was not shrunk. */
  readonly file: string;
  /** The path of the generated test. */
  readonly test: string;
  /** The number of steps in the plan of `file`. */
  readonly entries: number;
  /** The number of steps in the failing plan before shrinking. */
  readonly entriesFound: number;
  readonly processes: number;
  readonly clients: number;
  readonly shrinkRuns: number;
  readonly steps: readonly ShrinkStep[];
  /** The effect of each step of the shrunk plan: the first log line that differs in a run without that step. */
  readonly consequences: readonly Consequence[];
  /** The command that replays the failure. */
  readonly replay: string;
  /**
   * With `--against`: why this failure fails the search. Either it is new, because the `--against` binary does not have
   * it, or the two binaries could not be compared.
   */
  readonly comparison?: BaseComparison;
}

export interface WorstRow extends RunImpact {
  readonly seed: number;
  readonly lost: number;
  /** How long the least affected zone had no write acknowledged. */
  readonly unavailableMs: number;
  readonly entries: number;
  readonly signature: string;
  /**
   * How unusual the run is; lower is rarer. Of all the behaviours that the run showed, take the least common one: this
   * is the number of runs in the search that showed it.
   */
  readonly rarity: number;
  readonly replay: string;
}

export type NotExercised =
  | { readonly kind: 'mark'; readonly name: string; readonly means: string }
  | { readonly kind: 'fault' | 'check' | 'sometimes'; readonly name: string };

export interface ExploreReport extends SearchReach {
  /** The name of the scenario. */
  readonly scenario: string;
  /** The number of runs. */
  readonly runs: number;
  /** The number of rounds of the search. */
  readonly rounds: number;
  /** Whether no run failed, and each `sometimes` assertion was true in some run. */
  readonly ok: boolean;
  /**
   * The number of failed runs. With `--against`, a run does not count if all its failures also occur on the `--against`
   * binary.
   */
  readonly failedRuns: number;
  /** One row for each distinct kind of failure, in the order in which they were found. */
  readonly failed: readonly FailedRow[];
  /** The crashes, rejected files and differences in data that were seen only after another failure of the same run. */
  readonly laterFailures?: readonly ExcuseGroup[];
  /** With `--against`: the failures that also occur on the `--against` binary. They do not fail the search. */
  readonly alreadyInBase?: readonly ExcuseGroup[];
  /** The most extreme run for each search goal: most data lost, longest downtime and rarest behaviour. */
  readonly worst: Readonly<Record<Objective, WorstRow | null>>;
  /** The coverage points, faults, invariants and `sometimes` assertions that no run reached. */
  readonly notExercised: readonly NotExercised[];
  /** Server behaviour that is not simulated, but that could affect the result of some run. Absent if there is none. */
  readonly unmodelled?: readonly string[];
  /** The `sometimes` assertions. Absent if there are none. */
  readonly sometimes?: readonly Pick<SometimesRow, 'name' | 'runs'>[];
  /** The `sometimes` assertions that were true in no run. */
  readonly neverTrue?: readonly string[];
  /** The violations that did not fail a run, grouped by reason: unavoidable outages and known server bugs. */
  readonly excuses: readonly ExcuseGroup[];
  /** The number of lost writes per run. */
  readonly lost: Distribution;
  /** How long the least affected zone had no write acknowledged. */
  readonly unavailableMs: Distribution;
  /**
   * The downtime per run. Absent if no
   * run measured its downtime.
   */
  readonly downtimeMs?: Distribution;
  readonly failoverMs: Distribution;
  /** The number of runs whose loss or downtime was not measured, or whose clients never recovered. */
  readonly caveats: Readonly<Record<Caveat, number>>;
  /** The number of distinct behaviours (run signatures) that the search saw. */
  readonly signatures: number;
  /** The number of lost writes in all runs that Redis's expected behaviour does not explain. Each indicates a bug. */
  readonly bugs: number;
  /** The simulated time of all runs. */
  readonly virtualMs: number;
  /** The number of simulated events in all runs. */
  readonly events: number;
  /** With `--shard`: the input for `faultline merge`. */
  readonly shard?: ShardPart;
}

export interface ShardPart extends ShardHeader {
  /** The target of the search, as given on the command line. */
  readonly target: string;
  readonly own: readonly CustomCodeHash[];
  readonly shrinks: boolean;
  /** The scenario, as a saved run. */
  readonly run: SavedRun;
  /** Whether the scenario came from the `--resume` file, and differs from the one that `target` loads now. */
  readonly isStored?: boolean;
  /** The parts of the search's state that `merge` needs. */
  readonly state: CampaignState;
  /** The shrunk run for each group of failures. */
  readonly shrunk: readonly (ShrunkFailure | null)[];
}

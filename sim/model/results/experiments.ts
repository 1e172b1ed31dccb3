/**
 * The result types of `--why`, which finds the causes of a run's problems by experiment: it reruns the scenario with
 * changes. `sim/search/why` runs the experiments.
 */
import type { Statement } from './outcome.ts';
import type { Wording } from '../../base/text/phrase.ts';

/** One change that an experiment makes to the scenario. */
export interface ChangeReport {
  /** The ID that selects this change with `--change`. */
  readonly id: string;
  readonly kind: ChangeKind;
  /** A description of the change, in English. */
  readonly text: string;
  /** The locations of the setting in the deployment's files, as `file:line`. Empty if unknown. */
  readonly places: readonly string[];
  /** A short label for tables. */
  readonly label?: Wording;
  /** The indexes of the plan steps that the change removes. */
  readonly planIndexes?: readonly number[];
  /** The result of this change alone, with the original seed. Absent if that was not run. */
  readonly result?: RunObservation;
}

/** A rerun with a minimal set of changes that clearly reduces a harm, such as data loss or downtime. */
export interface Experiment extends Statement {
  readonly changes: readonly ChangeReport[];
  /** The harms, such as data loss or downtime, that the experiment reduces. */
  readonly reduces: readonly Harm[];
  /** The seeds with which a rerun confirmed that the changes reduce at least one of the problems in `reduces`. */
  readonly seeds: readonly number[];
  /** The experiment's result with the original seed. */
  readonly result: RunObservation;
  /** The downsides of the changes: results that get worse, and the trade-offs of a fix. `null` if none is known. */
  readonly cost: Statement | null;
  /** Like `cost`, but without lost writes and downtime, which are in `result`. Absent if there is no other downside. */
  readonly price?: Statement;
  /** The command that repeats the experiment, or `null` if there is none. */
  readonly replay: string | null;
}

/** The results of the experiments for one harm, such as data loss or downtime. */
export interface HarmReport {
  readonly harm: Harm;
  /**
   * The seeds with which the unchanged scenario was run. `harmedSeeds` lists those in which this problem, such as data
   * loss, occurred.
   */
  readonly seeds: readonly number[];
  readonly harmedSeeds: readonly number[];
  /** The indexes in `Causes.experiments` of the experiments that reduce this problem, such as data loss. */
  readonly experiments: readonly number[];
  /** The reason why no experiment reduces this problem, such as data loss. Absent if `experiments` is not empty. */
  readonly note?: Statement;
}

/** The causes of a run's data loss, downtime and other harms, as found by experiment. */
export interface Causes {
  /** The result of the run being explained. */
  readonly original: RunObservation;
  /** One report for each harm in the original run, such as data loss. Empty if nothing went wrong. */
  readonly harms: readonly HarmReport[];
  /** The confirmed experiments: settings first, the most effective at the top, and then steps of the plan. */
  readonly experiments: readonly Experiment[];
  /** The changes to the scenario that were tried, but did not clearly help with every seed. */
  readonly tried: readonly ChangeReport[];
  /**
   * The changes to the scenario whose effect is unknown. Such a change could not be run, or the limit of runs was
   * reached first. Or it reduced a problem that so few seeds show that the improvement may be luck.
   */
  readonly undecided: readonly ChangeReport[];
  /** The number of experimental reruns. `runsMax` is the limit. */
  readonly runs: number;
  readonly runsMax: number;
}

/**
 * - `step`: a step of the plan is removed.
 * - `setting`: something that the deployment specifies is removed.
 * - `fix`: a setting is added or gets another value.
 */
export type ChangeKind = 'step' | 'setting' | 'fix';

/** Something that went wrong in a run. */
export type Harm =
  | { readonly kind: 'loss' | 'downtime' | 'redundancy' }
  | { readonly kind: 'invariant'; readonly name: string };

/** The measurements of one run that `--why` compares between the original run and its reruns with changes. */
export interface RunObservation {
  readonly traceHash: string;
  readonly acknowledged: number;
  readonly lost: number;
  /** Whether all data of a primary is lost. */
  readonly isTotalLoss: boolean;
  /**
   * For how long the writes of the availability probes (clients that measure downtime) were acknowledged and then lost.
   * `lost` does not count these writes.
   */
  readonly probesLostMs: number;
  /** Acknowledged writes that could not be read back. */
  readonly unverified: number;
  /** The time from the first lost write to the last. */
  readonly lossSpanMs: number;
  /**
   * The deployment's downtime, or `null` if it was not measured. An outage that never ends counts to the end of the
   * run.
   */
  readonly downtimeMs: number | null;
  /** Whether the downtime never ended. */
  readonly isEndless: boolean;
  /**
   * Whether the downtime is a single outage in which writes failed. False if there were several outages, or if it
   * includes a second or more in which writes were acknowledged and later lost.
   */
  readonly isOneOutage: boolean;
  /** Whether a replica was promoted. */
  readonly hasFailover?: boolean;
  /** Replicas that are down or out of sync at the end. */
  readonly missingReplicas: number;
  /** The violated invariants, except those that only restate the downtime or the missing replicas. */
  readonly violated: readonly string[];
  /** Whether clients were served before the first fault. */
  readonly wasServed: boolean;
  /**
   * The number of things that did not go as planned: plan steps that had no target, were refused or did not finish, and
   * recorded applications whose replay could not continue.
   */
  readonly misses: number;
}

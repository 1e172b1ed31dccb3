/**
 * The outcome of a run: what was lost, for how long clients had no service, when redundancy was restored, and what was
 * assumed. It is computed once. The terminal, JSON, requirements, the library and the web UI render it and compute
 * nothing themselves.
 *
 * Invariant: a quantity that was not measured has no value, and a downtime that did not end has no length. Times are in
 * simulated milliseconds.
 */
import { type Phrase, renderMessage } from '../../base/text/phrase.ts';
import type { Speeds } from '../topology/size.ts';
import type { Omission } from '../topology/topology.ts';

/** A sentence in English, together with its localisable form. */
export interface Statement {
  readonly text: string;
  readonly phrase: Phrase;
}

/** A measured value, or the reason why it is unknown. */
export type Measurement<Value> =
  | { readonly measured: true; readonly value: Value }
  | { readonly measured: false; readonly reason: Statement };

/**
 * The extent of a data loss, in terms that do not depend on the length of the run:
 *
 * - `recent`: the last writes that a primary acknowledged.
 * - `isolated`: everything written to a primary while a partition isolated it.
 * - `snapshot`: everything since the last RDB snapshot.
 * - `shard`, `dataset`: all data of one shard, or of the deployment.
 * - `evicted`: keys evicted by a server at its memory limit, regardless of the fault.
 * - `scattered`: other writes, interleaved with writes that survived.
 */
export type LossExtent = 'none' | 'recent' | 'isolated' | 'snapshot' | 'evicted' | 'scattered' | 'shard' | 'dataset';

/**
 * The acknowledged writes that were lost. If a run lost data more than once, all fields except `writes` and `losses`
 * describe the worst loss.
 */
export interface DataLoss {
  readonly extent: LossExtent;
  readonly writes: number;
  /** Number of separate losses. */
  readonly losses: number;
  /** Time from the first lost write to the last, in this run. */
  readonly spanMs: number;
  /**
   * The longest period of writes, in ms, that this kind of loss can affect: the recovery point objective (RPO) that is
   * met. `null` if it is unbounded.
   */
  readonly rpoMs: number | null;
  /**
   * The longest period of lost writes that `min-replicas-max-lag` allows with the worst timing, in ms. Set only if that
   * setting ended this loss, by making the primary reject writes.
   */
  readonly allowedMs?: number;
  /** Set if `extent` is `snapshot` but no snapshot contained any of the run's data yet, so all of the data was lost. */
  readonly isUnsaved?: true;
  /** The server that acknowledged the lost writes, or `null` if none were lost. */
  readonly node: string | null;
  readonly clients: readonly string[];
  /** An estimate of this loss at the declared data size and write rate. Absent if no size is declared. */
  readonly atSize?: { readonly bytes: number } & ({ readonly keys: number } | { readonly writes: number });
}

/**
 * Time without service. A write counts as not served if it is rejected, gets no reply for one second, or is
 * acknowledged and later discarded.
 */
export type Downtime =
  | {
      readonly recovery: 'uninterrupted' | 'recovered';
      readonly totalMs: number;
      /**
       * Names a kind of command that an application did not send again after its recovery. A loop
       * may have died, so this downtime meets no bound.
       */
      readonly unresumed?: Statement;
    }
  /**
   * Service returned only in the recovery phase, after all faults had been ended. `otherMs` is the length of all other
   * outages.
   */
  | { readonly recovery: 'afterRepair'; readonly sinceMs: number; readonly untilMs: number; readonly otherMs: number }
  | { readonly recovery: 'never'; readonly sinceMs: number; readonly otherMs: number };

/** A time interval. `toMs` is `null` if it lasts until the end of the run. */
export interface Span {
  readonly fromMs: number;
  readonly toMs: number | null;
}

/**
 * Clients that experienced the same availability: the clients of a zone, a single client that differs from its zone, or
 * one application instance.
 */
export interface ClientGroup {
  readonly kind: 'zone' | 'client' | 'application';
  readonly name: string;
  /** The clients and availability probes in the group. */
  readonly members: readonly string[];
  /**
   * Whether a fault isolated these clients or hit their own machine. Such groups are reported but do not count towards
   * the deployment's downtime.
   */
  readonly isCutOff: boolean;
  readonly downtime: Measurement<Downtime>;
  readonly outages: readonly Span[];
  /** The intervals within `outages` in which writes were acknowledged and later discarded. */
  readonly discarded: readonly Span[];
  /** An application's downtime while its managed service's endpoint pointed to a working primary. */
  readonly beyondDelay?: Measurement<Downtime>;
}

/** The downtime of a run, overall and for each group of clients. */
export interface Availability {
  /** Downtime of the most affected group that is not cut off, including applications. */
  readonly downtime: Measurement<Downtime>;
  readonly groups: readonly ClientGroup[];
  /** The end of the measurement, which is the end of the recovery phase. */
  readonly endMs: number;
}

/** Whether all replicas of the deployment were back in sync. */
export type Redundancy =
  /** The deployment has no replicas (`none`), or no replica fell out of sync (`kept`). */
  | { readonly state: 'none' | 'kept' }
  /** All replicas got back in sync. `isAfterRepair` is true if that happened only in the recovery phase. */
  | { readonly state: 'restored'; readonly atMs: number; readonly afterMs: number; readonly isAfterRepair: boolean }
  /** Redundancy was not restored. `missing` lists the data nodes that are down or out of sync at the end. */
  | {
      readonly state: 'degraded';
      readonly replicas: number;
      readonly inSync: number;
      readonly missing: readonly string[];
    };

/** An action of a user's start script that the simulation does not model, found during a run. */
export interface RunOmission extends Omission {
  readonly phrase: Phrase;
}

/** What was simulated, and so what a result applies to: versions, chart, placement, load and unmodelled features. */
export interface Scope {
  readonly versions: readonly string[];
  /** Set if real server binaries ran. `versions` then lists the versions that they logged, such as `Redis 7.0.15`. */
  readonly hasBinaries?: true;
  /** The Helm chart whose behaviour is modelled, or `null` if there is none. */
  readonly chart: string | null;
  /** The chart's version. */
  readonly chartVersion?: string;
  /** Set if the chart, or only its version, was assumed because the files do not identify it. */
  readonly chartAssumed?: 'chart' | 'version';
  /** The Kubernetes operator and the version whose source was modelled. Absent if there is none. */
  readonly operator?: string;
  /** The assumed time after which the endpoint of a managed service moves. Absent for other deployments. */
  readonly failoverDelayMs?: number;
  readonly machines: number;
  /**
   * How many of `machines` are containers whose host is not specified. Set only if there are several. `check` does not
   * set it, and counts their shared Docker host as one machine instead.
   */
  readonly containers?: number;
  readonly zones: number;
  /** The request rate of the built-in clients. Applications add their own load. */
  readonly operationsPerSecond: number;
  /** Set if the only clients were outside the simulation. */
  readonly isOutsideOnly?: true;
  /**
   * The parts of the deployment that are not modelled: first those found in its files, then those found while its start
   * scripts ran.
   */
  readonly omissions: readonly (Omission | RunOmission)[];
  /**
   * The server behaviours and settings that the result depends on, but that are not modelled. They are named as in
   * docs/reference/versions.md. Absent if there are none.
   */
  readonly unmodelled?: readonly string[];
  /** The declared size with its defaults, in bytes and bytes a second. Absent if the dataset was tiny. */
  readonly size?: { readonly data: number; readonly writeRate: number; readonly keys: number; readonly speeds: Speeds };
}

/**
 * Why a long sync or load of a large dataset was interrupted: a Redis limit (`outputBuffer`, `timeout`), or the
 * platform's memory limit, Kubernetes probe or grace period.
 */
export type SizeCause = 'outputBuffer' | 'timeout' | 'memory' | 'probe' | 'grace';

/** A server that lost its link during a full sync, or that the platform terminated. */
export interface Interruption {
  readonly node: string;
  readonly atMs: number;
  readonly cause: SizeCause;
  readonly during: 'sync' | 'load' | 'service';
}

/** A server whose last attempts to load or sync were all interrupted. */
export interface SyncLoop {
  readonly node: string;
  readonly cause: SizeCause;
  readonly attempts: number;
}

/** Statistics on the full syncs and data loads in a run with a declared dataset size, excluding the warm-up. */
export interface SyncsAtSize {
  /** The number of full syncs that began. */
  readonly fullSyncs: number;
  /** The longest time from the start of a full sync until its replica had caught up, or `null` if none completed. */
  readonly longestSyncMs: number | null;
  /** The longest time that a server took to load its own files, or `null` if no server loaded any. */
  readonly longestLoadMs: number | null;
  /** The first 50 cases in which a server lost its link during a full sync, or was terminated by the platform. */
  readonly interruptions: readonly Interruption[];
  readonly loops: readonly SyncLoop[];
  /** The servers that were still loading or syncing at the end, other than the servers in `loops`. */
  readonly unfinished: readonly string[];
  /**
   * How often a replica's full sync was still in progress when that replica was promoted, or when a plan step stopped
   * another server.
   */
  readonly stopsDuringSync: number;
}

/** The effects of the declared data size on a run. */
export interface SizeOutcome extends SyncsAtSize {
  /** When the recovery phase began. Time in which a server loads or syncs is added to the scenario's duration. */
  readonly durationMs: number;
  /** Why the servers could not be filled with the declared dataset before the plan began. If set, the run fails. */
  readonly unfilled?: Statement;
}

/**
 * A race between a server's return and a failover. The result depends on the order of these events, so another seed or
 * start time may end differently.
 */
export interface Race {
  readonly node: string;
  /** When the server returned. */
  readonly atMs: number;
  /**
   * The kind of race:
   * - `data`: the server returned without its latest data, and other servers may copy that state.
   * - `failover`: a primary was back, with its data, before the failover that replaced it.
   */
  readonly about: 'data' | 'failover';
}

/** The outcome for one of several independent groups of servers, such as a cache beside a queue. */
export interface GroupOutcome {
  /** The name of the group's first primary. */
  readonly name: string;
  /** The group's data nodes. */
  readonly nodes: readonly string[];
  /** The number of writes that they acknowledged. */
  readonly acknowledged: number;
  readonly data: Measurement<DataLoss>;
  /** The downtime that the group's availability probes measured. */
  readonly downtime: Measurement<Downtime>;
}

/** One line of a summary. */
export interface SummaryLine<Topic extends string> extends Statement {
  readonly topic: Topic;
  /** `bad` means that data or service was lost permanently. `warning` means that something is degraded or unknown. */
  readonly tone: 'good' | 'neutral' | 'warning' | 'bad';
}

export type RunTopic =
  | 'faults'
  | 'data'
  | 'downtime'
  | 'group'
  | 'applications'
  | 'cause'
  | 'redundancy'
  | 'size'
  | 'scope';

/** The data loss, downtime and redundancy of a run. */
export interface RunOutcome {
  /** The acknowledged writes that were lost. */
  readonly data: Measurement<DataLoss>;
  /** The downtime, overall and for each group of clients. */
  readonly availability: Availability;
  /** Whether all replicas were back in sync. */
  readonly redundancy: Measurement<Redundancy>;
  /**
   * What was simulated, and so what the outcome applies to: versions, chart, placement, load and unmodelled features.
   */
  readonly scope: Scope;
  /**
   * Servers that were restarted at the end so that the data could be read back. See the scenario option
   * `restartsIfDown`.
   */
  readonly restarted: readonly string[];
  /** The loss and downtime of each independent group of servers. Absent if there is only one. */
  readonly serverGroups?: readonly GroupOutcome[];
  /** The effects of the declared data size. Absent if no size is declared. */
  readonly size?: SizeOutcome;
  /** A race between a server's return and a failover. Absent if the run had none. */
  readonly race?: Race;
  /** The outcome in sentences. */
  readonly summary: readonly SummaryLine<RunTopic>[];
}

/** The state of a data node. `stale` is a replica that is not in sync with a running primary. */
export type NodeState = 'primary' | 'replica' | 'stale' | 'paused' | 'down';

/** The states of a data node over time. Each state lasts until the next one begins. */
export interface NodeHistory {
  readonly name: string;
  readonly states: readonly { readonly fromMs: number; readonly state: NodeState }[];
}

export const statement = (phrase: Phrase): Statement => ({ text: renderMessage(phrase), phrase });

export const measured = <Value>(value: Value): Measurement<Value> => ({ measured: true, value });

export const notMeasured = (reason: Phrase): Measurement<never> => ({ measured: false, reason: statement(reason) });

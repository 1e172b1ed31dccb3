/**
 * The outcome of a run: what was lost, for how long clients had no service, when redundancy was restored, and what was
 * assumed. It is computed once. The terminal, JSON, requirements, the library and the web UI render it and compute
 * nothing themselves.
 *
 * Always holds: a quantity that was not measured has no value, and a downtime that did not end has no length. Times are
 * virtual ms.
 */
import { type Phrase, inWords } from '../text/phrase.ts';
import type { Omission } from '../topology/topology.ts';

/** A sentence in English, and as a message for other languages. */
export interface Statement {
  readonly text: string;
  readonly phrase: Phrase;
}

/** A quantity, or the reason why it is unknown. */
export type Measurement<Value> =
  | { readonly measured: true; readonly value: Value }
  | { readonly measured: false; readonly reason: Statement };

/**
 * What was lost, in terms that do not depend on the length of the run:
 * - `recent`: the last writes that a primary acknowledged;
 * - `isolated`: everything that clients wrote to a primary that a partition had isolated;
 * - `snapshot`: everything since the last RDB snapshot;
 * - `shard`, `dataset`: all data of one shard, or of the deployment;
 * - `evicted`: keys that a full server evicted, whatever the fault was;
 * - `scattered`: other writes between some that survived.
 */
export type LossExtent = 'none' | 'recent' | 'isolated' | 'snapshot' | 'evicted' | 'scattered' | 'shard' | 'dataset';

/**
 * The acknowledged writes that are gone. If a run lost data more than once, all but `writes` and `losses` describe the
 * worst loss.
 */
export interface DataLoss {
  readonly extent: LossExtent;
  readonly writes: number;
  /** How many separate losses there were. */
  readonly losses: number;
  /** From the first lost write to the last, in this run. */
  readonly spanMs: number;
  /**
   * How many ms of writes such a loss can take (the recovery point objective that it meets). Null: there is no bound.
   */
  readonly rpoMs: number | null;
  /** The server that had acknowledged the writes; null if none were lost. */
  readonly node: string | null;
  readonly clients: readonly string[];
}

/**
 * The time without service. A write that is refused, unanswered for a second, or acknowledged and then discarded is not
 * service.
 */
export type Downtime =
  | { readonly recovery: 'uninterrupted' | 'recovered'; readonly totalMs: number }
  /**
   * Service returned only in the recovery phase, after all faults had been ended. `otherMs`: the length of all other
   * outages.
   */
  | { readonly recovery: 'afterRepair'; readonly sinceMs: number; readonly untilMs: number; readonly otherMs: number }
  | { readonly recovery: 'never'; readonly sinceMs: number; readonly otherMs: number };

/** A period; `toMs` is null if it lasts to the end of the run. */
export interface Span {
  readonly fromMs: number;
  readonly toMs: number | null;
}

/**
 * Clients that had the same service: those of a zone, one client that differs from its zone, or one instance of an
 * application.
 */
export interface ClientGroup {
  readonly kind: 'zone' | 'client' | 'application';
  readonly name: string;
  /** The clients and availability probes in it. */
  readonly members: readonly string[];
  /**
   * A fault isolated these clients, or hit their own machine. They are reported, but do not count for the deployment's
   * downtime.
   */
  readonly isCutOff: boolean;
  readonly downtime: Measurement<Downtime>;
  readonly outages: readonly Span[];
  /** The periods, within `outages`, in which writes were acknowledged and later discarded. */
  readonly discarded: readonly Span[];
}

export interface Availability {
  /** Of the most affected group that is not cut off, applications included. */
  readonly downtime: Measurement<Downtime>;
  readonly groups: readonly ClientGroup[];
  /** Until when it was measured: the end of the recovery phase. */
  readonly endMs: number;
}

/** Whether the deployment had all its replicas in sync again. */
export type Redundancy =
  /** `none`: it has no replicas. `kept`: no replica fell out of sync. */
  | { readonly state: 'none' | 'kept' }
  /** `isAfterRepair`: only in the recovery phase, after all faults had been ended. */
  | { readonly state: 'restored'; readonly atMs: number; readonly afterMs: number; readonly isAfterRepair: boolean }
  /** `missing`: the data nodes that are down or out of sync at the end. */
  | {
      readonly state: 'degraded';
      readonly replicas: number;
      readonly inSync: number;
      readonly missing: readonly string[];
    };

/** What the result assumes. */
export interface Scope {
  readonly versions: readonly string[];
  /** The Helm chart whose behaviour is modelled; null if there is none. */
  readonly chart: string | null;
  readonly machines: number;
  readonly zones: number;
  /** Of the built-in clients. Applications add their own load. */
  readonly operationsPerSecond: number;
  readonly omissions: readonly Omission[];
}

/** One line of a summary. */
export interface SummaryLine<Topic extends string> extends Statement {
  readonly topic: Topic;
  /** `bad`: data or service was lost for good. `warning`: something is degraded or unknown. */
  readonly tone: 'good' | 'neutral' | 'warning' | 'bad';
}

export type RunTopic = 'faults' | 'data' | 'downtime' | 'cause' | 'redundancy' | 'scope';

export interface RunOutcome {
  readonly data: Measurement<DataLoss>;
  readonly availability: Availability;
  readonly redundancy: Measurement<Redundancy>;
  readonly scope: Scope;
  /** Servers that were started at the end, so that the data could be read back: see `restartsIfDown` of scenarios. */
  readonly restarted: readonly string[];
  readonly summary: readonly SummaryLine<RunTopic>[];
}

/** What a data node was doing. `stale`: a replica that is not in sync with a running primary. */
export type NodeState = 'primary' | 'replica' | 'stale' | 'paused' | 'down';

/** The states of a data node, each from its time to that of the next. */
export interface NodeHistory {
  readonly name: string;
  readonly states: readonly { readonly fromMs: number; readonly state: NodeState }[];
}

export const statement = (phrase: Phrase): Statement => ({ text: inWords(phrase), phrase });

export const measured = <Value>(value: Value): Measurement<Value> => ({ measured: true, value });

export const notMeasured = (reason: Phrase): Measurement<never> => ({ measured: false, reason: statement(reason) });

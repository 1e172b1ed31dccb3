/**
 * The schema of a trace: a header, then one record for each event and for each instrumentation event within it.
 *
 * IDs count 1, 2, 3… without gaps. A parent's ID is smaller than its child's, and 0 means no parent. Removing a field
 * or changing its meaning needs a new version; new fields and new kinds do not.
 */
import type { DataPreview, ServerStatus } from '../../../engine/index.ts';
import type { TraceKindName } from './kinds.ts';

/** The maximum number of events that the web UI shows. A larger run would exhaust the browser's memory. */
export const SHOWN_EVENTS_MAX = 4_000_000;

/** The version of the trace format. */
export const TRACE_VERSION = 1;

/** The kind-specific fields of a trace record, as plain data. */
export type TraceDetail = Readonly<Record<string, unknown>>;

export interface TraceHeader {
  readonly trace: 'faultline';
  readonly version: typeof TRACE_VERSION;
  readonly seed: number;
}

/** The last `bytes` that arrived for a process on a connection, and that its program will never get. */
export interface UnreadData {
  readonly connection: number;
  readonly node: string;
  readonly bytes: number;
}

export interface TraceRecord {
  readonly id: number;
  /** The simulated time, in microseconds. */
  readonly at: number;
  /** The record that scheduled this one, or the event during which it was created. */
  readonly parent: number;
  readonly kind: TraceKindName;
  /** The name of the process or machine. */
  readonly node: string;
  /** `a` and `b` are the integers included in the trace hash. */
  readonly a: number;
  readonly b: number;
  readonly detail: TraceDetail | null;
  /** The bytes of a segment. They may contain passwords, and are not written to trace files. */
  readonly payload?: string;
  /** The data that was discarded since the previous record. It is not part of the trace hash. */
  readonly unread?: readonly UnreadData[];
}

/** A polled view of state that no trace record reports. Reading it does not affect the simulation. */
export interface Gauge {
  /**
   * What is polled: a pod's status (`pod`), or whether a process's event loop is blocked (`blocked`, non-empty if so).
   */
  readonly kind: 'pod' | 'blocked';
  readonly name: string;
  readonly read: () => string;
}

/**
 * A polled view of the data of the process `name`. `digest`, `read` and `status` return `null` unless the process is a
 * data server run by the built-in engine.
 */
export interface DataGauge {
  readonly kind: 'data';
  readonly name: string;
  /** Returns a number that changes whenever the data does. */
  readonly digest: () => number | null;
  readonly read: (onlyExpiring: boolean) => DataPreview | null;
  readonly status?: () => ServerStatus | null;
  /** Returns the path and size of each file in the process's data directory. */
  readonly files?: () => readonly (readonly [path: string, bytes: number])[];
}

/** Receives every trace record, in ID order. Must not modify the simulation. */
export interface TraceSink {
  record(record: TraceRecord): void;
  /** Receives each new gauge, with which the sink can poll state outside the trace, such as a pod's status. */
  watch?(gauge: Gauge): void;
  /** Receives a gauge for each new process, with which the sink can poll its data and files. */
  watchData?(gauge: DataGauge): void;
  /** Receives the replication ID and offset of each tracked write that a server acknowledged to its client. */
  acknowledge?(id: string, offset: number): void;
}

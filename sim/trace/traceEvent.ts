/**
 * The schema of a trace: a header, then one record for each event and for each note that was made in one.
 *
 * Ids count 1, 2, 3… without a gap; a parent's id is smaller than its child's (0: it has no parent). Removing a field
 * or changing its meaning needs a new version; new fields and new kinds do not.
 */
import type { DataPreview, ServerStatus } from '../../engine/index.ts';
import type { KindName } from '../time/kinds.ts';

/** A run with more cannot be shown in a browser, whose memory it would not leave. */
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

export interface TraceRecord {
  readonly id: number;
  /** The simulated time, in microseconds. */
  readonly at: number;
  /** The record that scheduled this one, or the event during which it was created. */
  readonly parent: number;
  readonly kind: KindName;
  /** The name of the process or machine. */
  readonly node: string;
  /** `a` and `b` are the integers included in the trace hash. */
  readonly a: number;
  readonly b: number;
  readonly detail: TraceDetail | null;
  /** The bytes of a segment. They may contain passwords, and are not written to trace files. */
  readonly payload?: string;
}

/** A state that no record reports. Reading it does not affect the simulation. */
export interface Gauge {
  /** `pod`: the status of the pod `name`. `blocked`: non-empty while the process `name` is in one long turn. */
  readonly kind: 'pod' | 'blocked';
  readonly name: string;
  readonly read: () => string;
}

/** The data of the process `name`. The first three functions return `null` unless the engine runs a data server in it. */
export interface DataGauge {
  readonly kind: 'data';
  readonly name: string;
  /** A number that changes with the data. */
  readonly digest: () => number | null;
  readonly read: (onlyExpiring: boolean) => DataPreview | null;
  readonly status?: () => ServerStatus | null;
  /** The path and size of each file in its data directory. */
  readonly files?: () => readonly (readonly [path: string, bytes: number])[];
}

/** Receives every trace record, in ID order. Must not modify the simulation. */
export interface TraceSink {
  record(record: TraceRecord): void;
  /** Receives each gauge that is created while the sink is attached. */
  watch?(gauge: Gauge): void;
  /** The same for the data of each process. */
  watchData?(gauge: DataGauge): void;
  /** Receives the replication position of each write that the ledger counts as acknowledged. */
  acknowledge?(id: string, offset: number): void;
}

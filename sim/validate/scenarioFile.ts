/**
 * The types of a scenario file.
 * Generated from the scenario schema by `FAULTLINE_GOLDEN=write npx vitest run test/golden`.
 */
import type { DnsInput, SizeInput, TopologyInput } from './topologyInput.ts';
import type { WorkloadInput } from './workloadInput.ts';
import type { ChaosInput, EventInput, Strike } from './planInput.ts';

/** A scenario. */
export interface ScenarioFile {
  /** The location of the JSON Schema, for editors. */
  readonly $schema?: string;
  /** The name shown in reports. */
  readonly name: string;
  /** A one-line description of what it demonstrates. */
  readonly teaches?: string;
  /** The deployment to simulate. */
  readonly topology: TopologyInput | File;
  /** The clients and probes (default: three clients, and one probe per zone). */
  readonly workload?: WorkloadInput;
  /** The faults and actions applied to the deployment. */
  readonly plan?: readonly Strike[] | ChaosInput;
  /** How long the workload and the plan run. */
  readonly durationMs?: number;
  /** The length of the fault-free recovery phase that follows. */
  readonly settlingMs?: number;
  /** If some data cannot be read back at the end, start the servers that are down first. */
  readonly restartsIfDown?: boolean;
  /** The Unix time on the servers' clocks at the start (default: 1700000000). */
  readonly startUnixSeconds?: number;
  /** In a saved run, the version of `random` that drew it; it has no effect. */
  readonly drawnByVersion?: number;
  /** 'spread' (default) gives each cluster node's timer a random phase; 'aligned' repeats runs that were saved without this field. */
  readonly timers?: 'spread' | 'aligned';
  /** False makes the known defects of the servers' versions fail the run (default: true). */
  readonly excuses?: boolean;
  /** The expected results; safety invariants must hold even if they are not listed. */
  readonly expects?: Expectations;
}

/** A deployment file next to the scenario. */
interface File {
  /** A Compose file, Kubernetes manifests, Helm values, redis.conf or nodes.conf. */
  readonly file: string;
  /** How DNS behaves without a fault. */
  readonly dns?: DnsInput;
  /** The dataset size and write rate to simulate (default: a tiny dataset). */
  readonly size?: SizeInput;
}

/** The expected results; safety invariants must hold even if they are not listed. */
interface Expectations {
  /** The expected verdict of each invariant; `any` accepts every verdict. */
  readonly verdicts?: Readonly<Record<string, 'holds' | 'violated' | 'unknown' | 'not exercised' | 'not observable' | 'any'>>;
  /** The node that accepts writes at the end; several in a cluster. */
  readonly primary?: string | readonly string[];
  /** The primary that each process replicates from at the end. */
  readonly follows?: Readonly<Record<string, string>>;
  /** Limits on each client's downtime and errors. */
  readonly clients?: Readonly<Record<string, ClientExpectation>>;
  /** Lines that must or must not be logged. */
  readonly logs?: readonly LogExpectation[];
  /** Writes acknowledged. */
  readonly acknowledged?: Bounds;
  /** Lost writes. */
  readonly lost?: Bounds;
  /** Unexpected lost writes. */
  readonly bugs?: Bounds;
  /** Unverified writes. */
  readonly unknown?: Bounds;
  /** Ms without writes in the least affected zone; writes that are discarded later count as service, so a split brain can meet this bound: prefer downtimeMs. */
  readonly unavailableMs?: Bounds;
  /** Lost writes acknowledged by WAIT. */
  readonly waitedLost?: Bounds;
  /** Full syncs. */
  readonly fullSyncs?: Bounds;
  /** Maximum staleness ms. */
  readonly staleMs?: Bounds;
  /** Failovers. */
  readonly failovers?: Bounds;
  /** Longest failover ms. */
  readonly failoverMs?: Bounds;
  /** Rejected plan steps. */
  readonly refused?: Bounds;
  /** Invariants violated. */
  readonly violated?: Bounds;
  /** The downtime that reports print, in ms; it includes the time in which writes are accepted and later discarded. */
  readonly downtimeMs?: Bounds;
  /** The allowed difference between the medians of the simulation and real Redis in the `compare` command. */
  readonly tolerance?: Tolerance;
  /** Events that must occur in this order; other events may occur in between, and the same events may also occur earlier. */
  readonly order?: readonly EventInput[];
}

/** Limits on a client's downtime and errors. */
interface ClientExpectation {
  /** Total time without a reply, in ms. */
  readonly outageMs?: Bounds;
  /** How many operations may fail with each error. */
  readonly errors?: Readonly<Record<string, Bounds>>;
}

/** Inclusive bounds for a metric; omit one to leave that side unbounded. */
interface Bounds {
  /** At least. */
  readonly min?: number;
  /** At most. */
  readonly max?: number;
}

/** Log lines that contain a given text. */
interface LogExpectation {
  /** The text that the line must contain. */
  readonly text: string;
  /** The process that logs it (default: any). */
  readonly node?: string;
  /** The number of matching lines (default: at least one). */
  readonly times?: Bounds;
}

/** The allowed difference between the medians of the simulation and real Redis in the `compare` command. */
interface Tolerance {
  /** Relative tolerance for a metric. */
  readonly percent?: number;
  /** Absolute tolerance for a duration. */
  readonly ms?: number;
  /** Tolerance for a percentage, in percentage points. */
  readonly points?: number;
  /** The write outage above which a run is slow; the share of slow runs is compared, and the durations of the others. */
  readonly slowMs?: number;
}

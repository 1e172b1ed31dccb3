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
  /** The scenario's name in reports. */
  readonly name: string;
  /** A one-line description of what the scenario demonstrates. */
  readonly teaches?: string;
  /** The deployment to simulate, defined inline or imported from a file. */
  readonly topology: TopologyInput | File;
  /** The clients that send requests, and the availability probes that measure downtime (default: three clients and one probe per zone; in a cluster, four clients and one probe per zone and slot range). */
  readonly workload?: WorkloadInput;
  /** The faults and actions applied to the deployment: a list of steps, or a generator of random plans. */
  readonly plan?: readonly Strike[] | ChaosInput;
  /** How long the workload and the plan run. */
  readonly durationMs?: number;
  /** The length of the recovery phase: the time without faults after `durationMs`, before the data is read back. */
  readonly settlingMs?: number;
  /** Whether to restart the servers that are down if some data cannot be read back at the end; the run then waits another `settlingMs` and reads the data again. */
  readonly restartsIfDown?: boolean;
  /** The Unix time on the servers' clocks at the start (default: 1700000000). */
  readonly startUnixSeconds?: number;
  /** The version of the `random` generator that generated this saved scenario; does not affect the run. */
  readonly drawnByVersion?: number;
  /** Whether the cron timers of cluster nodes start at random offsets (`spread`) or all in phase (`aligned`); `aligned` reproduces runs that were saved without this field (default: `spread`). */
  readonly timers?: 'spread' | 'aligned';
  /** Whether overlapping faults with the same effect each last for their own duration (`independent`), or the first to end clears the effect (`linked`); `linked` reproduces runs that were saved without this field (default: `independent`). */
  readonly overlaps?: 'independent' | 'linked';
  /** Whether a violation that is caused by a known bug of the server's Redis or Valkey version is tolerated; if false, such a violation fails the run (default: true). */
  readonly excuses?: boolean;
  /** The expected results; safety invariants must hold even if they are not listed. */
  readonly expects?: Expectations;
}

/** A deployment file next to the scenario. */
interface File {
  /** The name of the deployment file, in the scenario's directory: a Compose file, Kubernetes manifests, Helm values, redis.conf or nodes.conf. */
  readonly file: string;
  /** How DNS behaves while no DNS fault is injected. */
  readonly dns?: DnsInput;
  /** The dataset size and write rate to simulate (default: a tiny dataset). */
  readonly size?: SizeInput;
}

/** The expected results; safety invariants must hold even if they are not listed. */
interface Expectations {
  /** The expected verdict of each invariant, keyed by the invariant's name; `any` accepts every verdict. */
  readonly verdicts?: Readonly<Record<string, 'holds' | 'violated' | 'unknown' | 'not exercised' | 'not observable' | 'any'>>;
  /** The name of the process that must accept writes at the end of the run; in a cluster, the names of all such processes. */
  readonly primary?: string | readonly string[];
  /** The name of the primary that each replica must replicate from at the end of the run, keyed by the replica's name. */
  readonly follows?: Readonly<Record<string, string>>;
  /** Limits on each client's downtime and errors, keyed by the client's name. */
  readonly clients?: Readonly<Record<string, ClientExpectation>>;
  /** The lines that the processes must or must not log. */
  readonly logs?: readonly LogExpectation[];
  /** Bounds on the number of writes that a server acknowledged, among those that the write ledger tracks. */
  readonly acknowledged?: Bounds;
  /** Bounds on the number of acknowledged writes that were lost. */
  readonly lost?: Bounds;
  /** Bounds on the number of lost writes that the configuration and the faults do not explain, which indicates a bug. */
  readonly bugs?: Bounds;
  /** Bounds on the number of acknowledged writes that could not be verified as either kept or lost. */
  readonly unknown?: Bounds;
  /** Bounds on the time for which writes were rejected or got no reply in the least affected zone, in ms. Writes that are acknowledged and later discarded count as successful, so a split brain can meet these bounds. Prefer `downtimeMs`. */
  readonly unavailableMs?: Bounds;
  /** Bounds on the number of writes that were lost although WAIT had confirmed them on the requested replicas. */
  readonly waitedLost?: Bounds;
  /** Bounds on the number of full syncs in the run, including the initial syncs of the replicas. */
  readonly fullSyncs?: Bounds;
  /** Bounds on the staleness of the stalest read, in ms: how long before the read a newer write had been acknowledged. */
  readonly staleMs?: Bounds;
  /** Bounds on the number of Sentinel or cluster failovers that switched to a new primary. */
  readonly failovers?: Bounds;
  /** Bounds on the duration of the longest failover, from its start until the switch to the new primary, in ms. */
  readonly failoverMs?: Bounds;
  /** Bounds on the number of plan steps that were rejected, other than steps with `mayMiss`; without this field, such a step fails the run. */
  readonly refused?: Bounds;
  /** Bounds on the number of invariants that were violated. */
  readonly violated?: Bounds;
  /** Bounds on the downtime that reports print, in ms; downtime includes the time in which writes are accepted and later discarded. */
  readonly downtimeMs?: Bounds;
  /** How far a metric's median in the simulation may differ from its median on real Redis in the `compare` command; a difference counts only if it exceeds both the relative and the absolute tolerance. */
  readonly tolerance?: Tolerance;
  /** Events that must occur in this order; other events may occur in between, and the same events may also occur earlier. */
  readonly order?: readonly EventInput[];
}

/** Limits on a client's downtime and errors. */
interface ClientExpectation {
  /** Bounds on the total time for which the client got no successful reply, in ms. */
  readonly outageMs?: Bounds;
  /** Bounds on the number of the client's failed operations, keyed by error. */
  readonly errors?: Readonly<Record<string, Bounds>>;
}

/** Inclusive bounds for a metric; omit one to leave that side unbounded. */
interface Bounds {
  /** The lowest allowed value, inclusive (default: no lower bound). */
  readonly min?: number;
  /** The highest allowed value, inclusive (default: no upper bound). */
  readonly max?: number;
}

/** An expectation about how many log lines contain a given text. */
interface LogExpectation {
  /** The text to search for in the log lines. */
  readonly text: string;
  /** The name of the process whose log is searched (default: all processes). */
  readonly node?: string;
  /** Bounds on the number of log lines that contain the text (default: at least one). */
  readonly times?: Bounds;
}

/** How far a metric's median in the simulation may differ from its median on real Redis in the `compare` command; a difference counts only if it exceeds both the relative and the absolute tolerance. */
interface Tolerance {
  /** The relative tolerance for the difference between a metric's medians, in percent (default: 20). */
  readonly percent?: number;
  /** The absolute tolerance for a metric that is a duration, such as downtime (default: 500). */
  readonly ms?: number;
  /** The absolute tolerance for a metric that is a percentage, such as lost writes, in percentage points (default: 1). */
  readonly points?: number;
  /** The write outage above which a run counts as slow. The `compare` command then compares the percentages of slow runs, and leaves those runs out of the medians of durations. */
  readonly slowMs?: number;
}

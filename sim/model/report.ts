/**
 * The types of a run's report, which is the JSON document of `faultline run`. Other tools depend on its field names.
 */
import type { TestAction } from './results/testActions.ts';
import type { ManagedServiceSpec } from './topology/managed.ts';
import type { Causes } from './results/experiments.ts';
import type { RunExplanation } from './results/explanation.ts';
import type { NodeHistory, RunOutcome, Statement } from './results/outcome.ts';
import type { LossRule } from '../base/text/lossPhrases.ts';
import type { Phrase, Wording } from '../base/text/phrase.ts';
import type { Overlaps, PlanEntry, Timers, Verdict } from './scenario.ts';
import type { AppReport } from './results/appReport.ts';

/** A known defect of the server's version that occurred in the run and was tolerated. */
export interface ExcusedDefect {
  /** The upstream pull request that fixes the defect, such as `valkey#782`. `null` if no upstream report is known. */
  readonly issue: string | null;
  readonly url: string | null;
  /** The affected servers whose version has the defect. */
  readonly nodes: readonly string[];
  /** What the defect does. */
  readonly detail: string;
  /** `detail` in localisable form. */
  readonly phrase: Phrase;
}

export type * from './results/appReport.ts';

/**
 * What became of one server's copy of a lost write:
 *
 * - `died`: it was lost with the memory of its process.
 * - `discarded`: another node's data replaced it.
 * - `kept`: it is still there, but clients are not sent to it.
 * - `moved`: MIGRATE gave it to another node.
 * - `taken`: a command, or a move of the key or slot, removed it.
 * - `evicted`: it was deleted or rejected for lack of memory.
 * - `promoted`: the node was promoted before it had the write.
 */
export type CopyFate = 'died' | 'discarded' | 'kept' | 'moved' | 'taken' | 'evicted' | 'promoted' | 'unexplained';

/**
 * One step in the explanation of a lost write: what happened to one server's copy of the write, and which rule of
 * Redis's behaviour makes that loss expected.
 */
export interface CauseStep {
  /** The server that held this copy of the lost write. */
  readonly node: string;
  /** The ID of the trace event. `atMs` is its simulated time. */
  readonly event: number;
  readonly atMs: number;
  /** What happened, such as a power loss before any replica had the write. */
  readonly what: string;
  /** The rule under which losing this copy is expected. `null` if there is none, which indicates a bug. */
  readonly rule: string | null;
  /** `what` in localisable form. `rulePhrase` is the same for `rule`. */
  readonly phrase?: Phrase;
  readonly rulePhrase?: Phrase;
  /**
   * What became of this server's copy of the lost write, as a code. `ruleId` is the code of `rule`.
   */
  readonly fate?: CopyFate;
  readonly ruleId?: LossRule;
  /** The primary that evicted the key. */
  readonly by?: string;
  /**
   * When the node restarted without the write. Set only if the loss is `unexplained`, and the node's disk should have
   * kept the write.
   */
  readonly restartedMs?: number;
  /**
   * The `appendfsync` setting, and whether the server had reported the write as fsynced. Set only if the loss is
   * `unexplained`.
   */
  readonly aof?: { readonly policy: string; readonly isSynced: boolean };
}

/** An acknowledged write that was lost, and why. */
export interface LostWrite {
  readonly client: string;
  readonly operation: string;
  readonly invokedMs: number;
  readonly acknowledgedMs: number;
  /** The server that executed the write. Absent if that is not known. */
  readonly node?: string;
  /** The ID of the trace event that delivered the reply. */
  readonly acknowledgedEvent?: number;
  /**
   * The write's execution: `atMs` is its time, and `event` is its trace event ID. `copies` names the other servers that
   * had the write at some point.
   */
  readonly execution?: { readonly atMs: number; readonly event: number; readonly copies: readonly string[] };
  /** The replication position at which the write was executed, as `id:offset`. `null` if no node executed it. */
  readonly position: string | null;
  /** Number of replicas that WAIT reported to have the write. `null` if no WAIT was sent or it got no reply. */
  readonly acknowledgedBy: number | null;
  /** Whether the loss is expected under this configuration. */
  readonly permitted: boolean;
  /** A one-line classification of the loss. */
  readonly cause: string;
  /** `cause` in localisable form. */
  readonly phrase?: Phrase;
  /** What happened to the write on each server that had a copy of it. */
  readonly chain: readonly CauseStep[];
}

/** What became of the acknowledged writes. Each one survived, was superseded, was lost or is unknown. */
export interface LedgerReport {
  /** Number of tracked writes that a server acknowledged. */
  readonly acknowledged: number;
  /** Number of acknowledged writes that are present at the end. */
  readonly survived: number;
  /** Number of acknowledged writes that a later write replaced, or whose keys expired before they could be lost. */
  readonly superseded: number;
  /** Number of acknowledged writes that were lost: the sum of `permitted` and `bugs`. */
  readonly lost: number;
  /** Number of losses that are expected under this configuration. */
  readonly permitted: number;
  /** Number of lost writes that the configuration and the faults do not explain, which indicates a bug. */
  readonly bugs: number;
  /** Number of acknowledged writes that could not be verified. */
  readonly unknown: number;
  /** Number of writes that failed or got no reply. `unacknowledgedEffective` counts those that took effect anyway. */
  readonly unacknowledged: number;
  readonly unacknowledgedEffective: number;
  /**
   * Acknowledged writes that WAIT also confirmed on the requested number of replicas, and how many of them were lost.
   */
  readonly waited: { readonly acknowledged: number; readonly lost: number };
  /** Lost writes, with their causes. */
  readonly lostWrites: readonly LostWrite[];
}

/** A client call that demonstrates a violation, alone or together with other calls. */
export interface EvidenceCall {
  readonly client: string;
  /** The number of the client connection used, or 0 if unknown. */
  readonly process: number;
  /** The request, such as `write shared:0 C1:7`. */
  readonly call: string;
  readonly invokedMs: number;
  /** When the call completed, or `null` if it never got a reply. */
  readonly completedMs: number | null;
  /** The result of the client's call, or `null` if it has no meaningful result. */
  readonly result: string | null;
}

/** An event or a value that an invariant compared. */
export interface EvidenceEvent {
  readonly atMs: number;
  /** The server or client at which the event was observed. */
  readonly node: string;
  /** The ID of the trace event that the node was handling, such as the arrival of a message. 0 if there is none. */
  readonly event: number;
  /** A description of the event, as a complete sentence. */
  readonly text: string;
  /** `text` in localisable form. */
  readonly phrase?: Phrase;
}

/** When and where an invariant was violated, with the evidence. */
export interface ViolationReport {
  /** The time of the violation. For an invariant of the final state, this is the end of the run. */
  readonly atMs: number;
  /** The servers and clients that `events` mention. */
  readonly nodes: readonly string[];
  /** The events that show the violation, sorted by time. */
  readonly events: readonly EvidenceEvent[];
}

/** A lock that two clients held at the same time, from `atMs` on. */
export interface LockConflict {
  readonly key: string;
  readonly clients: readonly string[];
  readonly atMs: number;
  readonly forMs: number;
}

/** The result of one invariant. */
export interface VerdictReport {
  /** The name of the invariant. */
  readonly name: string;
  readonly verdict: Verdict;
  /** The expected verdict, or `null` if the scenario does not list the invariant. */
  readonly expected: Verdict | null;
  /** A description of what the invariant checked, or of how it was violated. */
  readonly detail: string;
  /** `detail` in localisable form. Absent for custom invariants. */
  readonly phrase?: Phrase;
  /** Set if the invariant was violated by an outage that was unavoidable. It explains why. */
  readonly excuse?: string;
  /** `excuse` in localisable form. */
  readonly excusePhrase?: Phrase;
  /** Number of comparisons made. Absent if the invariant does not count them. */
  readonly comparisons?: number;
  /** The ID of the trace event of the first violation. */
  readonly event?: number;
  /** The evidence of the first violation. Absent for real processes, and if a custom invariant gives none. */
  readonly violation?: ViolationReport;
  /** For a violated consistency invariant: calls that cannot all be correct, sorted by invocation time. */
  readonly evidence?: readonly EvidenceCall[];
  /** For a violated `lock-exclusion`: the first conflict. */
  readonly lock?: LockConflict;
  /**
   * Set for a custom `sometimes` assertion, which must hold in at least one run of a campaign rather than in every run.
   */
  readonly isSometimes?: true;
}

/** A run metric for which the scenario sets bounds. */
export interface BoundReport {
  readonly name: string;
  /** The English name of the metric. */
  readonly what: string;
  readonly value: number;
  /** The lower bound. `min` and `max` are inclusive, and `null` means no limit on that side. */
  readonly min: number | null;
  readonly max: number | null;
}

/** The outcome of one plan step. */
export interface StrikeReport {
  /** The step of the plan. */
  readonly entry: PlanEntry;
  /** The simulated time at which the step ran, or `null` if it never ran (not exercised). */
  readonly atMs: number | null;
  /** The concrete target that the plan step's name or role resolved to, or `null` if it matched nothing. */
  readonly resolved: string | null;
  /** The processes or machines that the step hit. Absent if it matched nothing. */
  readonly targets?: readonly string[];
  /** The machines in each group of a partition, or at the two ends of the affected links if the step names both. */
  readonly sides?: readonly (readonly string[])[];
  /** When a fault ended, or an action reported its last result. Absent if neither happened. */
  readonly endedMs?: number;
  /** What the step did, or the server's reply. */
  readonly outcome: string;
  /** `outcome` in localisable form. Absent if the outcome is a server reply. */
  readonly phrase?: Phrase;
  /** When a `moveSlots` step finished or gave up. */
  readonly doneMs?: number;
  /** Set if the step got an error or no reply, and so had no effect. */
  readonly refused?: true;
  /**
   * The server's reply to a `command` step: a string with one character per byte, a number, null, `{ error }`, or a
   * list of these.
   */
  readonly reply?: unknown;
}

/** The state of a data node at the end of the run. */
export interface NodeReport {
  readonly name: string;
  readonly state: 'running' | 'paused' | 'dead';
  readonly role: 'primary' | 'replica' | null;
  readonly primary: string | null;
  readonly replicationId: string | null;
  readonly offset: number | null;
  readonly digest: string | null;
}

/** The state of a sentinel at the end of the run. */
export interface SentinelReport {
  readonly name: string;
  readonly state: 'running' | 'paused' | 'dead';
  readonly isTilted: boolean;
  /** Set if the sentinel was in TILT mode at any time. */
  readonly hasTilted?: true;
  readonly watched: readonly {
    readonly name: string;
    readonly primary: string | null;
    readonly currentEpoch: number;
    readonly configEpoch: number;
  }[];
}

/** One failover attempt by a sentinel. The `sentinel` field distinguishes it from a `ClusterFailoverReport`. */
export interface FailoverReport {
  /** The primary's name. */
  readonly name: string;
  readonly sentinel: string;
  readonly atMs: number;
  /** The trace record at which the failover began. */
  readonly event: number;
  /** The epoch in which the sentinel was elected or the failover was forced. `null` if neither happened. */
  readonly epoch: number | null;
  /** `host:port` of the replica selected for promotion, or `null` if none was. */
  readonly chosen: string | null;
  /** When this sentinel announced the new primary to clients, or `null` if it never did. */
  readonly switchedMs: number | null;
  /**
   * How the attempt ended: `switched`, the name of the event that aborted it, `overtaken` by another sentinel's
   * failover, or `unfinished`.
   */
  readonly outcome: string;
  /** Why the failover began, with one line per link of the causal chain. `becausePhrases` is the localisable form. */
  readonly because: readonly string[];
  readonly becausePhrases?: readonly Phrase[];
}

/** One attempt by a cluster replica to replace its primary. Times are in simulated ms. */
export interface ClusterFailoverReport {
  /** The process name of the primary. */
  readonly name: string;
  readonly replica: string;
  readonly atMs: number;
  /** The trace record at which the failover began. */
  readonly event: number;
  readonly epoch: number;
  /** Whether this was a manual failover (CLUSTER FAILOVER). */
  readonly isByHand: boolean;
  /**
   * The votes received, the votes needed and the number of primaries with slots. `null` if the replica was not elected
   * or took over without an election.
   */
  readonly votes: { readonly given: number; readonly needed: number; readonly primaries: number } | null;
  /** The slots taken over, as the first and last slot of each range. */
  readonly slots: readonly (readonly [number, number])[];
  /** When a node first marked the primary PFAIL, or `null` if none did. `failedMs` is the same for FAIL. */
  readonly silentMs: number | null;
  readonly failedMs: number | null;
  /**
   * When the replica began to serve the slots, or `null` if it never did. `gapMs` is the time from the first PFAIL
   * until then.
   */
  readonly switchedMs: number | null;
  readonly gapMs: number | null;
  /**
   * Set if the replica won by reusing the votes and epoch of its previous election. Redis does this if the previous
   * election was less than two node timeouts ago.
   */
  readonly reusesVotes?: true;
  /**
   * When the replica gave up the slots again because its reused epoch was outdated, or `null` if it kept them. Present
   * only with `reusesVotes`.
   */
  readonly steppedDownMs?: number | null;
  /**
   * How the attempt ended: `serves`, `not elected`, `overtaken` by another replica, `its node ended`, or `unfinished`.
   */
  readonly outcome: string;
  /** Why the failover began, with one line per link of the causal chain. `becausePhrases` is the localisable form. */
  readonly because: readonly string[];
  readonly becausePhrases?: readonly Phrase[];
}

/** The downtime and errors of one of the scenario's clients. */
export interface ClientReport {
  readonly name: string;
  /** Total time for which the client got no reply, in ms. */
  readonly outageMs: number;
  /** Number of failed operations, keyed by error. */
  readonly errors: Readonly<Record<string, number>>;
}

/** The downtime that the availability probes of one zone measured. */
export interface ZoneOutage {
  readonly zone: string;
  /** How long writes were rejected or got no reply. `readMs` is the same for reads. */
  readonly writeMs: number;
  readonly readMs: number;
  /** Additional time during which writes were acknowledged and later discarded. Absent if there was none. */
  readonly discardedMs?: number;
}

/**
 * How stale the values seen by readers were. A read is stale if it returns an old value, although a newer write to its
 * key was acknowledged before the read was sent. Its staleness is the time since the first such acknowledgement.
 */
export interface StalenessReport {
  /** Number of reads that returned a value written by the workload, or no value. */
  readonly reads: number;
  readonly stale: number;
  readonly maxMs: number;
  /** Median staleness of the stale reads. */
  readonly medianMs: number;
}

/** How primaries replied to PSYNC over the whole run, including the initial syncs. */
export interface SyncsReport {
  readonly full: number;
  readonly partialOk: number;
  readonly partialRefused: number;
}

/** The report of one run. */
export interface RunReport {
  /** The name of the scenario. */
  readonly scenario: string;
  /** The seed that reproduces the run. */
  readonly seed: number;
  /**
   * Whether the run met the scenario's expectations. A scenario may expect data loss, so see `outcome` for what
   * happened.
   */
  readonly ok: boolean;
  /** The data loss and downtime of the run. Absent in reports from real Redis. */
  readonly outcome?: RunOutcome;
  /** What happened and why, step by step. Absent in reports from real Redis. */
  readonly explanation?: RunExplanation;
  /** The causes of the run's problems, found by experiments. Present only with `--why`. */
  readonly causes?: Causes;
  /** A hash of all events. The same scenario and seed give the same hash. */
  readonly traceHash: string;
  /** The scenario's `timers` setting. If absent, the timers were `aligned`. */
  readonly timers?: Timers;
  /** The scenario's `overlaps` setting. If absent, overlapping faults were `linked`. */
  readonly overlaps?: Overlaps;
  /** The version of the `random` scenario generator that produced the run. Absent for version 1. */
  readonly drawnByVersion?: number;
  /**
   * The commands that changed data, according to the server's `rdb_changes_since_last_save`. Only clients with
   * `countsChanges` measure this.
   */
  readonly changedData?: readonly string[];
  /** The simulated length of the run. */
  readonly virtualMs: number;
  /** The real time that the run took, or 0 if it was not timed. */
  readonly wallMs: number;
  /** The number of simulated events. */
  readonly events: number;
  /** The number of events of each kind. */
  readonly eventsByKind: Readonly<Record<string, number>>;
  /** The steps of the plan. A generated plan is expanded. */
  readonly plan: readonly PlanEntry[];
  /** The outcome of each fault and action in the plan. */
  readonly strikes: readonly StrikeReport[];
  /** How often each kind of step hit a target, keyed by kind. Kinds that never did are omitted. */
  readonly fired: Readonly<Record<string, number>>;
  /** How often each coverage point was reached, keyed by name. Those never reached are omitted. */
  readonly marks: Readonly<Record<string, number>>;
  /** The command that reproduces the run. */
  readonly replay: string;
  /** What became of the acknowledged writes. */
  readonly ledger: LedgerReport;
  /** How stale the reads were. */
  readonly staleness: StalenessReport;
  /** The full syncs and partial resyncs. */
  readonly syncs: SyncsReport;
  /**
   * How long writes were rejected or got no reply in the least affected zone. The run's downtime is defined
   * differently, and is in `outcome`.
   */
  readonly unavailableMs: number;
  /** The downtime in each zone. */
  readonly zones: readonly ZoneOutage[];
  /** One report per client in the scenario. */
  readonly clients?: readonly ClientReport[];
  /** The data nodes at the end of the run. */
  readonly nodes: readonly NodeReport[];
  /** The states of the data nodes over time. */
  readonly nodeHistories?: readonly NodeHistory[];
  /** Server names, keyed by `address:port`. Addresses used by more than one server are omitted. */
  readonly addresses?: Readonly<Record<string, string>>;
  /** Every failover attempt, sorted by start time. Present only for Sentinel and cluster deployments. */
  readonly failovers?: readonly (FailoverReport | ClusterFailoverReport)[];
  /** The sentinels at the end of the run. Present only for Sentinel deployments. */
  readonly sentinels?: readonly SentinelReport[];
  /** The actions of the Kubernetes operator. Present only if an operator manages the deployment. */
  readonly operator?: OperatorReport;
  /** The settings and endpoint interruptions of a managed service. Absent for other deployments. */
  readonly managed?: ManagedReport;
  /** One report per application instance. Present only if applications ran. */
  readonly apps?: readonly AppReport[];
  /** What a `simulate` test did until it ended. Only the replay of its recording has this. */
  readonly actions?: readonly TestAction[];
  /** The result of each invariant. */
  readonly verdicts: readonly VerdictReport[];
  /** The known defects of the servers' versions that occurred and were tolerated. Absent if there were none. */
  readonly defects?: readonly ExcusedDefect[];
  /** The bounded metrics with their values. Present only if the scenario sets bounds on metrics. */
  readonly bounds?: readonly BoundReport[];
  /** The result of `run --require`: whether the requirements are met, a summary sentence, and the reasons if not. */
  readonly requirement?: {
    readonly ok: boolean;
    readonly line: string;
    readonly phrase: Phrase;
    readonly reasons: readonly Statement[];
  };
  /** The reasons why the result is not `ok`, one line each. */
  readonly failures: readonly string[];
  /** `failures` in localisable form, where one exists. */
  readonly failurePhrases?: readonly Wording[];
  /** Warnings, such as what the importer assumed or ignored. */
  readonly warnings: readonly string[];
}

/** Returns the Sentinel failovers in a report. */
export const sentinelFailovers = ({ failovers = [] }: Pick<RunReport, 'failovers'>): readonly FailoverReport[] =>
  failovers.filter((failover) => 'sentinel' in failover);

/** Returns the cluster failovers in a report. */
export const clusterFailovers = ({ failovers = [] }: Pick<RunReport, 'failovers'>): readonly ClusterFailoverReport[] =>
  failovers.filter((failover): failover is ClusterFailoverReport => !('sentinel' in failover));

/** What a Kubernetes operator did in a run. */
export interface OperatorReport {
  /** The name of the operator's process. */
  readonly name: string;
  /** The custom resource that the operator reconciles. */
  readonly resource: string;
  /** The operator and version that are modelled. The model is based on reading its source, not on running it. */
  readonly software: string;
  /** The first thousand actions, in order. `omitted` counts the others. */
  readonly actions: readonly OperatorAction[];
  readonly omitted: number;
}

/** A change that a Kubernetes operator made. The kind `wait` records a new reason why it cannot finish reconciling. */
export interface OperatorAction {
  readonly atMs: number;
  readonly kind: 'promote' | 'attach' | 'label' | 'delete' | 'monitor' | 'reset' | 'meet' | 'wait';
  /** The pod that the action changed, or `null` for `wait`. */
  readonly pod: string | null;
  readonly text: string;
  /** `text` in localisable form. */
  readonly phrase: Phrase;
}

/** A period in which the endpoint of a managed service led to no working primary. */
export interface EndpointInterruption {
  readonly fromMs: number;
  /** When the interruption ended, or `null` if it lasted until the end of the run. */
  readonly toMs: number | null;
  /** The node that the endpoint pointed to before the interruption. */
  readonly former: string;
  /**
   * The endpoint's node after the interruption, which may be `former` again. `null` if the interruption did not end.
   */
  readonly primary: string | null;
}

/** The behaviour of a managed service in a run. Its failover delay is an input, not a measurement. */
export interface ManagedReport extends ManagedServiceSpec {
  readonly interruptions: readonly EndpointInterruption[];
}

/** What a run says at its end: the JSON document of `faultline run`, with the names that others build on. */
import type { NodeHistory, RunOutcome } from './outcome/outcome.ts';
import type { Phrase, Wording } from './text/phrase.ts';
import type { PlanEntry, Verdict } from './scenario.ts';

/** One step of the explanation of a loss: what happened to a copy, and the rule that permits it. */
export interface CauseStep {
  /** Process whose copy this is. */
  readonly node: string;
  /** The event of the trace, and its virtual time. */
  readonly event: number;
  readonly atMs: number;
  /** What happened: `power loss before any replica had it`. */
  readonly what: string;
  /** The rule of this configuration that permits it; null when nothing does: a bug. */
  readonly rule: string | null;
  /** Both as codes with values. */
  readonly phrase?: Phrase;
  readonly rulePhrase?: Phrase;
}

export interface LostWrite {
  readonly client: string;
  readonly operation: string;
  readonly invokedMs: number;
  readonly acknowledgedMs: number;
  /** `id:offset` where it was executed; null when no node ever did. */
  readonly position: string | null;
  /** Replicas that WAIT reported to have it; null where none was sent, or none answered. */
  readonly acknowledgedBy: number | null;
  readonly permitted: boolean;
  /** One line: the class of the loss. */
  readonly cause: string;
  /** The same as a code with values, for other languages. */
  readonly phrase?: Phrase;
  readonly chain: readonly CauseStep[];
}

export interface LedgerReport {
  readonly acknowledged: number;
  readonly survived: number;
  readonly superseded: number;
  readonly lost: number;
  readonly permitted: number;
  readonly bugs: number;
  readonly unknown: number;
  /** Not acknowledged: failed or without an answer; and how many of them took effect all the same. */
  readonly unacknowledged: number;
  readonly unacknowledgedEffective: number;
  /**
   * Acknowledged writes that WAIT also reported to be on as many replicas as it was asked for; and the lost among them.
   */
  readonly waited: { readonly acknowledged: number; readonly lost: number };
  readonly lostWrites: readonly LostWrite[];
}

/** A call of a client that shows what is wrong, alone or with others. */
export interface EvidenceCall {
  readonly client: string;
  /** Which of the client's connections it went over; 0: not known. */
  readonly process: number;
  /** What was asked: `write shared:0 C1:7`. */
  readonly call: string;
  readonly invokedMs: number;
  /** Null: it never had an answer. */
  readonly completedMs: number | null;
  /** What came back; null: nothing that says anything. */
  readonly result: string | null;
}

export interface VerdictReport {
  readonly name: string;
  readonly verdict: Verdict;
  /** Null where the scenario does not name the check. */
  readonly expected: Verdict | null;
  readonly detail: string;
  /** The same as a code with values; nothing where a check of the user's own says it. */
  readonly phrase?: Phrase;
  /** The check was violated, and that is forgiven: why it could not be otherwise. */
  readonly excuse?: string;
  /** The same as a code with values. */
  readonly excusePhrase?: Phrase;
  /** How much it had to compare; without it the check does not count. */
  readonly comparisons?: number;
  /** Event of the first violation. */
  readonly event?: number;
  /** Of a consistency check that was violated: calls that cannot all be right, by invocation. */
  readonly evidence?: readonly EvidenceCall[];
  /** A statement of the user's own that need not hold in every run, but in one of a campaign. */
  readonly isSometimes?: true;
}

/** A figure of the run that the scenario bounds: `figures.ts` has them all. */
export interface BoundReport {
  readonly name: string;
  /** The figure in English. */
  readonly what: string;
  readonly value: number;
  /** What it may be, both ends included; null: no limit on that side. */
  readonly min: number | null;
  readonly max: number | null;
}

/** What became of one plan entry. */
export interface StrikeReport {
  readonly entry: PlanEntry;
  /** Virtual time of the strike; null: it never came (not exercised). */
  readonly atMs: number | null;
  /** What the target resolved to. */
  readonly resolved: string | null;
  readonly outcome: string;
  /** The same as a code with values; nothing where a server's answer is the outcome. */
  readonly phrase?: Phrase;
  /** It was answered with an error, or not at all: nothing came of it. */
  readonly refused?: true;
}

export interface NodeReport {
  readonly name: string;
  readonly state: 'running' | 'paused' | 'dead';
  readonly role: 'primary' | 'replica' | null;
  readonly primary: string | null;
  readonly replicationId: string | null;
  readonly offset: number | null;
  readonly digest: string | null;
}

/** A sentinel at the end of the run. */
export interface SentinelReport {
  readonly name: string;
  readonly state: 'running' | 'paused' | 'dead';
  readonly isTilted: boolean;
  readonly watched: readonly {
    readonly name: string;
    readonly primary: string | null;
    readonly currentEpoch: number;
    readonly configEpoch: number;
  }[];
}

/** One attempt of a sentinel at a failover. It has a `sentinel`, one of a cluster has not. */
export interface FailoverReport {
  /** The primary's name. */
  readonly name: string;
  readonly sentinel: string;
  readonly atMs: number;
  /** Record of the trace at which it began. */
  readonly event: number;
  /** The epoch that it was elected in, or that was forced; null: it was not. */
  readonly epoch: number | null;
  /** `host:port` of the replica that was chosen; null: none was. */
  readonly chosen: string | null;
  /** When this sentinel told clients of the new primary; null: it never came so far. */
  readonly switchedMs: number | null;
  /** How it ended: `switched`, the event of its abort, `overtaken` by another's, `unfinished`. */
  readonly outcome: string;
  /** Why it began: a line for each link of the chain, and the same as codes with values. */
  readonly because: readonly string[];
  readonly becausePhrases?: readonly Phrase[];
}

/** One attempt of a cluster's replica to take its primary's place. Times in virtual ms. */
export interface ClusterFailoverReport {
  /** The process of the primary. */
  readonly name: string;
  readonly replica: string;
  readonly atMs: number;
  /** Record of the trace at which it began. */
  readonly event: number;
  readonly epoch: number;
  /** CLUSTER FAILOVER. */
  readonly isByHand: boolean;
  /** Votes that it got, of so many primaries with slots; null: it was not elected, or took over without asking. */
  readonly votes: { readonly given: number; readonly needed: number; readonly primaries: number } | null;
  /** The slots that it took over, first and last of each range. */
  readonly slots: readonly (readonly [number, number])[];
  /** When a node first held the primary to be silent (PFAIL), and to have failed; null: nobody did. */
  readonly silentMs: number | null;
  readonly failedMs: number | null;
  /** When the replica served the slots; null: it never came so far. And that without the time until the first PFAIL. */
  readonly switchedMs: number | null;
  readonly gapMs: number | null;
  /**
   * Only where the replica won with the votes and the epoch of its last election, as Redis does within two node
   * timeouts of that.
   */
  readonly reusesVotes?: true;
  /** Only with `reusesVotes`: when it gave the slots back because its epoch was outdated; null: it did not. */
  readonly steppedDownMs?: number | null;
  /** How it ended: `serves`, `not elected`, `overtaken` by another replica, `its node ended`, `unfinished`. */
  readonly outcome: string;
  /** Why it began: a line for each link of the chain, and the same as codes with values. */
  readonly because: readonly string[];
  readonly becausePhrases?: readonly Phrase[];
}

/** What one of the scenario's clients went through. */
export interface ClientReport {
  readonly name: string;
  /** For how long it had no answer, all in all. */
  readonly outageMs: number;
  /** How many of its operations ended with each error. */
  readonly errors: Readonly<Record<string, number>>;
}

export interface ZoneOutage {
  readonly zone: string;
  /** For how long writes, and reads, were refused or unanswered. */
  readonly writeMs: number;
  readonly readMs: number;
  /** For how much longer writes were acknowledged and later discarded; missing if none were. */
  readonly discardedMs?: number;
}

/**
 * How old what readers saw was. A read is stale when, before it was asked, a newer write of its register had been
 * acknowledged; its staleness is the time since the first such acknowledgement.
 */
export interface StalenessReport {
  /** Reads that were answered with a value of the workload, or with none. */
  readonly reads: number;
  readonly stale: number;
  readonly maxMs: number;
  /** Of the stale reads. */
  readonly medianMs: number;
}

/** What primaries answered to PSYNC over the whole run, the first synchronisations included. */
export interface SyncsReport {
  readonly full: number;
  readonly partialOk: number;
  readonly partialRefused: number;
}

/** What an application did with Redis, as its connections show it. */
export interface AppTrafficReport {
  readonly commands: number;
  readonly answered: number;
  /** Errors that the servers answered, and how often each. */
  readonly errors: Readonly<Record<string, number>>;
  /** Without an answer when their connection ended: they may have been executed. */
  readonly unanswered: number;
  /**
   * Of these, sent once more, word for word, on a later connection. Commands that the application repeats anyhow are
   * not counted.
   */
  readonly sentAgain: number;
  /** How long no command was answered that should have been, all in all. */
  readonly outageMs: number;
}

/** What the code of an application asked of its client library, and what it got. */
export interface AppCallsReport {
  readonly asked: number;
  /** Errors that its code got, and how often each. */
  readonly errors: Readonly<Record<string, number>>;
  /** Neither an answer nor an error came, for ten seconds at least until the end of the run. */
  readonly neverSettled: number;
  readonly longestMs: number;
}

/** Elements of lists, and jobs of BullMQ. */
export interface AppJobsReport {
  /** That it put on a queue, acknowledged. */
  readonly added: number;
  /** That it got from one, and how many of these somebody had got before in the same attempt. */
  readonly run: number;
  readonly runTwice: number;
  /**
   * Of those that it added: gone before anybody got them; and taken from a list for it by a command whose answer it
   * never heard.
   */
  readonly lost: number;
}

/** One instance of an application, as the run saw it. */
export interface AppReport extends AppTrafficReport {
  readonly name: string;
  /** How often its process was started. */
  readonly starts: number;
  /**
   * Commands that wrote something, whatever it was: how many were acknowledged, and how many of these are gone in the
   * end.
   */
  readonly writes?: { readonly acknowledged: number; readonly lost: number };
  /** Of those that were sent again: both were executed, and both are in the data. */
  readonly executedTwice?: number;
  /** Only where it uses a client library that is known: ioredis or node-redis. */
  readonly calls?: AppCallsReport;
  /** Only where it had to do with jobs. */
  readonly jobs?: AppJobsReport;
  /**
   * It was played from its tape, and from then on the world was another than when that was recorded, so it did nothing
   * any more. Virtual ms.
   */
  readonly silentFromMs?: number;
  readonly output: readonly AppLine[];
  /** Further lines of output. */
  readonly linesLeftOut: number;
}

export interface AppLine {
  /** Virtual ms. */
  readonly atMs: number;
  readonly text: string;
}

export interface RunReport {
  readonly scenario: string;
  readonly seed: number;
  /** The run matches the scenario's expectations. A scenario may expect data loss: `outcome` has what happened. */
  readonly ok: boolean;
  /** Missing in reports of real processes and of earlier versions. */
  readonly outcome?: RunOutcome;
  readonly traceHash: string;
  readonly virtualMs: number;
  readonly wallMs: number;
  readonly events: number;
  readonly eventsByKind: Readonly<Record<string, number>>;
  readonly plan: readonly PlanEntry[];
  readonly strikes: readonly StrikeReport[];
  /** How often each kind of entry struck somebody, by its name; kinds that never did are left out. */
  readonly fired: Readonly<Record<string, number>>;
  /** How often each state worth reaching was reached, by its name in `engine/core/marks.ts`; others are left out. */
  readonly marks: Readonly<Record<string, number>>;
  readonly replay: string;
  readonly ledger: LedgerReport;
  readonly staleness: StalenessReport;
  readonly syncs: SyncsReport;
  /**
   * For how long writes were refused or unanswered in the least affected zone. It is not the downtime: see `outcome`.
   */
  readonly unavailableMs: number;
  readonly zones: readonly ZoneOutage[];
  /** One for each client of the scenario. */
  readonly clients?: readonly ClientReport[];
  readonly nodes: readonly NodeReport[];
  /** The states of the data nodes over time. */
  readonly nodeHistories?: readonly NodeHistory[];
  /** The names of servers by `address:port`. An address that several have used is left out. */
  readonly addresses?: Readonly<Record<string, string>>;
  /** Only of worlds with sentinels or a cluster: every failover that was begun, in the order of their beginnings. */
  readonly failovers?: readonly (FailoverReport | ClusterFailoverReport)[];
  /** Only of worlds with sentinels. */
  readonly sentinels?: readonly SentinelReport[];
  /** Only where applications took part: one for each instance. */
  readonly apps?: readonly AppReport[];
  readonly verdicts: readonly VerdictReport[];
  /** Only where the scenario bounds figures. */
  readonly bounds?: readonly BoundReport[];
  /** Why it is not ok, one line each. */
  readonly failures: readonly string[];
  /** The same, each as a code with values where it has one. */
  readonly failurePhrases?: readonly Wording[];
  readonly warnings: readonly string[];
}

/** The failovers that sentinels began. */
export const sentinelFailovers = ({ failovers = [] }: Pick<RunReport, 'failovers'>): readonly FailoverReport[] =>
  failovers.filter((failover) => 'sentinel' in failover);

/** Those of clusters. */
export const clusterFailovers = ({ failovers = [] }: Pick<RunReport, 'failovers'>): readonly ClusterFailoverReport[] =>
  failovers.filter((failover): failover is ClusterFailoverReport => !('sentinel' in failover));

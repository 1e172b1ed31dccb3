/** The types of a report's explanation, which `sim/analysis/story` computes. */
import type { Phrase } from '../../base/text/phrase.ts';
import type { Statement, SummaryLine } from './outcome.ts';

/** The tone of an explanation step. `loss` marks lost or damaged data, and `outage` marks lost service. */
export type StepTone = 'plain' | 'outage' | 'loss' | 'good';

/** A value in a sentence. A number whose name ends in `Ms` is a time, and a list holds names. */
export type StepValue = string | number | Phrase | readonly string[];

/**
 * A fact that a sentence of a run's explanation states, such as that a node is down. `is` names its kind. It holds at
 * the sentence's time, or at `atMs` if that is set.
 */
export type StepFact = { readonly atMs?: number } & (
  | {
      readonly is:
        | 'running'
        | 'paused'
        | 'down'
        | 'primary'
        | 'empty'
        | 'tilted'
        | 'tooOld'
        | 'led'
        | 'unsynced'
        | 'unlinked'
        | 'syncing'
        | 'flushed'
        | 'newId';
      readonly node: string;
    }
  | { readonly is: 'replica'; readonly node: string; readonly of: string | null }
  | {
      readonly is: 'deployed';
      readonly primaries: readonly string[];
      readonly replicas: number;
      readonly sentinels: number;
    }
  | { readonly is: 'cut' | 'connected'; readonly left: readonly string[]; readonly right: readonly string[] }
  | { readonly is: 'injected' | 'missed'; readonly planIndex: number; readonly nodes: readonly string[] }
  | { readonly is: 'lasted'; readonly planIndex: number; readonly sinceMs: number; readonly forMs: number }
  | { readonly is: 'restarted'; readonly node: string; readonly downMs: number }
  | { readonly is: 'exited'; readonly node: string; readonly status: number }
  | { readonly is: 'suspects'; readonly node: string; readonly other: string; readonly timeoutMs?: number }
  | { readonly is: 'unconfirmed'; readonly node: string; readonly other: string; readonly quorum?: number }
  | {
      readonly is: 'confirmed';
      readonly node: string;
      readonly other: string;
      readonly agreeing?: number;
      readonly of?: number;
    }
  | {
      readonly is: 'elected' | 'notElected';
      readonly node: string;
      readonly votes: number;
      readonly known: number;
      readonly needed: number;
    }
  | {
      readonly is: 'forced' | 'candidate' | 'gaveUp' | 'delayed' | 'chosen';
      readonly node: string;
      readonly other: string;
    }
  | {
      readonly is: 'refusedOrder' | 'refusedPing';
      readonly node: string;
      readonly other: string;
      readonly error: string;
    }
  | { readonly is: 'unfit'; readonly node: string; readonly other: string; readonly reason: string }
  | { readonly is: 'keptConnections'; readonly node: string; readonly other: string; readonly count: number }
  | { readonly is: 'routes'; readonly node: string; readonly servers: readonly string[] }
  | { readonly is: 'waited'; readonly client: string; readonly operation: string; readonly replicas: number }
  | { readonly is: 'lockTaken'; readonly key: string; readonly client: string }
  | { readonly is: 'sameSlots' | 'overflowed' | 'trusts'; readonly node: string; readonly other: string }
  | { readonly is: 'deniedVote'; readonly node: string; readonly other: string; readonly reason: string }
  | { readonly is: 'crashed'; readonly node: string; readonly reason: string }
  | { readonly is: 'endpoint'; readonly node: string }
  | { readonly is: 'noReplica' | 'noSentinel' | 'clusterDown'; readonly node: string }
  | { readonly is: 'migrating'; readonly node: string; readonly slot: number }
  | { readonly is: 'synced'; readonly node: string; readonly isFull: boolean }
  | { readonly is: 'replied'; readonly node: string; readonly error: string }
  | { readonly is: 'acknowledged'; readonly client: string; readonly operation: string; readonly node?: string }
  | { readonly is: 'holds' | 'lacks'; readonly node: string; readonly writes: number }
  | {
      readonly is: 'dropped';
      readonly node: string;
      readonly writes: number;
      readonly sinceMs: number;
      readonly isMinimum?: true;
    }
  | { readonly is: 'lockHeld'; readonly key: string; readonly clients: readonly string[]; readonly forMs: number }
  | {
      readonly is: 'outage';
      readonly group: string;
      readonly clients: readonly string[];
      readonly fromMs: number;
      readonly toMs: number | null;
    }
  | { readonly is: 'frequentError'; readonly clients: readonly string[]; readonly error: string }
  | { readonly is: 'certificatesExpired' }
  | { readonly is: 'operated'; readonly node: string }
  | { readonly is: 'violated'; readonly check: string }
  | { readonly is: 'ledger'; readonly acknowledged: number; readonly lost: number }
);

/** One sentence of an explanation. */
export interface ExplanationStep {
  /** The simulated time that the sentence is about. */
  readonly atMs: number;
  /** The ID of the step's trace event, or 0 if it has none. */
  readonly event: number;
  /** The code of the sentence's template, which is filled in with `values`. */
  readonly code: string;
  readonly values: Readonly<Record<string, StepValue>>;
  /** The sentence and its reason, in English. */
  readonly text: string;
  /** The facts that the sentence states, such as that a node is down, in a form that can be checked. */
  readonly facts: readonly StepFact[];
  /** The step's role: a `trigger` disturbed the deployment, and a `blocker` kept it from recovering. */
  readonly part: 'trigger' | 'blocker' | 'event';
  readonly tone: StepTone;
  /** The step's importance, from 0 to 100. A summary keeps the steps with the highest weights. */
  readonly weight: number;
  /** The nodes and clients that the step is about. */
  readonly about: readonly string[];
  /** The indexes of the plan steps that this step reports. */
  readonly planIndexes: readonly number[];
  /** The indexes of the explanation steps that led to this step. */
  readonly causes: readonly number[];
}

/** What happened in a run, and why. */
export interface RunExplanation {
  /** The explanation's steps, sorted by time. The last step states the outcome. */
  readonly steps: readonly ExplanationStep[];
  /** The indexes in `steps` of the chain of at most seven steps that led to the outcome. */
  readonly why: readonly number[];
  /**
   * The causes of data loss, downtime and lost redundancy. Absent if only a trace is available.
   */
  readonly accounts?: Accounts;
  /** The narrative of the run that reports show. */
  readonly account?: RunAccount;
}

/** One event in the narrative of a run. */
export interface AccountEvent extends Statement {
  readonly atMs: number;
  /** The index of the explanation step that the event restates. */
  readonly step: number;
  /** Marks an injected fault, or the loss of acknowledged writes. */
  readonly mark?: 'fault' | 'lost';
  /** The event's importance. A report with limited space keeps the highest ranks. Ranks below 0 are details. */
  readonly rank: number;
}

/** A human-readable narrative of a run. */
export interface RunAccount {
  /** The run's outcome, with the most severe problem first. Empty if only a trace of the run is available. */
  readonly headline: readonly HeadLine[];
  /**
   * For each kind of problem, such as data loss, the indexes of the explanation steps that report the faults that may
   * have caused it. Only the reruns of `--why` can show which fault really did.
   */
  readonly faults: Readonly<Record<HarmName, readonly number[]>>;
  readonly setup: Statement;
  /** The run's events, sorted by time. */
  readonly events: readonly AccountEvent[];
  /** The Redis behaviour that explains the data loss, and a breakdown of the downtime. */
  readonly reasons: readonly Statement[];
}

/** The causes of a run's data loss, downtime and lost redundancy. Each is absent if that problem did not occur. */
export interface Accounts {
  readonly loss?: LossAccount;
  readonly downtime?: DowntimeAccount;
  /** Why a replica that is running is not in sync at the end. `cause` is `null` if that was not determined. */
  readonly redundancy?: { readonly cause: Statement | null };
}

export type HeadLine = SummaryLine<HarmName>;

/** A condition that kept the deployment from recovering, and the period in which it applied. */
export interface Blocker extends Statement {
  readonly fromMs: number;
  readonly toMs: number;
}

/** Why clients could not write. */
export interface DowntimeAccount {
  /**
   * Sentences on what blocked recovery or, if nothing did, on the phases of the downtime. `null` if the cause was not
   * determined.
   */
  readonly cause: Statement | null;
  /** The phases of the downtime, whose lengths add up to it. Empty if the downtime never ended. */
  readonly phases: readonly Phase[];
  /** The recovery blockers of the longest outage, the longest first. */
  readonly blockers?: readonly Blocker[];
}

/** Why writes were lost. */
export interface LossAccount {
  /** The cause of the worst loss in a few words, or `null` if it was not determined. */
  readonly cause: Statement | null;
  /** The lost writes by their cause, the most frequent first. They add up to all lost writes. */
  readonly shares: readonly { readonly writes: number; readonly cause: Statement }[];
}

export type HarmName = 'loss' | 'downtime' | 'violation' | 'redundancy';

/** The phases of downtime, in order of precedence. If several apply at the same time, the first wins. */
export const PHASE_NAMES = [
  'discarded',
  'endpoint',
  'promotion',
  'election',
  'detection',
  'operator',
  'loading',
  'rejected',
  'proxy',
  'restart',
  'shutdown',
  'readiness',
  'replicas',
  'fault',
  'crashed',
  'client',
  'undetermined',
] as const;

export type PhaseName = (typeof PHASE_NAMES)[number];

/** A part of the downtime. `docs/reference/reports.md` defines the phases. */
export interface Phase {
  readonly name: PhaseName;
  readonly ms: number;
  /** The setting that determines the phase's length, or the error that servers replied with. */
  readonly detail?: string;
}

/** What a `simulate` test did: the part that only its own process knew, and the list of actions that a failure shows. */
import type { Wording } from '../../base/text/phrase.ts';
import type { Statement } from './outcome.ts';

/** A call such as `sim.kill(…)` that a `simulate` test made, or that test's failure. */
export interface TestStep {
  /** The simulated machine on which the test's code made the call. */
  readonly machine: string;
  /** The simulated start time of the call, in microseconds. `to` is its end time. */
  readonly from: number;
  readonly to: number;
  /** A description of the call, or the message of the failure. */
  readonly text: string;
  /** The source location, such as `failover.test.ts:12`. It is only displayed: the file is never opened. */
  readonly place?: string;
  /** The source code at `place`, with secrets removed. */
  readonly code?: string;
}

/** A command that its client library rejected by itself, such as after a timeout or without a connection. */
export interface RejectedCommand {
  /** When it was rejected, in simulated microseconds. */
  readonly at: number;
  readonly machine: string;
  /** The message of the library's error. */
  readonly error: string;
  /** Its number among the commands of the run. Absent if it had not been sent; then `text` and `place` describe it. */
  readonly command?: number;
  readonly text?: string;
  readonly place?: string;
}

/** A line that a program of `sim.start` printed. It is redacted and shortened. */
export interface LoggedLine {
  /** When it began, in simulated microseconds. */
  readonly at: number;
  readonly machine: string;
  /** `refusal` is the error of a call that the simulation does not support, which the program need not have printed. */
  readonly source: 'stdout' | 'stderr' | 'refusal';
  readonly text: string;
  /** If it has a stack, the innermost source location of the user's code. */
  readonly place?: string;
  /** Set if it was printed several times in a row, apart from its timestamp: how often, and until when. */
  readonly repeats?: { readonly count: number; readonly until: number };
}

/** SQL that a client sent to a database of `sim.startDatabase`. */
export interface SqlStatement {
  /** When it reached the database, in simulated microseconds. */
  readonly at: number;
  readonly machine: string;
  readonly server: string;
  /** It is shortened, and has no parameters or strings. Absent for the end of a connection with an open transaction. */
  readonly text?: string;
  /** When it ended, and its tag such as `INSERT 0 1`, or the code of its error. Absent if it had not ended. */
  readonly until?: number;
  readonly result?: string;
  /** The machine whose transaction it had to wait for. */
  readonly waitedFor?: string;
}

/** What a caller got in one outage of a sweep. */
export interface OutageRow {
  /** The kind of outage. */
  readonly fault: string;
  /** The kind with its length, group and shard, as in `restarted for 8 s`. */
  readonly name: string;
  /** Of several calls, this describes the slowest. `crash` is an error that nothing has handled. */
  readonly got: 'result' | 'error' | 'nothing' | 'crash';
  /** The start of the error's message. */
  readonly error?: string;
  readonly waitedMs?: number;
  /** Whether a call has worked again afterwards. Absent if that was not judged. */
  readonly hasRecovered?: boolean;
  /** How long after the outage that was, at most. Absent if the first call worked, after a wait for the clients. */
  readonly workedAgainMs?: number;
}

/** The recorded calls of a `simulate` test, for the timeline. */
export interface SavedTest {
  /** The titles of the test's suites and its own, or the name of its script. */
  readonly name?: string;
  /** The test's calls, sorted by start time. */
  readonly steps: readonly TestStep[];
  /** The number of earlier steps that were omitted. */
  readonly omitted: number;
  /** The test's own failure. Absent if only a built-in invariant failed. */
  readonly failure?: TestStep;
  /** Set if the failure is an unhandled rejection or an uncaught exception, other than an assertion. */
  readonly isUncaught?: boolean;
  /** The source lines of some commands and HTTP requests. The commands and HTTP requests of a run are numbered from 0, as they are sent. */
  readonly sources?: readonly { readonly command: number; readonly place: string; readonly code?: string }[];
  /** The commands that a client library sent again by itself, each with the number of its next attempt. */
  readonly resent?: readonly { readonly command: number; readonly again: number }[];
  /** The commands that a client library rejected by itself, without a reply of a server. */
  readonly rejected?: readonly RejectedCommand[];
  /** The indexes of the plan's steps that `everyFault` injected, or that shrinking could not remove. */
  readonly kept?: readonly number[];
  /** The indexes of the steps with which `everyFault` has only prepared an outage, or cleaned up. They are not listed. */
  readonly chores?: readonly number[];
  /** The last lines of each program of `sim.start`, in order. */
  readonly log?: readonly LoggedLine[];
  /** The last SQL statements, and those around the faults of `kept`, in order. */
  readonly sql?: readonly SqlStatement[];
  /** If the run is one of a sweep, the table with which that sweep ended. Its rows are of other runs too. */
  readonly outages?: readonly OutageRow[];
}

/**
 * What was abnormal about an action:
 *
 * - `kept`: the fault of `everyFault`, or one that shrinking could not remove.
 * - `twice`: a retry that was executed although the first attempt had been.
 * - `lost`: a write that was acknowledged, and then lost, and that the test has missed since.
 * - `stale`: a read on a server that lacked an acknowledged write to its key.
 * - `missed`: a message that a subscriber did not receive.
 * - `rejected`: a command that its client library rejected after a fault, without sending it or before its reply.
 * - `replyLost`: a command that was executed, but whose reply never arrived.
 * - `unanswered`: any other command or request that a fault left without a reply.
 * - `late`: a reply that took more than a second after a fault.
 * - `waited`: an SQL statement that waited long for the transaction of another connection.
 */
export type MarkName = (typeof MARK_NAMES)[number];

export const MARK_NAMES = [
  'kept',
  'twice',
  'lost',
  'stale',
  'missed',
  'rejected',
  'replyLost',
  'unanswered',
  'late',
  'waited',
] as const;

/** A fact that the run knows about an action. It does not say that this made the test fail. */
export interface ActionMark extends Statement {
  readonly name: MarkName;
  /** For a missed message, the period in which the subscriber's machine was not subscribed. */
  readonly gap?: { readonly machine: string; readonly from: number; readonly to: number };
}

/** A command, HTTP request, SQL statement, fault or failure of a test, or a log line of its programs. Alike ones that repeat are one action. */
export interface TestAction {
  readonly kind: 'command' | 'request' | 'sql' | 'fault' | 'failure' | 'log';
  /**
   * The number of the first command or request among those of the run, or the index of a fault's step or of a log
   * line. It is -1 for SQL, and for a command that was not sent.
   */
  readonly index: number;
  /** When it began, in simulated microseconds. */
  readonly at: number;
  /** When it ended, at the latest with the test. For a repeated action, when the last one did. */
  readonly until: number;
  /** The machine whose code did it. Null for a fault. */
  readonly machine: string | null;
  /** The server or machine that it was sent to, if that is known. */
  readonly server: string | null;
  /** The other servers and machines that it or its marks concern. */
  readonly others: readonly string[];
  readonly text: Wording;
  /** The reply, or what happened instead. For a fault, how long it lasted. Null if there is nothing to say. */
  readonly result: Wording | null;
  readonly marks: readonly ActionMark[];
  /** Set if it is repeated: how often it happened, and the text and result of the last time. */
  readonly repeats?: {
    readonly count: number;
    readonly text: Wording;
    readonly result: Wording | null;
    /** Set if other repeated actions came between its repetitions. */
    readonly isInterleaved?: boolean;
  };
  /** Whether it is among the at most ten actions and eight log lines that are shown first. */
  readonly isShown: boolean;
  /** The source location, such as `failover.test.ts:12`, and the code there. */
  readonly place?: string;
  readonly code?: string;
}

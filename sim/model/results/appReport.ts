/** The types of the per-application section of a run's report. */
import type { Downtime, Measurement, Statement } from './outcome.ts';

/** An application's Redis traffic, as observed on its connections. */
export interface AppTrafficReport {
  readonly commands: number;
  readonly answered: number;
  /** Number of error replies from the servers, keyed by error. */
  readonly errors: Readonly<Record<string, number>>;
  /** Number of commands that had no reply when their connection closed. They may have been executed. */
  readonly unanswered: number;
  /** Number of unanswered commands that the client library is known to have retried. */
  readonly sentAgain: number;
  /** The total length of the application's outages. An outage that never ended counts until the end of the run. */
  readonly outageMs: number;
}

/** The calls that an application made to its client library, and their results. */
export interface AppCallsReport {
  readonly asked: number;
  /** Number of errors returned to the application's code, keyed by error. */
  readonly errors: Readonly<Record<string, number>>;
  /**
   * Number of calls that had been pending for at least ten seconds, with neither a reply nor an error, when the run
   * ended.
   */
  readonly neverSettled: number;
  readonly longestMs: number;
}

/**
 * An application's jobs: those of Bull, BullMQ, Celery, RQ and plain list queues, and the entries of consumer groups.
 */
export interface AppJobsReport {
  /** Number of jobs that the application enqueued and that were acknowledged. */
  readonly added: number;
  /**
   * Number of jobs that the application dequeued. `runTwice` counts repeated deliveries of the same attempt at a job.
   * When the queue retries a failed job, that is a new attempt.
   */
  readonly run: number;
  readonly runTwice: number;
  /**
   * Number of lost jobs. A job is lost if the application enqueued it and it disappeared before delivery. It is also
   * lost if the application popped it from a list, but the reply never arrived.
   */
  readonly lost: number;
  /**
   * Number of jobs that the application enqueued and that no consumer received, whether they were lost or are still
   * waiting. Absent if no application consumes them in a recognisable way.
   */
  readonly neverRun?: number;
  /** Number of job executions in which the queue itself retried a failed job. Absent if there were none. */
  readonly retried?: number;
  /** Number of jobs that ran although the application got no acknowledgement for them. Absent if there were none. */
  readonly unacknowledged?: number;
}

/** An application's use of streams that are read by consumer groups. An entry counts once in each group. */
export interface AppStreamsReport {
  /** Number of entries that the application added and that were acknowledged. */
  readonly added: number;
  /** Number of added entries that no consumer received. `lost` counts those that are also no longer in the stream. */
  readonly neverProcessed: number;
  readonly lost: number;
  /**
   * Number of entries that the application received. `processedTwice` counts those that the group had received before.
   */
  readonly processed: number;
  readonly processedTwice: number;
  /** Number of entries that are pending for the application at the end of the run, as in XPENDING. */
  readonly pending: number;
}

/** An application's Pub/Sub messages. */
export interface AppMessagesReport {
  /** Number of acknowledged PUBLISH and SPUBLISH calls. */
  readonly published: number;
  readonly received: number;
  /** Number of messages that applications published to this application's subscriptions and that did not arrive. */
  readonly missed: number;
  /**
   * Present if servers or scripts may publish messages for the application, such as keyspace notifications. `missed`
   * does not count those messages.
   */
  readonly isMissedUnmeasured?: true;
  /** Number of the application's subscriptions that have no working connection at the end of the run. */
  readonly disconnected: number;
}

/** An application's locks. */
export interface AppLocksReport {
  readonly acquired: number;
  /** Number of locks granted to the application while another holder had neither released them nor let them expire. */
  readonly conflicts: number;
  /** Total time during which the locks counted in `conflicts` had two holders. */
  readonly conflictMs: number;
  /**
   * Lower bounds for `conflicts` and `conflictMs`. Present if some lock's release was never observed, so it is unknown
   * when its holder stopped using it. The two fields above are then upper bounds.
   */
  readonly atLeast?: { readonly conflicts: number; readonly conflictMs: number };
}

/** The command and server with which an outage of an application began. */
export interface OutageSource {
  /** When the outage began. */
  readonly fromMs: number;
  /** The name and first key of the command that failed, or `null` if the connection was idle. */
  readonly command: string | null;
  readonly server: string;
  /** The error with which the server rejected attempts for most of the outage, if any. */
  readonly error?: string;
}

/**
 * An operation whose successes measure an application's downtime. The user selects it with a `--progress` pattern such
 * as `SET order:*`, or the application reports its results itself.
 */
export interface AppProgress {
  /** The `--progress` pattern, or the name under which the application reported the work. */
  readonly work: string;
  readonly successes: number;
  readonly downtime: Measurement<Downtime>;
}

/** Exits of an application with the same status and error. */
export interface AppCrash {
  /** When the application first exited with this status and error. */
  readonly atMs: number;
  readonly status: number;
  /** The last error that the application printed before it exited, or `null` if there was none. */
  readonly error: string | null;
  readonly count: number;
}

/** The results for one application instance. */
export interface AppReport extends AppTrafficReport {
  readonly name: string;
  /** Set for a client outside the simulation. Its calls to its client library cannot be seen. */
  readonly isOutside?: true;
  /** Number of times the process was started. */
  readonly starts: number;
  /**
   * Present if the application's downtime was not measured, as when it stopped sending commands. The run's outcome
   * gives the reason.
   */
  readonly isOutageUnmeasured?: true;
  /** Present if the application's last outage never ended. `outageMs` then counts it only until the end of the run. */
  readonly isOutageEndless?: true;
  /**
   * The results of each operation that measures this instance's progress, as chosen with `--progress` or reported by
   * the application. If there are any, they alone determine the downtime.
   */
  readonly progress?: readonly AppProgress[];
  /**
   * A warning that some of the application's other operations have not recovered, or may not have, although the
   * operations in `progress` did recover.
   */
  readonly otherWork?: Statement;
  /**
   * Suggested `--progress` patterns for the application's most frequent commands. Present only if no operation has been
   * chosen to measure its progress.
   */
  readonly suggestedProgress?: readonly string[];
  /** The application's exits with a non-zero status. Absent if there were none. */
  readonly crashes?: readonly AppCrash[];
  /** The application's downtime while a managed service's endpoint led to a working primary. Absent if not measured. */
  readonly beyondDelayMs?: number;
  /**
   * The command (name and first key) and server with which the application's longest outage began. The command is
   * `null` if the connection was idle. Absent if unknown.
   */
  readonly outageSource?: { readonly command: string | null; readonly server: string };
  /** The command and server with which each of the application's twenty longest outages began, where known. */
  readonly outageSources?: readonly OutageSource[];
  /** Number of acknowledged write commands of any kind, and how many of them were lost by the end of the run. */
  readonly writes?: { readonly acknowledged: number; readonly lost: number };
  /**
   * Number of retried commands for which both the original and the retry were executed and are reflected in the data.
   * Absent if that is not known: with an unrecognised client library, a retry looks like the application sending the
   * same command again.
   */
  readonly executedTwice?: number;
  /** Present only if the application uses a recognised client library: ioredis, node-redis or a fork of one. */
  readonly calls?: AppCallsReport;
  /** Present only if the application enqueued or dequeued jobs. */
  readonly jobs?: AppJobsReport;
  /** The application's queues whose jobs could not be tracked, and that `jobs` omits. Absent if there are none. */
  readonly unmeasuredQueues?: readonly string[];
  /**
   * `streams`, `messages` and `locks` are present only if the application uses consumer groups, Pub/Sub and locks
   * respectively.
   */
  readonly streams?: AppStreamsReport;
  readonly messages?: AppMessagesReport;
  readonly locks?: AppLocksReport;
  /**
   * For an application replayed from a recording: the time, in simulated ms, at which the run diverged from the
   * recording. The application was inactive from then on.
   */
  readonly silentFromMs?: number;
  /** The first lines of output, those around each step of the plan, and the last ones, without colour codes. */
  readonly output: readonly AppLine[];
  /** Number of output lines that were omitted. */
  readonly linesLeftOut: number;
}

/** A line that an application printed. */
export interface AppLine {
  /** The time, in simulated ms. */
  readonly atMs: number;
  readonly text: string;
  /** Number of lines that were omitted directly before this one. Absent if there are none. */
  readonly skipped?: number;
}

/** What `faultline sweep --json` prints. */
import type { OutageRow } from '../../../sim/model/results/testActions.ts';
import type { ServiceVerdict } from '../../node/service/serviceRound.ts';

/** An entry of the file of `--accept`. */
export interface SweepEntry {
  /** The kind of fault. Without it, the entry covers every fault. */
  readonly fault?: string;
  /** A pattern of the fault's command. */
  readonly at?: string;
  /** The start of the SHA-1 of the command's Lua script. */
  readonly script?: string;
  /** The shortest delay that the entry covers. */
  readonly fromMs?: number;
  /** A part of the failure's message. */
  readonly error?: string;
  /** Why the failure is accepted. */
  readonly reason: string;
}

/** The faults under which a service fails with one message. The evidence is that of the first. */
export interface SweepFailure {
  /** The way in which the service fails. */
  readonly verdict: ServiceVerdict;
  /** What has gone wrong, as one sentence without measured numbers. */
  readonly message: string;
  /** False if it happened in only one of two rounds. It then does not fail the sweep. */
  readonly isSteady: boolean;
  /** The names of the faults, as `--only` takes them. */
  readonly faults: readonly string[];
  /** What the fault does, and what the client did after it. */
  readonly story: readonly string[];
  /** The status and time of each request, followed by the start of its answer. */
  readonly answer: readonly string[];
  /** The service's commands up to the end of the fault, each with how it ended. */
  readonly commands: readonly string[];
  /** For a failed recovery, its commands afterwards. */
  readonly laterCommands: readonly string[];
  /** The service's last lines of output. */
  readonly log: readonly string[];
  /** The path of the saved run, or `null` if none was saved. */
  readonly recording: string | null;
  /** Why the run is not to be saved, such as a secret in its commands. */
  readonly whyUnsaved?: string;
  /** The entries of `--accept` that accept it. */
  readonly accept: readonly SweepEntry[];
}

/** One fault that a sweep has planned. */
export interface SweptFault {
  /** Its name, as `--only` takes it. */
  readonly name: string;
  /** Its kind, such as `replyLost`. */
  readonly fault: string;
  /** The worst of its outcomes. */
  readonly result: 'failed' | 'unsteady' | 'accepted' | 'passed' | 'untried';
  /** What the request got. Of two requests, it describes one that has failed, or else the slower. */
  readonly answer?: {
    /** Whether it succeeded, failed or took too long. */
    readonly got: 'result' | 'error' | 'nothing';
    /** Such as `HTTP 503` or `exit status 7`. */
    readonly status: string;
  };
  /** The ways in which the service has failed, also those that are accepted or unsteady. */
  readonly verdicts: readonly ServiceVerdict[];
}

export interface SweepReport {
  /** Whether the sweep passed. It matches the exit status. */
  readonly ok: boolean;
  /** The request, without its secrets. */
  readonly request: string;
  /** The faults, in the order of the plan. */
  readonly faults: readonly SweptFault[];
  /** The table of outages. */
  readonly outages: readonly OutageRow[];
  /** The failures that are not accepted. */
  readonly failures: readonly SweepFailure[];
  /** The reasons of the entries of `--accept` that have matched. */
  readonly accepted: readonly string[];
  /** The entries that have matched no failure. They fail the sweep. */
  readonly stale: readonly (SweepEntry & {
    /** Whether a fault that the entry covers was tried. */
    readonly isTried: boolean;
  })[];
  /** The options that bound the waits and retries of the client library, if it was slow or stuck, or wrote twice. */
  readonly advice: readonly string[];
  /** What the sweep has left out. */
  readonly notTried: readonly string[];
  /** What it could not judge. */
  readonly notJudged: readonly string[];
}

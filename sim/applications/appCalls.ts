/**
 * Tracks the calls that an application makes to its client library, and their results: a reply, an error or nothing.
 */
import { ErrorCounts } from '../world/client/errorCounts.ts';
import type { AppCallsReport } from '../model/report.ts';
import { LATE_MICROS, isHousekeepingCommand, mayBlock, unifiedName } from '../world/client/commands/appCommands.ts';
import type { CallRole, WatchedCall } from './appHost.ts';
import { append } from './observedCommand.ts';
import { type WorkRecord, getOrCreateWork } from './workRecord.ts';
import { MICROS_PER_MS } from '../../engine/core/units.ts';

/** A call that has been pending for this long at the end of the run is reported as never settled. */
const NEVER_SETTLED_MICROS = 10_000_000;

/** Matches errors caused by the command or its data. Any other error means that no server could serve the call. */
const COMMAND_ERROR = /^(?:ERR|WRONGTYPE|NOSCRIPT|NOGROUP|BUSYGROUP|BUSYKEY|EXECABORT) /;

export interface LibraryCall {
  readonly work: WorkRecord;
  readonly atMicros: number;
  isBlocking: boolean;
  /** Whether the application got an error for the call, and so does not see a reply that arrives later. */
  hasFailed: boolean;
  /** Whether a queue library made the call internally, and handles its failure itself. */
  isInternal: boolean;
}

/**
 * A client library's notice that it is about to send a command again. `sinceAt` is when the application made the call,
 * in microseconds, so the earlier attempt was not sent before then.
 */
export interface Retry {
  readonly name: string;
  readonly sinceAt: number;
}

/** Returns the oldest call made at or after `sinceAt`, or else the oldest of all. */
const oldestOf = (calls: Iterable<LibraryCall>, sinceAt: number): LibraryCall | undefined => {
  for (const call of calls) if (call.atMicros >= sinceAt) return call;
  const [first] = calls;
  return first;
};

export class AppCalls {
  /** Retries that have not appeared on a connection yet, oldest first. */
  readonly retries: Set<Retry> = new Set();
  /** The successes and failures of the application's calls, by command name. */
  readonly works: Map<string, WorkRecord> = new Map();
  /** When the application last got the result of a call. */
  lastSettledAt: number = 0;
  private readonly now: () => number;
  private readonly errors = new ErrorCounts();
  /** The calls that have no result yet, oldest first, each with whether the application still waits for it. */
  private readonly open = new Map<LibraryCall, boolean>();
  /** The calls that have not appeared on a connection yet, by command name, oldest first. */
  private readonly unsent = new Map<string, Set<LibraryCall>>();
  /** The calls that the client library reported writing to a socket at time `writingAt`, by command name. */
  private readonly writing = new Map<string, LibraryCall[]>();
  private writingAt = 0;
  /**
   * The names of the commands observed as library calls. '' stands for a call whose command was not known when it was
   * made, and matches any command.
   */
  private readonly seen = new Set<string>();
  private announcesRetries = false;
  private hasUnseen = false;
  private callCount = 0;
  private longestMicros = 0;

  constructor(now: () => number) {
    this.now = now;
  }

  /** The calls for which the application waits, oldest first. */
  get awaited(): readonly LibraryCall[] {
    return [...this.open].flatMap(([call, isAwaited]) => (isAwaited ? [call] : []));
  }

  /** Whether every command of the application came from an observed library call. */
  get areSeen(): boolean {
    return this.callCount > 0 && !this.hasUnseen;
  }

  /** Called when the application's process exits. Abandons its pending calls. */
  exited(): void {
    for (const call of this.awaited) this.dropped(call);
    this.open.clear();
    this.unsent.clear();
    this.retries.clear();
  }

  begin(command: string, role?: CallRole): WatchedCall {
    const name = unifiedName(command.toLowerCase());
    const { open, retries } = this;
    const work = getOrCreateWork(this.works, name.toUpperCase() || 'a call');
    const call = { work, atMicros: this.now(), isBlocking: mayBlock(name), hasFailed: false, isInternal: false };
    const unsent = this.unsent.get(name) ?? new Set();
    const announced: Retry[] = [];
    this.seen.add(name);
    this.announcesRetries ||= role !== undefined;
    this.unsent.set(name, unsent.add(call));
    if (role !== 'part' && !isHousekeepingCommand(name)) {
      this.callCount++;
      open.set(call, true);
    }
    const settled = (error: string | null): void => {
      unsent.delete(call);
      // NOSCRIPT does not count as an error, because libraries handle it by sending the script's source.
      const isError = error !== null && !error.startsWith('NOSCRIPT');
      call.hasFailed ||= isError;
      for (const retry of announced.splice(0)) retries.delete(retry);
      if (!open.delete(call)) return;
      this.lastSettledAt = this.now();
      if (!call.isBlocking) this.ended(call, error !== null && !COMMAND_ERROR.test(error));
      if (isError && !call.isInternal) this.errors.add(error);
    };
    const retried = (again: string): void => {
      const retry = { name: unifiedName(again.toLowerCase()), sinceAt: call.atMicros };
      announced.push(retry);
      retries.add(retry);
    };
    const written = (): void => append(this.writingNow(), name, call);
    return Object.assign(settled, { retried, written, dropped: () => this.dropped(call) });
  }

  /** Called when a command appears on a connection. Returns its call if the library has just reported writing it. */
  written(name: string): LibraryCall | null {
    return this.writingNow().get(name)?.shift() ?? null;
  }

  /**
   * Finds the client library call that produced a newly sent command, and returns when the call was made, or null. Uses
   * the call `known` if given, or else the oldest unsent call. Prefers calls made since `usedAt`, when the command's
   * connection previously carried a command, because older calls are assumed to be waiting for another connection.
   */
  claim(name: string, isBlocking: boolean, known: LibraryCall | null = null, usedAt = 0): number | null {
    if (!this.seen.has(name) && !this.seen.has('')) this.hasUnseen = true;
    for (const calls of [this.unsent.get(name), this.unsent.get('')]) {
      const first = known ?? oldestOf(calls ?? [], calls === this.unsent.get('') ? 0 : usedAt);
      if (first === undefined) continue;
      calls?.delete(first);
      first.isBlocking = isBlocking;
      return first.atMicros;
    }
    return null;
  }

  /** Returns whether the client library announces every retry of this command. */
  announces(name: string): boolean {
    return this.announcesRetries && (this.seen.has(name) || this.seen.has(''));
  }

  /**
   * Returns the call statistics, or null if they are unavailable because commands came from an unknown client library.
   * `noScript` counts the calls that got NOSCRIPT and whose script source was never sent.
   */
  report(noScript = 0): AppCallsReport | null {
    if (this.callCount === 0 || (this.hasUnseen && this.announcesRetries)) return null;
    const now = this.now();
    return {
      asked: this.callCount,
      errors: { ...this.errors.report(), ...(noScript > 0 && { NOSCRIPT: noScript }) },
      neverSettled: [...this.open.keys()].filter(
        ({ atMicros, isBlocking }) => !isBlocking && now - atMicros >= NEVER_SETTLED_MICROS,
      ).length,
      longestMs: Math.floor(this.longestMicros / MICROS_PER_MS),
    };
  }

  /**
   * Returns the calls that the client library reported writing at the current simulated time. Older reports are
   * discarded: their commands never appeared on a connection, so they went to a closed socket.
   */
  private writingNow(): Map<string, LibraryCall[]> {
    if (this.writingAt !== this.now()) this.writing.clear();
    this.writingAt = this.now();
    return this.writing;
  }

  private dropped(call: LibraryCall): void {
    if (this.open.get(call) !== true) return;
    this.open.set(call, false);
    this.lastSettledAt = this.now();
    if (!call.isBlocking && this.now() - call.atMicros > LATE_MICROS)
      call.work.failed(call.atMicros / MICROS_PER_MS, this.now() / MICROS_PER_MS);
  }

  private ended({ work, atMicros }: LibraryCall, isUnserved: boolean): void {
    const now = this.now();
    this.longestMicros = Math.max(this.longestMicros, now - atMicros);
    if (isUnserved || now - atMicros > LATE_MICROS) work.failed(atMicros / MICROS_PER_MS, now / MICROS_PER_MS);
    if (!isUnserved) work.successes.push(now / MICROS_PER_MS);
  }
}

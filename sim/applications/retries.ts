/**
 * Distinguishes a retried command from a new command with the same text.
 *
 * A known client library announces each retry. With any other library, a command counts as a retry if it equals one
 * that got no reply. If the application also sends that same text repeatedly in normal use, retries cannot be
 * identified.
 */
import { bytes, toHex } from '../../engine/core/bytes.ts';
import { sha1 } from '../../engine/core/sha.ts';
import type { Operation } from '../world/client/history.ts';
import type { AppCalls } from './appCalls.ts';
import { type LogicalRequest, append } from './observedCommand.ts';

/** The longest command text that is stored in full. Longer texts are stored as a hash. */
const TEXT_LENGTH_MAX = 200;

/** An attempt that got no reply. */
interface UnansweredAttempt {
  readonly intent: LogicalRequest;
  readonly sentAt: number;
}

export class Retries {
  /** The number of commands that were retried. */
  count = 0;
  private readonly calls: AppCalls;
  /** The attempts that got no reply, by command text, oldest first. */
  private readonly orphans: Map<string, UnansweredAttempt[]> = new Map();
  /**
   * For each command text from a client library that does not announce its retries, whether the application also sends
   * that text repeatedly in normal use.
   */
  private readonly isRepeated: Map<string, boolean> = new Map();
  /**
   * The requests that were or may have been retried. The value is the command text if the retry was inferred from it,
   * or null if the client library announced the retry.
   */
  private readonly retried: Map<LogicalRequest, string | null> = new Map();

  constructor(calls: AppCalls) {
    this.calls = calls;
  }

  /** Returns the request that a command retries, or null if the command is new. `name` comes from `unifiedName`. */
  repeated(name: string, text: string): LogicalRequest | null {
    const isAnnounced = this.calls.announces(name);
    if (isAnnounced && this.calls.retries.size === 0) return null;
    const key = keyOf(text);
    const orphans = this.orphans.get(key) ?? [];
    const index = isAnnounced ? this.announced(name, orphans) : this.guessed(key, orphans);
    const [orphan] = index < 0 ? [] : orphans.splice(index, 1);
    if (orphan === undefined) return null;
    this.count++;
    this.retried.set(orphan.intent, isAnnounced ? null : key);
    return orphan.intent;
  }

  /** Records an attempt that may be retried: it got no reply, or it was itself a retry and was rejected. */
  orphaned(text: string, orphan: UnansweredAttempt): void {
    append(this.orphans, keyOf(text), orphan);
  }

  /** Called on a redirection, so that resending the command to another node does not count as a repetition. */
  redirected(text: string): void {
    if (this.isRepeated.get(keyOf(text)) === false) this.isRepeated.delete(keyOf(text));
  }

  /** Returns how many duplicate executions survive in the data, or null if that is unknown. */
  executedTwice(survives: (operation: Operation) => boolean): number | null {
    const all = [...this.retried].map(([{ operations }, key]) => ({
      executions: operations.filter(survives).length,
      isDoubtful: key !== null && this.isRepeated.get(key) === true,
    }));
    return all.some(({ executions, isDoubtful }) => isDoubtful && executions > 0)
      ? null
      : all.reduce((sum, { executions }) => sum + Math.max(0, executions - 1), 0);
  }

  private announced(name: string, orphans: readonly UnansweredAttempt[]): number {
    for (const retry of this.calls.retries) {
      if (retry.name !== name) continue;
      // Match the retry to the earliest unanswered command sent since the retried call began. This leaves the later
      // commands for later calls, which cannot match a command sent before they began.
      const index = orphans.reduce(
        (best, { sentAt }, at) => (sentAt >= retry.sinceAt && sentAt < (orphans[best]?.sentAt ?? Infinity) ? at : best),
        -1,
      );
      if (index >= 0 && this.calls.retries.delete(retry)) return index;
    }
    return -1;
  }

  private guessed(key: string, orphans: UnansweredAttempt[]): number {
    const isRepeated = this.isRepeated.get(key);
    if (isRepeated === false && orphans.length > 0) return 0;
    this.isRepeated.set(key, isRepeated !== undefined);
    for (const { intent } of orphans.splice(0)) this.retried.set(intent, key);
    return -1;
  }
}

const keyOf = (text: string): string => (text.length <= TEXT_LENGTH_MAX ? text : toHex(sha1(bytes(text))));

/**
 * Tracks commands that are unfinished when their handler returns: a slow script, and any EXEC around it. Their
 * execution unit stays open while the server replies to other clients.
 *
 * Invariant: there is one frame for each nesting level of the execution unit. Frames are stored, and finish, innermost
 * first.
 * Source: blockingOperationStarts and processEventsWhileBlocked of Redis 7.0, for behaviour.
 */
import type { Bytes } from '../../core/bytes.ts';
import { assert } from '../../core/errors.ts';
import type { Client } from '../../commands/client.ts';
import { type ErrorReply, type Reply, error } from '../../protocol/reply.ts';
import type { CallContext } from '../state/callContext.ts';
import type { Command } from '../catalogue/commandTable.ts';

/** Resumes a suspended command with the reply of its nested command. It may suspend the command again. */
export type Continuation = (inner: Reply) => Reply;

/** A command that has started but not finished. */
export interface BegunCommand {
  readonly client: Client;
  readonly command: Command;
  readonly argv: readonly Bytes[];
  readonly context: CallContext;
  readonly startedMicros: number;
}

interface Frame extends BegunCommand {
  /** Resumes the command, or null if the awaited reply is the command's own reply. */
  readonly continuation: Continuation | null;
}

export class Suspension {
  /** The BUSY error that other clients get while a command is suspended. */
  busyReply: ErrorReply = error('BUSY Redis is busy');
  private frames: Frame[] = [];
  /** The suspension requested by the currently running handler, if any. */
  private requested: { readonly continuation: Continuation | null } | null = null;

  /** Whether any command is suspended. */
  get isActive(): boolean {
    return this.frames.length > 0;
  }

  /** The number of suspended commands. */
  get depth(): number {
    return this.frames.length;
  }

  /** The BUSY error for other clients, or null if no command is suspended. */
  get busyNow(): ErrorReply | null {
    return this.isActive ? this.busyReply : null;
  }

  /** Requests suspension of the current command. Its handler must then return `NO_REPLY`. */
  request(continuation: Continuation | null): void {
    assert(this.requested === null, 'a command is suspended once at a time');
    this.requested = { continuation };
  }

  /** Cancels the suspension request of a handler that has thrown. */
  forget(): void {
    this.requested = null;
  }

  /** Called after a handler returns. Suspends the command if the handler requested it, and returns whether it did. */
  suspendIfRequested(begun: BegunCommand): boolean {
    const { requested } = this;
    if (requested === null) return false;
    this.requested = null;
    this.frames.push({ ...begun, continuation: requested.continuation });
    return true;
  }

  /**
   * Resumes the suspended commands with the innermost one's reply. `end` completes each command and returns its reply.
   * Returns the outermost client and reply, or null if a command was suspended again.
   */
  wake(
    reply: Reply,
    end: (begun: BegunCommand, reply: Reply) => Reply,
  ): { readonly client: Client; readonly reply: Reply } | null {
    const { frames } = this;
    this.frames = [];
    let answer = reply;
    for (const [index, frame] of frames.entries()) {
      if (frame.continuation !== null) {
        answer = frame.continuation(answer);
        const { requested } = this;
        if (requested !== null) {
          this.requested = null;
          this.frames.push({ ...frame, continuation: requested.continuation }, ...frames.slice(index + 1));
          return null;
        }
      }
      answer = end(frame, answer);
    }
    const outermost = frames.at(-1);
    assert(outermost !== undefined, 'somebody waits');
    return { client: outermost.client, reply: answer };
  }
}

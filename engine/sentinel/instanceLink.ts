/**
 * The connections to an instance, and when something was last received. If several primaries have the same other
 * sentinel, they share one link to it. Times are wall-clock milliseconds; 0 means never.
 * Source: instanceLink in sentinel.c of Redis 7.0.
 */
import { assert } from '../core/errors.ts';
import type { CauseId } from '../core/units.ts';
import type { CommandConnection } from './commandConnection.ts';

export class InstanceLink {
  /** The number of monitored primaries that share this link. */
  shares = 1;
  /** Whether the command connection or the pub/sub connection is missing. */
  isDisconnected = true;
  /** Whether the host name is being resolved, after which the missing connections will be opened. */
  isOpening = false;
  /** Whether the last SUBSCRIBE got an error reply. */
  isSubscribeRefused = false;
  /** Number of commands without a reply so far. */
  pendingCommands = 0;
  commands: CommandConnection | null = null;
  pubsub: CommandConnection | null = null;
  commandsOpenedMs = 0;
  pubsubOpenedMs = 0;
  pubsubActivityMs = 0;
  lastReconnectMs = 0;
  /** When the oldest PING without a valid reply was sent, or 0 if there is none. */
  activePingMs: number;
  lastPingMs = 0;
  lastPongMs: number;
  /** The time of the last valid reply to PING: PONG, LOADING or MASTERDOWN. */
  lastAvailableMs: number;
  /** The trace event that delivered the last valid reply. */
  availableCause: CauseId;

  constructor(nowMs: number, cause: CauseId) {
    // Start as if a PING were pending, so that an instance that never connects is also marked down.
    this.activePingMs = nowMs;
    this.lastPongMs = nowMs;
    this.lastAvailableMs = nowMs;
    this.availableCause = cause;
  }

  closeCommands(): void {
    this.commands?.close();
    this.commands = null;
    this.pendingCommands = 0;
    this.isDisconnected = true;
  }

  closePubsub(): void {
    this.pubsub?.close();
    this.pubsub = null;
    this.isDisconnected = true;
  }

  /** Releases one primary's reference to the link, and closes the link when none remains. */
  release(): void {
    assert(this.shares > 0, 'a link must not be released more often than it was shared');
    this.shares--;
    if (this.shares > 0) return;
    this.closeCommands();
    this.closePubsub();
  }
}

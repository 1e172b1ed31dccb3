/**
 * The connections to an instance, and when something was last received. If several primaries have the same other
 * sentinel, they share one link to it. Times are wall-clock milliseconds; 0 means never.
 * Source: instanceLink in sentinel.c of Redis 7.0.
 */
import { assert } from '../core/errors.ts';
import type { CauseId } from '../core/units.ts';
import type { CommandConnection } from './commandConnection.ts';

export class InstanceLink {
  /** Number of primaries that share it. */
  shares = 1;
  /** At least one of the connections is missing. */
  isDisconnected = true;
  /** The name is being resolved; after that the missing connections are opened. */
  isOpening = false;
  /** The last SUBSCRIBE got an error. */
  isSubscribeRefused = false;
  /** Number of commands without a reply so far. */
  pendingCommands = 0;
  commands: CommandConnection | null = null;
  pubsub: CommandConnection | null = null;
  commandsOpenedMs = 0;
  pubsubOpenedMs = 0;
  pubsubActivityMs = 0;
  lastReconnectMs = 0;
  /** When the PING was sent that has no valid reply yet; 0: there is none. */
  activePingMs: number;
  lastPingMs = 0;
  lastPongMs: number;
  /** Last valid reply: PONG, or that the node is loading or has lost its primary. */
  lastAvailableMs: number;
  /** The event that brought that reply. */
  availableCause: CauseId;

  constructor(nowMs: number, cause: CauseId) {
    // As if a PING had been sent, so that an instance that never connects is found to be down too.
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

  /** One primary stops using the link. The last one closes it. */
  release(): void {
    assert(this.shares > 0, 'a link must not be released more often than it was shared');
    this.shares--;
    if (this.shares > 0) return;
    this.closeCommands();
    this.closePubsub();
  }
}

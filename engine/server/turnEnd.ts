/**
 * The work at the end of each event-loop turn: expires keys, serves blocked clients, then sends all replies. Replies
 * are sent only after the AOF has been written.
 * Source: server.c of Redis 7.0 (beforeSleep), for the order.
 */
import type { Client } from '../commands/client.ts';
import type { ExpiringKeys } from './expiringKeys.ts';
import type { ServerComponents } from './serverComponents.ts';

export class TurnEnd {
  private readonly parts: ServerComponents;
  private readonly expiring: ExpiringKeys;
  /** Newly unblocked clients, whose buffered input is processed at the end of the turn. */
  private released: Client[] = [];

  constructor(parts: ServerComponents, expiring: ExpiringKeys) {
    this.parts = parts;
    this.expiring = expiring;
  }

  /** Queues a newly unblocked client, so that its buffered input is processed at the end of the turn. */
  release(client: Client): void {
    this.released.push(client);
  }

  run(): void {
    const { dispatch, eviction, host, blocked, clusterMode, failover, persistence, primarySide, tracking } = this.parts;
    // The dataset must not be read or changed in the middle of a slow script.
    if (!dispatch.suspension.isActive) {
      if (blocked.size > 0) blocked.expire(host.wallMs());
      this.parts.slotMigrations?.endOfTurn();
      clusterMode?.cluster.endOfTurn();
      this.expiring.cycle('fast');
      // A stream may have expired while clients wait for its entries.
      blocked.serveReadyKeys();
      const hasSynced = persistence.aof.writer.takeSynced();
      if (primarySide.takeAcknowledged() || (hasSynced && blocked.size > 0)) blocked.serveReplicaWaits();
      this.resumeReleased();
      failover.check();
      if (blocked.hasWork) this.endWaits();
      tracking.broadcast();
    }
    if (persistence.endOfTurn()) this.parts.networking.flushOutput();
    // With `appendfsync always`, the AOF has only just been fsynced, so WAITAOF clients need another event-loop turn.
    if (blocked.diskWaits > 0 && persistence.aof.writer.hasNewlySynced) host.runOrDefer(() => {});
    eviction.clients.enforce();
  }

  private resumeReleased(): void {
    // Stop if one of the resumed requests, such as MIGRATE, blocks the whole process.
    while (!this.parts.host.isHeld) {
      const client = this.released.shift();
      if (client === undefined) return;
      if (!client.closed) this.parts.networking.processInput(client);
    }
  }

  /** Asks replicas for their offsets if clients wait for them, and runs requests that a pause has delayed. */
  private endWaits(): void {
    const { host, blocked, networking, pause, primarySide } = this.parts;
    // GETACK would go into the stream, which must not grow during a pause.
    if (pause.scope(host.wallMs()) !== null) return;
    if (blocked.takeAckRequest()) primarySide.requestAcks();
    for (const { client, argv } of blocked.takePaused()) {
      if (host.isHeld) blocked.blockOnPause(client, argv);
      // Process this client's pipelined requests before those of the next client.
      else if (!client.closed && networking.handle(client, argv)) networking.processInput(client);
    }
    this.resumeReleased();
  }
}

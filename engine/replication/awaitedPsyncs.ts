/**
 * Valkey's dual-channel replication, the primary's side. Once a snapshot has begun, the replica continues from its
 * offset with an ordinary PSYNC on its main connection. Until that arrives, the backlog keeps the stream from there on.
 * Source: replication.c of Valkey 8.0 (addRdbReplicaToPsyncWait) and networking.c (freeClientsInAsyncFreeQueue).
 */
import type { Client } from '../commands/client.ts';
import type { ReplicationServices } from './services.ts';

/** How long the stream is kept after the snapshot's connection has closed. */
const GRACE_SECONDS = 60;

interface Awaited {
  readonly channel: Client;
  readonly offset: number;
  closedSeconds: number;
}

export class AwaitedPsyncs {
  private readonly services: ReplicationServices;
  /** The pending PSYNCs, keyed by the client ID of the snapshot's connection. */
  private readonly awaited: Map<number, Awaited> = new Map();

  constructor(services: ReplicationServices) {
    this.services = services;
  }

  /** The first position of the stream that must be kept. */
  get neededFrom(): number {
    let first = Infinity;
    for (const { offset } of this.awaited.values()) first = Math.min(first, offset);
    return first;
  }

  add(channel: Client, offset: number): void {
    this.awaited.set(channel.id, { channel, offset, closedSeconds: 0 });
  }

  has(id: number): boolean {
    return this.awaited.has(id);
  }

  /** Called when a PSYNC is accepted. Removes its pending entry and returns whether there was one. */
  take(id: number | null): boolean {
    return id !== null && this.awaited.delete(id);
  }

  /**
   * Runs once a second, and drops replicas whose grace period is over or whose stream exceeds the output buffer limit.
   */
  cron(): void {
    const { history, host, settings } = this.services;
    for (const [id, one] of this.awaited) {
      const bytesMax = Math.max(this.services.replicaBufferBytesMax(), settings.number('repl-backlog-size'));
      if (one.channel.closed) one.closedSeconds++;
      if (one.closedSeconds <= GRACE_SECONDS && history.offset - one.offset <= bytesMax) continue;
      host.log('notice', `Replica main channel failed to establish PSYNC. Freeing RDB client ${id}.`);
      this.awaited.delete(id);
      this.services.drop(one.channel, 'its replica did not ask for the stream');
    }
  }
}

/**
 * Tracks clients that are blocked on keys, replicas, CLIENT PAUSE or a `Host` operation. Their input is not processed
 * meanwhile. Deadlines are wall-clock times, checked at the end of each event-loop turn.
 * Source: blocked.c of Redis 7.0 (signalKeyAsReady, handleClientsBlockedOnKeys, disconnectAllBlockedClients), timeout.c
 * (handleBlockedClientsTimeout), db.c (signalFlushedDb), replication.c (waitCommand, processClientsWaitingReplicas).
 */
import { type Bytes, slice } from '../../core/bytes.ts';
import type { BlockedOn, Client } from '../../commands/client.ts';
import type { Blocking } from '../../commands/command.ts';
import type { Database } from '../../keyspace/database.ts';
import { ListValue } from '../../keyspace/listValue.ts';
import { SortedSetValue } from '../../keyspace/sortedSetValue.ts';
import { StreamValue } from '../../keyspace/streamValue.ts';
import { type ErrorReply, type Reply, error } from '../../protocol/reply.ts';
import type { FsyncedCopies } from '../../replication/primarySide.ts';

/** The server callbacks that `BlockedClients` needs. */
export interface BlockedEvents {
  /** Runs the blocked command again, and returns whether the client got its reply. */
  retry(client: Client, blocking: Blocking, argv: readonly Bytes[], key: Bytes): boolean;
  /** Called when a client is unblocked. Its input is processed at the end of the event-loop turn. */
  released(client: Client): void;
  /** Counts the replicas that have acknowledged an offset. */
  replicasAt(offset: number): number;
  /** Returns whether the local AOF is fsynced up to the given offsets, and on how many replicas it is. */
  disksAt(offset: number, logOffset: number): FsyncedCopies;
  /** Called when a WAIT times out. */
  waitTimedOut(): void;
  /** Returns whether clients must stay blocked even if their keys are ready, because data is being loaded. */
  isHeldBack(): boolean;
}

/**
 * The maximum number of passes over ready keys. Serving a client can make more keys ready, so this prevents an endless
 * loop.
 */
const ROUNDS_MAX = 1_000_000;

type BlockedOnDisks = Extract<BlockedOn, { readonly kind: 'disks' }>;
export type TimedBlock = Extract<BlockedOn, { readonly deadlineMs: number }>;

export const AOF_DISABLED_ERROR: ErrorReply = error(
  'ERR WAITAOF cannot be used when numlocal is set but appendonly is disabled.',
);
export const waitAofReply = ({ own, replicas }: FsyncedCopies): Reply => [own === true ? 1 : 0, replicas];

export class BlockedClients {
  private readonly events: BlockedEvents;
  /** The clients blocked on each database and key, longest waiting first. */
  private readonly byKey: Map<Bytes, Set<Client>> = new Map();
  private readonly clients: Set<Client> = new Set();
  private ready: Set<Bytes> = new Set();
  private nextDeadlineMs = Infinity;
  private wantsAcks = false;
  /** Number of clients in WAITAOF. */
  diskWaits = 0;
  /** The blocked clients that can become ready through the passage of time alone (`wakeAtMs`). */
  private readonly timed: Set<Client> = new Set();
  /** Number of clients that wait for an existing stream and get an error if it is deleted. */
  private needingStream = 0;

  constructor(events: BlockedEvents) {
    this.events = events;
  }

  get size(): number {
    return this.clients.size;
  }

  /** Whether any client is blocked or a REPLCONF GETACK is still due, possibly for a client that has timed out. */
  get hasWork(): boolean {
    return this.clients.size > 0 || this.wantsAcks;
  }

  /**
   * Whether a client has begun to wait for replicas since the last call, so that replicas must be asked for their
   * offsets.
   */
  takeAckRequest(): boolean {
    const { wantsAcks } = this;
    this.wantsAcks = false;
    return wantsAcks;
  }

  blockOnKeys(client: Client, blocking: Blocking, argv: readonly Bytes[], nowMs: number): void {
    const deadlineMs = blocking.timeoutMs === 0 ? Infinity : nowMs + blocking.timeoutMs;
    this.add(client, { kind: 'keys', blocking, argv, deadlineMs });
    if (blocking.needsStream === true) this.needingStream++;
    if (blocking.wakeAtMs !== undefined) this.timed.add(client);
    for (const key of blocking.keys) {
      const name = keyName(client.databaseId, key);
      const waiting = this.byKey.get(name) ?? new Set<Client>();
      waiting.add(client);
      this.byKey.set(name, waiting);
    }
  }

  blockOnReplicas(client: Client, count: number, timeoutMs: number, nowMs: number): void {
    const deadlineMs = timeoutMs === 0 ? Infinity : nowMs + timeoutMs;
    this.add(client, { kind: 'replicas', count, offset: client.writeOffset, deadlineMs });
    this.wantsAcks = true;
  }

  /** Blocks a client until `count` replicas have acknowledged the first write after `offset`. */
  blockOnNextWrite(client: Client, wait: Omit<Extract<BlockedOn, { kind: 'replicas' }>, 'kind'>): void {
    this.add(client, { kind: 'replicas', ...wait, offset: wait.offset + 1 });
    this.wantsAcks = true;
  }

  blockOnDisks(client: Client, own: boolean, count: number, timeoutMs: number, nowMs: number): void {
    const deadlineMs = timeoutMs === 0 ? Infinity : nowMs + timeoutMs;
    this.add(client, {
      kind: 'disks',
      own,
      count,
      offset: client.writeOffset,
      logOffset: client.writeLogOffset,
      deadlineMs,
    });
    this.wantsAcks = true;
  }

  /** Blocks the client until the host has finished the work for its command. */
  blockOnHost(client: Client): void {
    this.add(client, { kind: 'host' });
  }

  blockOnPause(client: Client, argv: readonly Bytes[]): void {
    this.add(client, { kind: 'pause', argv });
  }

  /**
   * Called when a key is changed, replaced or removed. `isNew` is set if the key was created, has new elements for
   * waiting clients, or was a stream in a flushed database, which the primary's snapshot may restore.
   */
  touched(database: Database, key: Bytes, isNew: boolean): void {
    if (this.byKey.size === 0) return;
    const value = database.peek(key)?.value;
    const mayServe =
      isNew &&
      (value === undefined ||
        value instanceof ListValue ||
        value instanceof SortedSetValue ||
        value instanceof StreamValue);
    if (!mayServe && (this.needingStream === 0 || value instanceof StreamValue)) return;
    const name = keyName(database.id, key);
    if (this.byKey.has(name)) this.ready.add(name);
  }

  /** Serves clients that were blocked on changed keys, until no more keys become ready. */
  serveReadyKeys(): void {
    if (this.ready.size === 0 || this.events.isHeldBack()) return;
    for (let round = 0; this.ready.size > 0 && round < ROUNDS_MAX; round++) {
      const ready = this.ready;
      this.ready = new Set();
      for (const name of ready) {
        const key = slice(name, name.indexOf(':') + 1);
        for (const client of [...(this.byKey.get(name) ?? [])]) {
          const { blocked } = client;
          if (blocked?.kind !== 'keys') continue;
          if (this.events.retry(client, blocked.blocking, blocked.argv, key)) this.release(client);
        }
      }
    }
  }

  /** Replies to satisfied WAIT and WAITAOF clients. Called after a replica's acknowledgement or an AOF fsync. */
  serveReplicaWaits(): void {
    for (const client of this.clients) {
      const { blocked } = client;
      if (blocked?.kind === 'disks') this.serveDiskWait(client, blocked);
      if (blocked?.kind !== 'replicas') continue;
      const reached = this.events.replicasAt(blocked.offset);
      if (reached < blocked.count) continue;
      client.reply(blocked.finish?.(true) ?? reached);
      this.release(client);
    }
  }

  private serveDiskWait(client: Client, { own, count, offset, logOffset }: BlockedOnDisks): void {
    const reached = this.events.disksAt(offset, logOffset);
    if (own && reached.own === null) client.reply(AOF_DISABLED_ERROR);
    else if (reached.replicas < count || (own && reached.own !== true)) return;
    else client.reply(waitAofReply(reached));
    this.release(client);
  }

  /** Returns the timeout reply for a client that is blocked on keys, in WAIT or in WAITAOF. */
  timeoutReply(blocked: TimedBlock): Reply {
    if (blocked.kind === 'keys') return blocked.blocking.timeoutReply;
    return blocked.kind === 'disks'
      ? waitAofReply(this.events.disksAt(blocked.offset, blocked.logOffset))
      : (blocked.finish?.(false) ?? this.events.replicasAt(blocked.offset));
  }

  /** Marks as ready the keys of each blocked client whose `wakeAtMs` has been reached. */
  private wake(nowMs: number): void {
    for (const { blocked, databaseId } of this.timed) {
      if (blocked?.kind !== 'keys' || (blocked.blocking.wakeAtMs?.() ?? Infinity) > nowMs) continue;
      for (const key of blocked.blocking.keys) this.ready.add(keyName(databaseId, key));
    }
  }

  /** Times out the blocked clients whose deadline has passed. */
  expire(nowMs: number): void {
    if (this.timed.size > 0) this.wake(nowMs);
    if (nowMs <= this.nextDeadlineMs) return;
    this.nextDeadlineMs = Infinity;
    for (const client of [...this.clients]) {
      const { blocked } = client;
      if (blocked === null || !('deadlineMs' in blocked)) continue;
      if (blocked.deadlineMs >= nowMs) {
        this.nextDeadlineMs = Math.min(this.nextDeadlineMs, blocked.deadlineMs);
        continue;
      }
      if (blocked.kind === 'replicas' && blocked.finish === undefined) this.events.waitTimedOut();
      client.reply(this.timeoutReply(blocked));
      this.release(client);
    }
  }

  /** Unblocks the clients delayed by CLIENT PAUSE, and returns their requests in order of arrival. */
  takePaused(): { readonly client: Client; readonly argv: readonly Bytes[] }[] {
    const paused: { readonly client: Client; readonly argv: readonly Bytes[] }[] = [];
    for (const client of [...this.clients]) {
      if (client.blocked?.kind !== 'pause') continue;
      paused.push({ client, argv: client.blocked.argv });
      this.release(client);
    }
    return paused;
  }

  /** Returns the clients blocked on keys, in WAIT or in WAITAOF. They must get a reply when the node's role changes. */
  waiting(): Client[] {
    return [...this.clients].filter((client) => client.blocked !== null && 'deadlineMs' in client.blocked);
  }

  /** Unblocks the client if it is blocked. The caller must already have sent any reply. */
  release(client: Client): void {
    if (!this.clients.delete(client)) return;
    const { blocked } = client;
    client.blocked = null;
    this.timed.delete(client);
    if (blocked?.kind === 'disks') this.diskWaits--;
    if (blocked?.kind === 'keys') {
      if (blocked.blocking.needsStream === true) this.needingStream--;
      for (const key of blocked.blocking.keys) {
        const name = keyName(client.databaseId, key);
        const waiting = this.byKey.get(name);
        waiting?.delete(client);
        if (waiting !== undefined && waiting.size === 0) this.byKey.delete(name);
      }
    }
    this.events.released(client);
  }

  private add(client: Client, blocked: NonNullable<Client['blocked']>): void {
    client.blocked = blocked;
    if (blocked.kind === 'disks') this.diskWaits++;
    this.clients.add(client);
    if ('deadlineMs' in blocked) this.nextDeadlineMs = Math.min(this.nextDeadlineMs, blocked.deadlineMs);
  }
}

const keyName = (database: number, key: Bytes): Bytes => `${database}:${key}` as Bytes;

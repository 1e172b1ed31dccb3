/**
 * Blocked clients. They wait for keys, for replicas, for the end of a pause, or for the host. Their input is not
 * processed meanwhile. Deadlines are wall-clock times and are checked at the end of a turn.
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
import type { DisksAt } from '../../replication/primarySide.ts';

/** What blocked clients need from the server. */
export interface BlockedEvents {
  /** Runs the blocked command again; returns whether the client got its answer. */
  retry(client: Client, blocking: Blocking, argv: readonly Bytes[], key: Bytes): boolean;
  /** The client is no longer blocked. Its input is processed at the end of the turn. */
  released(client: Client): void;
  /** Counts the replicas that have acknowledged an offset. */
  replicasAt(offset: number): number;
  /** Who has everything up to an offset on the disk. */
  disksAt(offset: number, logOffset: number): DisksAt;
  /** A WAIT has timed out. */
  waitTimedOut(): void;
  /** Whether clients must wait although there is something for them: while data are loaded. */
  isHeldBack(): boolean;
}

/** Serving a client may make more keys ready. This limit only prevents an endless loop. */
const ROUNDS_MAX = 1_000_000;

type BlockedOnDisks = Extract<BlockedOn, { readonly kind: 'disks' }>;
export type TimedBlock = Extract<BlockedOn, { readonly deadlineMs: number }>;

export const NO_FILE: ErrorReply = error('ERR WAITAOF cannot be used when numlocal is set but appendonly is disabled.');
export const disksReply = ({ own, replicas }: DisksAt): Reply => [own === true ? 1 : 0, replicas];

export class BlockedClients {
  private readonly events: BlockedEvents;
  /** By database and key: the clients that wait for it, longest first. */
  private readonly byKey: Map<Bytes, Set<Client>> = new Map();
  private readonly clients: Set<Client> = new Set();
  private ready: Set<Bytes> = new Set();
  private nextDeadlineMs = Infinity;
  private wantsAcks = false;
  /** Number of clients in WAITAOF. */
  diskWaits = 0;
  /** Who may be served because time has passed. */
  private readonly timed: Set<Client> = new Set();
  /** Number of clients that wait for an existing stream and get an error if it is deleted. */
  private needingStream = 0;

  constructor(events: BlockedEvents) {
    this.events = events;
  }

  get size(): number {
    return this.clients.size;
  }

  /**
   * Whether clients are blocked, or replicas still have to be asked for their offsets. The client may have timed out
   * before that.
   */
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

  /** Blocks a command until `count` replicas have the next thing that goes into the stream after `offset`. */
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
   * A key was changed, replaced or removed. `isNew`: it did not exist before, or has new elements for waiting clients;
   * or it was a stream, and its database was emptied: our primary's snapshot may bring it back.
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

  /** Replicas have acknowledged an offset, or a file was synced, so some clients in WAIT or WAITAOF may be done. */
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
    if (own && reached.own === null) client.reply(NO_FILE);
    else if (reached.replicas < count || (own && reached.own !== true)) return;
    else client.reply(disksReply(reached));
    this.release(client);
  }

  /** The answer to a client that does not wait any longer, except for a pause or the host. */
  answerInTime(blocked: TimedBlock): Reply {
    if (blocked.kind === 'keys') return blocked.blocking.timeoutReply;
    return blocked.kind === 'disks'
      ? disksReply(this.events.disksAt(blocked.offset, blocked.logOffset))
      : (blocked.finish?.(false) ?? this.events.replicasAt(blocked.offset));
  }

  /** Whose time has come is served with those whose keys have changed. */
  private wake(nowMs: number): void {
    for (const { blocked, databaseId } of this.timed) {
      if (blocked?.kind !== 'keys' || (blocked.blocking.wakeAtMs?.() ?? Infinity) > nowMs) continue;
      for (const key of blocked.blocking.keys) this.ready.add(keyName(databaseId, key));
    }
  }

  /** Ends the waits whose last millisecond is over. */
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
      client.reply(this.answerInTime(blocked));
      this.release(client);
    }
  }

  /** Takes the requests that a pause has delayed, in the order in which they came. */
  takePaused(): { readonly client: Client; readonly argv: readonly Bytes[] }[] {
    const paused: { readonly client: Client; readonly argv: readonly Bytes[] }[] = [];
    for (const client of [...this.clients]) {
      if (client.blocked?.kind !== 'pause') continue;
      paused.push({ client, argv: client.blocked.argv });
      this.release(client);
    }
    return paused;
  }

  /** Clients that wait for keys or replicas. After a change of role they get an answer. */
  waiting(): Client[] {
    return [...this.clients].filter((client) => client.blocked !== null && 'deadlineMs' in client.blocked);
  }

  /** Unblocks the client if it is blocked. The caller has sent its answer already, if there is one. */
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

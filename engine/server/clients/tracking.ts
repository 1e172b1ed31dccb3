/**
 * Client-side caching: records which clients have read which keys, and sends invalidations when the keys change. In
 * broadcast mode reads are not recorded: clients register prefixes, and get invalidations for matching keys at the end
 * of each event-loop turn.
 *
 * Invariant: a key leaves the tracking table when it is invalidated. If a client changes a key itself, the invalidation
 * is sent after its reply. Source: tracking.c of Redis 7.0, for behaviour.
 */
import { type Bytes, EMPTY, bytes, compare, detach } from '../../core/bytes.ts';
import { assert } from '../../core/errors.ts';
import type { Client, TrackingState } from '../../commands/client.ts';
import type { Keyspace } from '../../keyspace/keyspace.ts';
import { encodeReply } from '../../protocol/encode.ts';
import { PushReply, type Reply } from '../../protocol/reply.ts';

const INVALIDATE = bytes('invalidate');
const REDIRECTION_BROKEN = bytes('tracking-redir-broken');
const MESSAGE = bytes('message');
const CHANNEL = bytes('__redis__:invalidate');

/** The maximum number of keys evicted from a full tracking table before one command, or in one cron tick. */
const EVICTIONS_PER_ROUND = 1000;

/**
 * The state of one BCAST prefix: its clients, and the keys changed in this event-loop turn, each with the client that
 * last changed it, if any.
 */
interface Broadcast {
  readonly clients: Set<Client>;
  readonly changed: Map<Bytes, Client | null>;
}

export class Tracking {
  private readonly clients: ReadonlyMap<number, Client>;
  private readonly keyspace: Keyspace;
  /** IDs of the clients that have read each key. Clients that are gone or no longer track may still be in it. */
  private readonly table: Map<Bytes, Set<number>> = new Map();
  private readonly prefixes: Map<Bytes, Broadcast> = new Map();
  private readonly trackers: Set<Client> = new Set();
  private items = 0;
  /** The client whose command is running. Messages about its own changes are sent after its reply. */
  private current: Client | null = null;
  /** The invalidations to send to the current client after its reply. A null element means all keys. */
  private pending: (Bytes | null)[] = [];

  constructor(clients: ReadonlyMap<number, Client>, keyspace: Keyspace) {
    this.clients = clients;
    this.keyspace = keyspace;
  }

  get counts(): { readonly clients: number; readonly keys: number; readonly items: number; readonly prefixes: number } {
    return { clients: this.trackers.size, keys: this.table.size, items: this.items, prefixes: this.prefixes.size };
  }

  get hasKeys(): boolean {
    return this.items > 0;
  }

  isClient(id: number): boolean {
    return this.clients.has(id);
  }

  enable(client: Client, state: TrackingState, prefixes: readonly Bytes[]): void {
    const known = client.tracking?.prefixes ?? [];
    const named = !state.isBroadcast ? [] : prefixes.length > 0 ? prefixes : known.length > 0 ? [] : [EMPTY];
    client.tracking = {
      ...state,
      prefixes: [...known, ...named.filter((prefix) => !known.includes(prefix))].sort(compare),
    };
    for (const prefix of named) {
      const broadcast = this.prefixes.get(prefix) ?? { clients: new Set(), changed: new Map() };
      broadcast.clients.add(client);
      this.prefixes.set(detach(prefix), broadcast);
    }
    this.trackers.add(client);
    this.keyspace.keyChanged = (key) => this.changed(key, true);
  }

  /** Turns tracking off for a client. Its entries stay in the tracking table, but are ignored. */
  disable(client: Client): void {
    if (client.tracking === null) return;
    for (const prefix of client.tracking.prefixes) {
      const broadcast = this.prefixes.get(prefix);
      broadcast?.clients.delete(client);
      if (broadcast?.clients.size === 0) this.prefixes.delete(prefix);
    }
    client.tracking = null;
    this.trackers.delete(client);
    if (this.trackers.size > 0) return;
    assert(this.prefixes.size === 0, 'a prefix must be removed with its last client');
    this.keyspace.keyChanged = null;
    this.table.clear();
    this.items = 0;
  }

  /** Called before a command of the client runs. */
  begin(client: Client): void {
    this.current = client;
  }

  /** Called after the client's reply. Sends the invalidations for the keys that its command changed. */
  end(client: Client): void {
    this.current = null;
    if (this.pending.length === 0) return;
    const { pending } = this;
    this.pending = [];
    for (const key of pending) {
      if (client.tracking !== null) this.sendInvalidation(client, key === null ? null : [key]);
    }
  }

  /** Records that the client has read these keys, so that it gets their invalidations. */
  remember(client: Client, keys: readonly Bytes[]): void {
    const { tracking } = client;
    if (tracking === null || tracking.isBroadcast) return;
    if (tracking.opts === 'in' && !tracking.caching) return;
    if (tracking.opts === 'out' && tracking.caching) return;
    for (const key of keys) {
      let ids = this.table.get(key);
      if (ids === undefined) {
        ids = new Set();
        this.table.set(detach(key), ids);
      }
      if (ids.has(client.id)) continue;
      ids.add(client.id);
      this.items++;
    }
  }

  /** Called after a database flush. Invalidates all keys for every tracking client. */
  flushed(): void {
    for (const client of this.trackers) {
      if (client === this.current) this.pending.push(null);
      else this.sendInvalidation(client, null);
    }
    this.table.clear();
    this.items = 0;
  }

  /** Sends the BCAST invalidations of each prefix, sorted by key. Called at the end of each event-loop turn. */
  broadcast(): void {
    if (this.prefixes.size === 0) return;
    const sorted = [...this.prefixes].sort(([left], [right]) => compare(left, right));
    for (const [, { clients, changed }] of sorted) {
      if (changed.size === 0) continue;
      const keys = [...changed.keys()].sort(compare);
      for (const client of clients) {
        const invalidated =
          client.tracking?.isNoLoop === true ? keys.filter((key) => changed.get(key) !== client) : keys;
        if (invalidated.length > 0) this.sendInvalidation(client, invalidated);
      }
      changed.clear();
    }
  }

  /** Enforces `tracking-table-max-keys` by invalidating the oldest keys as if they had changed. */
  limit(keysMax: number): void {
    if (keysMax === 0) return;
    for (let count = this.table.size - keysMax, round = 0; count > 0 && round < EVICTIONS_PER_ROUND; count--, round++) {
      this.changed(this.table.keys().next().value as Bytes, false);
    }
  }

  private changed(key: Bytes, isBroadcast: boolean): void {
    if (isBroadcast) {
      for (const [prefix, { changed }] of this.prefixes) if (key.startsWith(prefix)) changed.set(key, this.current);
    }
    const ids = this.table.get(key);
    if (ids === undefined) return;
    this.table.delete(key);
    this.items -= ids.size;
    for (const id of ids) {
      const client = this.clients.get(id);
      const tracking = client?.tracking ?? null;
      if (client === undefined || tracking === null || tracking.isBroadcast) continue;
      if (client !== this.current) this.sendInvalidation(client, [key]);
      else if (!tracking.isNoLoop) this.pending.push(key);
    }
  }

  /** Sends an invalidation to the client or its REDIRECT target. If `keys` is null, all keys are invalidated. */
  private sendInvalidation(client: Client, keys: readonly Bytes[] | null): void {
    const { tracking } = client;
    if (tracking === null) return;
    const target = tracking.redirect === 0 ? client : this.clients.get(tracking.redirect);
    if (target === undefined) {
      tracking.isBroken = true;
      if (client.protocol === 3) push(client, [REDIRECTION_BROKEN, tracking.redirect]);
    } else if (target.protocol === 3) push(target, [INVALIDATE, keys]);
    // In RESP2 only subscribers can get messages.
    else if (target !== client && target.isSubscriber) push(target, [MESSAGE, CHANNEL, keys]);
  }
}

const push = (client: Client, items: readonly Reply[]): void =>
  client.push(encodeReply(new PushReply(items), client.protocol));

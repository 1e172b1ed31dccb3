/**
 * Subscriptions to channels, patterns and shard channels, and the delivery of messages. It depends on clients only, so
 * every kind of process can use it.
 *
 * Invariant: a client is registered under a name exactly if the name is in its `subscriptions`; names without
 * subscribers are removed; messages are delivered in the order of subscription, first for channels, then for patterns.
 * Source: pubsub.c of Redis 7.0, for behaviour. Redis serves patterns in the order of a hash table.
 */
import { type Bytes, EMPTY, bytes } from '../../core/bytes.ts';
import { type RespVersion, encodeReply } from '../../protocol/encode.ts';
import { type ErrorReply, PushReply, type Reply, error } from '../../protocol/reply.ts';
import type { Client, SubscriptionKind } from '../client.ts';
import { globMatch } from '../glob.ts';

/** The first element of each kind of message to subscribers. */
const WORDS: Readonly<Record<SubscriptionKind, Readonly<Record<'begin' | 'end' | 'message', Bytes>>>> = {
  channel: { begin: bytes('subscribe'), end: bytes('unsubscribe'), message: bytes('message') },
  pattern: { begin: bytes('psubscribe'), end: bytes('punsubscribe'), message: bytes('pmessage') },
  shard: { begin: bytes('ssubscribe'), end: bytes('sunsubscribe'), message: bytes('smessage') },
};

const KINDS: readonly SubscriptionKind[] = ['channel', 'shard', 'pattern'];

/** Commands that a RESP2 client can use while it is subscribed. */
const ALLOWED_WHILE_SUBSCRIBED: readonly string[] = [
  'ping',
  'subscribe',
  'unsubscribe',
  'psubscribe',
  'punsubscribe',
  'ssubscribe',
  'sunsubscribe',
  'quit',
  'reset',
];

/** Returns the error if a subscribed client may not run this command, or null. `name` includes any subcommand. */
export const refusalWhileSubscribed = (client: Client, name: string): ErrorReply | null => {
  if (!client.isSubscriber || client.protocol === 3 || ALLOWED_WHILE_SUBSCRIBED.includes(name)) return null;
  return error(
    `ERR Can't execute '${name}': only (P|S)SUBSCRIBE / (P|S)UNSUBSCRIBE / PING / QUIT / RESET are allowed ` +
      'in this context',
  );
};

export class PubSub {
  private readonly listeners: Readonly<Record<SubscriptionKind, Map<Bytes, Set<Client>>>> = {
    channel: new Map(),
    pattern: new Map(),
    shard: new Map(),
  };

  /** Adds a subscription if it is new, and confirms it. */
  subscribe(client: Client, kind: SubscriptionKind, name: Bytes): void {
    client.subscriptions ??= { channel: new Set(), pattern: new Set(), shard: new Set() };
    client.subscriptions[kind].add(name);
    client.isSubscriber = true;
    const listening = this.listeners[kind].get(name) ?? new Set<Client>();
    listening.add(client);
    this.listeners[kind].set(name, listening);
    confirm(client, kind, 'begin', name);
  }

  /** Ends a subscription if there is one, and confirms that. */
  unsubscribe(client: Client, kind: SubscriptionKind, name: Bytes): void {
    this.remove(client, kind, name);
    confirm(client, kind, 'end', name);
  }

  /** Ends all subscriptions of a kind and confirms each. If there are none, sends one confirmation without a name. */
  unsubscribeAll(client: Client, kind: SubscriptionKind): void {
    const names = [...(client.subscriptions?.[kind] ?? [])];
    for (const name of names) this.unsubscribe(client, kind, name);
    if (names.length === 0) confirm(client, kind, 'end', null);
  }

  /** Ends subscriptions to shard channels that other nodes serve now. */
  endShards(isElsewhere: (channel: Bytes) => boolean): void {
    if (this.listeners.shard.size === 0) return;
    for (const [name, clients] of [...this.listeners.shard]) {
      if (isElsewhere(name)) for (const client of [...clients]) this.unsubscribe(client, 'shard', name);
    }
  }

  /** Removes a client's subscriptions without confirming. Called when the client disconnects or sends RESET. */
  forget(client: Client): void {
    for (const kind of KINDS) for (const name of client.subscriptions?.[kind] ?? []) this.remove(client, kind, name);
  }

  /** Sends a message to the subscribers of the channel, then to those of matching patterns. Returns how many got it. */
  publish(channel: Bytes, message: Bytes): number {
    let receivers = deliver(this.listeners.channel.get(channel), [WORDS.channel.message, channel, message]);
    for (const [pattern, clients] of this.listeners.pattern) {
      if (globMatch(pattern, channel))
        receivers += deliver(clients, [WORDS.pattern.message, pattern, channel, message]);
    }
    return receivers;
  }

  publishToShard(channel: Bytes, message: Bytes): number {
    return deliver(this.listeners.shard.get(channel), [WORDS.shard.message, channel, message]);
  }

  /** Channels (or patterns) with subscribers; only those that match `pattern` if it is given. */
  names(kind: SubscriptionKind, pattern: Bytes | null = null): Bytes[] {
    const all = [...this.listeners[kind].keys()];
    return pattern === null ? all : all.filter((name) => globMatch(pattern, name));
  }

  /** Number of subscribers of a name. */
  subscribers(kind: SubscriptionKind, name: Bytes): number {
    return this.listeners[kind].get(name)?.size ?? 0;
  }

  /** Number of different names with subscribers. */
  count(kind: SubscriptionKind): number {
    return this.listeners[kind].size;
  }

  private remove(client: Client, kind: SubscriptionKind, name: Bytes): void {
    const { subscriptions } = client;
    if (subscriptions === null || !subscriptions[kind].delete(name)) return;
    client.isSubscriber = KINDS.some((candidate) => subscriptions[candidate].size > 0);
    const listening = this.listeners[kind].get(name);
    listening?.delete(client);
    if (listening?.size === 0) this.listeners[kind].delete(name);
  }
}

/** Sends a subscribe or unsubscribe confirmation. Like messages, it is sent even if CLIENT REPLY suppresses replies. */
const confirm = (client: Client, kind: SubscriptionKind, occasion: 'begin' | 'end', name: Bytes | null): void => {
  client.push(encodeReply(new PushReply([WORDS[kind][occasion], name, countFor(client, kind)]), client.protocol));
};

/** Returns a client's subscription count. Channels and patterns are counted together, shard channels separately. */
const countFor = ({ subscriptions }: Client, kind: SubscriptionKind): number => {
  if (subscriptions === null) return 0;
  return kind === 'shard' ? subscriptions.shard.size : subscriptions.channel.size + subscriptions.pattern.size;
};

/**
 * Sends a message to subscribers, and returns their number. Closing clients and replicas are counted but skipped: a
 * replica may only receive the replication stream.
 */
const deliver = (clients: ReadonlySet<Client> | undefined, items: readonly Reply[]): number => {
  if (clients === undefined) return 0;
  const message = new PushReply(items);
  let protocol: RespVersion | null = null;
  let wire = EMPTY;
  for (const client of clients) {
    if (client.closing || client.kind !== 'normal') continue;
    if (client.protocol !== protocol) {
      ({ protocol } = client);
      wire = encodeReply(message, protocol);
    }
    client.push(wire);
  }
  return clients.size;
};

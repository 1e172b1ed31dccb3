/**
 * SUBSCRIBE and similar commands, PUBLISH, PUBSUB. Subscriptions are confirmed by one message per name, so these
 * commands have no reply.
 * Source: pubsub.c of Redis 7.0, for behaviour.
 */
import type { Bytes } from '../../core/bytes.ts';
import { NO_REPLY, OK, type Reply, error } from '../../protocol/reply.ts';
import type { Client, SubscriptionKind } from '../client.ts';
import { ALL_KEYS, type Call, type CommandRow, type KeyRange, NO_KEYS, ONE_KEY } from '../command.ts';
import type { PubSub } from './pubsub.ts';
import { helpRow } from '../help.ts';

const subscribe = (pubsub: PubSub, kind: SubscriptionKind, call: Call, argv: readonly Bytes[]): Reply => {
  const { client } = call;
  // SUBSCRIBE and PSUBSCRIBE are allowed in MULTI for backward compatibility, but SSUBSCRIBE is not.
  if (kind === 'shard' && call.denyBlocking) return error("ERR SSUBSCRIBE isn't allowed for a DENY BLOCKING client");
  // A replica may only receive the replication stream, so any reply closes its connection.
  if (client.kind !== 'normal') return OK;
  for (const name of argv.slice(1)) pubsub.subscribe(client, kind, name);
  return confirmed(client);
};

const unsubscribe = (pubsub: PubSub, kind: SubscriptionKind, { client }: Call, argv: readonly Bytes[]): Reply => {
  if (client.kind !== 'normal') return OK;
  if (argv.length === 1) pubsub.unsubscribeAll(client, kind);
  else for (const name of argv.slice(1)) pubsub.unsubscribe(client, kind, name);
  return confirmed(client);
};

/** Returns `NO_REPLY`, because the confirmations replace the reply. This still uses up a CLIENT REPLY SKIP. */
const confirmed = (client: Client): Reply => {
  if (client.replyMode === 'skip') client.replyMode = 'on';
  return NO_REPLY;
};

/** Sends a message to all other nodes of a cluster, or to those of our shard. */
export type PublishToPeers = (channel: Bytes, message: Bytes, isShard: boolean) => void;

/** Publishes a message. It reaches other nodes over the cluster bus, or without a cluster by replication. */
const publish = (
  pubsub: PubSub,
  peers: PublishToPeers | null,
  isShard: boolean,
  call: Call,
  argv: readonly Bytes[],
): Reply => {
  const [, channel, message] = argv as readonly [Bytes, Bytes, Bytes];
  const receivers = isShard ? pubsub.publishToShard(channel, message) : pubsub.publish(channel, message);
  if (peers === null) call.propagateToReplicas();
  else peers(channel, message, isShard);
  call.cost(receivers);
  return receivers;
};

/** PUBSUB CHANNELS and SHARDCHANNELS. */
const channels = (pubsub: PubSub, kind: SubscriptionKind, argv: readonly Bytes[]): Reply =>
  argv.length > 3 ? wrongArguments(argv) : pubsub.names(kind, argv[2] ?? null);

/** PUBSUB NUMSUB and SHARDNUMSUB: names and numbers, alternating. */
const subscriberCounts = (pubsub: PubSub, kind: SubscriptionKind, argv: readonly Bytes[]): Reply =>
  argv.slice(2).flatMap((name): Reply[] => [name, pubsub.subscribers(kind, name)]);

const wrongArguments = (argv: readonly Bytes[]): Reply =>
  error(`ERR unknown subcommand or wrong number of arguments for '${argv[1] as Bytes}'. Try PUBSUB HELP.`);

/** Returns the command table rows for Pub/Sub. `peers` is null outside cluster mode. */
export const pubsubCommands = (pubsub: PubSub, peers: PublishToPeers | null = null): readonly CommandRow[] => {
  const listen = (name: string, kind: SubscriptionKind, since: string, keys: KeyRange): readonly CommandRow[] => [
    {
      name,
      arity: -2,
      flags: ['pubsub', 'noscript', 'loading', 'stale'],
      keys,
      since,
      handler: (call, argv) => subscribe(pubsub, kind, call, argv),
    },
    {
      name: name.replace('sub', 'unsub'),
      arity: -1,
      flags: ['pubsub', 'noscript', 'loading', 'stale'],
      keys,
      since,
      handler: (call, argv) => unsubscribe(pubsub, kind, call, argv),
    },
  ];
  const ask = (name: string, arity: number, since: string, handler: CommandRow['handler']): CommandRow => ({
    name: `pubsub|${name}`,
    arity,
    flags: ['pubsub', 'loading', 'stale'],
    keys: NO_KEYS,
    since,
    handler,
  });
  return [
    ...listen('subscribe', 'channel', '2.0.0', NO_KEYS),
    ...listen('psubscribe', 'pattern', '2.0.0', NO_KEYS),
    ...listen('ssubscribe', 'shard', '7.0.0', ALL_KEYS),
    {
      name: 'publish',
      arity: 3,
      flags: ['pubsub', 'loading', 'stale', 'fast', 'may_replicate'],
      keys: NO_KEYS,
      since: '2.0.0',
      handler: (call, argv) => publish(pubsub, peers, false, call, argv),
    },
    {
      name: 'spublish',
      arity: 3,
      flags: ['pubsub', 'loading', 'stale', 'fast', 'may_replicate'],
      keys: ONE_KEY,
      since: '7.0.0',
      handler: (call, argv) => publish(pubsub, peers, true, call, argv),
    },
    ask('channels', -2, '2.8.0', (_call, argv) => channels(pubsub, 'channel', argv)),
    ask('shardchannels', -2, '7.0.0', (_call, argv) => channels(pubsub, 'shard', argv)),
    ask('numsub', -2, '2.8.0', (_call, argv) => subscriberCounts(pubsub, 'channel', argv)),
    ask('shardnumsub', -2, '7.0.0', (_call, argv) => subscriberCounts(pubsub, 'shard', argv)),
    ask('numpat', 2, '2.8.0', () => pubsub.count('pattern')),
    helpRow('pubsub', '6.2.0'),
  ];
};

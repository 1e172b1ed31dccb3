/**
 * What a sentinel does regularly for each instance: reconnect, and send INFO, PING and hellos.
 * Source: sentinelReconnectInstance, sentinelSendPeriodicCommands, sentinelPingReplyCallback in sentinel.c of Redis
 * 7.0.
 */
import { errorKind } from '../core/obstacles.ts';
import { EMPTY, bytes, upper } from '../core/bytes.ts';
import { ErrorReply, PushReply, type Reply, Status, VerbatimReply } from '../protocol/reply.ts';
import { CommandConnection } from './commandConnection.ts';
import { isHandingOver } from './coordinatedFailover.ts';
import { HELLO_CHANNEL, processHello, sendHello } from './hello.ts';
import { refreshInfo } from './infoReply.ts';
import { type Instance, type WatchedPrimary, type WatchedReplica, primaryOf } from './instance.ts';
import { PENDING_COMMANDS_MAX } from './periods.ts';
import { send, sendOver } from './sendCommand.ts';
import type { Sentinel } from './sentinel.ts';

/** INFO period for replicas while their primary is down or failing over, or their link to it is down. */
const URGENT_INFO_MS = 1000;
/** The number of run ID characters in the CLIENT SETNAME name, which identifies this sentinel to operators. */
const NAME_ID_LENGTH = 8;

/** Opens missing connections, at most once in a ping period. */
export const reconnect = (sentinel: Sentinel, instance: Instance): void => {
  const { link, address } = instance;
  if (!link.isDisconnected || address.port === 0) return;
  const now = sentinel.nowMs;
  if (now - link.lastReconnectMs < sentinel.periods.ping) return;
  link.lastReconnectMs = now;
  // Redis blocks while it resolves a name, but here the rest of the tick runs first. Make the link look as it will
  // afterwards: open with a PING pending, rather than disconnected.
  link.isOpening = address.ip !== EMPTY;
  if (link.isOpening && link.commands === null && link.activePingMs === 0) link.activePingMs = now;
  let isAfterTick = false;
  sentinel.resolve(instance, () => {
    link.isOpening = false;
    open(sentinel, instance);
    // Send the periodic commands now, because a refused SUBSCRIBE will close the link again before the next tick.
    if (isAfterTick && link.isSubscribeRefused) sendPeriodicCommands(sentinel, instance);
  });
  isAfterTick = true;
};

const open = (sentinel: Sentinel, instance: Instance): void => {
  const { link, address } = instance;
  // Treat an unresolved host name like a failed connection.
  if (address.ip === EMPTY) return;
  if (link.commands === null) {
    link.pendingCommands = 0;
    link.commandsOpenedMs = sentinel.nowMs;
    const connection: CommandConnection = connect(sentinel, instance, () => {
      if (link.commands !== connection) return;
      link.commands = null;
      link.isDisconnected = true;
    });
    link.commands = connection;
    introduce(sentinel, instance, connection, 'cmd');
    sendPing(sentinel, instance);
  }
  if (instance.kind !== 'sentinel' && link.pubsub === null) openPubsub(sentinel, instance);
  if (link.commands !== null && (instance.kind === 'sentinel' || link.pubsub !== null)) link.isDisconnected = false;
};

const openPubsub = (sentinel: Sentinel, instance: WatchedPrimary | WatchedReplica): void => {
  const { link } = instance;
  link.pubsubOpenedMs = sentinel.nowMs;
  const connection: CommandConnection = connect(sentinel, instance, () => {
    if (link.pubsub !== connection) return;
    link.pubsub = null;
    link.isDisconnected = true;
  });
  link.pubsub = connection;
  introduce(sentinel, instance, connection, 'pubsub');
  const subscribe = sentinel.command(primaryOf(instance), 'SUBSCRIBE');
  connection.subscribe([subscribe, HELLO_CHANNEL], (reply) => {
    link.pubsubActivityMs = sentinel.nowMs;
    // The node may refuse SUBSCRIBE, for example because it requires a password.
    link.isSubscribeRefused = reply instanceof ErrorReply;
    if (link.isSubscribeRefused) link.closePubsub();
    else onHelloMessage(sentinel, reply);
  });
};

/** Handles a message on the hello channel, ignoring this sentinel's own hellos. */
const onHelloMessage = (sentinel: Sentinel, reply: Reply): void => {
  const items = reply instanceof PushReply ? reply.items : reply;
  if (!Array.isArray(items) || items.length !== 3 || items[0] !== 'message') return;
  const text = items[2] as Reply;
  if (typeof text !== 'string' || text.includes(sentinel.id)) return;
  processHello(sentinel, text);
};

const connect = (sentinel: Sentinel, instance: Instance, lost: () => void): CommandConnection => {
  const { settings } = sentinel.services;
  const bind = settings.text('bind-source-addr');
  const {
    address: { ip, port },
  } = instance;
  return new CommandConnection(
    { host: sentinel.host, ip, port, bind: bind === EMPTY ? null : bind, isTls: settings.flag('tls-replication') },
    lost,
  );
};

/** Sends AUTH if needed, and CLIENT SETNAME. If they fail, the replies to PING show it. */
const introduce = (sentinel: Sentinel, instance: Instance, connection: CommandConnection, use: string): void => {
  const primary = primaryOf(instance);
  const { options } = primary;
  const forPeers = instance.kind === 'sentinel';
  const requirepass = sentinel.services.settings.text('requirepass');
  const password = forPeers
    ? sentinel.sentinelPass === EMPTY
      ? requirepass
      : sentinel.sentinelPass
    : (options.authPass ?? EMPTY);
  const user = forPeers ? sentinel.sentinelUser : (options.authUser ?? EMPTY);
  if (password !== EMPTY) {
    const auth = sentinel.command(primary, 'AUTH');
    sendOver(instance, connection, user === EMPTY ? [auth, password] : [auth, user, password], () => {});
  }
  const name = bytes(`sentinel-${sentinel.id.slice(0, NAME_ID_LENGTH)}-${use}`);
  sendOver(instance, connection, [sentinel.command(primary, 'CLIENT'), bytes('SETNAME'), name], () => {});
};

export const sendPeriodicCommands = (sentinel: Sentinel, instance: Instance): void => {
  const { link } = instance;
  const {
    periods,
    services: {
      settings: {
        version: {
          behaviour: { coordinatesFailovers: coordinates },
        },
      },
    },
  } = sentinel;
  if (link.isDisconnected || link.pendingCommands >= PENDING_COMMANDS_MAX * link.shares) return;
  const now = sentinel.nowMs;
  if (
    instance.kind !== 'sentinel' &&
    (instance.infoMs === 0 || now - instance.infoMs > infoPeriodMs(sentinel, instance))
  ) {
    sendInfo(sentinel, instance);
  }
  const pingPeriodMs = Math.min(instance.downAfterMs, periods.ping);
  if (now - link.lastPongMs > pingPeriodMs && now - link.lastPingMs > pingPeriodMs / 2) sendPing(sentinel, instance);
  if (now - instance.lastPublishMs > periods.publish && !(coordinates && isHandingOver(instance)))
    sendHello(sentinel, instance);
};

const infoPeriodMs = (sentinel: Sentinel, instance: WatchedPrimary | WatchedReplica): number => {
  if (instance.kind === 'primary') return sentinel.periods.info;
  const { primary } = instance;
  const isUrgent = primary.isOdown || primary.isFailingOver || instance.primaryLinkDownMs !== 0;
  return isUrgent ? URGENT_INFO_MS : sentinel.periods.info;
};

const sendInfo = (sentinel: Sentinel, instance: WatchedPrimary | WatchedReplica): void => {
  send(instance, [sentinel.command(primaryOf(instance), 'INFO')], (reply) => {
    const text = reply instanceof VerbatimReply ? reply.text : reply;
    if (typeof text === 'string' && isWatched(sentinel, instance)) refreshInfo(sentinel, instance, text);
  });
};

/** Whether the instance is still monitored. RESET, REMOVE or a switch may remove it before its reply arrives. */
const isWatched = (sentinel: Sentinel, instance: WatchedPrimary | WatchedReplica): boolean => {
  const primary = primaryOf(instance);
  if (sentinel.primaries.get(primary.name) !== primary) return false;
  return instance.kind === 'primary' || primary.replicas.get(instance.name) === instance;
};

const sendPing = (sentinel: Sentinel, instance: Instance): void => {
  const { link } = instance;
  const ping = sentinel.command(primaryOf(instance), 'PING');
  if (!send(instance, [ping], (reply) => pingAnswered(sentinel, instance, reply))) return;
  link.lastPingMs = sentinel.nowMs;
  if (link.activePingMs === 0) link.activePingMs = link.lastPingMs;
};

/** Matches the PING replies that show a node to be alive. */
const VALID_REPLY = /^(?:PONG|LOADING|MASTERDOWN)/;

const pingAnswered = (sentinel: Sentinel, instance: Instance, reply: Reply): void => {
  const { link } = instance;
  const now = sentinel.nowMs;
  if (reply instanceof Status || reply instanceof ErrorReply) {
    if (VALID_REPLY.test(reply.text)) {
      link.lastAvailableMs = now;
      link.activePingMs = 0;
      link.availableCause = sentinel.host.cause();
      if (instance.kind === 'primary' && upper(reply.text).startsWith('PONG')) instance.isRebooting = false;
    } else if (reply.text.startsWith('BUSY') && instance.isSdown && !instance.scriptKillSent) {
      const script = sentinel.command(primaryOf(instance), 'SCRIPT');
      if (send(instance, [script, bytes('KILL')], () => {})) instance.scriptKillSent = true;
    }
    if (!VALID_REPLY.test(reply.text) && instance.kind !== 'sentinel')
      sentinel.host.obstacle?.({
        kind: 'pingRefused',
        instance: sentinel.formatEndpoint(instance.address),
        error: errorKind(reply.text),
      });
  }
  link.lastPongMs = now;
};

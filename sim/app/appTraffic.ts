/**
 * What one process of an application did with Redis, as its connections show it: which commands were answered, and how;
 * what had no answer when its connection ended; and what was then sent once more, although it
 * may have been executed.
 *
 * What a node executes of it as a write becomes an operation of the history, so the ledger follows it whatever it
 * writes: nodes note the connection and the number of the request.
 *
 * Always holds: commands by which a client library introduces itself or looks around are not counted.
 */
import {
  type Bytes,
  type CauseId,
  type Connection,
  ErrorReply,
  type Reply,
  bytes,
  lower,
  micros,
} from '../../engine/index.ts';
import { ErrorCounts } from '../client/errorCounts.ts';
import type { History, Operation, Requests } from '../client/history.ts';
import type { AppTrafficReport } from '../report.ts';
import {
  LATE_MICROS,
  blockedKeys,
  isExpiry,
  isListening,
  isBlocking,
  isOfLibrary,
  isScriptLoad,
  unifiedName,
} from './appCommands.ts';
import { hashText } from '../../engine/core/hash.ts';
import type { AppCalls, Call } from './appCalls.ts';
import { AppConnectionTraffic } from './appConnection.ts';
import { type Command, itemsOf, nameOf } from './command.ts';
import { Retries } from './retries.ts';
import { Scripts } from './scripts.ts';
import { AppHealth } from './appHealth.ts';
import type { ChannelKind, Subscription } from './uses/messages.ts';
import { isBullWait } from './uses/queues/bull.ts';
import type { Uses } from './uses/uses.ts';
import type { Wait } from './waits.ts';
import type { ShardGaps } from './outside/shardGaps.ts';

const REDIRECTION = /^(?:MOVED|ASK) \d/;
/** A command on a connection. */
export interface Sent extends Command {
  readonly connection: AppConnectionTraffic;
  /** That of its script; null if it runs none. */
  readonly hash: string | null;
  /** The whole command, by which a retry is recognised; '' for housekeeping. */
  readonly text: string;
  /** Of an EXEC, the commands of its transaction; `queued` for those, and for MULTI. */
  readonly transaction: readonly Sent[] | 'queued';
  /** Null unless its library has announced it. */
  readonly call: Call | null;
  readonly isRetry: boolean;
  readonly isBlocking: boolean;
  /** From when its server can work on it: infinite while a blocking command is ahead of it on its connection. */
  turnAt: number;
  /** Made when a node has executed it as a write. */
  operation: Operation | null;
  /** It was answered, or its connection has ended. */
  isOver: boolean;
}

/** The process that it belongs to, and the run. */
export interface AppPlace {
  readonly name: string;
  readonly history: History;
  readonly uses: Uses;
  readonly calls: AppCalls;
  /** The name of the data node at an address; null if there is none. */
  serverAt(place: Bytes): string | null;
  isPrimary(server: string): boolean;
  readonly progress: readonly string[];
  /** Null unless it is an outside client. */
  readonly gaps: ShardGaps | null;
  now(): number;
  cause(): CauseId;
}

export class AppTraffic implements Requests {
  isTracking = true;
  commands = 0;
  readonly commandNames: Set<string> = new Set();
  readonly scripts: Scripts;
  readonly health: AppHealth;
  /** The server of each write that a retry can confirm. */
  private readonly executedOn: WeakMap<Operation, string | null> = new WeakMap();
  private readonly place: AppPlace;
  private readonly errors = new ErrorCounts();
  /** By the local port. */
  private readonly connections = new Map<number, AppConnectionTraffic>();
  private readonly retries: Retries;
  private writes = 0;
  private answered = 0;
  private unanswered = 0;

  constructor(place: AppPlace) {
    this.place = place;
    this.scripts = new Scripts(place.uses.scripts);
    this.retries = new Retries(place.calls);
    this.health = new AppHealth(place);
  }

  /** `isData`: it leads to a data node, not to a sentinel. */
  open(address: Bytes, isData: boolean): AppConnectionTraffic {
    const connection = new AppConnectionTraffic(this, isData);
    Object.assign(connection, { connectingSince: this.place.now(), server: this.place.serverAt(address) });
    this.health.connecting(connection, address);
    return connection;
  }

  opened({ localAddress, localPort, remoteAddress, remotePort }: Connection, connection: AppConnectionTraffic): void {
    this.place.history.requests.set(localAddress, this);
    this.health.opened(connection);
    this.connections.set(localPort, connection);
    connection.openedAt = this.place.now();
    connection.server = this.place.serverAt(bytes(`${remoteAddress}:${remotePort}`));
  }

  relayed(port: number, proxy: string, server: string | null): void {
    const connection = this.connections.get(port);
    if (connection !== undefined) Object.assign(connection, { proxy, server });
  }

  /** The process has ended, and its connections with it. `isFinished`: it has exited with status 0. */
  exited(isFinished: boolean): void {
    for (const connection of this.connections.values()) {
      for (const sent of connection.pending()) this.health.abandoned(sent, false);
      for (const subscription of connection.subscriptions.values()) this.disconnected(subscription, !isFinished);
      connection.subscriptions.clear();
      connection.isAwaited = false;
    }
    this.health.exited(isFinished);
  }

  executed(port: number, request: number, argv: readonly Bytes[], cause: CauseId): Operation | null {
    const sent = this.connections.get(port)?.request(request) ?? null;
    // The ledger follows the keys that MIGRATE moves; it writes nothing of its own.
    if (sent === null || sent.text === '' || sent.name === 'migrate') return null;
    if (isExpiry(nameOf(argv), sent.transaction === 'queued' ? [sent] : [sent, ...sent.transaction])) return null;
    const { name, history, uses, now } = this.place;
    if (sent.operation === null) {
      const what = `${++this.writes}: ${describe(sent.name, argv)}`;
      sent.operation = history.invokeCommand(name, keyOf(argv), what, micros(sent.sentAt), cause);
      sent.intent.operations.push(sent.operation);
      if (IDEMPOTENT.test(sent.name)) this.executedOn.set(sent.operation, sent.connection.server);
      // A server that was paused executes what its kernel kept, and nobody waits for the reply any more.
      if (sent.isOver) history.complete(sent.operation, 'unknown', micros(now()), cause);
    }
    uses.executed(sourceOf(sent, argv), argv, sent.operation);
    return sent.operation;
  }

  /** The number of additional executions of retried commands that are in the data; null if that is not known. */
  executedTwice(survives: (operation: Operation) => boolean): number | null {
    return this.retries.executedTwice(survives);
  }

  /** The present wait of a subscription, or else its last one. */
  waitOf(subscription: Subscription): Wait | undefined {
    return this.health.waits.of(subscription);
  }

  report(): Omit<AppTrafficReport, 'outageMs'> {
    return {
      commands: this.commands,
      answered: this.answered,
      errors: this.errors.report(),
      unanswered: this.unanswered,
      sentAgain: this.retries.count,
    };
  }

  /** Its own commands that still wait for a reply. */
  pending(): readonly Sent[] {
    return [...this.connections.values()].flatMap((connection) => connection.pending());
  }

  sent(argv: readonly Bytes[], connection: AppConnectionTraffic, transaction: Sent['transaction']): Sent {
    const { name: by, calls, uses, now } = this.place;
    const name = nameOf(argv);
    const unified = unifiedName(name);
    if (isListening(name) && connection.isData) this.health.hasSubscribed = true;
    const hash = this.scripts.hashOf(name, argv);
    const own = hash === null ? argv : [unified, hash, ...argv.slice(2)];
    const isQueued = transaction === 'queued';
    const blocks = !isQueued && isBlocking(name, argv);
    const text = isOfLibrary(name)
      ? ''
      : [...(isQueued ? [] : transaction.map((one) => one.text)), ...own.map(abridged)].join(' ');
    const repeated = text === '' || isQueued ? null : this.retries.repeated(unified, text);
    const call = calls.written(unified);
    if (call !== null && isBullWait(name, argv)) call.isInternal = true;
    this.health.failures.attempted(now());
    const isAsked = (text !== '' || isScriptLoad(name, argv)) && !isQueued && repeated === null;
    if (isAsked && connection.usedAt[0] < now()) connection.usedAt = [now(), connection.usedAt[0]];
    const claimedAt = isAsked ? calls.claim(unified, blocks, call, connection.usedAt[1]) : null;
    const calledAt = call?.atMicros ?? claimedAt;
    const sent: Sent = {
      by,
      name,
      argv,
      text,
      transaction,
      connection,
      hash,
      script: this.scripts.sourceOf(hash),
      call,
      askedAt: Math.min(calledAt ?? now(), hash === null ? Infinity : this.scripts.begunAt(hash, text, now())),
      isAskSeen: calledAt !== null,
      sentAt: now(),
      intent: repeated ?? { isAcknowledged: false, operations: [] },
      isRetry: repeated !== null,
      isBlocking: blocks,
      turnAt: now(),
      operation: null,
      isOver: false,
    };
    if (text === '') return sent;
    this.commands++;
    this.commandNames.add(name);
    uses.sent(sent);
    this.health.awaitsReplicas(sent);
    this.health.works.sent(sent);
    if (sent.isBlocking)
      this.health.waits.begin(sent, subjectOf(sent), connection, { name, keys: blockedKeys(name, argv) });
    return sent;
  }

  /** The blocking command ahead of this one has been answered. */
  unblocked(sent: Sent): void {
    sent.turnAt = this.place.now();
  }

  came(sent: Sent, reply: Reply, { isData }: AppConnectionTraffic): void {
    const { sentAt, text, name, intent } = sent;
    const { now } = this.place;
    const { health } = this;
    const error = reply instanceof ErrorReply ? reply.text : null;
    this.over(sent, error === null ? 'ok' : 'failed');
    if (error === null ? isScriptLoad(name, sent.argv) : error.startsWith('NOSCRIPT'))
      this.scripts.continues(sent, now());
    if (!isData && now() - sentAt > LATE_MICROS) health.unheard(sentAt);
    if (text === '') return health.greeted(name, isData && error === null);
    this.health.waits.end(sent, error === null ? 'answered' : 'interrupted');
    if (error !== null && sent.isRetry) this.retries.orphaned(text, sent);
    if (error !== null && REDIRECTION.test(error)) {
      // The library asks the right node then, and that is the same command.
      this.commands--;
      this.retries.redirected(text);
      return;
    }
    this.answered++;
    if (error !== null) {
      this.errors.add(error);
      const missingSince = error.startsWith('NOSCRIPT') ? this.scripts.refused(sent.argv, now()) : null;
      if (missingSince !== null && sent.hash !== null) this.health.works.lacked(sent.hash, missingSince);
      health.refused(sent, error);
      return;
    }
    // A server that will refuse the EXEC still queues its commands.
    if (sent.transaction === 'queued') return;
    health.served(sent);
    health.awaitsReplicas(sent, itemsOf(reply).at(-1) ?? reply);
    // The library discards the reply to a call that has timed out.
    if (sent.call?.hasFailed === true) return;
    // A library sends UNWATCH and DISCARD to clean up after a failure.
    if (name !== 'unwatch' && name !== 'discard') this.health.works.answered(sent, reply);
    intent.isAcknowledged = true;
    this.confirmEarlier(sent);
    const { uses } = this.place;
    const results = itemsOf(reply);
    if (name !== 'exec') uses.answered(sent, reply, sent.operation, now());
    for (const [index, queued] of sent.transaction.entries()) {
      const result = results[index];
      if (result !== undefined && !(result instanceof ErrorReply)) uses.answered(queued, result, sent.operation, now());
    }
  }

  /** `isBroken`: it was not the application that ended the connection. */
  lost(sent: Sent, { isData }: AppConnectionTraffic, isBroken: boolean): void {
    this.over(sent, 'unknown');
    if (!isData && !isListening(sent.name) && sent.name !== 'quit') this.health.unheard(sent.sentAt);
    if (sent.text === '') return;
    this.unanswered++;
    if (sent.transaction !== 'queued') this.retries.orphaned(sent.text, sent);
    this.health.abandoned(sent, isBroken);
  }

  subscribed(kind: ChannelKind, channel: Bytes, connection: AppConnectionTraffic): Subscription {
    const { name, uses, now } = this.place;
    const subscription = uses.messages.subscribed(name, kind, channel, now());
    this.health.works.subscribed(channel);
    this.health.waits.begin(subscription, `${kind}subscribe ${channel}`, connection, null);
    return subscription;
  }

  delivered(subscription: Subscription, channel: Bytes, payload: Bytes, connection: AppConnectionTraffic): void {
    this.health.delivered(channel, connection);
    this.place.uses.messages.received(subscription, channel, payload);
  }

  /** `isAsked`: false if the server ended it, as it does when the slot of a shard channel moves. */
  unsubscribed(subscription: Subscription, isAsked: boolean): void {
    this.disconnected(subscription, !isAsked);
    // A later subscription to the channel is another one.
    subscription.isConnected = isAsked;
  }

  /** A library also closes a connection in order to subscribe elsewhere. */
  disconnected(subscription: Subscription, isBroken: boolean): void {
    subscription.isConnected = false;
    if (!isBroken) subscription.untilAt = this.place.now();
    this.health.waits.end(subscription, isBroken ? 'interrupted' : 'answered');
  }

  /** A retry that changes nothing acknowledges what its earlier attempt wrote on the same server. */
  private confirmEarlier({ operation, intent, connection }: Sent): void {
    const earlier = intent.operations.at(-1);
    if (operation !== null || earlier?.outcome !== 'unknown') return;
    const { history, now, cause } = this.place;
    if (this.executedOn.get(earlier) === connection.server) history.confirm(earlier, micros(now()), cause());
  }

  private over(sent: Sent, outcome: 'ok' | 'failed' | 'unknown'): void {
    const { history, now, cause } = this.place;
    sent.isOver = true;
    if (sent.text !== '') this.health.lastOverAt = now();
    if (sent.operation !== null) history.complete(sent.operation, outcome, micros(now()), cause());
  }
}

/** What caused an effect: of an EXEC, the first of its commands that names the key, with the intent of the EXEC. */
const sourceOf = (sent: Sent, effect: readonly Bytes[]): Command => {
  if (sent.transaction === 'queued' || sent.transaction.length === 0) return sent;
  const key = keyOf(effect);
  const queued =
    sent.transaction.find(({ argv }) => argv.includes(key)) ?? sent.transaction.find(({ script }) => script !== null);
  return { ...(queued ?? sent), intent: sent.intent };
};

/** What a blocking command waits for, without the timeouts and IDs that change from call to call. */
const subjectOf = ({ argv }: Sent): string => argv.filter((word) => !/^[\d.$>-]+$/.test(word)).join(' ');

/** Of most write commands it is the first argument. */
const keyOf = (argv: readonly Bytes[]): Bytes =>
  (KEY_IS_SECOND.has(lower(argv[0] as Bytes)) ? argv[2] : argv[1]) ?? (argv[0] as Bytes);

/** Commands that succeed without writing if their effect is already there. */
const IDEMPOTENT = /^(?:sadd|srem|zadd|zrem|hdel|del|unlink|pfadd|geoadd)$/;

const KEY_IS_SECOND: ReadonlySet<string> = new Set(['bitop', 'xgroup']);

const WORD_LENGTH_MAX = 64 * 1024;

/** A large value is not copied: its beginning, length and hash stand for it. */
const abridged = (word: string): string =>
  word.length <= WORD_LENGTH_MAX ? word : `${word.slice(0, 100)}... (${word.length} bytes, ${hashText(word, 0) >>> 0})`;

/** A script and a transaction are told by the first thing that they wrote. */
const describe = (name: string, argv: readonly Bytes[]): string => {
  const [written = '', ...rest] = argv;
  const text = [written.toLowerCase(), ...rest.map(abridged)].join(' ').replaceAll(/[^\x20-\x7e]+/g, '.');
  return written.toLowerCase() === name ? text : `${name}: ${text}`;
};

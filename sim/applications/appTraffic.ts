/**
 * Observes one application's Redis traffic: the replies to its commands, the commands left without a reply when a
 * connection ended, and the retries of commands that may already have been executed.
 *
 * Each command that a node executes as a write becomes an operation in the run's history of client operations, so the
 * write ledger tracks it whatever it writes. The node's instrumentation event for the write identifies the command by
 * its connection and its position among that connection's requests.
 *
 * Invariant: a client library's handshake and discovery commands are not counted.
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
import { ErrorCounts } from '../world/client/errorCounts.ts';
import type { AppRequestIndex, History, Operation } from '../world/client/history.ts';
import type { AppTrafficReport } from '../model/report.ts';
import {
  LATE_MICROS,
  blockedKeys,
  isBlocking,
  isExpiry,
  isHousekeepingCommand,
  isScriptLoad,
  isSubscribingCommand,
  unifiedName,
} from '../world/client/commands/appCommands.ts';
import { hashText } from '../../engine/core/hash.ts';
import type { AppCalls, LibraryCall } from './appCalls.ts';
import { AppConnectionTraffic } from './appConnection.ts';
import { type GroupOf, type ObservedCommand, itemsOf, nameOf } from './observedCommand.ts';
import { Retries } from './retries.ts';
import { AppScripts } from './appScripts.ts';
import { AppHealth } from './appHealth.ts';
import type { ChannelKind, Subscription } from './uses/messages.ts';
import { isBullWait } from './uses/queues/bull.ts';
import type { UsageTrackers } from './uses/usageTrackers.ts';
import type { AppWait } from './appWaits.ts';
import type { ActionLog } from './outside/actionLog.ts';
import type { ShardGaps } from './outside/shardGaps.ts';
import { mayWrite } from '../world/client/commands/writtenKeys.ts';

const REDIRECTION = /^(?:MOVED|ASK) \d/;
/** A command that an application has sent on a connection. */
export interface SentCommand extends ObservedCommand {
  readonly connection: AppConnectionTraffic;
  /** The SHA-1 of the command's script, or null if it runs no script. */
  readonly hash: string | null;
  /** The full text of the command, used to recognise retries. Empty for a client library's housekeeping. */
  readonly text: string;
  /** For EXEC, the commands of its transaction. `queued` for MULTI and the commands inside it. Otherwise empty. */
  readonly transaction: readonly SentCommand[] | 'queued';
  /** The library call that sent the command, or null if the client library did not report it. */
  readonly call: LibraryCall | null;
  readonly isRetry: boolean;
  readonly isBlocking: boolean;
  /** Whether its server was a writable replica when it was sent. */
  readonly isToWritableReplica: boolean;
  /**
   * When the server could start on the command. `Infinity` while a blocking command is ahead of it on the connection.
   */
  turnAt: number;
  /**
   * The command's record in the run's history of client operations, or null until a node has executed it as a write.
   */
  operation: Operation | null;
  /** Whether the server sends no reply to it, because of CLIENT REPLY. */
  isSilent: boolean;
  /** Whether the command has a reply, or its connection has ended. */
  isOver: boolean;
  /** Called when a node executes the command as a write, before it replicates it. */
  onExecuted: (() => void) | null;
}

/** The application's name and the run's services, as needed to observe the application's traffic. */
export interface AppTrafficContext {
  readonly name: string;
  readonly history: History;
  readonly uses: UsageTrackers;
  readonly calls: AppCalls;
  /** Returns the name of the data node at an `address:port`, or null if there is none. */
  serverAt(place: Bytes): string | null;
  isPrimary(server: string): boolean;
  isWritableReplica(server: string): boolean;
  readonly groupOf: GroupOf;
  readonly progress: readonly string[];
  /** Tracks the shards that an external client has lost. Null for applications inside the simulation. */
  readonly gaps: ShardGaps | null;
  /** Receives the commands of a test's machines. */
  readonly log?: ActionLog | null;
  now(): number;
  cause(): CauseId;
}

export class AppTraffic implements AppRequestIndex {
  isTracking = true;
  commands = 0;
  readonly commandNames: Set<string> = new Set();
  /** The first replica that acknowledged a command which may have written. No replication history has such a write. */
  writtenReplica: string | null = null;
  readonly scripts: AppScripts;
  readonly health: AppHealth;
  /** Called for each reply, including those to handshakes and inside a transaction. They must not affect the run. */
  readonly replyObservers: Set<(sent: SentCommand, reply: Reply) => void> = new Set();
  /** The same for each command that a node replicates for one of the application's, with its database. */
  readonly effectObservers: Set<(sent: SentCommand, effect: readonly Bytes[], database: number) => void> = new Set();
  /**
   * The server that executed each idempotent write, such as SADD. If the reply was lost, a retry that succeeds on the
   * same server without changing anything shows that the first attempt took effect.
   */
  private readonly executedOn: WeakMap<Operation, string | null> = new WeakMap();
  private readonly context: AppTrafficContext;
  private readonly errors = new ErrorCounts();
  /** The application's connections, by local port. */
  private readonly connections = new Map<number, AppConnectionTraffic>();
  private readonly retries: Retries;
  private writes = 0;
  private answered = 0;
  private unanswered = 0;

  constructor(place: AppTrafficContext) {
    this.context = place;
    this.scripts = new AppScripts(place.uses.scripts);
    this.retries = new Retries(place.calls);
    this.health = new AppHealth(place);
  }

  /** Starts observing a connection attempt. `isData` is set if it leads to a data node rather than a sentinel. */
  open(address: Bytes, isData: boolean): AppConnectionTraffic {
    const connection = new AppConnectionTraffic(this, isData);
    Object.assign(connection, { connectingSince: this.context.now(), server: this.context.serverAt(address) });
    this.health.connecting(connection, address);
    return connection;
  }

  opened({ localAddress, localPort, remoteAddress, remotePort }: Connection, connection: AppConnectionTraffic): void {
    this.context.history.requests.set(localAddress, this);
    this.health.opened(connection);
    this.connections.set(localPort, connection);
    connection.openedAt = this.context.now();
    connection.server = this.context.serverAt(bytes(`${remoteAddress}:${remotePort}`));
  }

  /** Returns the connections to data nodes that have not ended. */
  openConnections(): readonly AppConnectionTraffic[] {
    return [...this.connections.values()].filter(({ isOpen }) => isOpen);
  }

  connectionAt(localPort: number): AppConnectionTraffic | undefined {
    return this.connections.get(localPort);
  }

  /** Whether a PUBLISH of the application is among the next `count` commands to be answered on one of its connections. */
  isPublishing(count: number): boolean {
    for (const connection of this.connections.values())
      if (connection.awaited(count).some(({ name }) => name === 'publish' || name === 'spublish')) return true;
    return false;
  }

  relayed(port: number, proxy: string, server: string | null): void {
    const connection = this.connections.get(port);
    if (connection !== undefined) Object.assign(connection, { proxy, server });
  }

  /** Called when the process exits, which ends its connections. `isFinished` is set if the exit status was 0. */
  exited(isFinished: boolean): void {
    this.context.log?.exited(this.context.name);
    for (const connection of this.connections.values()) {
      for (const sent of connection.pending()) this.health.abandoned(sent, false);
      for (const subscription of connection.subscriptions.values()) this.disconnected(subscription, !isFinished);
      connection.subscriptions.clear();
      connection.isAwaited = false;
    }
    this.health.exited(isFinished);
  }

  executed(port: number, request: number, argv: readonly Bytes[], database: number, cause: CauseId): Operation | null {
    const sent = this.connections.get(port)?.request(request) ?? null;
    // MIGRATE is not counted as a write: the write ledger already tracks the keys that it moves.
    if (sent === null || sent.text === '' || sent.name === 'migrate') return null;
    if (isExpiry(nameOf(argv), sent.transaction === 'queued' ? [sent] : [sent, ...sent.transaction])) return null;
    const { name, history, uses, now } = this.context;
    if (sent.operation === null) {
      sent.onExecuted?.();
      const what = `${++this.writes}: ${describe(sent.name, argv)}`;
      sent.operation = history.invokeCommand(name, keyOf(argv), what, micros(sent.sentAt), cause);
      sent.intent.operations.push(sent.operation);
      if (IDEMPOTENT.test(sent.name)) this.executedOn.set(sent.operation, sent.connection.server);
      // A paused server may later execute a request from its socket buffer, after the client has stopped waiting.
      if (sent.isOver) history.complete(sent.operation, 'unknown', micros(now()), cause);
    }
    this.context.log?.executed(sent, argv, database);
    for (const observe of this.effectObservers) observe(sent, argv, database);
    uses.executed(sourceOf(sent, argv), argv, sent.operation);
    return sent.operation;
  }

  /** Returns how many duplicate executions of retried commands survive in the data, or null if that is unknown. */
  executedTwice(survives: (operation: Operation) => boolean): number | null {
    return this.retries.executedTwice(survives);
  }

  /** Returns the record of when a subscription began and ended: the ongoing period, or else the most recent. */
  waitOf(subscription: Subscription): AppWait | undefined {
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

  /** Returns the application's commands that still await a reply, excluding its client library's housekeeping. */
  pending(): readonly SentCommand[] {
    return [...this.connections.values()].flatMap((connection) => connection.pending());
  }

  /** Returns the commands of the application's open transactions. */
  queued(): readonly SentCommand[] {
    return this.openConnections().flatMap(({ transaction }) => transaction);
  }

  sent(argv: readonly Bytes[], connection: AppConnectionTraffic, transaction: SentCommand['transaction']): SentCommand {
    const { name: by, calls, uses, now } = this.context;
    const name = nameOf(argv);
    const unified = unifiedName(name);
    if (isSubscribingCommand(name) && connection.isData) this.health.hasSubscribed = true;
    const hash = this.scripts.hashOf(name, argv);
    const own = hash === null ? argv : [unified, hash, ...argv.slice(2)];
    const isQueued = transaction === 'queued';
    const blocks = !isQueued && isBlocking(name, argv);
    const text = isHousekeepingCommand(name)
      ? ''
      : [...(isQueued ? [] : transaction.map((command) => command.text)), ...own.map(abridged)].join(' ');
    const repeated =
      text === '' || isQueued ? null : this.retries.repeated(unified, this.retryText({ text, connection }));
    const call = calls.written(unified);
    if (call !== null && isBullWait(name, argv)) call.isInternal = true;
    this.health.failures.attempted(now());
    const isAsked = (text !== '' || isScriptLoad(name, argv)) && !isQueued && repeated === null;
    if (isAsked && connection.usedAt[0] < now()) connection.usedAt = [now(), connection.usedAt[0]];
    const claimedAt = isAsked ? calls.claim(unified, blocks, call, connection.usedAt[1]) : null;
    const calledAt = call?.atMicros ?? claimedAt;
    const sent: SentCommand = {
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
      isToWritableReplica: connection.server !== null && this.context.isWritableReplica(connection.server),
      turnAt: now(),
      operation: null,
      isSilent: false,
      isOver: false,
      onExecuted: null,
    };
    this.context.log?.sent(sent);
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

  /** Called when the blocking command ahead of `sent` gets its reply, so that the server can start on `sent`. */
  unblocked(sent: SentCommand): void {
    sent.turnAt = this.context.now();
  }

  came(sent: SentCommand, reply: Reply, { isData }: AppConnectionTraffic): void {
    const { sentAt, text, name, intent } = sent;
    const { now } = this.context;
    const { health } = this;
    const error = reply instanceof ErrorReply ? reply.text : null;
    this.complete(sent, error === null ? 'ok' : 'failed');
    this.context.log?.ended(sent, 'answered', reply);
    for (const observe of this.replyObservers) observe(sent, reply);
    if (error === null ? isScriptLoad(name, sent.argv) : error.startsWith('NOSCRIPT'))
      this.scripts.continues(sent, now());
    if (!isData && now() - sentAt > LATE_MICROS) health.unheard(sentAt);
    if (text === '') return health.greeted(name, isData && error === null);
    this.health.waits.end(sent, error === null ? 'answered' : 'interrupted');
    if (error !== null && sent.isRetry) this.retries.orphaned(this.retryText(sent), sent);
    if (error !== null && REDIRECTION.test(error)) {
      // The library resends a redirected command to the right node, so do not count it twice.
      this.commands--;
      this.retries.redirected(this.retryText(sent));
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
    // QUEUED is not a success, because a server that will reject the EXEC still queues its commands.
    if (sent.transaction === 'queued') return;
    this.noteReplicaWrite(sent);
    health.served(sent);
    health.awaitsReplicas(sent, itemsOf(reply).at(-1) ?? reply);
    // The library discards the reply to a call that has timed out.
    if (sent.call?.hasFailed === true) return;
    // A library sends UNWATCH and DISCARD to clean up after a failure.
    if (name !== 'unwatch' && name !== 'discard') this.health.works.answered(sent, reply);
    intent.isAcknowledged = true;
    this.confirmEarlier(sent);
    const { uses } = this.context;
    const results = itemsOf(reply);
    if (name !== 'exec') uses.answered(sent, reply, sent.operation, now());
    for (const [index, queued] of sent.transaction.entries()) {
      const result = results[index];
      if (result !== undefined && !(result instanceof ErrorReply)) uses.answered(queued, result, sent.operation, now());
    }
  }

  /** Called when a command without a reply has been passed by a later reply, or its connection has ended. */
  passed(sent: SentCommand): void {
    this.complete(sent, 'unknown');
    this.context.log?.passed(sent);
    this.health.waits.end(sent, 'answered');
  }

  /** Called when a command's connection ends before its reply. `isBroken` is set unless the application closed it. */
  lost(sent: SentCommand, { isData }: AppConnectionTraffic, isBroken: boolean): void {
    this.complete(sent, 'unknown');
    this.context.log?.ended(sent, isBroken ? 'broken' : 'closed');
    if (!isData && !isSubscribingCommand(sent.name) && sent.name !== 'quit') this.health.unheard(sent.sentAt);
    if (sent.text === '') return;
    this.unanswered++;
    if (sent.transaction !== 'queued') this.retries.orphaned(this.retryText(sent), sent);
    this.health.abandoned(sent, isBroken);
  }

  subscribed(kind: ChannelKind, channel: Bytes, connection: AppConnectionTraffic): Subscription {
    const { name, uses, now } = this.context;
    const subscription = uses.messages.subscribed(name, kind, channel, connection, now());
    this.context.log?.subscribed(subscription);
    this.health.works.subscribed(channel);
    this.health.waits.begin(subscription, `${kind}subscribe ${channel}`, connection, null);
    return subscription;
  }

  delivered(subscription: Subscription, channel: Bytes, payload: Bytes, connection: AppConnectionTraffic): void {
    this.health.delivered(channel, connection);
    this.context.uses.messages.received(subscription, channel, payload, this.context.now());
  }

  /**
   * Called when a subscription ends. `isAsked` is false if the server ended it, as when a shard channel's slot moves.
   */
  unsubscribed(subscription: Subscription, isAsked: boolean): void {
    this.disconnected(subscription, !isAsked);
    // After a requested unsubscribe, a later subscription to the channel is new rather than a reconnection.
    subscription.isConnected = isAsked;
  }

  /**
   * Called when a subscription's connection ends. `isBroken` is false if the application ended it, which its client
   * library may also do in order to subscribe on another node.
   */
  disconnected(subscription: Subscription, isBroken: boolean): void {
    subscription.isConnected = false;
    this.context.log?.unsubscribed(subscription);
    if (!isBroken) subscription.untilAt = this.context.now();
    this.health.waits.end(subscription, isBroken ? 'interrupted' : 'answered');
  }

  /**
   * Marks an unanswered write as acknowledged if its retry on the same server succeeded without writing, as when a
   * retried SADD finds the member already there.
   */
  private confirmEarlier({ operation, intent, connection }: SentCommand): void {
    const earlier = intent.operations.at(-1);
    if (operation !== null || earlier?.outcome !== 'unknown') return;
    const { history, now, cause } = this.context;
    if (this.executedOn.get(earlier) === connection.server) history.confirm(earlier, micros(now()), cause());
  }

  private noteReplicaWrite(sent: SentCommand): void {
    const { server } = sent.connection;
    if (this.writtenReplica !== null || server === null) return;
    if (!sent.isToWritableReplica && !this.context.isWritableReplica(server)) return;
    const commands = sent.transaction === 'queued' ? [] : [sent, ...sent.transaction];
    if (commands.some(({ argv }) => mayWrite(argv))) this.writtenReplica = server;
  }

  /** Returns the text by which a retry is recognised. The same command to an independent server is no retry. */
  private retryText({ text, connection }: Pick<SentCommand, 'text' | 'connection'>): string {
    return `${this.context.groupOf(connection.server)} ${text}`;
  }

  private complete(sent: SentCommand, outcome: 'ok' | 'failed' | 'unknown'): void {
    const { history, now, cause } = this.context;
    sent.isOver = true;
    if (sent.text !== '') this.health.lastOverAt = now();
    if (sent.operation !== null) history.complete(sent.operation, outcome, micros(now()), cause());
  }
}

/**
 * Returns the command that caused a replicated write. For EXEC, this is the first queued command that names the key, or
 * else the first script. The result carries the EXEC's `intent`, the record that links a request's retries.
 */
const sourceOf = (sent: SentCommand, effect: readonly Bytes[]): ObservedCommand => {
  if (sent.transaction === 'queued' || sent.transaction.length === 0) return sent;
  const key = keyOf(effect);
  const queued =
    sent.transaction.find(({ argv }) => argv.includes(key)) ?? sent.transaction.find(({ script }) => script !== null);
  return { ...(queued ?? sent), intent: sent.intent };
};

/** Identifies what a blocking command waits for: its text without the timeouts and IDs that vary between calls. */
const subjectOf = ({ argv }: SentCommand): string => argv.filter((word) => !/^[\d.$>-]+$/.test(word)).join(' ');

/** Returns the key of a write command, which is usually its first argument. */
const keyOf = (argv: readonly Bytes[]): Bytes =>
  (KEY_IS_SECOND.has(lower(argv[0] as Bytes)) ? argv[2] : argv[1]) ?? (argv[0] as Bytes);

/** Commands that succeed without writing if their effect is already there. */
const IDEMPOTENT = /^(?:sadd|srem|zadd|zrem|hdel|del|unlink|pfadd|geoadd)$/;

const KEY_IS_SECOND: ReadonlySet<string> = new Set(['bitop', 'xgroup']);

const WORD_LENGTH_MAX = 64 * 1024;

/** Shortens a large argument to its beginning, length and hash, to avoid copying it. */
const abridged = (word: string): string =>
  word.length <= WORD_LENGTH_MAX ? word : `${word.slice(0, 100)}... (${word.length} bytes, ${hashText(word, 0) >>> 0})`;

/** Describes a write for the history, in bytes. A script or transaction is described by its first write. */
const describe = (name: string, argv: readonly Bytes[]): string => {
  const [written = '', ...rest] = argv;
  const text = [written.toLowerCase(), ...rest.map(abridged)].join(' ');
  return written.toLowerCase() === name ? text : `${name}: ${text}`;
};

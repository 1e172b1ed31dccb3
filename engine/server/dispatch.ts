/**
 * Turns a request into a reply: looks up the command, checks whether it may run now (`admission.ts`), runs it, and
 * propagates its writes (`propagation.ts`).
 *
 * Unexpected exceptions are handled here. On real hosts (`outlivesErrors`), only the request fails if it has changed
 * nothing yet. If data may be half changed, the process exits with a report, before anything from that event-loop turn
 * is acknowledged. In the simulation, every such exception ends the run.
 * Source: server.c of Redis 7.0 (processCommand, call, afterCommand).
 */
import { ballastBytes } from '../core/ballast.ts';
import type { Host } from '../host.ts';
import { type Bytes, EMPTY, lower } from '../core/bytes.ts';
import { InvariantError } from '../core/errors.ts';
import { type MarkName, mark } from '../core/marks.ts';
import type { Random } from '../core/random.ts';
import { type Client, NO_COMMAND, type TrackingState } from '../commands/client.ts';
import type { Blocking, Call } from '../commands/command.ts';
import type { ClusterState } from '../cluster/clusterState.ts';
import type { PubSub } from '../commands/pubsub/pubsub.ts';
import type { ExpiryMode, Keyspace } from '../keyspace/keyspace.ts';
import { ErrorReply, NO_REPLY, OK, QUEUED, type Reply, error } from '../protocol/reply.ts';
import type { Failover } from '../replication/failover.ts';
import type { PrimarySide } from '../replication/primarySide.ts';
import type { ReplicaSide } from '../replication/replicaSide.ts';
import type { PlantedBugs } from '../replication/services.ts';
import { CountedError } from '../scripting/scriptEngine.ts';
import { refusalInExec } from './access/aclGate.ts';
import { Admission, isQueued } from './admission.ts';
import { keysOf } from './catalogue/commandKeys.ts';
import { hasArity, lookUpCommand } from './catalogue/commandLookup.ts';
import { type Command, CommandTable } from './catalogue/commandTable.ts';
import type { BlockedClients } from './clients/blockedClients.ts';
import type { Pause } from './clients/pause.ts';
import type { Tracking } from './clients/tracking.ts';
import type { Watches } from './clients/transactions.ts';
import { ClusterGate } from './cluster/clusterGate.ts';
import type { Behaviour } from '../versions.ts';
import type { Config } from './config/config.ts';
import type { Eviction } from './memory/eviction.ts';
import type { Observation } from './observe/observation.ts';
import type { Persistence } from './persistence/persistence.ts';
import { Propagation } from './propagation.ts';
import { type BegunCommand, Suspension } from './scripts/suspension.ts';
import { CallContext } from './state/callContext.ts';
import { describeClient } from './state/clientDescription.ts';
import type { ServerState } from './state/serverState.ts';
import { lastCommandForLog, reportStrayError } from './state/strayErrors.ts';
import { reportInternalError } from './state/internalError.ts';

/** The injected bug `acknowledgedWriteDropped` drops one write in this many. */
const DROPPED_WRITE_PERIOD = 50;

export interface DispatchDependencies {
  readonly host: Host;
  readonly config: Config;
  readonly keyspace: Keyspace;
  readonly random: Random;
  readonly state: ServerState;
  readonly primarySide: PrimarySide;
  readonly replicaSide: ReplicaSide;
  readonly persistence: Persistence;
  readonly failover: Failover;
  readonly blocked: BlockedClients;
  readonly pause: Pause;
  readonly watches: Watches;
  readonly pubsub: PubSub;
  readonly observation: Observation;
  readonly tracking: Tracking;
  readonly eviction: Eviction;
  readonly bugs: PlantedBugs;
  readonly behaviour: Behaviour;
  /** Whether the process survives an unexpected exception in a request that has not changed any data. */
  readonly outlivesErrors: boolean;
  readonly ignoresNotes: boolean;
  /** Drops a client; its connection closes at the end of the turn. */
  drop(client: Client, reason: string): void;
}

/** The continuation of a blocked command: a retry after a key changed, or the work left after a `Host` operation. */
interface Retry {
  readonly blocking: Pick<Blocking, 'retry'>;
  readonly key: Bytes;
}

export class Dispatch {
  readonly suspension: Suspension = new Suspension();
  readonly propagation: Propagation;
  private readonly admission: Admission;
  private readonly deps: DispatchDependencies;
  private table: CommandTable = new CommandTable([]);
  /** One reusable `CallContext` for each nesting depth, because commands such as EXEC run other commands. */
  private readonly contexts: CallContext[] = [];
  private writes = 0;
  private isReplaying = false;
  /** Whether the current request has no reply yet. */
  private isUnanswered = false;
  /** Whether blocked clients are being served with data that a command from the primary has just added. */
  private servesStream = false;
  /** Redirects requests for other nodes' slots, or null outside cluster mode. */
  private readonly gate: ClusterGate | null;

  constructor(deps: DispatchDependencies, cluster: ClusterState | null) {
    this.deps = deps;
    this.propagation = new Propagation(deps);
    this.admission = new Admission(deps, this.suspension);
    this.gate = cluster === null ? null : new ClusterGate(cluster, deps.host, deps.keyspace, (argv) => this.find(argv));
  }

  get commands(): ReadonlyMap<string, Command> {
    return this.table.commands;
  }

  /** Returns the command that `argv` names, or the error that a client would get for an unknown command. */
  lookUp(argv: readonly Bytes[]): Command | ErrorReply {
    return lookUpCommand(this.table, argv);
  }

  /** Sets the command table. It is built after `Dispatch`, because some commands depend on `Dispatch`. */
  install(table: CommandTable): void {
    this.table = table;
  }

  /** Checks and executes one request and sends the reply, then serves the clients blocked on keys that it changed. */
  handle(client: Client, argv: readonly Bytes[]): void {
    this.deps.keyspace.isChanged = false;
    this.isUnanswered = true;
    try {
      this.serve(client, argv);
    } catch (failure) {
      this.fail(client, failure);
    }
  }

  private serve(client: Client, argv: readonly Bytes[]): void {
    const reply = this.process(client, argv);
    // The command has completed, so no data is half changed.
    this.deps.keyspace.isChanged = false;
    this.isUnanswered = false;
    if (client.kind === 'replica' && reply !== NO_REPLY) {
      // A replica's connection carries the replication stream, which a reply would corrupt.
      this.deps.host.log(
        'warning',
        `Replica generated a reply to command '${lastCommandForLog(client)}', disconnecting it: ` +
          describeClient(client, this.deps.host.wallMs()),
      );
      this.deps.drop(client, 'replica asked for a reply');
    } else if (client.imported === null) client.reply(reply);
    else client.imported(argv, reply);
    if (reply instanceof ErrorReply) this.countError(reply, client);
    this.deps.observation.monitors.flush();
    this.deps.tracking.end(client);
    if (client.tracking?.caching === true) this.endCaching(client, client.tracking);
    if (client.isAsking) this.endAsking(client);
    // Blocked clients must not see the writes of a script that is still running.
    if (this.suspension.isActive) return;
    this.servesStream = client.kind === 'primary';
    this.deps.blocked.serveReadyKeys();
    this.servesStream = false;
  }

  /**
   * Handles an engine bug during a request. The client gets an error, or is disconnected if it already has part of the
   * reply. A command from the primary must not be skipped, so in that case the process exits.
   */
  private fail(client: Client, failure: unknown): void {
    const { drop, keyspace, tracking } = this.deps;
    const reply = this.handleUnexpectedError(failure, keyspace.isChanged || client.kind === 'primary');
    tracking.end(client);
    if (client.lastCommand === 'exec') this.discard(client);
    else if (this.isUnanswered && client.kind === 'normal') {
      client.reply(reply);
      return;
    }
    drop(client, 'an unforeseen error');
  }

  /**
   * Returns the error reply for a request that hit an engine bug. If data may be half changed, rethrows the exception,
   * which terminates the process.
   */
  handleUnexpectedError(failure: unknown, isChanged: boolean): ErrorReply {
    const { propagation, suspension } = this;
    if (!this.deps.outlivesErrors || isChanged) throw failure;
    suspension.forget();
    propagation.unit.depth = suspension.depth;
    propagation.flushUnit(true);
    const reply = reportInternalError(this.deps.host, failure);
    this.countError(reply);
    return reply;
  }

  /** Clears the CLIENT CACHING flag, which lasts for one request or one transaction. */
  private endCaching(client: Client, tracking: TrackingState): void {
    if (client.transaction === null && !client.lastCommand.startsWith('client|')) tracking.caching = false;
  }

  /** Clears the ASKING flag, which lasts for one request or one transaction. A paused request keeps it. */
  private endAsking(client: Client): void {
    if (client.lastCommand !== 'asking' && client.transaction === null && client.blocked?.kind !== 'pause')
      client.isAsking = false;
  }

  /** Replies to a client blocked on a `Host` operation, and unblocks it. Does nothing if it has disconnected. */
  replyAndUnblock(client: Client, reply: Reply): void {
    if (client.blocked?.kind !== 'host') return;
    if (reply instanceof ErrorReply) this.countError(reply);
    client.reply(reply);
    this.deps.blocked.release(client);
  }

  /** Runs the rest of a command that waited for a `Host` operation, in its own execution unit, then sends the reply. */
  complete(client: Client, argv: readonly Bytes[], rest: (call: Call) => Reply): void {
    const command = this.find(argv);
    if (command === undefined) throw new InvariantError('a client waits for the host in an unknown command');
    this.replyAndUnblock(client, this.run(client, command, argv, { blocking: { retry: rest }, key: EMPTY }));
    this.deps.blocked.serveReadyKeys();
  }

  /** Sends a redirection error to clients that are blocked on keys which this node no longer serves. */
  redirectWaiting(): void {
    if (this.gate === null || this.deps.blocked.size === 0) return;
    for (const client of this.deps.blocked.waiting()) {
      const redirection = this.gate.redirectionOfWaiting(client);
      if (redirection === null) continue;
      mark(this.deps.host, 'clusterBlockedClientRedirected');
      this.countError(redirection);
      client.reply(redirection);
      this.deps.blocked.release(client);
    }
  }

  /** Retries the command of a client blocked on keys, in its own execution unit. Returns whether it got a reply. */
  retry(client: Client, blocking: Blocking, argv: readonly Bytes[], key: Bytes): boolean {
    const command = this.find(argv);
    if (command === undefined) throw new InvariantError('a blocked client waits in an unknown command');
    this.deps.tracking.begin(client);
    const reply = this.run(client, command, argv, { blocking, key });
    if (reply instanceof ErrorReply) this.countError(reply);
    client.reply(reply);
    this.deps.tracking.end(client);
    if (reply === NO_REPLY) return false;
    this.deps.observation.monitors.flush();
    return true;
  }

  /** Runs a command that has passed its checks, directly or from EXEC, and collects its writes for propagation. */
  call(client: Client, command: Command, argv: readonly Bytes[]): Reply {
    const { bugs } = this.deps;
    command.calls++;
    if (
      bugs.acknowledgedWriteDropped &&
      command.isWrite &&
      client.kind === 'normal' &&
      ++this.writes % DROPPED_WRITE_PERIOD === 0
    )
      return fakeWriteReply(argv);
    return this.run(client, command, argv, null);
  }

  /** Runs a command's handler, or the continuation `retry` if the command was blocked. */
  private run(client: Client, command: Command, argv: readonly Bytes[], retry: Retry | null): Reply {
    const { host, keyspace, state } = this.deps;
    const { unit } = this.propagation;
    const context = (this.contexts[unit.depth] ??= new CallContext(host, keyspace, this.deps.random, client));
    const startedMicros = host.turnMicros?.() ?? host.monotonicMicros();
    host.cost('command', 1);
    const nowMs = unit.depth === 0 ? (host.wallMsAt?.(startedMicros) ?? host.wallMs()) : keyspace.nowMs;
    keyspace.nowMs = nowMs;
    keyspace.expiryMode = this.expiryMode(client, nowMs);
    if (unit.depth === 0) keyspace.keepsAccess = client.noTouch && command.name !== 'touch';
    context.begin(client, nowMs);
    if (!this.isReplaying) state.stats.commands++;
    unit.depth++;
    if (command.effects !== undefined) this.deps.observation.scriptBegins(client, argv);
    const reply =
      retry === null ? command.handler(context, argv) : (retry.blocking.retry(context, retry.key) ?? NO_REPLY);
    const begun = { client, command, argv, context, startedMicros };
    if (this.suspension.suspendIfRequested(begun)) return NO_REPLY;
    if (context.blocking !== null) this.deps.blocked.blockOnKeys(client, context.blocking, argv, nowMs);
    return this.end(begun, reply, retry !== null ? 'resumed' : client.blocked === null ? 'whole' : 'begun');
  }

  /** Returns how the client's command treats expired keys. Nothing expires while data is loading. */
  private expiryMode(client: Client, nowMs: number): ExpiryMode {
    const { config, pause, replicaSide, state } = this.deps;
    if (client.kind === 'primary' || client.imported !== null || this.servesStream || state.loading) return 'ignore';
    const isPaused = pause.scope(nowMs) !== null;
    if (replicaSide.primary === null) return isPaused ? 'pause' : 'delete';
    return isPaused || config.flag('replica-read-only') ? 'hide' : 'hideFromReaders';
  }

  /** Updates statistics, client tracking and propagation after a command's handler has returned. */
  private end(
    { client, command, argv, context, startedMicros }: BegunCommand,
    reply: Reply,
    step: 'whole' | 'begun' | 'resumed',
  ): Reply {
    const { host, state, observation } = this.deps;
    const { propagation } = this;
    propagation.unit.depth--;
    if (reply instanceof ErrorReply) command.failed++;
    if (client.tracking !== null && command.isTracked) this.deps.tracking.remember(client, keysOf(command, argv));
    state.dirty(context.changes);
    if (host.ballast !== undefined && context.changes > 0 && !this.isReplaying) {
      const written = ballastBytes(argv.at(-1) as Bytes, 'written');
      state.dirty(host.ballast.writesIn(written));
      host.ballast.spend('write', written);
    }
    if (!this.isReplaying) {
      observation.recordCommand(
        client,
        command,
        argv,
        host.monotonicMicros() - startedMicros,
        step,
        client.scriptTargets !== null,
      );
    }
    propagation.gather(context, command, argv, client);
    if (propagation.unit.depth === 0) propagation.endUnit(client, command, this.isReplaying);
    return reply;
  }

  /** Called when a slow script finishes. Completes the enclosing commands, and replies to their client. */
  wake(reply: Reply): void {
    const woken = this.suspension.wake(reply, (begun, answer) => this.end(begun, answer, 'whole'));
    if (woken === null) return;
    this.isReplaying = false;
    this.replyAndUnblock(woken.client, woken.reply);
    this.deps.observation.monitors.flush();
    this.deps.blocked.serveReadyKeys();
  }

  /**
   * Runs a command from the AOF being loaded, without state checks or propagation. Returns null if it ran or was queued
   * by MULTI, or else why it is invalid.
   */
  replay(client: Client, argv: readonly Bytes[]): 'unknown' | 'arity' | null {
    const command = this.find(argv);
    if (command === undefined || command.subcommands !== null) return 'unknown';
    if (!hasArity(command, argv.length)) return 'arity';
    if (client.transaction !== null && isQueued(client, command)) client.transaction.queue.push(argv);
    else {
      this.isReplaying = true;
      client.lastCommand = command.name;
      const reply = this.call(client, command, argv);
      if (reply instanceof ErrorReply) this.countError(reply, client);
      // A slow script continues until `wake`.
      this.isReplaying = this.suspension.isActive;
    }
    return null;
  }

  /** Returns the cluster redirection error for a script's command, or null if this node can serve it. */
  redirection(client: Client, command: Command, argv: readonly Bytes[]): ErrorReply | null {
    return this.gate?.redirection(client, command, argv) ?? null;
  }

  /** Whether the current command is nested in another, as when EXEC runs its queued commands. */
  get isInTransaction(): boolean {
    return this.propagation.unit.depth > 1;
  }

  private process(client: Client, argv: readonly Bytes[]): Reply {
    const command = lookUpCommand(this.table, argv);
    if (command instanceof ErrorReply) {
      client.lastCommand = NO_COMMAND;
      return this.reject(client, null, command);
    }
    client.lastCommand = command.name;
    const wrong = this.admission.refusal(client, command, argv);
    const redirection = wrong === null && this.gate !== null ? this.gate.redirection(client, command, argv) : null;
    if (redirection !== null) return this.redirect(client, command, redirection);
    const isLimited = this.deps.state.limitsClients || this.deps.tracking.hasKeys;
    if (isLimited && wrong === null && !this.enforceLimits(client)) return NO_REPLY;
    const effects = wrong === null ? command.effectsOf(argv) : command;
    const refusal =
      wrong ??
      (client.kind === 'primary'
        ? this.admission.refusalForMemory(client, command, effects)
        : this.admission.refusalByState(client, command, effects));
    if (refusal !== null) {
      command.rejected++;
      if (wrong === null && client.kind === 'primary') this.deps.replicaSide.appliedStream.leaveOut();
      return this.reject(client, command, refusal);
    }
    if (client.kind === 'primary' && !this.admission.mayWriteStream(command)) return NO_REPLY;
    // A pause also delays commands that MULTI would only queue.
    if (this.admission.mustWait(client, command, effects)) {
      mark(this.deps.host, 'writeHeldByPause');
      this.deps.blocked.blockOnPause(client, argv);
      return NO_REPLY;
    }
    const { transaction } = client;
    if (transaction !== null && isQueued(client, command)) {
      // EXEC is already bound to fail, so the command need not be stored.
      if (transaction.aborted || client.dirty) return QUEUED;
      transaction.queue.push(argv);
      transaction.writes ||= effects.isWrite;
      transaction.mayReachReplicas ||= effects.mayReachReplicas;
      transaction.allowedWhileLoading &&= command.allowedWhileLoading;
      transaction.allowedWhenStale &&= effects.allowedWhenStale;
      transaction.refusedInAsyncLoading ||= command.refusedInAsyncLoading;
      transaction.deniesOom ||= effects.deniesOom;
      return QUEUED;
    }
    // Begin only now, so that invalidations for keys evicted before the command precede its reply.
    this.deps.tracking.begin(client);
    const reply = this.call(client, command, argv);
    if (!this.deps.behaviour.waitsForOwnWrites) client.wroteUpTo(this.deps.state.history);
    return reply;
  }

  /** Enforces the limits on clients and on the tracking table. Returns false if this client was evicted. */
  private enforceLimits(client: Client): boolean {
    const { config, eviction, tracking } = this.deps;
    tracking.limit(config.number('tracking-table-max-keys'));
    eviction.clients.enforce();
    return !client.closed;
  }

  /** Returns the command or subcommand of a request that has already been validated. */
  find(argv: readonly Bytes[]): Command | undefined {
    const found = this.table.find(argv[0] as Bytes);
    return found?.subcommands?.get(lower(argv[1] ?? EMPTY)) ?? found;
  }

  /** Runs a queued command for EXEC, rechecking ACL permissions because they may have changed since it was queued. */
  callFromExec(client: Client, command: Command, argv: readonly Bytes[]): Reply {
    const {
      config: { acl },
      host,
    } = this.deps;
    return refusalInExec(acl, client, command, argv, host.wallMs()) ?? this.call(client, command, argv);
  }

  /** Rejects a command, and marks any open transaction as aborted. A rejected EXEC discards the transaction. */
  private reject(client: Client, command: Command | null, reply: ErrorReply): ErrorReply {
    if (client.transaction !== null) client.transaction.aborted = true;
    if (command?.name !== 'exec') return reply;
    this.discard(client);
    return error(`EXECABORT Transaction discarded because of: ${reply.text.replace(/^ERR /, '')}`);
  }

  /** Redirects a command, and marks any open transaction as aborted. A redirected EXEC discards the transaction. */
  private redirect(client: Client, command: Command, redirection: ErrorReply): ErrorReply {
    command.rejected++;
    const reached = REDIRECTION_MARKS[redirection.code];
    if (reached !== undefined) mark(this.deps.host, reached);
    if (command.name === 'exec') this.discard(client);
    else if (client.transaction !== null) client.transaction.aborted = true;
    return redirection;
  }

  private discard(client: Client): void {
    client.transaction = null;
    this.deps.watches.unwatch(client);
  }

  /** Counts an error reply. Pass `client` if it may be the primary or a replica, whose errors are also reported. */
  countError(reply: ErrorReply, client?: Client): void {
    if (!(reply instanceof CountedError)) this.deps.state.countError(reply);
    if (client !== undefined && client.kind !== 'normal')
      reportStrayError(this.deps, this.isReplaying ? 'file' : client.kind, client, reply);
  }
}

/** The coverage point for each redirection error code. */
const REDIRECTION_MARKS: Readonly<Partial<Record<string, MarkName>>> = {
  MOVED: 'clusterMovedAnswered',
  ASK: 'clusterAskAnswered',
  TRYAGAIN: 'clusterTryAgainAnswered',
  CLUSTERDOWN: 'clusterDownAnswered',
};

/** Returns a fake success reply for a write that the injected bug `acknowledgedWriteDropped` has dropped. */
const fakeWriteReply = (argv: readonly Bytes[]): Reply => (lower(argv[0] as Bytes) === 'set' ? OK : argv.length - 2);

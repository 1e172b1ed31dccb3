/**
 * From an argument list to a reply: which command it is, whether it may run now (`admission.ts`), running it, and
 * handing over what it leaves in the streams (`propagation.ts`).
 *
 * An error that nobody foresaw ends here. On real hosts (`outlivesErrors`) it costs the request alone if that had
 * changed nothing yet; where data may be half changed the process ends with a report, and nothing of that turn was
 * acknowledged. In the virtual world every such error ends the run.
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
import { hasArity, lookUp } from './catalogue/commandLookup.ts';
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
import { namedInLog, reportStrayError } from './state/strayErrors.ts';
import { unforeseenError } from './state/unforeseen.ts';

/** One write in this many is dropped by the planted bug. */
const DROPPED_WRITE_PERIOD = 50;

export interface DispatchParts {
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
  /** An unforeseen error costs only the request, where it has changed nothing. */
  readonly outlivesErrors: boolean;
  readonly ignoresNotes: boolean;
  /** Drops a client; its connection closes at the end of the turn. */
  drop(client: Client, reason: string): void;
}

/** Another try of a command that waits for keys; or what is left of one that waited for the host. */
interface Retry {
  readonly blocking: Pick<Blocking, 'retry'>;
  readonly key: Bytes;
}

export class Dispatch {
  readonly suspension: Suspension = new Suspension();
  readonly propagation: Propagation;
  private readonly admission: Admission;
  private readonly parts: DispatchParts;
  private table: CommandTable = new CommandTable([]);
  /** One view for each depth of calls within calls: EXEC runs others while it runs itself. */
  private readonly contexts: CallContext[] = [];
  private writes = 0;
  private isReplaying = false;
  /** The request that is being handled has no reply yet. */
  private isUnanswered = false;
  /** Clients are being served that waited for what a command of our primary has added. */
  private servesStream = false;
  /** Null: this server is no node of a cluster. */
  private readonly gate: ClusterGate | null;

  constructor(parts: DispatchParts, cluster: ClusterState | null) {
    this.parts = parts;
    this.propagation = new Propagation(parts);
    this.admission = new Admission(parts, this.suspension);
    this.gate =
      cluster === null ? null : new ClusterGate(cluster, parts.host, parts.keyspace, (argv) => this.find(argv));
  }

  get commands(): ReadonlyMap<string, Command> {
    return this.table.commands;
  }

  /** The command that an argument list names, with the checks of one that comes from a client. */
  lookUp(argv: readonly Bytes[]): Command | ErrorReply {
    return lookUp(this.table, argv);
  }

  /** The table comes later than the dispatch, since some commands need it. */
  install(table: CommandTable): void {
    this.table = table;
  }

  /**
   * Checks, executes and answers one request; then clients that were blocked on the keys that it changed are served.
   */
  handle(client: Client, argv: readonly Bytes[]): void {
    this.parts.keyspace.isChanged = false;
    this.isUnanswered = true;
    try {
      this.serve(client, argv);
    } catch (failure) {
      this.fail(client, failure);
    }
  }

  private serve(client: Client, argv: readonly Bytes[]): void {
    const reply = this.process(client, argv);
    // The command is whole.
    this.parts.keyspace.isChanged = false;
    this.isUnanswered = false;
    if (client.kind === 'replica' && reply !== NO_REPLY) {
      // What is sent to a replica is its stream: an answer in it would do harm.
      this.parts.host.log(
        'warning',
        `Replica generated a reply to command '${namedInLog(client)}', disconnecting it: ` +
          describeClient(client, this.parts.host.wallMs()),
      );
      this.parts.drop(client, 'replica asked for a reply');
    } else if (client.imported === null) client.reply(reply);
    else client.imported(argv, reply);
    if (reply instanceof ErrorReply) this.countError(reply, client);
    this.parts.observation.monitors.flush();
    this.parts.tracking.end(client);
    if (client.tracking?.caching === true) this.endCaching(client, client.tracking);
    if (client.isAsking) this.endAsking(client);
    // What a script has written so far is nobody's yet.
    if (this.suspension.isActive) return;
    this.servesStream = client.kind === 'primary';
    this.parts.blocked.serveReadyKeys();
    this.servesStream = false;
  }

  /**
   * The request ran into a bug of ours. The client gets an error, or is disconnected if it has a part of the answer
   * already. A command of our primary must not be skipped, so that ends the process.
   */
  private fail(client: Client, failure: unknown): void {
    const { drop, keyspace, tracking } = this.parts;
    const reply = this.answerUnforeseen(failure, keyspace.isChanged || client.kind === 'primary');
    tracking.end(client);
    if (client.lastCommand === 'exec') this.discard(client);
    else if (this.isUnanswered && client.kind === 'normal') {
      client.reply(reply);
      return;
    }
    drop(client, 'an unforeseen error');
  }

  /**
   * The reply to a request that ran into a bug of ours. If data may be half changed, the error is thrown again, which
   * ends the process.
   */
  answerUnforeseen(failure: unknown, isChanged: boolean): ErrorReply {
    const { propagation, suspension } = this;
    if (!this.parts.outlivesErrors || isChanged) throw failure;
    suspension.forget();
    propagation.unit.depth = suspension.depth;
    propagation.flushUnit(true);
    const reply = unforeseenError(this.parts.host, failure);
    this.countError(reply);
    return reply;
  }

  /** CLIENT CACHING is for one request: or for a transaction. */
  private endCaching(client: Client, tracking: TrackingState): void {
    if (client.transaction === null && !client.lastCommand.startsWith('client|')) tracking.caching = false;
  }

  /** ASKING is for one request: or for a transaction, or for one that waits until a pause is over. */
  private endAsking(client: Client): void {
    if (client.lastCommand !== 'asking' && client.transaction === null && client.blocked?.kind !== 'pause')
      client.isAsking = false;
  }

  /** The answer to a client that waits for the host; nothing when it is gone meanwhile. */
  answer(client: Client, reply: Reply): void {
    if (client.blocked?.kind !== 'host') return;
    if (reply instanceof ErrorReply) this.countError(reply);
    client.reply(reply);
    this.parts.blocked.release(client);
  }

  /**
   * What is left of a command that waited for the host, in an execution unit of its own; then its client is answered.
   */
  complete(client: Client, argv: readonly Bytes[], rest: (call: Call) => Reply): void {
    const command = this.find(argv);
    if (command === undefined) throw new InvariantError('a client waits for the host in an unknown command');
    this.answer(client, this.run(client, command, argv, { blocking: { retry: rest }, key: EMPTY }));
    this.parts.blocked.serveReadyKeys();
  }

  /** Clients that wait for keys which are served elsewhere now, or nowhere, are told. */
  redirectWaiting(): void {
    if (this.gate === null || this.parts.blocked.size === 0) return;
    for (const client of this.parts.blocked.waiting()) {
      const elsewhere = this.gate.redirectionOfWaiting(client);
      if (elsewhere === null) continue;
      mark(this.parts.host, 'clusterBlockedClientRedirected');
      this.countError(elsewhere);
      client.reply(elsewhere);
      this.parts.blocked.release(client);
    }
  }

  /** A client that waits for keys tries again, in an execution unit of its own. True when it got its answer. */
  retry(client: Client, blocking: Blocking, argv: readonly Bytes[], key: Bytes): boolean {
    const command = this.find(argv);
    if (command === undefined) throw new InvariantError('a blocked client waits in an unknown command');
    this.parts.tracking.begin(client);
    const reply = this.run(client, command, argv, { blocking, key });
    if (reply instanceof ErrorReply) this.countError(reply);
    client.reply(reply);
    this.parts.tracking.end(client);
    if (reply === NO_REPLY) return false;
    this.parts.observation.monitors.flush();
    return true;
  }

  /** Runs one command that passed its checks (directly, or from EXEC) and gathers what it leaves in the stream. */
  call(client: Client, command: Command, argv: readonly Bytes[]): Reply {
    const { bugs } = this.parts;
    command.calls++;
    if (
      bugs.acknowledgedWriteDropped &&
      command.isWrite &&
      client.kind === 'normal' &&
      ++this.writes % DROPPED_WRITE_PERIOD === 0
    )
      return pretend(argv);
    return this.run(client, command, argv, null);
  }

  /** `retry`: the command was blocked, and a key that it waits for has changed. */
  private run(client: Client, command: Command, argv: readonly Bytes[], retry: Retry | null): Reply {
    const { host, keyspace, state } = this.parts;
    const { unit } = this.propagation;
    const context = (this.contexts[unit.depth] ??= new CallContext(host, keyspace, this.parts.random, client));
    const startedMicros = host.turnMicros?.() ?? host.monotonicMicros();
    host.cost('command', 1);
    const nowMs = unit.depth === 0 ? (host.wallMsAt?.(startedMicros) ?? host.wallMs()) : keyspace.nowMs;
    keyspace.nowMs = nowMs;
    keyspace.expiryMode = this.expiryMode(client, nowMs);
    if (unit.depth === 0) keyspace.keepsAccess = client.noTouch && command.name !== 'touch';
    context.begin(client, nowMs);
    if (!this.isReplaying) state.stats.commands++;
    unit.depth++;
    if (command.effects !== undefined) this.parts.observation.scriptBegins(client, argv);
    const reply =
      retry === null ? command.handler(context, argv) : (retry.blocking.retry(context, retry.key) ?? NO_REPLY);
    const begun = { client, command, argv, context, startedMicros };
    if (this.suspension.takes(begun)) return NO_REPLY;
    if (context.blocking !== null) this.parts.blocked.blockOnKeys(client, context.blocking, argv, nowMs);
    return this.end(begun, reply, retry !== null ? 'resumed' : client.blocked === null ? 'whole' : 'begun');
  }

  /** How the command treats expired keys. While data are loaded in the background, nothing expires. */
  private expiryMode(client: Client, nowMs: number): ExpiryMode {
    const { config, pause, replicaSide, state } = this.parts;
    if (client.kind === 'primary' || client.imported !== null || this.servesStream || state.loading) return 'ignore';
    const isPaused = pause.scope(nowMs) !== null;
    if (replicaSide.primary === null) return isPaused ? 'pause' : 'delete';
    return isPaused || config.flag('replica-read-only') ? 'hide' : 'hideFromReaders';
  }

  /** What follows a handler that has returned. */
  private end(
    { client, command, argv, context, startedMicros }: BegunCommand,
    reply: Reply,
    step: 'whole' | 'begun' | 'resumed',
  ): Reply {
    const { host, state, observation } = this.parts;
    const { propagation } = this;
    propagation.unit.depth--;
    if (reply instanceof ErrorReply) command.failed++;
    if (client.tracking !== null && command.isTracked) this.parts.tracking.remember(client, keysOf(command, argv));
    state.dirty(context.changes);
    if (host.ballast !== undefined && context.changes > 0 && !this.isReplaying) {
      const written = ballastBytes(argv.at(-1) as Bytes, 'written');
      state.dirty(host.ballast.writesIn(written));
      host.ballast.spend('write', written);
    }
    if (!this.isReplaying) {
      observation.ran(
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

  /** A script that took long is over: so are the commands around it, and their client is answered. */
  wake(reply: Reply): void {
    const woken = this.suspension.wake(reply, (begun, answer) => this.end(begun, answer, 'whole'));
    if (woken === null) return;
    this.isReplaying = false;
    this.answer(woken.client, woken.reply);
    this.parts.observation.monitors.flush();
    this.parts.blocked.serveReadyKeys();
  }

  /**
   * A command of an append-only file that is being loaded: no checks of the node's state, nothing is passed on. Null
   * when it ran, or was queued behind MULTI.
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

  /** Why a script's command does not belong on this node of a cluster; null: it does. */
  redirection(client: Client, command: Command, argv: readonly Bytes[]): ErrorReply | null {
    return this.gate?.redirection(client, command, argv) ?? null;
  }

  /** Commands between MULTI and EXEC are being run. */
  get isInTransaction(): boolean {
    return this.propagation.unit.depth > 1;
  }

  private process(client: Client, argv: readonly Bytes[]): Reply {
    const command = lookUp(this.table, argv);
    if (command instanceof ErrorReply) {
      client.lastCommand = NO_COMMAND;
      return this.reject(client, null, command);
    }
    client.lastCommand = command.name;
    const wrong = this.admission.refusal(client, command, argv);
    const elsewhere = wrong === null && this.gate !== null ? this.gate.redirection(client, command, argv) : null;
    if (elsewhere !== null) return this.redirect(client, command, elsewhere);
    const isLimited = this.parts.state.limitsClients || this.parts.tracking.hasKeys;
    if (isLimited && wrong === null && !this.enforceLimits(client)) return NO_REPLY;
    const effects = wrong === null ? command.effectsOf(argv) : command;
    const refusal =
      wrong ??
      (client.kind === 'primary'
        ? this.admission.refusalForMemory(client, command, effects)
        : this.admission.refusalByState(client, command, effects));
    if (refusal !== null) {
      command.rejected++;
      if (wrong === null && client.kind === 'primary') this.parts.replicaSide.counted.leaveOut();
      return this.reject(client, command, refusal);
    }
    if (client.kind === 'primary' && !this.admission.mayWriteStream(command)) return NO_REPLY;
    // What would only be queued waits too.
    if (this.admission.mustWait(client, command, effects)) {
      mark(this.parts.host, 'writeHeldByPause');
      this.parts.blocked.blockOnPause(client, argv);
      return NO_REPLY;
    }
    const { transaction } = client;
    if (transaction !== null && isQueued(client, command)) {
      // It will not run.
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
    // Of keys that were evicted before the command, its client hears before the reply.
    this.parts.tracking.begin(client);
    const reply = this.call(client, command, argv);
    if (!this.parts.behaviour.waitsForOwnWrites) client.wroteUpTo(this.parts.state.history);
    return reply;
  }

  /** Enforces the limits on clients and on the tracking table. Returns false if this client was evicted. */
  private enforceLimits(client: Client): boolean {
    const { config, eviction, tracking } = this.parts;
    tracking.limit(config.number('tracking-table-max-keys'));
    eviction.clients.enforce();
    return !client.closed;
  }

  /** The command of an argument list that was accepted before. */
  find(argv: readonly Bytes[]): Command | undefined {
    const found = this.table.find(argv[0] as Bytes);
    return found?.subcommands?.get(lower(argv[1] ?? EMPTY)) ?? found;
  }

  /** EXEC asks anew: the user's rights may have changed since the command was queued. */
  callFromExec(client: Client, command: Command, argv: readonly Bytes[]): Reply {
    const {
      config: { acl },
      host,
    } = this.parts;
    return refusalInExec(acl, client, command, argv, host.wallMs()) ?? this.call(client, command, argv);
  }

  /** A refused command spoils the transaction it was meant for; a refused EXEC ends it. */
  private reject(client: Client, command: Command | null, reply: ErrorReply): ErrorReply {
    if (client.transaction !== null) client.transaction.aborted = true;
    if (command?.name !== 'exec') return reply;
    this.discard(client);
    return error(`EXECABORT Transaction discarded because of: ${reply.text.replace(/^ERR /, '')}`);
  }

  /** A redirected command spoils its transaction; a redirected EXEC ends it, and says where to go. */
  private redirect(client: Client, command: Command, elsewhere: ErrorReply): ErrorReply {
    command.rejected++;
    const reached = REDIRECTION_MARKS[elsewhere.code];
    if (reached !== undefined) mark(this.parts.host, reached);
    if (command.name === 'exec') this.discard(client);
    else if (client.transaction !== null) client.transaction.aborted = true;
    return elsewhere;
  }

  private discard(client: Client): void {
    client.transaction = null;
    this.parts.watches.unwatch(client);
  }

  /** `client`: who asked, if that may have been our primary or a replica. */
  countError(reply: ErrorReply, client?: Client): void {
    if (!(reply instanceof CountedError)) this.parts.state.countError(reply);
    if (client !== undefined && client.kind !== 'normal')
      reportStrayError(this.parts, this.isReplaying ? 'file' : client.kind, client, reply);
  }
}

/** By the error's first word. */
const REDIRECTION_MARKS: Readonly<Partial<Record<string, MarkName>>> = {
  MOVED: 'clusterMovedAnswered',
  ASK: 'clusterAskAnswered',
  TRYAGAIN: 'clusterTryAgainAnswered',
  CLUSTERDOWN: 'clusterDownAnswered',
};

/** What a client would have heard: the planted bug's lie. */
const pretend = (argv: readonly Bytes[]): Reply => (lower(argv[0] as Bytes) === 'set' ? OK : argv.length - 2);

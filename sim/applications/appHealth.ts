/** Tracks when one application was served and when it was not, from the results of its commands and connections. */
import type { Bytes } from '../../engine/index.ts';
import { MICROS_PER_MS } from '../../engine/core/units.ts';
import { OutageTracker } from '../world/client/probe.ts';
import { LATE_MICROS, blockMicrosOf } from '../world/client/commands/appCommands.ts';
import type { AppConnectionTraffic } from './appConnection.ts';
import type { AppTrafficContext, SentCommand } from './appTraffic.ts';
import { ConnectAttempts } from './connectAttempts.ts';
import { type AppRequestFailure, AppRequestFailures } from './appRequestFailures.ts';
import type { ShardGap, ShardGaps } from './outside/shardGaps.ts';
import { type AppWait, AppWaits } from './appWaits.ts';
import type { WorkRecord } from './workRecord.ts';
import { WorkTracker } from './workTracker.ts';

/** Matches errors that a fully available server also returns, and that therefore do not indicate an outage. */
const ORDINARY_ERROR = /^(?:NOSCRIPT|BUSYGROUP|BUSYKEY|WRONGTYPE) /;
/**
 * Matches the error replies that count as downtime for a client outside the simulation. Other errors do not count,
 * because users and tests cause them on purpose.
 */
const UNAVAILABLE = /^(?:BUSY|CLUSTERDOWN|LOADING|MASTERDOWN|MISCONF|NOREPLICAS|OOM|READONLY|TRYAGAIN) /;

/** A command that the application abandons within this time, as on exit, was merely in flight and has not failed. */
const IN_FLIGHT_GRACE_MICROS = 20_000;

/**
 * Matches commands that consume from a list, sorted set or stream, which an application may use in place of a blocking
 * command.
 */
const CONSUMING_COMMAND = /pop|lmove|^xread/;

/** The record of when an application was served. Times are in simulated ms, and null means never. */
export interface AppActivity {
  readonly outage: OutageTracker;
  /**
   * The periods, in microseconds, in which a blocking command outlasted its timeout or the client could not use a
   * shard, even if other connections worked.
   */
  readonly late: readonly (readonly [from: number, to: number])[];
  /** The start times of the application's waits for sentinels that did not reply in time. */
  readonly unheardMs: readonly number[];
  /** The successes and failures of the application's library calls and commands, grouped by name. */
  readonly works: readonly WorkRecord[];
  /** The successes and failures of the commands on the wire, grouped by name, without library calls. */
  readonly commands: readonly WorkRecord[];
  readonly connects: Pick<ConnectAttempts, 'work' | 'unreached'>;
  /**
   * Returns whether the application still wants this subscription or blocking command, judging by its client library:
   * the library still lists the channel, or has a blocking call that it has not sent yet.
   */
  readonly isWanted: (wait: AppWait) => boolean;
  readonly waits: readonly AppWait[];
  readonly sources: AppWaits['sources'];
  readonly failures: readonly AppRequestFailure[];
  /**
   * The periods, in microseconds, from when the idle application lost a server until it next connected or sent data.
   */
  readonly silences: readonly (readonly [from: number, to: number])[];
  /** When a command of the application first succeeded. Its client library's housekeeping does not count. */
  readonly firstServedMs: number | null;
  /**
   * For each server, the period from the application's first WAIT or WAITAOF until a reply reported enough replicas.
   */
  readonly firstWaits: readonly { readonly fromMs: number; readonly toMs: number | null }[];
  readonly lastServedMs: number | null;
  /** Whether the last successful command waited over a second for its reply. */
  readonly isLastLate: boolean;
  /** When a command last failed, or a connection broke. */
  readonly lastFailedMs: number | null;
  /** When the application made its oldest non-blocking call or command that still has no reply. */
  readonly waitingSinceMs: number | null;
  /** When the application became idle, or null if it is waiting for a result or has crashed. */
  readonly idleSinceMs: number | null;
  /** Whether the application has subscribed to anything, or is waiting in a blocking command. */
  readonly isListening: boolean;
  /** The data node that served the application's last successful command. */
  readonly lastNode?: string | null;
  /** The oldest ongoing period in which the client lost access to a shard and has had no successful command there. */
  readonly gap?: ShardGap | undefined;
  readonly endedGaps: Readonly<ShardGaps['ended']>;
}

/** Returns since when the oldest unanswered non-blocking command could have run, or `Infinity` if there is none. */
export const waitingSince = (pending: readonly SentCommand[]): number =>
  pending.reduce((since, { isBlocking, turnAt }) => (isBlocking ? since : Math.min(since, turnAt)), Infinity);

export class AppHealth {
  hasSubscribed = false;
  readonly works: WorkTracker;
  readonly waits: AppWaits;
  private readonly context: AppTrafficContext;
  private readonly outage = new OutageTracker();
  readonly failures: AppRequestFailures = new AppRequestFailures();
  private readonly connects: ConnectAttempts;
  private readonly unheardMs: number[] = [];
  /** The number of the application's clients that want each channel, as far as the client library reports it. */
  private readonly channels = new Map<string, number>();
  private readonly late: [from: number, to: number][] = [];
  /**
   * Whether a connection has broken or failed to open, or the process has crashed, and the application has not reached
   * a data node since. This can be true even if no command has failed.
   */
  private isBroken = false;
  private isOfCluster = false;
  /** The server or proxy of the last successful command, or null if it has since become unreachable. */
  private lastServer: string | null = null;
  private lastNode: string | null = null;
  private readonly writtenTo = new Set<string>();
  /** When the last successful reply arrived. */
  private workedAt = 0;
  private readonly firstWaits: Map<string | null, AppActivity['firstWaits'][number]> = new Map();
  private firstServedAt: number | null = null;
  private lastServedAt: number | null = null;
  private isLastLate = false;
  private lastFailedAt: number | null = null;
  /** When a command of the application last got a reply or lost its connection. */
  lastOverAt = 0;

  constructor(context: AppTrafficContext) {
    this.context = context;
    this.waits = new AppWaits(() => context.now());
    this.works = new WorkTracker(context.progress, () => context.now());
    this.connects = new ConnectAttempts(context);
  }

  /** Summarises the application's activity so far. `pending` lists its commands that still await a reply. */
  activity(pending: readonly SentCommand[]): AppActivity {
    const inMs = (time: number | null): number | null => (time === null ? null : time / MICROS_PER_MS);
    const { calls } = this.context;
    const { awaited } = calls;
    const oldest = Math.min(waitingSince(pending), awaited.find((call) => !call.isBlocking)?.atMicros ?? Infinity);
    // The application counts as idle if all it waits for is blocking commands that it has already sent.
    const isIdle = oldest === Infinity && awaited.length <= pending.length;
    const isUnsent =
      awaited.filter((call) => call.isBlocking).length > pending.filter((sent) => sent.isBlocking).length;
    // A blocking command that was not rejected counts as a success, although it has no reply yet.
    const resumed = new Set(pending.flatMap((sent) => (sent.isBlocking ? [this.works.named(sent)] : [])));
    return {
      outage: this.outage,
      late: this.late,
      firstWaits: [...this.firstWaits.values()],
      idleSinceMs: isIdle ? inMs(Math.max(this.lastOverAt, calls.lastSettledAt)) : null,
      unheardMs: this.unheardMs,
      works: [
        ...[...this.works.byName.values()].map((work) =>
          resumed.has(work) ? work.succeeding(this.context.now() / MICROS_PER_MS) : work,
        ),
        ...calls.works.values(),
      ],
      connects: this.connects,
      commands: [...this.works.byName.values()],
      isWanted: ({ command, subject, isClosed }) =>
        command === null ? isClosed !== true && this.channels.has(subject.slice(subject.indexOf(' ') + 1)) : isUnsent,
      waits: this.waits.all,
      sources: this.waits.sources,
      failures: this.failures.all,
      silences: this.failures.silences,
      firstServedMs: inMs(this.firstServedAt),
      lastServedMs: inMs(this.lastServedAt),
      isLastLate: this.isLastLate,
      lastFailedMs: inMs(this.lastFailedAt),
      waitingSinceMs: oldest === Infinity ? null : inMs(oldest),
      isListening: this.hasSubscribed || pending.some((sent) => sent.isBlocking),
      gap: this.context.gaps?.open,
      endedGaps: this.context.gaps?.ended ?? [],
      lastNode: this.lastNode,
    };
  }

  connecting(connection: AppConnectionTraffic, address: Bytes): void {
    // A cluster client library also connects to nodes that the application does not need.
    if (connection.isData && !(this.isOfCluster && this.context.calls.areSeen))
      this.connects.began(connection, address, this.isOfCluster);
  }

  opened(connection: AppConnectionTraffic): void {
    this.failures.attempted(this.context.now());
    this.connects.ended(connection, 'opened');
  }

  /** Called when a connection attempt fails or is cancelled. */
  unopened(connection: AppConnectionTraffic, isRefused: boolean): void {
    const sinceMicros = connection.connectingSince ?? 0;
    const hasFailed = isRefused || this.context.now() - sinceMicros > LATE_MICROS;
    if (hasFailed && !connection.isData) this.unheard(sinceMicros);
    const isNeeded = this.connects.ended(connection, hasFailed ? 'failed' : 'cancelled');
    // A failed attempt to reach a node other than a primary starts no outage if the application's library calls are
    // observed: if the application needed that node, one of those calls fails instead.
    if (!isNeeded && !(hasFailed && connection.isData && !this.context.calls.areSeen)) return;
    this.isBroken = true;
    this.recordFailure(sinceMicros, null, connection.server);
  }

  /**
   * Records a library call that subscribes or unsubscribes. Watching the traffic is not enough, because a disconnected
   * client sends nothing for such a call.
   */
  wants(channel: Bytes, isWanted: boolean): void {
    const { name, uses, now } = this.context;
    const count = (this.channels.get(channel) ?? 0) + (isWanted ? 1 : -1);
    if (count > 0) this.channels.set(channel, count);
    else this.channels.delete(channel);
    const left = isWanted ? undefined : uses.messages.left(name, channel, now());
    if (left !== undefined) this.waits.leave(left);
  }

  /** Called when the application's process exits. `isFinished` is set if the exit status was 0. */
  exited(isFinished: boolean): void {
    this.channels.clear();
    this.connects.exited();
    if (isFinished) return;
    this.isBroken = true;
    this.recordFailure(this.context.now(), null, null);
  }

  /** Called on the reply to a handshake or discovery command, such as HELLO. `isFound` means success on a data node. */
  greeted(name: string, isFound: boolean): void {
    // In a cluster any node replies, which does not show that the slots the application needs are served.
    if (name === 'cluster') this.isOfCluster = true;
    // Outside a cluster, the outage ends when the library reaches a data node again, even if the application is idle.
    if (this.isBroken && isFound && !this.isOfCluster) this.recordRecovery(this.context.now());
  }

  refused(sent: SentCommand, error: string): void {
    const {
      sentAt,
      isBlocking,
      connection: { server, proxy },
    } = sent;
    const isFailure = this.isFailure(error, proxy === null ? server : null);
    if (isFailure && !isBlocking) this.recordFailure(sentAt, sent, server, error);
    if (isBlocking ? !ORDINARY_ERROR.test(error) : isFailure && UNAVAILABLE.test(error))
      this.works.failed(sent, isBlocking ? this.context.now() : sentAt, error);
  }

  /** Tracks the first WAIT or WAITAOF on each server. Called on sending, and again with the reply's replica count. */
  awaitsReplicas({ name, argv, sentAt, connection: { server } }: SentCommand, counted?: unknown): void {
    if (name !== 'wait' && name !== 'waitaof') return;
    const { fromMs, toMs } = this.firstWaits.get(server) ?? { fromMs: sentAt / MICROS_PER_MS, toMs: null };
    const isEnough = typeof counted === 'number' && counted >= Number(argv.at(-2));
    this.firstWaits.set(server, { fromMs, toMs: toMs ?? (isEnough ? this.context.now() / MICROS_PER_MS : null) });
  }

  served(sent: SentCommand): void {
    const { now, gaps } = this.context;
    const { server, proxy } = sent.connection;
    this.isLastLate = this.noteIfLate(sent);
    this.recordRecovery(sent.sentAt);
    this.lastServedAt = now();
    this.firstServedAt ??= now();
    if (CONSUMING_COMMAND.test(sent.name) && !sent.isBlocking) this.waits.took(sent.argv);
    this.lastServer = proxy ?? server;
    this.lastNode = server;
    if (sent.operation !== null && server !== null) this.writtenTo.add(server);
    for (const { fromMicros } of gaps?.served(server ?? '', now()) ?? []) this.late.push([fromMicros, now()]);
  }

  delivered(channel: Bytes, connection: AppConnectionTraffic): void {
    this.works.delivered(channel, connection);
    this.lastServedAt = this.context.now();
    this.firstServedAt ??= this.context.now();
  }

  /** Called when no reply to this command can reach the application any more. */
  abandoned(sent: SentCommand, isBroken: boolean): void {
    const { connection, turnAt } = sent;
    const { now, gaps } = this.context;
    const sinceMicros = Math.min(turnAt, now());
    this.waits.end(sent, isBroken ? 'interrupted' : 'left');
    if (sent.isBlocking) return void this.noteIfLate(sent);
    if (!isBroken && now() - sinceMicros < IN_FLIGHT_GRACE_MICROS) return;
    connection.failedAt ??= sinceMicros;
    this.works.failed(sent, sinceMicros, null);
    this.recordFailure(sinceMicros, sent, connection.server);
    gaps?.lost(connection.server ?? '', sinceMicros);
  }

  /** Records that a sentinel did not reply in time. */
  unheard(sinceMicros: number): void {
    const sinceMs = sinceMicros / MICROS_PER_MS;
    if (sinceMs - (this.unheardMs.at(-1) ?? -Infinity) > LATE_MICROS / MICROS_PER_MS) this.unheardMs.push(sinceMs);
  }

  /** Called when a connection to a data node breaks. Starts an outage, because any new request would have to wait. */
  broke(connection: AppConnectionTraffic): void {
    const { server } = connection;
    connection.lostAt ??= this.context.now();
    connection.failedAt ??= this.context.now();
    this.context.gaps?.lost(server ?? '', this.context.now());
    this.isBroken = true;
    this.recordFailure(this.context.now(), null, server);
  }

  /**
   * Starts an outage if a server that the client uses has become unreachable, even while the client is not connected to
   * it. This is for clients outside the simulation, whose refused connection attempts cannot be observed.
   */
  lookAtServers(isReachable: (server: string) => boolean): void {
    const { gaps, now } = this.context;
    for (const server of gaps?.servers ?? []) if (!isReachable(server)) gaps?.lost(server, now());
    if (this.lastServer === null || isReachable(this.lastServer)) return;
    this.recordFailure(now(), null, this.lastServer);
    this.lastServer = null;
  }

  /**
   * Returns whether an error reply counts as downtime. `server` is the node that replied, or null if a proxy rather
   * than the application chose that node.
   */
  private isFailure(error: string, server: string | null): boolean {
    if (this.context.gaps === null) return !ORDINARY_ERROR.test(error);
    // READONLY from a server that the client never wrote to is not downtime: the client chose to write to a replica.
    return UNAVAILABLE.test(error) && (!error.startsWith('READONLY') || server === null || this.writtenTo.has(server));
  }

  /**
   * Records a failure and returns true if a command has waited over `LATE_MICROS` for its reply. For a blocking
   * command, only the time after its own timeout counts.
   */
  private noteIfLate(sent: SentCommand): boolean {
    const { name, argv, turnAt, isBlocking: blocks } = sent;
    const sinceMicros = turnAt + (blocks ? blockMicrosOf(name, argv) : 0);
    if (this.context.now() - sinceMicros <= LATE_MICROS) return false;
    this.failures.add(sinceMicros, sent, sent.connection.server);
    if (blocks) this.late.push([sinceMicros, this.context.now()]);
    else this.works.failed(sent, sinceMicros, null);
    if (!blocks && sinceMicros >= this.workedAt) this.outage.failed(sinceMicros);
    return true;
  }

  /** Records a failure and starts an outage. `sent` is null if a server was lost without any command failing. */
  private recordFailure(
    sinceMicros: number,
    sent: SentCommand | null,
    server: string | null,
    error: string | null = null,
  ): void {
    if (sent !== null || !this.outage.isOpen) this.failures.add(sinceMicros, sent, server, error);
    this.lastFailedAt = this.context.now();
    this.outage.failed(sinceMicros);
  }

  private recordRecovery(sinceMicros: number): void {
    this.isBroken = false;
    this.workedAt = this.context.now();
    this.outage.succeeded(sinceMicros, this.context.now());
  }
}

/** When one application was served and when it was not, from what became of its commands and connections. */
import type { Bytes } from '../../engine/index.ts';
import { MICROS_PER_MS } from '../../engine/core/units.ts';
import { Outage } from '../client/probe.ts';
import { LATE_MICROS, blockMicrosOf } from './appCommands.ts';
import type { AppConnectionTraffic } from './appConnection.ts';
import type { AppPlace, Sent } from './appTraffic.ts';
import { Connects } from './connects.ts';
import { type Failure, Failures } from './failures.ts';
import type { Gap, ShardGaps } from './outside/shardGaps.ts';
import { type Wait, Waits } from './waits.ts';
import type { Work } from './work.ts';
import { Works } from './works.ts';

/** A server that is fully available gives these too. */
const ORDINARY_ERROR = /^(?:NOSCRIPT|BUSYGROUP|BUSYKEY|WRONGTYPE) /;
/** People and test suites provoke errors on purpose, so for an outside client only these are downtime. */
const UNAVAILABLE = /^(?:BUSY|CLUSTERDOWN|LOADING|MASTERDOWN|MISCONF|NOREPLICAS|OOM|READONLY|TRYAGAIN) /;

/** A command that the application gives up sooner was merely under way, as when it exits. */
const UNDER_WAY_MICROS = 20_000;

/** Commands that do the work of a blocking one without waiting. */
const TAKING = /pop|lmove|^xread/;

/** When an application was served. Times are virtual ms; null: never. */
export interface AppActivity {
  readonly outage: Outage;
  /** Periods in which a blocking command was overdue or a shard was lost, whatever its other connections did; microseconds. */
  readonly late: readonly (readonly [from: number, to: number])[];
  /** Since when it waited for each sentinel that did not reply in time. */
  readonly unheardMs: readonly number[];
  /** Its calls and its commands, each by their name. */
  readonly works: readonly Work[];
  /** The same for its commands alone. */
  readonly commands: readonly Work[];
  readonly connects: Pick<Connects, 'work' | 'unreached'>;
  /** Whether its client library shows that the application still waits for what this wait was for. */
  readonly isWanted: (wait: Wait) => boolean;
  readonly waits: readonly Wait[];
  readonly sources: Waits['sources'];
  readonly failures: readonly Failure[];
  /** From the loss of a server while it wanted nothing, to its next visible attempt; microseconds. */
  readonly silences: readonly (readonly [from: number, to: number])[];
  /** Of its own commands that succeeded; those of its client library do not count. */
  readonly firstServedMs: number | null;
  /** For each server: from its first WAIT or WAITAOF to the first that counted enough replicas. */
  readonly firstWaits: readonly { readonly fromMs: number; readonly toMs: number | null }[];
  readonly lastServedMs: number | null;
  /** Whether the last of them waited for over a second. */
  readonly isLastLate: boolean;
  /** When a command last failed, or a connection broke. */
  readonly lastFailedMs: number | null;
  /** When it made the oldest call or command that is still unanswered and does not block by design. */
  readonly waitingSinceMs: number | null;
  /** Since when it has wanted nothing of Redis; null if it waits for a result, or if its process has crashed. */
  readonly idleSinceMs: number | null;
  /** It has subscribed to something, or waits in a blocking command. */
  readonly isListening: boolean;
  /** The data node of its last successful command. */
  readonly lastNode?: string | null;
  /** A shard that it has lost and not used since. */
  readonly gap?: Gap | undefined;
  readonly endedGaps: Readonly<ShardGaps['ended']>;
}

/** Since when the oldest of these commands has been due, unless it blocks by design; infinite if none is. */
export const waitingSince = (pending: readonly Sent[]): number =>
  pending.reduce((since, { isBlocking, turnAt }) => (isBlocking ? since : Math.min(since, turnAt)), Infinity);

export class AppHealth {
  hasSubscribed = false;
  readonly works: Works;
  readonly waits: Waits;
  private readonly place: AppPlace;
  private readonly outage = new Outage();
  readonly failures: Failures = new Failures();
  private readonly connects: Connects;
  private readonly unheardMs: number[] = [];
  /** How many of its clients want each channel, as far as their library shows that. */
  private readonly channels = new Map<string, number>();
  private readonly late: [from: number, to: number][] = [];
  /** No command has failed, but a connection broke, and there is no other yet. */
  private isBroken = false;
  private isOfCluster = false;
  /** The server or proxy of its last successful command, unless it has lost that since. */
  private lastServer: string | null = null;
  private lastNode: string | null = null;
  private readonly writtenTo = new Set<string>();
  /** When the last good answer came. */
  private workedAt = 0;
  private readonly firstWaits: Map<string | null, AppActivity['firstWaits'][number]> = new Map();
  private firstServedAt: number | null = null;
  private lastServedAt: number | null = null;
  private isLastLate = false;
  private lastFailedAt: number | null = null;
  /** When one of its own commands last ended. */
  lastOverAt = 0;

  constructor(place: AppPlace) {
    this.place = place;
    this.waits = new Waits(() => place.now());
    this.works = new Works(place.progress, () => place.now());
    this.connects = new Connects(place);
  }

  /** `pending`: its own commands that still wait for a reply. */
  activity(pending: readonly Sent[]): AppActivity {
    const inMs = (time: number | null): number | null => (time === null ? null : time / MICROS_PER_MS);
    const { calls } = this.place;
    const { awaited } = calls;
    const oldest = Math.min(waitingSince(pending), awaited.find((call) => !call.isBlocking)?.atMicros ?? Infinity);
    // What is pending then blocks by design.
    const isIdle = oldest === Infinity && awaited.length <= pending.length;
    const isUnsent =
      awaited.filter((call) => call.isBlocking).length > pending.filter((sent) => sent.isBlocking).length;
    // A blocking command that was not refused has succeeded, although it has no reply yet.
    const resumed = new Set(pending.flatMap((sent) => (sent.isBlocking ? [this.works.named(sent)] : [])));
    return {
      outage: this.outage,
      late: this.late,
      firstWaits: [...this.firstWaits.values()],
      idleSinceMs: isIdle ? inMs(Math.max(this.lastOverAt, calls.lastSettledAt)) : null,
      unheardMs: this.unheardMs,
      works: [
        ...[...this.works.byName.values()].map((work) =>
          resumed.has(work) ? work.succeeding(this.place.now() / MICROS_PER_MS) : work,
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
      gap: this.place.gaps?.open,
      endedGaps: this.place.gaps?.ended ?? [],
      lastNode: this.lastNode,
    };
  }

  connecting(connection: AppConnectionTraffic, address: Bytes): void {
    // The library of a cluster also connects to nodes that the application does not need.
    if (connection.isData && !(this.isOfCluster && this.place.calls.areSeen))
      this.connects.began(connection, address, this.isOfCluster);
  }

  opened(connection: AppConnectionTraffic): void {
    this.failures.attempted(this.place.now());
    this.connects.ended(connection, 'opened');
  }

  /** An attempt to connect has failed, or was given up. */
  unopened(connection: AppConnectionTraffic, isRefused: boolean): void {
    const sinceMicros = connection.connectingSince ?? 0;
    const hasFailed = isRefused || this.place.now() - sinceMicros > LATE_MICROS;
    if (hasFailed && !connection.isData) this.unheard(sinceMicros);
    const isNeeded = this.connects.ended(connection, hasFailed ? 'failed' : 'cancelled');
    // Where calls are seen, they show whether the application needed any other server.
    if (!isNeeded && !(hasFailed && connection.isData && !this.place.calls.areSeen)) return;
    this.isBroken = true;
    this.fails(sinceMicros, null, connection.server);
  }

  /** One of its clients begins or ceases to want a channel. That leaves no trace on the wire if it has no connection. */
  wants(channel: Bytes, isWanted: boolean): void {
    const { name, uses, now } = this.place;
    const count = (this.channels.get(channel) ?? 0) + (isWanted ? 1 : -1);
    if (count > 0) this.channels.set(channel, count);
    else this.channels.delete(channel);
    const left = isWanted ? undefined : uses.messages.left(name, channel, now());
    if (left !== undefined) this.waits.leave(left);
  }

  /** `isFinished`: its process has exited with status 0. */
  exited(isFinished: boolean): void {
    this.channels.clear();
    this.connects.exited();
    if (isFinished) return;
    this.isBroken = true;
    this.fails(this.place.now(), null, null);
  }

  /** A command of its client library has been answered. `isFound`: by a data node, and without an error. */
  greeted(name: string, isFound: boolean): void {
    // In a cluster any node answers, whoever has the slots that the application wants.
    if (name === 'cluster') this.isOfCluster = true;
    // Elsewhere a library that has found a data node again would serve the application, even if that wants nothing now.
    if (this.isBroken && isFound && !this.isOfCluster) this.recovers(this.place.now());
  }

  refused(sent: Sent, error: string): void {
    const {
      sentAt,
      isBlocking,
      connection: { server, proxy },
    } = sent;
    const isFailure = this.isFailure(error, proxy === null ? server : null);
    if (isFailure && !isBlocking) this.fails(sentAt, sent, server, error);
    if (isBlocking ? !ORDINARY_ERROR.test(error) : isFailure && UNAVAILABLE.test(error))
      this.works.failed(sent, isBlocking ? this.place.now() : sentAt, error);
  }

  /** Call it when a command is sent, and again with the last value of its reply. */
  awaitsReplicas({ name, argv, sentAt, connection: { server } }: Sent, counted?: unknown): void {
    if (name !== 'wait' && name !== 'waitaof') return;
    const { fromMs, toMs } = this.firstWaits.get(server) ?? { fromMs: sentAt / MICROS_PER_MS, toMs: null };
    const isEnough = typeof counted === 'number' && counted >= Number(argv.at(-2));
    this.firstWaits.set(server, { fromMs, toMs: toMs ?? (isEnough ? this.place.now() / MICROS_PER_MS : null) });
  }

  served(sent: Sent): void {
    const { now, gaps } = this.place;
    const { server, proxy } = sent.connection;
    this.isLastLate = this.noteIfLate(sent);
    this.recovers(sent.sentAt);
    this.lastServedAt = now();
    this.firstServedAt ??= now();
    if (TAKING.test(sent.name) && !sent.isBlocking) this.waits.took(sent.argv);
    this.lastServer = proxy ?? server;
    this.lastNode = server;
    if (sent.operation !== null && server !== null) this.writtenTo.add(server);
    for (const { fromMicros } of gaps?.served(server ?? '', now()) ?? []) this.late.push([fromMicros, now()]);
  }

  delivered(channel: Bytes, connection: AppConnectionTraffic): void {
    this.works.delivered(channel, connection);
    this.lastServedAt = this.place.now();
    this.firstServedAt ??= this.place.now();
  }

  /** No reply to this command will reach the application. */
  abandoned(sent: Sent, isBroken: boolean): void {
    const { connection, turnAt } = sent;
    const { now, gaps } = this.place;
    const sinceMicros = Math.min(turnAt, now());
    this.waits.end(sent, isBroken ? 'interrupted' : 'left');
    if (sent.isBlocking) return void this.noteIfLate(sent);
    if (!isBroken && now() - sinceMicros < UNDER_WAY_MICROS) return;
    connection.failedAt ??= sinceMicros;
    this.works.failed(sent, sinceMicros, null);
    this.fails(sinceMicros, sent, connection.server);
    gaps?.lost(connection.server ?? '', sinceMicros);
  }

  /** A sentinel has not replied in time. */
  unheard(sinceMicros: number): void {
    const sinceMs = sinceMicros / MICROS_PER_MS;
    if (sinceMs - (this.unheardMs.at(-1) ?? -Infinity) > LATE_MICROS / MICROS_PER_MS) this.unheardMs.push(sinceMs);
  }

  /** A connection to a data node broke: what the application wants from now on has to wait. */
  broke(connection: AppConnectionTraffic): void {
    const { server } = connection;
    connection.lostAt ??= this.place.now();
    connection.failedAt ??= this.place.now();
    this.place.gaps?.lost(server ?? '', this.place.now());
    this.isBroken = true;
    this.fails(this.place.now(), null, server);
  }

  /**
   * For a client whose refused attempts to connect cannot be seen: an outage begins when a server that it uses becomes
   * unreachable, even if it has no connection at that time.
   */
  lookAtServers(isReachable: (server: string) => boolean): void {
    const { gaps, now } = this.place;
    for (const server of gaps?.servers ?? []) if (!isReachable(server)) gaps?.lost(server, now());
    if (this.lastServer === null || isReachable(this.lastServer)) return;
    this.fails(now(), null, this.lastServer);
    this.lastServer = null;
  }

  /** `server`: the one that the application chose; null if a proxy did. */
  private isFailure(error: string, server: string | null): boolean {
    if (this.place.gaps === null) return !ORDINARY_ERROR.test(error);
    // A write to a replica that was never its primary is the client's own choice.
    return UNAVAILABLE.test(error) && (!error.startsWith('READONLY') || server === null || this.writtenTo.has(server));
  }

  /** The wait of a command ends now. A blocking one is due at its timeout. Returns whether it is late. */
  private noteIfLate(sent: Sent): boolean {
    const { name, argv, turnAt, isBlocking: blocks } = sent;
    const sinceMicros = turnAt + (blocks ? blockMicrosOf(name, argv) : 0);
    if (this.place.now() - sinceMicros <= LATE_MICROS) return false;
    this.failures.add(sinceMicros, sent, sent.connection.server);
    if (blocks) this.late.push([sinceMicros, this.place.now()]);
    else this.works.failed(sent, sinceMicros, null);
    if (!blocks && sinceMicros >= this.workedAt) this.outage.failed(sinceMicros);
    return true;
  }

  /** `sent` is null if the application lost a server without an attempt having failed. */
  private fails(sinceMicros: number, sent: Sent | null, server: string | null, error: string | null = null): void {
    if (sent !== null || !this.outage.isOpen) this.failures.add(sinceMicros, sent, server, error);
    this.lastFailedAt = this.place.now();
    this.outage.failed(sinceMicros);
  }

  private recovers(sinceMicros: number): void {
    this.isBroken = false;
    this.workedAt = this.place.now();
    this.outage.succeeded(sinceMicros, this.place.now());
  }
}

/**
 * Shuts a server down: waits until replicas have caught up, saves, exits.
 *
 *     running --request--> waiting for lagging replicas, writes paused --(all in step, or shutdown-timeout)--> saving --> gone
 *        ^                      |                                                                                |
 *        '------- abort --------+------------------------- the save failed --------------------------------------'
 *
 * Source: server.c of Redis 7.0 (prepareForShutdown, isReadyToShutdown, finishShutdown, abortShutdown).
 */
import type { Client } from '../commands/client.ts';
import { error } from '../protocol/reply.ts';
import type { PrimarySide } from '../replication/primarySide.ts';
import { linkStateWord } from '../replication/replicaLink.ts';
import type { Config } from './config/config.ts';
import type { BlockedClients } from './clients/blockedClients.ts';
import type { HeldHost } from './cluster/heldHost.ts';
import type { Pause } from './clients/pause.ts';
import type { Persistence } from './persistence/persistence.ts';
import type { ShutdownOptions } from './persistence/shutdownOptions.ts';
import type { ServerState } from './state/serverState.ts';
import { MS_PER_SECOND } from '../core/units.ts';

export interface ShutdownDependencies {
  readonly host: HeldHost;
  readonly config: Config;
  readonly state: ServerState;
  readonly pause: Pause;
  readonly blocked: BlockedClients;
  readonly primarySide: PrimarySide;
  readonly persistence: Persistence;
  /** Asks replicas to acknowledge their offsets immediately. On a replica, this is left to its primary. */
  requestReplicaAcks(): void;
  /** Returns the cluster's shutdown hooks, or null outside cluster mode. */
  cluster(): { readonly isVoter: boolean; handOver(): void; saveAtExit(): void } | null;
  /** Stops accepting connections. */
  closeListeners(): void;
}

const FAILED = error('ERR Errors trying to SHUTDOWN. Check logs.');

export class Shutdown {
  private readonly deps: ShutdownDependencies;
  private waiting: { readonly options: ShutdownOptions; readonly untilMs: number } | null = null;
  /**
   * The shutdown requested by a signal during DEBUG PAUSE-CRON. It waits, because Redis handles signals in its cron.
   */
  private scheduled: ShutdownOptions | null = null;
  /** Whether the process is blocked by the final save of its ballast (simulated bulk data). */
  isSaving = false;
  /** The clients that requested the shutdown. They are blocked, and get a reply only if it fails. */
  private readonly clients: Set<Client> = new Set();

  constructor(deps: ShutdownDependencies) {
    this.deps = deps;
  }

  signal(options: ShutdownOptions): void {
    if (this.deps.state.isCronPaused) this.scheduled = options;
    else this.request(options, null);
  }

  /** Starts a shutdown. `client` gets an error if it fails, and is null if a signal requested it. */
  request(options: ShutdownOptions, client: Client | null): void {
    const { host, config, pause, requestReplicaAcks } = this.deps;
    if (client !== null) this.clients.add(client);
    if (this.waiting !== null) {
      this.block(client);
      return;
    }
    host.log('warning', 'User requested shutdown...');
    const timeoutMs = config.version.behaviour.waitsAtShutdown ? config.number('shutdown-timeout') * MS_PER_SECOND : 0;
    if (options.isNow || timeoutMs === 0 || this.haveReplicasCaughtUp()) {
      this.finish(options);
      return;
    }
    if (!pause.isActive) requestReplicaAcks();
    pause.start('shutdown', 'write', Infinity);
    host.log('notice', 'Waiting for replicas before shutting down.');
    this.waiting = { options, untilMs: host.wallMs() + timeoutMs };
    this.block(client);
  }

  /** Aborts a pending shutdown. Returns false if there was none. */
  abort(): boolean {
    if (!this.isWaiting) return false;
    this.cancel();
    this.deps.host.log('notice', 'Shutdown manually aborted.');
    return true;
  }

  /** Whether a shutdown is waiting for replicas, or for the cron. */
  get isWaiting(): boolean {
    return this.waiting !== null || this.scheduled !== null;
  }

  /** Returns how much longer the shutdown may wait for replicas, or null if it is not waiting. */
  leftMs(): number | null {
    return this.waiting === null ? null : Math.max(0, this.waiting.untilMs - this.deps.host.wallMs());
  }

  cron(): void {
    const { scheduled, waiting } = this;
    this.scheduled = null;
    if (scheduled !== null) this.request(scheduled, null);
    if (waiting === null) return;
    if (this.deps.host.wallMs() >= waiting.untilMs || this.haveReplicasCaughtUp()) this.finish(waiting.options);
  }

  private block(client: Client | null): void {
    if (client !== null) this.deps.blocked.blockOnHost(client);
  }

  private finish(options: ShutdownOptions): void {
    const { host, persistence } = this.deps;
    if (this.deps.config.version.behaviour.waitsAtShutdown) this.reportReplicas();
    if (this.refusesAsVoter(options)) return this.fail();
    const saved = (): void => {
      this.isSaving = false;
      if (persistence.saveBeforeExit(options.save, options.isForced)) this.exit(options);
      else this.fail();
    };
    this.isSaving = true;
    host.holdFor(persistence.beginFinalSave(options.save), () => {}, saved);
  }

  private fail(): void {
    this.deps.host.log('warning', 'Errors trying to shut down the server. Check the logs for more information.');
    this.cancel();
  }

  private exit(options: ShutdownOptions): void {
    const { host, closeListeners } = this.deps;
    this.waiting = null;
    if (options.failsOver) this.deps.cluster()?.handOver();
    this.deps.cluster()?.saveAtExit();
    closeListeners();
    host.log('warning', 'Redis is now ready to exit, bye bye...');
    host.exit(0);
    // Keep the process held, so that requests deferred during a long save are never served.
    if (host.isHeld) host.hold();
  }

  private refusesAsVoter({ isSafe, isForced }: ShutdownOptions): boolean {
    if (!isSafe || this.deps.cluster()?.isVoter !== true) return false;
    this.deps.host.log(
      'warning',
      `This is a voting primary. Shutting down may cause the cluster to go down. ${isForced ? 'Exit anyway' : "Can't exit"}.`,
    );
    return !isForced;
  }

  private cancel(): void {
    this.waiting = null;
    this.scheduled = null;
    this.deps.pause.end('shutdown');
    for (const client of this.clients) {
      if (client.closed) continue;
      this.deps.state.countError(FAILED);
      client.reply(FAILED);
      this.deps.blocked.release(client);
    }
    this.clients.clear();
  }

  private haveReplicasCaughtUp(): boolean {
    const { primarySide, state } = this.deps;
    return primarySide.replicas().every((link) => link.ackOffset === state.history.offset);
  }

  private reportReplicas(): void {
    const { host, primarySide, state } = this.deps;
    const replicas = primarySide.replicas();
    if (replicas.length === 0) return;
    const lagging = replicas.filter((link) => link.ackOffset !== state.history.offset);
    for (const link of lagging) {
      const lag = link.state === 'online' ? Math.floor(host.wallMs() / MS_PER_SECOND) - link.ackUnixSeconds : 0;
      host.log(
        'warning',
        `Lagging replica ${primarySide.replicaName(link)} reported offset ` +
          `${state.history.offset - link.ackOffset} behind master, lag=${lag}, state=${linkStateWord(link)}.`,
      );
    }
    host.log(
      'notice',
      `${replicas.length - lagging.length} of ${replicas.length} replicas are in sync when shutting down.`,
    );
  }
}

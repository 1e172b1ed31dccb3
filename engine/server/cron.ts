/**
 * The periodic tasks of a data node. Most run `hz` times a second, and some once a second.
 * Source: server.c of Redis 7.0 (serverCron, replicationCron), for the order.
 */
import { ms, MS_PER_SECOND } from '../core/units.ts';
import type { ExpiringKeys } from './expiringKeys.ts';
import type { MachineFigures } from './observe/machineInfo.ts';
import type { ServerComponents } from './serverComponents.ts';

export class Cron {
  private readonly parts: ServerComponents;
  private readonly expiring: ExpiringKeys;
  /** Reads the metrics of the real machine, or null if the server does not run on one. */
  private readonly machine: (() => MachineFigures) | null;
  private loops = 0;

  constructor(parts: ServerComponents, expiring: ExpiringKeys, machine: (() => MachineFigures) | null) {
    this.parts = parts;
    this.expiring = expiring;
    this.machine = machine;
  }

  schedule(delayMs: number = Math.floor(MS_PER_SECOND / this.parts.config.number('hz'))): void {
    this.parts.host.setTimer(ms(delayMs), () => {
      if (!this.parts.state.isCronPaused && !this.parts.dispatch.suspension.isActive) this.run();
      this.schedule();
    });
  }

  private run(): void {
    const { host, config, state, dispatch } = this.parts;
    const isSecond = ++this.loops % config.number('hz') === 0;
    if (this.machine !== null) this.parts.throughput.take({ atMs: host.wallMs(), ...state.stats });
    this.expiring.cycle('slow');
    if (state.saver.reap()) this.parts.primarySide.childEnded();
    this.replicate(isSecond);
    this.parts.networking.cron(config.number('hz'));
    if (isSecond) this.parts.migrations.closeIdle();
    dispatch.redirectWaiting();
    this.parts.eviction.cron();
    this.parts.tracking.limit(config.number('tracking-table-max-keys'));
    this.parts.persistence.cron(isSecond);
    this.parts.ending.cron();
  }

  private replicate(isSecond: boolean): void {
    const { failover, primarySide, replicaSide } = this.parts;
    // While writes are paused for a failover, the stream must not grow, so no pings are sent.
    const isFailingOver = failover.state !== 'no-failover';
    if (!isFailingOver && !isSecond) return;
    replicaSide.cron();
    primarySide.cron(replicaSide.primary === null && !isFailingOver && !this.isHandingOver());
  }

  /**
   * Returns whether writes are paused for CLUSTER FAILOVER. Pings must then stop: the replica awaits the final offset.
   */
  private isHandingOver(): boolean {
    const { clusterMode, host, pause } = this.parts;
    return (clusterMode?.cluster.state.manualFailover ?? null) !== null && pause.scope(host.wallMs()) !== null;
  }
}

/** Tracks an application's attempts to connect to data nodes, since failed attempts show up in no command. */
import { MICROS_PER_MS } from '../../engine/core/units.ts';
import { LATE_MICROS } from '../world/client/commands/appCommands.ts';
import type { AppConnectionTraffic } from './appConnection.ts';
import type { AppTrafficContext } from './appTraffic.ts';
import { WorkRecord } from './workRecord.ts';

/** A series of failed connection attempts to one server. Times are in simulated microseconds. */
interface FailedAttempts {
  readonly sinceAt: number;
  readonly lastAt: number;
  /** The interval between the last two failed attempts, or 0 after the first. */
  readonly stepMicros: number;
}

export class ConnectAttempts {
  /**
   * The successes and failures of connection attempts. Only attempts to reach a primary can count as failures, because
   * a library may try replicas and former primaries in the background.
   */
  readonly work: WorkRecord = new WorkRecord('CONNECT');
  private readonly context: Pick<AppTrafficContext, 'now' | 'isPrimary'>;
  /** The connection attempts in progress. `name` is the server's name, or else its address. */
  private readonly pending: Map<AppConnectionTraffic, { readonly name: string; readonly isOfCluster: boolean }> =
    new Map();
  private readonly failing: Map<string, FailedAttempts> = new Map();

  constructor(context: Pick<AppTrafficContext, 'now' | 'isPrimary'>) {
    this.context = context;
  }

  /** A server that the application has been trying in vain to reach for over a second, or null if there is none. */
  get unreached(): { readonly server: string; readonly atMs: number } | null {
    const now = this.context.now();
    const waiting = [...this.pending].flatMap(([{ connectingSince }, { name, isOfCluster }]) =>
      isOfCluster && !this.context.isPrimary(name)
        ? []
        : [{ server: name, atMs: (connectingSince ?? now) / MICROS_PER_MS }],
    );
    const retrying = [...this.failing].flatMap(([server, { sinceAt, lastAt, stepMicros }]) =>
      stepMicros > 0 && now - lastAt <= 2 * stepMicros + LATE_MICROS ? [{ server, atMs: sinceAt / MICROS_PER_MS }] : [],
    );
    return [...retrying, ...waiting].find(({ atMs }) => now - atMs * MICROS_PER_MS > LATE_MICROS) ?? null;
  }

  began(connection: AppConnectionTraffic, address: string, isOfCluster: boolean): void {
    this.pending.set(connection, { name: connection.server ?? address, isOfCluster });
  }

  /** Records the end of a connection attempt. Returns whether the application failed to reach a primary. */
  ended(connection: AppConnectionTraffic, how: 'opened' | 'failed' | 'cancelled'): boolean {
    const { name = '', isOfCluster = false } = this.pending.get(connection) ?? {};
    if (!this.pending.delete(connection) || how === 'cancelled') return false;
    const now = this.context.now();
    const sinceAt = connection.connectingSince ?? now;
    const isNeeded = connection.server === null || this.context.isPrimary(name);
    if (isNeeded && (how === 'failed' || now - sinceAt > LATE_MICROS))
      this.work.failed(sinceAt / MICROS_PER_MS, now / MICROS_PER_MS);
    if (how === 'opened') this.work.successes.push(now / MICROS_PER_MS);
    const last = this.failing.get(name);
    if (how === 'opened' || (isOfCluster && !isNeeded)) this.failing.delete(name);
    else
      this.failing.set(name, {
        sinceAt: last?.sinceAt ?? sinceAt,
        lastAt: now,
        stepMicros: now - (last?.lastAt ?? now),
      });
    return isNeeded && how === 'failed';
  }

  exited(): void {
    this.pending.clear();
    this.failing.clear();
  }
}

/**
 * Ends the waits of real clients on the connections that the outage `silent` has left. Without a timeout of their own,
 * they would block their test for ever.
 */
import type { AppConnectionTraffic } from '../../../sim/applications/appConnection.ts';
import type { SentCommand } from '../../../sim/applications/appTraffic.ts';
import { patternFor } from '../../../sim/applications/traps/passage.ts';
import type { World } from '../../../sim/run/world.ts';
import { lengthText } from '../sweep/sweepText.ts';
import { isLive } from '../sweep/wire.ts';

/** Closes the real connection that stands behind a simulated one. */
export type HangUp = (connection: AppConnectionTraffic) => void;

const POLL_MS = 100;

export class HangWatch {
  /** Describes the first command that has waited too long, or is null. */
  sentence: string | null = null;
  private readonly world: World;
  private readonly timeoutMs: number;
  private readonly hangUp: HangUp;
  /** The real time at which each command or subscribed connection was first seen waiting. */
  private readonly since: WeakMap<object, number> = new WeakMap();
  private timer: NodeJS.Timeout | undefined;

  constructor(world: World, timeoutMs: number, hangUp: HangUp) {
    this.world = world;
    this.timeoutMs = timeoutMs;
    this.hangUp = hangUp;
  }

  /** Call it when `primary` has been replaced. */
  start(primary: string): void {
    const fromMicros = this.world.kernel.now;
    this.timer = setInterval(() => this.look(primary, fromMicros), POLL_MS);
  }

  stop(): void {
    clearInterval(this.timer);
  }

  /** Closes the connections on which a listener still waits for the replaced primary. */
  closeSilent(primary: string): void {
    for (const one of this.connections)
      if (this.isSilent(one, primary) && (one.subscriptions.size > 0 || one.pending()[0]?.isBlocking)) this.hangUp(one);
  }

  private get connections(): readonly AppConnectionTraffic[] {
    return this.world.applications.runs.flatMap(({ traffic }) => traffic.openConnections());
  }

  private isSilent(connection: AppConnectionTraffic, primary: string): boolean {
    return connection.server === primary && !isLive(this.world, connection);
  }

  private look(primary: string, fromMicros: number): void {
    for (const connection of this.connections) {
      const [pending, isSilent] = [connection.pending(), this.isSilent(connection, primary)];
      const [command] = pending;
      const isWaiting = command ? isSilent || !command.isBlocking : isSilent && connection.subscriptions.size > 0;
      if (!isWaiting || !this.isOverdue(command ?? connection)) continue;
      // A listener that was there before the tested code is a matter for the recovery check.
      if (command && (!command.isBlocking || command.sentAt > fromMicros))
        // MULTI would not tell one transaction from another.
        this.sentence ??= this.describe(pending.find(({ name }) => name !== 'multi') ?? command);
      this.hangUp(connection);
    }
  }

  private isOverdue(waiter: object): boolean {
    const sinceMs = this.since.get(waiter) ?? performance.now();
    this.since.set(waiter, sinceMs);
    return performance.now() - sinceMs >= this.timeoutMs;
  }

  private describe(command: SentCommand): string {
    const pattern = patternFor(this.world.applications.traps.subjectOf(command));
    return `The client waited ${lengthText(this.timeoutMs)} for a reply to ${pattern} on a silent connection`;
  }
}

/**
 * Times the tested code of a round on the real clock, and ends the outages `down` and `frozen` if it takes too long.
 *
 * Invariant: those outages end in bounded time, whatever the tested code does.
 */
import { waitLimitMs } from '../sweep/awayCalls.ts';
import type { RoundClock } from '../sweep/outageSteps.ts';
import { isAway } from '../sweep/outages.ts';
import { slownessText } from '../sweep/recoveryText.ts';
import type { Round } from '../sweep/round.ts';

export interface CallLimits {
  /** The user's own limit, which may be infinite. */
  readonly withinMs: number | undefined;
  /** How long the tested code has taken without a fault. */
  readonly usualMs: number;
  /** How long the outage lasts if the code may wait without limit. */
  readonly timeoutMs: number;
}

export class CallWatch {
  /** Says that the tested code was too slow, or is null. */
  sentence: string | null = null;
  /** How long the tested code has taken, once it has ended. */
  tookMs = 0;
  readonly #round: Round;
  readonly #clock: RoundClock;
  readonly #repair: (server: string) => void;
  #fromMs = 0;
  #timer: NodeJS.Timeout | null = null;

  constructor(round: Round, clock: RoundClock, repair: (server: string) => void) {
    this.#round = round;
    this.#clock = clock;
    this.#repair = repair;
  }

  /** Call it when the tested code begins. */
  start({ withinMs, usualMs, timeoutMs }: CallLimits): void {
    const { outage, whyVoid } = this.#round;
    this.#fromMs = this.#clock.nowMs();
    if (outage === null || !isAway(outage) || whyVoid !== null) return;
    const limitMs = waitLimitMs(withinMs, usualMs);
    const expire = (): void => {
      // A client that cannot connect sends no command. To name none makes both outages one failure.
      if (limitMs < Infinity) this.sentence = slownessText(withinMs, null);
      this.release();
    };
    this.#timer = setTimeout(expire, limitMs < Infinity ? limitMs : timeoutMs);
  }

  /** Call it when the tested code has ended. The round then ends the outage. */
  end(): void {
    this.tookMs = this.#clock.nowMs() - this.#fromMs;
    this.stop();
  }

  /** Brings the servers back if they are still away. It skips no time, since the tested code may be running. */
  release(): void {
    if (this.#timer === null) return;
    this.stop();
    const { stepIndexes, world } = this.#round;
    for (const index of stepIndexes) this.#repair(world.plan.report(index).entry.target ?? '');
  }

  stop(): void {
    if (this.#timer !== null) clearTimeout(this.#timer);
    this.#timer = null;
  }
}

/** The clock of one round of a service, or of its start. */
import type { LiveDeployment } from '../live/liveDeployment.ts';
import { REAL_RECONNECT_MS_MAX } from '../live/realTimeFaults.ts';
import type { RoundClock } from '../sweep/outageSteps.ts';

const POLL_MS = 10;

export class RealClock implements RoundClock {
  readonly reconnectMsMax: RoundClock['reconnectMsMax'] & object = {
    atCommand: REAL_RECONNECT_MS_MAX,
    outage: REAL_RECONNECT_MS_MAX,
  };
  /** Whether the servers' clocks are now ahead of the service's. */
  hasSkipped = false;
  /** It aborts at `stop`. */
  readonly signal: AbortSignal;
  readonly #live: LiveDeployment;
  readonly #stopping = new AbortController();
  readonly #timers = new Set<NodeJS.Timeout>();
  #feltMs: number;

  /** The first `feltMs` of waiting for the servers pass in real time, so that the service feels them. */
  constructor(live: LiveDeployment, feltMs: number) {
    this.#live = live;
    this.#feltMs = feltMs;
    this.signal = this.#stopping.signal;
  }

  readonly nowMs = (): number => performance.now();

  /** After `stop`, it never resolves. That ends whatever the round was doing. */
  readonly sleep = (ms: number): Promise<void> =>
    new Promise((resolve) => {
      if (this.signal.aborted) return;
      const timer = setTimeout(() => {
        this.#timers.delete(timer);
        this.act(resolve);
      }, ms);
      this.#timers.add(timer);
    });

  readonly skip = async (ms: number): Promise<void> => {
    const feltMs = Math.min(ms, this.#feltMs);
    this.#feltMs -= feltMs;
    // A poll for the reply to a single command is not worth a skewed clock.
    if (ms - feltMs <= 1) return this.sleep(ms);
    await this.sleep(feltMs);
    this.hasSkipped = true;
    await this.#live.skip(Math.ceil(ms - feltMs));
    await this.sleep(0);
  };

  readonly act = (change: () => void): void => {
    if (!this.signal.aborted) this.#live.act(change);
  };

  /** Resolves to whether the condition was met within the time. */
  async until(isMet: () => boolean | Promise<boolean>, limitMs: number): Promise<boolean> {
    const endMs = this.nowMs() + limitMs;
    while (!(await isMet())) {
      if (this.nowMs() >= endMs) return false;
      await this.sleep(POLL_MS);
    }
    return true;
  }

  stop(): void {
    this.#stopping.abort();
    for (const timer of this.#timers) clearTimeout(timer);
  }
}

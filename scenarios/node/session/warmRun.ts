/** Starts an interactive run that is ready for clients, and whose clocks show the real time. */
import { MICROS_PER_MS, MICROS_PER_SECOND, MS_PER_SECOND } from '../../../engine/core/units.ts';
import { type InteractiveOptions, InteractiveRun, type ResolvedScenario, expandScenario } from '../../../sim/index.ts';
import { WARM_UP_MS } from '../../../sim/run/live/interactiveRun.ts';

/** The time that clients get to connect before the first step of a scenario's plan. */
const LEAD_MS = 5000;

/**
 * Returns the simulated time by which the fast-forwarded start-up must end, so that clients can connect before the
 * first plan step. Infinite if no step has a fixed time.
 */
export const warmUpLimitMs = (scenario: ResolvedScenario, seed: number): number => {
  const times = expandScenario(scenario, seed).plan.map(({ when }) =>
    'atMs' in when ? when.atMs : 'atMicros' in when ? when.atMicros / MICROS_PER_MS : Infinity,
  );
  const firstMs = Math.min(...times);
  return Math.max(firstMs / 2, firstMs - LEAD_MS);
};

export interface WarmRun {
  readonly run: InteractiveRun;
  /** The simulated time at which the servers' wall clocks equal the current real time. */
  readonly atMicros: number;
}

/**
 * Runs the deployment's start-up at full speed. The servers' clocks start in the past, so that they show the real time
 * when the start-up is complete. Throws `ScenarioError` if the deployment cannot be set up.
 */
export const warmRun = (scenario: ResolvedScenario, seed: number, options: InteractiveOptions): WarmRun => {
  const limitMs = warmUpLimitMs(scenario, seed);
  const attempt = (readyMs: number): WarmRun => {
    // Subtract one more second, because the simulation adds a random fraction of a second to the start time.
    const startUnixSeconds = Math.floor((Date.now() - readyMs) / MS_PER_SECOND) - 1;
    const run = new InteractiveRun({ ...scenario, startUnixSeconds }, seed, options);
    run.warmUp(limitMs);
    return { run, atMicros: Date.now() * MICROS_PER_MS - run.world.kernel.startMicros };
  };
  const first = attempt(Math.min(limitMs, WARM_UP_MS));
  const isAhead = first.run.nowMicros > first.atMicros + MICROS_PER_SECOND / 2;
  const { run, atMicros } = isAhead ? attempt(first.run.nowMicros / MICROS_PER_MS) : first;
  return { run, atMicros: Math.max(run.nowMicros, atMicros) };
};

/**
 * Waits for slow simulated work on a large dataset, with the periodic callbacks in which a real server would show that
 * it is alive.
 */
import { MS_PER_SECOND, type Ms, ms } from './units.ts';

/** Calls `progress` every second, and `done` after `totalMs`. If `totalMs` is 0, calls `done` synchronously. */
export const waitFor = (
  host: { setTimer(delayMs: Ms, callback: () => void): unknown },
  totalMs: number,
  progress: () => void,
  done: () => void,
): void => {
  if (totalMs <= 0) return done();
  const stepMs = Math.min(totalMs, MS_PER_SECOND);
  host.setTimer(ms(stepMs), () => {
    progress();
    waitFor(host, totalMs - stepMs, progress, done);
  });
};

/** Waiting for long work on ballast, during which a real server would show signs of life. */
import { MS_PER_SECOND, type Ms, ms } from './units.ts';

/** Calls `progress` every second, and `done` after `totalMs`; immediately if that is 0. */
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

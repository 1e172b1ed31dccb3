/** Makes the runs of one thread take turns, because each sets hooks of Node.js and may restore a test runner's state. */
import timers from 'node:timers/promises';

/** Kept from the start, since a test may enable fake timers. */
const { setImmediate: nextIteration } = timers;

/** Settles when the run that is last in line has ended. */
let lastRun: Promise<unknown> = Promise.resolve();

/** Calls `run` when all earlier runs have ended. */
export const takeTurn = <Result>(run: () => Promise<Result>): Promise<Result> => {
  const result = lastRun.then(run);
  // Let a test whose last run this is make its own assertions first.
  lastRun = result.catch(() => {}).then(() => nextIteration());
  return result;
};

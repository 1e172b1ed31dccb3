/**
 * Slows a process down that reconnects without a pause, as ioredis does for the subscriber of a cluster. Its code takes
 * no simulated time, so two minutes of refused connections would take many minutes of real time.
 */
import { MICROS_PER_MS, MICROS_PER_SECOND } from '../../../../engine/core/units.ts';
import type { ScriptProcess } from '../scriptProcess.ts';

/** After this many immediate attempts within a second, each further failure is reported late. */
const ATTEMPTS_MAX = 200;
const DELAY_MICROS = 100 * MICROS_PER_MS;

interface Attempts {
  failedAt: number;
  /** The number of immediate attempts since `countedFrom`. */
  count: number;
  countedFrom: number;
}

const attempts = new WeakMap<ScriptProcess, Attempts>();

/** Notes an attempt to connect. Returns a function that takes the call which reports its failure. */
export const noteAttempt = (process: ScriptProcess): ((report: () => void) => void) => {
  const { run } = process.loop;
  const own = attempts.get(process) ?? { failedAt: -Infinity, count: 0, countedFrom: 0 };
  attempts.set(process, own);
  const isImmediate = run.nowMicros - own.failedAt <= MICROS_PER_MS;
  if (run.nowMicros - own.countedFrom > MICROS_PER_SECOND) [own.count, own.countedFrom] = [0, run.nowMicros];
  const isLooping = isImmediate && ++own.count > ATTEMPTS_MAX;
  if (isLooping) own.countedFrom = run.nowMicros;
  return (report) => {
    const fail = (): void => {
      own.failedAt = run.nowMicros;
      report();
    };
    if (isLooping) process.post(fail, DELAY_MICROS);
    else fail();
  };
};

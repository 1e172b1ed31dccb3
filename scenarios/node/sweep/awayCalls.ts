/** Calls a function while the servers are down or frozen, and notices a caller that waits too long. */
import type { CallAnswer, LaterCalls, RepeatedFunction } from './laterCalls.ts';
import { NO_LATER_WORK } from './laterWork.ts';

/** It allows two timeouts of 5 s in a row, which is the default of many clients. */
export const WITHIN_MS = 12_000;
/** By then, a client's pauses between its attempts to connect have reached their full length. */
const LATE_MS = 70_000;
/** As many failures in a row open a circuit breaker, and the next call meets it open. They end long before the late call. */
const SERIES = { calls: 20, ms: 30_000 } as const;
const WAITED_MS = 50;
const POLL_MS = 10;

/** Returns the longest that a caller may wait. `withinMs` is the user's own limit. */
export const waitLimitMs = (withinMs: number | undefined, usualMs: number): number =>
  withinMs ?? WITHIN_MS + 2 * usualMs;

export interface WaitRules {
  readonly limitMs: number;
  /** The length of the outage, which has just begun. */
  readonly forMs: number;
  /** Whether a series of calls follows the first. */
  readonly hasSeries: boolean;
  /** Returns how much of the time since then the test itself has chosen to wait. */
  readonly excusedMs: (sinceMs: number) => number;
  /** Called while the first call that is too slow still waits, with the number of calls before it. */
  readonly onSlow: (count: number) => void;
}

/** Returns the answers to the calls at the start of the outage, and to those late in it. One that outlasts it hangs. */
export const callWhileAway = async (
  calls: LaterCalls,
  repeated: RepeatedFunction,
  { limitMs, forMs, hasSeries, excusedMs, onSlow }: WaitRules,
): Promise<readonly CallAnswer[]> => {
  const { clock } = calls.steps;
  const [startMs, answers] = [clock.nowMs(), [] as CallAnswer[]];
  const leftMs = (): number => startMs + forMs - clock.nowMs();
  let isSlow = false;
  const watch = async (count: number, fromMs: number): Promise<void> => {
    const restMs = (): number => limitMs - (clock.nowMs() - fromMs - excusedMs(fromMs));
    while (answers.length === count && restMs() >= 0) await clock.sleep(restMs() + 2 * POLL_MS);
    if (answers.length > count) return;
    isSlow = true;
    onSlow(count);
  };
  const call = async (): Promise<CallAnswer | null> => {
    if (isSlow || leftMs() <= 0) return null;
    if (limitMs < Infinity) void watch(answers.length, clock.nowMs());
    const answer = await calls.call({ ...repeated, later: NO_LATER_WORK }, leftMs());
    answers.push(answer);
    return answer;
  };
  await call();
  for (let left = hasSeries ? SERIES.calls : 0; left > 0 && clock.nowMs() < startMs + SERIES.ms; left--) await call();
  if (!isSlow) await clock.sleep(Math.max(0, startMs + LATE_MS - clock.nowMs()));
  // A call that has waited for the client's next attempt was lucky. One that follows it waits for the whole pause.
  if (((await call())?.tookMs ?? 0) > WAITED_MS + 2 * repeated.tookMs) await call();
  return answers;
};

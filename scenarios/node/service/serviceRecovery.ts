/** The recovery check of a sweep, with the request of a service as its function, and with times for the real clock. */
import type { LaterCalls } from '../sweep/laterCalls.ts';
import { NO_LATER_WORK } from '../sweep/laterWork.ts';
import { RecoveryCheck } from '../sweep/recoveryCheck.ts';
import { Activity } from './activity.ts';
import type { RealClock } from './realClock.ts';
import { setUpOnce } from './serviceStart.ts';
import type { Testbed } from './testbed.ts';
import { FOLLOWING_MS } from './usualRequest.ts';

/** The time between the starts of the attempts, as shares of the whole. */
const GAP_SHARES: readonly number[] = [0.01, 0.02, 0.04, 0.08, 0.15, 0.2, 0.25, 0.24, 0.01];
/** The check stops waiting for a request much earlier. One that is left running may still free its connection. */
const ABANDON_MS = 120_000;

/** `follow` waits for the commands that follow a request. */
export const recoveryCheckOf = (
  testbed: Testbed,
  clock: RealClock,
  calls: LaterCalls,
  usualMs: number,
  follow: (activity: Activity, hasSucceeded: boolean) => Promise<unknown>,
): RecoveryCheck => {
  const { request, setsUpEachRound, recoverMs } = testbed.options;
  const work = async (): Promise<void> => {
    const refusal = setsUpEachRound ? await setUpOnce(testbed, clock) : null;
    if (refusal !== null) throw new Error(`${refusal.status} of the set-up`);
    const activity = new Activity(testbed.world);
    clock.signal.addEventListener('abort', () => activity.stop());
    const answer = await testbed.call(request, clock, ABANDON_MS);
    await follow(activity, answer.got === 'result');
    activity.stop();
    if (answer.got !== 'result') throw new Error(answer.status);
  };
  const gapsMs = GAP_SHARES.map((share) => share * recoverMs);
  return new RecoveryCheck(calls, [{ index: 0, post: (call) => call(), work, later: NO_LATER_WORK, tookMs: usualMs }], {
    gapsMs,
    callMsMin: Math.max(...gapsMs, FOLLOWING_MS),
    // A command that comes in three rounds in a row by chance then also comes in one period.
    periodMs: 2 * (usualMs + FOLLOWING_MS),
    pauseMs: 0,
  });
};

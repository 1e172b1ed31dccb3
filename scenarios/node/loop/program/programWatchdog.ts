/**
 * Puts the turns of an event loop under the watchdog, from the start of its first program.
 *
 * A program shares Node's queues of ticks and microtasks, which Node would run only after the turn has returned. They
 * are run within the turn instead, so that the watchdog can stop them too. Many turns can then share one slice of the
 * watchdog, which costs more than most turns do.
 */
import { AsyncResource } from 'node:async_hooks';
import { samplerOfThread } from '../../runtime/watchdog/sampler.ts';
import { Watchdog, type WatchedProcess } from '../../runtime/watchdog/watchdog.ts';
import { locatedFrames } from '../../errors/callSites.ts';
import { currentProcess, runOutsideScript } from '../context.ts';
import { withText } from '../../errors/errorText.ts';
import type { EventLoop } from '../eventLoop.ts';
import { runQueues } from '../../internals/process.ts';
import type { DrivenRun } from '../../../../sim/run/live/drivenRun.ts';

/** The most steps of the script between two iterations of Node's event loop. */
const STEPS_MAX = 500;

/** Returns the watchdog, which has yet to be told the limits of each program. `advice` ends its errors. */
export const watchTurns = (loop: EventLoop<DrivenRun>, advice: string | null): Watchdog => {
  const watchdog = new Watchdog();
  runOutsideScript(samplerOfThread);
  const running: WatchedProcess = {
    get name(): string | null {
      return currentProcess()?.simulated.name ?? null;
    },
    frames: () => locatedFrames(currentProcess()?.program?.Error ?? Error, true),
  };
  const run = (step: () => void, canGoOn: () => boolean): void => {
    const work = (shouldPause: (() => boolean) | null): true => {
      for (let count = 0; count < STEPS_MAX; count++) {
        if (count > 0 && (shouldPause?.() === true || !canGoOn())) break;
        // The watchdog then reads the real clock after this step.
        watchdog.setRunning(running);
        step();
        runQueues();
      }
      return true;
    };
    // Code that is stopped cannot leave its asynchronous context.
    new AsyncResource('WatchedTurn').runInAsyncScope(() => watchdog.run(work, () => loop.run.nowMicros));
  };
  loop.supervise((step, canGoOn, abandon) => {
    try {
      run(step, canGoOn);
    } catch (error) {
      // What is still queued may not end either.
      abandon();
      try {
        run(
          () => {},
          () => false,
        );
      } catch {
        // The first error is the one to report.
      }
      throw advice === null ? error : withText(error, advice);
    }
  });
  return watchdog;
};

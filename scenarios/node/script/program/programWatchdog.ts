/**
 * Puts the turns of a script under the watchdog of `--app`, from the start of its first program.
 *
 * A program shares Node's queues of ticks and microtasks, which Node would run only after the turn has returned. They
 * are run within the turn instead, so that the watchdog can stop them too. Many turns can then share one slice of the
 * watchdog, which costs more than most turns do.
 */
import { AsyncResource } from 'node:async_hooks';
import { withLongStacks } from '../../runtime/longStacks.ts';
import { samplerOfThread } from '../../runtime/watchdog/sampler.ts';
import { Watchdog, type WatchedProcess } from '../../runtime/watchdog/watchdog.ts';
import { framesOf } from '../callSites.ts';
import { currentProcess, runOutsideScript } from '../context.ts';
import { withText } from '../errorText.ts';
import type { EventLoop } from '../eventLoop.ts';
import { runQueues } from '../../internals/process.ts';

/** The most steps of the script between two iterations of Node's event loop. */
const STEPS_MAX = 500;

/** Matches a frame that has a file, other than one of Node.js. */
const FRAME_WITH_FILE = /^(?!.*[( ]node:).*[\\/].*:\d+:\d+\)?$/;

/** Returns the stack of the running code, without the frames of the sampler that has interrupted it. */
const interruptedFrames = (): readonly string[] => {
  const Own = currentProcess()?.program?.Error ?? Error;
  const frames = withLongStacks(Own, () => framesOf(new Own()));
  const sampler = frames.findIndex((frame) => /^\s+at <anonymous>:/.test(frame));
  return frames.slice(sampler + 1).filter((frame) => FRAME_WITH_FILE.test(frame));
};

/** Returns the watchdog, which has yet to be told the limits of each program. */
export const watchTurns = (loop: EventLoop): Watchdog => {
  const watchdog = new Watchdog();
  runOutsideScript(samplerOfThread);
  const running: WatchedProcess = {
    get name(): string | null {
      return currentProcess()?.simulated.name ?? null;
    },
    frames: interruptedFrames,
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
  loop.supervise = (step, canGoOn) => {
    try {
      run(step, canGoOn);
    } catch (error) {
      // What is still queued may not end either.
      loop.isAbandoned = true;
      try {
        run(
          () => {},
          () => false,
        );
      } catch {
        // The first error is the one to report.
      }
      throw withText(error, `To repeat it, set FAULTLINE_SEED=${loop.run.world.kernel.seed}.`);
    }
  };
  return watchdog;
};

/** Runs the applications of a scenario's run as programs, on the event loop that also runs the bodies of tests. */
import { ScenarioError } from '../../../engine/core/errors.ts';
import { said } from '../../../engine/core/said.ts';
import type { ScenarioRun } from '../../../sim/run/live/scenarioRun.ts';
import { currentProcess, runOutsideScript } from '../loop/context.ts';
import { EventLoop, type Turns } from '../loop/eventLoop.ts';
import { interceptNode } from '../loop/intercept/interceptNode.ts';
import { watchRealWork } from '../loop/intercept/realWork.ts';
import { hasFakeTimers } from '../loop/intercept/timers.ts';
import { watchTurns } from '../loop/program/programWatchdog.ts';
import { takeTurn } from '../loop/turns.ts';
import { AppInstance } from './appInstance.ts';
import type { NodeApp } from './appWorkload.ts';
import { watchLoadedSecrets } from './loadedSecrets.ts';
import type { LoopHooks, ScriptFailure } from '../loop/loopHooks.ts';

/**
 * Gives the errors that Node.js makes for an application the stacks of its own errors. What it prints is part of the
 * run, and Faultline's frames would differ between threads and installations. Returns a function that ends this.
 */
const shareStackFormat = (): (() => void) => {
  const original = Error.prepareStackTrace;
  Error.prepareStackTrace = (error, sites): unknown => {
    const Own = currentProcess()?.program?.Error;
    if (Own === undefined) return original(error, sites);
    return `${String(original(error, []))}${String(Own.prepareStackTrace(new Own(), sites)).replace(/^.*/, '')}`;
  };
  return () => void (Error.prepareStackTrace = original);
};

function* endlessTurns(turns: Turns): Generator<void, void> {
  for (;;) {
    yield turns.any();
    yield turns.watch();
  }
}

/** Resolves when the run `isOver`. Rejects with `ApplicationError` if an application cannot run in the simulation. */
export const runApps = async (run: ScenarioRun): Promise<void> => {
  if (currentProcess() !== undefined)
    throw new ScenarioError(said`app() cannot run inside the body of simulate(); use sim.start there`);
  if (hasFakeTimers())
    throw new ScenarioError(said`app() cannot run while fake timers are active; restore the real timers first`);
  await takeTurn(async () => {
    interceptNode(true);
    const failures: ScriptFailure[] = [];
    const loop = new EventLoop(run, {
      failed: (failure) => void (failures.length === 0 && loop.state !== 'ended' && failures.push(failure)),
      isRunning: (): boolean => failures.length === 0 && loop.state !== 'ended',
      isCancelled: () => run.isOver || failures.length > 0,
      variableSet: (name, value) => noteVariable(name, value),
    });
    const watchdog = watchTurns(loop, null);
    const noteVariable: LoopHooks['variableSet'] = watchLoadedSecrets(loop);
    for (const { app, client } of run.world.applications.live) {
      watchdog.add((app as NodeApp).spec);
      new AppInstance(loop, app as NodeApp, client).awaitStart();
    }
    loop.atEnd(shareStackFormat());
    await runOutsideScript(() => watchRealWork(() => loop.complete(endlessTurns)));
    for (const { error } of failures) throw error;
  });
};

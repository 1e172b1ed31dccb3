/** Tells a script, which is the code of a simulated process, from all other code, across promises and callbacks. */
import { AsyncLocalStorage } from 'node:async_hooks';
import type { ScriptProcess } from './scriptProcess.ts';

/** Holds null for code that a script has deliberately run outside itself, and nothing for code that knows no script. */
const storage = new AsyncLocalStorage<ScriptProcess | null>();

let lastProcess: WeakRef<ScriptProcess> | undefined;

/** Returns the simulated process whose code is running, or undefined outside a script. */
export const currentProcess = (): ScriptProcess | undefined => storage.getStore() ?? undefined;

/** Whether the running code is a script's, or work that Faultline does for it outside the simulation. */
export const isScriptCode = (): boolean => storage.getStore() !== undefined;

/**
 * Returns the simulated process that has woken the running code, which is not its own. An example is a loop from outside
 * the script that awaited a job. Nothing else can run during a turn of the process's event loop.
 */
export const wakingProcess = (): ScriptProcess | undefined => {
  const process = storage.getStore() === undefined ? lastProcess?.deref() : undefined;
  return process?.loop.state === 'inTurn' ? process : undefined;
};

/** Runs `call`, and all asynchronous work that it starts, as code of the simulated `process`. */
export const runInScript = <Result>(process: ScriptProcess, call: () => Result): Result => {
  if (lastProcess?.deref() !== process) lastProcess = new WeakRef(process);
  return storage.run(process, call);
};

/** Makes the callback that Node.js is about to call code of the simulated `process`. Call it from an async hook. */
export const resumeInScript = (process: ScriptProcess): void => storage.enterWith(process);

/** Runs `call` with the real clock and network. */
export const runOutsideScript = <Result>(call: () => Result): Result => storage.run(null, call);

const clientCode = new AsyncLocalStorage<object>();

/** Runs a Redis client's `connect`, so that the timers with which it reconnects can be told from the test's own. */
export const runAsClient = <Result>(client: object, call: () => Result): Result => clientCode.run(client, call);

/** Returns the Redis client whose `connect` has led to the running code. */
export const currentClient = (): object | undefined => clientCode.getStore();

export const isClientCode = (): boolean => currentClient() !== undefined;

const background = new AsyncLocalStorage<true>();

/** Runs `call`, and the work that it starts, so that its timers do not keep its process alive. */
export const runInBackground = <Result>(call: () => Result): Result => background.run(true, call);

export const isInBackground = (): boolean => background.getStore() === true;

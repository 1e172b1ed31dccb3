/**
 * Distinguishes the code of a `simulate()` test body from all other code in the process, across promises and callbacks.
 */
import { AsyncLocalStorage } from 'node:async_hooks';
import type { ScriptProcess } from './scriptProcess.ts';

const storage = new AsyncLocalStorage<ScriptProcess | undefined>();

/** Returns the simulated process whose code is running, or undefined outside a `simulate()` test body. */
export const currentProcess = (): ScriptProcess | undefined => storage.getStore();

/** Runs `call`, and all asynchronous work that it starts, as code of the simulated `process`. */
export const runInScript = <Result>(process: ScriptProcess, call: () => Result): Result => storage.run(process, call);

/** Makes the callback that Node.js is about to call code of the simulated `process`. Call it from an async hook. */
export const resumeInScript = (process: ScriptProcess): void => storage.enterWith(process);

/** Runs `call` with the real clock and network. */
export const runOutsideScript = <Result>(call: () => Result): Result => storage.run(undefined, call);

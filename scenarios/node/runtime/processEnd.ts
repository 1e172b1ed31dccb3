/** The rules by which a Node.js process ends. */
import type { EventEmitter } from 'node:events';
import { SIGNAL_STATUS_BASE, signalNumber } from './processFacts.ts';

/** The origin of an uncaught error, as Node passes it to `uncaughtException` listeners. */
export type UncaughtErrorOrigin = 'uncaughtException' | 'unhandledRejection';

/** Thrown by `process.exit`, so that the code after the call does not run. */
export class Exited extends Error {}

/** The exit status of a process that has no listener for this signal. */
export const signalStatus = (name: string): number => SIGNAL_STATUS_BASE + signalNumber(name);

/** Returns a function that hands an uncaught error to the listeners of `process`, or null if it has none. */
export const uncaughtListeners = (
  process: EventEmitter,
  error: unknown,
  origin: UncaughtErrorOrigin,
  promise: unknown,
): (() => void) | null => {
  const event = [origin, 'uncaughtException'].find((name) => process.listenerCount(name) > 0);
  if (event === undefined) return null;
  return () => void process.emit(event, error, event === 'unhandledRejection' ? promise : origin);
};

/**
 * `--inspect`: lets a debugger attach to this process, and breaks on the application's first line. Simulated time does
 * not advance while the debugger is paused.
 */
import inspector from 'node:inspector';
import { ConfigError } from '../../../engine/core/errors.ts';
import { said } from '../../../engine/core/said.ts';
import type { AppSpec } from '../../node/runtime/spec.ts';

/** Waits until a debugger has attached. Node.js prints the inspector's address to stderr. */
export const waitForDebugger = (): void => {
  if (inspector.url() === undefined) inspector.open(undefined, undefined, true);
  else inspector.waitForDebugger();
  if (inspector.url() === undefined)
    throw new ConfigError(
      said`--inspect: the port is already in use; set NODE_OPTIONS=--inspect-port=0 to use any free port`,
    );
};

export const withBreakOnStart = (apps: readonly AppSpec[]): readonly AppSpec[] => {
  if (apps.length === 0) throw new ConfigError('--inspect: requires --app');
  return apps.map((app) => ({ ...app, stopsAtFirstLine: true }));
};

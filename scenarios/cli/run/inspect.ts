/**
 * `--inspect`: a debugger attaches to this process, and the application stops at its first line. Virtual time stands
 * still with it.
 */
import inspector from 'node:inspector';
import { ConfigError } from '../../../engine/core/errors.ts';
import { said } from '../../../engine/core/said.ts';
import type { AppSpec } from '../../node/app/appSpec.ts';

/** Waits until a debugger has attached. Node itself says where, on standard error. */
export const waitForDebugger = (): void => {
  if (inspector.url() === undefined) inspector.open(undefined, undefined, true);
  else inspector.waitForDebugger();
  if (inspector.url() === undefined)
    throw new ConfigError(
      said`--inspect: the port is already in use; set NODE_OPTIONS=--inspect-port=0 to use any free port`,
    );
};

export const stopping = (apps: readonly AppSpec[]): readonly AppSpec[] => {
  if (apps.length === 0) throw new ConfigError('--inspect: requires --app');
  return apps.map((app) => ({ ...app, stopsAtFirstLine: true }));
};

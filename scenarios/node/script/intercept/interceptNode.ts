/**
 * Replaces the Node.js functions that must be simulated for a script. They are never restored, because a client can
 * outlive its run.
 */
import { syncBuiltinESMExports } from 'node:module';
import { interceptNetwork } from './network.ts';
import { interceptSystem } from './system.ts';
import { hasFakeTimers, interceptTime } from './time.ts';
import { interceptResolver } from './resolver.ts';

/**
 * Installs the replacements. Call it before each script, because test runners restore the originals when fake timers
 * end.
 */
export const interceptNode = (): void => {
  if (hasFakeTimers()) return;
  interceptTime();
  interceptNetwork();
  interceptResolver();
  interceptSystem();
  syncBuiltinESMExports();
};

/** Replaces the functions of Node.js that a script must find simulated. They are never restored: a client can outlive its run. */
import { syncBuiltinESMExports } from 'node:module';
import { interceptNetwork } from './network.ts';
import { interceptSystem } from './system.ts';
import { hasFakeTimers, interceptTime } from './time.ts';
import { interceptResolver } from './resolver.ts';

/** Call it again before each script, because test runners put originals back when their fake timers end. */
export const interceptNode = (): void => {
  if (hasFakeTimers()) return;
  interceptTime();
  interceptNetwork();
  interceptResolver();
  interceptSystem();
  syncBuiltinESMExports();
};

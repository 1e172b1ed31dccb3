/**
 * Replaces the Node.js functions that must be simulated in a script, that is, in a `simulate()` test body. The
 * originals are never restored, because a Redis client can outlive the run that created it.
 */
import { syncBuiltinESMExports } from 'node:module';
import { interceptRequire } from '../modules/nodeModules.ts';
import { interceptRegistries } from '../program/registries.ts';
import { watchRunner } from '../testRunner/runners.ts';
import { interceptBoundContexts } from './boundContexts.ts';
import { guardClients, guardLoadedClients } from './clients.ts';
import { interceptClocks } from './clocks.ts';
import { interceptNetwork } from './network.ts';
import { guardRealConnections } from './realConnections.ts';
import { installing, isStillInstalled } from './replace.ts';
import { interceptSystem } from './system.ts';
import { interceptThreads } from './threads.ts';
import { hasFakeTimers, interceptTimers } from './timers.ts';
import { interceptResolver } from './resolver.ts';

/**
 * Installs the replacements. Call it before each script, because test runners restore the originals when fake timers
 * end. For a further run of the same script (`isRerun`), they are installed again only if one has been changed.
 */
export const interceptNode = (isRerun: boolean = false): void => {
  if (hasFakeTimers()) return;
  if (isRerun && isStillInstalled()) return guardLoadedClients();
  installing(() => {
    interceptTimers();
    interceptBoundContexts();
    interceptClocks();
    interceptNetwork();
    guardRealConnections();
    guardClients();
    interceptResolver();
    interceptSystem();
    interceptRequire();
    interceptThreads();
    interceptRegistries();
    watchRunner();
  });
  syncBuiltinESMExports();
};

/**
 * Replaces the Node.js functions that must be simulated in a script. The originals are never restored, because a Redis
 * client can outlive the run that created it.
 */
import { syncBuiltinESMExports } from 'node:module';
import { interceptRegistries } from './registries.ts';
import { interceptBoundContexts } from './boundContexts.ts';
import { guardClients, guardLoadedClients } from './clients.ts';
import { interceptClocks } from './clocks.ts';
import { interceptNetwork } from './network.ts';
import { guardRealConnections } from './realConnections.ts';
import { installing, intercept, isStillInstalled } from '../replace.ts';
import { interceptSystem } from './system.ts';
import { interceptThreads } from './threads.ts';
import { hasFakeTimers, interceptTimers } from './timers.ts';
import { interceptResolver } from './resolver.ts';
import { realProcess } from '../../internals/process.ts';

const additions = new Set<() => void>();

/** Makes all later installations call `install` too. */
export const addInterceptor = (install: () => void): void => void additions.add(install);

const interceptRequire = (): void =>
  // This is the real `node:module`, since a test runner may give its tests a substitute.
  intercept(realProcess.getBuiltinModule('node:module').prototype, 'require', (process, call) => {
    const { hooks, waits } = process.loop;
    return hooks.thread ? hooks.thread.require(process, call) : waits.inRequire(() => call.real(...call.args));
  });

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
    for (const install of additions) install();
  });
  syncBuiltinESMExports();
};

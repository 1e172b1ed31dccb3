/** Puts back the environment variables that a run has set. */
import { callSites, isInLoader } from '../../errors/callSites.ts';
import { isScriptCode } from '../../loop/context.ts';
import { watchEnvironment } from '../../loop/watchEnvironment.ts';
import { ownerOfSite } from './owners.ts';

const FRAMES_MAX = 30;

/** Whether the top level of a package is running, such as that of `dotenv/config`. It will not run again. */
const isPackageLoading = (): boolean => {
  const sites = callSites(isPackageLoading, FRAMES_MAX);
  const loader = sites.findIndex(isInLoader);
  return loader >= 0 && sites.slice(0, loader).every((site) => ownerOfSite(site).kind !== 'user');
};

/** Returns a function that restores `process.env`, except for what other code, such as a concurrent test, has assigned. */
export const saveEnvironment = (): (() => void) => {
  const variables = process.env;
  const saved = new Map(Object.entries(variables));
  const stop = watchEnvironment(
    (name, value) => void (isScriptCode() && !isPackageLoading() ? undefined : saved.set(name, value)),
  );
  return () => {
    stop();
    process.env = variables;
    for (const name of new Set([...saved.keys(), ...Object.keys(variables)])) {
      const value = saved.get(name);
      if (value === undefined) Reflect.deleteProperty(variables, name);
      else if (value !== variables[name]) variables[name] = value;
    }
  };
};

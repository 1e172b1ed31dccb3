/** Turns an application into workloads of a run: one for each instance, each on its own machine. */
import type { WorkloadFactory } from '../../../sim/run/customCode.ts';
import { Destinations } from '../runtime/destinations.ts';
import { Watchdog } from '../runtime/watchdog/watchdog.ts';
import { AppDisk } from '../runtime/disk/appDisk.ts';
import { CompiledModules } from '../runtime/modules/compiledModules.ts';
import { AppProcess } from './appProcess.ts';
import { secretsOf } from '../runtime/appSecrets.ts';
import { type AppSpec, instanceNames } from '../runtime/appSpec.ts';
import { serviceEnv } from '../runtime/serviceEnv.ts';
import { SourceMaps, modulesOf } from '../runtime/sourceMaps.ts';

/** Returns a workload for each instance. Pass `compiled` to reuse modules compiled for the same files. */
export const appWorkloads = (
  spec: AppSpec,
  compiled: CompiledModules = new CompiledModules(spec.stopsAtFirstLine === true ? spec.file : null),
): readonly WorkloadFactory[] => {
  const sources = new SourceMaps(modulesOf([spec]));
  const secrets = secretsOf(spec);
  return instanceNames(spec).map((name): WorkloadFactory => ({ scenario }) => {
    const env = spec.service === undefined ? { ...serviceEnv(scenario.topology), ...spec.env } : spec.env;
    const life = { spec: { ...spec, env }, name, compiled, sources, disk: new AppDisk() };
    let watchdog = new Watchdog();
    return {
      name,
      zone: spec.zone,
      restart: spec.restart,
      secrets,
      ...(spec.progress && { progress: spec.progress }),
      guard: (other) => {
        if (other instanceof Watchdog) watchdog = other;
        return watchdog.add(spec);
      },
      start: (host) =>
        new AppProcess(host, { ...life, watchdog, destinations: new Destinations(spec, scenario.topology) }).start(),
    };
  });
};

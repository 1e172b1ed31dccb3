/** An application as workloads of a run: one for each instance, on a machine of its own. */
import type { WorkloadFactory } from '../../../../sim/run/own.ts';
import { CompiledModules } from './appModules.ts';
import { AppProcess } from './appProcess.ts';
import { secretsOf } from './appSecrets.ts';
import { type AppSpec, instanceNames } from '../appSpec.ts';
import { serviceEnv } from '../serviceEnv.ts';
import { Sources, modulesOf } from './sources.ts';

/** `compiled`: what was compiled for the same files with other settings. */
export const appWorkloads = (
  spec: AppSpec,
  compiled: CompiledModules = new CompiledModules(spec.stopsAtFirstLine === true ? spec.file : null),
): readonly WorkloadFactory[] => {
  const sources = new Sources(modulesOf([spec]));
  const secrets = secretsOf(spec);
  return instanceNames(spec).map((name): WorkloadFactory => ({ scenario }) => {
    const env = spec.service === undefined ? { ...serviceEnv(scenario.topology), ...spec.env } : spec.env;
    return {
      name,
      zone: spec.zone,
      restart: spec.restart,
      secrets,
      start: (host) => new AppProcess(host, { spec: { ...spec, env }, name, compiled, sources }).start(),
    };
  });
};

/** Turns an application into workloads of a run: one for each instance, each on its own machine. */
import type { AppWorkload } from '../../../sim/applications/appHost.ts';
import type { WorkloadFactory } from '../../../sim/run/customCode.ts';
import { secretsOf } from '../runtime/secrets.ts';
import { type AppSpec, instanceNames } from '../runtime/spec.ts';
import { CompiledModules } from '../runtime/modules/compiledModules.ts';
import { SourceMaps, modulesOf } from '../runtime/sourceMaps.ts';
import type { ProgramCode } from '../loop/program/programCode.ts';

/** A workload that `runApps` can start. */
export interface NodeApp extends AppWorkload {
  readonly spec: AppSpec;
  readonly code: ProgramCode;
}

/** Returns a workload for each instance. Pass `compiled` to reuse modules compiled for the same files. */
export const appWorkloads = (
  spec: AppSpec,
  compiled: CompiledModules = new CompiledModules(spec.stopsAtFirstLine === true ? spec.file : null),
): readonly WorkloadFactory[] => {
  const { zone, restart, progress, mocks } = spec;
  const code = { entry: spec, mocks, compiled, sources: new SourceMaps(modulesOf([spec])) };
  const secrets = secretsOf(spec);
  return instanceNames(spec).map((name) => (): NodeApp => ({
    name,
    zone,
    restart,
    secrets,
    ...(progress && { progress }),
    spec,
    code,
  }));
};

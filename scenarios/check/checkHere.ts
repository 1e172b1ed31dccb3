/**
 * `checkDeployment` with a default runner. It is apart so that the web UI, which runs on workers, does not load the
 * simulator twice.
 */
import type { DeploymentFile } from '../../sim/importers/deployment/importDeployment.ts';
import { runCheckCell } from './cellRun.ts';
import {
  type CheckDeploymentOptions,
  type CheckRunner,
  type DeploymentCheck,
  checkDeployment as check,
} from './checkDeployment.ts';

const runHere: CheckRunner = (jobs, _phase, done) => {
  for (const [index, { scenario, seed }] of jobs.entries()) done(index, runCheckCell(scenario, seed));
  return Promise.resolve();
};

/**
 * Does what `faultline check` does, on the calling thread unless a `runner` is given. Rejects for files or options that
 * cannot be used, never for a deployment that fails: see `ok` and `required` of the result.
 */
export const checkDeployment = (
  files: readonly DeploymentFile[],
  options: CheckDeploymentOptions = {},
): Promise<DeploymentCheck> => check(files, { ...options, runner: options.runner ?? runHere });

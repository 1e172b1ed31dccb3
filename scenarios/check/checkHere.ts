/**
 * `checkDeployment` with a default runner. It is a separate module so that the web UI, which runs on workers, does not
 * load the simulator twice.
 */
import type { DeploymentFile } from '../../sim/inputs/importers/deployment/importDeployment.ts';
import type { FieldDescriptions } from '../../sim/base/schema/field.ts';
import { ANYTHING, FREE_TEXT, listOf } from '../../sim/base/schema/stored.ts';
import { DEPLOYMENT_OPTIONS, DEPLOYMENT_TEXT, checkDeploymentArguments } from './deploymentOptions.ts';
import { runFaultCase } from './caseRun.ts';
import { type CheckDeploymentOptions, type DeploymentCheck, checkDeployment as check } from './checkDeployment.ts';
import type { CheckRunner } from './runs.ts';

const OPTIONS: FieldDescriptions<CheckDeploymentOptions> = {
  ...DEPLOYMENT_OPTIONS,
  apps: listOf(ANYTHING),
  services: listOf(FREE_TEXT),
};

const runOnThisThread: CheckRunner = (jobs, _phase, done) => {
  for (const [index, { scenario, seed, endsEarly, sendsAll }] of jobs.entries())
    done(index, runFaultCase(scenario, seed, {}, endsEarly, !sendsAll));
  return Promise.resolve();
};

/**
 * Checks a deployment, like `faultline check`. Runs on the calling thread unless a `runner` is given.
 *
 * Rejects if the files or options are invalid. A deployment that fails the check does not cause a rejection: see `ok`
 * and `required` in the result.
 */
export const checkDeployment = async (
  files: readonly DeploymentFile[],
  options: CheckDeploymentOptions = {},
): Promise<DeploymentCheck> => {
  checkDeploymentArguments(files, DEPLOYMENT_TEXT, options, OPTIONS);
  return check(files, { ...options, runner: options.runner ?? runOnThisThread });
};

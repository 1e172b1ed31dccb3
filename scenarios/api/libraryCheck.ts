/** `checkDeployment` for Node.js: it reads files by their paths, and runs on worker threads. */
import { availableParallelism } from 'node:os';
import { said } from '../../engine/core/said.ts';
import type { DeploymentFile, Measurement } from '../../sim/index.ts';
import { type FieldDescriptions, orNull } from '../../sim/base/schema/field.ts';
import { listOf } from '../../sim/base/schema/stored.ts';
import { integer, predicateField } from '../authoring/checkOptions.ts';
import { DEPLOYMENT_OPTIONS, checkDeploymentArguments, isDeploymentText } from '../check/deploymentOptions.ts';
import {
  type CheckDeploymentOptions,
  type DeploymentCheck,
  checkDeployment as check,
} from '../check/checkDeployment.ts';
import type { CheckJob, CheckRunner } from '../check/runs.ts';
import { readTextFile, readerBeside } from '../node/io/files.ts';
import { CheckRuns } from '../node/runner/checkRuns.ts';
import { type ResultOrigin, withOrigin } from '../node/replay/resultOrigin.ts';
import { BINARY_OPTIONS, type BinaryOptions, type LoadedCode, loadCode } from './customCode.ts';
import { SAVE_DIRECTORY_DEFAULT, commandFor } from './librarySave.ts';
import { type FilePath, isPath, pathOf } from '../node/io/paths.ts';

/** Options for `checkDeployment` on Node.js. */
export interface NodeCheckOptions
  extends Omit<CheckDeploymentOptions, 'apps' | 'services' | 'place' | 'info'>, BinaryOptions {
  /**
   * Saved output of `redis-cli INFO`, from which the dataset size is taken. Each item is a path or `{ file, text }`.
   */
  readonly info?: readonly (FilePath | DeploymentFile)[];
  /** A placement file, which assigns processes to machines and zones: its path, or its name and text. */
  readonly place?: FilePath | NonNullable<CheckDeploymentOptions['place']>;
  /** Number of worker threads. Default: the number of cores. */
  readonly workers?: number;
  /** Stop after this many ms and report what was not run. Default: no limit. */
  readonly budgetMs?: number;
}

const FILE = predicateField(said`a path or ${'{ file, text }'}`, (value) => isPath(value) || isDeploymentText(value));

const OPTIONS: FieldDescriptions<NodeCheckOptions> = {
  ...DEPLOYMENT_OPTIONS,
  ...BINARY_OPTIONS,
  place: FILE,
  info: listOf(FILE),
  workers: integer(1),
  budgetMs: orNull(integer(0)),
};

/**
 * Checks a deployment, like `faultline check`. Each file is a path relative to the current working directory, or a file
 * name with its text.
 *
 * Rejects if the files or options are invalid. A deployment that fails the check does not cause a rejection: see `ok`
 * and `required` in the result, or pass it to a matcher.
 */
export const checkDeployment = async (
  files: FilePath | readonly (FilePath | DeploymentFile)[],
  options: NodeCheckOptions = {},
): Promise<DeploymentCheck> => {
  const all = [files].flat();
  checkDeploymentArguments(all, FILE, options, OPTIONS);
  const {
    workers = availableParallelism(),
    budgetMs = null,
    place,
    info = [],
    binary = [],
    binaryModules = [],
    ...others
  } = options;
  const code = await loadCode({ binary, binaryModules });
  const texts = all.map(withText);
  const placed = place === undefined ? {} : { place: withText(place) };
  const runs = new CheckRuns({ workers, budgetMs, own: code.modules });
  const { runner, origin } = trackOrigins(others.runner ?? runs.runner, code);
  const result = await check(texts, {
    read: readerBeside('.'),
    ...others,
    ...placed,
    info: info.map(withText),
    runner,
  }).finally(() => runs.close());
  return withOrigin(result, { ...origin, accepted: others.accept ?? [] });
};

const withText = (file: FilePath | DeploymentFile): DeploymentFile =>
  isPath(file) ? { file: pathOf(file), text: readTextFile(pathOf(file)) } : file;

/**
 * Wraps a runner to record which run produced each measurement. A fault's worst loss and worst downtime may come from
 * different seeds.
 */
const trackOrigins = (
  inner: CheckRunner,
  code: LoadedCode,
): { readonly runner: CheckRunner; readonly origin: ResultOrigin } => {
  const jobsByMeasurement = new WeakMap<Measurement<unknown>, CheckJob>();
  return {
    runner: (jobs, phase, done) =>
      inner(jobs, phase, (index, result) => {
        for (const measurement of [result.outcome.data, result.outcome.downtime])
          jobsByMeasurement.set(measurement, jobs[index] as CheckJob);
        done(index, result);
      }),
    origin: {
      seedOf: (measurement) => jobsByMeasurement.get(measurement)?.seed,
      reproduce: (seed, measurement) => {
        const job = measurement === undefined ? undefined : jobsByMeasurement.get(measurement);
        if (job === undefined) return [];
        return [
          `reproduce: ${commandFor({ scenario: job.scenario, builtIn: null, code, saveTo: SAVE_DIRECTORY_DEFAULT }, seed)}`,
        ];
      },
    },
  };
};

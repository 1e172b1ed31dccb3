/**
 * The plugin `shardSweeps`, and the global setup through which it provides its settings to the workers. Unlike the hook
 * `configureVitest`, that also reaches projects with a configuration file of their own. The workers do the rest, in
 * `scenarios/node/script/division`.
 */
import { mkdirSync } from 'node:fs';
import { createRequire } from 'node:module';
import { availableParallelism } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { inspect } from 'node:util';

const VITEST_MIN = 5;
const PART_MS_MIN = 5000;

const checkVersion = () => {
  const { version } = createRequire(import.meta.url)('vitest/package.json');
  if (Number.parseInt(version) < VITEST_MIN)
    throw new Error(`shardSweeps: needs Vitest ${VITEST_MIN} or later, not ${version}. Use FAULTLINE_SHARD instead`);
};

// Outside a worker, only the plugin is of use, and Vitest 3 would fail with an error of its own before it is called.
if (!('VITEST_WORKER_ID' in process.env)) checkVersion();

const checkInteger = (name, value, min) => {
  if (!Number.isSafeInteger(value) || value < min)
    throw new TypeError(`shardSweeps: ${name}: must be an integer of at least ${min}, not ${inspect(value)}`);
};

export const shardSweeps = ({ processes = availableParallelism(), partMsMin = PART_MS_MIN, ...others } = {}) => {
  checkVersion();
  const [unknown] = Object.keys(others);
  if (unknown !== undefined)
    throw new TypeError(`shardSweeps: unknown option '${unknown}'; the options are processes and partMsMin`);
  checkInteger('processes', processes, 1);
  checkInteger('partMsMin', partMsMin, 0);
  const test = () => ({
    globalSetup: [fileURLToPath(import.meta.url)],
    provide: { 'faultline:options': { processes, partMsMin } },
  });
  return { name: 'faultline:shard-sweeps', config: () => ({ test: test() }) };
};

/** Returns the options with which another process gets the same configuration, or null if there are none. */
const optionsOf = ({ config, vite }) => {
  const { configFile } = vite.config;
  if (Object.keys(config.viteOverrides ?? {}).length > 0) return null;
  try {
    const own = { ...config.cliOptions, reporter: undefined, reporters: undefined };
    return structuredClone({ ...own, root: config.root, config: configFile ?? false });
  } catch {
    return null;
  }
};

const obstacleOf = ({ coverage, inspector }, options) => {
  if (coverage.enabled) return 'coverage would miss the runs of other processes';
  if (inspector.enabled) return 'the debugger would miss the runs of other processes';
  return options === null ? 'a program has given Vitest options that another process cannot get' : null;
};

export const setup = (project) => {
  const { vitest } = project;
  const [options, folder] = [optionsOf(vitest), join(vitest.getRootProject().tmpDir, 'faultline')];
  mkdirSync(folder, { recursive: true });
  project.provide('faultline:settings', {
    ...project.getProvidedContext()['faultline:options'],
    obstacle: obstacleOf(vitest.config, options),
    folder,
    program: fileURLToPath(new URL('vitestPart.mjs', import.meta.url)),
    cwd: process.cwd(),
    options,
  });
};

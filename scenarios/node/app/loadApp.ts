/** Loads an application for the command or a test. */
import { existsSync, statSync } from 'node:fs';
import { basename, extname, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { ScenarioError } from '../../../engine/core/errors.ts';
import { type Said, said } from '../../../engine/core/said.ts';
import { checkedPatterns } from '../../../sim/applications/progress.ts';
import type { AppSpec } from '../runtime/spec.ts';
import { isDebugged } from '../runtime/modules/scriptNames.ts';
import { bundleProgram } from '../runtime/modules/bundleProgram.ts';

/** How an application runs in the simulation. */
export interface AppOptions {
  /** The application name. Default: the file name without its extension. */
  readonly name?: string;
  /** Number of instances. Default: 1. */
  readonly instances?: number;
  /** Environment variables. They override those that locate Redis, such as `REDIS_SENTINELS`. */
  readonly env?: Readonly<Record<string, string>>;
  /** The zone to run in. Default: `zone-a`. */
  readonly zone?: string;
  /** The restart policy. Default: `always`, as is usual for application containers. */
  readonly restart?: AppSpec['restart'];
  /**
   * The commands whose successes measure the application's downtime: a command and a key pattern, such as `SET
   * order:*`, or a list of them. Default: only commands that were seen to fail or wait count as downtime.
   */
  readonly progress?: string | readonly string[];
  /** A module that provides mocks for what the simulation does not support. */
  readonly mocks?: URL | string;
  /** The names of native add-ons to allow. They can change real data, and no fault reaches them. */
  readonly addOns?: readonly string[];
  /**
   * The CPU time for which the application may run without yielding, in milliseconds. 0 turns the watchdog off.
   * Default: 10,000.
   */
  readonly watchdogMs?: number;
  /**
   * The limit on memory growth, in megabytes. Default: half of Node's heap limit for a whole run, and 512 for a single
   * callback.
   */
  readonly watchdogMemoryMb?: number;
}

const INSTANCES_MAX = 100;
/** The largest allowed `watchdogMs`: one day. */
export const WATCHDOG_MS_MAX = 86_400_000;
/** The largest allowed `watchdogMemoryMb`: one terabyte. */
export const WATCHDOG_MB_MAX = 1_048_576;

/**
 * Validates the options and bundles the application and its mocks. Rejects with a `ScenarioError` that names the file.
 */
export const loadApp = async (path: string, options: AppOptions = {}): Promise<AppSpec> => {
  const file = resolve(path);
  const {
    name = basename(file, extname(file)),
    instances = 1,
    env = {},
    zone = 'zone-a',
    restart = 'always',
    addOns = [],
  } = options;
  checkFile(path, said`specify the application's entry module`);
  if (!Number.isInteger(instances) || instances < 1 || instances > INSTANCES_MAX) {
    throw new ScenarioError(
      said`${path}: the number of instances must be from 1 to ${INSTANCES_MAX}, got ${instances}`,
    );
  }
  const progress = checkedPatterns([options.progress ?? []].flat(), 'progress');
  const spec = {
    file,
    name,
    instances,
    env,
    zone,
    restart,
    ...(progress.length > 0 && { progress }),
    ...(addOns.length > 0 && { addOns }),
    ...limitsOf(path, options),
  };
  const mocks = options.mocks instanceof URL ? fileURLToPath(options.mocks) : options.mocks;
  if (mocks !== undefined) checkFile(mocks, said`specify the module that exports the mocks`);
  return { ...spec, ...(await bundleProgram(path, mocks)) };
};

const limitsOf = (path: string, { watchdogMs, watchdogMemoryMb }: AppOptions): Partial<AppSpec> => {
  const checked = (name: keyof AppOptions, value: number | undefined, min: number, max: number): Partial<AppSpec> => {
    if (value === undefined) return {};
    if (Number.isInteger(value) && value >= min && value <= max) return { [name]: value };
    throw new ScenarioError(said`${path}: ${name} must be an integer from ${min} to ${max}, got ${String(value)}`);
  };
  return {
    ...checked('watchdogMs', watchdogMs, 0, WATCHDOG_MS_MAX),
    ...checked('watchdogMemoryMb', watchdogMemoryMb, 1, WATCHDOG_MB_MAX),
    ...(isDebugged() ? { isDebugged: true } : {}),
  };
};

const checkFile = (path: string, wanted: Said): void => {
  if (!existsSync(path)) throw new ScenarioError(said`${path}: file not found`);
  if (!statSync(path).isFile()) throw new ScenarioError(said`${path}: not a file; ${wanted}`);
};

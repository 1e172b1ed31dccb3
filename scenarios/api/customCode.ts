/** Loads a test's custom invariants, workloads and applications, which may be functions or files. */
import { fileURLToPath } from 'node:url';
import { said } from '../../engine/core/said.ts';
import type { CheckFactory, WorkloadFactory } from '../../sim/index.ts';
import { NO_ENGINE_BUGS } from '../../sim/world/machine/serverProgram.ts';
import type { Field, FieldDescriptions } from '../../sim/base/schema/field.ts';
import { FREE_TEXT, listOf } from '../../sim/base/schema/stored.ts';
import { oneOfNames, predicateField } from '../authoring/checkOptions.ts';
import { loadApp } from '../node/app/loadApp.ts';
import { type LoadedCustomModules, loadCustomModules } from '../node/runner/loadCustomModules.ts';
import { type CustomModules, NO_CUSTOM_MODULES } from '../node/replay/customModules.ts';
import { App } from './app.ts';
import { type FilePath, isPath, urlOf } from '../node/io/paths.ts';
import { realServers } from '../node/binary/realServers.ts';
import { testedBinaries } from '../node/binary/selfTest.ts';

/**
 * Options that run real server binaries in place of Faultline's built-in server, on Linux. See docs/guides/binaries.md.
 */
export interface BinaryOptions {
  /** A Redis or Valkey server, or several as `--binary` takes them: `PATH`, `NAME=PATH` or `VERSION=PATH`. */
  readonly binary?: string | readonly string[];
  /** The paths of modules that the real data nodes load. */
  readonly binaryModules?: readonly string[];
}

/** Custom code that runs in the simulation. Paths are relative to the current working directory. */
export interface CustomCode extends BinaryOptions {
  /** Applications from `app()`, and custom workloads: functions, or modules that export `workload`. */
  readonly workloads?: readonly (App | WorkloadFactory | FilePath)[];
  /** Custom invariants: functions, or modules that export `check`. */
  readonly checks?: readonly (CheckFactory | FilePath)[];
  /** Names of bugs to inject into the engine, to test whether your custom invariants detect them. */
  readonly bugs?: readonly string[];
}

export const isFunction = <Part>(part: Part): part is Extract<Part, (...given: never) => unknown> =>
  typeof part === 'function';

export const CODE: Field = predicateField(
  said`a function or the path of a module`,
  (part) => isFunction(part) || isPath(part),
);

export const BINARY_OPTIONS: FieldDescriptions<BinaryOptions> = {
  binary: predicateField(said`a path or a list of paths`, (value) =>
    [value].flat().every((one) => typeof one === 'string'),
  ),
  binaryModules: listOf(FREE_TEXT),
};

/** Resolves the real server binaries that the options name. Throws `ConfigError` if a binary cannot be used. */
const binariesIn = ({ binary = [], binaryModules = [] }: BinaryOptions): Pick<CustomModules, 'binaries'> =>
  [binary, binaryModules].flat().length === 0 ? {} : { binaries: testedBinaries([binary].flat(), binaryModules) };

export const CUSTOM_CODE: FieldDescriptions<CustomCode> = {
  ...BINARY_OPTIONS,
  workloads: listOf(
    predicateField(
      said`the result of app(), a function or the path of a module`,
      (part) => part instanceof App || isFunction(part) || isPath(part),
    ),
  ),
  checks: listOf(CODE),
  bugs: listOf(oneOfNames(said`bug`, Object.keys(NO_ENGINE_BUGS))),
};

/** Custom code that is ready to run. */
export interface LoadedCode {
  /** The custom code options as the test passed them. */
  readonly given: CustomCode;
  /** The custom code that is in files, which worker threads and replay commands can load too. */
  readonly modules: CustomModules;
  /** All custom code, both files and functions, loaded in this thread. */
  readonly parts: LoadedCustomModules['parts'];
}

/** Returns the file URLs of the items that are module paths. */
export const moduleUrlsOf = (parts: readonly unknown[]): readonly string[] =>
  parts.filter(isPath).map((part) => urlOf(part).href);

/** Loads a test's custom code. Rejects with `ScenarioError` if a file cannot be used. */
export const loadCode = async (given: CustomCode): Promise<LoadedCode> => {
  const { checks = [], workloads = [] } = given;
  const apps = await Promise.all(
    workloads.filter((part) => part instanceof App).map(({ file, options }) => loadApp(fileURLToPath(file), options)),
  );
  const modules = {
    checks: moduleUrlsOf(checks),
    workloads: moduleUrlsOf(workloads),
    property: null,
    apps,
    ...binariesIn(given),
  };
  const { parts: loaded } = await loadCustomModules(modules);
  const parts = {
    ...loaded,
    checks: [...loaded.checks, ...checks.filter(isFunction)],
    workloads: [...loaded.workloads, ...workloads.filter(isFunction)],
  };
  return { given, modules, parts };
};

/**
 * A synchronous `loadCode` for custom code that consists only of functions. Returns null if there are files to load.
 */
export const inlineCode = (given: CustomCode): LoadedCode | null => {
  const { checks = [], workloads = [] } = given;
  if (!checks.every(isFunction) || !workloads.every(isFunction)) return null;
  const modules = { ...NO_CUSTOM_MODULES, ...binariesIn(given) };
  const real = modules.binaries === undefined ? {} : { realServers: realServers(modules.binaries) };
  return { given, modules, parts: { checks, workloads, ...real } };
};

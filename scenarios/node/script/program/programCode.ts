/** Loads the code of a program of `sim.start`. It is compiled once for the whole test process. */
import { realpathSync, statSync } from 'node:fs';
import { ScenarioError } from '../../../../engine/core/errors.ts';
import type { AppModule } from '../../runtime/appSpec.ts';
import { loadApp } from '../../app/loadApp.ts';
import { CompiledModules } from '../../runtime/modules/compiledModules.ts';
import { needsCompiling } from '../../runtime/modules/moduleKind.ts';
import { SourceMaps, modulesOf } from '../../runtime/sourceMaps.ts';
import { type FilePath, pathOf } from '../../io/paths.ts';
import { realProcess } from '../../internals/process.ts';

export interface ProgramCode {
  readonly entry: AppModule;
  readonly mocks: AppModule | undefined;
  readonly compiled: CompiledModules;
  readonly sources: SourceMaps;
}

const loaded = new Map<string, Promise<ProgramCode>>();

const fileOf = (given: FilePath): string => {
  const path = pathOf(given);
  if (statSync(path, { throwIfNoEntry: false })?.isFile() === true) return realpathSync(path);
  throw new ScenarioError(`sim.start: there is no file ${path}; give a URL, or a path from ${process.cwd()}`);
};

const bundle = async (file: string, mocks: string | undefined): Promise<AppModule & { standIns?: AppModule }> => {
  const { env } = realProcess;
  const isUnset = env['NODE_ENV'] === undefined;
  try {
    return await loadApp(file, mocks === undefined ? {} : { standIns: mocks });
  } finally {
    // Vite sets it.
    if (isUnset) delete env['NODE_ENV'];
  }
};

/** JavaScript is not bundled, so that each module keeps its own path. */
const load = async (file: string, mocks: string | undefined): Promise<ProgramCode> => {
  const entry = [file, mocks ?? file].some(needsCompiling)
    ? await bundle(file, mocks)
    : { file, bundle: null, ...(mocks !== undefined && { standIns: { file: mocks, bundle: null } }) };
  return { entry, mocks: entry.standIns, compiled: new CompiledModules(), sources: new SourceMaps(modulesOf([entry])) };
};

export const codeOf = async (file: FilePath, mocks: FilePath | undefined): Promise<ProgramCode> => {
  const files = [fileOf(file), mocks === undefined ? undefined : fileOf(mocks)] as const;
  const key = files.join('\0');
  return loaded.get(key) ?? (loaded.set(key, load(...files)).get(key) as Promise<ProgramCode>);
};

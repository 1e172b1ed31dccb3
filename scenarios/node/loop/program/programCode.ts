/** Loads the code of a program of `sim.start`. It is compiled again only when one of its files has changed. */
import { realpathSync, statSync } from 'node:fs';
import { ScenarioError } from '../../../../engine/core/errors.ts';
import type { AppModule } from '../../runtime/spec.ts';
import { CompiledModules } from '../../runtime/modules/compiledModules.ts';
import { needsCompiling } from '../../runtime/modules/moduleKind.ts';
import { SourceMaps, modulesOf } from '../../runtime/sourceMaps.ts';
import { type FilePath, pathOf } from '../../io/paths.ts';
import { SourceFiles } from './sourceFiles.ts';
import { bundleProgram } from '../../runtime/modules/bundleProgram.ts';

export interface ProgramCode {
  readonly entry: AppModule;
  readonly mocks: AppModule | undefined;
  readonly compiled: CompiledModules;
  readonly sources: SourceMaps;
}

const loaded = new Map<string, { readonly code: Promise<ProgramCode>; readonly sourceFiles: SourceFiles }>();

const fileOf = (given: FilePath): string => {
  const path = pathOf(given);
  if (statSync(path, { throwIfNoEntry: false })?.isFile() === true) return realpathSync(path);
  throw new ScenarioError(`sim.start: there is no file ${path}; give a URL, or a path from ${process.cwd()}`);
};

/** JavaScript is not bundled, so that each module keeps its own path. */
const load = async (file: string, mocks: string | undefined, sourceFiles: SourceFiles): Promise<ProgramCode> => {
  const entry = [file, mocks ?? file].some(needsCompiling)
    ? await bundleProgram(file, mocks, sourceFiles.add)
    : { file, bundle: null, ...(mocks !== undefined && { mocks: { file: mocks, bundle: null } }) };
  const compiled = new CompiledModules(null, sourceFiles.add);
  return { entry, mocks: entry.mocks, compiled, sources: new SourceMaps(modulesOf([entry])) };
};

export const codeOf = async (file: FilePath, mocks: FilePath | undefined): Promise<ProgramCode> => {
  const files = [fileOf(file), mocks === undefined ? undefined : fileOf(mocks)] as const;
  const key = files.join('\0');
  const known = loaded.get(key);
  if (known?.sourceFiles.hasChanged() === false) return known.code;
  const sourceFiles = new SourceFiles();
  const code = load(...files, sourceFiles);
  loaded.set(key, { code, sourceFiles });
  return code;
};

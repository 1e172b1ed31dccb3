/** Gives runs their own modules in the loaders of Node.js. Source: `lib/internal/modules` of Node.js 26. */
import { ScenarioError } from '../../../../engine/core/errors.ts';
import { loadedModules, realProcess, setLoadedModules } from '../../internals/process.ts';
import { shownPath } from '../../io/files.ts';
import { type InterceptedCall, intercept } from '../../loop/replace.ts';
import { closureOf } from '../../internals/inspector.ts';
import { type CommonModule, RequireCache } from './requires.ts';
import { RunCache, fileOf, importingProcess, isUserFile, loadForPackage, noteKept } from './runModules.ts';
import type { ScriptProcess } from '../../loop/scriptProcess.ts';

/** The real `node:module`, since a test runner may give its tests a substitute. */
const Module = realProcess.getBuiltinModule('node:module');

/** V8's status of a module that has been evaluated. */
const EVALUATED = 4;
/** The type of a module that is imported without attributes. */
const JAVASCRIPT = 'javascript';

interface Job {
  readonly url: string;
  readonly type?: string;
  readonly module: { getStatus(): number; getNamespace(): object };
}

interface EsLoader {
  readonly loadCache?: object;
  readonly getOrCreateModuleJob?: unknown;
}

const required = new RequireCache();
const imported = new RunCache<string, Job>();
/** The packages that a run has linked before they were evaluated, each with its importer. */
const unevaluated = new Map<Job, string>();

const keyOf = ([url, type = JAVASCRIPT]: readonly unknown[]): string => `${String(type)} ${String(url)}`;

const noteEvaluated = (): void => {
  for (const [job, importer] of unevaluated) {
    if (job.module.getStatus() < EVALUATED) continue;
    unevaluated.delete(job);
    if (job.module.getStatus() === EVALUATED) noteKept(fileOf(job.url), job.module.getNamespace(), importer);
  }
};

/** Stands for a run's call of `require`. */
export const requireInRun = (process: ScriptProcess, { self, args, real }: InterceptedCall): unknown => {
  const parent = self as CommonModule;
  // The parent of `createRequire` is never loaded, and is in no cache.
  const isLoading = parent.loaded === false && loadedModule(parent.filename) === parent;
  const exports = required.require(process, parent, isLoading, () => real(...args));
  noteEvaluated();
  return exports;
};

let sharedModules = loadedModules() as Record<string, CommonModule>;

const loadedModule = (file: string | null | undefined): CommonModule | undefined => sharedModules[file ?? ''];

const followCommonJs = (): void => {
  sharedModules = loadedModules() as Record<string, CommonModule>;
  setLoadedModules(
    new Proxy(sharedModules, {
      get: (shared, file) => (typeof file === 'string' ? (required.get(file) ?? shared[file]) : undefined),
      has: (shared, file) => required.has(String(file)) || file in shared,
      set: (shared, file, module: CommonModule) =>
        (!(file in shared) && required.add(String(file), module)) || Reflect.set(shared, file, module),
      deleteProperty: (shared, file) => required.delete(String(file)) || Reflect.deleteProperty(shared, file),
    }),
  );
};

const followEsModules = (loader: EsLoader, cache: object): void => {
  intercept(cache, 'get', (_, { args, real }) => imported.get(keyOf(args)) ?? real(...args));
  intercept(cache, 'delete', (_, { args, real }) => imported.delete(keyOf(args)) || real(...args));
  intercept(
    cache,
    'set',
    (_, { args, real }) => imported.add(keyOf(args), args[2] as Job, fileOf(args[0] as string)) || real(...args),
  );
  // These two also load what a module imports statically, and what a CommonJS module exports again.
  intercept(loader, 'loadAndTranslate', (_, { args, real }) =>
    isUserFile(fileOf((args[0] as Job).url)) ? real(...args) : loadForPackage(() => real(...args)),
  );
  let linkDepth = 0;
  intercept(loader, 'getOrCreateModuleJob', (_, { args, real }) => {
    const importer = fileOf(String(args[0]));
    const isForPackage = linkDepth++ > 0 && !isUserFile(importer);
    let job: Job;
    try {
      job = (isForPackage ? loadForPackage(() => real(...args)) : real(...args)) as Job;
    } finally {
      linkDepth--;
    }
    if (!isForPackage && importingProcess() !== undefined && !imported.has(keyOf([job.url, job.type])))
      unevaluated.set(job, importer);
    noteEvaluated();
    return job;
  });
  intercept(loader, 'import', (_, { args, real }) => (real(...args) as Promise<unknown>).finally(noteEvaluated));
};

const refuseEsModules = (): void =>
  void Module.registerHooks({
    load: (url, context, next) => {
      const [process, loaded] = [importingProcess(), next(url, context)];
      if (process === undefined || !loaded.format?.startsWith('module') || !isUserFile(fileOf(url))) return loaded;
      throw process.loop.fail(
        new ScenarioError(
          `${shownPath(fileOf(url))} cannot be loaded again in each run, because the module loader of Node.js is out of reach; with --permission, pass --allow-inspector, or else import it outside the body`,
        ),
      );
    },
  });

let isFollowed = false;

export const followNodeModules = (): void => {
  if (isFollowed) return;
  isFollowed = true;
  followCommonJs();
  // No API removes an ES module from its cache, and a changed URL would show in stacks and coverage, and never be freed.
  const loader = (closureOf(Module.register)?.['getOrInitializeCascadedLoader'] as (() => EsLoader) | undefined)?.();
  if (loader?.loadCache === undefined || loader.getOrCreateModuleJob === undefined) refuseEsModules();
  else followEsModules(loader, loader.loadCache);
};

/**
 * Implements `require` and `import` for an application. Its files and packages come from the disk, and built-in modules
 * from the simulation. CommonJS and ES modules can load each other, as in Node.
 */
import { readFileSync } from 'node:fs';
import { createRequire, isBuiltin } from 'node:module';
import { dirname, extname, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { AppModule } from './spec.ts';
import type { Compiled, CompiledModules } from './modules/compiledModules.ts';
import { EsModule, ForeignModule, type Importable } from './modules/esModule.ts';
import { type ImportSite, type LoadProblems, packageOf } from './modules/loadProblems.ts';
import { needsCompiling } from './modules/moduleKind.ts';
import type { LoaderRealm } from './runtime.ts';
import { shownPath } from '../io/files.ts';
import { type Mocks, NO_MOCKS, mocksOf, plainName } from './mocks.ts';
import { unsupportedError } from './unsupportedError.ts';
import { nodeRequire } from './modules/nodeRequire.ts';

interface Module {
  exports: unknown;
  readonly id: string;
  readonly filename: string;
  loaded: boolean;
  readonly children: readonly Module[];
}

type Wrapped = (
  this: unknown,
  exports: unknown,
  require: unknown,
  module: Module,
  filename: string,
  directory: string,
  importer: unknown,
) => void;

/**
 * Returns the path of a Faultline module that runs in the application's context. `bin/lib.config.ts` keeps these
 * modules at the same relative path in the build.
 */
export const insidePath = (name: string): string => join(import.meta.dirname, 'inside', `${name}.cjs`);

/**
 * The export of `inside/transports.cjs`, which creates thread-free replacements for pino's dependencies, by module
 * name.
 */
type Transports = (load: (name: string) => unknown) => Readonly<Record<string, unknown>>;

/**
 * The modules that the pino logger needs for its worker threads, each with the packages that import it. Only those
 * packages get a thread-free replacement for the module.
 */
const THREAD_MODULE_USERS: ReadonlyMap<string, readonly string[]> = new Map([
  ['thread-stream', ['pino']],
  ['real-require', ['pino']],
  ['worker_threads', ['pino-abstract-transport']],
]);

/** Matches the entry files of the package `esm`, which would bypass the mocks and the simulated disk. */
const ESM_PACKAGE = /[\\/]node_modules[\\/]esm[\\/](?:esm|index)\.js$/;

export class ModuleLoader {
  private readonly realm: LoaderRealm;
  private readonly compiled: CompiledModules;
  private readonly problems: LoadProblems;
  private readonly builtin: (name: string) => unknown;
  private readonly modules: Map<string, Module> = new Map();
  private readonly importables: Map<string, Importable> = new Map();
  /** The packages of each bundle that has started, by its path. */
  private readonly packages: Map<string, AppModule['packages']> = new Map();
  private transports: ReturnType<Transports> | null = null;
  /** The error of the last add-on that was refused, unless a module has loaded without it. */
  private addOnError: unknown = null;
  /** The user's mocks of built-in modules and packages, by module name. */
  private mocks: ReadonlyMap<string, unknown> = new Map();
  /** Called with the exports of each CommonJS module as soon as it has loaded. */
  loaded: (path: string, exports: unknown) => void = () => {};
  /** Loads a native add-on. */
  loadAddOn: (path: string) => unknown = nodeRequire;
  /** Called in a tick with the error of an entry module whose top-level `await` has failed. */
  failed: (error: unknown) => void = (error) => {
    throw error;
  };
  /** The file that is `require.main`, if any. */
  main: string | null = null;
  /** `require.cache`, in which a package can look up or forget a module. */
  private readonly cache: object = new Proxy(
    {},
    {
      get: (_, path: string) => this.modules.get(path),
      deleteProperty: (_, path: string) => {
        this.modules.delete(path);
        this.importables.delete(path);
        return true;
      },
    },
  );

  constructor(
    realm: LoaderRealm,
    compiled: CompiledModules,
    problems: LoadProblems,
    builtin: (name: string) => unknown,
  ) {
    this.realm = realm;
    this.compiled = compiled;
    this.problems = problems;
    this.builtin = builtin;
  }

  /** Returns the exports of a CommonJS module, or `undefined` if it has not been loaded. */
  exportsOf(path: string): unknown {
    return this.modules.get(path)?.exports;
  }

  /** Runs an entry module and passes its exports to `done`. With a top-level `await`, `done` is called later. */
  start(entry: AppModule, done: (exports: unknown) => void): void {
    this.packages.set(entry.file, entry.packages);
    const compiled = this.compile(entry);
    if (compiled.es === null) {
      done(this.run(entry.file, compiled));
      return;
    }
    const module = this.link(entry.file, compiled.script, compiled.es);
    const pending = module.evaluate();
    const finish = (): void => done(module.namespace());
    if (pending === null) finish();
    else
      void pending.then(
        () => this.realm.tick(finish),
        (error: unknown) => this.realm.tick(() => this.failed(error)),
      );
  }

  /**
   * Loads the user's mocks module, installs its mocks and calls `done`. The mocks module's own imports are not mocked,
   * because they load before the mocks are installed.
   */
  installMocks(module: AppModule | undefined, done: (mocks: Mocks) => void): void {
    if (module === undefined) return done(NO_MOCKS);
    this.start(module, (exports) => {
      const mocks = mocksOf(shownPath(module.file), exports);
      this.mocks = mocks.modules;
      Object.assign(this.realm.global, mocks.globals);
      done(mocks);
    });
  }

  /** Loads a file as `require` does. */
  load(path: string, asker: ImportSite = { path }): unknown {
    const known = this.modules.get(path);
    if (known !== undefined) return known.exports;
    if (ESM_PACKAGE.test(path))
      throw unsupportedError('esm', 'that module loader', 'remove it, since Node.js loads ES modules itself');
    if (extname(path) === '.json') {
      const exports: unknown = (this.realm.global['JSON'] as JSON).parse(readFileSync(path, 'utf8'));
      this.modules.set(path, { exports, id: path, filename: path, loaded: true, children: [] });
      return exports;
    }
    if (extname(path) === '.node') {
      try {
        return this.loadAddOn(path);
      } catch (error) {
        this.addOnError = error;
        throw error;
      }
    }
    const module = this.importable(path, asker);
    if (!(module instanceof EsModule)) return this.run(path, this.compile({ file: path, bundle: null }), asker.path);
    if (module.isAsync()) throw this.problems.asynchronous(path, asker);
    void module.evaluate();
    return module.exports();
  }

  /** Returns the `require` function for the module at `path`. */
  requireFor(path: string): (name: string) => unknown {
    const asker = { path };
    const resolve = (name: string, options?: { readonly paths?: string[] }): string => {
      if (options?.paths !== undefined) return createRequire(path).resolve(name, options);
      return isBuiltin(name) ? name : this.resolve(name, asker, 'require');
    };
    const paths = (name: string): string[] | null => createRequire(path).resolve.paths(name);
    const require = (name: string): unknown => {
      const provided = this.provided(name, path);
      return provided === null ? this.load(resolve(name), asker) : provided();
    };
    return Object.assign(require, {
      resolve: Object.assign(resolve, { paths }),
      cache: this.cache,
      extensions: { '.js': true, '.json': true, '.node': true },
      main: this.modules.get(this.main ?? ''),
    });
  }

  /**
   * Returns a loader if `name` is a mock, a built-in module, or a replacement for one of pino's thread modules. Returns
   * null if the module must be loaded from a file.
   */
  private provided(name: string, path: string): (() => unknown) | null {
    const plain = plainName(name);
    if (this.mocks.has(plain)) return () => this.mocks.get(plain);
    if (THREAD_MODULE_USERS.get(plain)?.includes(packageOf(path) ?? '') === true) {
      this.transports ??= (this.load(insidePath('transports')) as Transports)((wanted) =>
        isBuiltin(wanted) ? this.builtin(wanted) : this.importFor(path)(wanted),
      );
      return () => this.transports?.[plain];
    }
    return isBuiltin(name) ? () => this.builtin(plain) : null;
  }

  private resolve(name: string, asker: ImportSite, by: 'require' | 'import'): string {
    const packages = this.packages.get(asker.path) ?? {};
    if (Object.hasOwn(packages, name)) return packages[name] as string;
    try {
      return this.compiled.resolve(dirname(asker.path), name, by);
    } catch (error) {
      throw this.problems.unresolved(name, asker, by, error);
    }
  }

  private compile(module: AppModule): Compiled {
    const compiled = this.compiled.get(module);
    if ('reason' in compiled) throw this.problems.syntax(module.file, compiled);
    return compiled;
  }

  private run(path: string, { script }: Compiled, parent = ''): unknown {
    const module: Module = { exports: this.realm.run('({})'), id: path, filename: path, loaded: false, children: [] };
    this.modules.set(path, module);
    const require = this.requireFor(path);
    if (this.main !== null)
      Object.assign(module, { require, parent: this.modules.get(parent) ?? null, path: dirname(path), paths: [] });
    const wrapped = script.runInContext(this.realm.context) as Wrapped;
    const [{ exports }, { addOnError }] = [module, this];
    try {
      wrapped.call(exports, exports, require, module, path, dirname(path), this.importFor(path));
    } catch (error) {
      this.modules.delete(path);
      // Add-on loaders try several files and then throw their own error, so report the refused add-on instead.
      const isOfAddOn = this.addOnError !== addOnError && packageOf(path) !== null;
      throw isOfAddOn ? this.problems.causedBy(error, this.addOnError) : error;
    }
    this.addOnError = addOnError;
    module.loaded = true;
    this.loaded(path, module.exports);
    return module.exports;
  }

  private importable(path: string, asker: ImportSite): Importable {
    const known = this.importables.get(path);
    if (known !== undefined) return known;
    if (needsCompiling(path)) throw this.problems.uncompiled(path, asker);
    const isText = !this.modules.has(path) && !['.json', '.node'].includes(extname(path));
    const compiled = isText ? this.compile({ file: path, bundle: null }) : null;
    if (compiled !== null && compiled.es !== null) return this.link(path, compiled.script, compiled.es);
    const foreign = new ForeignModule(() => this.load(path, asker));
    this.importables.set(path, foreign);
    return foreign;
  }

  private link(path: string, script: Compiled['script'], text: NonNullable<Compiled['es']>): EsModule {
    const resolve = (name: string): string =>
      isBuiltin(name) ? `node:${plainName(name)}` : pathToFileURL(this.resolve(name, { path }, 'import')).href;
    const meta = {
      url: pathToFileURL(path).href,
      filename: path,
      dirname: dirname(path),
      main: path === this.main,
      resolve,
    };
    const module = new EsModule(script, text, {
      realm: this.realm,
      importer: Object.assign(this.importFor(path), { meta }),
      find: (name, line) => this.find(name, { path, line }),
      missing: (imported) => this.problems.missingExport(path, imported),
    });
    this.importables.set(path, module);
    try {
      module.link();
    } catch (error) {
      this.importables.delete(path);
      throw error;
    }
    return module;
  }

  private find(name: string, asker: ImportSite): Importable {
    const provided = this.provided(name, asker.path);
    return provided === null
      ? this.importable(this.resolve(name, asker, 'import'), asker)
      : new ForeignModule(provided);
  }

  /** Returns the dynamic `import()` function for the module at `path`. */
  private importFor(path: string): (name: unknown) => Promise<unknown> {
    return (name) => {
      const Own = this.realm.global['Promise'] as PromiseConstructor;
      // Resolve the module synchronously, so that the stack of any error includes the caller.
      return new Own<Importable>((resolve) => resolve(this.find(String(name), { path }))).then(
        (module) => module.evaluate()?.then(() => module.namespace()) ?? module.namespace(),
      );
    };
  }
}

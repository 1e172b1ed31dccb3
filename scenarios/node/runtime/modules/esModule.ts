/**
 * One ES module in one process: its bindings, its namespace and its evaluation.
 *
 * Source: ECMA-262, "Cyclic Module Records". A graph without top-level `await` is evaluated synchronously, so `require`
 * can load it.
 */
import type { LoaderRealm } from '../runtime.ts';
import type { Compiled } from './compiledModules.ts';
import type { EsText, Imported } from './moduleText.ts';

type Getter = () => unknown;

/** A module of any kind that an ES module can import. */
export interface Importable {
  /**
   * Runs the module. Returns `null` if it finished synchronously, or else a promise created in the application's `vm`
   * context.
   */
  evaluate(): Promise<unknown> | null;
  /** Returns a getter for an export, or `null` if there is no such export. `seen` breaks cycles of `export *`. */
  binding(name: string, seen?: Set<Importable>): Getter | null;
  names(seen?: Set<Importable>): readonly string[];
  namespace(): object;
}

/** A CommonJS, JSON, built-in or mocked module, as `import` sees it. Its exports are known only once it has run. */
export class ForeignModule implements Importable {
  private readonly load: Getter;
  private exports: unknown;
  private made: object | null = null;

  constructor(load: Getter) {
    this.load = load;
  }

  evaluate(): null {
    this.exports = this.load();
    return null;
  }

  binding(name: string): Getter {
    return name === 'default' ? () => this.exports : () => Reflect.get(Object(this.exports) as object, name);
  }

  names(): readonly string[] {
    return [...new Set(['default', ...Object.keys(Object(this.exports) as object)])];
  }

  namespace(): object {
    return (this.made ??= namespaceOf(this));
  }
}

/** Builds a module's namespace object, with the properties in `extra` added. */
const namespaceOf = (module: Importable, extra: PropertyDescriptorMap = {}): object => {
  const namespace = Object.create(null, { [Symbol.toStringTag]: { value: 'Module' } }) as object;
  for (const name of module.names().toSorted())
    Object.defineProperty(namespace, name, { enumerable: true, get: module.binding(name) ?? ((): void => {}) });
  return Object.defineProperties(namespace, extra);
};

/** The services that an ES module needs from its simulated process. */
export interface EsModuleDependencies {
  readonly realm: LoaderRealm;
  /** The function behind `import(…)`, with `import.meta` as its property. */
  readonly importer: object;
  /** Finds the module `name`, which the statement on `line` imports. */
  find(name: string, line: number): Importable;
  /** Returns the error for importing a name that the module `imported.from` does not export. */
  missing(imported: Imported): unknown;
}

type Body = Iterator<unknown> | AsyncIterator<unknown>;
type Wrapped = (scope: object, importer: object) => (global: object) => () => Body;

export class EsModule implements Importable {
  private readonly text: Omit<EsText, 'code'>;
  private readonly deps: EsModuleDependencies;
  private readonly body: Body;
  private readonly scope: object = Object.create(null) as object;
  private readonly dependencies: Map<string, Importable> = new Map();
  private locals: ReadonlyMap<string, Getter> = new Map();
  private hasStarted = false;
  private pending: Promise<unknown> | null = null;
  private failure: { readonly error: unknown } | null = null;
  private made: object | null = null;
  private required: object | null = null;

  constructor(script: Compiled['script'], text: Omit<EsText, 'code'>, deps: EsModuleDependencies) {
    this.text = text;
    this.deps = deps;
    const link = (locals: readonly (readonly [string, Getter])[]): void => {
      this.locals = new Map(locals);
    };
    const wrapped = script.runInContext(deps.realm.context) as Wrapped;
    this.body = wrapped(this.scope, Object.assign(deps.importer, { link }))(deps.realm.global)();
    void this.body.next();
  }

  /** Resolves this module's imports. The module must already be in the cache, since imports can be cyclic. */
  link(): void {
    for (const [name, line] of this.text.requests) this.dependencies.set(name, this.deps.find(name, line));
    for (const [local, imported] of this.text.imports) {
      let get: Getter | null = null;
      Object.defineProperty(this.scope, local, { get: () => (get ??= this.imported(imported))?.() });
    }
  }

  /** Whether this module, or any module that it imports, has a top-level `await`. */
  isAsync(seen: Set<EsModule> = new Set()): boolean {
    if (seen.has(this)) return false;
    seen.add(this);
    return (
      this.text.isAsync ||
      [...this.dependencies.values()].some((importable) => importable instanceof EsModule && importable.isAsync(seen))
    );
  }

  evaluate(): Promise<unknown> | null {
    if (this.failure !== null) throw this.failure.error;
    if (this.hasStarted) return this.pending;
    this.hasStarted = true;
    try {
      const waits = [...this.dependencies.values()].flatMap((importable) => importable.evaluate() ?? []);
      const Own = this.deps.realm.global['Promise'] as PromiseConstructor;
      this.pending = waits.length === 0 ? this.run() : Own.all(waits).then(() => this.run());
      return this.pending;
    } catch (error) {
      this.failure = { error };
      throw error;
    }
  }

  binding(name: string, seen: Set<Importable> = new Set()): Getter | null {
    const reexport = this.text.reexports.get(name);
    const own = reexport === undefined ? this.locals.get(name) : this.imported(reexport);
    if (own !== undefined || name === 'default' || seen.has(this)) return own ?? null;
    seen.add(this);
    const star = this.stars().find((importable) => importable.names().includes(name) && !seen.has(importable));
    return star?.binding(name, seen) ?? null;
  }

  names(seen: Set<Importable> = new Set()): readonly string[] {
    if (seen.has(this)) return [];
    seen.add(this);
    const starred = this.stars().flatMap((importable) => importable.names(seen).filter((name) => name !== 'default'));
    return [...new Set([...this.locals.keys(), ...this.text.reexports.keys(), ...starred])];
  }

  namespace(): object {
    return (this.made ??= namespaceOf(this));
  }

  /** Returns the value that `require` gives for this ES module, following Node's rules. */
  exports(): unknown {
    const chosen = this.binding('module.exports');
    if (chosen !== null) return chosen();
    if (this.binding('default') === null || this.binding('__esModule') !== null) return this.namespace();
    return (this.required ??= namespaceOf(this, { __esModule: { value: true, enumerable: true } }));
  }

  private run(): Promise<unknown> | null {
    for (const imported of [...this.text.imports.values(), ...this.text.reexports.values()])
      if (this.imported(imported) === null) throw this.deps.missing(imported);
    const step = this.body.next();
    return this.text.isAsync ? (step as Promise<unknown>) : null;
  }

  private imported({ from, name }: Imported): Getter | null {
    const module = this.dependencies.get(from);
    if (module === undefined) return null;
    return name === null ? () => module.namespace() : module.binding(name);
  }

  private stars(): readonly Importable[] {
    return this.text.stars.flatMap((name) => this.dependencies.get(name) ?? []);
  }
}

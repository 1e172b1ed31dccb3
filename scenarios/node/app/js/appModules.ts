/**
 * `require` of an application: its files and packages from the disk, built-in modules as the virtual world has them.
 * What is compiled is kept, and runs in any number of worlds.
 */
import { readFileSync } from 'node:fs';
import { isBuiltin } from 'node:module';
import { dirname, extname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { Script } from 'node:vm';
import { ScenarioError } from '../../../../engine/core/errors.ts';
import { said } from '../../../../engine/core/said.ts';
import { shownPath } from '../../io/files.ts';
import { isCommonJs, resolveCommonJs } from './moduleKind.ts';
import type { Realm } from './realm.ts';
import { MODULE_HEAD } from './sources.ts';
import { plainName } from './standIns.ts';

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
) => void;

/**
 * The path of a module of ours that runs inside the application's context; `bin/lib.config.ts` puts them in the same
 * place.
 */
export const insidePath = (name: string): string =>
  join(dirname(fileURLToPath(import.meta.url)), 'inside', `${name}.cjs`);

/** The modules of an application as compiled scripts, by their paths, and where their names lead. */
export class CompiledModules {
  private readonly scripts: Map<string, Script> = new Map();
  private readonly places: Map<string, string> = new Map();
  /** The module that a debugger stops in when it is first run. */
  private stopsIn: string | null;

  constructor(stopsIn: string | null = null) {
    this.stopsIn = stopsIn;
  }

  /** `text`: where it is not what the file holds. */
  get(path: string, text: string | null): Script {
    const known = this.scripts.get(path);
    if (known !== undefined) return known;
    const source = (text ?? readFileSync(path, 'utf8')).replace(/^#!.*/, '');
    const stops = this.stopsIn === path;
    const script = new Script(`${MODULE_HEAD}${stops ? 'debugger;' : ''}${source}\n})`, { filename: path });
    if (stops) this.stopsIn = null;
    else this.scripts.set(path, script);
    return script;
  }

  /** The file that `require(name)` of a module there means. Looking for it takes longer than running most modules. */
  resolve(directory: string, name: string): string {
    const key = `${directory}\0${name}`;
    const known = this.places.get(key);
    if (known !== undefined) return known;
    const place = resolveCommonJs(directory, name);
    if (!isCommonJs(place)) {
      throw new ScenarioError(
        said`${name}: a CommonJS application cannot load this ES module (${shownPath(place)}) in the simulation; rename your file to .mjs or .ts so that it is bundled`,
      );
    }
    this.places.set(key, place);
    return place;
  }
}

export class AppModules {
  private readonly realm: Realm;
  private readonly compiled: CompiledModules;
  private readonly builtin: (name: string) => unknown;
  private readonly modules: Map<string, Module> = new Map();
  /** What the user has put in the place of built-in modules and packages. */
  standIns: ReadonlyMap<string, unknown> = new Map();
  /** Gets what each module exports, as soon as it is loaded. */
  loaded: (path: string, exports: unknown) => void = () => {};

  constructor(realm: Realm, compiled: CompiledModules, builtin: (name: string) => unknown) {
    this.realm = realm;
    this.compiled = compiled;
    this.builtin = builtin;
  }

  /** Of a module that was loaded before. */
  exportsOf(path: string): unknown {
    return this.modules.get(path)?.exports;
  }

  load(path: string, text: string | null = null): unknown {
    const known = this.modules.get(path);
    if (known !== undefined) return known.exports;
    const module: Module = { exports: this.realm.run('({})'), id: path, filename: path, loaded: false, children: [] };
    this.modules.set(path, module);
    if (extname(path) === '.json') {
      module.exports = (this.realm.global['JSON'] as JSON).parse(readFileSync(path, 'utf8'));
      return module.exports;
    }
    if (extname(path) === '.node')
      throw new ScenarioError(said`${path}: native add-ons are not supported in the simulation`);
    const wrapped = this.compiled.get(path, text).runInContext(this.realm.context) as Wrapped;
    wrapped.call(module.exports, module.exports, this.requireFor(path), module, path, dirname(path));
    module.loaded = true;
    this.loaded(path, module.exports);
    return module.exports;
  }

  /** `require` as the module at that path has it. */
  requireFor(path: string): unknown {
    const directory = dirname(path);
    const resolve = (name: string): string => (isBuiltin(name) ? name : this.compiled.resolve(directory, name));
    const require = (name: string): unknown => {
      const plain = plainName(name);
      if (this.standIns.has(plain)) return this.standIns.get(plain);
      return isBuiltin(name) ? this.builtin(plain) : this.load(resolve(name));
    };
    return Object.assign(require, { resolve, cache: {}, main: undefined });
  }
}

/**
 * The built-in modules of a program. They are Node's own, which `interceptNode` intercepts. Each start gets
 * shallow copies, so that a package that patches a module affects no other program. Their members remain shared, and
 * `SharedState` undoes the changes to those.
 */
import { Console } from 'node:console';
import { fileURLToPath } from 'node:url';
import { type Context, createContext, runInContext } from 'node:vm';
import type { UnixMs } from '../../../../engine/core/units.ts';
import { osOf } from '../../runtime/processFacts.ts';
import { type ModuleLoader, insidePath } from '../../runtime/moduleLoader.ts';
import type { AppDisk } from '../../runtime/disk/appDisk.ts';
import { filesOf } from '../../runtime/disk/appFiles.ts';
import type { LoaderRealm } from '../../runtime/runtime.ts';
import { builtinModule as real, isBuiltinLoaded, loaderMembers } from '../../internals/process.ts';
import type { ScriptProcess } from '../scriptProcess.ts';
import { OWN_MEMBERS, SETTINGS } from './ownMembers.ts';

type Members = Readonly<Record<string, unknown>>;

export interface ProgramParts {
  readonly script: ScriptProcess;
  readonly realm: LoaderRealm;
  readonly modules: ModuleLoader;
  readonly disk: AppDisk;
  readonly say: (text: string) => void;
}

/** The members of `os` by which a package chooses its native add-on, and which must therefore be real. */
const PLATFORM = ['platform', 'type', 'arch', 'machine', 'endianness', 'EOL', 'constants'];

/** Returns a property of a module's copy. Assigning to it changes only the copy, even if the module has a setter. */
const copyOfAccessor = ({ script }: ProgramParts, module: Members, key: string): PropertyDescriptor => ({
  get: () => script.loop.shared.share(module[key]),
  set(value: unknown) {
    Object.defineProperty(this, key, { value, writable: true });
  },
  enumerable: Object.prototype.propertyIsEnumerable.call(module, key),
  configurable: true,
});

const copyOf = (parts: ProgramParts, name: string, changes: object = {}): unknown => {
  const [module, { shared }] = [real(name), parts.script.loop];
  if (typeof module === 'function') return shared.share(module);
  const properties: PropertyDescriptorMap = Object.getOwnPropertyDescriptors(module);
  for (const [key, { get, value }] of Object.entries(properties)) {
    // A replaced class is still reached through its subclass.
    if (Object.hasOwn(changes, key) && typeof value !== 'function') continue;
    if (get === undefined) shared.share(value);
    else properties[key] = copyOfAccessor(parts, module, key);
  }
  return Object.create(shared.share(Object.getPrototypeOf(module) as object, Infinity), {
    ...properties,
    ...Object.getOwnPropertyDescriptors(changes),
  });
};

/** The event loop is never delayed, because computing takes no simulated time. */
const idleHistogram = (): object => ({
  ...Object.fromEntries(['min', 'max', 'mean', 'stddev', 'count', 'exceeds'].map((name) => [name, 0])),
  percentiles: new Map(),
  percentile: () => 0,
  enable: () => true,
  disable: () => true,
  reset: () => {},
});

const moduleOf = ({ script, modules }: ProgramParts): object => {
  const { builtinModules, isBuiltin } = real('module');
  script.loop.shared.share(isBuiltin);
  const hook = (): never => script.refuse('module.register', 'loader hooks', 'start the program without them');
  function Module(): void {}
  return Object.assign(Module, {
    ...{ Module, builtinModules, isBuiltin, globalPaths: [], ...loaderMembers() },
    register: hook,
    registerHooks: hook,
    findSourceMap: () => {},
    syncBuiltinESMExports: () => {},
    enableCompileCache: () => ({ status: 0 }),
    createRequire: (place: string | URL) => {
      const path = String(place).startsWith('file:') ? fileURLToPath(place) : String(place);
      return modules.requireFor(path.endsWith('/') ? `${path}index.js` : path);
    },
  });
};

/** A context that the program creates gets the program's clock and randomness. */
const vmMembers = ({ realm }: ProgramParts): Members => {
  const create = (...given: Parameters<typeof createContext>): Context => {
    const context = createContext(...given);
    const simulate = runInContext('(date, random) => { Date = date; Math.random = random; }', context) as (
      ...values: readonly unknown[]
    ) => void;
    simulate(context['Date'] ?? realm.global['Date'], (realm.global['Math'] as Math).random);
    return context;
  };
  return {
    createContext: create,
    runInNewContext: (code: string, given?: Context, options?: object) => runInContext(code, create(given), options),
    runInThisContext: (code: string, options?: object) => runInContext(code, realm.context, options),
  };
};

const fileSystemOf = ({ script, realm, modules, disk, say }: ProgramParts): Members =>
  filesOf({
    host: { wallMs: () => Date.now() as UnixMs },
    realm: { ...script.realm, global: realm.global },
    refuse: script.refuse,
    inside: (name) => modules.load(insidePath(name)),
    disk,
    say,
  });

const machineOf = ({ script }: ProgramParts): Members =>
  Object.fromEntries(Object.entries(osOf(script.simulated.name)).filter(([name]) => !PLATFORM.includes(name)));

type Builtin = (name: string) => unknown;

/** The modules that are no copies. */
const MAKERS: Readonly<Record<string, (parts: ProgramParts, builtin: Builtin) => unknown>> = {
  process: ({ realm }) => realm.global['process'],
  console: ({ realm, script }) =>
    Object.assign(realm.global['console'] as object, { Console: script.loop.shared.share(Console) }),
  module: moduleOf,
  fs: (parts) => {
    parts.script.loop.shared.share(real('fs')['constants']);
    return fileSystemOf(parts);
  },
  'fs/promises': (_, builtin) => (builtin('fs') as Members)['promises'],
  test: ({ script }) => {
    const refuse = (): never => script.refuse('node:test', 'tests inside a program', 'write them around simulate()');
    return Object.assign(refuse, Object.fromEntries(Object.keys(real('test')).map((name) => [name, refuse])));
  },
};

/** The members in which a copy describes the simulated machine. */
const CHANGES: Readonly<Record<string, (parts: ProgramParts) => Members>> = {
  vm: vmMembers,
  os: machineOf,
  tty: () => ({ isatty: () => false }),
  perf_hooks: ({ realm: { global } }) => ({
    performance: global['performance'],
    PerformanceObserver: global['PerformanceObserver'],
    monitorEventLoopDelay: () => idleHistogram(),
    eventLoopUtilization: () => performance.eventLoopUtilization(),
  }),
};

const load = (parts: ProgramParts, name: string, builtin: Builtin): unknown => {
  const { script, realm } = parts;
  const { shared } = script.loop;
  if (Object.hasOwn(MAKERS, name)) return MAKERS[name]?.(parts, builtin);
  // The module `domain` patches `EventEmitter` when it loads.
  if (!isBuiltinLoaded(name)) shared.adopt(() => real(name));
  for (const setting of SETTINGS[name] ?? []) shared.shareSetting(setting);
  const own = OWN_MEMBERS[name]?.({ script, global: realm.global, builtin }) ?? {};
  return copyOf(parts, name, Object.assign(own, CHANGES[name]?.(parts)));
};

/** Returns the loader of a program's built-in modules. */
export const builtinsOf = (parts: () => ProgramParts): ((name: string) => unknown) => {
  const known = new Map<string, unknown>();
  const builtin = (name: string): unknown => {
    if (!known.has(name)) known.set(name, load(parts(), name, builtin));
    return known.get(name);
  };
  return builtin;
};

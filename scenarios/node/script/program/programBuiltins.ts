/**
 * The built-in modules of a program. They are Node's own, which `simulate` intercepts. Each start gets
 * shallow copies, so that a package that patches a module affects no other program. Classes remain shared until the run ends.
 */
import { Console } from 'node:console';
import { EventEmitter } from 'node:events';
import { fileURLToPath } from 'node:url';
import { type Context, createContext, runInContext } from 'node:vm';
import type { UnixMs } from '../../../../engine/core/units.ts';
import { osOf } from '../../runtime/processFacts.ts';
import { type AppModules, insidePath } from '../../runtime/appModules.ts';
import type { AppDisk } from '../../runtime/disk/appDisk.ts';
import { filesOf } from '../../runtime/disk/appFiles.ts';
import type { LoaderRealm } from '../../runtime/runtime.ts';
import { loaderMembers, realProcess } from '../../internals/process.ts';
import type { ScriptProcess } from '../scriptProcess.ts';

type Members = Readonly<Record<string, unknown>>;

export interface ProgramParts {
  readonly script: ScriptProcess;
  readonly realm: LoaderRealm;
  readonly modules: AppModules;
  readonly disk: AppDisk;
  readonly say: (text: string) => void;
}

/** The functions of `os` by which a package chooses its native add-on, and which must therefore be real. */
const PLATFORM = ['platform', 'type', 'arch', 'machine', 'endianness', 'EOL'];

const real = (name: string): Members => realProcess.getBuiltinModule(`node:${name}`) as Members;

const copyOf = (name: string, changes: object = {}): unknown =>
  typeof real(name) === 'function'
    ? real(name)
    : Object.create(Object.getPrototypeOf(real(name)) as object, {
        ...Object.getOwnPropertyDescriptors(real(name)),
        ...Object.getOwnPropertyDescriptors(changes),
      });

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
const vmOf = ({ realm }: ProgramParts): unknown => {
  const create = (...given: Parameters<typeof createContext>): Context => {
    const context = createContext(...given);
    const simulate = runInContext('(date, random) => { Date = date; Math.random = random; }', context) as (
      ...values: readonly unknown[]
    ) => void;
    simulate(context['Date'] ?? realm.global['Date'], (realm.global['Math'] as Math).random);
    return context;
  };
  return copyOf('vm', {
    createContext: create,
    runInNewContext: (code: string, given?: Context, options?: object) => runInContext(code, create(given), options),
    runInThisContext: (code: string, options?: object) => runInContext(code, realm.context, options),
  });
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

const MAKERS: Readonly<Record<string, (parts: ProgramParts, builtin: (name: string) => unknown) => unknown>> = {
  process: ({ realm }) => realm.global['process'],
  console: ({ realm }) => Object.assign(realm.global['console'] as object, { Console }),
  module: moduleOf,
  vm: vmOf,
  fs: fileSystemOf,
  'fs/promises': (_, builtin) => (builtin('fs') as Members)['promises'],
  os: (parts) => copyOf('os', machineOf(parts)),
  sqlite: () => copyOf('sqlite'),
  cluster: () => copyOf('cluster', new EventEmitter()),
  tty: () => copyOf('tty', { isatty: () => false }),
  worker_threads: () =>
    copyOf('worker_threads', { isMainThread: true, parentPort: null, workerData: null, threadId: 0 }),
  perf_hooks: () =>
    copyOf('perf_hooks', {
      monitorEventLoopDelay: idleHistogram,
      eventLoopUtilization: () => performance.eventLoopUtilization(),
    }),
};

/** Returns the loader of a program's built-in modules. */
export const builtinsOf = (parts: () => ProgramParts): ((name: string) => unknown) => {
  const known = new Map<string, unknown>();
  const builtin = (name: string): unknown => {
    if (!known.has(name)) {
      const given = parts();
      known.set(name, given.script.loop.shared.share(MAKERS[name]?.(given, builtin) ?? copyOf(name)));
    }
    return known.get(name);
  };
  return builtin;
};

/** `fs` of an application: the functions of `FileCalls` in their synchronous, callback, promise and stream forms. */
import fs from 'node:fs';
import { Readable, Writable } from 'node:stream';
import type { NodeCallback } from '../callBackOnTick.ts';
import { mockAdviceFor } from '../unsupportedError.ts';
import type { AppDisk } from './appDisk.ts';
import { FILE_CALLS, FileCalls, IGNORED_CALLS } from './fileCalls.ts';
import type { Host } from '../../../../engine/index.ts';
import type { RuntimeRealm } from '../runtime.ts';

export interface FileDependencies {
  readonly refuse: (call: string, what: string, wayOut: string) => never;
  /** Loads one of the `inside/*.cjs` modules, which run in the program's context. */
  readonly inside: (name: string) => unknown;
  readonly host: Pick<Host, 'wallMs'>;
  readonly realm: Pick<RuntimeRealm, 'global' | 'tick' | 'inContext'>;
  readonly disk: AppDisk;
  readonly say: (text: string) => void;
}

type Functions = Readonly<Record<string, unknown>>;
type Sync = (...given: readonly unknown[]) => unknown;
type Constructor = new (path: unknown, options: unknown) => unknown;

/**
 * The `fs` functions that return both a byte count and the buffer. Each maps to the name of the count in its promise's
 * result, as in `{ bytesRead, buffer }`.
 */
const COUNTS: Readonly<Record<string, string>> = { read: 'bytesRead', write: 'bytesWritten', writev: 'bytesWritten' };
/** The `fs` functions that become `FileHandle` methods, without a leading `f`: `fstat` becomes `stat`. */
const FILE_HANDLE_CALLS: readonly string[] = [
  ...['appendFile', 'close', 'read', 'readFile', 'write', 'writeFile', 'writev'],
  ...['fchmod', 'fchown', 'fdatasync', 'fstat', 'fsync', 'ftruncate', 'futimes'],
];

export const filesOf = (deps: FileDependencies): Functions => {
  const { host, realm, refuse, inside, disk, say } = deps;
  const files = new FileCalls(disk, () => host.wallMs(), say);
  const calls = new Map<string, Sync>([
    ...FILE_CALLS.map((name) => [name, (Reflect.get(files, name) as Sync).bind(files)] as const),
    ...IGNORED_CALLS.map((name) => [name, (): void => {}] as const),
  ]);
  const later =
    (name: string, call: Sync) =>
    (...given: readonly unknown[]): void => {
      const done = (typeof given.at(-1) === 'function' ? given.at(-1) : null) as NodeCallback | null;
      realm.tick(
        realm.inContext(() => {
          let made: unknown;
          try {
            made = call(...(done === null ? given : given.slice(0, -1)));
          } catch (error) {
            done?.(error);
            return;
          }
          done?.(null, made, ...(name in COUNTS ? [given[1]] : []));
        }),
      );
    };
  const callbacks = Object.fromEntries([...calls].map(([name, call]) => [name, later(name, call)]));
  for (const call of [calls.get('realpath'), callbacks['realpath']]) Object.assign(call as Sync, { native: call });
  const WriteStream = (inside('fileStreams') as (fs: Functions, base: unknown) => Constructor)(callbacks, Writable);
  function* contents(path: string, options?: BufferEncoding): Generator<unknown> {
    yield files.readFile(path, options);
  }
  const { F_OK, R_OK, W_OK, X_OK } = fs.constants;
  const known = {
    ...Object.fromEntries([...calls].map(([name, call]) => [`${name}Sync`, call])),
    ...callbacks,
    ...{ F_OK, R_OK, W_OK, X_OK, WriteStream },
    promises: refusing('fs.promises', promisesOf(deps, callbacks, WriteStream), refuse),
    constants: fs.constants,
    exists: (path: string, done: NodeCallback) => realm.tick(() => done(files.exists(path))),
    createReadStream: (path: string, options?: BufferEncoding) =>
      Readable.from(contents(path, options), { objectMode: false }),
    createWriteStream: (path: unknown, options: unknown) => new WriteStream(path, options),
  };
  return refusing('fs', known, refuse);
};

const promisesOf = ({ realm }: FileDependencies, callbacks: Functions, WriteStream: Constructor): Functions => {
  const Own = realm.global['Promise'] as PromiseConstructor;
  const promised =
    (name: string) =>
    (...given: readonly unknown[]): Promise<unknown> =>
      new Own((resolve, reject) => {
        const count = COUNTS[name];
        (callbacks[name] as NodeCallback)(...given, (error: unknown, made: unknown, buffer: unknown) =>
          error === null ? resolve(count === undefined ? made : { [count]: made, buffer }) : reject(error),
        );
      });
  const handleOf = (fd: unknown): Functions => ({
    ...Object.fromEntries(FILE_HANDLE_CALLS.map((name) => [name.replace(/^f/, ''), promised(name).bind(null, fd)])),
    fd,
    createWriteStream: (options?: object) => new WriteStream(undefined, { ...options, fd }),
  });
  return {
    ...Object.fromEntries(Object.keys(callbacks).map((name) => [name, promised(name)])),
    open: (...given: readonly unknown[]) => promised('open')(...given).then(handleOf),
    constants: fs.constants,
  };
};

/** Wraps a module so that unsupported functions throw only when called, since packages probe for them. */
const refusing = (module: string, known: Functions, refuse: FileDependencies['refuse']): Functions =>
  new Proxy(known, {
    get: (_, name) =>
      typeof name === 'symbol' || ['__esModule', 'default', 'then'].includes(name) || Object.hasOwn(known, name)
        ? Reflect.get(known, name)
        : function used() {
            return refuse(`${module}.${name}`, 'this file operation', mockAdviceFor('fs'));
          },
  });

/**
 * Makes the asynchronous file calls of a script repeat exactly. They use the real disk, one at
 * a time and in the order of the calls. Those that have a synchronous form use it.
 */
import fs from 'node:fs';
import { callBackOnTick } from '../../runtime/callBackOnTick.ts';
import type { ScriptProcess } from '../scriptProcess.ts';
import { type AnyFunction, intercept, invoke } from '../replace.ts';
import { inOrder } from './threadPool.ts';

/** The calls whose callback also gets their buffer. */
const WITH_BUFFER = ['read', 'readv', 'write', 'writev'];
/** The calls whose asynchronous forms do more, or take other arguments, than their synchronous ones. */
const SPECIAL = new Set([...WITH_BUFFER, 'close', 'exists', 'glob', 'cp', 'mkdtempDisposable']);
const WRITES_DATA = /^(?:write|append)File$/;
const HANDLE_CALLS = [
  ...WITH_BUFFER,
  ...[
    'appendFile',
    'chmod',
    'chown',
    'close',
    'datasync',
    'readFile',
    'stat',
    'sync',
    'truncate',
    'utimes',
    'writeFile',
  ],
];

const isChunks = (data: unknown): data is AsyncIterable<string | Uint8Array> =>
  typeof data === 'object' &&
  data !== null &&
  !ArrayBuffer.isView(data) &&
  (Symbol.asyncIterator in data || Symbol.iterator in data);

/** Reads a stream to its end first, since it may need simulated time. */
const joined = async (chunks: AsyncIterable<string | Uint8Array>, options: unknown): Promise<Buffer> => {
  const encoding = (typeof options === 'string' ? options : Reflect.get(options ?? {}, 'encoding')) as BufferEncoding;
  const parts: Uint8Array[] = [];
  for await (const chunk of chunks) parts.push(typeof chunk === 'string' ? Buffer.from(chunk, encoding) : chunk);
  return Buffer.concat(parts);
};

const isAborted = (args: readonly unknown[]): boolean =>
  args.some((arg) => (arg as { signal?: AbortSignal } | null | undefined)?.signal?.aborted === true);

/** Starts real work in a turn of its own, so that no other code touches the disk meanwhile. */
const alone = (process: ScriptProcess, start: () => unknown): Promise<unknown> => {
  const begin = (): Promise<unknown> => inOrder(process, async () => start());
  if (process.loop.waits.hasImports || process.loop.state === 'ended') return begin();
  return new Promise((resolve) => process.post(() => resolve(begin())));
};

const interceptHandle = (handle: object): object => {
  for (const name of HANDLE_CALLS) {
    // An own property, since other code shares the prototype.
    intercept(handle, name, async (process, { args: [first, ...rest], real }) => {
      const data = WRITES_DATA.test(name) && isChunks(first) ? await joined(first, rest[0]) : first;
      return alone(process, () => real(data, ...rest));
    });
  }
  return handle;
};

const interceptPromises = (names: readonly string[]): void => {
  intercept(fs.promises, 'open', async (process, { args, real }) => {
    process.loop.hooks.thread?.fileOpened(process, args);
    return interceptHandle((await alone(process, () => real(...args))) as object);
  });
  for (const name of names.filter((one) => one !== 'open'))
    intercept(fs.promises, name, async (_, { args, real }) => {
      if (isAborted(args)) return real(...args);
      const [file, ...rest] = args;
      if (WRITES_DATA.test(name) && isChunks(rest[0])) rest[0] = await joined(rest[0], rest[1]);
      return invoke(fs, `${name}Sync`, [(file as Partial<fs.promises.FileHandle> | undefined)?.fd ?? file, ...rest]);
    });
};

export const interceptFiles = (): void => {
  const names = Object.keys(fs).filter((name) => `${name}Sync` in fs && !SPECIAL.has(name));
  interceptPromises(names);
  for (const name of names)
    intercept(fs, name, ({ realm, loop }, { args, real }) => {
      if (isAborted(args) || typeof args.at(-1) !== 'function') return real(...args);
      const call = (): unknown => invoke(fs, `${name}Sync`, args.slice(0, -1));
      return callBackOnTick(realm, args, loop.hooks.thread?.deferFileCall(call) ?? call);
    });
  for (const name of WITH_BUFFER)
    intercept(fs, name, ({ realm }, { args, real }) => {
      const [buffer, done] = [args[1], args.at(-1) as AnyFunction];
      // Without a buffer, `fs.read` allocates one and calls the binding itself.
      if (typeof done !== 'function' || (name === 'read' && !ArrayBuffer.isView(buffer))) return real(...args);
      const withBuffer = (error: unknown, count: unknown): unknown => done(error, count, buffer);
      return callBackOnTick(realm, [withBuffer], () => invoke(fs, `${name}Sync`, args.slice(0, -1)));
    });
  intercept(fs, 'close', ({ realm }, { args: [file, done = () => {}] }) =>
    callBackOnTick(realm, [done], () => fs.closeSync(file as number)),
  );
};

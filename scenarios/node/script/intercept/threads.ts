/**
 * Replaces the functions with which a script (a `simulate()` test body) would start work on another thread. That work is
 * done on this thread, so that it completes in the order of the calls, or it is refused.
 */
import fs from 'node:fs';
import { MessagePort, Worker } from 'node:worker_threads';
import zlib from 'node:zlib';
import { zlibOf } from '../../app/js/appCrypto.ts';
import { callBackOnTick } from '../../app/js/callBackOnTick.ts';
import { awaitNextIteration } from './realWork.ts';
import { intercept, invoke, redirect, refuse } from './replace.ts';

const READS = ['readFile', 'readdir', 'readlink', 'stat', 'lstat', 'access'];
const USE_SYNCHRONOUS = [
  'real asynchronous work',
  'use its synchronous form, mock it, or call it before simulate()',
] as const;

const interceptZlib = (): void => {
  const compressors = Object.keys(zlib).filter((name) => `${name}Sync` in zlib);
  redirect(zlib, compressors, ({ realm }) => zlibOf(realm));
  // All compression streams inherit from one class that is not exported.
  const base = Object.getPrototypeOf(Object.getPrototypeOf(Reflect.get(zlib, 'Gzip').prototype)) as object;
  refuse(base, '_transform', 'zlib', ...USE_SYNCHRONOUS);
};

const interceptReads = (): void => {
  for (const name of READS) {
    const read = (args: readonly unknown[]): unknown => invoke(fs, `${name}Sync`, args);
    intercept(fs, name, ({ realm }, { args }) => callBackOnTick(realm, args, () => read(args.slice(0, -1))));
    intercept(fs.promises, name, async (_, { args: [file, ...rest] }) =>
      read([(file as Partial<fs.promises.FileHandle> | undefined)?.fd ?? file, ...rest]),
    );
  }
  intercept(fs, 'open', ({ realm }, { args }) =>
    callBackOnTick(realm, args, () => invoke(fs, 'openSync', args.slice(0, -1))),
  );
  // Streams call `fs.read` with all six arguments.
  intercept(fs, 'read', ({ realm }, { args, real }) => {
    const [, buffer, , , , done] = args;
    if (typeof done !== 'function') return real(...args);
    const withBuffer = (error: unknown, count: unknown): unknown => done(error, count, buffer);
    return callBackOnTick(realm, [withBuffer], () => invoke(fs, 'readSync', args.slice(0, -1)));
  });
  intercept(fs, 'close', ({ realm }, { args: [file, done = () => {}] }) =>
    callBackOnTick(realm, [done], () => fs.closeSync(file as number)),
  );
};

type Constructor = new (...args: readonly unknown[]) => object;

/** V8 compiles on threads of its own, which no async hook shows. */
const interceptWebAssembly = (): void => {
  const wasm = Reflect.get(globalThis, 'WebAssembly') as { Module: Constructor; Instance: Constructor } | undefined;
  if (wasm === undefined) return;
  const compile = (code: unknown, options: unknown): object => new wasm.Module(code, options);
  const instantiate = (code: unknown, imports: unknown, options: unknown): object => {
    if (code instanceof wasm.Module) return new wasm.Instance(code, imports);
    const module = compile(code, options);
    return { module, instance: new wasm.Instance(module, imports) };
  };
  const codeOf = async (source: unknown): Promise<ArrayBuffer> => ((await source) as Response).arrayBuffer();
  for (const [name, make] of Object.entries({ compile, instantiate })) {
    intercept(wasm, name, async (_, { args }) => make(args[0], args[1], args[2]));
    intercept(wasm, `${name}Streaming`, async (_, { args }) => make(await codeOf(args[0]), args[1], args[2]));
  }
};

export const interceptThreads = (): void => {
  interceptZlib();
  interceptReads();
  interceptWebAssembly();
  intercept(Atomics, 'waitAsync', (script) =>
    script.refuse('Atomics.waitAsync', 'threads', 'mock the code that uses it'),
  );
  refuse(Worker.prototype, 'postMessage', 'worker.postMessage', 'threads', 'mock the code that uses the worker');
  // A message between two ports of this thread arrives in Node's next iteration.
  intercept(MessagePort.prototype, 'postMessage', ({ loop }, { args, real }) => {
    awaitNextIteration(loop);
    return real(...args);
  });
};

/**
 * Replaces the functions with which a script would start work on another thread. That work
 * completes in the order of the calls, or it is refused.
 */
import { MessagePort, Worker } from 'node:worker_threads';
import { interceptAddOns } from '../addOns/addOns.ts';
import { interceptFiles } from './files.ts';
import { awaitNextIteration } from './realWork.ts';
import { intercept, refuse } from '../replace.ts';
import { interceptThreadPool } from './threadPool.ts';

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
  interceptThreadPool();
  interceptFiles();
  interceptAddOns();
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

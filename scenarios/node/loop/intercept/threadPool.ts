/**
 * Makes the jobs of `crypto` and `zlib` repeat exactly in a script.
 *
 * Invariant: simulated time waits for a job, and each result is handed over in the turn that its call has reserved.
 */
import crypto from 'node:crypto';
import zlib from 'node:zlib';
import { ScenarioError } from '../../../../engine/core/errors.ts';
import { zlibOf } from '../../runtime/crypto.ts';
import { callBackOnTick } from '../../runtime/callBackOnTick.ts';
import { ZLIB_HANDLES } from '../../internals/zlib.ts';
import { runOutsideScript } from '../context.ts';
import type { ScriptProcess } from '../scriptProcess.ts';
import { type AnyFunction, intercept, invoke, redirect } from '../replace.ts';

/** The functions of `crypto` that start a job if they get a callback, and that have no seeded counterpart. */
const CRYPTO_JOBS = [
  'generateKeyPair',
  'generatePrime',
  'checkPrime',
  'sign',
  'verify',
  'diffieHellman',
  'argon2',
  'encapsulate',
  'decapsulate',
];
const BITS_PER_BYTE = 8;

/** Starts real work, and keeps simulated time still until it has ended. Results arrive in the order of the calls. */
export const inOrder = <Result>(process: ScriptProcess, start: () => Promise<Result>): Promise<Result> => {
  const { loop } = process;
  const result = runOutsideScript(start);
  const forget = (): void => void loop.waits.endWork(result);
  loop.waits.addWork(result, () => new ScenarioError("a job of Node's thread pool did not finish"));
  runOutsideScript(() => void result.then(forget, forget));
  // No turn begins while a module loads, so its top-level `await` could not wait for one.
  return loop.waits.hasImports ? result : new Promise((resolve) => process.post(() => resolve(result)));
};

/** Returns a secret key like the given one, with seeded bytes. A key pair is returned as it is. */
const seeded = (made: crypto.webcrypto.CryptoKey): unknown => {
  if (made.type !== 'secret') return made;
  const { length = 0 } = made.algorithm as { length?: number };
  if (length === 0 || length % BITS_PER_BYTE !== 0 || !/^(?:AES-(?!OCB)|HMAC)/.test(made.algorithm.name)) return made;
  const raw = crypto.randomBytes(length / BITS_PER_BYTE);
  return crypto.webcrypto.subtle.importKey('raw', raw, made.algorithm, made.extractable, made.usages);
};

const interceptCrypto = (): void => {
  const subtle = Object.getPrototypeOf(crypto.webcrypto.subtle) as object;
  for (const name of Object.getOwnPropertyNames(subtle).filter((one) => one !== 'constructor'))
    intercept(subtle, name, (process, { args, real }) => {
      const result = inOrder(process, () => real(...args) as Promise<crypto.webcrypto.CryptoKey>);
      return name === 'generateKey' ? result.then(seeded) : result;
    });
  intercept(crypto, 'generateKey', ({ realm }, { args }) =>
    callBackOnTick(realm, args, () => invoke(crypto, 'generateKeySync', args.slice(0, -1))),
  );
  for (const name of CRYPTO_JOBS)
    intercept(crypto, name, (process, { args, real }) => {
      const done = args.at(-1);
      if (typeof done !== 'function') return real(...args);
      let end: AnyFunction = () => {};
      // The call is not inside the promise's executor, so that an invalid argument throws as it does in Node.js.
      const start = (): Promise<readonly unknown[]> => {
        real(...args.slice(0, -1), (...values: readonly unknown[]) => end(values));
        return new Promise((resolve) => (end = resolve as AnyFunction));
      };
      return void inOrder(process, start).then((values) => process.realm.tick(() => done(...values)));
    });
};

/** The function that each handle calls when it has done a step. */
const callbacks = new WeakMap<object, AnyFunction>();

/** Does each step of a compression stream on this thread, and reports it in a later turn. */
const interceptZlib = (): void => {
  const compressors = Object.keys(zlib).filter((name) => `${name}Sync` in zlib);
  redirect(zlib, compressors, ({ realm }) => zlibOf(realm));
  for (const prototype of ZLIB_HANDLES) {
    intercept(prototype, 'init', (_, { self, args, real }) => {
      callbacks.set(self as object, args.find((arg) => typeof arg === 'function') as AnyFunction);
      return real(...args);
    });
    intercept(prototype, 'write', (process, { self, args }) => {
      const callback =
        callbacks.get(self as object) ??
        process.refuse('zlib', 'a stream from outside the body', 'create it inside the body');
      invoke(self as object, 'writeSync', args);
      if (process.loop.waits.hasImports) process.realm.tick(() => callback.call(self));
      else process.post(() => callback.call(self));
    });
  }
};

export const interceptThreadPool = (): void => {
  interceptCrypto();
  interceptZlib();
};

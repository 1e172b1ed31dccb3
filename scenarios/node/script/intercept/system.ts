/** Intercepts the randomness, file access, output and uncaught errors of a script (a `simulate()` test body). */
import childProcess from 'node:child_process';
import crypto from 'node:crypto';
import fs from 'node:fs';
import zlib from 'node:zlib';
import { callBackOnTick } from '../../app/js/callBackOnTick.ts';
import { randomFraction, zlibOf } from '../../app/js/appCrypto.ts';
import { runOutsideScript } from '../context.ts';
import type { ScriptProcess } from '../scriptProcess.ts';
import { type AnyFunction, type InterceptedCall, intercept, invoke, realProcess, redirect } from './replace.ts';

const CRYPTO = ['randomBytes', 'randomInt', 'randomFill', 'randomFillSync', 'randomUUID', 'pbkdf2', 'scrypt', 'hkdf'];
const READS = ['readFile', 'readdir', 'readlink', 'stat', 'lstat', 'access'];
const WRITES = ['writeFile', 'appendFile', 'copyFile', 'rename', 'mkdir', 'mkdtemp', 'rm', 'unlink'];
const CONSOLE = [
  'log',
  'info',
  'debug',
  'warn',
  'error',
  'trace',
  'dir',
  'table',
  'group',
  'count',
  'timeEnd',
  'assert',
];

const interceptRandomness = (): void => {
  intercept(Math, 'random', ({ host }) => randomFraction(host));
  redirect(crypto, CRYPTO, (script) => script.crypto);
  redirect(crypto.webcrypto, ['getRandomValues', 'randomUUID'], (script) => script.crypto);
};

/** Makes thread pool operations run synchronously, so that they complete in the order of the calls. */
const interceptThreadPool = (): void => {
  const compressors = Object.keys(zlib).filter((name) => `${name}Sync` in zlib);
  redirect(zlib, compressors, ({ realm }) => zlibOf(realm));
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

/**
 * Makes a function fail the test if the test body calls it. The call is allowed while a module loads, because a module
 * loader may compile in a child process and write a cache.
 */
const refuse = (owner: object, name: string, ...refusal: Parameters<ScriptProcess['refuse']>): void =>
  intercept(owner, name, (script, { args, real }) =>
    script.loop.imports.size + script.loop.requireDepth > 0
      ? runOutsideScript(() => real(...args))
      : script.refuse(...refusal),
  );

const refuseSideEffects = (): void => {
  for (const owner of [fs, fs.promises])
    for (const name of WRITES) refuse(owner, name, `fs.${name}`, 'asynchronous writes to files', `use fs.${name}Sync`);
  const children = ['child processes', 'mock the call, or use up(), which has real ports'] as const;
  refuse(childProcess.ChildProcess.prototype, 'spawn', 'child_process.spawn', ...children);
  for (const name of ['exec', 'execFile', 'fork', 'spawnSync', 'execSync', 'execFileSync'])
    refuse(childProcess, name, `child_process.${name}`, ...children);
  intercept(process, 'exit', (script) =>
    script.refuse('process.exit', 'ending the process', 'return or throw instead'),
  );
};

/** Writes a script's output outside the simulation, because test runners collect it with real timers and channels. */
const interceptOutput = (): void => {
  for (const name of CONSOLE)
    intercept(console, name, ({ loop }, { args, real }) =>
      loop.isSilent ? undefined : runOutsideScript(() => real(...args)),
    );
  for (const output of [process.stdout, process.stderr])
    intercept(output, 'write', ({ loop, realm }, { args, real }) => {
      const done = args.find((arg) => typeof arg === 'function');
      if (!loop.isSilent) runOutsideScript(() => real(...args.filter((arg) => arg !== done)));
      if (done !== undefined) realm.tick(() => void done(null));
      return true;
    });
};

const interceptUncaughtErrors = (): void => {
  const guarded = ({ loop }: ScriptProcess, { args: [callback, ...rest], real }: InterceptedCall): unknown =>
    real(() => loop.guard(() => void (callback as AnyFunction)(...rest)));
  intercept(globalThis, 'queueMicrotask', guarded);
  for (const owner of new Set([process, realProcess])) intercept(owner, 'nextTick', guarded);
  intercept(realProcess, 'emit', ({ loop }, { args, real }) => {
    const [event, error] = args;
    if (loop.state === 'ended' || (event !== 'unhandledRejection' && event !== 'uncaughtException'))
      return runOutsideScript(() => real(...args));
    loop.fail(error);
    return true;
  });
};

export const interceptSystem = (): void => {
  interceptRandomness();
  interceptThreadPool();
  refuseSideEffects();
  interceptOutput();
  interceptUncaughtErrors();
  // Use the real `node:module`, since a test runner may give its tests a substitute.
  intercept(realProcess.getBuiltinModule('node:module').prototype, 'require', ({ loop }, { args, real }) => {
    loop.requireDepth++;
    try {
      return real(...args);
    } finally {
      loop.requireDepth--;
    }
  });
};

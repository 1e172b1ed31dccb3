/** Intercepts the randomness, side effects, output and uncaught errors of a script. */
import childProcess from 'node:child_process';
import cluster from 'node:cluster';
import crypto from 'node:crypto';
import { randomFraction } from '../../runtime/crypto.ts';
import { runOutsideScript } from '../context.ts';
import type { ScriptProcess } from '../scriptProcess.ts';
import { realProcess } from '../../internals/process.ts';
import { type AnyFunction, type InterceptedCall, intercept, invoke, redirect, refuse } from '../replace.ts';

const CRYPTO = ['randomBytes', 'randomInt', 'randomFill', 'randomFillSync', 'randomUUID', 'pbkdf2', 'scrypt', 'hkdf'];
const UUID_TIME_DIGITS = 12;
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
  // Node.js's own functions check the arguments of these two.
  intercept(crypto, 'generateKeySync', (script, { args, real }) => {
    const { symmetricKeySize } = real(...args) as crypto.KeyObject;
    return crypto.createSecretKey(invoke(script.crypto, 'randomBytes', [symmetricKeySize]) as Buffer);
  });
  intercept(crypto, 'randomUUIDv7', (script, { args, real }) => {
    real(...args);
    const time = Date.now().toString(16).padStart(UUID_TIME_DIGITS, '0');
    return String(invoke(script.crypto, 'randomUUID', [])).replace(/^\w+-\w+-4/, `${time.replace(/.{4}$/, '-$&')}-7`);
  });
};

const refuseSideEffects = (): void => {
  const children = ['child processes', 'mock the call, or use up(), which has real ports'] as const;
  refuse(childProcess.ChildProcess.prototype, 'spawn', 'child_process.spawn', ...children);
  for (const name of ['exec', 'execFile', 'spawnSync', 'execSync', 'execFileSync'])
    refuse(childProcess, name, `child_process.${name}`, ...children);
  const forks = ['child processes', 'run each process with sim.start, on a machine of its own'] as const;
  refuse(childProcess, 'fork', 'child_process.fork', ...forks);
  refuse(cluster, 'fork', 'cluster.fork', ...forks);
  intercept(process, 'exit', (script) =>
    script.refuse('process.exit', 'ending the process', 'return or throw instead'),
  );
};

/** Writes a script's output outside the simulation, because test runners collect it with real timers and channels. */
const interceptOutput = (): void => {
  for (const name of CONSOLE)
    intercept(console, name, ({ loop }, { args, real }) =>
      loop.hooks.isSilent?.() === true ? undefined : runOutsideScript(() => real(...args)),
    );
  for (const output of [process.stdout, process.stderr])
    intercept(output, 'write', ({ loop, realm }, { args, real }) => {
      const done = args.find((arg) => typeof arg === 'function');
      if (loop.hooks.isSilent?.() !== true) runOutsideScript(() => real(...args.filter((arg) => arg !== done)));
      if (done !== undefined) realm.tick(() => void done(null));
      return true;
    });
};

const interceptUncaughtErrors = (): void => {
  const guarded = (script: ScriptProcess, { args: [callback, ...rest], real }: InterceptedCall): unknown =>
    real(() => script.guard(() => void (callback as AnyFunction)(...rest)));
  intercept(globalThis, 'queueMicrotask', guarded);
  for (const owner of new Set([process, realProcess])) intercept(owner, 'nextTick', guarded);
  intercept(realProcess, 'emit', ({ loop, program }, { args, real }) => {
    const [event, error, promise] = args;
    const isUncaught = event === 'unhandledRejection' || event === 'uncaughtException';
    if (!isUncaught || (loop.state === 'ended' && program === null)) return runOutsideScript(() => real(...args));
    if (program === null) loop.fail(error, 'uncaught');
    else program.uncaught(error, event, promise);
    return true;
  });
};

export const interceptSystem = (): void => {
  interceptRandomness();
  refuseSideEffects();
  interceptOutput();
  interceptUncaughtErrors();
  // `path.resolve` asks the real `process`.
  intercept(realProcess, 'cwd', ({ program }, { real }) => program?.directory ?? real());
};

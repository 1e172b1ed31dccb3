/**
 * Keeps the entries of each program apart in the registries that it shares with all others: the subscribers and stores
 * of `diagnostics_channel`, and Web Locks. A program reaches them through Node's own objects, so these are intercepted.
 *
 * Invariant: an entry serves only the program that has made it, and is removed when that ends.
 */
import { type Channel, channel } from 'node:diagnostics_channel';
import { builtinModule } from '../../internals/process.ts';
import { currentProcess, runOutsideScript } from '../context.ts';
import { type AnyFunction, type InterceptedCall, intercept, invoke } from '../replace.ts';
import type { ScriptProcess } from '../scriptProcess.ts';

const NEVER = new Promise(() => {});

const prefixes = new WeakMap<ScriptProcess, string>();
let programs = 0;

/** Returns the name under which Node.js knows a program's lock or broadcast channel. */
export const privateName = (script: ScriptProcess, name: unknown): string =>
  `${prefixes.getOrInsertComputed(script, () => `program-${++programs}:`)}${String(name)}`;

const interceptPrograms = (
  owner: object,
  name: string,
  inProgram: (script: ScriptProcess, call: InterceptedCall) => unknown,
): void =>
  intercept(owner, name, (script, call) =>
    script.program === null ? call.real(...call.args) : inProgram(script, call),
  );

const filters = new WeakMap<ScriptProcess, WeakMap<object, AnyFunction>>();

/** Returns a callback that does nothing for the messages of other processes. */
const filterOf = (script: ScriptProcess, callback: unknown): unknown =>
  typeof callback === 'function'
    ? filters
        .getOrInsertComputed(script, () => new WeakMap())
        .getOrInsert(callback, (...args) => (currentProcess() === script ? callback(...args) : undefined))
    : callback;

/** A channel has this prototype while anything listens to it. */
const activeChannelPrototype = (): object => {
  const [probe, listener] = [channel(Symbol('probe')), (): void => {}];
  probe.subscribe(listener);
  const prototype = Object.getPrototypeOf(probe) as object;
  probe.unsubscribe(listener);
  return prototype;
};

const interceptChannels = (): void => {
  const prototype = runOutsideScript(activeChannelPrototype);
  const atEnd = (script: ScriptProcess, self: unknown, method: string, entry: unknown): void =>
    script.atEnd(() => void runOutsideScript(() => invoke(self as Channel, method, [entry])));
  interceptPrograms(prototype, 'subscribe', (script, { self, args: [callback], real }) => {
    real(filterOf(script, callback));
    atEnd(script, self, 'unsubscribe', filterOf(script, callback));
  });
  interceptPrograms(prototype, 'unsubscribe', (script, { args: [callback], real }) => real(filterOf(script, callback)));
  interceptPrograms(prototype, 'bindStore', (script, { self, args: [store, transform], real }) => {
    real(store, filterOf(script, transform));
    atEnd(script, self, 'unbindStore', store);
  });
};

/** The end of a program releases its locks, and neither grants it one nor settles its requests. */
const requestLock = (script: ScriptProcess, { args: [name, ...others], real }: InterceptedCall): unknown => {
  const callback = others.pop();
  if (typeof callback !== 'function') return real(name, ...others, callback);
  const { promise: ended, resolve: end } = Promise.withResolvers<void>();
  const granted = (lock: { readonly mode: string } | null): unknown =>
    script.hasEnded || Promise.race([callback(lock && { name: String(name), mode: lock.mode }), ended]);
  script.atEnd(end);
  return (real(privateName(script, name), ...others, granted) as Promise<unknown>).finally(() => {
    script.cleanups.delete(end);
    return script.hasEnded ? NEVER : undefined;
  });
};

const queryLocks = async (script: ScriptProcess, { real }: InterceptedCall): Promise<object> => {
  const prefix = privateName(script, '');
  const lists = Object.entries((await real()) as Record<string, readonly { readonly name: string }[]>);
  const own = (locks: readonly { readonly name: string }[]): readonly object[] =>
    locks.flatMap((lock) => (lock.name.startsWith(prefix) ? [{ ...lock, name: lock.name.slice(prefix.length) }] : []));
  return Object.fromEntries(lists.map(([key, locks]) => [key, own(locks)]));
};

export const interceptRegistries = (): void => {
  interceptChannels();
  const locks = Object.getPrototypeOf(builtinModule('worker_threads')['locks']) as object;
  interceptPrograms(locks, 'request', requestLock);
  interceptPrograms(locks, 'query', queryLocks);
};

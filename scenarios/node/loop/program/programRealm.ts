/**
 * The globals of a program: a `vm` context that shares Node's microtask queue.
 * Node's own modules therefore work in it, while `globalThis` and the prototypes of its literals are the program's.
 */
import { Script, constants, createContext, runInThisContext } from 'node:vm';
import type { LoaderRealm } from '../../runtime/runtime.ts';
import type { ScriptProcess } from '../scriptProcess.ts';
import { broadcastChannelOf } from './ownMembers.ts';
import { timelineOf } from './programTimeline.ts';

const nodeGlobal = runInThisContext('globalThis') as Record<string, unknown>;

/** The globals that `simulate` intercepts. Under Jest, the test has its own. */
const INTERCEPTED = [
  ...['Timeout', 'Interval', 'Immediate'].flatMap((kind) => [`set${kind}`, `clear${kind}`]),
  ...['queueMicrotask', 'AbortSignal', 'WebAssembly', 'Atomics', 'Intl', 'Temporal'],
];
const FUNCTIONS = ['fetch', 'structuredClone', 'atob', 'btoa', 'crypto', 'navigator', 'performance'];
/** The objects that a global has behind the getters of its class. */
const INNER: Readonly<Record<string, readonly string[]>> = { crypto: ['subtle'], navigator: ['locks'] };
/** The classes for binary data have no literals, and a `Buffer` must be a `Uint8Array`. */
const BINARY = /^(?:\w+Array|\w*ArrayBuffer|DataView)$/;
/** The classes of which Node.js hands its own instances to a program, such as errors and promises. */
const BRIDGED =
  'Object Array Function Promise RegExp Date Map Set Error TypeError RangeError SyntaxError AggregateError';

/** Node's classes are not enumerable, unlike what test runners add. */
const isNodeClass = (name: string): boolean =>
  /^[A-Z]/.test(name) && Object.getOwnPropertyDescriptor(nodeGlobal, name)?.enumerable === false;

const scripts = new Map<string, Script>();
let sharedNames: readonly string[] | undefined;

const sharedNamesOf = (global: object): readonly string[] =>
  (sharedNames ??= Object.getOwnPropertyNames(nodeGlobal).filter(
    (name) =>
      [...INTERCEPTED, ...FUNCTIONS].includes(name) || (isNodeClass(name) && (!(name in global) || BINARY.test(name))),
  ));

/** Makes `instanceof` of the program's basic classes also accept the instances of Node's. */
export const bridgeClasses = ({ global }: LoaderRealm): void => {
  const isInstance = Function.prototype[Symbol.hasInstance];
  for (const name of BRIDGED.split(' ')) {
    const Own = global[name] as object;
    const value = function (this: object, instance: unknown): boolean {
      return isInstance.call(this, instance) || (this === Own && isInstance.call(nodeGlobal[name], instance));
    };
    Object.defineProperty(Own, Symbol.hasInstance, { value, writable: true, configurable: true });
  }
};

export const createRealm = (process: ScriptProcess): LoaderRealm => {
  const context = createContext(constants.DONT_CONTEXTIFY);
  const run = <Value>(code: string): Value =>
    (scripts.get(code) ?? (scripts.set(code, new Script(code)).get(code) as Script)).runInContext(context) as Value;
  const global = run<Record<string, unknown>>('globalThis');
  const { shared } = process.loop;
  const own: Record<string, unknown> = { ...timelineOf(process), BroadcastChannel: broadcastChannelOf(process) };
  const valueOf = (name: string): unknown => {
    const value = (INTERCEPTED.includes(name) && Reflect.get(globalThis, name)) || nodeGlobal[name];
    for (const member of INNER[name] ?? []) shared.share(Reflect.get(value as object, member));
    // The program's own object is built on Node's class.
    shared.share(name === 'performance' ? EventTarget : value);
    return own[name] ?? value;
  };
  // Node.js loads the code of many globals when they are first read.
  for (const name of sharedNamesOf(global)) {
    const set = (value: unknown): unknown =>
      Object.defineProperty(global, name, { value, writable: true, configurable: true })[name];
    Object.defineProperty(global, name, { get: () => set(valueOf(name)), set, configurable: true });
  }
  return { context, global, run, tick: process.realm.tick };
};

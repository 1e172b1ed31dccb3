/**
 * Reads the state of one object, whatever its kind.
 *
 * Invariant: no code of the user's or of a package runs, except the getters with which a module exports its variables.
 */
import { hash } from 'node:crypto';
import { inspect, types } from 'node:util';
import { BOOKKEEPING, listenersOf } from '../../internals/emitters.ts';
import { hiddenOf, keysOf, variablesIn } from '../../internals/inspector.ts';
import { MOCK_MARK } from '../../loop/replace.ts';

/** Keys and values in turn. A key that is no string stands for an entry, or for another part without a name. */
export type Members = readonly unknown[];

/** Stands for a member that does not exist. */
export const MISSING: unique symbol = Symbol('missing');
/** Stands for a member that only a getter, a proxy or its class can read. */
export const GUARDED: unique symbol = Symbol('guarded');

/** The members that say nothing about an object's state. A function's prototype is followed separately. */
const VOLATILE = new Set<unknown>([...BOOKKEEPING, 'prototype']);

export const isObject = (value: unknown): value is object => Object(value) === value;

const targets = new WeakMap<object, unknown>();

/** Returns the object behind any proxies. */
export const targetOf = (value: unknown): unknown =>
  types.isProxy(value)
    ? targetOf(targets.getOrInsertComputed(value as object, (proxy) => hiddenOf(proxy).slots.get('[[Target]]')))
    : value;

export const ownValue = (object: object, key: PropertyKey): unknown =>
  Object.getOwnPropertyDescriptor(object, key)?.value;

/** Returns the prototypes of an object, without the root of all. */
export const prototypesOf = (object: object): readonly object[] => {
  const prototype = targetOf(Object.getPrototypeOf(object)) as object | null;
  if (prototype === null) return [];
  const isRoot = Object.getPrototypeOf(prototype) === null && Object.hasOwn(prototype, 'isPrototypeOf');
  return isRoot ? [] : [prototype, ...prototypesOf(prototype)];
};

/** Whether an object holds the exports of an ES module, as Node.js, a test runner or a compiler presents them. */
export const isModule = (value: unknown): boolean => {
  const target = targetOf(value);
  if (!isObject(target)) return false;
  if (ownValue(target, Symbol.toStringTag) === 'Module') return true;
  return typeof target === 'object' && ownValue(target, '__esModule') === true;
};

/** Whether a value is a mock of Vitest, Jest or `node:test`. */
export const isMock = (value: unknown): boolean =>
  typeof value === 'function' &&
  (types.isProxy(value)
    ? typeof (value as { mock?: { callCount?: unknown } }).mock?.callCount === 'function' || isMock(targetOf(value))
    : Object.hasOwn(value, MOCK_MARK));

const exportOf = (module: object, key: string): unknown => {
  try {
    return Reflect.get(module, key);
  } catch {
    // The variable is not initialised yet, or the module's mock lacks it.
    return MISSING;
  }
};

/** Returns `object[key]`, `MISSING` or `GUARDED`. */
export const memberOf = (object: object, key: string): unknown => {
  if (object === globalThis || isModule(object)) return exportOf(object, key);
  if (types.isProxy(object) || key.startsWith('#')) return GUARDED;
  const descriptor = Object.getOwnPropertyDescriptor(object, key);
  if (descriptor !== undefined) return 'value' in descriptor ? descriptor.value : GUARDED;
  const prototype = Object.getPrototypeOf(object) as object | null;
  return prototype === null ? MISSING : memberOf(prototype, key);
};

const privateClasses = new WeakMap<object, boolean>();

const declaresPrivate = (maker: unknown): boolean =>
  typeof maker === 'function' &&
  privateClasses.getOrInsertComputed(maker, () => /^class\b[^]*#[\w$]/.test(Function.prototype.toString.call(maker)));

const hasSlots = (object: object): boolean =>
  types.isPromise(object) ||
  types.isGeneratorObject(object) ||
  declaresPrivate(object) ||
  prototypesOf(object).some((prototype) => declaresPrivate(ownValue(prototype, 'constructor')));

const slotsOf = (object: object): Members => {
  const { slots, scopes } = hiddenOf(object);
  const locals = types.isGeneratorObject(object) ? scopes.slice(0, 1).flatMap(variablesIn) : [];
  return [...slots, ...locals].flatMap(([name, value]) => {
    if (!name.startsWith('[[')) return [name, value];
    if (name === '[[Entries]]') return [];
    return [Symbol.for(name), name.endsWith('Location]]') ? JSON.stringify(value) : value];
  });
};

const digestOf = (bytes: ArrayBufferLike | ArrayBufferView): string =>
  bytes.byteLength === 0 ? '' : hash('sha1', ArrayBuffer.isView(bytes) ? (bytes as Uint8Array) : new Uint8Array(bytes));

const entriesOf = (object: object): Members => {
  const entries: unknown[] = [];
  const add = (value: unknown, key: unknown): void => void entries.push(0, key, 0, value);
  if (types.isMap(object)) Map.prototype.forEach.call(object, add);
  else if (types.isSet(object)) Set.prototype.forEach.call(object, add);
  else if (types.isDate(object)) entries.push(0, Date.prototype.getTime.call(object));
  return entries;
};

/** `isLeaf` is true for an object of Node.js that creates its parts lazily, so that only its description counts. */
export const membersOf = (object: object, isLeaf: boolean): Members => {
  if (isLeaf) return [0, inspect(object, { maxStringLength: null, maxArrayLength: null })];
  if (ArrayBuffer.isView(object) || types.isAnyArrayBuffer(object)) return [0, digestOf(object)];
  if (isModule(object)) return Object.getOwnPropertyNames(object).flatMap((key) => [key, exportOf(object, key)]);
  const members: unknown[] = [];
  if (Array.isArray(object)) Array.prototype.forEach.call(object, (item, index) => members.push(index, item));
  // Async hooks add members to a promise, and an error that fails a test gets a longer message.
  else if (!types.isPromise(object) && !types.isNativeError(object))
    for (const key of Reflect.ownKeys(object)) {
      if (VOLATILE.has(key)) continue;
      const descriptor = Object.getOwnPropertyDescriptor(object, key) as PropertyDescriptor;
      members.push(key, 'value' in descriptor ? descriptor.value : (descriptor.get ?? descriptor.set));
    }
  const listeners = listenersOf(object)?.flatMap((listener) => [0, listener]) ?? [];
  return members.concat(listeners, entriesOf(object), hasSlots(object) ? slotsOf(object) : []);
};

/** Returns the entries of a `WeakMap` or `WeakSet`, or undefined for another object. */
export const weakEntriesOf = (object: object): ReadonlyMap<unknown, unknown> | undefined => {
  if (!types.isWeakMap(object) && !types.isWeakSet(object)) return undefined;
  const valueOf = (key: unknown): unknown =>
    types.isWeakSet(object) || WeakMap.prototype.get.call(object, key as object);
  return new Map(keysOf(object).map((key) => [key, valueOf(key)]));
};

/** A mock that has replaced a value is the test runner's to restore. */
export const isSame = (before: unknown, after: unknown): boolean => Object.is(before, after) || isMock(after);

/** Returns the key of a member that differs, or `MISSING` if none does. */
export const changedKey = (before: Members, after: Members): unknown => {
  if (before.length === after.length && before.every((value, index) => Object.is(value, after[index]))) return MISSING;
  const [old, now] = [before, after].map((members) => {
    const values = new Map<unknown, unknown[]>();
    for (let index = 0; index < members.length; index += 2)
      values.getOrInsert(members[index], []).push(members[index + 1]);
    return values;
  }) as [Map<unknown, unknown[]>, Map<unknown, unknown[]>];
  for (const key of new Set([...old.keys(), ...now.keys()])) {
    const [first, second] = [old.get(key) ?? [], now.get(key) ?? []];
    const isSpy = typeof key === 'string' && isMock(second[0]);
    if (!isSpy && (first.length !== second.length || first.some((value, index) => !Object.is(value, second[index]))))
      return key;
  }
  return MISSING;
};

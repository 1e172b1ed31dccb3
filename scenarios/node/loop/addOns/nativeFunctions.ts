/**
 * Replaces the native functions of an add-on. Node-API makes them read-only by default, so an owner that cannot be changed
 * is replaced with a copy, and an instance gets methods of its own in front of those of its class.
 */
import { types } from 'node:util';
import { runInThisContext } from 'node:vm';
import { type AnyFunction, type InterceptedCall, replace, sourceOf } from '../replace.ts';

/** A call of a function or constructor of an add-on. A constructor has no `self`. */
export interface NativeCall extends InterceptedCall {
  readonly name: string;
}

export type NativeHandler = (call: NativeCall) => unknown;

/** The exports, a namespace, a class, its prototype and a method are four steps apart. */
const DEPTH_MAX = 4;
const GLOBALS = [globalThis, runInThisContext('globalThis') as object];

/** The objects and functions whose members have been replaced. */
const seen = new WeakSet<object>();
const replacements = new WeakSet<object>();

export const isReplaced = (value: unknown): boolean => replacements.has(value as object);

const isNative = (value: unknown): value is AnyFunction =>
  typeof value === 'function' &&
  sourceOf(value).endsWith('{ [native code] }') &&
  !GLOBALS.some((global) => Object.hasOwn(global, value.name) && Reflect.get(global, value.name) === value);

const isData = (value: object): boolean =>
  Array.isArray(value) ||
  ArrayBuffer.isView(value) ||
  [types.isAnyArrayBuffer, types.isDate, types.isMap, types.isSet, types.isPromise, types.isProxy, Error.isError].some(
    (is) => is(value),
  );

const isOfAddOn = (value: unknown): value is object =>
  isNative(value) || (typeof value === 'object' && value !== null && !isData(value));

const membersOf = (owner: object): readonly (readonly [string, PropertyDescriptor])[] =>
  Object.entries(Object.getOwnPropertyDescriptors(owner)).filter(
    ([name, { value }]) => name !== 'constructor' && isOfAddOn(value),
  );

/** Sends the calls of `owner[name]` to `handle`. */
export const replaceFunction = (owner: object, name: string, handle: NativeHandler): void => {
  replace(owner, name, {
    apply: (original, self, args) =>
      handle({ name, self, args, real: (...others) => Reflect.apply(original, self, others) }),
    construct: (original, args, target) =>
      handle({
        name,
        self: undefined,
        args,
        real: (...others) => Reflect.construct(original, others, target),
      }) as object,
  });
  const proxy = Reflect.get(owner, name) as AnyFunction;
  replacements.add(proxy);
  // An instance would otherwise lead to the original class.
  if (Object.hasOwn(proxy.prototype ?? {}, 'constructor')) Reflect.set(proxy.prototype as object, 'constructor', proxy);
};

/** Returns `owner`, or a copy if it has read-only members that must be replaced. */
const writable = (owner: object): object => {
  if (membersOf(owner).every(([name, member]) => member.writable === true || name === 'prototype')) return owner;
  const descriptors = Object.getOwnPropertyDescriptors(owner) as Record<string, PropertyDescriptor>;
  for (const [name] of membersOf(owner)) (descriptors[name] as PropertyDescriptor).writable = true;
  if (typeof owner !== 'function') return Object.create(Object.getPrototypeOf(owner) as object, descriptors) as object;
  // A bound function has no members of its own, and passes on `new.target`. Unlike a method, a class needs no `this`.
  const copy = Function.prototype.bind.call(owner, undefined) as object;
  return Object.defineProperties(copy, descriptors);
};

/** Replaces the native functions in `owner[name]`: itself, its members, and the methods of its classes. */
export const replaceMember = (owner: object, name: string, handle: NativeHandler, depth: number = DEPTH_MAX): void => {
  const { value, writable: isWritable } = Object.getOwnPropertyDescriptor(owner, name) as PropertyDescriptor;
  const isPrototype = name === 'prototype';
  if (!isOfAddOn(value) || (isWritable !== true && !isPrototype)) return;
  if (depth > 0 && !seen.has(value)) {
    const own = isPrototype ? value : writable(value);
    if (own !== value) Reflect.set(owner, name, own);
    seen.add(own);
    for (const [key] of membersOf(own)) replaceMember(own, key, handle, depth - 1);
  }
  if (typeof value === 'function' && !replacements.has(value)) replaceFunction(owner, name, handle);
};

/** Returns what an add-on has handed out, with the native functions replaced that its exports do not reach. */
export const withReplacedMethods = (value: unknown, handle: NativeHandler): unknown => {
  if (!isOfAddOn(value) || seen.has(value) || replacements.has(value)) return value;
  if (typeof value === 'function') {
    const holder = { value };
    replaceMember(holder, 'value', handle);
    return holder.value;
  }
  const names = new Set(['constructor']);
  for (let own = value; Object.getPrototypeOf(own) !== null; own = Object.getPrototypeOf(own) as object)
    for (const name of Object.getOwnPropertyNames(own)) {
      const method: unknown = names.has(name) ? undefined : Object.getOwnPropertyDescriptor(own, name)?.value;
      names.add(name);
      if (!isNative(method) || replacements.has(method)) continue;
      seen.add(value);
      if (Reflect.defineProperty(value, name, { value: method, writable: true, configurable: true }))
        replaceFunction(value, name, handle);
    }
  return value;
};

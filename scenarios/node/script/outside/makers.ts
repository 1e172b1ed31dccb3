/** Finds out whose code has created a function or an object. */
import { types } from 'node:util';
import { type Hidden, fileOfScript, hiddenOf } from '../../internals/inspector.ts';
import { isModule, isObject, ownValue, prototypesOf, targetOf } from './members.ts';
import { type Owner, ownerOfFile } from './owners.ts';
import type { StateName } from './stateName.ts';

/** A function with a longer text is assumed to come from the same package as another with that text. */
const TEXT_LENGTH_MIN = 24;

const owners = new WeakMap<object, Owner>();
const packageTexts = new Map<string, Owner>();

export const textOf = (call: object): string => Function.prototype.toString.call(call);

/** `hidden` lets a caller that also needs the function's scopes share one call of the inspector. */
export const ownerOfFunction = (call: object, hidden: () => Hidden = () => hiddenOf(call)): Owner =>
  owners.getOrInsertComputed(call, () => {
    const text = textOf(call);
    if (text.endsWith('{ [native code] }')) return ownerOfFile(undefined);
    const owner = packageTexts.get(text) ?? ownerOfFile(fileOfScript(hidden().scriptId));
    if (owner.kind === 'harmless' && text.length > TEXT_LENGTH_MIN) packageTexts.set(text, owner);
    return owner;
  });

/** Returns the owners of an object's classes, without those of the language, such as `Map`, and `Buffer`. */
export const makersOf = (object: object): readonly Owner[] =>
  (ArrayBuffer.isView(object) ? [] : prototypesOf(object)).flatMap((prototype) => {
    const maker = targetOf(ownValue(prototype, 'constructor'));
    return typeof maker !== 'function' || textOf(maker).endsWith('{ [native code] }') ? [] : [ownerOfFunction(maker)];
  });

/** Whether a function is a class, in either syntax. */
export const isClass = (call: object): boolean => {
  const prototype = ownValue(call, 'prototype');
  return textOf(call).startsWith('class') || (isObject(prototype) && Reflect.ownKeys(prototype).length > 1);
};

export const isCollection = (value: unknown): boolean =>
  !types.isProxy(value) &&
  [Array.isArray, types.isSet, types.isMap, types.isWeakSet, types.isWeakMap].some((is) => is(value)) &&
  makersOf(value as object).length === 0;

/** Names an export after the module that defines it, if its getter shows which that is. */
export const exportName = (module: object, key: string, name: StateName): StateName => {
  if (name.maker !== undefined) return name;
  const target = targetOf(module) as object;
  const get = types.isModuleNamespaceObject(target) ? undefined : Object.getOwnPropertyDescriptor(target, key)?.get;
  const owner = get && ownerOfFunction(get);
  return { path: key, file: owner?.kind === 'user' ? owner.name : name.file };
};

/** Whether a method can see the object on which it is called. A namespace of functions, such as `Math`, has no state. */
export const mayUseReceiver = (holder: object, key: string, member: unknown): boolean => {
  const method = targetOf(member);
  if (typeof method !== 'function' || isModule(holder)) return false;
  if (ownerOfFunction(method).kind === 'closed') return !Object.hasOwn(holder, key);
  return /\b(?:this|super)\b/.test(textOf(method));
};

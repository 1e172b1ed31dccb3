/**
 * Finds the JavaScript around a native add-on. A client may queue a request there and pass it to the add-on later, from a
 * callback that is not the script's, so its classes and functions are refused too.
 */
import { EventEmitter } from 'node:events';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { packageOf } from '../../runtime/modules/loadProblems.ts';
import { runOutsideScript } from '../context.ts';
import { sourceOf } from '../replace.ts';
import { type NativeHandler, isReplaced, replaceFunction } from './nativeFunctions.ts';

const PACKAGE_FOLDER = /.*[\\/]node_modules[\\/](?:@[^\\/]+[\\/])?[^\\/]+/;

/** The optional dependencies of packages, by their folder. */
const optional = new Map<string, object>();

const textOf = (file: string): string => runOutsideScript(() => (existsSync(file) ? readFileSync(file, 'utf8') : ''));

const readOptional = (folder: string): object =>
  (JSON.parse(textOf(join(folder, 'package.json')) || '{}') as { optionalDependencies?: object })
    .optionalDependencies ?? {};

/** Whether the package of `file` contains the add-on, or installs it as the package for this platform. */
export const isAround = (file: string, addOn: { readonly file: string; readonly name: string }): boolean => {
  const [folder, name] = [PACKAGE_FOLDER.exec(file)?.[0], packageOf(addOn.file)];
  if (folder === undefined || name === null) return false;
  if (folder === PACKAGE_FOLDER.exec(addOn.file)?.[0]) return true;
  // A library that can do without the add-on lists it under its plain name.
  return name !== addOn.name && name in optional.getOrInsertComputed(folder, readOptional);
};

const guarded = new WeakSet<object>();

const isClass = (own: { readonly prototype?: object }): own is { readonly prototype: object } =>
  own.prototype !== undefined && (sourceOf(own).startsWith('class') || Reflect.ownKeys(own.prototype).length > 1);

/** Whether this is where a class's own methods end: at those of `EventEmitter`, or of any realm's `Object` or `Function`. */
const isBuiltIn = (owner: object): boolean =>
  owner === EventEmitter ||
  owner === EventEmitter.prototype ||
  Object.getPrototypeOf(owner) === null ||
  Object.hasOwn(owner, Symbol.hasInstance);

/** Inherited methods are replaced in the class itself, since other packages may share its parent. */
const guardClass = (own: { readonly prototype: object }, handle: NativeHandler): void => {
  if (guarded.has(own)) return;
  guarded.add(own);
  for (const owner of [own, own.prototype]) {
    const names = new Set(['constructor', 'prototype']);
    for (let from = owner; !isBuiltIn(from); from = Object.getPrototypeOf(from) as object) {
      for (const [name, member] of Object.entries(Object.getOwnPropertyDescriptors(from))) {
        const isMethod = typeof member.value === 'function' && member.writable === true && !names.has(name);
        names.add(name);
        if (isMethod && !isReplaced(member.value) && Reflect.defineProperty(owner, name, member))
          replaceFunction(owner, name, handle);
      }
    }
  }
};

/** Sends the calls of the classes and functions that a package's module defines and exports to `handle`. */
export const guardExports = (file: string, module: { readonly exports: unknown }, handle: NativeHandler): void => {
  if (guarded.has(module)) return;
  guarded.add(module);
  const [text, exported] = [textOf(file), Object(module.exports) as object];
  const isOwn = (value: unknown): value is { readonly prototype?: object } =>
    typeof value === 'function' && text.includes(sourceOf(value));
  const members = Object.entries(Object.getOwnPropertyDescriptors(exported));
  for (const own of new Set([exported, ...members.map(([, { value }]) => value as unknown)]))
    if (isOwn(own) && isClass(own) && !(own.prototype instanceof Error)) guardClass(own, handle);
  if (typeof exported === 'object')
    for (const [name, { value, writable }] of members)
      if (writable === true && isOwn(value) && !isClass(value) && !isReplaced(value))
        replaceFunction(exported, name, handle);
};

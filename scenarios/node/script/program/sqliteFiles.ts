/**
 * Keeps a program from opening a file with SQLite, whose native code would bypass the program's disk and
 * change the real one. A database in memory works.
 *
 * Invariant: each function of a binding that takes a file or SQL is guarded, or the binding is refused as a whole.
 */
import { readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { nodeRequire } from '../../runtime/modules/nodeRequire.ts';
import { unsupportedError } from '../../runtime/unsupportedError.ts';
import { currentProcess, runOutsideScript } from '../context.ts';
import type { AnyFunction } from '../intercept/replace.ts';
import type { ScriptProcess } from '../scriptProcess.ts';

/** Texts that show SQLite in an add-on: one of its messages if it is linked statically, and otherwise a symbol. */
const SQLITE_TEXTS = ['database disk image is malformed', 'sqlite3_open'];
/** Match the names that bindings give to the functions which open a database, copy one, and compile SQL. */
const OPENS = /^(?:Database(?:Sync)?|connect)$|open/i;
const COPIES = /backup/i;
const COMPILES = /^Statement$|exec|prepare/i;
/** The methods of a tag store of `node:sqlite`, which compile a template. */
const TAGS = ['run', 'get', 'all', 'iterate'];

/** Matches a comment, a quoted text or name, a word or any other character. Source: SQLite's `tokenize.c`. */
const TOKEN = /--[^\n]*|\/\*[^]*?(?:\*\/|$)|(?:'[^']*')+|"[^"]*"|`[^`]*`|\[[^\]]*\]|\w+|\S/g;
const IN_MEMORY = /^(?::memory:)?$/;

/** Returns the first statement that names a file, without its operands. */
const fileStatementIn = (sql: string): string | undefined => {
  if (!/attach|vacuum/i.test(sql)) return undefined;
  const statements: string[][] = [[]];
  for (const [token] of sql.matchAll(TOKEN))
    if (token === ';') statements.push([]);
    else if (!/^(?:--|\/\*)/.test(token)) statements.at(-1)?.push(token.startsWith("'") ? token : token.toLowerCase());
  for (const words of statements) {
    if (words[0] === 'vacuum' && words.includes('into')) return 'VACUUM INTO';
    if (words[0] !== 'attach') continue;
    const [file, next] = words.slice(words[1] === 'database' ? 2 : 1);
    if (next !== 'as' || (file !== "''" && file !== "':memory:'")) return 'ATTACH';
  }
  return undefined;
};

/** Returns how a call would use a file, if it would. */
type FileUse = (args: readonly unknown[]) => string | undefined;

const opening: FileUse = ([file]) => {
  const isPath = typeof file === 'string' || ArrayBuffer.isView(file) || 'href' in Object(file);
  return isPath && !IN_MEMORY.test(String(file)) ? `opening ${String(file)}` : undefined;
};

const fileUseOf = (name: string): FileUse | undefined => {
  if (OPENS.test(name)) return opening;
  if (COPIES.test(name)) return () => 'backup';
  return COMPILES.test(name) ? (args) => fileStatementIn(args.find((arg) => typeof arg === 'string') ?? '') : undefined;
};

/** Fails the test even if the program catches the error, since it would continue without its database. */
const refuse = ({ loop }: ScriptProcess, call: string, what: string, wayOut: string): never => {
  throw loop.fail(unsupportedError(call, what, wayOut));
};

const check = (use: string | undefined): void => {
  const process = currentProcess();
  if (use === undefined || process === undefined || process.program === null) return;
  refuse(
    process,
    use,
    'SQLite files in a program, because they are real',
    "use ':memory:' as the file, for example through the option env of sim.start, and fill it with SQL",
  );
};

/** Guards `owner[name]`, and returns whether it could be replaced. */
const guardFunction = (owner: object, name: string, useOf: FileUse): boolean => {
  const original = Reflect.get(owner, name) as AnyFunction;
  const proxy: AnyFunction = new Proxy(original, {
    apply: (_, self, args) => (check(useOf(args)), Reflect.apply(original, self, args)),
    construct: (_, args, target) => (check(useOf(args)), Reflect.construct(original, args, target) as object),
  });
  // An instance would otherwise lead to the unguarded class.
  if (original.prototype !== undefined) Reflect.set(original.prototype as object, 'constructor', proxy);
  return Reflect.set(owner, name, proxy);
};

const functionsOf = (owner: unknown): readonly (readonly [owner: object, name: string, call: AnyFunction])[] =>
  Object.entries(Object.getOwnPropertyDescriptors(owner ?? {})).flatMap(([name, { value }]) =>
    typeof value === 'function' && name !== 'constructor' ? [[owner as object, name, value as AnyFunction]] : [],
  );

/** Guards the functions and methods of a binding. Returns whether it has understood the binding. */
const guardBinding = (binding: unknown): boolean => {
  const exported = functionsOf(binding);
  const all = [...exported, ...exported.flatMap(([, , { prototype }]) => functionsOf(prototype))];
  const results = all.map(([owner, name]) => {
    const useOf = fileUseOf(name);
    return useOf === undefined || guardFunction(owner, name, useOf);
  });
  return !results.includes(false) && [OPENS, COMPILES].every((kind) => all.some(([, name]) => kind.test(name)));
};

let isBuiltInGuarded = false;

/** Guards `node:sqlite`. Its classes are shared with the test, for which they work as before. */
export const guardBuiltInSqlite = (sqlite: Readonly<Record<string, unknown>>): void => {
  if (isBuiltInGuarded) return;
  isBuiltInGuarded = true;
  guardBinding(sqlite);
  const { prototype } = sqlite['DatabaseSync'] as { readonly prototype: { createTagStore?: AnyFunction } };
  // Each tag store has a class of its own.
  const apply = (create: AnyFunction, self: unknown, args: readonly unknown[]): object => {
    const store = Reflect.apply(create, self, args) as object;
    for (const name of TAGS) guardFunction(store, name, ([texts]) => fileStatementIn([texts].flat().join('?')));
    return store;
  };
  prototype.createTagStore &&= new Proxy(prototype.createTagStore, { apply });
};

/** Whether each add-on that a program has loaded may be used. */
const addOns = new Map<string, boolean>();

/** Loads a native add-on for a program. It loads once for the whole test process. */
export const loadAddOn = (script: ScriptProcess, path: string): unknown => {
  const addOn = runOutsideScript(() => nodeRequire(path));
  if (!addOns.has(path)) {
    const code = readFileSync(path);
    addOns.set(path, !SQLITE_TEXTS.some((text) => code.includes(text)) || guardBinding(addOn));
  }
  if (addOns.get(path) === true) return addOn;
  return refuse(
    script,
    basename(path),
    'this binding of SQLite, which could change real files',
    "use node:sqlite, better-sqlite3 or sqlite3 with ':memory:', or the option mocks of sim.start",
  );
};

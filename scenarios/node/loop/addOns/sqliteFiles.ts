/**
 * Keeps a script from using a file through SQLite, whose native code would change the real disk. A database
 * in memory works, but one that real code has opened may only be read.
 *
 * Invariant: a database that real code has opened on a file is refused too, and so is all that was made from it.
 */
import { types } from 'node:util';
import { ScenarioError } from '../../../../engine/core/errors.ts';
import { unsupportedError } from '../../runtime/unsupportedError.ts';
import { isScriptCode } from '../context.ts';
import type { ScriptProcess } from '../scriptProcess.ts';
import type { NativeCall } from './nativeFunctions.ts';

/** Match the names that bindings give to the functions which open a database, copy one, and compile SQL. */
const OPENS = /^(?:Database(?:Sync)?|connect)$|open/i;
const COPIES = /backup/i;
const COMPILES = /^Statement$|exec|prepare/i;
/** The methods of a tag store of `node:sqlite`, which compile a template. */
const TAGS = /^(?:run|get|all|iterate)$/;

/** Matches a comment, a quoted text or name, a word or any other character. Source: SQLite's `tokenize.c`. */
const TOKEN = /--[^\n]*|\/\*[^]*?(?:\*\/|$)|(?:'[^']*')+|"[^"]*"|`[^`]*`|\[[^\]]*\]|\w+|\S/g;
const WRITES = /^(?:insert|into|update|delete|create|drop|alter)$/i;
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

/** The databases of real code that have a file, and their statements. */
const onFiles = new WeakSet<object>();

/** The other databases of real code, and those of their statements that write. */
const outer = new WeakSet<object>();
const outerWrites = new WeakSet<object>();

const isPath = (file: unknown): boolean =>
  typeof file === 'string' || ArrayBuffer.isView(file) || 'href' in Object(file);

/** Returns how the arguments of a call lead to a file or a server, if they do. */
const fileUseOf = ({ name, args }: NativeCall): string | undefined => {
  const [first] = args;
  if (OPENS.test(name)) {
    if (isPath(first) && !IN_MEMORY.test(String(first))) return `opening ${String(first)}`;
    return args.some((arg) => typeof arg === 'string' && arg.includes('://')) ? 'replication' : undefined;
  }
  if (COPIES.test(name)) return 'backup';
  if (TAGS.test(name) && Array.isArray(first) && 'raw' in first) return fileStatementIn(first.join('?'));
  return COMPILES.test(name) ? fileStatementIn(args.find((arg) => typeof arg === 'string') ?? '') : undefined;
};

/** Whether a call compiles or runs SQL that writes to a database which real code has opened in memory. */
const writesOutside = ({ name, self, args }: NativeCall): boolean => {
  if ([self, args[0]].some((one) => outerWrites.has(one as object))) return true;
  if (!COMPILES.test(name) || ![self, args[0]].some((one) => outer.has(one as object))) return false;
  const sql = args.find((arg) => typeof arg === 'string') ?? '';
  return sql.match(TOKEN)?.some((token) => WRITES.test(token)) === true;
};

const addTo = (set: WeakSet<object>, value: unknown): void => {
  if (types.isPromise(value))
    value.then(
      (settled) => addTo(set, settled),
      () => {},
    );
  else if (typeof value === 'object' && value !== null) set.add(value);
};

const hasFile = ({ self, args }: NativeCall): boolean => [self, args[0]].some((one) => onFiles.has(one as object));

/** Notes that real code has a database, statement or iterator with a file. */
export const addSqliteFile = (value: unknown): void => addTo(onFiles, value);

/** Notes what a call of real code has returned. */
export const noteSqliteCall = (call: NativeCall, result: unknown): void => {
  const use = fileUseOf(call);
  if (use === 'ATTACH') addSqliteFile(call.self ?? call.args[0]);
  if (use !== undefined || hasFile(call)) addSqliteFile(result);
  else if (isScriptCode()) return;
  else if (OPENS.test(call.name)) addTo(outer, result);
  else if (writesOutside(call)) addTo(outerWrites, result);
};

/** Fails the test even if a program catches the error, since it would continue without its database. */
export const checkSqliteCall = ({ loop }: ScriptProcess, addOn: string, call: NativeCall): void => {
  const use = hasFile(call) ? `${addOn}'s ${call.name}` : fileUseOf(call);
  if (use === undefined && writesOutside(call))
    throw loop.fail(
      new ScenarioError(
        `simulate: the body writes to a database of ${addOn} from outside it, so a later run could pass on its rows; open the database inside the body, or import its module only there`,
      ),
    );
  if (use === undefined) return;
  throw loop.fail(
    unsupportedError(
      use,
      'SQLite files, because they are real',
      `use ':memory:' as the file, and fill it with SQL. With addOns: ['${addOn}'] or --add-on ${addOn}, runs change the real file and see each other's rows`,
    ),
  );
};

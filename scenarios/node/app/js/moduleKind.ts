/** Which files `require` can take in a run, and where a name leads to one. */
import { existsSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, extname, join } from 'node:path';

interface Package {
  readonly type?: string;
  readonly exports?: unknown;
}

/**
 * Conditions of a package's `exports` that count. Node's own `require` would also take ES modules, by the condition
 * `module-sync`.
 */
const CONDITIONS: readonly string[] = ['node', 'require', 'default'];

const packageIn = (directory: string): Package | null => {
  const file = join(directory, 'package.json');
  return existsSync(file) ? (JSON.parse(readFileSync(file, 'utf8')) as Package) : null;
};

/** The nearest directory upwards whose package.json has what is wanted. */
const findPackage = (
  directory: string,
  isWanted: (found: Package) => boolean,
): { readonly directory: string; readonly found: Package } | null => {
  const found = packageIn(directory);
  if (found !== null && isWanted(found)) return { directory, found };
  return dirname(directory) === directory ? null : findPackage(dirname(directory), isWanted);
};

/** By the file's ending and the `type` of its package. */
export const isCommonJs = (file: string): boolean => {
  const ending = extname(file);
  if (ending !== '.js') return ending !== '.mjs' && !/^\.[mc]?tsx?$/.test(ending) && ending !== '.jsx';
  return findPackage(dirname(file), () => true)?.found.type !== 'module';
};

/** The file that `require(name)` means in that directory: an ES module only where the package has no other. */
export const resolveCommonJs = (directory: string, name: string): string => {
  const place = createRequire(join(directory, 'module.cjs')).resolve(name);
  if (isCommonJs(place) || /^[./]/.test(name)) return place;
  const owner = findPackage(dirname(place), ({ exports }) => exports !== undefined);
  const path = `.${name.replace(/^(?:@[^/]+\/)?[^/]+/, '')}`;
  const target = owner === null ? null : exported(owner.found.exports, path);
  return owner === null || target === null ? place : join(owner.directory, target);
};

const exported = (exports: unknown, path: string): string | null => {
  const isTable =
    typeof exports === 'object' && exports !== null && Object.keys(exports).some((key) => key.startsWith('.'));
  const table = isTable ? (exports as Readonly<Record<string, unknown>>) : { '.': exports };
  if (Object.hasOwn(table, path)) return chosen(table[path]);
  for (const key of Object.keys(table).sort((left, right) => right.length - left.length)) {
    const [before = '', after] = key.split('*');
    if (after === undefined || !path.startsWith(before) || !path.endsWith(after)) continue;
    return chosen(table[key])?.replaceAll('*', path.slice(before.length, path.length - after.length)) ?? null;
  }
  return null;
};

/** The first condition that counts and leads somewhere. */
const chosen = (target: unknown): string | null => {
  if (typeof target === 'string') return target;
  if (typeof target !== 'object' || target === null) return null;
  for (const [condition, inner] of Object.entries(target)) {
    const found = Array.isArray(target) || CONDITIONS.includes(condition) ? chosen(inner) : null;
    if (found !== null) return found;
  }
  return null;
};

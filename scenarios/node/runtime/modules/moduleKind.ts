/** Determines whether a file is CommonJS or an ES module, and resolves module names to files. */
import { existsSync, readFileSync, realpathSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, extname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { resolve as resolveTarget } from 'resolve.exports';

interface Package {
  readonly name?: string;
  readonly type?: string;
  readonly exports?: unknown;
  readonly imports?: unknown;
}

/**
 * The package.json `exports` conditions that `require` matches. Node also matches `module-sync`, which is omitted here
 * because it selects ES modules.
 */
const REQUIRE_CONDITIONS: readonly string[] = ['node', 'require', 'default'];
const IMPORT_CONDITIONS: readonly string[] = ['node', 'import', 'module-sync', 'default'];

const PACKAGE_NAME = /^(?:@[^/]+\/)?[^/]+/;

const packageIn = (directory: string): Package | null => {
  const file = join(directory, 'package.json');
  return existsSync(file) ? (JSON.parse(readFileSync(file, 'utf8')) as Package) : null;
};

/** Searches upwards from `directory` for the nearest package.json that satisfies `isWanted`. */
const findPackage = (
  directory: string,
  isWanted: (found: Package) => boolean,
): { readonly directory: string; readonly found: Package } | null => {
  const found = packageIn(directory);
  if (found !== null && isWanted(found)) return { directory, found };
  return dirname(directory) === directory ? null : findPackage(dirname(directory), isWanted);
};

/** Whether the file is TypeScript or JSX. */
export const needsCompiling = (file: string): boolean => /^\.(?:[mc]?tsx?|jsx)$/.test(extname(file));

/** Whether a file is CommonJS, judging by its extension and the `type` of its package. */
export const isCommonJs = (file: string): boolean => {
  const ending = extname(file);
  if (ending !== '.js') return ending !== '.mjs' && !needsCompiling(file);
  return findPackage(dirname(file), () => true)?.found.type !== 'module';
};

/** Resolves `require(name)` from `directory`. Picks an ES module only if the package offers no CommonJS file. */
export const resolveCommonJs = (directory: string, name: string): string => {
  const place = createRequire(join(directory, 'module.cjs')).resolve(name);
  if (isCommonJs(place) || /^[./]/.test(name)) return place;
  const owner = findPackage(dirname(place), ({ exports }) => exports !== undefined);
  const path = `.${name.replace(PACKAGE_NAME, '')}`;
  const target = owner === null ? null : targetOf(owner.found, path, REQUIRE_CONDITIONS);
  return owner === null || target === null ? place : join(owner.directory, target);
};

/** Resolves an `import` from `directory`. Like a bundler, it also accepts a path without an extension. */
export const resolveImport = (directory: string, name: string): string => {
  if (name.startsWith('file:')) return resolveCommonJs(directory, fileURLToPath(name));
  if (name.startsWith('#')) {
    const own = findPackage(directory, () => true);
    const target = targetOf(own?.found, name);
    return own === null || target === null ? resolveCommonJs(directory, name) : resolveImport(own.directory, target);
  }
  const owner = /^[./]/.test(name) ? null : packageNamed(directory, PACKAGE_NAME.exec(name)?.[0] ?? name);
  const target = targetOf(owner?.found, `.${name.replace(PACKAGE_NAME, '')}`);
  return owner === null || target === null
    ? resolveCommonJs(directory, name)
    : realpathSync(join(owner.directory, target));
};

/**
 * Finds the package `name`. If `directory` is inside a package of that name, returns that package. Otherwise returns
 * the nearest one in `node_modules`.
 */
const packageNamed = (directory: string, name: string): ReturnType<typeof findPackage> => {
  const own = findPackage(directory, () => true);
  if (own?.found.name === name) return own;
  for (const modules of createRequire(join(directory, 'module.cjs')).resolve.paths(name) ?? []) {
    const found = packageIn(join(modules, name));
    if (found !== null) return { directory: join(modules, name), found };
  }
  return null;
};

/** Returns the target of `name` in a package's `exports`, or in its `imports` for `#name`. Null if there is none. */
const targetOf = (
  found: object | undefined,
  name: string,
  conditions: readonly string[] = IMPORT_CONDITIONS,
): string | null => {
  try {
    return resolveTarget({ ...found, name: '' }, name, { conditions, unsafe: true })?.[0] ?? null;
  } catch {
    return null;
  }
};

/** Loads PGlite, which is PostgreSQL in WebAssembly. It is an optional peer dependency. */
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';
import type * as PGliteModule from '@electric-sql/pglite';
import { ScenarioError } from '../../../engine/core/errors.ts';
import { nodeRequire } from '../runtime/modules/nodeRequire.ts';

const PACKAGE = '@electric-sql/pglite';
/** `Backend` and `Snapshot` depend on how this series is built. */
const SERIES = '0.6';
const INSTALL = `run npm install --save-dev ${PACKAGE}@${SERIES}`;

/** The extensions of PGlite's own package that applications use. The others serve to inspect a server. */
const EXTENSIONS =
  'btree_gin btree_gist citext cube earthdistance fuzzystrmatch hstore intarray isn lo ltree moddatetime pg_trgm pgcrypto tablefunc unaccent uuid_ossp';

export interface PGlitePackage {
  readonly library: typeof PGliteModule;
  readonly extensions: PGliteModule.Extensions;
}

const resolveFrom = (place: string): readonly string[] => {
  try {
    return [createRequire(place).resolve(PACKAGE)];
  } catch {
    return [];
  }
};

/** Returns the main file of PGlite, as found from the first of these places that has it. */
export const findPGlite = (places: readonly string[] = [import.meta.url, join(process.cwd(), 'index.js')]): string => {
  const [file] = places.flatMap(resolveFrom);
  if (file === undefined) throw new ScenarioError(`postgres: PGlite is not installed; ${INSTALL}`);
  const { version } = JSON.parse(readFileSync(join(dirname(file), '..', 'package.json'), 'utf8')) as {
    version: string;
  };
  if (version.startsWith(`${SERIES}.`)) return file;
  throw new ScenarioError(`postgres: PGlite ${version} is installed, but Faultline needs ${SERIES}; ${INSTALL}`);
};

export const loadPGlite = (file: string): PGlitePackage => ({
  library: nodeRequire(file) as typeof PGliteModule,
  extensions: Object.assign(
    {},
    ...EXTENSIONS.split(' ').map((name) => nodeRequire(join(dirname(file), 'contrib', `${name}.cjs`))),
  ) as PGliteModule.Extensions,
});

// @ts-check
/**
 * Lets Node.js load the TypeScript sources itself, as `--import` of the test workers. Vitest's own module runner turns every
 * imported name into a getter call, which makes simulations much slower.
 */
import { createHash, randomUUID } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import module from 'node:module';
import { fileURLToPath } from 'node:url';
import { transformSync } from 'rolldown/utils';

/** The cache folder for transformed sources. `npm ci` empties it, so it never has another compiler version's output. */
const CACHE = new URL('../../node_modules/.cache/strip-types/', import.meta.url);
const OPTIONS = { sourcemap: true, tsconfig: false, typescript: { onlyRemoveTypeImports: true } };

/** @type {(file: string, text: string) => string} */
const transform = (file, text) => {
  const { code, map, errors } = transformSync(file, text, OPTIONS);
  if (errors.length > 0) throw errors[0];
  const inline = Buffer.from(JSON.stringify({ ...map, sourcesContent: [] })).toString('base64');
  return `${code}\n//# sourceMappingURL=data:application/json;base64,${inline}`;
};

/** @type {(file: string) => string} */
const transformCached = (file) => {
  const text = readFileSync(file, 'utf8');
  const cached = new URL(
    createHash('sha1')
      .update(JSON.stringify([file, OPTIONS]))
      .update(text)
      .digest('hex'),
    CACHE,
  );
  if (existsSync(cached)) return readFileSync(cached, 'utf8');
  const source = transform(file, text);
  // Write to a temporary file and rename it, so that another worker never reads a partial file.
  const unfinished = new URL(randomUUID(), CACHE);
  mkdirSync(CACHE, { recursive: true });
  writeFileSync(unfinished, source);
  renameSync(unfinished, cached);
  return source;
};

/** @type {import('node:module').LoadHookSync} */
const load = (url, context, next) =>
  url.endsWith('.ts')
    ? { format: 'module', shortCircuit: true, source: transformCached(fileURLToPath(url)) }
    : next(url, context);

module.registerHooks({ load });

/**
 * Caches V8's compiled code for the large files of the `faultline` command, in the user's cache folder. Only Node 20
 * needs this. Later releases have a compile cache of their own, which `bin/built.js` enables.
 *
 * Invariant: V8 trusts cached code, so a cache entry is used only if its checksum is correct. The checksum covers the
 * entry's bytes, the source file's content and path, and the Node.js version and architecture. An entry is created
 * before its code runs, so it contains no user data.
 */
import { createHash } from 'node:crypto';
import { readFileSync, statSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { basename, dirname, join } from 'node:path';
import { cachedDataVersionTag } from 'node:v8';
import { Script } from 'node:vm';
import { attempt, cacheFolder, claimFolder } from '../node/io/cacheFolder.ts';

/** The minimum size of a file worth caching. Smaller files parse about as fast as a cache entry is read. */
const SOURCE_BYTES_MIN = 30_000;
const CHECKSUM_BYTES = 32;
/** Matches the bundler's hash in a file name. Cache entries omit it, so a new build overwrites the old entries. */
const BUILD_SUFFIX = /-[\w-]{8}\.cjs$/;

/**
 * Compiles a CommonJS module, using the cache in `folder`. Running the script returns the module's wrapper function.
 */
export const compileCached = (folder: string, filename: string, source: Buffer): Script => {
  // Put V8's cache version tag in the file name: it depends on V8's flags, which differ between subcommands.
  const path = join(folder, `${basename(filename).replace(BUILD_SUFFIX, '')}-${cachedDataVersionTag()}`);
  const origin = createHash('sha256').update(`${process.version} ${process.arch} ${filename}\0`).update(source);
  const checksumOf = (data: Buffer): Buffer => origin.copy().update(data).digest();
  const entry = attempt(() => readFileSync(path)) ?? Buffer.alloc(0);
  const cachedData = entry.subarray(CHECKSUM_BYTES);
  const isIntact = checksumOf(cachedData).equals(entry.subarray(0, CHECKSUM_BYTES));
  const code = `(function (exports, require, module, __filename, __dirname) {\n${String(source)}\n})`;
  const script = new Script(code, { filename, lineOffset: -1, ...(isIntact && { cachedData }) });
  if (script.cachedDataRejected !== false) {
    const data = script.createCachedData();
    // Concurrent commands may corrupt a cache entry. It then fails its checksum and is rewritten.
    attempt(() => writeFileSync(path, Buffer.concat([checksumOf(data), data]), { mode: 0o600 }));
  }
  return script;
};

/** Enables the code cache on this thread. It applies to the files in `program`'s folder that are loaded from now on. */
export const useCodeCache = (program: string): void => {
  const folder = attempt(() => join(cacheFolder(), 'code'));
  if (folder === undefined || !claimFolder(dirname(folder)) || !claimFolder(folder)) return;
  const [load, directory] = [createRequire(program), dirname(program)];
  // The `.js` loader also handles `.cjs` files.
  const usual = load.extensions['.js'];
  load.extensions['.js'] = (loaded, filename): unknown => {
    const isLarge = dirname(filename) === directory && statSync(filename).size >= SOURCE_BYTES_MIN;
    const source = isLarge ? readFileSync(filename) : null;
    // A cached script cannot import an ES module.
    if (source === null || source.includes('import(')) return usual(loaded, filename);
    const run = compileCached(folder, filename, source).runInThisContext() as (...scope: unknown[]) => void;
    return run.call(loaded.exports, loaded.exports, load, loaded, filename, directory);
  };
};

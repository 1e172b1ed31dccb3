/**
 * Vitest's global setup: gives the tests a private cache folder, and disables the result store by putting a file at its
 * path. Every command then computes its results, so comparing two commands compares two computations. Tests of the
 * store set `XDG_CACHE_HOME` themselves.
 */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { cacheFolder } from '../../scenarios/node/io/cacheFolder.ts';

export const setup = (): (() => void) => {
  const cache = mkdtempSync(join(tmpdir(), 'faultline-cache-'));
  mkdirSync(join(cache, 'faultline'), { mode: 0o700 });
  writeFileSync(join(cache, 'faultline', 'results'), '');
  // Keep Go's build cache: Go also reads `XDG_CACHE_HOME`, and would recompile its standard library.
  process.env['GOCACHE'] ??= join(dirname(cacheFolder()), 'go-build');
  process.env['XDG_CACHE_HOME'] = cache;
  return () => rmSync(cache, { recursive: true, force: true });
};

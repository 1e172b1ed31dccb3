/**
 * Vitest's global setup: gives the tests a cache folder of their own, in which a file takes the place of the result
 * store. Every command therefore computes its results, and a test that compares two commands compares two computations.
 * A test of the store sets `XDG_CACHE_HOME` itself.
 */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { cacheFolder } from '../../scenarios/node/io/cacheFolder.ts';

export const setup = (): (() => void) => {
  const cache = mkdtempSync(join(tmpdir(), 'faultline-cache-'));
  mkdirSync(join(cache, 'faultline'), { mode: 0o700 });
  writeFileSync(join(cache, 'faultline', 'results'), '');
  // Go follows the same variable, and would compile its standard library again.
  process.env['GOCACHE'] ??= join(dirname(cacheFolder()), 'go-build');
  process.env['XDG_CACHE_HOME'] = cache;
  return () => rmSync(cache, { recursive: true, force: true });
};

/** Tests that the code that runs always matches its source, whatever the state of the V8 code cache. */
import { mkdirSync, mkdtempSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setFlagsFromString } from 'node:v8';
import fc from 'fast-check';
import { afterAll, expect, test } from 'vitest';
import { compileCached } from '../../../../scenarios/cli/codeCache.ts';

const directory = mkdtempSync(join(tmpdir(), 'faultline-test-'));
// Without this flag, V8 would reuse code that this process has compiled, and ignore the cache file.
setFlagsFromString('--no-compilation-cache');
afterAll(() => {
  setFlagsFromString('--compilation-cache');
  rmSync(directory, { recursive: true });
});

const newFolder = (): string => mkdtempSync(join(directory, 'code-'));
const entryIn = (folder: string): string => join(folder, readdirSync(folder)[0] ?? '');

const run = (folder: string, source: string, filename = '/lib/part-AAAAAAAA.cjs'): readonly [unknown, boolean] => {
  const script = compileCached(folder, filename, Buffer.from(source));
  return [(script.runInThisContext() as () => unknown)(), script.cachedDataRejected === false];
};

test('a stale, truncated or corrupt code cache entry is replaced, and an intact entry is used', () => {
  const step = fc.tuple(fc.nat(2), fc.constantFrom('none', 'truncate', 'flip'), fc.nat());
  const property = fc.property(fc.array(step), (steps) => {
    const folder = newFolder();
    let cached: number | null = null;
    for (const [value, damage, place] of steps) {
      // The sources have the same length, which is all that V8 compares.
      expect(run(folder, `return ${value};`)).toEqual([value, cached === value]);
      const entry = readFileSync(entryIn(folder));
      const at = place % entry.length;
      if (damage === 'flip') entry.writeUInt8(entry.readUInt8(at) ^ 1, at);
      writeFileSync(entryIn(folder), damage === 'truncate' ? entry.subarray(0, at) : entry);
      cached = damage === 'none' ? value : null;
    }
  });
  fc.assert(property, { seed: 1, numRuns: 50 });
});

test('a new build replaces the code cache entry, and stack traces show the new file and line', () => {
  const folder = newFolder();
  for (const file of ['/old/part-AAAAAAAA.cjs', '/new/part-B-BBBB_B.cjs', '/new/part-B-BBBB_B.cjs'])
    expect(run(folder, '\nreturn new Error().stack;', file)[0]).toContain(`${file}:2:8`);
  expect(readdirSync(folder)).toHaveLength(1);
});

test('code still runs when its cache entry can be neither read nor written', () => {
  const folder = newFolder();
  run(folder, 'return 1;');
  const entry = entryIn(folder);
  rmSync(entry);
  mkdirSync(entry);
  expect(run(folder, 'return 1;')).toEqual([1, false]);
});

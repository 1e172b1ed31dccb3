/** Tests the suggestions and error messages for unknown names. */
import { expect, test } from 'vitest';
import { nearest, unknownName } from '../../../../../sim/base/text/nearest.ts';

const NAMES = ['replication/primary-power-loss', 'replication/link-cut'];

test('nearest suggests the intended name for a partial or misspelt name', () => {
  expect(nearest('link-cut', NAMES)).toEqual(['replication/link-cut']);
  expect(nearest('replication/primary-powr-los', NAMES)).toEqual(['replication/primary-power-loss']);
  expect(nearest('lnk-cutt', NAMES)).toEqual(['replication/link-cut']);
  expect(nearest('xyzzy', NAMES)).toEqual([]);
});

test('the error for an unknown name gives the nearest match and the available names', () => {
  expect(String(unknownName('fault', 'powr', ['kill', 'power']))).toBe(
    "no fault named 'powr'; did you mean power? Available: kill, power",
  );
  expect(String(unknownName('fault', 'xyzzyxyzzy', ['kill', 'power']))).toBe(
    "no fault named 'xyzzyxyzzy'; available: kill, power",
  );
  expect(String(unknownName('zone', 'a', []))).toBe("no zone named 'a'; none is available");
  expect(
    String(
      unknownName(
        'node',
        'n',
        Array.from({ length: 100 }, (_, index) => `xyzzy${index}`),
      ),
    ),
  ).toMatch(/xyzzy39 and 60 more$/);
});

/**
 * The two tiers of tests. CI always runs the same cases, and the nightly run (`FAULTLINE_TESTS=nightly`) runs all of them.
 * `fewerInCi` shortens a sweep, and the tag `nightly` keeps a test, a suite or a file out of CI.
 */
import type { TestTagDefinition } from 'vitest/config';

const tier = process.env['FAULTLINE_TESTS'] ?? '';
if (tier !== '' && tier !== 'nightly') throw new Error(`FAULTLINE_TESTS: expected nightly, got '${tier}'`);

export const IS_NIGHTLY: boolean = tier === 'nightly';

/** The definition of the `nightly` tag, for Vitest's configurations. */
export const NIGHTLY_TAG: TestTagDefinition = {
  name: 'nightly',
  description: 'Too slow for CI, or dependent on the speed of the machine',
  skip: !IS_NIGHTLY,
  timeout: 3_600_000,
};

/** The number of cases: `all` in the nightly run, and `inCi` otherwise. */
export function fewerInCi(all: number, inCi: number): number;
/** Returns all cases in the nightly run. Otherwise returns the first `inCi`, or every n-th starting with the first. */
export function fewerInCi<Item>(all: readonly Item[], inCi?: number | { readonly every: number }): readonly Item[];
export function fewerInCi(all: number | readonly unknown[], inCi: number | { readonly every: number } = 1): unknown {
  if (IS_NIGHTLY) return all;
  if (typeof all === 'number') return inCi;
  return typeof inCi === 'number' ? all.slice(0, inCi) : all.filter((_, index) => index % inCi.every === 0);
}

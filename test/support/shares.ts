/** Sweeps over seeds, versions and plans: `npm run nightly` runs all their cases, other runs the share of `ROTATION`. */
import { format } from 'node:util';
import fc from 'fast-check';
import { type TestContext, type TestOptions, test } from 'vitest';
import { IS_NIGHTLY, ROTATION, hasTurn, strideOf, windowOf } from './rotation.ts';

export const shareOf = <Item>(items: readonly Item[], count = 1): readonly Item[] =>
  IS_NIGHTLY ? items : windowOf(items, count, ROTATION);

/** The same with every n-th case. */
export const sampleOf = <Item>(items: readonly Item[], every: number): readonly Item[] =>
  IS_NIGHTLY ? items : strideOf(items, every, ROTATION);

/** The same for a number of random cases, or a duration. Their seed rotates. */
export const countOf = <Amount>(all: Amount, share: Amount): Amount => (IS_NIGHTLY ? all : share);

/** A long case runs once in this many rotations. */
const LONG_ROUND = 10;

const NIGHTLY_MS_MAX = 3_600_000;

const isDue = (name: string): boolean => IS_NIGHTLY || hasTurn(Math.abs(fc.hash(name)), LONG_ROUND, ROTATION);

type Run = () => void | Promise<void>;

/** A case that takes too long for every run, and whose subject other tests cover in a smaller form. It takes the arguments of `test`. */
export const longTest = (
  name: string,
  ...rest: [run: Run, timeoutMs?: number] | [options: TestOptions, run: Run]
): void => {
  test.runIf(isDue(name))(`${name} (long)`, ...(rest as [Run]));
};

/** The same for one row of a table. */
export const skipUnlessDue = (context: TestContext): void => context.skip(!isDue(context.task.name), 'long');

/** Keeps a row that takes minutes out of every share. */
export const skipUnlessNightly = (context: TestContext): void => context.skip(!IS_NIGHTLY, 'nightly');

/** Cases that take a minute or more each. Other runs list them as skipped. */
export const nightlyCases = <Item>(
  items: readonly Item[],
  name: string,
  run: (item: Item) => void | Promise<void>,
): void => {
  for (const item of items) test.runIf(IS_NIGHTLY)(`${format(name, item)} (nightly)`, () => run(item), NIGHTLY_MS_MAX);
};

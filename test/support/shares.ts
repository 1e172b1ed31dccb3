/**
 * Of what a test is repeated with (seeds, plans, scenarios) `npm test` takes the first, and `npm run test:slow` all.
 * `vitest.config.ts` runs the files that import this one in both.
 */

/** For what is left to `npm run test:slow` as a whole. */
export const isSlow: boolean = process.env['FAULTLINE_TESTS'] === 'slow';

export const shareOf = <Item>(items: readonly Item[], first = 1): readonly Item[] =>
  isSlow ? items : items.slice(0, first);

/** The same as `shareOf` for draws of chance: how many of `all`. */
export const countOf = (all: number, first: number): number => (isSlow ? all : first);

/** For what takes long and is as good once: `npm test` takes the first, and `npm run test:slow` the others. */
export const turnOf = <Item>(items: readonly Item[], first = 1): readonly Item[] =>
  isSlow ? items.slice(first) : items.slice(0, first);

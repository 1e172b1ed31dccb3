/**
 * The known limits of the product, which docs/concepts/trust.md states with their measured rates. The nightly run holds
 * each rate below a ceiling, so that a new seed fails it only if the product has become worse. A ceiling leaves room for
 * the variation between seeds.
 */
const CEILINGS = {
  'runs with an error of explain in whole logs': 0.02,
  'runs with an error of explain in damaged logs': 0.02,
  'runs with an error of explain in an excerpt': 0.02,
  'passes of the default check that fail with --seeds 30': 0.03,
  'deployments in which the default check misses a rare harm': 0.2,
} as const;

export type KnownLimit = keyof typeof CEILINGS;

/** Prints the measured rate of a limit, and returns whether it is within its ceiling. A sample of none never is. */
export const holdsRate = (limit: KnownLimit, misses: number, total: number): boolean => {
  process.stdout.write(`${limit}: ${misses} of ${total} (ceiling: ${CEILINGS[limit] * 100} %)\n`);
  return misses / total <= CEILINGS[limit];
};

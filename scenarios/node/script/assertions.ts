/**
 * Tells the failed checks of a test from the errors of the code under test. Assertion libraries share no class, so an
 * error counts if it has any trait of theirs. In doubt, a test should fail rather than pass.
 */

/** Matches names such as `AssertionError`, `Assertion` (uvu), and `AssertError` and `ExpectationError` (Sinon). */
const NAME = /assert|expectation/i;
/** Matches the messages of the libraries that throw a plain `Error`: expect.js, supertest, unexpected and testdouble. */
const MESSAGE = /^\s*(?:expected|unsatisfied verification)\b/i;
const CAUSES_MAX = 5;

export const isAssertion = (error: unknown): boolean => {
  if (typeof error !== 'object' || error === null) return false;
  const { name, message } = error as { name?: unknown; message?: unknown };
  return (
    'matcherResult' in error ||
    ('actual' in error && 'expected' in error) ||
    (typeof name === 'string' && NAME.test(name)) ||
    (typeof message === 'string' && MESSAGE.test(message))
  );
};

/** Returns the failed assertion that an error is or wraps, as `Promise.any` and the option `cause` do. */
export const assertionIn = (error: unknown, depth: number = CAUSES_MAX): unknown => {
  if (isAssertion(error)) return error;
  const { cause, errors } = Object(error) as { cause?: unknown; errors?: unknown };
  const inner = depth === 0 ? [] : [cause, ...(Array.isArray(errors) ? errors : [])].filter(Boolean);
  return inner.map((one) => assertionIn(one, depth - 1)).find(Boolean);
};

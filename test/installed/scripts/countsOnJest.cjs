/** Runs the tests of `counts.cjs` under Jest. */
require('./counts.cjs')(test, expect, jest.fn);

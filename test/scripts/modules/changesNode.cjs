/** A program that prints what a case of `nodeState.cjs` reads, and then makes its change. */
'use strict';
const { change, read } = require('./nodeState.cjs').CASES[process.argv[2]];

process.stdout.write(`${JSON.stringify(read?.() ?? null)}\n`);
try {
  change();
} catch (error) {
  process.stdout.write(`${error.message}\n`);
}

/** A program that prints what a case of `nodeState.cjs` reads, and then makes its change. */
'use strict';
const { change, read } = require('./nodeState.cjs').CASES[process.argv[2]];

console.log(JSON.stringify(read?.() ?? null));
try {
  change();
} catch (error) {
  console.log(error.message);
}

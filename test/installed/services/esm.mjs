/** A program that loads the package `esm` is refused by that name. */
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { simulate } from 'faultline/test';

writeFileSync('with-esm.cjs', "require('esm')(module)('./main');");
await assert.rejects(
  simulate({ deployment: 'standalone', machines: ['web'], saveTo: null }, (sim) => sim.start('web', 'with-esm.cjs')),
  /esm: the simulation does not support that module loader; remove it/,
);

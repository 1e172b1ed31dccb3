/**
 * Runs published services, web frameworks and the manual's recipe for SQLite in `simulate`. Packages come from the registry, as
 * the lock file of the folder `services` has them.
 *
 * @module-tag nightly
 */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, describe, expect, inject, test } from 'vitest';
import { blocksOf } from '../support/manualPages.ts';
import { INSTALL_MS, installLocked, runNode } from './scriptRunners.ts';

const PROJECT = join(inject('fromTarball'), '../services');
const RECIPE = blocksOf('docs/reference/app-runtime.md').find((block) => JSON.stringify(block).includes('node:sqlite'));

const START_RECIPE = `require('faultline/test').simulate({ deployment: 'standalone', machines: ['a'], seeds: 2 },
  async (sim) => console.log(...(await sim.start('a', 'recipe.mjs')).output));`;

describe('published packages', () => {
  beforeAll(() => installLocked('services', PROJECT), INSTALL_MS);

  test.each(['published.mjs', 'frameworks.mjs', 'memory.mjs', 'redis4.mjs', 'esm.mjs', 'undici.mjs'])(
    '%s passes',
    (file) => {
      const { status, output } = runNode(PROJECT, ['--expose-gc', file]);
      expect(status, output).toBe(0);
    },
  );

  describe.each(['nock', 'nock14', 'nock13', 'msw', 'msw2'])('the HTTP mock %s', (library) => {
    // nock 13 and 14 keep the timers that they find when they load, which is an error if those are the real ones.
    test.each([...(/^nock1[34]$/.test(library) ? [] : ['before']), 'after', 'inside'])(
      'changes only its own hosts, when it starts %s',
      (moment) => {
        const { status, output } = runNode(PROJECT, ['httpMocks.mjs', library, moment]);
        expect(status, output).toBe(0);
      },
    );
  });

  test('the recipe for SQLite runs as a program', () => {
    writeFileSync(join(PROJECT, 'recipe.mjs'), RECIPE?.text ?? '');
    const argv = ['--no-warnings', '--input-type=commonjs', '-e', START_RECIPE];
    expect(runNode(PROJECT, argv)).toEqual({ status: 0, output: '5\n5\n' });
  });
});

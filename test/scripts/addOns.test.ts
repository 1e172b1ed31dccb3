/** Tests the asynchronous work of a native add-on in a body. Versions of Node.js differ in the context of its callbacks. */
import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { requireTool } from '../support/requireTool.ts';
import { failureOf } from './helpers.ts';

const PROGRAM = `
const { simulate } = require('faultline/test');
const work = require(process.argv[1]);
// A library that was loaded before Faultline may have kept this function.
const unordered = work[Symbol.for('faultline.replacement')].original;
const run = (body) => simulate({ deployment: 'standalone', saveTo: null, addOns: ['addOn.node'] }, body);
const year = () => new Date().getUTCFullYear();

run(async (sim) => {
  const start = performance.now();
  const worked = Promise.all([new Promise(work), new Promise((end) => work(() => work(() => end(year()))))]);
  console.log(await Promise.race([sim.sleep(1), worked]), performance.now() - start);
  const order = [];
  for (let index = 0; index < 8; index++) work(() => order.push(index));
  await sim.sleep(1);
  console.log(order.join(''));
}).then(() =>
  run(() => {
    unordered(() => console.log(year()));
    throw new Error('failed');
  }).catch(() => {}),
);`;

/** Returns the path of the compiled add-on. */
const compile = (): string => {
  const folder = mkdtempSync(join(tmpdir(), 'faultline-add-on-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const file = join(folder, 'addOn.node');
  execFileSync('gcc', ['-shared', '-fPIC', '-o', file, 'test/binary/programs/addOn.c']);
  return file;
};

requireTool('gcc', () => {
  test("simulated time stands still while an add-on works, and its callbacks are the body's and in order", () => {
    const output = execFileSync(process.execPath, ['--input-type=commonjs', '--eval', PROGRAM, compile()], {
      encoding: 'utf8',
    });
    expect(output).toBe('[ undefined, 2023 ] 0\n01234567\n2023\n');
  });

  test("an add-on's job that never finishes is refused by its name", { tags: 'nightly' }, async () => {
    const work = createRequire(import.meta.url)(compile()) as () => void;
    expect((await failureOf(() => work(), { addOns: ['addOn.node'] })).message).toMatch(
      /^addOn:work: .*native add-ons/,
    );
  });
});

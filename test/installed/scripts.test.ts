/**
 * Tests the installed `faultline/test` in each test runner, its examples, and the types of the manual's code.
 * `commonjs.test.ts` covers Jest.
 */
import { cpSync, mkdirSync, readFileSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, inject, test } from 'vitest';
import { blocksOf, guides } from '../support/manualPages.ts';
import { fewerInCi } from '../support/tiers.ts';
import { copyScripts, expectCases, expectCounts, runNode } from './scriptRunners.ts';

const PROJECT = inject('fromTarball');
const PACKAGE = join(PROJECT, 'node_modules/faultline');
const EXAMPLES = join(PACKAGE, 'scenarios/examples/scripts');
const VITEST = ['node_modules/vitest/vitest.mjs', 'run'];

test('Vitest, node --test and a plain script give the same run and refusals, with any output', () => {
  const runners = [
    [[...VITEST, 'onVitest'], /1 failed \| 8 passed/],
    [['--test', 'scripts/onNode.mjs'], /pass 8\n. fail 1/],
    [['scripts/onNode.mjs', 'plain'], /AssertionError/],
  ] as const;
  const seen = runners.flatMap(([argv, summary]) =>
    (['pipe', 'file', 'terminal'] as const).map((kind) => expectCases(PROJECT, argv, summary, kind)),
  );
  expect([...new Set(seen)]).toHaveLength(1);
});

test('Vitest counts the snapshots and assertions of one seed, and a failure names its seed', () => {
  expectCounts(PROJECT, [...VITEST, 'counts.spec', '--reporter=json']);
});

test.each(['--permission --allow-fs-read=*', '--pending-deprecation --throw-deprecation'])(
  'simulate works with %s',
  (flags) => {
    const program = `const { lookup } = require('node:dns');
    const { simulate } = require('faultline/test');
    const run = (body) => simulate({ deployment: 'standalone', saveTo: null }, body).catch(({ message }) => console.log(message));
    run(async (sim) => console.log(await new (require('ioredis'))(sim.url).ping()))
      .then(() => run(() => new Promise((end) => lookup('n1', (_, address) => end(console.log(address))))));`;
    const { status, output } = runNode(PROJECT, [...flags.split(' '), '--input-type=commonjs', '-e', program]);
    expect(output.includes('Not judged: state outside the body')).toBe(flags.includes('permission'));
    // The permission model hides the binding through which a function from before Faultline would be simulated.
    expect(output).toMatch(flags.includes('permission') ? /^PONG\ndns.lookup: .*real DNS/ : /^PONG\n10.0.0.1\n$/);
    expect(status).toBe(0);
  },
);

test("fetch is refused under Node's permission model, even if the body catches the error", () => {
  const program = `require('faultline/test')
    .simulate({ deployment: 'standalone', saveTo: null }, () => fetch('http://test/').catch(() => {}))
    .catch(({ message }) => console.log(message));`;
  const argv = ['--permission', '--allow-fs-read=*', '--input-type=commonjs', '-e', program];
  expect(runNode(PROJECT, argv).output).toMatch(/^fetch: .*permission model; use http.request/);
});

test('no way of using a client from outside the body sends a byte to its real server', () => {
  copyScripts(PROJECT);
  const program = "require('./scripts/realConnections.cjs')(1).then(() => console.log('refused'))";
  expect(runNode(PROJECT, ['--input-type=commonjs', '-e', program])).toEqual({ status: 0, output: 'refused\n' });
});

test('each example fails with its bug and passes the same seeds with its fix', () => {
  cpSync(EXAMPLES, join(PROJECT, 'remedies'), { recursive: true });
  expect(runNode(PROJECT, [...VITEST, '--no-isolate', 'remedies/']).output).toContain('16 passed (16)');
});

test('the starter tests that faultline new writes pass', () => {
  mkdirSync(join(PROJECT, 'starters'));
  const files = readdirSync(join(PACKAGE, 'scenarios/seeds')).filter((name) => name.endsWith('.yaml'));
  const all = fewerInCi([[], ...files.map((name) => [`node_modules/faultline/scenarios/seeds/${name}`])]);
  for (const [index, file] of all.entries()) {
    const name = `starters/${index}.test.ts`;
    expect(runNode(PROJECT, [join(PACKAGE, 'bin/faultline'), 'new', name, ...file]).output).toContain(
      `npx vitest run ${name}`,
    );
  }
  const { status, output } = runNode(PROJECT, [...VITEST, '--no-isolate', 'starters/']);
  expect(status, output).toBe(0);
});

const MISTAKES = `import * as fc from 'fast-check';
import { defineScenario, runScenario } from 'faultline';
import { scenarios } from 'faultline/arbitraries';
import { simulate } from 'faultline/test';
import { test } from 'node:test';

export const property = fc.property(scenarios(), (scenario) => runScenario(scenario).ok);
// @ts-expect-error
defineScenario({ name: 'x', topology: { processes: [] }, plan: [{ when: { atMs: 1 }, do: 'kil', target: 'n1' }] });
// @ts-expect-error
defineScenario({ name: 'x', topology: { processes: [] }, plan: [{ when: { atMs: 1 }, do: 'slow', target: 'n1' }] });
test('mistakes', () => simulate({ deployment: { processes: [{ name: 'n1' }] } }, async (sim) => {
  // @ts-expect-error
  await sim.kil('primary');
  // @ts-expect-error
  await sim.chaos(1, { kinds: ['kil'] });
  // @ts-expect-error
  await sim.wait('failovr');
  // @ts-expect-error
  await sim.atCommand('GET', 'replylost');
  const result = await sim.everyFault(async () => 1);
  // @ts-expect-error
  result.value;
}));`;

test.each(['mts', 'cts'])(
  "the manual's examples type-check as .%s files, and misspelt API calls are type errors",
  (extension) => {
    const pages = ['README.md', ...guides(), 'docs/reference/library.md', 'docs/reference/app-runtime.md'];
    const blocks = pages.flatMap(blocksOf).filter(({ language }) => language === 'ts');
    // Other examples import these.
    for (const name of ['store.ts', 'orders.ts', 'shop.ts'])
      writeFileSync(join(PROJECT, name), blocks.find(({ mark }) => mark === `example: ${name}`)?.text ?? '');
    const texts = [
      // CommonJS has no top-level `await`.
      ...blocks.map(({ text }) => text).filter((text) => extension === 'mts' || !/^const \w+ = await /m.test(text)),
      ...readdirSync(EXAMPLES).map((name) => readFileSync(join(EXAMPLES, name), 'utf8')),
      MISTAKES,
    ];
    expect(texts.length).toBeGreaterThan(15);
    const files = texts.map((text, index) => {
      writeFileSync(join(PROJECT, `manual-${index}.${extension}`), text);
      return `manual-${index}.${extension}`;
    });
    const flags =
      '--noEmit --ignoreConfig --strict --skipLibCheck --module nodenext --target es2023 --types node'.split(' ');
    expect(runNode(PROJECT, ['node_modules/typescript/bin/tsc', ...flags, ...files])).toEqual({
      status: 0,
      output: '',
    });
  },
);

/**
 * Tests reproducing a failure in a user's project: with the printed command, with the modules that found it, and with
 * the generated regression test.
 */
import { readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import type { ExploreReport } from '../../scenarios/cli/documents/exploreDocument.ts';
import type { SavedRun } from '../../scenarios/index.ts';
import { type OutsideProject, type ShellLineResult, outsideProject } from '../support/outsideProject.ts';
import { resolvedScenario } from '../simulation/resolvedScenario.ts';
import { fewerInCi } from '../support/tiers.ts';

let project: OutsideProject;
beforeAll(() => {
  project = outsideProject();
});
afterAll(() => rmSync(project.directory, { recursive: true }));

const write = (name: string, text: string): void => writeFileSync(join(project.directory, name), text);
const read = (name: string): string => readFileSync(join(project.directory, name), 'utf8');
const savedIn = (name: string): SavedRun => JSON.parse(read(name)) as SavedRun;
const faultline = (words: string): ShellLineResult => project.type(`node_modules/.bin/faultline ${words}`);

describe('failures caused by injected bugs', () => {
  test.each(
    fewerInCi([
      ['offsetNotAdvanced', 'replication/chaos', 'history-prefix'],
      ['electsWithoutMajority', 'sentinel/chaos', 'failover-needs-quorum-and-majority'],
      ['electsWithOneVote', 'cluster/chaos', 'elected-by-majority'],
    ]),
  )('the injected bug %s is found, shrunk and replayed with the printed command', (bug, scenario, check) => {
    write(
      `${bug}.json`,
      JSON.stringify({ ...resolvedScenario(scenario), name: bug, durationMs: 30_000, settlingMs: 15_000 }),
    );
    const found = JSON.parse(
      faultline(`explore ${bug}.json --seeds 1 --no-shrink --inject-bug ${bug} --json`).out,
    ) as ExploreReport;
    expect(found.failed).toMatchObject([{ check, seed: 1 }]);
    const shrunk = JSON.parse(faultline(`shrink ${found.failed[0]?.file ?? ''} --runs 3 --json --out smaller`).out) as {
      readonly replay: string;
    };
    expect(shrunk.replay).toMatch(/^npx --no -- faultline replay smaller\//);
    const again = project.type(shrunk.replay);
    expect(again.status).toBe(1);
    expect(again.out).toContain('NOT OK');
    expect(again.out).toContain(`\nreproduces the saved failure: ${check} (`);
  });
});

/** A 1.5-second scenario with a primary and its replicas. */
const small = {
  ...resolvedScenario('replication/link-cut'),
  name: 'small',
  plan: [],
  durationMs: 1000,
  settlingMs: 500,
  expects: { verdicts: {} },
};

describe('a failure that a property found', () => {
  const PROPERTY =
    'export const property = ({ ledger }) => (ledger.acknowledged < LIMIT ? null : `${ledger.acknowledged} writes`);\n';
  let replay = '';
  let file = '';
  beforeAll(() => {
    write('small.json', JSON.stringify(small));
    write('few.mjs', PROPERTY.replace('LIMIT', '3'));
    const { failed } = JSON.parse(
      faultline('explore small.json --seeds 1 --property few.mjs --no-shrink --json').out,
    ) as ExploreReport;
    expect(failed).toMatchObject([{ check: 'property', cause: '* writes' }]);
    ({ replay = '', file = '' } = failed[0] ?? {});
  });

  test("the saved run and the printed replay command both name the property's module", () => {
    expect(replay).toBe(`npx --no -- faultline replay ${file} --property few.mjs`);
    expect(savedIn(file).own).toEqual({ property: '../few.mjs' });
    const again = project.type(replay);
    expect(again).toMatchObject({ status: 1 });
    expect(again.out).toContain('\nreproduces the saved failure: property (* writes)');
  });

  test('replay, run and shrink refuse a saved run without its module, and print the flags to add', () => {
    for (const command of ['replay', 'run', 'shrink']) {
      expect(faultline(`${command} ${file}`)).toMatchObject({
        status: 2,
        out: '',
        errors: expect.stringContaining(
          `then run: npx --no -- faultline replay ${file} --property few.mjs\n`,
        ) as string,
      });
    }
  });

  test('a run saved by another build is compared by its verdicts, with a notice about the trace hash', () => {
    write(
      'other.json',
      JSON.stringify({ ...savedIn(file), own: { property: 'few.mjs' }, traceHash: '0123456789abcdef' }),
    );
    const again = faultline('replay other.json --property few.mjs --quiet');
    expect(again.out).toContain(
      'saved by a different build or modified since (saved trace hash: 0123456789abcdef); comparing verdicts instead\n',
    );
    expect(again.out).toContain('\nreproduces the saved failure');
    const { failure: _, own: __, ...fine } = savedIn('other.json');
    write('fine.json', JSON.stringify(fine));
    expect(faultline('replay fine.json --quiet')).toMatchObject({
      status: 0,
      out: expect.stringContaining('saved by a different build') as string,
    });
  });

  test("the generated test imports the property's module, and passes only once the property holds", () => {
    const written = file.replace('.json', '.test.ts');
    const vitest = (): ShellLineResult => project.type(`node node_modules/vitest/vitest.mjs run --root . ${written}`);
    expect(read(written)).toContain("import * as own from '../few.mjs';");
    expect(vitest().errors).toMatch(/reproduce: npx --no -- faultline replay .* --property few\.mjs/);
    write('few.mjs', PROPERTY.replace('LIMIT', '1000'));
    expect(vitest()).toMatchObject({ status: 0, out: expect.stringContaining('1 passed') as string });
    rmSync(join(project.directory, 'few.mjs'));
    expect(vitest().status).toBe(1);
  });
});

test('the examples in docs/reference/own-code.md run unmodified', { tags: 'nightly' }, () => {
  const page = readFileSync(new URL('../../docs/reference/own-code.md', import.meta.url), 'utf8');
  const examples = [...page.matchAll(/```js\n\/\/ (\S+)\n([\s\S]*?)```/g)].map(([, name = '', text = '']) => ({
    name,
    text,
  }));
  expect(examples.map(({ name }) => name)).toEqual(['orders.mjs', 'quick.mjs']);
  for (const { name, text } of examples) write(name, text);
  write('small.json', JSON.stringify({ ...small, workload: { clients: [], probes: [] } }));
  for (const seeds of ['--seeds 1', '--verify']) {
    const { status, out } = faultline(
      `run small.json ${seeds} --module orders.mjs quick.mjs --property orders.mjs --json`,
    );
    expect(status).toBe(0);
    expect(JSON.parse(out)).toMatchObject({ ok: true });
    if (seeds === '--verify') expect(out).toMatch(/"orders-are-quick",\s+"verdict": "holds"/);
  }
});

describe('failures found through the library', () => {
  test('replaying a failure of an inline property reports it as not evaluated instead of passing', () => {
    write(
      'own.js',
      [
        "import { readFileSync } from 'node:fs';",
        "import { explore } from 'faultline';",
        "const { failed } = await explore({ scenario: JSON.parse(readFileSync('small.json', 'utf8')), seeds: [4], property: () => 'never right' });",
        'console.log(JSON.stringify(failed));',
      ].join('\n'),
    );
    write('small.json', JSON.stringify(small));
    const [failed] = JSON.parse(project.type('node own.js').out) as {
      readonly failures: readonly string[];
      readonly replay: string;
    }[];
    expect(failed).toMatchObject({
      failures: ['property: never right'],
      replay: 'npx --no -- faultline replay faultline-failures/small-seed-4.json',
    });
    const again = project.type(failed?.replay ?? '');
    expect(again.status).toBe(1);
    expect(again.out.replace(/\s+/g, ' ')).toContain(
      'not evaluated: the test that found this failure passed a property inline, not as a file',
    );
    expect(again.out).not.toContain('no longer reproduces the saved failure');
    write('moved.mjs', "export const property = () => 'never right';\n");
    expect(project.type(`${failed?.replay ?? ''} --property moved.mjs --quiet`).out).toContain(
      '\nreproduces the saved failure',
    );
  });

  test("the stack trace of an error in a custom workload keeps only the user's frames", { tags: 'nightly' }, () => {
    write(
      'work.mjs',
      [
        "const program = () => { throw new Error('idle'); };",
        "export const workload = () => ({ name: 'W1', zone: 'zone-a', keys: [], program });",
      ].join('\n'),
    );
    write(
      'thrown.js',
      [
        "import { readFileSync } from 'node:fs';",
        "import { expectHolds, explore } from 'faultline';",
        "const found = await explore({ scenario: JSON.parse(readFileSync('small.json', 'utf8')), seeds: 1, workloads: [new URL('./work.mjs', import.meta.url)] });",
        'try { expectHolds(found); } catch ({ message }) { console.log(message); }',
      ].join('\n'),
    );
    const told = project.type('node thrown.js').out;
    expect(told).toContain('  Error: idle\n    at Object.program (work.mjs:1:31)\n  plan:');
    const again = project.type(/npx --no -- faultline replay .*/.exec(told)?.[0] ?? '');
    expect(again).toEqual({
      status: 1,
      errors: '',
      out: 'Error: idle, at Object.program (work.mjs:1:31)\nreproduces the saved failure: internal-error (Error: idle)\n',
    });
    const found = faultline('explore small.json --seeds 1 --module work.mjs --no-shrink --out thrown --json');
    expect((JSON.parse(found.out) as ExploreReport).failed).toMatchObject([
      { detail: 'Error: idle, at Object.program (work.mjs:1:31)' },
    ]);
    expect(readdirSync(join(project.directory, 'thrown')).some((name) => name.endsWith('.test.ts'))).toBe(true);
  });

  test('the error explains what to do when a test runner such as Jest blocks dynamic imports', () => {
    write(
      'kept.cjs',
      [
        "const { Script } = require('node:vm');",
        "const { wrap, createRequire } = require('node:module');",
        "const { readFileSync } = require('node:fs');",
        "const { dirname } = require('node:path');",
        '// A script that nobody gave a way to import, as Jest runs them.',
        'const loaded = new Map();',
        'const load = (file) => {',
        '  if (loaded.has(file)) return loaded.get(file).exports;',
        '  const module = { exports: {} };',
        '  loaded.set(file, module);',
        '  const near = createRequire(file);',
        "  const required = (name) => (name.startsWith('.') ? load(near.resolve(name)) : near(name));",
        "  new Script(wrap(readFileSync(file, 'utf8')), { filename: file }).runInThisContext()(module.exports, required, module, file, dirname(file));",
        '  return module.exports;',
        '};',
        "const { explore } = load(require.resolve('faultline'));",
        "explore({ scenario: 'replication/link-cut', seeds: 1, checks: [new URL('file:///own.mjs')] }).catch(({ message }) => console.log(message));",
      ].join('\n'),
    );
    expect(project.type('node kept.cjs').out).toContain('import the module in the test and pass its exports');
  });

  test.each([
    ['typed.ts', 'export const check: unknown = null;', /typed\.ts: does not export a function 'check'/],
    [
      'broken.mjs',
      'export const check = (;',
      /broken\.mjs: cannot be loaded: SyntaxError: .* \(run 'node --check broken\.mjs' for the location\)/,
    ],
    [
      'thrown.mjs',
      "throw new Error('at once');",
      /thrown\.mjs: cannot be loaded: Error: at once\n {4}at thrown\.mjs:1:7$/,
    ],
    ['empty.mjs', '', /empty\.mjs: does not export a check or a workload/],
    ['property.mjs', 'export const property = () => null;', /to use its property, pass --property property\.mjs/],
  ])('the unusable module %s gets an error that helps to fix it', (name, text, message) => {
    write(name, text);
    const { status, errors } = faultline(`explore small.json --module ${name}`);
    expect(status).toBe(2);
    expect(errors.trimEnd()).toMatch(message);
  });
});

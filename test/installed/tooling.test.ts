/**
 * Tests what coverage tools and watch modes report about the programs of `sim.start`. The tools are published ones, as the
 * lock file of the folder `tooling` has them.
 */
import { execFile, spawn } from 'node:child_process';
import { appendFileSync, mkdirSync, readFileSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify, stripVTControlCharacters } from 'node:util';
import { beforeAll, describe, expect, inject, test } from 'vitest';
import { readPage } from '../support/manualPages.ts';
import { fewerInCi } from '../support/tiers.ts';
import { INSTALL_MS, installLocked } from './scriptRunners.ts';

const PROJECT = join(inject('fromTarball'), '../tooling');
const [VITEST, JEST, C8, FAULTLINE] = [
  'vitest/vitest.mjs',
  'jest/bin/jest.js',
  'c8/bin/c8.js',
  'faultline/bin/faultline',
].map((file) => join(PROJECT, 'node_modules', file)) as [string, string, string, string];

const folderWith = (name: string, files: Readonly<Record<string, string>>): string => {
  const folder = join(PROJECT, name);
  mkdirSync(folder, { recursive: true });
  for (const [file, text] of Object.entries({ 'package.json': '{}', ...files }))
    writeFileSync(join(folder, file), text);
  return folder;
};

const outputOf = async (cwd: string, argv: readonly string[]): Promise<string> =>
  stripVTControlCharacters((await promisify(execFile)(process.execPath, argv, { cwd })).stdout);

const starting = (file: string): string =>
  `simulate({ deployment: 'standalone', machines: ['web'] }, (sim) => sim.start('web', '${file}'))`;

/** Returns a module in which every line with `never` is one that does not run. `padding` shifts its offsets. */
const moduleOf = (extension: string, padding: number): string =>
  [
    `// ${'-'.repeat(padding)}`,
    `function refund(amount${extension === 'ts' ? ': number' : ''}) {`,
    ...Array.from({ length: 8 }, (_, index) => `  globalThis.never${index} = amount;`),
    '}',
    'if (globalThis.missing) {',
    '  globalThis.never = refund(1);',
    '}',
    extension === 'cjs' ? 'exports.refund = refund;' : 'export { refund };',
  ].join('\n');

const KINDS = ['mjs', 'cjs', 'ts'];
const SERVICES = Object.fromEntries(
  KINDS.flatMap((kind) =>
    [0, 90, 400].flatMap((padding) =>
      ['started', 'both'].map((use) => [`${use}-${padding}-${kind}.${kind}`, moduleOf(kind, padding)]),
    ),
  ),
);

const NODE_TEST = "const { test } = require('node:test'), { simulate } = require('faultline/test');";
const TOOLS = [
  {
    name: 'Vitest',
    head: "import { test } from 'vitest'; import { simulate } from 'faultline/test';",
    file: 'all.test.mjs',
    loads: KINDS,
    argv: [VITEST, 'run', '--coverage', '--coverage.reporter=lcovonly', '--coverage.include={started,both}-*'],
  },
  {
    name: 'Jest',
    head: "const { simulate } = require('faultline/test');",
    file: 'all.test.js',
    loads: ['cjs'],
    argv: [JEST, '--coverage', '--coverageProvider=v8', '--coverageReporters=lcovonly'],
  },
  {
    name: 'c8',
    head: NODE_TEST,
    file: 'all.test.js',
    loads: ['cjs', 'mjs'],
    argv: [C8, '--reporter=lcovonly', process.execPath, 'all.test.js'],
  },
  {
    name: 'node --test',
    head: NODE_TEST,
    file: 'all.test.js',
    loads: ['cjs', 'mjs'],
    argv: [
      '--test',
      '--experimental-test-coverage',
      '--test-reporter=lcov',
      '--test-reporter-destination=coverage/lcov.info',
    ],
  },
];

/** Returns the text of each line of the services that a report counts as covered, after the name of its file. */
const coveredLines = (lcov: string): readonly string[] =>
  lcov.split('end_of_record').flatMap((record) => {
    const name = /^SF:.*?([^/\n]+)$/m.exec(record)?.[1] ?? '';
    const lines = SERVICES[name]?.split('\n');
    if (lines === undefined) return [];
    return [...record.matchAll(/^DA:(\d+),[1-9]/gm)].map(([, line]) => `${name}: ${lines[Number(line) - 1]}`);
  });

beforeAll(() => installLocked('tooling', PROJECT), INSTALL_MS);

describe.concurrent('the programs of sim.start', () => {
  test.for(TOOLS)('add no line that never ran to the coverage of $name', async ({ name, head, file, loads, argv }) => {
    const imported = Object.keys(SERVICES).filter(
      (one) => one.startsWith('both') && loads.includes(one.split('.')[1] ?? ''),
    );
    const tests = [
      ...Object.keys(SERVICES).map(
        (one) => `test('starts ${one}', () => ${starting(one)}${head === NODE_TEST ? '' : ', 120_000'});`,
      ),
      ...imported.map(
        (one) =>
          `test('loads ${one}', async () => void (await ${name === 'Jest' ? 'require' : 'import'}('./${one}')));`,
      ),
    ];
    const folder = folderWith(`coverage of ${name}`, { ...SERVICES, [file]: [head, ...tests].join('\n') });
    mkdirSync(join(folder, 'coverage'));
    await outputOf(folder, argv);
    const covered = coveredLines(readFileSync(join(folder, 'coverage/lcov.info'), 'utf8'));
    expect(covered.filter((line) => line.includes('never'))).toEqual([]);
    for (const one of imported) expect(covered).toContain(`${one}: if (globalThis.missing) {`);
  });

  /** Programs that print the value of a module which they import. */
  const EDITED = {
    'service.mjs': "import { value } from './imported.mjs'; console.log(value);",
    'imported.mjs': 'export let value = 0;',
    'service.cjs': "console.log(require('./required.cjs').value);",
    'required.cjs': 'exports.value = 0;',
    'service.ts': "import { value } from './barrel.ts'; console.log(value);",
    'barrel.ts': "export * from './typed.ts';",
    'typed.ts': 'export let value: number = 0;',
  };
  const EDITS = [
    ['typed.ts', 'value = 1;', '0 0 1'],
    ['required.cjs', 'exports.value = 2;', '0 2 1'],
    ['imported.mjs', 'value = 3;', '3 2 1'],
    ['service.mjs', 'console.log(4);', '3,4 2 1'],
  ] as const;
  const PRINTS = `test('prints', () => simulate({ deployment: 'standalone', machines: ['mjs', 'cjs', 'ts'] }, async (sim) => {
    const outputs = [];
    for (const kind of ['mjs', 'cjs', 'ts']) outputs.push((await sim.start(kind, 'service.' + kind)).output);
    console.log('printed', outputs.join(' '));
  }));`;

  const vitestProject = async (name: string): Promise<string> => {
    const folder = folderWith(name, { ...EDITED, 'service.test.mjs': `${TOOLS[0]?.head}\n${PRINTS}` });
    await outputOf(folder, [FAULTLINE, 'new', 'starter.test.ts']);
    writeFileSync(join(folder, 'starter.test.ts'), "import { test } from 'vitest'; test('is unrelated', () => {});");
    return folder;
  };

  test.for(fewerInCi(['.hidden/related', 'related (1)']))(
    'are found by vitest related in %s, with the configuration of faultline new',
    async (name) => {
      const folder = await vitestProject(name);
      const related = (file: string) => outputOf(folder, [VITEST, 'related', file, '--run', '--testTimeout=120000']);
      for (const [file] of fewerInCi(EDITS)) expect(await related(file)).toContain('printed 0 0 0');
      expect(await related('starter.test.ts')).not.toContain('printed');
    },
  );

  test('are named by faultline new with the setting of the guide, if the project has a configuration', async () => {
    const folder = folderWith('configured', { 'vite.config.ts': 'export default {};' });
    const [setting] = /forceRerunTriggers: .*/.exec(readPage('docs/guides/services.md')) ?? [];
    expect(await outputOf(folder, [FAULTLINE, 'new', 'starter.test.ts'])).toContain(`vite.config.ts:\n  ${setting}`);
    expect(readdirSync(folder)).toEqual(['package.json', 'starter.test.ts', 'vite.config.ts']);
  });

  test.for(['Vitest', 'node --test'])(
    'run again after each edit in the watch mode of %s',
    async (name, { expect, onTestFinished }) => {
      const isVitest = name === 'Vitest';
      const cwd = isVitest
        ? await vitestProject('watch')
        : folderWith('node watch', { ...EDITED, 'service.test.js': NODE_TEST + PRINTS });
      const child = isVitest
        ? spawn(process.execPath, [VITEST, '--watch', '--no-isolate', '--testTimeout=120000'], { cwd })
        : spawn(process.execPath, ['--test', '--watch', '--test-reporter=spec'], { cwd });
      onTestFinished(() => void child.kill());
      let output = '';
      child.stdout.on('data', (data) => (output += stripVTControlCharacters(String(data))));
      const ran = (values: string) =>
        expect
          .poll(() => output, { timeout: 120_000 })
          .toMatch(new RegExp(`printed ${values}\\n[^]*(?:Waiting for|duration_ms)`));
      await ran('0 0 0');
      for (const [file, text, values] of EDITS) {
        appendFileSync(join(cwd, file), text);
        await ran(values);
      }
    },
  );
});

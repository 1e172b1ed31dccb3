/**
 * Runs the tests of published libraries in the folder `libraries`, and the scripts of "Bugs in libraries" in
 * `docs/reference/found-bugs.md` on real Redis. Packages come from the registry, as that folder's lock file has them.
 *
 * @module-tag nightly
 */
import { execFile } from 'node:child_process';
import { readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { beforeAll, describe, expect, inject, test } from 'vitest';
import { readPage } from '../support/manualPages.ts';
import { startServerProcess, withServers } from '../support/redisServer.ts';
import { outsideNpm } from './outsideNpm.ts';
import { INSTALL_MS, installLocked, runNode } from './scriptRunners.ts';

const SOURCES = join(import.meta.dirname, 'libraries');
const PROJECT = join(inject('fromTarball'), '../libraries');
const SCRIPT_MS_MAX = 300_000;

const TESTS = readdirSync(SOURCES).filter((name) => name.endsWith('.mjs') && name !== 'sweep.mjs');
const [, SECTION = ''] = readPage('docs/reference/found-bugs.md').split(/^## Bugs in libraries$/m);
const [, ...ROWS] = [...SECTION.matchAll(/^\| (.*) \|$/gm)].map(([, row = '']) => row.split(' | '));
const BUGS = [...SECTION.matchAll(/^### (.*)\n[^#]*?^```js\n([^]*?)^```\n\nIt prints `actual: (.*)`/gm)].map(
  ([, title = '', script = '', symptom = '']) => ({ title, script, symptom }),
);

const run = async (program: string, argv: readonly string[], timeout: number, env = {}): Promise<string> =>
  (await promisify(execFile)(program, argv, { cwd: PROJECT, env: { ...outsideNpm(), ...env }, timeout })).stdout;

/** Runs a script against an empty server, and returns the expected and the actual result that it prints. */
const resultsOf = async (script: string): Promise<readonly string[]> => {
  let output = '';
  await withServers([startServerProcess('redis')], async ({ port }) => {
    output = await run(process.execPath, ['--input-type=module', '-e', script], SCRIPT_MS_MAX, { PORT: `${port}` });
  });
  return /expected: (.*)\nactual: (.*)\n$/.exec(output)?.slice(1) ?? expect.fail(output);
};

describe('published libraries', () => {
  beforeAll(() => installLocked('libraries', PROJECT), INSTALL_MS);

  test('found-bugs.md lists each tested library with its version, and has a script for each broken guarantee', () => {
    const { dependencies } = JSON.parse(readFileSync(join(SOURCES, 'package.json'), 'utf8')) as {
      readonly dependencies: Readonly<Record<string, string>>;
    };
    expect([...ROWS.map(([name]) => `${name}.mjs`), 'outages.mjs', 'surprises.mjs'].sort()).toEqual(TESTS.toSorted());
    for (const [name = '', version] of ROWS) expect(version, name).toBe(dependencies[name]);
    const linked = new Set([...ROWS.join().matchAll(/\]\(#(.*?)\)/g)].map(([, anchor]) => anchor));
    expect(new Set(BUGS.map(({ title }) => title.toLowerCase().replaceAll(' ', '-')))).toEqual(linked);
  });

  test.each(TESTS)('%s finds the known results', { timeout: INSTALL_MS }, (file) => {
    const { status, output } = runNode(PROJECT, [file]);
    expect(status, output).toBe(0);
  });

  test.for(BUGS)('on real Redis, $title only with the fault', async ({ script, symptom }) => {
    const [expected, actual] = await resultsOf(script);
    expect(actual).toBe(symptom);
    expect(expected).not.toBe(symptom);
    expect(await resultsOf(script.replace(/^trap = .*\n/m, ''))).toEqual([expected, expected]);
  });
});

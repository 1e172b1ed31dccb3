/** Tests which modules the built command loads, and its code cache. */
import { execFileSync } from 'node:child_process';
import { chmodSync, mkdirSync, mkdtempSync, readFileSync, readdirSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { builtProgram } from '../../engine/node/packageRoot.ts';
import { COMMAND } from '../support/programs.ts';

const directory = mkdtempSync(join(tmpdir(), 'faultline-test-'));
afterAll(() => rmSync(directory, { recursive: true }));

const node = (cache: string, ...words: readonly string[]): string =>
  execFileSync(process.execPath, words, { env: { ...process.env, XDG_CACHE_HOME: cache }, encoding: 'utf8' });

test('a worker starts without the YAML parser and the importers that use it', () => {
  const loadsYaml = (program: string): boolean => {
    const files = new Set([builtProgram(program)]);
    for (const file of files) {
      const code = readFileSync(file, 'utf8');
      if (code.includes('YAMLParseError')) return true;
      for (const [, name = ''] of code.matchAll(/= ?require\(["`](\.[^"`]+)/g)) files.add(join(dirname(file), name));
    }
    return false;
  };
  expect([loadsYaml('index'), loadsYaml('seedWorker')]).toEqual([true, false]);
});

describe.runIf(process.version.startsWith('v20.'))('the code cache', () => {
  test('the code cache is written once and does not change the output', () => {
    const cache = join(directory, 'usual');
    const folder = join(cache, 'faultline/code');
    const run = (): readonly [string, readonly number[]] => [
      node(cache, COMMAND, 'run', 'replication/primary-power-loss', '--quiet'),
      readdirSync(folder).map((name) => statSync(join(folder, name)).mtimeMs),
    ];
    const first = run();
    expect(first[1]).not.toEqual([]);
    expect(run()).toEqual(first);
  });

  test.skipIf(process.platform === 'win32')(
    'the code cache is not used by the library, or in a folder that other users can write to',
    () => {
      const cache = join(directory, 'shared');
      const folder = join(cache, 'faultline/code');
      mkdirSync(folder, { recursive: true, mode: 0o700 });
      node(cache, builtProgram('index'));
      chmodSync(folder, 0o777);
      node(cache, COMMAND, '--version');
      expect(readdirSync(folder)).toEqual([]);
    },
  );
});

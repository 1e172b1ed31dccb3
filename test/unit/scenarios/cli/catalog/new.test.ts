/** Tests that `faultline new` writes a scenario that runs without edits, and never overwrites a file. */
import { copyFileSync, mkdirSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import { readerIn } from '../../../../../scenarios/node/io/files.ts';
import { newCommand } from '../../../../../scenarios/cli/catalog/newCommand.ts';
import { readScenario } from '../../../../../scenarios/index.ts';
import { runScenario } from '../../../../../sim/index.ts';

const FILES = { 'compose.yaml': 'sentinel', "shop's 설정 (1).yaml": 'replication' };

let directory = '';
let printed = '';
beforeAll(() => {
  vi.spyOn(process.stdout, 'write').mockImplementation((text) => {
    printed += String(text);
    return true;
  });
  directory = mkdtempSync(join(tmpdir(), 'faultline-test-'));
  mkdirSync(join(directory, 'deploy'));
  for (const [file, kind] of Object.entries(FILES))
    copyFileSync(`scenarios/seeds/${kind}.compose.yaml`, join(directory, 'deploy', file));
});
afterAll(() => {
  vi.restoreAllMocks();
  rmSync(directory, { recursive: true });
});

const runs = (path: string): void => {
  const scenario = readScenario(JSON.parse(readFileSync(path, 'utf8')), path, readerIn(join(path, '..')));
  expect(runScenario(scenario, 1).failures).toEqual([]);
};

test('faultline new writes a runnable scenario without a deployment, and never overwrites it', () => {
  const path = join(directory, 'mine.json');
  expect(newCommand(join(directory, 'mine'))).toBe(0);
  expect(printed).toContain(`faultline run ${path}`);
  runs(path);
  const text = readFileSync(path, 'utf8');
  expect(JSON.parse(text)).toMatchObject({
    name: 'mine',
    $schema: expect.stringMatching(/^\.\.?\/.*scenario\.schema\.json$/) as unknown,
  });
  expect(() => newCommand(path)).toThrow('mine.json: already exists');
  expect(readFileSync(path, 'utf8')).toBe(text);
});

test.each(Object.keys(FILES))(
  'faultline new writes a runnable scenario for %s, only in the directory of that file',
  (file) => {
    newCommand(`of-${file}`, join(directory, 'deploy', file));
    runs(join(directory, 'deploy', `of-${file}.json`));
    expect(() => newCommand(join(directory, 'elsewhere.json'), join(directory, 'deploy', file))).toThrow(
      'in different directories',
    );
  },
);

test('faultline new reports a missing deployment file or output directory', () => {
  expect(() => newCommand(join(directory, 'x'), join(directory, 'missing.yaml'))).toThrow('no such file');
  expect(() => newCommand(join(directory, 'nowhere', 'x'))).toThrow('no such file or directory');
});

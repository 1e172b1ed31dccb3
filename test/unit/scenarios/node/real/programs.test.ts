/** Tests how `--server` names the program of a real run. */
import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, relative } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { findPrograms } from '../../../../../scenarios/node/real/programs.ts';

test('a server that is given by a relative path also starts in another directory', () => {
  const directory = mkdtempSync(join(tmpdir(), 'faultline-programs-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const [file, cwd] = [join(directory, 'server.js'), join(directory, 'data', 'of', 'one', 'node')];
  writeFileSync(file, "console.log('Redis server v=1')");
  mkdirSync(cwd, { recursive: true });
  const [program = '', ...words] = findPrograms(`node ${relative('.', file).replaceAll('\\', '/')}`, null).server;
  expect(execFileSync(program, words, { cwd, encoding: 'utf8' })).toContain('v=1');
});

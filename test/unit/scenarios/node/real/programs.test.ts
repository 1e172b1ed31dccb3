/** Tests how `--server` names the program of a real run. */
import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempDisposableSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, relative } from 'node:path';
import { expect, test } from 'vitest';
import { findPrograms } from '../../../../../scenarios/node/real/programs.ts';

test('a server that is given by a relative path also starts in another directory', () => {
  using directory = mkdtempDisposableSync(join(tmpdir(), 'faultline-programs-'));
  const [file, cwd] = [join(directory.path, 'server.js'), join(directory.path, 'data', 'of', 'one', 'node')];
  writeFileSync(file, "console.log('Redis server v=1')");
  mkdirSync(cwd, { recursive: true });
  const [program = '', ...words] = findPrograms(`node ${relative('.', file).replaceAll('\\', '/')}`, null).server;
  expect(execFileSync(program, words, { cwd, encoding: 'utf8' })).toContain('v=1');
});

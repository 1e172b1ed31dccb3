/** A URL that is given instead of a file is rejected, and its password appears in no output. */
import { mkdtempDisposableSync, readFileSync, readdirSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { checkDeployment, faultlineAt } from '../support/inProcess.ts';

const URLS = [
  'redis://:hunter2@127.0.0.1:1',
  'rediss://me:hunter2@127.0.0.1:1/0',
  'redis://:hunter2/hunter2@hunter2@127.0.0.1:1',
  "valkey://me:hunter2 'hunter2%40@127.0.0.1:1",
  'redis://127.0.0.1:1/0?password=hunter2',
  'https://hunter2@127.0.0.1:1/compose.yaml',
];

test.each([
  ...['check', 'run', 'explore', 'explain', 'replay', 'shrink', 'merge', 'init', 'compare'].map(
    (name) => `${name} URL`,
  ),
  'URL',
  'new scenario URL',
  'check -f URL',
  'check --config URL',
  'check URL --json --junit report.xml --sarif report.sarif',
  'run sentinel/primary-killed --info URL',
  'run sentinel/primary-killed --seed URL',
])('faultline %s fails without revealing the password in the URL', async (line) => {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'faultline-credentials-'));
  for (const url of URLS) {
    const { status, out, errors } = await faultlineAt(
      { cwd: folder.path },
      ...line.split(' ').map((word) => word.replace('URL', url)),
    );
    const files = readdirSync(folder.path).map((name) => readFileSync(join(folder.path, name), 'utf8'));
    expect(status).toBe(2);
    expect(errors).toContain('127.0.0.1');
    expect([out, errors, ...files].join('\n')).not.toContain('hunter2');
  }
});

test.each(URLS)('checkDeployment rejects the URL %j without revealing its password', (url) =>
  expect(checkDeployment([url])).rejects.toThrow(/^\w+:\/\/127\S*: expected the path of a file, not a URL$/),
);

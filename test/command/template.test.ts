/** Tests the expectations in the scenario template that `new` writes. */
import { mkdtempDisposableSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { faultlineAt } from '../support/inProcess.ts';

test('the scenario template passes as written, and fails on the downtime of a split brain', async () => {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'faultline-template-'));
  const run = async () => JSON.parse((await faultlineAt({ cwd: folder.path }, 'run', 'mine.json', '--json')).out);
  await faultlineAt({ cwd: folder.path }, 'new', 'mine');
  expect(await run()).toMatchObject({ failures: [] });
  const groups = [['n1'], ['n2', 'n3', 's1', 's2', 's3']];
  const plan = [{ when: { atMs: 20_000 }, do: 'partition', with: { groups }, forMs: 30_000 }];
  const file = join(folder.path, 'mine.json');
  writeFileSync(file, JSON.stringify({ ...JSON.parse(readFileSync(file, 'utf8')), plan }));
  expect(await run()).toMatchObject({ failures: [expect.stringMatching(/^downtime ms/)] });
});

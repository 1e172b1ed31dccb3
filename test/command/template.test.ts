/** Tests the expectations in the scenario template that `new` writes. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { faultlineAt } from '../support/inProcess.ts';

test('the scenario template passes as written, and fails on the downtime of a split brain', async () => {
  const cwd = mkdtempSync(join(tmpdir(), 'faultline-template-'));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  const run = async () => JSON.parse((await faultlineAt({ cwd }, 'run', 'mine.json', '--json')).out);
  await faultlineAt({ cwd }, 'new', 'mine');
  expect(await run()).toMatchObject({ failures: [] });
  const groups = [['n1'], ['n2', 'n3', 's1', 's2', 's3']];
  const plan = [{ when: { atMs: 20_000 }, do: 'partition', with: { groups }, forMs: 30_000 }];
  const file = join(cwd, 'mine.json');
  writeFileSync(file, JSON.stringify({ ...JSON.parse(readFileSync(file, 'utf8')), plan }));
  expect(await run()).toMatchObject({ failures: [expect.stringMatching(/^downtime ms/)] });
});

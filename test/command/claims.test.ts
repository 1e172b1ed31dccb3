/** Tests `faultline claims` by running the built command in a child process. */
import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { faultline } from '../support/inProcess.ts';

describe('faultline claims', () => {
  let directory = '';
  beforeAll(() => {
    directory = mkdtempSync(join(tmpdir(), 'faultline-claims-'));
  });
  afterAll(() => rmSync(directory, { recursive: true }));

  test('docs/reference/claims.md matches the current verdicts', { tags: 'nightly' }, async () =>
    expect(await faultline('claims', '--check', 'docs/reference/claims.md', '--workers', '1', '--quiet')).toMatchObject(
      { status: 0 },
    ),
  );

  test('claims --json prints the selected claims as one document, sorted by number', async () => {
    const { status, out } = await faultline('claims', '--only', '31,7', '--json');
    const results = JSON.parse(out) as readonly Record<string, unknown>[];
    expect(status).toBe(0);
    expect(results.map(({ n }) => n)).toEqual([7, 31]);
    expect(results[0]).toMatchObject({
      statement: 'The offset advances with the stream of writes.',
      verdict: 'holds',
      replay: 'npx --no -- faultline run claims/offset-moves --seed 1',
    });
    expect(results[0]?.['evidence']).toMatch(/one SET advanced it from \d+ to \d+/);
  });

  test('claims rejects --page together with --only, and writes no file', async () => {
    const page = join(directory, 'claims.md');
    const { status, errors } = await faultline('claims', '--only', '7', '--page', page);
    expect(status).toBe(2);
    expect(errors).toContain('--only: cannot be used with --page or --check, which cover all claims');
    expect(existsSync(page)).toBe(false);
  });

  test.each<[readonly string[], RegExp]>([
    [['--only', '36'], /--only: expected a claim number from 1 to 35, got '36'/],
    [['--check', 'missing.md'], /missing\.md: file not found; create it with --page/],
  ])('claims %j exits with status 2 and a one-line error', async (words, message) => {
    const { status, out, errors } = await faultline('claims', ...words);
    expect(status).toBe(2);
    expect(errors).toMatch(message);
    expect(errors.trimEnd().split('\n')).toHaveLength(1);
    expect(out).toBe('');
  });
});

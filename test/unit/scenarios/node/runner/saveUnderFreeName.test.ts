import { mkdirSync, mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import type { SavedRun } from '../../../../../scenarios/authoring/savedRun.ts';
import { saveUnderFreeName } from '../../../../../scenarios/node/runner/failureFiles.ts';

const runWith = (traceHash: string) => ({ seed: 1, traceHash, scenario: { name: 'pair' } }) as SavedRun;

const emptyDirectory = (): string => {
  const directory = mkdtempSync(join(tmpdir(), 'faultline-names-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  return directory;
};

test('different runs get separate files, and a repeated run saves no duplicate', () => {
  const directory = emptyDirectory();
  for (const hash of ['a', 'b', 'a', 'b']) saveUnderFreeName(directory, runWith(hash));
  expect(readdirSync(directory)).toHaveLength(2);
});

test('a name that cannot be read is left alone', () => {
  const directory = emptyDirectory();
  mkdirSync(join(directory, 'pair-seed-1.json'));
  expect(saveUnderFreeName(directory, runWith('a'))).toMatch(/pair-seed-1-\w+\.json$/);
});

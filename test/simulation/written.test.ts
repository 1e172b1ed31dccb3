/** Tests incidents that are rewritten as scenario files: each file is short, and reproduces the reported outcome. */
import { readFileSync, readdirSync } from 'node:fs';
import { expect, test } from 'vitest';
import { readerIn } from '../../scenarios/node/io/files.ts';
import { readScenario } from '../../scenarios/index.ts';
import { runScenario } from '../../sim/index.ts';

const DIRECTORY = new URL('./written/', import.meta.url);

test.each(readdirSync(DIRECTORY))(
  'the scenario file %s has fewer than 40 lines, and meets its expectations',
  (file) => {
    const text = readFileSync(new URL(file, DIRECTORY), 'utf8');
    expect(text.split('\n').length).toBeLessThan(40);
    const { failures, ledger } = runScenario(readScenario(JSON.parse(text), file, readerIn(null)), 1);
    expect(failures).toEqual([]);
    expect(ledger.bugs).toBe(0);
  },
);

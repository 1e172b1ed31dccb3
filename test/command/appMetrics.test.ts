/** Compares the application metrics that the CLI reports with the application's own counts. */
import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { createAppDirectory } from '../support/appRun.ts';
import { COMMAND } from '../support/programs.ts';
import { LOCKER, SHORT } from '../support/shortScenario.ts';

const { write } = createAppDirectory();
const cwd = dirname(write('locker.cjs', LOCKER));
write('short.json', JSON.stringify({ ...SHORT, expects: { lost: { max: 1000 } } }));

const run = (...words: readonly string[]): string =>
  spawnSync(process.execPath, [COMMAND, 'run', 'short.json', '--app', 'locker.cjs', ...words], {
    cwd,
    encoding: 'utf8',
    env: { ...process.env, NO_COLOR: '1' },
  }).stdout;

const csvOf = (...words: readonly string[]): Readonly<Record<string, string | undefined>> => {
  run('--seeds', '1', '--csv', 'runs.csv', ...words);
  const [names = [], values = []] = readFileSync(join(cwd, 'runs.csv'), 'utf8')
    .split('\n')
    .map((line) => line.split(','));
  expect(values.length).toBe(names.length);
  return Object.fromEntries(names.map((name, index) => [name, values[index]]));
};

describe('application metrics', () => {
  test('--csv has a column for each metric that applies to the application', () => {
    const own = JSON.parse(JSON.parse(run('--json')).apps[0].output.at(-1).text);
    const row = csvOf();
    expect(own.failed).toBeGreaterThan(0);
    expect(row).toMatchObject({
      'app.callsFailed': String(own.failed),
      'app.locksAcquired': String(own.acquired),
      'app.lockConflicts': '0',
    });
    expect(Number(row['app.outageMs'])).toBeGreaterThanOrEqual(1000);
    expect(row).not.toHaveProperty(['app.jobsAdded']);
  });

  test('the downtime cell is empty for an application that sends nothing after the fault', () => {
    expect(csvOf('--env', 'UNTIL_MS=2900')).toMatchObject({ 'app.outageMs': '', 'app.lockConflicts': '0' });
  });

  test("an application's lost writes are reported separately from those of the built-in clients", () => {
    write('holder.cjs', LOCKER.replace(/'PX', \d+/, "'PX', 60000"));
    const text = run('--app', 'holder.cjs', '--verbose').replaceAll(/\s+/g, ' ');
    expect(text).toContain('Counts of writes are those of the built-in clients');
    expect(text).toMatch(/do not cover the \d+ writes that applications lost/);
  });
});

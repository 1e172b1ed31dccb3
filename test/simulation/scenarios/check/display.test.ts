/** Tests the terminal's progress display while `check` runs. */
import { Writable } from 'node:stream';
import { stripVTControlCharacters } from 'node:util';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { checkDeployment, loadDeployment } from '../../../../scenarios/check/checkDeployment.ts';
import { CheckDisplay } from '../../../../scenarios/cli/check/checkDisplay.ts';
import { shortTable } from '../../../../scenarios/cli/check/shortTable.ts';
import { styleFor } from '../../../../scenarios/node/io/tables.ts';
import { CheckRuns } from '../../../../scenarios/node/runner/checkRuns.ts';
import { readSeed } from '../../resolvedScenario.ts';

const ESCAPE = '\u001b[';

beforeEach(() => {
  let now = 0;
  vi.stubEnv('TERM', 'xterm');
  // The mock clock accelerates, so that no redraw is throttled.
  vi.spyOn(performance, 'now').mockImplementation(() => (now = 1000 + now * 50));
});
afterEach(() => void vi.unstubAllEnvs().restoreAllMocks());

/** Runs a check on a mock terminal, and returns the screen contents after each redraw and at the end. */
const watch = async (size: { columns: number; rows: number }) => {
  let screen: string[] = [];
  const screens: string[][] = [];
  const write = (chunk: Buffer, _encoding: string, done: () => void) => {
    const text = String(chunk);
    if (text.startsWith(ESCAPE) && text.endsWith('A')) screen = screen.slice(0, -Number(text.slice(2, -1)));
    else if (text.endsWith('\n')) {
      screen = [...screen, ...stripVTControlCharacters(text).split('\n').slice(0, -1)];
      screens.push(screen);
    }
    done();
  };
  const terminal = Object.assign(new Writable({ write }), { ...size, isTTY: true });
  const files = [{ file: 'compose.yaml', text: readSeed('standalone.compose.yaml') }];
  const topology = loadDeployment({ files, place: null }, {});
  const display = new CheckDisplay(topology, { quiet: false, json: false }, terminal);
  const runs = new CheckRuns({ workers: 1, budgetMs: null, progress: display });
  const { report } = await checkDeployment(files, { runner: runs.runner, onProgress: display.onProgress }, topology);
  await runs.close();
  return { screens, screen, table: shortTable(styleFor(size), report, topology) };
};

test('check shows result rows as they are measured, above a progress bar that never moves back', async () => {
  const { screens, screen, table } = await watch({ columns: 100, rows: 40 });
  expect(screens[2]?.join('\n')).toMatch(/^Measured so far:\n.*data lost.*\n +- is replaced.*\n\n.* 2 runs; injecting/);
  const last = screens.at(-1) ?? [];
  expect(last.length).toBeGreaterThan(6);
  expect(table).toContain(last.slice(1, -2).join('\n'));
  expect(last.at(-1)).toMatch(/^█.* runs; trying fixes$/);
  const filled = screens.map((lines) => lines.join().split('█').length);
  expect(filled).toEqual(filled.toSorted((left, right) => left - right));
  expect(screen).toEqual([]);
});

test('the progress display fits a small terminal, and is erased at the end', async () => {
  const { screens, screen } = await watch({ columns: 56, rows: 6 });
  expect(Math.max(...screens.map(({ length }) => length))).toBe(5);
  expect(screens.flat().filter(({ length }) => length > 56)).toEqual([]);
  expect(screen).toEqual([]);
});

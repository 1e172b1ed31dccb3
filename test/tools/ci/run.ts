/**
 * Runs the test files of `.ci/run`, and appends their results to the file `FAULTLINE_RESULTS`. It imports no package,
 * since `.ci/run` lets it check the command line before anything is installed.
 */
import { appendFileSync, mkdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { RECORDED } from '../../support/durations.ts';
import { exitWithUsageError, parseFlags } from '../../support/flags.ts';
import { TEST_FILES, isQuick } from '../../support/testFiles.ts';
import { AREA_NAMES, AREA_TABLE, filesOfAreas, parseAreas } from './areas.ts';
import { GUARDS, gateOf } from './gate.ts';
import { hashOfSources, readResults, runFiles } from './runFiles.ts';

const STATE_FOLDER = 'build/ci';

const HELP = `Usage: .ci/run [AREA...] [--list]

Without an area, runs the gate: the README's commands with npm test, the linters, the short test files,
and the guards of each area. With areas, or 'all', runs all their test files, but no linter.
Both need root, and begin with .ci/install, which takes a minute or more. After an interruption, the
same command on the same sources installs again, and then skips the files that have passed.

Areas, and the sources that they test:
${AREA_TABLE}
After a change to test/support, run the areas of the tests that use it.

Options:
  --list     Print the test files, and run nothing

Examples:
  .ci/run              what every change must pass
  .ci/run web check    also run this after a change to viz and scenarios/check`;

const { values, positionals } = parseFlags({ allowPositionals: true, options: { list: { type: 'boolean' } } }, HELP);
const areas = parseAreas(positionals);
const isGate = areas.length === 0;
const files = isGate ? gateOf(TEST_FILES, RECORDED, GUARDS) : filesOfAreas(TEST_FILES, areas);

const leftLine = (): string => {
  const left = TEST_FILES.filter((file) => !files.includes(file));
  const counts = AREA_NAMES.map((area) => `${area} ${filesOfAreas(left, [area]).length}`);
  return `left\t${left.length} of ${TEST_FILES.length} test files, which .ci/run AREA runs (${counts.join(', ')})\n`;
};

const run = (results: string): boolean => {
  mkdirSync(STATE_FOLDER, { recursive: true });
  const state = join(STATE_FOLDER, `${[hashOfSources(STATE_FOLDER), ...areas].join('-')}.tsv`);
  // The gate has run `npm test` in `.ci/newcomer`.
  const { hasPassed, unfinished } = runFiles(isGate ? files.filter((file) => !isQuick(file)) : files, state);
  const failures = unfinished.map((file) => `failed\t${file}: did not finish\n`);
  appendFileSync(results, [...readResults(state), ...failures, ...(isGate ? [leftLine()] : [])].join(''));
  // Only an interrupted run is resumed. Otherwise a second run would retry just the failures, or run nothing.
  if (unfinished.length === 0) rmSync(state);
  return hasPassed;
};

if (values.list === true) process.stdout.write(`${files.join('\n')}\n`);
else process.exitCode = run(process.env['FAULTLINE_RESULTS'] ?? exitWithUsageError('start this with .ci/run')) ? 0 : 1;

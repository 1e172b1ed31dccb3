/** `npm run durations`: records the durations of the test files that passed in the last `.ci/run`. */
import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { DURATIONS_FILE, RECORDED, parseDurations, withMeasured } from '../../support/durations.ts';
import { exitWithUsageError, parseFlags } from '../../support/flags.ts';
import { TEST_FILES } from '../../support/testFiles.ts';
import { BUDGET_SECONDS, GUARDS, gateOf, gateSeconds } from './gate.ts';
import { filesWith, readResults } from './runFiles.ts';

const RESULTS = 'build/ci-results.tsv';

parseFlags(
  {},
  `Usage: npm run durations

Writes the durations of the last finished .ci/run into test/measurements/durations.txt. They are scaled
so that the test files without a change since the last commit of that file keep their sum.

Example: .ci/run web && npm run durations`,
);

const git = (...words: readonly string[]): readonly string[] =>
  execFileSync('git', words, { encoding: 'utf8' }).trimEnd().split('\n');

const lines = readResults(RESULTS);
if (lines.length === 0) exitWithUsageError('no run has finished yet: let .ci/run AREA run to its end first');
const done = filesWith('done', lines);
const took = parseDurations(lines.flatMap((line) => /^took\t(.*)/.exec(line)?.[1] ?? []));
const changed = git('diff', '--name-only', ...git('log', '-1', '--format=%H', '--', DURATIONS_FILE), '--', 'test');
const durations =
  withMeasured(RECORDED, new Map([...took].filter(([file]) => done.has(file))), changed) ??
  exitWithUsageError(`${RESULTS} has no unchanged test file to compare with: run a larger area`);
const rounded = TEST_FILES.flatMap((file) =>
  durations.has(file) ? `${durations.get(file)?.toFixed(1)} s ${file}` : [],
);
writeFileSync(DURATIONS_FILE, `${rounded.join('\n')}\n`);

const written = parseDurations(rounded);
const [before, after] = [gateOf(TEST_FILES, RECORDED, GUARDS), gateOf(TEST_FILES, written, GUARDS)];
for (const file of before) if (!after.includes(file)) process.stdout.write(`leaves the gate: ${file}\n`);
for (const file of after) if (!before.includes(file)) process.stdout.write(`enters the gate: ${file}\n`);
const seconds = gateSeconds(TEST_FILES, written, GUARDS);
process.stdout.write(`Recorded ${done.size} files. The gate takes ${seconds} of its ${BUDGET_SECONDS} s.\n`);

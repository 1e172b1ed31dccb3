/**
 * `npm run recall [-- --minutes 60 --state DIRECTORY --only redis-7.0.0 --family cluster]`: searches each release of
 * `bugs.ts` for at most that long, shrinking included, and prints which of its bugs were found. It installs the releases from conda-forge, and
 * resumes from the state directory, which also gets the shrunk failures. One thread runs at a time, so the minutes are
 * an upper bound of the CPU time.
 *
 * With `--unseen`, each of the ten unseen bugs gets a search of its own, and `--only` takes a name such as redis#9323.
 */
import { appendFileSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { exitWithUsageError, parseFlags, positiveOf } from '../../support/flags.ts';
import { BUGS, type Bug, type Family, UNSEEN_BUGS } from './bugs.ts';
import { binariesFor, scenarioFor, searchSeed } from './search.ts';
import { stateLines } from '../../support/stateLines.ts';

const MS_PER_MINUTE = 60_000;

/** A line of the state file: the result of one seed of one scenario on one release. */
interface Line {
  readonly searchName: string;
  readonly family: Family;
  readonly seed: number;
  readonly ms: number;
  readonly failures: readonly string[];
  readonly found: readonly string[];
}

const { values } = parseFlags({
  options: {
    minutes: { type: 'string', default: '60' },
    state: { type: 'string', default: 'faultline-nightly/recall' },
    only: { type: 'string', multiple: true },
    family: { type: 'string' },
    unseen: { type: 'boolean', default: false },
    'shrink-runs': { type: 'string', default: '60' },
  },
});
const budgetMs = positiveOf('minutes', values.minutes) * MS_PER_MINUTE;
const shrinkRuns = positiveOf('shrink-runs', values['shrink-runs']);
const stateFile = join(values.state, 'runs.jsonl');

const bugs = values.unseen ? UNSEEN_BUGS : BUGS;
/** Returns the name of the search that looks for a bug. The tuned bugs of a release share one. */
const searchOf = ({ issue, affected }: Bug): string => (values.unseen ? issue : affected);
const searches = new Set(bugs.map(searchOf));
for (const name of values.only ?? [])
  if (!searches.has(name)) exitWithUsageError(`--only must be one of ${[...searches].join(', ')}`);
if (!bugs.some(({ family }) => family === (values.family ?? family)))
  exitWithUsageError('--family must be replication, persistence, sentinel or cluster');

const stored = (searchName: string): Line[] =>
  stateLines(stateFile)
    .map((line) => JSON.parse(line) as Line)
    .filter((line) => line.searchName === searchName);

const msOf = (lines: readonly Line[]): number => lines.reduce((sum, { ms }) => sum + ms, 0);

/**
 * Runs one search. The next seed goes to the family with the least time so far among those with an unfound bug.
 */
const search = (searchName: string): void => {
  const lines = stored(searchName);
  const of = (family: Family): readonly Line[] => lines.filter((line) => line.family === family);
  while (msOf(lines) < budgetMs) {
    const missing = bugs.filter(
      (bug) => searchOf(bug) === searchName && !lines.some(({ found }) => found.includes(bug.issue)),
    );
    const [next] = missing
      .filter(({ family }) => family === (values.family ?? family))
      .sort((left, right) => msOf(of(left.family)) - msOf(of(right.family)));
    if (next === undefined) return;
    const [family, binaries] = [next.family, binariesFor(next)];
    const [seed, started] = [of(family).length + 1, performance.now()];
    const { failures, finds } = searchSeed(missing, scenarioFor(family, binaries), seed, { binaries, shrinkRuns });
    for (const { issue, scenario, detail } of finds) {
      writeFileSync(
        join(values.state, `${issue.replace('#', '-')}-seed${seed}.json`),
        JSON.stringify(scenario, null, 2),
      );
      process.stdout.write(`${issue}: ${family}/random, seed ${seed}: ${detail}\n`);
    }
    const line: Line = {
      searchName,
      family,
      seed,
      ms: Math.round(performance.now() - started),
      failures: failures.map(({ check, cause }) => `${check}: ${cause}`),
      found: finds.map(({ issue }) => issue),
    };
    lines.push(line);
    appendFileSync(stateFile, `${JSON.stringify(line)}\n`);
  }
};

const rowOf = (bug: Bug): { readonly isFound: boolean; readonly text: string } => {
  const { issue, says, affected, family } = bug;
  const lines = stored(searchOf(bug));
  const find = lines.find(({ found }) => found.includes(issue));
  const seeds = lines.filter((line) => line.family === family).length;
  const result =
    find === undefined
      ? `missed in ${seeds} seeds of \`${family}/random\``
      : `\`${find.family}/random\`, seed ${find.seed}`;
  return {
    isFound: find !== undefined,
    text: `| ${issue} | ${says} | ${affected.replace('redis-', '')} | ${result} |`,
  };
};

mkdirSync(values.state, { recursive: true });
for (const searchName of values.only ?? searches) search(searchName);
const rows = bugs.map(rowOf);
process.stdout.write(
  [
    '| Fix | Bug | Redis | Found by |',
    '|---|---|---|---|',
    ...rows.map(({ text }) => text),
    `\n${rows.filter(({ isFound }) => isFound).length} of ${rows.length} found\n`,
  ].join('\n'),
);

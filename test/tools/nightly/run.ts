/** `npm run nightly`: everything that is too slow or too random for CI. The exit status is 1 if a part fails. */
import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { VERSION_NAMES } from '../../../engine/versions.ts';
import { exitWithUsageError, parseFlags, positiveOf } from '../../support/flags.ts';
import { SEED } from '../../support/seed.ts';
import { TEST_FILES } from '../../support/testFiles.ts';
import { serverOf } from '../../support/versionPrograms.ts';
import { AREA_NAMES, AREA_TABLE, type Area, filesOfAreas, parseAreas } from '../ci/areas.ts';
import { hashOfSources, runFiles } from '../ci/runFiles.ts';
import { beginNight } from './night.ts';
import { runSearches } from './searches.ts';

const SECONDS_PER_MINUTE = 60;
const PLANS_PER_VERSION = 6;

const HELP = `Usage: npm run nightly -- [AREA...] [options]

Runs all cases of the areas' tests, with a seed from the date or from FAULTLINE_INTEROP_SEED.
Files that have passed with the same sources and seed are not run again.

Areas (default: all), and the sources that they test:
${AREA_TABLE}

Three areas run more than their tests:
  check      compares the default check with --seeds 30
  engine     compares generated plans with real servers of every version, which needs root
  search     searches the chaos scenarios

Options:
  --list             Print the test files, and run nothing
  --only-tests       Run only the test files
  --no-tests         Run only the generated plans and the searches
  --no-real          Skip the generated plans
  --budget MINUTES   Search for this long (default: 60)
  --state FOLDER     Keep results there (default: faultline-nightly)

Example: npm run nightly -- web explain`;

const { values, positionals } = parseFlags(
  {
    allowPositionals: true,
    options: {
      list: { type: 'boolean', default: false },
      'no-tests': { type: 'boolean', default: false },
      'only-tests': { type: 'boolean', default: false },
      'no-real': { type: 'boolean', default: false },
      budget: { type: 'string', default: '60' },
      state: { type: 'string', default: 'faultline-nightly' },
    },
  },
  HELP,
);
const seconds = positiveOf('budget', values.budget) * SECONDS_PER_MINUTE;
const areas = positionals.length === 0 ? AREA_NAMES : parseAreas(positionals);
const files = filesOfAreas(TEST_FILES, areas);

if (values.list) {
  process.stdout.write(`${files.join('\n')}\n`);
  process.exit(0);
}

const directory = resolve(values.state);
mkdirSync(directory, { recursive: true });
const sources = hashOfSources(directory);
const night = beginNight(directory, [sources, ...positionals].join('-'), new Date());
const seed = process.env['FAULTLINE_INTEROP_SEED'] === undefined ? night.seed : SEED;
const results = join(directory, `tests-${sources}-${seed}.tsv`);

const succeeds = (tool: string, flags: readonly string[]): boolean =>
  spawnSync(process.execPath, [tool, ...flags], { stdio: 'inherit' }).status === 0;

const runTests = (): boolean =>
  runFiles(files, results, { FAULTLINE_TESTS: 'nightly', FAULTLINE_INTEROP_SEED: String(seed) }).hasPassed;

const compareWithRealServers = (): boolean => {
  const servers = VERSION_NAMES.flatMap((name) => {
    if (name === 'redis-7.0' || existsSync(serverOf(name))) return [`${name}=${serverOf(name)}`];
    process.stdout.write(`${name} is not compared: ${serverOf(name)} is missing\n`);
    return [];
  });
  const plans = ['--generated', `${PLANS_PER_VERSION}`, '--first-plan', `${seed * PLANS_PER_VERSION}`];
  const flags = [
    ...plans,
    '--versions',
    servers.join(','),
    '--state',
    join(directory, 'differential.jsonl'),
    '--resume',
  ];
  return succeeds('test/tools/fidelity/fidelityMain.ts', flags);
};

const compareChecks = (): boolean =>
  succeeds('test/tools/races/run.ts', ['--state', join(directory, `races-${sources}.jsonl`)]);

const hasExtra = (area: Area): boolean => areas.includes(area) && !values['only-tests'];
const hasTests = !values['no-tests'];
const parts: readonly (readonly [name: string, isSelected: boolean, run: () => boolean])[] = [
  [`the tests with FAULTLINE_INTEROP_SEED=${seed}`, hasTests, runTests],
  ['the comparison with real servers', !values['no-real'] && hasExtra('engine'), compareWithRealServers],
  ['the comparison with check --seeds 30', hasTests && hasExtra('check'), compareChecks],
  ['the searches', hasExtra('search'), () => runSearches(directory, seconds)],
];
const outcomes = parts.filter(([, isSelected]) => isSelected).map(([name, , run]) => ({ name, hasPassed: run() }));
night.finish();
if (outcomes.length === 0) exitWithUsageError('these options leave nothing to run');
for (const { name, hasPassed } of outcomes) process.stdout.write(`${hasPassed ? 'passed' : 'FAILED'}: ${name}\n`);
process.exitCode = outcomes.every(({ hasPassed }) => hasPassed) ? 0 : 1;

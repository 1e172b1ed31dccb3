/** `npm run nightly`: everything that is too slow or too random for CI. The exit status is 1 if a part fails. */
import { execFileSync, spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { VERSION_NAMES } from '../../../engine/versions.ts';
import { shownPath } from '../../../scenarios/node/io/files.ts';
import { exitWithUsageError, parseFlags, positiveOf } from '../../support/flags.ts';
import { SEED } from '../../support/seed.ts';
import { serverOf } from '../../support/versionPrograms.ts';
import { AREAS, type Area, isArea } from './areas.ts';
import { beginNight } from './night.ts';
import { runSearches } from './searches.ts';

const SECONDS_PER_MINUTE = 60;
const PLANS_PER_VERSION = 6;
const VITEST = 'node_modules/vitest/vitest.mjs';
const CONFIGS = ['vitest.config.ts', 'test/installed/vitest.config.ts'];

const HELP = `Usage: npm run nightly -- [AREA...] [options]

Runs all cases of the areas' tests, with a seed from the date or from FAULTLINE_INTEROP_SEED.
Files that have passed with the same sources and seed are not run again.

Areas (default: all): ${Object.keys(AREAS).join(', ')}
  check     also compares the default check with --seeds 30
  real      also compares generated plans with real servers of every version, which needs root
  search    also searches the chaos scenarios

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
const areas = (positionals.length === 0 ? Object.keys(AREAS) : positionals).map((name) =>
  isArea(name) ? name : exitWithUsageError(`unknown area '${name}'; the areas are ${Object.keys(AREAS).join(', ')}`),
);

const testFiles = (config: string): readonly string[] => {
  const argv = [VITEST, 'list', '--config', config, '--filesOnly', '--json'];
  return (JSON.parse(execFileSync(process.execPath, argv, { encoding: 'utf8' })) as readonly { file: string }[])
    .map(({ file }) => shownPath(file))
    .filter((file) => areas.some((area) => AREAS[area].test(file)));
};

if (values.list) {
  process.stdout.write(`${CONFIGS.flatMap(testFiles).sort().join('\n')}\n`);
  process.exit(0);
}

/** Returns a hash of all files in the working tree that git does not ignore. */
const hashOfSources = (): string => {
  const files = execFileSync('git', ['ls-files', '-z', '--cached', '--others', '--exclude-standard'], {
    encoding: 'utf8',
  });
  const hash = createHash('sha1');
  for (const file of files.split('\0').sort())
    if (existsSync(file) && !resolve(file).startsWith(join(directory, '/')))
      hash.update(file).update(readFileSync(file));
  return hash.digest('hex').slice(0, 8);
};

const directory = resolve(values.state);
mkdirSync(directory, { recursive: true });
const sources = hashOfSources();
const night = beginNight(directory, [sources, ...positionals].join('-'), new Date());
const seed = process.env['FAULTLINE_INTEROP_SEED'] === undefined ? night.seed : SEED;
const results = join(directory, `tests-${sources}-${seed}.tsv`);

const succeeds = (program: string, argv: readonly string[], env: NodeJS.ProcessEnv = {}): boolean =>
  spawnSync(program, argv, { stdio: 'inherit', env: { ...process.env, ...env } }).status === 0;

const runTests = (config: string): boolean => {
  const lines = existsSync(results) ? readFileSync(results, 'utf8').split('\n') : [];
  const all = testFiles(config);
  const files = all.filter((file) => !lines.includes(`done\t${file}`));
  if (files.length < all.length)
    process.stdout.write(`${all.length - files.length} of ${all.length} files have passed already.\n`);
  const env = { FAULTLINE_TESTS: 'nightly', FAULTLINE_RESULTS: results, FAULTLINE_INTEROP_SEED: String(seed) };
  return files.length === 0 || succeeds(process.execPath, [VITEST, 'run', '--config', config, ...files], env);
};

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
  return succeeds(process.execPath, ['test/tools/fidelity/fidelityMain.ts', ...flags]);
};

const compareChecks = (): boolean =>
  succeeds(process.execPath, ['test/tools/races/run.ts', '--state', join(directory, `races-${sources}.jsonl`)]);

const hasExtra = (area: Area): boolean => areas.includes(area) && !values['only-tests'];
const hasTests = !values['no-tests'];
const parts: readonly (readonly [name: string, isSelected: boolean, run: () => boolean])[] = [
  [`the tests with FAULTLINE_INTEROP_SEED=${seed}`, hasTests, () => CONFIGS.map(runTests).every(Boolean)],
  ['the comparison with real servers', !values['no-real'] && hasExtra('real'), compareWithRealServers],
  ['the comparison with check --seeds 30', hasTests && hasExtra('check'), compareChecks],
  ['the searches', hasExtra('search'), () => runSearches(directory, seconds)],
];
const outcomes = parts.filter(([, isSelected]) => isSelected).map(([name, , run]) => ({ name, hasPassed: run() }));
night.finish();
if (outcomes.length === 0) exitWithUsageError('these options leave nothing to run');
for (const { name, hasPassed } of outcomes) process.stdout.write(`${hasPassed ? 'passed' : 'FAILED'}: ${name}\n`);
process.exitCode = outcomes.every(({ hasPassed }) => hasPassed) ? 0 : 1;

/**
 * `npm run nightly [-- --budget 60 --state DIRECTORY --only-tests --no-tests --no-real]`. It first runs every test with all cases of its sweeps,
 * compares generated fault plans with real servers of every version (which needs root), and compares the default check with
 * `--seeds 30` (`test/tools/races`). Then it searches the
 * chaos scenarios for `--budget` minutes: as every version, with every client library, and with random settings. Every part keeps its state, and the
 * next start resumes it. The exit status is 1 if a test fails, if a plan differs, or if a search finds a violation that no earlier night found.
 */
import { spawnSync, execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join, relative, resolve as absolute } from 'node:path';
import { VERSION_NAMES } from '../../../engine/versions.ts';
import type { ExploreReport } from '../../../scenarios/cli/explore/exploreReport.ts';
import { findScenario, resolve } from '../../../scenarios/index.ts';
import { type Scenario, runScenario } from '../../../sim/index.ts';
import { FAULTLINE } from '../../../sim/text/command.ts';
import { withDrawnSettings } from '../../support/drawnSettings.ts';
import { flagsOf, positiveOf } from '../../support/flags.ts';

const SECONDS_PER_MINUTE = 60;
const MS_PER_DAY = 86_400_000;
const PLANS_PER_VERSION = 6;
const VERDICTS: readonly (number | null)[] = [0, 1];

interface Night {
  readonly name: string;
  readonly words: readonly string[];
}

const CHAOS = ['replication/chaos', 'persistence/chaos', 'sentinel/chaos', 'cluster/chaos'] as const;

const NIGHTS: readonly Night[] = [
  ...CHAOS.flatMap((scenario) =>
    VERSION_NAMES.map((version): Night => ({ name: `${scenario} ${version}`, words: [scenario, '--as', version] })),
  ),
  ...CHAOS.slice(2).flatMap((scenario) =>
    ['ioredis', 'node-redis'].map((client): Night => ({
      name: `${scenario} ${client}`,
      words: [scenario, '--app', `scenarios/clients/${client}.mjs`],
    })),
  ),
];

const { values } = flagsOf({
  options: {
    'no-tests': { type: 'boolean', default: false },
    'only-tests': { type: 'boolean', default: false },
    'no-real': { type: 'boolean', default: false },
    budget: { type: 'string', default: '60' },
    state: { type: 'string', default: 'faultline-nightly' },
  },
});
const seconds = (positiveOf('budget', values.budget) * SECONDS_PER_MINUTE) / (NIGHTS.length + CHAOS.length);
const directory = absolute(values.state);
mkdirSync(directory, { recursive: true });
const knownFile = join(directory, 'known.json');
const known = new Set<string>(
  existsSync(knownFile) ? (JSON.parse(readFileSync(knownFile, 'utf8')) as readonly string[]) : [],
);

/** The results of tests and checks belong to one commit, so another one starts again. */
const commit = spawnSync('git', ['rev-parse', '--short', 'HEAD'], { encoding: 'utf8' }).stdout.trim();

/** Runs the test files that have not passed yet. */
const passes = (...flags: readonly string[]): boolean => {
  const results = join(directory, `tests-${commit}.tsv`);
  const lines = existsSync(results) ? readFileSync(results, 'utf8').split('\n') : [];
  const listed = execFileSync('npx', ['vitest', 'list', '--filesOnly', '--json', ...flags], { encoding: 'utf8' });
  const files = (JSON.parse(listed) as readonly { readonly file: string }[])
    .map(({ file }) => relative('.', file))
    .filter((file) => !lines.includes(`done\t${file}`));
  const env = { ...process.env, FAULTLINE_TESTS: 'nightly', FAULTLINE_RESULTS: results };
  return (
    files.length === 0 ||
    spawnSync('npx', ['vitest', 'run', ...flags, ...files], { stdio: 'inherit', env }).status === 0
  );
};
const testsPass =
  values['no-tests'] || [passes(), passes('--config', 'test/installed/vitest.config.ts')].every(Boolean);
if (values['only-tests']) process.exit(testsPass ? 0 : 1);

/** Each night compares new plans. Its number is the count of days since 1970. */
const compareWithRealServers = (): boolean => {
  const servers = VERSION_NAMES.flatMap((name) => {
    const path = name === 'redis-7.0' ? 'redis-server' : `build/servers/${name}/bin/${name.split('-')[0]}-server`;
    if (name === 'redis-7.0' || existsSync(path)) return [`${name}=${path}`];
    process.stdout.write(`${name} is not compared: ${path} is missing\n`);
    return [];
  });
  const firstPlan = Math.floor(Date.now() / MS_PER_DAY) * PLANS_PER_VERSION;
  const flags = ['--generated', PLANS_PER_VERSION, '--first-plan', firstPlan, '--versions', servers.join(',')];
  const state = ['--state', join(directory, 'differential.jsonl'), '--resume'];
  const words = ['build/test/tools/fidelity/fidelityMain.js', ...flags.map(String), ...state];
  return spawnSync(process.execPath, words, { stdio: 'inherit' }).status === 0;
};
const realServersAgree = values['no-real'] || compareWithRealServers();

const compareChecks = (): boolean => {
  const words = ['build/test/tools/races/run.js', '--state', join(directory, `races-${commit}.jsonl`)];
  return spawnSync(process.execPath, words, { stdio: 'inherit' }).status === 0;
};
const checksAgree = values['no-tests'] || compareChecks();

const fresh: string[] = [];
const tell = (name: string, runs: number, found: readonly { readonly id: string; readonly again: string }[]): void => {
  const unknown = found.filter(({ id }) => !known.has(id));
  for (const { id } of unknown) known.add(id);
  fresh.push(...unknown.map(({ id, again }) => `${id}\n    ${again}`));
  process.stdout.write(
    `${name.padEnd(34)} ${String(runs).padStart(7)} runs  ${unknown.length === 0 ? 'nothing new' : `${unknown.length} new`}\n`,
  );
  writeFileSync(knownFile, JSON.stringify([...known], null, 2));
};

for (const { name, words } of NIGHTS) {
  const state = join(directory, `${name.replaceAll(/[/ ]/g, '-')}.json`);
  const { status, stdout } = spawnSync(
    process.execPath,
    [
      'bin/faultline',
      'explore',
      ...words,
      '--budget',
      `${Math.ceil(seconds)}s`,
      '--resume',
      state,
      '--out',
      join(directory, 'failures'),
      '--json',
      '--quiet',
    ],
    { encoding: 'utf8', stdio: ['ignore', 'pipe', 'inherit'], maxBuffer: 256 * 1024 * 1024 },
  );
  // An interrupted search, or one that could not begin, ends the night.
  if (!VERDICTS.includes(status)) process.exit(status ?? 1);
  const { runs, failed } = JSON.parse(stdout) as Pick<ExploreReport, 'runs' | 'failed'>;
  tell(
    name,
    runs,
    failed.map(({ check, cause, file }) => ({
      id: `${name}: ${check}: ${cause}`,
      again: file === undefined ? '' : `${FAULTLINE} replay ${file}`,
    })),
  );
}

/** The last seed of each scenario with drawn settings. */
const settingsFile = join(directory, 'settings.json');
const reached = existsSync(settingsFile)
  ? (JSON.parse(readFileSync(settingsFile, 'utf8')) as Record<string, number>)
  : {};
for (const name of CHAOS) {
  const scenario = resolve(findScenario(name) as Scenario, (file) =>
    readFileSync(join('scenarios/seeds', file), 'utf8'),
  );
  const found: { id: string; again: string }[] = [];
  const from = reached[name] ?? 0;
  let seed = from;
  for (const until = Date.now() + seconds * 1000; Date.now() < until;) {
    const drawn = withDrawnSettings(scenario, ++seed);
    const [failure] = runScenario(drawn, seed).failures;
    if (failure === undefined) continue;
    const file = join(directory, `${name.replace('/', '-')}-settings-${seed}.json`);
    writeFileSync(file, JSON.stringify(drawn, null, 2));
    // What a check says differs from run to run, by its names and numbers.
    found.push({
      id: `${name} settings: ${failure.replace(/[0-9]+/g, 'N')}`,
      again: `${FAULTLINE} run ${file} --seed ${seed}`,
    });
  }
  reached[name] = seed;
  writeFileSync(settingsFile, JSON.stringify(reached));
  tell(`${name} settings`, seed - from, found);
}
process.stdout.write(fresh.length === 0 ? 'no new violations\n' : `\n${fresh.join('\n')}\n`);
if (!testsPass) process.stdout.write('tests failed: see above\n');
if (!realServersAgree) process.stdout.write('the comparison with real servers failed: see above\n');
if (!checksAgree) process.stdout.write('the default check differs from --seeds 30: see above\n');
process.exitCode = testsPass && realServersAgree && checksAgree && fresh.length === 0 ? 0 : 1;

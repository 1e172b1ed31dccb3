/**
 * The nightly searches of the chaos scenarios: on every version, with every client library, and with random settings.
 * Each resumes after the previous night's last seed.
 */
import { type SpawnSyncReturns, spawnSync } from 'node:child_process';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { VERSION_NAMES } from '../../../engine/versions.ts';
import type { ExploreReport } from '../../../scenarios/cli/documents/exploreDocument.ts';
import { findScenario, resolve } from '../../../scenarios/index.ts';
import { readerIn } from '../../../scenarios/node/io/files.ts';
import { type Scenario, runScenario } from '../../../sim/index.ts';
import { FAULTLINE, quoteArgument } from '../../../sim/base/text/command.ts';
import { withDrawnSettings } from '../../support/randomSettings.ts';
import { COMMAND } from '../../support/programs.ts';
import { type Violation, Violations } from './violations.ts';

const CHAOS = ['replication/chaos', 'persistence/chaos', 'sentinel/chaos', 'cluster/chaos'] as const;

/** Keeps the sample applications writing. One that goes idle just before it loses a connection counts as stopped. */
const UNENDING = ['--env', 'WRITE_MS=3600000', '--env', 'READ_MS=3600000'] as const;

interface Search {
  readonly name: string;
  run(directory: string, seconds: number): { readonly runs: number; readonly found: readonly Violation[] };
}

const faultline = (argv: readonly string[]): SpawnSyncReturns<string> =>
  spawnSync(process.execPath, [COMMAND, ...argv], {
    encoding: 'utf8',
    stdio: ['ignore', 'pipe', 'inherit'],
    maxBuffer: 256 * 1024 * 1024,
  });

const exploration = (name: string, argv: readonly string[]): Search => ({
  name,
  run: (directory, seconds) => {
    const state = join(directory, `${name.replaceAll(/[/ ]/g, '-')}.json`);
    const flags = ['--budget', `${Math.ceil(seconds)}s`, '--resume', state, '--out', join(directory, 'failures', name)];
    const { status, stdout } = faultline(['explore', ...argv, ...flags, '--json', '--quiet']);
    // Abort the nightly run if a search was interrupted or could not start.
    if (status !== 0 && status !== 1) process.exit(status ?? 1);
    const { runs, failed } = JSON.parse(stdout) as Pick<ExploreReport, 'runs' | 'failed'>;
    const found = failed.map(({ check, cause, file }) => ({
      id: `${name}: ${check}: ${cause}`,
      argv: file === undefined ? null : ['replay', file],
    }));
    return { runs, found };
  },
});

const withRandomSettings = (name: string): Search => ({
  name: `${name} settings`,
  run: (directory, seconds) => {
    const state = join(directory, 'settings.json');
    const lastSeeds = existsSync(state) ? (JSON.parse(readFileSync(state, 'utf8')) as Record<string, number>) : {};
    const scenario = resolve(findScenario(name) as Scenario, readerIn(null));
    const found: Violation[] = [];
    let seed = lastSeeds[name] ?? 0;
    for (const until = Date.now() + seconds * 1000; Date.now() < until;) {
      const generated = withDrawnSettings(scenario, ++seed);
      const [failure] = runScenario(generated, seed).failures;
      if (failure === undefined) continue;
      const file = join(directory, `${name.replace('/', '-')}-settings-${seed}.json`);
      writeFileSync(file, JSON.stringify(generated, null, 2));
      // Mask numbers in the ID, because they differ between runs of the same failure.
      found.push({ id: `${name} settings: ${failure.replace(/\d+/g, 'N')}`, argv: ['run', file, '--seed', `${seed}`] });
    }
    writeFileSync(state, JSON.stringify({ ...lastSeeds, [name]: seed }));
    return { runs: seed, found };
  },
});

const SEARCHES: readonly Search[] = [
  ...CHAOS.flatMap((name) =>
    VERSION_NAMES.map((version) => exploration(`${name} ${version}`, [name, '--as', version])),
  ),
  ...CHAOS.slice(2).flatMap((name) =>
    ['ioredis', 'node-redis'].map((client) =>
      exploration(`${name} ${client}`, [name, '--app', `scenarios/clients/${client}.mjs`, ...UNENDING]),
    ),
  ),
  ...CHAOS.map(withRandomSettings),
];

/** Runs all searches within `seconds`. Returns true if no unresolved violation remains. */
export const runSearches = (directory: string, seconds: number): boolean => {
  const violations = new Violations(join(directory, 'violations.json'));
  for (const search of SEARCHES) {
    const { runs, found } = search.run(directory, seconds / SEARCHES.length);
    violations.add(found);
    process.stdout.write(
      `${search.name.padEnd(34)} ${String(runs).padStart(7)} runs so far, ${found.length} violations\n`,
    );
  }
  const open = violations.open((argv) => faultline(argv).status !== 0);
  for (const { id, argv } of open)
    process.stdout.write(`${id}\n${argv === null ? '' : `    ${FAULTLINE} ${argv.map(quoteArgument).join(' ')}\n`}`);
  if (open.length > 0)
    process.stdout.write('Fix these violations, or list them with a reason in test/tools/nightly/violations.ts.\n');
  return open.length === 0;
};

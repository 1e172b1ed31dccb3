/**
 * `npm run fidelity:binaries`: runs every built-in scenario on the engine and on real binaries, and writes
 * `docs/reference/fidelity.md`. It resumes where it was interrupted.
 */
import { execFileSync } from 'node:child_process';
import { existsSync, writeFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { Command } from 'commander';
import { ConfigError, ScenarioError } from '../../../engine/core/errors.ts';
import { VERSION_NAMES, type VersionName } from '../../../engine/index.ts';
import type { ResolvedScenario } from '../../../sim/model/scenario.ts';
import { parseBudget } from '../../../scenarios/cli/options/exploreOptions.ts';
import { loadInput } from '../../../scenarios/cli/options/inputs.ts';
import { WORKERS_MAX, parseCount } from '../../../scenarios/cli/options/options.ts';
import { runAs } from '../../../scenarios/cli/options/versionFlag.ts';
import { progressBar } from '../../../scenarios/cli/output/progress.ts';
import { scenarios } from '../../../scenarios/index.ts';
import { testedBinaries } from '../../../scenarios/node/binary/selfTest.ts';
import { WorkerPool } from '../../../scenarios/node/io/workerPool.ts';
import { digestOf } from '../fidelity/fidelityState.ts';
import { SEEDS_AGAIN, SEEDS_MAX, sweepPage } from './sweepPage.ts';
import { type RowResult, SEEDS_MIN, differs, rowResult } from './sweepRow.ts';
import type { SweepJob, SweepRun } from './sweepRun.ts';
import { SweepState } from './sweepState.ts';

interface Flags {
  readonly binaryRuns: string;
  readonly engineRuns: string;
  readonly workers: string;
  readonly budget?: string;
  readonly page?: boolean;
  readonly out: string;
}

interface Row {
  readonly scenario: ResolvedScenario;
  readonly version: VersionName;
  /** The hash of the scenario, including its server version. */
  readonly key: string;
}

type Side = 'engine' | 'binary';
type States = Readonly<Record<Side, SweepState>>;

const VERSIONS: readonly VersionName[] = ['redis-6.2', 'redis-7.0', 'redis-7.4', 'redis-8.8', 'valkey-9'];
const SIDES: readonly Side[] = ['engine', 'binary'];

/** Returns the path of a version's server binary, as `.ci/install` installs it. */
const pathOf = (version: VersionName): string =>
  version === 'redis-7.0' ? 'redis-server' : `build/servers/${version}/bin/${version.split('-')[0]}-server`;

const releaseOf = (version: VersionName): string =>
  execFileSync(pathOf(version), ['--version'], { encoding: 'utf8' }).replace(/ server v=(\S+).*/s, ' $1');

/** Returns a row for each scenario and version, starting with the scenarios that have the fewest processes. */
const rowsOf = (targets: readonly string[]): readonly Row[] =>
  (targets.length === 0 ? scenarios.map(({ name }) => name) : targets)
    .flatMap((name) =>
      VERSIONS.map((version) => {
        const scenario = runAs(loadInput(name).scenario, version);
        return { scenario, version, key: digestOf(scenario) };
      }),
    )
    .sort((left, right) => left.scenario.topology.processes.length - right.scenario.topology.processes.length);

const seedsTo = (count: number): readonly number[] => Array.from({ length: count }, (_, index) => index + 1);

const resultOf = ({ key, scenario }: Row, states: States): RowResult =>
  rowResult(
    seedsTo(SEEDS_MAX).flatMap((seed) => {
      const [engine, binary] = SIDES.map((side) => states[side].get(key, seed));
      return engine === undefined || binary === undefined ? [] : [{ engine, binary }];
    }),
    scenario.expects.tolerance,
  );

/** For each pass, the number of seeds to run for a row. Rows that still differ get more seeds. */
const PASSES: readonly ((result: RowResult) => number)[] = [
  () => SEEDS_MIN,
  (result) => (differs(result) ? SEEDS_AGAIN : 0),
  (result) => (differs(result) ? SEEDS_MAX : 0),
];

const sweep = async (rows: readonly Row[], states: States, flags: Flags): Promise<void> => {
  const endsAt = performance.now() + (flags.budget === undefined ? Infinity : parseBudget(flags.budget));
  // Include the other installed versions, because some scenarios upgrade to them.
  const installed = VERSION_NAMES.filter(
    (one) => VERSIONS.includes(one) || (one !== 'valkey-8.1' && existsSync(pathOf(one))),
  );
  const binaries = testedBinaries(
    installed.map((version) => `${version}=${pathOf(version)}`),
    [],
  );
  const workers = parseCount(flags.workers, '--workers', WORKERS_MAX);
  const pool = new WorkerPool<SweepJob, SweepRun>({
    program: new URL('./sweepWorker.ts', import.meta.url),
    setup: null,
    workers,
  });
  for (const wanted of PASSES) {
    const open = rows.flatMap((row) =>
      seedsTo(wanted(resultOf(row, states))).flatMap((seed) =>
        SIDES.filter((side) => states[side].get(row.key, seed) === undefined).map((side) => ({ ...row, seed, side })),
      ),
    );
    const bar = progressBar(open.length, false, 'runs');
    let done = 0;
    await pool.runSome(
      open.map(({ scenario, seed, side }) => ({ scenario, seed, binaries: side === 'binary' ? binaries : null })),
      {
        isOver: () => performance.now() > endsAt,
        onResult: (run, place) => {
          const { side, key, seed } = open[place] as (typeof open)[number];
          states[side].add(key, seed, run);
          bar.update(++done);
        },
      },
    );
    bar.stop();
  }
  await pool.close();
};

const work = async (targets: readonly string[], flags: Flags): Promise<void> => {
  const rows = rowsOf(targets);
  const states = { engine: new SweepState(flags.engineRuns), binary: new SweepState(flags.binaryRuns) };
  if (flags.page !== true) await sweep(rows, states, flags);
  const results = rows.map((row) => ({ ...row, scenario: row.scenario.name, result: resultOf(row, states) }));
  const sorted = results.sort(
    (left, right) => Number(left.scenario > right.scenario) - Number(left.scenario < right.scenario),
  );
  writeFileSync(flags.out, sweepPage(sorted, VERSIONS.map(releaseOf)));
};

const program = new Command('fidelity:binaries')
  .description('Compare the engine with real binaries in the simulation, and generate docs/reference/fidelity.md')
  .argument('[targets...]', 'scenarios (default: all built-in ones)')
  .option('--binary-runs <file>', "Keep the binaries' runs in this file", 'test/measurements/fidelity-binaries.jsonl')
  .option(
    '--engine-runs <file>',
    "Keep the engine's runs in this file; delete it after a change",
    'build/fidelity-engine.jsonl',
  )
  .option('--workers <count>', 'Use this many worker threads', String(availableParallelism()))
  .option('--budget <time>', 'Start no new runs after this time: 60s, 40m, 1h')
  .option('--page', 'Generate the page from existing runs without running anything')
  .option('--out <file>', 'Write the page to this file', 'docs/reference/fidelity.md')
  .action(work);

program.parseAsync().catch((error: unknown) => {
  if (!(error instanceof ConfigError || error instanceof ScenarioError)) throw error;
  process.stderr.write(`fidelity:binaries: ${error.message}\n`);
  process.exit(2);
});

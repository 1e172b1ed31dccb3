/**
 * `npm run fidelity`: runs scenarios on real processes, compares them with simulated runs, and writes
 * `docs/reference/fidelity-real-time.md`. After an interruption, `--resume` continues. Exit statuses are those of
 * `faultline compare`, except that differences give 0, since the purpose is to write the page.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { dirname, join } from 'node:path';
import { Command } from 'commander';
import { VERSION_NAMES, type VersionName } from '../../../engine/index.ts';
import { ConfigError, ScenarioError } from '../../../engine/core/errors.ts';
import { packageRoot } from '../../../engine/node/packageRoot.ts';
import { builtInServerPrograms, virtualRuns } from '../../../scenarios/cli/compare/compareCommand.ts';
import { parseBudget } from '../../../scenarios/cli/options/exploreOptions.ts';
import { type Input, loadInput } from '../../../scenarios/cli/options/inputs.ts';
import { WORKERS_MAX, parseCount } from '../../../scenarios/cli/options/options.ts';
import { progressBar } from '../../../scenarios/cli/output/progress.ts';
import { runAs, versionNamed } from '../../../scenarios/cli/options/versionFlag.ts';
import { type EnvironmentRuns, compareEnvironments } from '../../../scenarios/cli/compare/comparison.ts';
import type { EnvironmentComparison } from '../../../scenarios/cli/documents/compareDocument.ts';
import { type FidelityWorld, campaignSeconds, runCampaign } from './fidelity.ts';
import { FIDELITY_SCENARIOS, VERSION_SCENARIOS } from './fidelityList.ts';
import { fidelityPage } from './fidelityPage.ts';
import { FidelityState, digestOf } from './fidelityState.ts';
import { runDifferential } from './differentialCampaign.ts';
import { type Programs, findPrograms } from '../../../scenarios/node/real/programs.ts';
import { checkPrerequisites } from '../../../scenarios/node/real/realRunner.ts';

interface Flags {
  readonly runs: string;
  readonly ownRuns: string;
  readonly seeds: string;
  readonly parallel: string;
  readonly workers?: string;
  readonly state: string;
  readonly resume?: boolean;
  readonly budget?: string;
  readonly page?: boolean;
  readonly server?: string;
  readonly versions?: string;
  readonly generated?: string;
  readonly firstPlan: string;
  readonly out: string;
}

const RUNS_MAX = 1000;
const SEEDS_MAX = 100_000;
const PARALLEL_MAX = 32;

interface Job {
  readonly inputs: readonly Input[];
  readonly worlds: readonly FidelityWorld[];
}

const count = (text: string, flag: string, max: number): number => (text === '0' ? 0 : parseCount(text, flag, max));

const work = async (targets: readonly string[], flags: Flags): Promise<void> => {
  const inputs = (targets.length === 0 ? FIDELITY_SCENARIOS : targets).map((target) => loadInput(target));
  const own = count(flags.ownRuns, '--own-runs', RUNS_MAX);
  const worlds: readonly FidelityWorld[] = [
    ...(own === 0 ? [] : [{ name: 'ours on TCP', programs: builtInServerPrograms(), runs: own }]),
    { name: 'real', programs: findPrograms(flags.server ?? null, null), runs: count(flags.runs, '--runs', RUNS_MAX) },
  ];
  const seeds = Array.from({ length: count(flags.seeds, '--seeds', SEEDS_MAX) }, (_, index) => index + 1);
  const workers =
    flags.workers === undefined ? availableParallelism() : parseCount(flags.workers, '--workers', WORKERS_MAX);
  const parallel = count(flags.parallel, '--parallel', PARALLEL_MAX);
  const budgetMs = flags.budget === undefined ? null : parseBudget(flags.budget);
  const state = new FidelityState(flags.state, flags.resume === true || flags.page === true);
  if (flags.generated !== undefined) {
    await checkPrerequisites('namespaces');
    const first = parseCount(flags.firstPlan, '--first-plan', Number.MAX_SAFE_INTEGER);
    const plans = Array.from({ length: parseCount(flags.generated, '--generated', RUNS_MAX) }, (_, at) => first + at);
    const directory = join(dirname(flags.state), 'generated-plans');
    for (const server of serversIn(flags.versions ?? `redis-7.0=${flags.server ?? 'redis-server'}`))
      if (!(await runDifferential({ ...server, plans, seeds, state, directory, parallel, workers })))
        process.exitCode = 1;
    return;
  }
  if (flags.page !== true) {
    await checkPrerequisites('namespaces');
    const beginUntilMs = budgetMs === null ? null : performance.now() + budgetMs;
    const jobs: readonly Job[] =
      flags.versions === undefined
        ? [{ inputs, worlds }]
        : versionsIn(flags.versions, count(flags.runs, '--runs', RUNS_MAX), targets);
    for (const job of jobs) {
      const total = campaignSeconds(job.inputs, job.worlds);
      const bar = progressBar(total, false, 'seconds of run time');
      await runCampaign({
        ...job,
        state,
        parallel,
        beginUntilMs,
        onProgress: (seconds) => bar.update(Math.min(total, seconds)),
      }).finally(() => bar.stop());
    }
  }
  writeFileSync(flags.out, await pageOf(inputs, worlds, state, seeds, workers));
};

/** Parses the value of `--versions`, such as `valkey-9=PATH,…`. */
const serversIn = (text: string): readonly { readonly version: VersionName; readonly programs: Programs }[] =>
  text.split(',').map((one) => {
    const [name = '', path = ''] = one.split('=');
    return { version: versionNamed('--versions', name), programs: findPrograms(path, null) };
  });

const versionsIn = (text: string, runs: number, targets: readonly string[]): readonly Job[] =>
  serversIn(text).map(({ version, programs }) => ({
    inputs: inputsAs(version).filter(({ argument }) => targets.length === 0 || targets.includes(argument)),
    worlds: [{ name: version, programs, runs }],
  }));

const inputsAs = (version: VersionName): readonly Input[] =>
  VERSION_SCENARIOS.map((name) => {
    const input = loadInput(name);
    return { ...input, scenario: runAs(input.scenario, version) };
  });

const pageOf = async (
  inputs: readonly Input[],
  worlds: readonly FidelityWorld[],
  state: FidelityState,
  seeds: readonly number[],
  workers: number,
): Promise<string> => {
  const virtual = await virtualRuns(inputs, { seeds, workers });
  const comparisons = inputs.map(({ scenario }, place) =>
    compareEnvironments(
      scenario.name,
      [
        { world: 'virtual', runs: virtual[place] ?? [] },
        ...worlds
          .map(({ name }): EnvironmentRuns => ({
            world: name,
            runs: state.of(scenario.name, digestOf(scenario), name, 'counted').flatMap(({ run }) => run ?? []),
          }))
          .filter(({ world, runs }) => world === 'real' || runs.length > 0),
      ],
      scenario.expects.tolerance,
    ),
  );
  const versions: (readonly [string, readonly EnvironmentComparison[]])[] = [];
  for (const name of VERSION_NAMES.filter((one) => state.runs.some(({ world }) => world === one))) {
    const own = inputsAs(name);
    const runs = await virtualRuns(own, { seeds, workers });
    versions.push([
      name,
      own.map(({ scenario }, place) =>
        compareEnvironments(
          scenario.name,
          [
            { world: 'virtual', runs: runs[place] ?? [] },
            {
              world: name,
              runs: state.of(scenario.name, digestOf(scenario), name, 'counted').flatMap(({ run }) => run ?? []),
            },
          ],
          scenario.expects.tolerance,
        ),
      ),
    ]);
  }
  const manifest = JSON.parse(readFileSync(join(packageRoot(), 'package.json'), 'utf8')) as {
    readonly version: string;
  };
  return fidelityPage(comparisons, versions, state.runs, manifest.version);
};

const program = new Command('fidelity')
  .description(
    'Run many scenarios on real Redis and generate docs/reference/fidelity-real-time.md (requires root and Linux)',
  )
  .argument('[targets...]', 'scenarios (default: the list of test/tools/fidelity/fidelityList.ts)')
  .option('--runs <count>', 'Run each scenario this many times on real Redis', '10')
  .option('--own-runs <count>', "Run each scenario this many times on Faultline's own server", '3')
  .option('--seeds <count>', 'Simulate each scenario this many times', '50')
  .option('--parallel <count>', 'Run this many real runs in parallel, across all scenarios', '2')
  .option('--workers <count>', 'Use this many worker threads for simulated runs (default: number of cores)')
  .option('--state <file>', 'Save each completed run to this file', 'faultline-fidelity.jsonl')
  .option('--resume', 'Resume from the runs in the state file')
  .option('--budget <time>', 'Start no new runs after this time: 60s, 40m, 1h')
  .option('--page', 'Generate the page from existing runs without running anything')
  .option('--server <path>', 'Start this server binary', undefined)
  .option('--versions <list>', 'Run on servers of other versions instead: valkey-9=PATH,redis-8.2=PATH')
  .option('--generated <count>', 'Compare this many generated fault plans instead, and exit with 1 if one differs')
  .option('--first-plan <seed>', 'Generate the plans from this seed on', '1')
  .option('--out <file>', 'Write the page to this file', 'docs/reference/fidelity-real-time.md')
  .action(work);

program.parseAsync().catch((error: unknown) => {
  if (!(error instanceof ConfigError || error instanceof ScenarioError)) throw error;
  process.stderr.write(`fidelity: ${error.message}\n`);
  process.exitCode = 2;
});

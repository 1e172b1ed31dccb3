/**
 * `faultline shrink`: finds the smallest plan, workload and deployment with which a run still fails in the same way.
 * Exits with 1 after shrinking, since the run still fails, or 2 if there is no failure to shrink.
 */
import { ConfigError } from '../../../engine/core/errors.ts';
import { said } from '../../../engine/core/said.ts';
import { type AppFlags, appsOf, deploymentIn } from '../options/appFlags.ts';
import { type Consequence, consequencesOf } from '../../node/runner/consequences.ts';
import { type FailureClass, labelsOf, pickFailureClass } from '../../../sim/search/explore/failureClass.ts';
import {
  SHRINK_PARTS,
  SHRINK_RUNS_MAX,
  type ShrinkPart,
  type ShrinkStep,
  type Shrunk,
  failuresOf,
  shrink,
} from '../../../sim/search/explore/shrink.ts';
import { expandScenario } from '../../../sim/fault/expandPlan.ts';
import { unknownName } from '../../../sim/base/text/nearest.ts';
import type { ExpandedScenario } from '../../../sim/model/scenario.ts';
import { consequenceLines } from './consequenceText.ts';
import { excusesIn } from '../options/deploymentFlags.ts';
import { OUT_DEFAULT, parseInjectedBugs } from '../options/exploreOptions.ts';
import { type FailureFiles, writeFailure } from '../../node/runner/failureFiles.ts';
import { loadInputs } from '../options/inputs.ts';
import { isEnglish, localize, targetText, translate } from '../../node/io/language.ts';
import { parseCount, parseSeed } from '../options/options.ts';
import { Outputs, checkOutputDirectory } from '../../node/io/outputs.ts';
import { resolveCustomModules } from '../../node/runner/loadCustomModules.ts';
import { type Runner, runnerFor } from '../../node/runner/runner.ts';
import { seconds, styleFor, table } from '../../node/io/tables.ts';
import type { JsonDocuments } from '../documents/jsonDocuments.ts';
import { type BinaryFlags, binariesOf } from '../options/binaryFlags.ts';

export interface ShrinkFlags extends AppFlags, BinaryFlags {
  readonly seed?: string;
  readonly check?: string;
  readonly runs?: string;
  readonly out?: string;
  readonly injectBug?: string;
  readonly module?: readonly string[];
  readonly property?: string;
  readonly keep?: readonly string[];
  readonly json?: boolean;
  readonly quiet?: boolean;
}

const RUNS_MAX = 100_000;

export const shrinkCommand = async (target: string, flags: ShrinkFlags): Promise<number> => {
  const keeps = (flags.keep ?? []).map(parseKept);
  const own = {
    ...(await resolveCustomModules(flags.module ?? [], flags.property ?? null)),
    ...binariesOf(flags),
    apps: await appsOf(flags, () => deploymentIn([target])),
  };
  const [input] = await loadInputs([target], own, excusesIn(flags));
  if (input === undefined) throw new ConfigError(said`shrink: specify a saved run or a scenario`);
  const runsMax = flags.runs === undefined ? SHRINK_RUNS_MAX : parseCount(flags.runs, '--runs', RUNS_MAX);
  const planted = flags.injectBug === undefined ? input.planted : parseInjectedBugs(flags.injectBug);
  if (flags.seed !== undefined && input.seed !== null)
    throw new ConfigError(said`--seed: ${target} is a saved run and already has seed ${input.seed}`);
  const [tape] = input.scenario.workload.apps ?? [];
  if (tape !== undefined) {
    throw new ConfigError(
      said`${target}: this run used an application, and its recording is valid only for this exact run; specify the application with --app ${input.appFiles?.[0] ?? said`FILE (originally named ${tape.name})`}`,
    );
  }
  const seed = input.seed ?? (flags.seed === undefined ? 1 : parseSeed(flags.seed));
  const runWith = { planted, own: input.own ?? own };
  checkOutputDirectory('--out', flags.out ?? OUT_DEFAULT);
  const { run, trace } = await runnerFor(runWith);
  const scenario = expandScenario(input.scenario, seed);
  if (input.unjudged !== undefined && input.unjudged !== null && flags.check === undefined)
    throw new ConfigError(said`${target}: ${input.unjudged}`);
  const failure = flags.check === undefined ? input.failure : await failureAt(flags.check, scenario, seed, run);
  const isShown = flags.quiet !== true && flags.json !== true;
  const result = await shrink(scenario, seed, failure, run, {
    runsMax,
    keeps,
    onProgress: (step) => {
      if (isShown) process.stderr.write(`${stepText(step)}\n`);
    },
  });
  const outputs = new Outputs();
  const files = await writeFailure(flags.out ?? OUT_DEFAULT, result, runWith, outputs);
  const consequences = await consequencesOf(result.scenario, (one, sink) => trace(one, seed, sink));
  process.stdout.write(
    `${
      flags.json === true
        ? JSON.stringify({ ...document(result, files, scenario.plan.length), consequences }, null, 2)
        : text(result, files, scenario.plan.length, consequences)
    }\n`,
  );
  return outputs.finish(1);
};

/** Runs the scenario and returns its failure of the invariant `check`. Throws `ConfigError` if there is none. */
const failureAt = async (
  check: string,
  scenario: ExpandedScenario,
  seed: number,
  run: Runner['run'],
): Promise<FailureClass> => {
  const failures = await failuresOf(run, scenario, seed);
  const found = failures.find((failure) => failure.check === check || labelsOf(failure).check === check);
  if (found !== undefined) return found;
  const known = [...new Set(failures.map((failure) => failure.check))].join(', ');
  throw new ConfigError(
    known === ''
      ? said`--check: ${scenario.name} with seed ${seed} does not fail`
      : said`--check: ${scenario.name} with seed ${seed} does not fail ${check}; it fails ${known}`,
  );
};

const parseKept = (text: string): ShrinkPart => {
  const found = SHRINK_PARTS.find((part) => part === text);
  if (found === undefined)
    throw new ConfigError(said`${'--keep'}: ${unknownName(said`part of a run`, text, SHRINK_PARTS)}`);
  return found;
};

const stepText = ({ pass, runs, entries, processes, clients }: ShrinkStep): string =>
  translate`run ${runs}: ${localize(undefined, pass)}: ${entries} {2|step|steps}, ${processes} {3|process|processes}, ${clients} {4|client|clients}`;

const document = (
  { steps, ...result }: Shrunk,
  files: FailureFiles,
  entriesFound: number,
): Omit<JsonDocuments['shrink'], 'consequences'> => ({
  seed: result.seed,
  ...pickFailureClass(result),
  detail: result.detail,
  shrunk: files.file,
  test: files.test,
  entries: result.scenario.plan.length,
  entriesFound,
  runs: result.runs,
  steps,
  traceHash: result.traceHash,
  scenario: result.scenario,
  replay: files.replay,
});

const text = (
  result: Shrunk,
  files: FailureFiles,
  entriesFound: number,
  consequences: readonly Consequence[],
): string => {
  const { scenario, seed, detail, detailPhrase, runs } = result;
  const { check, cause } = labelsOf(result);
  const style = styleFor(process.stdout);
  const rows = scenario.plan.map((entry) => [
    'waitsFor' in entry.when
      ? `≥ ${seconds(entry.when.atMs)}, ${entry.when.waitsFor}`
      : 'atMs' in entry.when
        ? seconds(entry.when.atMs)
        : 'atMicros' in entry.when
          ? seconds(entry.when.atMicros / 1000)
          : translate`after ${entry.when.after.kind}`,
    entry.do,
    targetText(entry),
  ]);
  return [
    style.colours.bold(`${scenario.name}  ${translate`seed ${seed}`}: ${check}`),
    ...(isEnglish() || detailPhrase === undefined ? [`  ${translate`pattern: ${cause}`}`] : []),
    `  ${localize(detailPhrase, detail)}`,
    '',
    entriesFound === scenario.plan.length
      ? translate`No smaller plan was found in ${runs} {0|run|runs}`
      : translate`Shrunk from ${entriesFound} to ${scenario.plan.length} {1|step|steps} in ${runs} {2|run|runs}`,
    ...(rows.length === 0
      ? [`  ${translate`fails with an empty plan`}`]
      : [table(style, ['time', 'action', 'target'], rows)]),
    ...consequenceLines(consequences).map((line) => `  ${line}`),
    translate`Deployed: ${scenario.topology.processes.map(({ name }) => name).join(', ')}`,
    translate`Clients: ${scenario.workload.clients.map(({ name }) => name).join(', ') || translate`none`}`,
    translate`fault phase ${seconds(scenario.durationMs)}, recovery phase ${seconds(scenario.settlingMs)}`,
    '',
    translate`test: ${files.test}`,
    translate`reproduce: ${files.replay}`,
  ].join('\n');
};

/**
 * `faultline/test`: tests that use ordinary Redis clients in simulated time. See docs/guides/scenarios.md. Importing
 * this module replaces Node.js's timers, sockets and randomness. The replacements are simulated inside the body of
 * `simulate`, and behave as usual everywhere else.
 */
import { ScenarioError } from '../../engine/core/errors.ts';
import type { VersionName } from '../../engine/versions.ts';
import { openScenario, redactSecrets } from '../../sim/index.ts';
import type { FieldDescriptions } from '../../sim/base/schema/field.ts';
import { FREE_TEXT, entries, listOf } from '../../sim/base/schema/stored.ts';
import { VERSION_FIELD } from '../../sim/model/topology/topologyFields.ts';
import { FUNCTION, checkArgument, checkOptions, integer, isObject, predicateField } from '../authoring/checkOptions.ts';
import { type Settings, withSettings } from '../authoring/settings.ts';
import { formedTopology, formsMsOf } from '../authoring/formedShapes.ts';
import { isShape } from '../authoring/shapes.ts';
import { withVersions } from '../authoring/topologies.ts';
import { checkBinaryNames } from '../node/binary/binaries.ts';
import { currentProcess } from '../node/loop/context.ts';
import { untriedSql } from '../node/script/database/sqlGaps.ts';
import { type FailureSetup, explainFailure } from '../node/script/failures/failure.ts';
import { TestFiles } from '../node/script/failures/testFiles.ts';
import { interceptTests } from '../node/script/run/interceptTests.ts';
import { awaitRealConnections } from '../node/loop/intercept/realConnections.ts';
import { OutsideState } from '../node/script/outside/outsideState.ts';
import { type RunSelection, selectRuns } from '../node/script/repeat/runSelection.ts';
import { withoutSecretsIn } from '../node/script/run/scriptSecrets.ts';
import type { Simulation } from '../node/script/body/simulation.ts';
import { Sweeps } from '../node/script/repeat/runSweep.ts';
import { RunTally } from '../node/script/repeat/runTally.ts';
import { Division } from '../node/script/division/division.ts';
import { runAsPart } from '../node/script/division/runAsPart.ts';
import { partJob } from '../node/script/division/messages.ts';
import { explainSweep } from '../node/script/failures/sweepFailure.ts';
import { BODY_MACHINE } from '../node/script/body/tasks.ts';
import { RunnerState } from '../node/script/testRunner/runnerState.ts';
import { BINARY_OPTIONS, type BinaryOptions, CUSTOM_CODE, type LoadedCode, inlineCode } from './customCode.ts';
import { SAVE_DIRECTORY_DEFAULT } from './librarySave.ts';
import { type FilePath, isPath, pathOf } from '../node/io/paths.ts';
import { type UpTarget, scenarioAt } from './up.ts';
import { PATTERNS } from './app.ts';

export { type PostgresOptions, postgres } from '../node/script/database/postgres.ts';
export type { Settings } from '../authoring/settings.ts';
export type { CommandFault } from '../../sim/base/text/stepKindName.ts';
export type { OutageRow };
export type { Outage } from '../node/sweep/outages.ts';
export type { AcceptedFailure, EveryFaultOptions, SweepFault } from '../node/sweep/sweepPlan.ts';
export type { SimulateError, TestFailure } from '../node/script/failures/failureData.ts';
export type { AtCommandOptions, DnsFault, Fault, FaultOptions, FaultTarget, Faults } from '../node/session/faults.ts';
export type {
  ChaosKind,
  ChaosOptions,
  NodeAddress,
  NodeReply,
  OutageOptions,
  PreparedDatabase,
  SentinelAccess,
  SimulatedNode,
  Simulation,
  StartOptions,
  StartedDatabase,
  StartedProgram,
  TypedStep,
} from '../node/script/body/simulation.ts';
import { FailureKinds } from '../node/script/failures/failureKind.ts';
import type { OutageRow } from '../../sim/model/results/testActions.ts';

/** Options for `simulate`. */
export interface SimulateOptions extends BinaryOptions {
  /**
   * The deployment to simulate: `standalone`, `replication`, `sentinel`, `cluster`, `managed`, a deployment file, a
   * topology or a scenario. Default: `sentinel`.
   */
  readonly deployment?: UpTarget;
  /** The version that the servers behave as. Default: that of the deployment, or `redis-7.0`. */
  readonly version?: VersionName;
  /**
   * The commands that the test sends although the servers lack them, such as `HEXPIRE` or `CLIENT NO-TOUCH`, to try a
   * fallback. Any other missing command fails the test, even if its error is caught.
   */
  readonly missingCommands?: readonly string[];
  /** Changes to the configuration of the servers. */
  readonly settings?: Settings;
  /** The number of seeds, from 1, or a list of them. `FAULTLINE_SEED` and `FAULTLINE_SEEDS` override it. Default: 1. */
  readonly seeds?: number | readonly number[];
  /** Up to 15 machines for `sim.spawn`, `sim.start` and `sim.startDatabase`, each as `NAME` or `NAME@ZONE`. The body runs on a machine named `test`. */
  readonly machines?: readonly string[];
  /** The names of native add-ons to allow. They can change real data, and no fault reaches them. */
  readonly addOns?: readonly string[];
  /** The simulated time in which the test body must finish, excluding the time of `sim.chaos`. Default: 5 minutes. */
  readonly limitMs?: number;
  /**
   * The commands whose successes determine the downtime in `sim.report()`: a command and a key pattern, such as `SET
   * order:*`, or a list of them.
   */
  readonly progress?: string | readonly string[];
  /**
   * State outside the body that runs may change: variables such as `cache` or `app.hits`, packages, and paths of files.
   * Each run then sees what the earlier ones have left there.
   */
  readonly shared?: readonly string[];
  /** The directory for the recordings of failures, or null for none. Default: `faultline-failures`. */
  readonly saveTo?: FilePath | null;
  /** Receives the table of outages of `sim.everyFault` after each seed's sweep, whether that has passed or not. */
  readonly onOutages?: (rows: readonly OutageRow[], seed: number) => void;
  /** Names of bugs to inject into the engine, to see whether the test detects them. */
  readonly bugs?: readonly string[];
}

const LIMIT_MS = 300_000;

const isSeed = (value: unknown): boolean => Number.isSafeInteger(value) && (value as number) >= 0;

const OPTIONS: FieldDescriptions<SimulateOptions> = {
  ...BINARY_OPTIONS,
  deployment: predicateField('a name, a path, a topology or a scenario', (value) => isPath(value) || isObject(value)),
  version: VERSION_FIELD,
  missingCommands: listOf(FREE_TEXT),
  settings: entries(
    Infinity,
    predicateField('a string, a number or a boolean', (value) =>
      ['string', 'number', 'boolean'].includes(typeof value),
    ),
  ),
  seeds: predicateField('a positive integer or a list of seeds', (value) =>
    Array.isArray(value) ? value.length > 0 && value.every(isSeed) : isSeed(value) && value !== 0,
  ),
  machines: listOf(FREE_TEXT),
  addOns: listOf(FREE_TEXT),
  limitMs: integer(1),
  progress: PATTERNS,
  shared: listOf(FREE_TEXT),
  saveTo: predicateField('a path or null', (value) => value === null || isPath(value)),
  onOutages: FUNCTION,
  bugs: CUSTOM_CODE.bugs,
};

const setupOf = (options: SimulateOptions, body: FailureSetup['body']): FailureSetup => {
  const {
    deployment = 'sentinel',
    settings = {},
    machines = [],
    limitMs = LIMIT_MS,
    saveTo = SAVE_DIRECTORY_DEFAULT,
    bugs = [],
  } = options;
  const { modules, parts } = inlineCode(options) as LoadedCode;
  const version = options.version ?? modules.binaries?.servers.find(({ name }) => name === '')?.version;
  const shape = typeof deployment === 'string' && isShape(deployment) ? deployment : null;
  const formsMs = shape === null ? undefined : formsMsOf(shape, Object.keys(settings));
  // A setting, a bug or a real server may change what the creation of a cluster leaves behind.
  const createsCluster = formsMs === undefined || bugs.length > 0 || modules.binaries !== undefined;
  const given = scenarioAt(
    'simulate',
    shape === null ? deployment : formedTopology(shape, createsCluster),
    (topology) => withSettings(version === undefined ? topology : withVersions(topology, version), settings),
  );
  const scenario = openScenario(redactSecrets(given), {
    clients: [BODY_MACHINE, ...machines],
    progress: [options.progress ?? []].flat(),
  });
  if (modules.binaries !== undefined) {
    if (bugs.length > 0)
      throw new ScenarioError('simulate: bugs can be injected only into the engine, not into a binary');
    checkBinaryNames(modules.binaries, scenario);
  }
  const servers = { realServers: parts.realServers, bugs };
  const runner = new RunnerState();
  return {
    scenario,
    body,
    runner,
    outside: new OutsideState(body, options.shared ?? []),
    limitMs,
    addOns: options.addOns,
    missingCommands: options.missingCommands,
    servers,
    formsMs,
    modules,
    files: saveTo === null ? null : new TestFiles(pathOf(saveTo), runner.name),
  };
};

const runSeeds = async (
  setup: FailureSetup,
  selection: RunSelection,
  { onOutages }: SimulateOptions,
  mayDivide: boolean,
): Promise<void> => {
  await awaitRealConnections();
  setup.files?.remove(selection.replaces);
  const [tally, sweeps] = [new RunTally(setup.runner), new Sweeps(setup, selection)];
  using division = mayDivide ? new Division(setup, selection, sweeps, tally) : undefined;
  let passedSeed: number | null = null;
  for (const seed of sweeps.seeds()) {
    const result = await sweeps.begin(seed);
    if (result.failure !== null) throw await explainFailure(setup, result, passedSeed);
    tally.add(result);
    const failures = new FailureKinds(setup);
    await sweeps.run(result, tally.add, failures, division?.share);
    if (result.sweep.hasBegun) onOutages?.(sweeps.outages, seed);
    if (failures.size > 0) throw await explainSweep(setup, sweeps, failures.all, result);
    passedSeed ??= seed;
  }
  setup.outside.check();
  // `onOutages` has had the rows of all seeds.
  if ((await division?.confirm()) === false) return runSeeds(setup, selection, {}, false);
  setup.runner.finish();
  const never = [...tally.sometimes].flatMap(([name, wasTrue]) => (wasTrue ? [] : [`'${name}'`]));
  if (selection.judgesAccept && !sweeps.isPartial) sweeps.accepted.checkAllMatched();
  if (never.length > 0 && selection.judgesSometimes && !sweeps.isPartial)
    throw new Error(
      `sim.sometimes: never true in any seed: ${never.join(', ')}. Add seeds, or faults that bring it about`,
    );
  sweeps.pass([...untriedSql(tally.sqlGaps), ...setup.outside.remarks()]);
};

/**
 * Runs `body` against a fresh simulated deployment, once for each seed. Rejects at the first seed that fails, with the
 * test's own error, the account of the run and the command that opens its recording.
 *
 *     test('a key survives', () => simulate({ deployment: 'sentinel', seeds: 50 }, async (sim) => {
 *       const redis = new Redis(sim.sentinel);
 *       await redis.set('k', 'v');
 *       await redis.wait(2, 1000);
 *       await sim.kill('primary');
 *       await sim.wait('failover');
 *       expect(await redis.get('k')).toBe('v');
 *     }), 120_000);
 */
export const simulate = async (options: SimulateOptions, body: (sim: Simulation) => unknown): Promise<void> => {
  checkOptions('simulate', options, OPTIONS);
  checkArgument('simulate', 'body', body, FUNCTION);
  if (currentProcess() !== undefined) throw new ScenarioError('simulate: cannot be called inside the body of another');
  const selection = selectRuns(options.seeds ?? 1);
  const setup = setupOf(options, body);
  const job = partJob();
  await setup.runner
    .during(() => (job === undefined ? runSeeds(setup, selection, options, true) : runAsPart(setup, selection, job)))
    .catch((error: unknown) => Promise.reject(withoutSecretsIn(error, setup)));
};

interceptTests();

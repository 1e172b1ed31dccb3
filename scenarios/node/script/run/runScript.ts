/** Runs a script (a `simulate()` test body) with one seed, and checks the run's invariants. */
import { ScenarioError } from '../../../../engine/core/errors.ts';
import {
  type ExpandedScenario,
  InteractiveRun,
  type ResolvedScenario,
  type RunOptions,
  type RunReport,
  runScenario,
} from '../../../../sim/index.ts';
import type { RecordingLimit } from '../../../../sim/run/live/interactiveRun.ts';
import { SETTLED_MICROS } from '../../../../sim/run/live/liveState.ts';
import type { World } from '../../../../sim/run/world.ts';
import { quotedAccount } from '../../io/accountText.ts';
import { warmUpLimitMs } from '../../session/warmRun.ts';
import { withOrigin } from '../../replay/resultOrigin.ts';
import { Chaos } from './chaos.ts';
import type { CommandOrigins } from '../body/commandOrigins.ts';
import { finished, judged, unjudged } from './conclude.ts';
import { ScriptDatabases } from '../database/databases.ts';
import type { SqlGaps } from '../database/sqlGaps.ts';
import type { SqlLog } from '../database/sqlLog.ts';
import { guardAddOns } from '../../loop/addOns/addOns.ts';
import { watchRealWork } from '../../loop/intercept/realWork.ts';
import { addDeployment } from '../../loop/simulatedAddresses.ts';
import type { OutsideState } from '../outside/outsideState.ts';
import { PackageTimers } from '../outside/packageTimers.ts';
import type { ProgramLog } from '../programs/programLog.ts';
import { ScriptPrograms } from '../programs/programs.ts';
import { Mistakes } from './mistakes.ts';
import { Script } from './script.ts';
import { noteVariable, watchSecrets, withoutSecrets } from './scriptSecrets.ts';
import type { Simulation } from '../body/simulation.ts';
import { EveryFault, type Skip, type SweepTarget } from '../everyFault/everyFault.ts';
import { SpareNeeded, withSpareNode } from '../everyFault/spareNode.ts';
import { BODY_MACHINE, Tasks } from '../body/tasks.ts';
import type { RunnerState, RunnerView } from '../testRunner/runnerState.ts';
import { TestSteps } from '../body/testSteps.ts';
import { unfiredError } from './unfired.ts';
import { Harness } from '../body/harness.ts';
import type { ScriptFailure } from '../../loop/loopHooks.ts';
import { THREAD_HOOKS, interceptTests, rejectFakeTimers } from './interceptTests.ts';
import type { LaterWork } from '../../sweep/laterWork.ts';

/**
 * How long a healthy deployment keeps running after the test body ends, before its data is checked. It only has to
 * replicate and fsync the last writes.
 */
const HEALTHY_SETTLING_MS = 3000;

/**
 * The seed puts the start of the body anywhere in this period after the deployment has formed. It is the period of a
 * sentinel's PING and of a replica's acknowledgement.
 */
const PHASE_MS = 1000;

const LIMIT_TEXTS: Readonly<Record<RecordingLimit, string>> = {
  bytes:
    'its recording needs more than 256 MiB, which is about 300,000 small commands or 128 MiB of large values; add await sim.sleep(10) to busy loops, or send less in each run',
  steps: 'it has more than 1,000 faults; use more seeds and shorter runs',
  time: 'it lasts more than 24 simulated hours; use more seeds and shorter runs',
};

export interface ScriptSetup {
  /** The scenario to run. The first client in its `workload.outside` is the machine that runs the test body. */
  readonly scenario: ResolvedScenario;
  readonly body: (sim: Simulation) => unknown;
  readonly runner: RunnerState;
  readonly outside: OutsideState;
  readonly limitMs: number;
  readonly addOns?: readonly string[] | undefined;
  /** The commands that the servers may lack without failing the test. */
  readonly missingCommands?: readonly string[] | undefined;
  readonly servers: Pick<RunOptions, 'realServers' | 'bugs'>;
  /** How long the deployment takes to form, if that is known. Otherwise it gets the usual warm-up. */
  readonly formsMs?: number | undefined;
}

/** Options for rerunning a `simulate()` test with the same seed. */
export interface Rerun {
  /** The sequence numbers of the `sim.chaos` faults to inject, or null for all. */
  readonly faults: readonly number[] | null;
  /** The fault of `sim.everyFault` to inject. */
  readonly target?: SweepTarget;
  /** The calls of `sim.everyFault` whose functions are skipped. From the first of them on, the run is sheltered. */
  readonly skip?: Skip;
  /** The later work of each call of `sim.everyFault`, if it is that of another seed. */
  readonly later?: readonly LaterWork[];
  /** Whether the run is kept from the test runner, so that it can fail without failing the test. */
  readonly isSheltered?: boolean;
  /** Whether the test's output is printed. By default, only that of the first run is. */
  readonly isShown?: boolean;
}

export interface ScriptResult {
  /**
   * The failure, or null if the seed passed. `isInvariant` means that the script finished but a built-in invariant was
   * violated, and `isRecovery` that the recovery check of `sim.everyFault` has failed.
   */
  readonly failure: (ScriptFailure & { readonly isInvariant?: true; readonly isRecovery?: true }) | null;
  /** The soft assertions that failed in addition. */
  readonly otherErrors: readonly unknown[];
  readonly runner: RunnerView;
  readonly seed: number;
  readonly endedMicros: number;
  /** Whether the body has run to its end. */
  readonly hasBodyEnded: boolean;
  /** The run after its whole recovery phase. For a run that passed, reading this or `world` replays its recording. */
  readonly report: RunReport;
  /** The recording of the run, or null if the run exceeded the size limit for recordings. */
  readonly recording: ExpandedScenario | null;
  readonly randomFaults: Chaos['injected'];
  readonly sweep: EveryFault;
  readonly sometimes: ReadonlyMap<string, boolean>;
  readonly steps: TestSteps;
  readonly origins: CommandOrigins;
  readonly log: ProgramLog;
  readonly sql: SqlLog;
  readonly sqlGaps: SqlGaps;
  /** The wrong SQL of a run without a fault, which is taken to be a probe. */
  readonly sqlProbes: readonly string[];
  readonly world: World;
  /** Removes the secrets of the run from a text. */
  readonly redact: (text: string) => string;
}

/**
 * Runs a script with one seed. A failure of the script is part of the result. Rejects with `ScenarioError` if the
 * deployment cannot be set up, or if this run passes but changes state outside the body, or an earlier one has.
 */
export const runScript = (setup: ScriptSetup, seed: number, rerun?: Rerun): Promise<ScriptResult> =>
  withoutSecrets((options) => runOnce(setup, seed, options), rerun);

const laterWorks = new WeakMap<ScriptSetup, Map<number, LaterWork[]>>();

/** Returns the later work of each call of `sim.everyFault`, as far as it is known for this seed. Its runs await that. */
export const laterWorkIn = (setup: ScriptSetup, seed: number): LaterWork[] =>
  laterWorks.getOrInsertComputed(setup, () => new Map()).getOrInsertComputed(seed, () => []);

/** The scripts whose bodies add the spare node to their cluster. */
const withSpare = new WeakSet<ScriptSetup>();

const runOnce = async (setup: ScriptSetup, seed: number, rerun?: Rerun): Promise<ScriptResult> => {
  const [ended, runner] = await setup.runner.isolate(() => runWorld(setup, seed, rerun));
  setup.outside.compare(ended.failure);
  if (ended.failure === null) setup.outside.check();
  if (ended.failure?.error instanceof SpareNeeded) {
    withSpare.add(setup);
    return runOnce(setup, seed, rerun);
  }
  const [result, [first, ...others]] = [Object.assign(ended, { runner }), runner.softErrors];
  if (runner.softErrors.length === 0) return result;
  if (result.failure !== null && result.failure.isInvariant !== true && result.failure.isRecovery !== true)
    return Object.assign(result, { otherErrors: runner.softErrors });
  // The runner's own error must stay as it is. Vitest keeps it as a plain object.
  const { name, message, stack } = first as Error;
  const error = Object.assign(new Error(message), first, { name, stack });
  return Object.assign(result, { failure: { error }, otherErrors: others });
};

export const invariantFailure = ({ failures }: RunReport): NonNullable<ScriptResult['failure']> => ({
  error: new Error(failures.join('\n')),
  isInvariant: true,
});

type EndedScript = Omit<ScriptResult, 'runner'>;

/** The scripts that have had a run. */
const started = new WeakSet<ScriptSetup>();

const runWorld = async (setup: ScriptSetup, seed: number, rerun?: Rerun): Promise<EndedScript> => {
  rejectFakeTimers();
  interceptTests(started.has(setup));
  guardAddOns(setup.addOns ?? []);
  started.add(setup);
  setup.outside.prepare();
  const run = new InteractiveRun(scenarioFor(setup, seed, rerun), seed, {
    ...setup.servers,
    healthySettlingMs: HEALTHY_SETTLING_MS,
    isTest: true,
  });
  try {
    warmUp(run, setup);
    addDeployment(run.world);
    return await runBody(run, setup, rerun);
  } finally {
    addDeployment(run.world);
    run.world.binaries?.close();
  }
};

/**
 * Gives the clients' requests a random latency, so that seeds vary the races between them. Seed 1 keeps the shortest,
 * with which a request also outruns replication.
 */
const scenarioFor = (setup: ScriptSetup, seed: number, rerun?: Rerun): ResolvedScenario => {
  const hasSpare = withSpare.has(setup) || rerun?.target?.fault.fault === 'resharded';
  const scenario = (hasSpare && withSpareNode(setup.scenario)) || setup.scenario;
  const { outside = [] } = scenario.workload;
  if (seed === 1) return scenario;
  return {
    ...scenario,
    workload: { ...scenario.workload, outside: outside.map((spec) => ({ ...spec, hasLatency: true })) },
  };
};

/**
 * Whether the servers are known to stay as they are while nothing happens. A bug, in the engine or in a real server, may
 * show only after many ordinary commands, so their runs are not shortened.
 */
export const isTrusted = ({ servers: { bugs = [], realServers } }: ScriptSetup): boolean =>
  bugs.length === 0 && realServers === undefined;

const warmUp = (run: InteractiveRun, setup: ScriptSetup): void => {
  const { formsMs, scenario } = setup;
  const { probes, applications, kernel } = run.world;
  const limitMs = warmUpLimitMs(scenario, kernel.seed);
  const leastMs =
    formsMs === undefined || !isTrusted(setup) ? undefined : formsMs + kernel.streams.named('body').below(PHASE_MS);
  const isServing =
    run.warmUp(limitMs, leastMs) || limitMs < Infinity || probes.some(({ write }) => write.successes > 0);
  // In a cluster, clients start only after the cluster has been created.
  if (isServing && applications.outside.every(({ running }) => running.state !== 'dead')) return;
  const account = quotedAccount(run.finish().explanation?.account);
  throw new ScenarioError(`simulate: '${scenario.name}' accepts no writes before the body starts\n\n${account}`);
};

const checkTracked = (run: InteractiveRun): void => {
  const exceededLimit = run.checkLimits();
  if (exceededLimit !== null)
    throw new ScenarioError(`the run has outgrown what can be checked: ${LIMIT_TEXTS[exceededLimit]}`);
};

/** Returns the report that the run would have if it ended now. */
const replayOf = (run: InteractiveRun, { servers }: ScriptSetup): RunReport => {
  checkTracked(run);
  const report = runScenario(run.recording() as ExpandedScenario, run.world.kernel.seed, servers);
  // A failing matcher need not explain how to reproduce the run, because the test's error already does.
  return withOrigin({ ...report, replay: `FAULTLINE_SEED=${report.seed}` }, { reproduce: () => [] });
};

const runBody = async (run: InteractiveRun, setup: ScriptSetup, rerun?: Rerun): Promise<EndedScript> => {
  const { redactor } = run.world.applications.secrets;
  const harness = new Harness(run, {
    limitMs: setup.limitMs,
    isSilent: rerun !== undefined && rerun.isShown !== true,
    isCancelled: setup.runner.hasTestEnded,
    variableSet: (name, value) => noteVariable(setup, name, value),
    thread: THREAD_HOOKS,
  });
  const { loop } = harness;
  using _outside = setup.outside.watch(loop);
  watchSecrets(setup, harness);
  const timers = new PackageTimers(harness, setup.outside.shared);
  const tasks = new Tasks(loop, setup.addOns ?? [], (process) => timers.follow(process));
  const chaos = new Chaos(loop, rerun?.faults ?? null);
  const programs = new ScriptPrograms(harness, tasks);
  const databases = new ScriptDatabases(loop, tasks);
  const later = rerun?.later ?? laterWorkIn(setup, run.world.kernel.seed);
  const parts = { harness, tasks, programs, runner: setup.runner, sql: databases.log };
  const sweep = new EveryFault(parts, { ...rerun, later });
  const [sometimes, mistakes] = [new Map<string, boolean>(), new Mistakes(harness, setup)];
  const replay = (): RunReport => replayOf(run, setup);
  const steps = new TestSteps(() => run.nowMicros, redactor);
  const sim = new Script({ harness, tasks, programs, databases, chaos, sweep, steps, sometimes, replay });
  let hasBodyEnded = false;
  const ended = (result: object | null): void => {
    if (harness.hasResumed) return;
    hasBodyEnded = result !== null;
    if (result === null)
      loop.fail(
        new ScenarioError(`the body was killed with its machine '${BODY_MACHINE}'; kill a task of sim.spawn() instead`),
      );
    loop.guard(() => chaos.checkBegun());
    loop.guard(() => sweep.checkFinished());
    harness.end();
  };
  let body: Pick<ScriptResult, 'endedMicros' | 'sometimes' | 'sqlGaps'> | undefined;
  const afterBody = (): void => {
    sweep.withdrawArmed();
    const unfired = harness.failure === null && !sweep.isDry ? unfiredError(run) : null;
    body = { endedMicros: run.nowMicros, sometimes: new Map(sometimes), sqlGaps: databases.gaps };
    if (unfired === null) sweep.checkRecovery();
    else harness.reject(unfired);
  };
  if (rerun?.isSheltered === true) setup.runner.shelter();
  loop.afterEachTurn(rejectFakeTimers);
  loop.afterEachTurn(() => checkTracked(run));
  loop.schedule(0, () => tasks.start(BODY_MACHINE, () => setup.body(sim), ended));
  await watchRealWork(() => harness.complete({ afterBody, lastTurns: () => timers.runDown(setup.runner) }));
  setup.runner.checkTest();
  sweep.withdrawArmed();
  const unrecovered = harness.failure === null ? (sweep.afterBody.failures[0] ?? null) : null;
  const endedMicros = unrecovered?.atMicros ?? body?.endedMicros ?? run.nowMicros;
  // A run that ends right after a fault gets the long recovery phase, which costs more than the wait.
  if (sweep.round !== null || harness.hasResumed) run.advance(run.world.plan.changedAt + SETTLED_MICROS);
  const wrongSql = sweep.isDry ? null : mistakes.judgeSql(databases.log, rerun);
  const [recording, own] = [run.recording(), mistakes.missingCommand ?? harness.failure ?? wrongSql ?? unrecovered];
  const isShort = own === null && recording !== null && isTrusted(setup);
  const { isOk, end } = sweep.isDry ? unjudged(run) : isShort ? judged(run, recording) : finished(run);
  return {
    failure: own ?? (isOk ? null : invariantFailure(end().report)),
    otherErrors: [],
    seed: run.world.kernel.seed,
    endedMicros,
    hasBodyEnded,
    get report() {
      return end().report;
    },
    get world() {
      return end().world;
    },
    recording,
    randomFaults: chaos.injected,
    sweep,
    sometimes: body?.sometimes ?? sometimes,
    steps,
    origins: harness.traffic.origins,
    log: programs.log,
    sql: databases.log,
    sqlGaps: body?.sqlGaps ?? databases.gaps,
    sqlProbes: mistakes.sqlProbes,
    redact: (text) => redactor.text(text),
  };
};

/**
 * Runs a scenario with a seed and returns its report. The phases are faults, recovery, the final read and verdicts.
 *
 * Invariant: the report depends only on the scenario, the seed and the injected bugs. A trace sink changes nothing.
 */
import { overlapsOf } from '../fault/holds.ts';
import { drawnByVersionOf } from '../fault/random/generatorVersion.ts';
import { ScenarioError } from '../../engine/index.ts';
import { said } from '../../engine/core/said.ts';
import { type TapeDifference, Tapes } from '../applications/tapes.ts';
import type { FinalReadResult } from '../verify/ledger/finalRead.ts';
import type { History } from '../world/client/history.ts';
import type { ProbeRecord } from '../world/client/probe.ts';
import { expandScenario } from '../fault/expandPlan.ts';
import { unknownName } from '../base/text/nearest.ts';
import { type Bugs, NO_ENGINE_BUGS } from '../world/machine/serverProgram.ts';
import type { OwnParts } from './customCode.ts';
import type { AppLine, RunReport } from '../model/report.ts';
import { isTooEarly, reportOf } from './runReport.ts';
import type { ExpandedScenario, ResolvedScenario } from '../model/scenario.ts';
import { timersOf } from '../world/machine/timers.ts';
import { TraceWriter } from '../world/trace/traceWriter.ts';
import type { TraceSink } from '../base/time/traceEvent.ts';
import { World } from './world.ts';
import { MICROS_PER_MS } from '../../engine/core/units.ts';
import { FAULTLINE, quoteArgument } from '../base/text/command.ts';
import type { SavedTest } from '../model/results/testActions.ts';
import { actionsOf } from './actionsOf.ts';
import { completed, endInSteps } from './runEnd.ts';

/** Options for `runScenario`. */
export interface RunOptions extends OwnParts {
  /** Receives the trace line by line. */
  readonly writeTrace?: (line: string) => void;
  /** Receives the trace records. */
  readonly sink?: TraceSink;
  /** Receives every line that an application instance prints, without secrets and colour codes. */
  readonly onAppLine?: (instance: string, line: AppLine) => void;
  /** Receives every line that a server or sentinel logs, in the format of Redis. */
  readonly onServerLine?: (server: string, line: string) => void;
  /** Names of bugs to inject. See `PlantedBugs` and `SentinelBugs`. */
  readonly bugs?: readonly string[];
  /** The test of which the scenario is a recording. The report then has its `actions`. */
  readonly test?: SavedTest | undefined;
  /** The command that reproduces this run, to include in the report. */
  readonly replay?: string;
  /** Records what applications do, so that the run can be saved and replayed without them. */
  readonly tapes?: Tapes;
  /**
   * End the run once the plan is over and no pending timeout can change the outcome. Data loss, downtime and redundancy
   * are the same as in the full run. The counts of operations and events, and the trace hash, differ.
   */
  readonly endsEarly?: boolean;
  /**
   * Called at the end of the run with what the clients saw: their history, the final read and the probes' records. A
   * run against real servers can observe only these.
   */
  readonly onEnd?: (seen: {
    readonly history: History;
    readonly read: FinalReadResult;
    readonly probes: readonly ProbeRecord[];
  }) => void;
}

/** Runs a scenario with one seed. Throws `ScenarioError` if the scenario cannot be set up. */
export const runScenario = (resolved: ResolvedScenario, seed: number, options: RunOptions = {}): RunReport =>
  completed(runInSteps(resolved, seed, options));

/**
 * Like `runScenario`, but ends early once the deployment is stable (see `endsEarly`). If an invariant then had too
 * little time to reach a verdict, the scenario is run again at full length.
 */
export const runUntilConverged = (resolved: ResolvedScenario, seed: number, options: RunOptions): RunReport => {
  const report = runScenario(resolved, seed, { ...options, endsEarly: true });
  return report.verdicts.some(isTooEarly) ? runScenario(resolved, seed, options) : report;
};

/**
 * Like `runScenario`, but in steps of about one simulated second, so that the caller can do other work or stop. Each
 * step yields the simulated ms so far. The first step throws `ScenarioError` if the scenario cannot be set up.
 */
export function* runInSteps(
  resolved: ResolvedScenario,
  seed: number,
  options: RunOptions = {},
): Generator<number, RunReport> {
  return yield* stepsOf(worldOf(resolved, seed, options), options);
}

/** Builds the world of a run. Throws `ScenarioError` if the scenario cannot be set up. */
export const worldOf = (resolved: ResolvedScenario, seed: number, options: RunOptions): World => {
  const scenario = expandScenario(resolved, seed);
  if (options.realServers !== undefined && (options.bugs ?? []).length > 0)
    throw new ScenarioError(said`${scenario.name}: --binary does not support ${said`injected bugs`}`);
  return new World(scenario, seed, injectedBugs(options.bugs ?? []), sinkOf(scenario, seed, options), {
    ...options,
    isTest: options.test !== undefined,
  });
};

/** Starts a world and runs it to its end, in steps. */
export function* stepsOf(world: World, options: RunOptions): Generator<number, RunReport> {
  const { test } = options;
  try {
    world.start();
    const report = yield* finishInSteps(world, options);
    return test === undefined ? report : { ...report, actions: actionsOf(world, report, test) };
  } finally {
    world.binaries?.close();
  }
}

/** Runs a started world to its end, and returns its report. */
export function* finishInSteps(world: World, options: RunOptions): Generator<number, RunReport> {
  const { kernel, scenario } = world;
  const end = yield* endInSteps(world, options.endsEarly === true ? 'outcome' : 'nothing');
  // The applications' event loop ends here, so that its watchdog does not count the time that the report takes.
  if (world.applications.live.length > 0) yield Math.floor(kernel.now / MICROS_PER_MS);
  options.onEnd?.({ history: world.history, read: end.answers.read, probes: world.probes });
  return reportOf(
    world,
    end,
    options.replay ?? `${FAULTLINE} run ${quoteArgument(scenario.name)} --seed ${kernel.seed}`,
  );
}

/** Work that needs runs. It yields the arguments of each, and is resumed with its report. */
export type Runs<Result> = Generator<readonly [ResolvedScenario, seed: number, RunOptions], Result, RunReport>;

/** Makes the runs that some work needs, and returns its result. */
export const runEach = <Result>(runs: Runs<Result>): Result => {
  let step = runs.next();
  while (step.done !== true) step = runs.next(runScenario(...step.value));
  return step.value;
};

export type Verification =
  | { readonly equal: true; readonly traceHash: string }
  | {
      readonly equal: false;
      readonly firstDifference: {
        readonly event: number;
        readonly atMs: number;
        readonly first: string;
        readonly second: string;
      };
      /** What an application did in one run but not in the other. `null` if no application caused a difference. */
      readonly appDifference?: TapeDifference | null;
    };

/** Verifies determinism: runs the scenario twice and reports the first event that differs. */
export const verifyScenario = (
  scenario: ResolvedScenario,
  seed: number,
  bugs: readonly string[] = [],
  own: OwnParts = {},
): Verification => runEach(verification(scenario, seed, { ...own, bugs }));

/** The runs of `verifyScenario`. */
export function* verification(scenario: ResolvedScenario, seed: number, options: RunOptions): Runs<Verification> {
  const first = (yield [scenario, seed, options]).traceHash;
  const second = (yield [scenario, seed, options]).traceHash;
  if (first === second) return { equal: true, traceHash: first };
  const lines: string[] = [];
  const tapes = new Tapes();
  yield [scenario, seed, { ...options, tapes, writeTrace: (line) => lines.push(line) }];
  const others = new Tapes(tapes.all);
  let index = 0;
  let difference = { event: 0, atMs: 0, first, second };
  let found = false;
  yield [
    scenario,
    seed,
    {
      ...options,
      tapes: others,
      writeTrace: (line) => {
        const other = lines[index++] ?? 'the end of the trace';
        if (found || other === line) return;
        found = true;
        const record = JSON.parse(line) as { id?: number; at?: number };
        difference = { event: record.id ?? 0, atMs: (record.at ?? 0) / MICROS_PER_MS, first: other, second: line };
      },
    },
  ];
  return { equal: false, firstDifference: difference, appDifference: others.difference };
}

const sinkOf = (
  scenario: ExpandedScenario,
  seed: number,
  { sink, writeTrace, realServers }: RunOptions,
): TraceSink | null => {
  if (writeTrace === undefined) return sink ?? null;
  const writer = new TraceWriter(writeTrace, seed, {
    scenario: scenario.name,
    plan: scenario.plan,
    timers: timersOf(scenario),
    overlaps: overlapsOf(scenario),
    ...drawnByVersionOf(scenario),
    ...(realServers === undefined ? {} : { hasBinaries: true }),
  });
  if (sink === undefined) return writer;
  return {
    record: (record) => {
      writer.record(record);
      sink.record(record);
    },
    watch: (gauge) => sink.watch?.(gauge),
    watchData: (gauge) => sink.watchData?.(gauge),
    acknowledge: (id, offset) => sink.acknowledge?.(id, offset),
  };
};

/** Returns the bug flags with the named bugs enabled. Throws `ScenarioError` for an unknown name. */
export const injectedBugs = (names: readonly string[]): Bugs => {
  const bugs: Record<keyof Bugs, boolean> = { ...NO_ENGINE_BUGS };
  for (const name of names) {
    if (!Object.hasOwn(bugs, name)) throw new ScenarioError(unknownName(said`bug`, name, Object.keys(bugs)));
    bugs[name as keyof Bugs] = true;
  }
  return bugs;
};

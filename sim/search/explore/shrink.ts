/**
 * Shrinks a failing run to the smallest plan, workload and deployment that still fail in the same way. That means that
 * the same invariant or limit fails, for the same kind of cause. A data loss must also keep its classification:
 * expected under the configuration, or a bug.
 *
 *     const { scenario, seed, check, cause } = shrink(failing, 17, null, (smaller, at) => runScenario(smaller, at));
 *
 * Invariant: every accepted step fails in the same way, so the result does too. The result has no more plan steps,
 * processes or clients than the input, and runs no longer. The same scenario, seed and limit give the same result,
 * because the limit counts runs and not time.
 */
import { rethrowApplicationError } from '../../applications/applicationError.ts';
import { ConfigError, ScenarioError } from '../../../engine/core/errors.ts';
import { said } from '../../../engine/core/said.ts';
import { expandScenario } from '../../fault/expandPlan.ts';
import { SAFETY_ONLY } from '../../run/judge.ts';
import type { RunReport, StrikeReport } from '../../model/report.ts';
import type { ExpandedScenario, Expectations, PlanEntry, ResolvedScenario } from '../../model/scenario.ts';
import { type Detail, type FailureClass, detailOf, errorClass, failureClasses, sameFailure } from './failureClass.ts';
import { earlierTimes, fewerSteps, fixedTimes, rounderTimes, simplerParameters, simplerTargets } from './shrinkPlan.ts';
import { fewerCommands, fewerSettings } from './shrinkSettings.ts';
import { fewerClients, fewerNodes, shorterRecovery, shorterRun, simplerClients } from './shrinkWorld.ts';
import { REPLICA_DATA_CHECK } from '../../verify/inspection/replicaData.ts';
import { isThenable } from '../../world/client/synchronous.ts';

/** Runs a scenario with everything needed to reproduce the failure, such as injected bugs and custom invariants. */
export type Run = (scenario: ExpandedScenario, seed: number) => RunReport;

/** A `Run` whose report arrives later, as it does with an asynchronous property. */
export type AsyncRun = (scenario: ExpandedScenario, seed: number) => RunReport | PromiseLike<RunReport>;

/**
 * A generator that yields each scenario to run, and is resumed with that run's report or error. The caller may wait in
 * between.
 */
export type Attempts<Result = void> = Generator<ExpandedScenario, Result, RunReport>;

/** The parts of a scenario that can be excluded from shrinking. `plan` includes the duration of the run. */
export const SHRINK_PARTS = ['deployment', 'workload', 'plan'] as const;

export type ShrinkPart = (typeof SHRINK_PARTS)[number];

/** Options for `shrink`. */
export interface ShrinkOptions {
  /** Parts to leave unchanged. Default: none. */
  readonly keeps?: readonly ShrinkPart[];
  /** Maximum number of runs. Default: `SHRINK_RUNS_MAX`. */
  readonly runsMax?: number;
  /**
   * Called before each run. Return `true` to stop with the best result so far. If this depends on a clock, the result
   * is no longer deterministic.
   */
  readonly isOver?: () => boolean;
  /** Called after each successful simplification. */
  readonly onProgress?: (step: ShrinkStep) => void;
}

/** A successful simplification. */
export interface ShrinkStep {
  /** The kind of change, such as `fewer steps`. */
  readonly pass: string;
  /** Number of runs so far. `entries` and the fields after it give the size of the remaining scenario. */
  readonly runs: number;
  readonly entries: number;
  readonly processes: number;
  readonly clients: number;
}

/** The result of `shrink`. */
export interface Shrunk extends FailureClass, Detail {
  /** The shrunk scenario. */
  readonly scenario: ExpandedScenario;
  /** The seed with which the shrunk scenario fails. */
  readonly seed: number;
  /** The trace hash of the shrunk run. */
  readonly traceHash: string;
  /** The simplifications that were accepted. */
  readonly steps: readonly ShrinkStep[];
  /** The number of runs that shrinking took. */
  readonly runs: number;
}

export const SHRINK_RUNS_MAX = 400;
/**
 * The maximum number of times that the list of shrinking passes is run. A later pass can let an earlier one shrink
 * more.
 */
const ROUNDS_MAX = 4;

/** The state and operations available to a shrinking pass. */
export interface ShrinkContext {
  /** The smallest scenario so far that fails. */
  readonly scenario: ExpandedScenario;
  /** The outcome of each plan step in the run of `scenario`. */
  readonly strikes: readonly StrikeReport[];
  /**
   * Whether the failure shows up even if the run ends without time for the nodes to recover from the faults. That is
   * usually so if a specific event violated an invariant, and not if the failure concerns the final state.
   */
  readonly isOnline: boolean;
  /**
   * Runs a smaller scenario, and makes it the current one if it fails in the same way. Returns whether it became the
   * current scenario. Also returns false if the limit of runs has been reached.
   */
  attempt(scenario: ExpandedScenario): Attempts<boolean>;
}

const PASSES: readonly (readonly [string, (shrinking: ShrinkContext) => Attempts])[] = [
  ['fewer steps', fewerSteps],
  ['shorter recovery phase', shorterRecovery],
  ['shorter run', shorterRun],
  ['fewer clients', fewerClients],
  ['fewer nodes', fewerNodes],
  ['fewer commands', fewerCommands],
  ['fewer settings', fewerSettings],
  ['fixed times', fixedTimes],
  ['earlier times', earlierTimes],
  ['shorter run', shorterRun],
  ['rounded times', rounderTimes],
  ['simpler targets', simplerTargets],
  ['simpler parameters', simplerParameters],
  ['simpler clients', simplerClients],
];

/**
 * Shrinks a failing run to a smaller scenario that fails in the same way. `failure` is the failure to preserve, or
 * `null` for the earliest one. Throws `ScenarioError` if the run does not fail, or does not fail in that way.
 *
 * If `run` returns a promise, so does this function.
 */
export function shrink(
  scenario: ResolvedScenario,
  seed: number,
  failure: FailureClass | null,
  run: Run,
  options?: ShrinkOptions,
): Shrunk;
export function shrink(
  scenario: ResolvedScenario,
  seed: number,
  failure: FailureClass | null,
  run: AsyncRun,
  options?: ShrinkOptions,
): Shrunk | PromiseLike<Shrunk>;
export function shrink(
  scenario: ResolvedScenario,
  seed: number,
  failure: FailureClass | null,
  run: AsyncRun,
  options: ShrinkOptions = {},
): Shrunk | PromiseLike<Shrunk> {
  return withRuns(search(expandScenario(scenario, seed), seed, failure, options), run, seed);
}

function* search(
  scenario: ExpandedScenario,
  seed: number,
  failure: FailureClass | null,
  options: ShrinkOptions,
): Attempts<Shrunk> {
  const work = new Shrinker(scenario, seed, failure, yield* outcomeOf(scenario), options);
  yield* work.narrow();
  for (let round = 0; round < ROUNDS_MAX; round++) {
    const before = work.steps.length;
    for (const [name, pass] of PASSES) yield* work.pass(name, pass);
    if (work.steps.length === before || work.isBudgetSpent) break;
  }
  return work.result();
}

/** Runs each scenario that `attempts` yields. Stays synchronous until `run` returns a promise. */
const withRuns = <Result>(
  attempts: Attempts<Result>,
  run: AsyncRun,
  seed: number,
  from: IteratorResult<ExpandedScenario, Result> = attempts.next(),
): Result | PromiseLike<Result> => {
  let step = from;
  while (step.done !== true) {
    let report: ReturnType<AsyncRun>;
    try {
      report = run(step.value, seed);
    } catch (error) {
      step = attempts.throw(error);
      continue;
    }
    if (isThenable(report)) {
      return report.then(
        (arrived) => withRuns(attempts, run, seed, attempts.next(arrived)),
        (error: unknown) => withRuns(attempts, run, seed, attempts.throw(error)),
      );
    }
    step = attempts.next(report);
  }
  return step.value;
};

class Shrinker implements ShrinkContext {
  scenario: ExpandedScenario;
  readonly steps: ShrinkStep[] = [];
  private outcome: AttemptOutcome;
  private readonly target: FailureClass;
  private readonly seed: number;
  private readonly runsMax: number;
  private readonly isOver: () => boolean;
  private readonly keeps: readonly ShrinkPart[];
  private readonly onProgress: (step: ShrinkStep) => void;
  private runs = 1;
  private name = '';
  /** Scenarios that were tried already, as JSON, since passes may come back to them. */
  private readonly tried: Set<string> = new Set();

  constructor(
    scenario: ExpandedScenario,
    seed: number,
    failure: FailureClass | null,
    first: AttemptOutcome,
    options: ShrinkOptions,
  ) {
    this.scenario = scenario;
    this.seed = seed;
    this.runsMax = options.runsMax ?? SHRINK_RUNS_MAX;
    this.isOver = options.isOver ?? ((): boolean => false);
    this.keeps = options.keeps ?? [];
    this.onProgress = options.onProgress ?? ((): void => undefined);
    this.outcome = first;
    const { failures } = this.outcome;
    const target = failure === null ? failures[0] : failures.find((candidate) => sameFailure(candidate, failure));
    if (target === undefined) {
      throw new ScenarioError(
        failure === null
          ? said`${scenario.name}: seed ${seed} does not fail`
          : said`${scenario.name}: seed ${seed} does not fail with ${failure.check} (${failure.cause})`,
      );
    }
    this.target = target;
  }

  get strikes(): readonly StrikeReport[] {
    return this.outcome.report?.strikes ?? [];
  }

  get isOnline(): boolean {
    return (
      // Differences in replica data show without time to recover, because only replicas that are in sync are compared.
      this.target.check === REPLICA_DATA_CHECK ||
      // The invariant `newest-claim-stays` needs the recovery time at the end of the run, because a slot claim takes
      // time to reach all nodes.
      (this.target.check !== 'newest-claim-stays' &&
        this.outcome.report?.verdicts.some(
          ({ name, verdict, event }) => name === this.target.check && verdict === 'violated' && event !== undefined,
        ) === true)
    );
  }

  get isBudgetSpent(): boolean {
    return this.runs >= this.runsMax || this.isOver();
  }

  /** Removes all expectations except the failing one, since the others may not hold in a smaller scenario. */
  *narrow(): Attempts {
    this.name = 'only the failing expectations';
    const { scenario } = this;
    const topology = { ...scenario.topology, warnings: [] };
    for (const expects of simplerExpectations(scenario.expects, this.target.check)) {
      const plan = this.keeps.includes('plan') ? scenario.plan : scenario.plan.map(withoutMayMiss);
      if (yield* this.attempt({ ...scenario, topology, expects, plan })) return;
    }
  }

  *pass(name: string, pass: (shrinking: ShrinkContext) => Attempts): Attempts {
    this.name = name;
    yield* pass(this);
  }

  *attempt(scenario: ExpandedScenario): Attempts<boolean> {
    const text = JSON.stringify(scenario);
    if (this.isBudgetSpent || this.tried.has(text) || this.keeps.some((part) => !isSame(part, this.scenario, scenario)))
      return false;
    this.tried.add(text);
    this.runs++;
    const outcome = yield* this.outcomeOf(scenario);
    if (!outcome.failures.some((failure) => sameFailure(failure, this.target))) return false;
    this.scenario = scenario;
    this.outcome = outcome;
    const step: ShrinkStep = {
      pass: this.name,
      runs: this.runs,
      entries: scenario.plan.length,
      processes: scenario.topology.processes.length,
      clients: scenario.workload.clients.length,
    };
    this.steps.push(step);
    this.onProgress(step);
    return true;
  }

  result(): Shrunk {
    const {
      scenario,
      seed,
      target,
      outcome: { report },
      steps,
      runs,
    } = this;
    const detail = (report === null ? null : detailOf(report, target)) ?? {
      detail: `${target.check}: ${target.cause}`,
    };
    return { scenario, seed, ...target, ...detail, traceHash: report?.traceHash ?? '', steps, runs };
  }

  /** Runs a smaller scenario. If it cannot be set up, shrinking removed too much, so it counts as not failing. */
  private *outcomeOf(scenario: ExpandedScenario): Attempts<AttemptOutcome> {
    try {
      return yield* outcomeOf(scenario);
    } catch (error) {
      rethrowApplicationError(error);
      return { report: null, failures: [] };
    }
  }
}

/**
 * Runs a scenario. Rethrows setup errors (`ScenarioError`, `ConfigError`); any other error counts as the run's failure.
 */
function* outcomeOf(scenario: ExpandedScenario): Attempts<AttemptOutcome> {
  try {
    const report = yield scenario;
    return { report, failures: failureClasses(report) };
  } catch (error) {
    if (error instanceof ScenarioError || error instanceof ConfigError) throw error;
    return { report: null, failures: [errorClass(error)] };
  }
}

/** Returns all the ways in which a run fails. Throws `ScenarioError` or `ConfigError` if it cannot be set up. */
export const failuresOf = (
  run: AsyncRun,
  scenario: ExpandedScenario,
  seed: number,
): readonly FailureClass[] | PromiseLike<readonly FailureClass[]> => withRuns(failuresIn(scenario), run, seed);

function* failuresIn(scenario: ExpandedScenario): Attempts<readonly FailureClass[]> {
  return (yield* outcomeOf(scenario)).failures;
}

const isSame = (part: ShrinkPart, before: ExpandedScenario, after: ExpandedScenario): boolean =>
  JSON.stringify(partOf(part, before)) === JSON.stringify(partOf(part, after));

const partOf = (part: ShrinkPart, { topology, workload, plan, durationMs, settlingMs }: ExpandedScenario): unknown => {
  switch (part) {
    // Ignore import warnings when comparing deployments, because shrinking always removes them.
    case 'deployment':
      return { ...topology, warnings: [] };
    case 'workload':
      return workload;
    case 'plan':
      return { plan, durationMs, settlingMs };
  }
};

/** Removes `mayMiss` from a plan step. Shrinking drops the steps that find no target, so the flag is not needed. */
const withoutMayMiss = (entry: PlanEntry): PlanEntry => {
  const { mayMiss: _, ...plain } = entry;
  return plain;
};

/** The result of a run; without a report if it ended in an error. */
interface AttemptOutcome {
  readonly report: RunReport | null;
  readonly failures: readonly FailureClass[];
}

/**
 * Returns reduced sets of a scenario's expectations to try while shrinking, simplest first: only the safety invariants,
 * then also the failing invariant `check`, then each metric limit on its own.
 */
const simplerExpectations = (expects: Expectations, check: string): readonly Expectations[] => {
  const { verdicts, ...bounds } = expects;
  const named = verdicts[check];
  const { [check]: _, ...others } = SAFETY_ONLY.verdicts;
  return [
    { verdicts: others },
    ...(named === undefined ? [] : [{ verdicts: { ...others, [check]: named } }]),
    ...Object.entries(bounds).map(([name, bound]): Expectations => ({ verdicts: others, [name]: bound })),
  ];
};

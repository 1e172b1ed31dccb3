/** Runs a started world to the end of its plan, through the recovery phase, and reads the data back. */
import { ScenarioError, micros, said } from '../../engine/index.ts';
import { MICROS_PER_MS } from '../../engine/core/units.ts';
import { SAMPLE_MS } from '../analysis/outcome/nodeLog.ts';
import type { FinalState } from '../verify/check.ts';
import { type FinalQueryResults, finalQueries, isAllServed, readBack } from './finalQueries.ts';
import { waitingClients } from './inspection.ts';
import { isPredictable, isStuck, steadyState } from './steadyState.ts';
import type { World } from './world.ts';

/**
 * What allows a run to end early: `nothing`, that its `outcome` can no longer change, or that its `verdicts` cannot.
 * The verdicts are also known while an outage continues, whose length is part of the outcome.
 */
export type EndsWith = 'nothing' | 'outcome' | 'verdicts';

/** What a run is judged by, beside its world. */
export interface FinalFacts {
  readonly state: FinalState;
  readonly answers: FinalQueryResults;
  /** The end of the period in which outages count, in simulated microseconds. */
  readonly outageEnd: number;
  /** Servers that were started for the final read. */
  readonly restarted: readonly string[];
}

const PROGRESS_STEP_MS = 1000;
/** The probes take this long to notice what a client's last command has done, such as CLIENT PAUSE. */
const NOTICED_MS = 3000;

const never = (): boolean => false;

/** Returns the result of work that is done in steps. */
export const completed = <Result>(steps: Generator<unknown, Result>): Result => {
  let step = steps.next();
  while (step.done !== true) step = steps.next();
  return step.value;
};

/**
 * A run with applications never ends early, because they have their own timers. Outside clients leave before the
 * recovery phase, but their downtime is measured until its end. At a declared size, their unknown writes could
 * start a fork.
 */
const canEndEarly = ({ scenario, applications: { apps, told } }: World, endsWith: EndsWith): boolean =>
  (endsWith === 'verdicts'
    ? scenario.topology.size === undefined
    : endsWith === 'outcome' && scenario.plan.length > 0) &&
  told.length === 0 &&
  apps.every(({ isOutside }) => isOutside && endsWith === 'verdicts') &&
  isPredictable(scenario.topology);

/** Yields the simulated ms so far after about every simulated second. */
export function* endInSteps(world: World, endsWith: EndsWith): Generator<number, FinalFacts> {
  const { kernel, scenario, views, sentinels, observers } = world;
  const isEarly = canEndEarly(world, endsWith);
  const isJudged = isEarly && endsWith === 'verdicts';
  const isSteady = isEarly ? steadyState(world) : never;
  let isOver = yield* advance(world, () => scenario.durationMs, isSteady);
  const settledFrom = kernel.now;
  const isKnown = (): boolean =>
    isJudged ? isStuck(world) || (kernel.now - settledFrom >= NOTICED_MS * MICROS_PER_MS && isSteady()) : isSteady();
  world.settle();
  isOver ||= yield* advance(world, () => scenario.durationMs + scenario.settlingMs, isKnown);
  if (isOver) world.stopClients(waitingClients(world));
  const outageEnd = kernel.now;
  let read = readBack(world);
  const restarted = scenario.restartsIfDown === true && !isAllServed(world, read) ? world.restartServers() : [];
  if (restarted.length > 0) {
    yield* awaitRestart(world, isJudged);
    read = readBack(world);
  }
  const answers = finalQueries(world, read);
  const state: FinalState = {
    tree: observers.tree,
    views,
    sentinels,
    clusterNodes: observers.clusterWatch.views,
    serving: answers.serving,
    settledFrom,
    now: kernel.now,
    ...(isOver ? { steadyUntil: micros((scenario.durationMs + scenario.settlingMs) * MICROS_PER_MS) } : {}),
  };
  return { state, answers, outageEnd, restarted };
}

/** Gives the servers that were started for the final read a recovery phase of their own. */
function* awaitRestart(world: World, isJudged: boolean): Generator<number, void> {
  const { kernel, scenario } = world;
  const until = kernel.now + scenario.settlingMs * MICROS_PER_MS;
  if (isJudged) completed(advance(world, () => Math.floor(until / MICROS_PER_MS), steadyState(world, [])));
  else yield* runUntil(world, until);
  while (world.sized?.isBusy === true) yield* runUntil(world, kernel.now + scenario.settlingMs * MICROS_PER_MS + 1);
}

/** Advances the simulation, or lets the event loop of its applications do so before the next step. */
function* runUntil({ kernel, applications }: World, until: number): Generator<number, void> {
  if (applications.live.length === 0) return kernel.runUntil(micros(until));
  if (until === kernel.now) return;
  applications.dueMicros = until;
  yield Math.floor(kernel.now / MICROS_PER_MS);
  applications.dueMicros = null;
  if (kernel.now !== until) throw new ScenarioError(said`a run with app() must be awaited`);
}

/** Advances the simulation to `untilMs()`. Returns true if it stopped early because `isSteady` returned true. */
function* advance(world: World, untilMs: () => number, isSteady: () => boolean): Generator<number, boolean> {
  const { kernel } = world;
  const until = (): number => untilMs() * MICROS_PER_MS;
  while (kernel.now < until()) {
    const stepEnd = Math.min(until(), kernel.now + PROGRESS_STEP_MS * MICROS_PER_MS);
    while (kernel.now < stepEnd) {
      yield* runUntil(world, Math.min(stepEnd, kernel.now + SAMPLE_MS * MICROS_PER_MS));
      world.sample();
    }
    if (world.applications.live.length === 0) yield Math.floor(kernel.now / MICROS_PER_MS);
    if (kernel.now < until() && isSteady()) return true;
  }
  return false;
}

/**
 * Mirrors an interactive run elsewhere. The run is deterministic, so a mirror needs only its scenario and what came
 * from outside: injected steps and arrivals.
 */
import type { Arrival } from '../app/outside/arrivals.ts';
import type { ExpandedScenario, PlanEntry } from '../scenario.ts';
import type { InteractiveRun } from './interactiveRun.ts';

/** What entered a run in a period of simulated time. */
export interface Increment {
  readonly untilMicros: number;
  readonly steps: readonly PlanEntry[];
  /** Of each outside client, in the order of the scenario. */
  readonly arrivals: readonly (readonly Arrival[])[];
  /** The trace hash at `untilMicros` if the run is still there; null if more follows. */
  readonly traceHash: string | null;
}

/** The reply of the control API. */
export interface RecordingPart {
  /** Increases with each reset. */
  readonly run: number;
  /** What the run began with; null if the request named this run. */
  readonly start: { readonly scenario: ExpandedScenario; readonly seed: number } | null;
  /** Null once the recording has reached its limit. */
  readonly increment: Increment | null;
}

/** Of one increment. The first two are for each client. */
const ARRIVALS_MAX = 5000;
const BYTES_MAX = 4 * 1024 * 1024;
const MICROS_MAX = 30_000_000;

/** The time up to which these arrivals fit into an increment. */
const fitsUntil = (arrivals: readonly Arrival[]): number => {
  let length = 0;
  const last = arrivals.find(
    (arrival, index) =>
      (length += arrival[1] === 'write' ? arrival[3].length : 0) > BYTES_MAX || index === ARRIVALS_MAX - 1,
  );
  return last?.[0] ?? Infinity;
};

/** Null if the recording has reached its limit. */
export const incrementAfter = ({ world, nowMicros }: InteractiveRun, afterMicros: number): Increment | null => {
  const { applications, plan, scenario, kernel } = world;
  if (applications.untrackedFromMs !== null) return null;
  const arrivals = applications.outside.map((client) => client.arrivalsAfter(afterMicros, ARRIVALS_MAX));
  const untilMicros = Math.min(nowMicros, afterMicros + MICROS_MAX, ...arrivals.map(fitsUntil));
  const injected = plan.reports().slice(scenario.plan.length);
  return {
    untilMicros,
    steps: injected
      .map(({ entry }) => entry)
      .filter(({ when }) => 'atMicros' in when && when.atMicros > afterMicros && when.atMicros <= untilMicros),
    arrivals: arrivals.map((own) => own.filter(([at]) => at <= untilMicros)),
    traceHash: untilMicros === nowMicros ? kernel.hash : null,
  };
};

/** Advances a mirror that is at the increment's beginning. Returns false if it then differs from the original. */
export const applyIncrement = (
  mirror: InteractiveRun,
  { untilMicros, steps, arrivals, traceHash }: Increment,
): boolean => {
  const { plan, applications, kernel } = mirror.world;
  for (const entry of steps) plan.add(entry, 'increment');
  for (const [place, client] of applications.outside.entries())
    for (const arrival of arrivals[place] ?? []) client.arrive(arrival);
  mirror.advance(untilMicros);
  return traceHash === null || traceHash === kernel.hash;
};

/**
 * Keeps a copy (a mirror) of an interactive run in step with the original. Runs are deterministic, so a mirror needs
 * only the scenario and the external inputs: injected steps and the socket operations of external clients.
 */
import type { Arrival } from '../../model/results/recordings.ts';
import type { ExpandedScenario, PlanEntry } from '../../model/scenario.ts';
import type { InteractiveRun } from './interactiveRun.ts';

/** The external inputs of a run during a period of simulated time. */
export interface Increment {
  readonly untilMicros: number;
  readonly steps: readonly PlanEntry[];
  /** The socket operations of each external client, in the scenario's order of clients. */
  readonly arrivals: readonly (readonly Arrival[])[];
  /** The trace hash at `untilMicros`, for checking the mirror. Null if the original run is already past that time. */
  readonly traceHash: string | null;
}

/** The control API's reply to a request for the next part of the recording. */
export interface RecordingPart {
  /** The number of the run, which increases with each reset. */
  readonly run: number;
  /**
   * The run's initial scenario and seed. Null if the request named this run's number, since the caller then has them
   * already.
   */
  readonly start: { readonly scenario: ExpandedScenario; readonly seed: number } | null;
  /** The next external inputs, or null once the recording has reached its limit. */
  readonly increment: Increment | null;
}

/** The limits of one batch of recorded inputs (`Increment`). Socket operations and bytes are counted per client. */
const ARRIVALS_MAX = 5000;
const BYTES_MAX = 4 * 1024 * 1024;
const MICROS_MAX = 30_000_000;

/** Returns the time at which a client's socket operations reach the count or byte limit of one batch, or Infinity. */
const fitsUntil = (arrivals: readonly Arrival[]): number => {
  let length = 0;
  const last = arrivals.find(
    (arrival, index) =>
      (length += arrival[1] === 'write' ? arrival[3].length : 0) > BYTES_MAX || index === ARRIVALS_MAX - 1,
  );
  return last?.[0] ?? Infinity;
};

/** Returns the run's next external inputs after `afterMicros`, or null if the recording has reached its limit. */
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

/**
 * Replays the next batch of a run's external inputs in `mirror`, a copy of that run. Returns false if their trace
 * hashes then differ.
 */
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

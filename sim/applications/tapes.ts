/**
 * Collects the recordings of a run's applications. Given those of an earlier run, it also finds the first action that
 * differs, which shows where an application depends on something outside the simulation.
 */
import { MICROS_PER_MS } from '../../engine/core/units.ts';
import type { Arrival, ArrivalRecording } from '../model/results/recordings.ts';
import type { OutsideClient } from './outside/outsideClient.ts';

/** The first action, such as a socket write, in which an application differed from an earlier run. */
export interface TapeDifference {
  readonly app: string;
  /** The simulated time, in ms. */
  readonly atMs: number;
  readonly first: Arrival | null;
  readonly second: Arrival;
  /** An error whose stack trace shows where the application acted. */
  readonly made: Error;
}

const FRAMES_MAX = 200;

/** The application recordings of one run. Pass an instance to the run, which fills it in. */
export class Tapes {
  difference: TapeDifference | null = null;
  private readonly clients: OutsideClient[] = [];
  private readonly earlier: readonly ArrivalRecording[];

  /** `earlier` holds the recordings of the run to compare with. */
  constructor(earlier: readonly ArrivalRecording[] = []) {
    this.earlier = earlier;
  }

  get all(): readonly ArrivalRecording[] {
    return this.clients.flatMap((client) => {
      const recording = client.recording();
      return recording === null ? [] : { ...recording, restart: client.restart ?? 'no' };
    });
  }

  add(client: OutsideClient): void {
    const earlier = this.earlier.find(({ name }) => name === client.name);
    this.clients.push(client);
    if (earlier === undefined) return;
    client.onArrival = (second, index) => {
      const first = earlier.arrivals[index] ?? null;
      if (this.difference !== null || JSON.stringify(first) === JSON.stringify(second)) return;
      this.difference = { app: client.name, atMs: second[0] / MICROS_PER_MS, first, second, made: captureCallSite() };
    };
  }
}

/** Captures a deep stack trace, because client library frames lie between the application and its connection. */
const captureCallSite = (): Error => {
  const errors = Error as { stackTraceLimit?: number };
  const { stackTraceLimit = 10 } = errors;
  errors.stackTraceLimit = FRAMES_MAX;
  const made = new Error('made here');
  errors.stackTraceLimit = stackTraceLimit;
  return made;
};

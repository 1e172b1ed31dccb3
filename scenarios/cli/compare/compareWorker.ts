/**
 * A worker thread of `faultline compare`. Simulates one scenario and seed per message, and returns the measurements.
 */
import { parentPort, workerData } from 'node:worker_threads';
import { InvariantError } from '../../../engine/core/errors.ts';
import type { ResolvedScenario } from '../../../sim/model/scenario.ts';
import { measureVirtual } from './measureVirtual.ts';

export interface VirtualJob {
  /** The index of the scenario in the list that the worker was started with. */
  readonly place: number;
  readonly seed: number;
}

parentPort?.on('message', ({ place, seed }: VirtualJob) => {
  const scenario = (workerData as readonly ResolvedScenario[])[place];
  if (scenario === undefined) throw new InvariantError(`unknown scenario ${place}`);
  parentPort?.postMessage(measureVirtual(scenario, seed));
});

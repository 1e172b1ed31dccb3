/**
 * Runs one random scenario twice. If the simulator throws in the first run, it must throw the same error in the second.
 */
import { runScenario } from '../../../sim/index.ts';
import { determinismScenario } from './determinismScenario.ts';

export interface TwoRuns {
  readonly seed: number;
  readonly topology: string;
  readonly events: number;
  readonly hashes: readonly [string, string];
}

export const runTwice = (seed: number): TwoRuns => {
  const world = determinismScenario(seed);
  const once = outcome(seed);
  return { seed, topology: world.topology.name, events: once.events, hashes: [once.hash, outcome(seed).hash] };
};

const outcome = (seed: number): { readonly hash: string; readonly events: number } => {
  try {
    const { traceHash, events } = runScenario(determinismScenario(seed), seed);
    return { hash: traceHash, events };
  } catch (failure) {
    if (!(failure instanceof Error)) throw failure;
    return { hash: `${failure.name}: ${failure.message}`, events: 0 };
  }
};

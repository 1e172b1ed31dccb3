/** Computes the trace hash of a built-in scenario in Node.js, as the reference for browser runs. */
import { readerIn } from '../../scenarios/node/io/files.ts';
import { findScenario, resolve } from '../../scenarios/index.ts';
import { runScenario } from '../../sim/index.ts';

export const hashOnNode = (name: string, seed: number): string => {
  const scenario = findScenario(name);
  if (scenario === null) throw new Error(`no scenario ${name}`);
  return runScenario(resolve(scenario, readerIn(null)), seed, {}).traceHash;
};

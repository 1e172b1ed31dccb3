/** Runs any scenario at production size. */
import { applySize } from '../../sim/inputs/importers/deployment/applySize.ts';
import type { ResolvedScenario } from '../../sim/model/scenario.ts';
import { PARTIAL_SIZE, type WrittenSize } from '../../sim/model/topology/sizeFields.ts';
import { checkArgument } from '../authoring/checkOptions.ts';
import { type ScenarioSource, scenarioOf } from './scenarioOf.ts';

/**
 * Returns the scenario with a declared dataset size and write rate, for `runScenario` and `explore`:
 * `atSize('sentinel/primary-killed', { data: '20GB', writeRate: '30MB/s' })`. Throws `ScenarioError` for a size that is
 * invalid, or that the deployment cannot hold.
 */
export const atSize = (source: ScenarioSource, size: WrittenSize): ResolvedScenario => {
  checkArgument('atSize', 'size', size, PARTIAL_SIZE);
  const scenario = scenarioOf('atSize', source, false);
  return { ...scenario, topology: applySize(scenario.topology, { size }) };
};

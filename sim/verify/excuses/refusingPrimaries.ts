/** Finds the primaries that reject the availability probes' writes with a given error, such as OOM or NOREPLICAS. */
import { keySlot } from '../../../engine/index.ts';
import type { FinalState } from '../check.ts';
import { clusterNodeById } from '../views/clusterView.ts';
import type { NodeView } from '../views/nodeView.ts';
import type { StalledWorld } from './stalledWorld.ts';

/**
 * Returns the primaries that reply with the error `code`. The list is empty if any write fails for another reason, or
 * if the replying node is unknown.
 */
export const refusingPrimaries = (
  world: StalledWorld,
  { serving, clusterNodes }: FinalState,
  code: string,
): readonly NodeView[] => {
  const living = clusterNodes.filter(({ isAlive }) => isAlive);
  const primaries = world.refusals().map(({ key, refusal }) => {
    if (refusal !== code) return null;
    const slot = keySlot(key);
    const owner = living.find(({ owners }) => owners.at(slot) !== null)?.owners.at(slot) ?? null;
    return serving.of(key) ?? clusterNodeById(living, owner)?.node ?? null;
  });
  return primaries.includes(null) ? [] : [...new Set(primaries.filter((primary) => primary !== null))];
};

/** Primaries that answer the writes of probes with an error: what they say is the proof of what they lack. */
import { keySlot } from '../../../engine/index.ts';
import type { FinalState } from '../check.ts';
import { clusterNodeCalled } from '../views/clusterView.ts';
import type { NodeView } from '../views/nodeView.ts';
import type { StalledWorld } from './stalledWorld.ts';

/** Those that answer with `code`; empty where some writes fail for another reason, or nobody knows who answered. */
export const refusing = (
  world: StalledWorld,
  { serving, clusterNodes }: FinalState,
  code: string,
): readonly NodeView[] => {
  const living = clusterNodes.filter(({ isAlive }) => isAlive);
  const primaries = world.refusals().map(({ key, refusal }) => {
    if (refusal !== code) return null;
    const slot = keySlot(key);
    const owner =
      living.find(({ owners }) => owners[slot] !== null && owners[slot] !== undefined)?.owners[slot] ?? null;
    return serving.of(key) ?? clusterNodeCalled(living, owner)?.node ?? null;
  });
  return primaries.includes(null) ? [] : [...new Set(primaries.filter((primary) => primary !== null))];
};

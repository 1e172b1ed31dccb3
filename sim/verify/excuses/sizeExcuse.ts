/**
 * Explains a failure to recover in which the dataset, at the size that the user declared, is so large that every sync
 * or load is interrupted.
 */
import { type Wording, joinMessages } from '../../base/text/phrase.ts';
import { loopPhrase } from '../../model/results/outcomeText.ts';
import type { FinalState } from '../check.ts';
import { whyNotInSync } from '../invariants/convergence.ts';
import { neededReplicas } from './missingReplicas.ts';
import type { StalledWorld } from './stalledWorld.ts';

/** Returns the sync or load loops that explain the violation, or null if there are none or something else is wrong. */
export const sizeExcuse = (check: string, world: StalledWorld, { views, serving }: FinalState): Wording | null => {
  const { loops = [] } = world;
  if (loops.length === 0) return null;
  const others = views.filter((view) => view.isAlive && loops.every(({ node }) => node !== view.name));
  const replicas = others.filter(({ role, sync }) => role === 'replica' && sync === 'connected').length;
  const isExplained =
    check === 'service-restored' || serving.primaries.length === 0
      ? others.every((view) => view.role !== 'primary' || neededReplicas(world, view) > replicas)
      : others.every((view) => whyNotInSync(serving, view) === null);
  return isExplained ? joinMessages(loops.map(loopPhrase)) : null;
};

/** Why servers do not agree, or do not serve, at a declared size: their syncs or loads are interrupted every time. */
import { type Wording, allOf } from '../../text/phrase.ts';
import { loopPhrase } from '../../text/wording.ts';
import type { FinalState } from '../check.ts';
import { whyNotInStep } from '../invariants/convergence.ts';
import { neededReplicas } from './missingReplicas.ts';
import type { StalledWorld } from './stalledWorld.ts';

/** Null: no server is in a loop, or something else is wrong too. */
export const sizeExcuse = (check: string, world: StalledWorld, { views, serving }: FinalState): Wording | null => {
  const { loops = [] } = world;
  if (loops.length === 0) return null;
  const others = views.filter((view) => view.isAlive && loops.every(({ node }) => node !== view.name));
  const replicas = others.filter(({ role, sync }) => role === 'replica' && sync === 'connected').length;
  const isExplained =
    check === 'service-restored' || serving.primaries.length === 0
      ? others.every((view) => view.role !== 'primary' || neededReplicas(world, view) > replicas)
      : others.every((view) => whyNotInStep(serving, view) === null);
  return isExplained ? allOf(loops.map(loopPhrase)) : null;
};

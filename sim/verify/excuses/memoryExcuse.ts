/** Explains failures caused by full memory: a primary that rejects writes, or that sentinels cannot demote. */
import { promotesWhenFull } from '../../../engine/index.ts';
import { type Phrase, type Wording, joinMessages, phrase } from '../../base/text/phrase.ts';
import type { FinalState } from '../check.ts';
import { whyNotInSync } from '../invariants/convergence.ts';
import type { NodeView } from '../views/nodeView.ts';
import { refusingPrimaries } from './refusingPrimaries.ts';
import type { StalledWorld } from './stalledWorld.ts';
import { versionOf } from './versionExcuse.ts';

export const memoryExcuse = (check: string, world: StalledWorld, state: FinalState): Wording | null => {
  if (check === 'service-restored') {
    const full = refusingPrimaries(world, state, 'OOM');
    return full.length === 0 ? null : joinMessages(full.map(({ name }) => phrase('stall.outOfMemory', { node: name })));
  }
  if ((check !== 'convergence' && check !== 'one-writable-primary') || state.sentinels.length === 0) return null;
  const reasons = state.views
    .filter((view) => whyNotInSync(state.serving, view) !== null)
    .map((view) => notDemoted(world, view));
  return reasons.length === 0 || reasons.includes(null)
    ? null
    : joinMessages(reasons.filter((reason) => reason !== null));
};

/** Returns a reason if the node is a primary whose full memory keeps sentinels from demoting it. */
const notDemoted = (world: StalledWorld, view: NodeView): Phrase | null =>
  view.role === 'primary' && view.isFull && !promotesWhenFull(versionOf(world, view))
    ? phrase('stall.notDemoted', { node: view.name })
    : null;

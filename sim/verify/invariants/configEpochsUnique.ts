/** Liveness invariant: at the end, all running primaries with slots have distinct config epochs. */
import { phrase } from '../../base/text/phrase.ts';
import { type Check, type CheckResult, resultOf } from '../check.ts';
import type { ClusterView } from '../views/clusterView.ts';

export class ConfigEpochsUnique implements Check {
  readonly name = 'config-epochs-unique';
  readonly isSafety = false;
  private readonly views: readonly ClusterView[];

  constructor(views: readonly ClusterView[]) {
    this.views = views;
  }

  finish(): CheckResult {
    const owners = this.views.filter((view) => view.isAlive && view.node.role === 'primary' && view.ownsSlots);
    if (owners.length < 2) return resultOf('not exercised', phrase('slots.fewOwners'), 0);
    const known = new Map<number, ClusterView>();
    for (const view of owners) {
      const other = known.get(view.configEpoch);
      if (other !== undefined)
        return resultOf(
          'violated',
          phrase('slots.sameEpoch', { first: other.name, second: view.name, epoch: view.configEpoch }),
        );
      known.set(view.configEpoch, view);
    }
    return resultOf('holds', phrase('slots.ownEpochs', { count: owners.length }), owners.length);
  }
}

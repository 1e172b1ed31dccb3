/** Explains a replica that can never sync because of its primary's version. */
import { type VersionName, readsSnapshotsOf, versionOf as versionNamed } from '../../../engine/index.ts';
import { type Phrase, type Wording, joinMessages, phrase } from '../../base/text/phrase.ts';
import type { FinalState } from '../check.ts';
import { whyNotInSync } from '../invariants/convergence.ts';
import { SYNCS_CHECK } from '../invariants/recovery.ts';
import { replicaOutputLimitOf } from '../../model/topology/memorySizes.ts';
import { VERSION_DEFAULT } from '../../model/topology/topology.ts';
import type { NodeView } from '../views/nodeView.ts';
import { type StalledWorld, setByPlan } from './stalledWorld.ts';

export const versionOf = ({ topology }: Pick<StalledWorld, 'topology'>, { name, process }: NodeView): VersionName =>
  process.version ?? topology.processes.find((spec) => spec.name === name)?.version ?? VERSION_DEFAULT;

/** Returns the limits of versions that explain a violation, or null if some node is behind for another reason. */
export const versionExcuse = (check: string, world: StalledWorld, state: FinalState): Wording | null => {
  if (check !== 'convergence' && check !== 'one-writable-primary' && check !== SYNCS_CHECK) return null;
  // Without a serving primary, every node would count as out of sync. For the `syncs-end` invariant, consider only the
  // disconnected replicas, because only they can be syncing repeatedly.
  const isBehind = (view: NodeView): boolean =>
    check === SYNCS_CHECK && state.serving.primaries.length === 0
      ? view.role === 'replica' && view.sync !== 'connected'
      : whyNotInSync(state.serving, view) !== null;
  const reasons = state.views
    .filter(isBehind)
    .map((view) => newerSnapshots(world, view) ?? backlogOverLimit(world, view));
  return reasons.length === 0 || reasons.includes(null)
    ? null
    : joinMessages(reasons.filter((reason) => reason !== null));
};

/** Returns a reason if the node is a replica that cannot read its primary's snapshots; otherwise null. */
export const newerSnapshots = (world: StalledWorld, view: NodeView): Phrase | null => {
  const primary = view.primary === null ? null : world.find(view.primary);
  if (primary === null) return null;
  const [version, newer] = [versionOf(world, view), versionOf(world, primary)];
  return readsSnapshotsOf(version, newer)
    ? null
    : phrase('stall.newerSnapshots', { node: view.name, version, primary: primary.name, newer });
};

/**
 * Returns a reason if the node is a replica that has missed more than its primary's output buffer may hold. Redis 6.2
 * accepts the partial resync all the same, and closes the connection each time.
 */
const backlogOverLimit = (world: StalledWorld, view: NodeView): Phrase | null => {
  const primary = view.primary === null ? null : world.find(view.primary);
  if (primary === null || primary.id !== view.id) return null;
  const version = versionOf(world, primary);
  const configured = world.topology.processes.find(({ name }) => name === primary.name)?.directives ?? [];
  const limit = replicaOutputLimitOf({ directives: [...configured, ...setByPlan(world, primary)] });
  return versionNamed(version).behaviour.keepsLimitAboveBacklog || primary.offset - view.offset < limit
    ? null
    : phrase('stall.backlogOverLimit', { node: view.name, primary: primary.name, version });
};

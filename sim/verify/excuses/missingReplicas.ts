/**
 * Explains why replicas do not replicate from the primary that sentinels chose, and why that primary may then refuse
 * writes. If a replica replicates from the wrong node, sentinels wait for `failover-timeout` (default: three minutes)
 * before they reconfigure it. Until then, the replica does not count towards the chosen primary's
 * `min-replicas-to-write`.
 *
 * Source: sentinelRefreshInstanceInfo in sentinel.c of Redis 7.0.
 */
import type { Bytes } from '../../../engine/index.ts';
import { type Phrase, type Wording, joinMessages, phrase } from '../../base/text/phrase.ts';
import { directiveOf } from '../../model/topology/topology.ts';
import type { FinalState } from '../check.ts';
import type { NodeView } from '../views/nodeView.ts';
import { primaryReportedBy, watchedNames } from '../views/sentinelView.ts';
import { type StalledWorld, manualRoleReason } from './stalledWorld.ts';
import { newerSnapshots } from './versionExcuse.ts';
import { MICROS_PER_MS } from '../../../engine/core/units.ts';

export const missingReplicas = (check: string, world: StalledWorld, state: FinalState): Wording | null => {
  const [name, ...others] = watchedNames(state.sentinels);
  // With several monitored primaries, it is unknown which one a node should replicate from.
  if (name === undefined || others.length > 0) return null;
  const endpoint = primaryReportedBy(state.sentinels, name);
  const primary = endpoint === null ? null : world.find(endpoint);
  if (primary === null || primary.role !== 'primary') return null;
  const away = awayFrom(world, state, primary);
  const reasons = away.map((view) =>
    view.isAlive
      ? ((follows(world, view, primary) ? null : awaitsReconfiguration(world, state, name, view)) ??
        newerSnapshots(world, view))
      : world.whyPermanentlyDown(view.process),
  );
  const known = reasons.filter((reason) => reason !== null);
  if (check === 'service-restored') return tooFew(world, state, primary, known);
  const isExplained =
    check === 'one-writable-primary' && away.every((view, index) => !view.isAlive || reasons[index] !== null);
  return isExplained && away.some(({ isAlive }) => isAlive) ? joinMessages(known, 'list') : null;
};

/** Explains why a primary lacks `min-replicas-to-write` replicas when there are no sentinels to reconfigure them. */
export const missingReplicasWithoutSentinel = (
  world: StalledWorld,
  state: FinalState,
  primary: NodeView,
): Phrase | null => {
  const reasons = awayFrom(world, state, primary).map((view) =>
    view.isAlive
      ? (newerSnapshots(world, view) ?? manualRoleReason(world, view))
      : world.whyPermanentlyDown(view.process),
  );
  return tooFew(
    world,
    state,
    primary,
    reasons.filter((reason) => reason !== null),
  );
};

const awayFrom = (world: StalledWorld, { views }: FinalState, primary: NodeView): readonly NodeView[] =>
  views.filter((view) => view !== primary && (!follows(world, view, primary) || view.sync !== 'connected'));

const follows = (world: StalledWorld, view: NodeView, primary: NodeView): boolean =>
  view.primary !== null && world.find(view.primary) === primary;

/** Returns a reason if too few nodes remain for `min-replicas-to-write`. `away` has one reason per unavailable node. */
const tooFew = (
  world: StalledWorld,
  { views }: FinalState,
  primary: NodeView,
  away: readonly Phrase[],
): Phrase | null => {
  const needed = neededReplicas(world, primary);
  return views.length - 1 - away.length >= needed
    ? null
    : phrase('stall.minReplicas', { node: primary.name, needed, why: joinMessages(away, 'list') });
};

/**
 * Returns a reason if the replica replicates from the wrong primary, and the `failover-timeout` that sentinels wait
 * before reconfiguring it has not passed yet.
 */
const awaitsReconfiguration = (
  { topology, nowMs }: StalledWorld,
  { sentinels }: FinalState,
  name: Bytes,
  view: NodeView,
): Phrase | null => {
  if (view.role !== 'replica') return null;
  // Any sentinel that can act reconfigures the replica, so the shortest timeout counts.
  const watching = sentinels.filter(({ watched }) => watched.has(name));
  const acting = watching.every(({ isTilted }) => isTilted) ? watching : watching.filter(({ isTilted }) => !isTilted);
  const seconds =
    Math.min(...acting.map(({ settings }) => settings.timeoutMs(topology, 'failover-timeout', name))) / 1000;
  const seenAt = Math.max(view.roleAt, ...sentinels.flatMap(({ watched }) => watched.get(name)?.believedAt ?? []));
  return nowMs - seenAt / MICROS_PER_MS > seconds * 1000
    ? null
    : phrase('stall.leftAlone', { node: view.name, primary: view.primary ?? phrase('found.nobody'), seconds });
};

/** Returns the primary's configured `min-replicas-to-write`. */
export const neededReplicas = ({ topology }: StalledWorld, primary: NodeView): number => {
  const spec = topology.processes.find(({ name }) => name === primary.name);
  return spec === undefined ? 0 : Number(directiveOf(spec, 'min-replicas-to-write')?.[0] ?? 0);
};

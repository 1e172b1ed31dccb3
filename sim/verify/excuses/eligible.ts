/**
 * Determines why sentinels cannot promote a data node. It looks at whether the sentinels' configuration files list the
 * node, and at how old the node's data was when its primary went down. Source: sentinelSelectSlave of Redis 7.0.
 */
import { commandText } from '../../base/schema/commandWords.ts';
import { type Bytes, SENTINEL_DIRECTIVE, bytes } from '../../../engine/index.ts';
import { type Phrase, phrase } from '../../base/text/phrase.ts';
import { directiveOf } from '../../model/topology/topology.ts';
import { type FinalState } from '../check.ts';
import type { NodeView } from '../views/nodeView.ts';
import type { SentinelView } from '../views/sentinelView.ts';
import type { StalledWorld } from './stalledWorld.ts';
import { MICROS_PER_MS } from '../../../engine/core/units.ts';

/** How long a promotable replica's link may have been down, in multiples of `down-after-milliseconds`. */
const LINK_DOWN_AFTERS = 10;

/** Returns why the sentinels cannot promote the node, or null if they can. */
export const whyNotEligible = (
  world: StalledWorld,
  sentinels: readonly SentinelView[],
  name: Bytes,
  view: NodeView,
): Phrase | null =>
  world.whyPermanentlyDown(view.process) ??
  priorityZero(world, view) ??
  staleData(world, sentinels, name, view) ??
  unknownAddress(world, sentinels, name, view);

/** Returns a reason if the node is configured with `replica-priority 0` and the plan did not change that. */
const priorityZero = ({ topology, strikes }: StalledWorld, view: NodeView): Phrase | null => {
  const spec = topology.processes.find((process) => process.name === view.name);
  if (spec === undefined || directiveOf(spec, 'replica-priority')?.[0] !== '0') return null;
  const isChanged = strikes.some(
    ({ entry, resolved }) => resolved === view.name && JSON.stringify(entry.with ?? {}).includes('replica-priority'),
  );
  return isChanged ? null : phrase('stall.priorityZero', { node: view.name });
};

/**
 * Returns a reason if the replica's link had been down too long when the sentinels marked the primary SDOWN. This
 * cannot improve while the primary is down.
 */
const staleData = (
  { topology }: StalledWorld,
  sentinels: readonly SentinelView[],
  name: Bytes,
  view: NodeView,
): Phrase | null => {
  const { linkLostAt } = view;
  if (linkLostAt === null) return null;
  const isStaleFor = ({ watched, settings }: SentinelView): boolean => {
    const sdownAt = watched.get(name)?.sdownAt ?? null;
    const maxMs = LINK_DOWN_AFTERS * settings.timeoutMs(topology, 'down-after-milliseconds', name);
    return sdownAt !== null && sdownAt - linkLostAt > maxMs * MICROS_PER_MS;
  };
  const isStale = sentinels.length > 0 && sentinels.every(isStaleFor);
  return isStale
    ? phrase('stall.staleReplica', { node: view.name, at: Math.floor(linkLostAt / MICROS_PER_MS) / 1000 })
    : null;
};

/** Returns a reason if no sentinel knows the replica at its current address. */
const unknownAddress = (
  { find }: StalledWorld,
  sentinels: readonly SentinelView[],
  name: Bytes,
  view: NodeView,
): Phrase | null => {
  const isKnown = sentinels.some((sentinel) =>
    knownReplicas(sentinel, name).some((endpoint) => find(endpoint) === view),
  );
  return isKnown ? null : phrase('stall.unknownAddress', { node: view.name, address: view.process.machine.address });
};

/**
 * Explains a node that a sentinel forgot through SENTINEL RESET. After a reset, a sentinel rediscovers only the
 * replicas of a running primary.
 */
export const forgottenByReset = (
  world: StalledWorld,
  { views, sentinels, settledFrom }: Pick<FinalState, 'views' | 'sentinels' | 'settledFrom'>,
): Phrase | null => {
  const leader = sentinels.find(({ watched }) => [...watched.values()].some(({ gaveUpAt }) => gaveUpAt > settledFrom));
  if (leader !== undefined) return phrase('stall.leaderForgot', { sentinel: leader.name });
  const reset = world.strikes.flatMap(({ entry, targets = [], refused }) =>
    refused !== true && /^sentinel reset/i.test(commandText(entry.with?.['argv'])) ? targets : [],
  );
  for (const sentinel of sentinels.filter(({ name }) => reset.includes(name)))
    for (const { name, primary } of sentinel.watched.values()) {
      // A reset does not rewrite sentinel.conf, so the file may still list a former primary.
      const replicas = knownReplicas(sentinel, name).map((endpoint) => world.find(endpoint));
      const known = [world.find(primary ?? bytes('')), ...replicas.filter((view) => view?.role === 'replica')];
      const node = views.find((view) => view.isAlive && !known.includes(view));
      if (node !== undefined) return phrase('stall.forgotten', { node: node.name, sentinel: sentinel.name });
    }
  return null;
};

/** Returns the `host:port` of each replica in the sentinel's configuration file, which it rewrites on every change. */
const knownReplicas = ({ settings }: SentinelView, name: Bytes): readonly Bytes[] =>
  settings.saved(SENTINEL_DIRECTIVE.knownReplica, name).map(([host, port]) => bytes(`${host}:${port}`));

/**
 * Liveness invariants that are checked by querying the servers at the end of a run:
 *
 *   members-agree          each member of a cluster lists every running member, with the role that it has
 *   sentinel-lists-agree   each sentinel lists every other running sentinel, and every connected replica, once
 *
 * A difference is a violation only if the servers had time to discover each other. Nodes that are down are not
 * compared.
 */
import { type Bytes, bytes } from '../../../engine/index.ts';
import { type AdminScript, askAll, textOf } from '../../world/client/cluster/clusterAdmin.ts';
import { type ClusterNodeInfo, readMembers } from '../../world/client/cluster/clusterMembers.ts';
import { type Phrase, type Wording, phrase } from '../../base/text/phrase.ts';
import { type CheckResult, comparedAll, resultOf, violated } from '../check.ts';
import type { NodeView } from '../views/nodeView.ts';
import type { EndpointLookup } from '../views/endpointLookup.ts';
import type { SentinelView } from '../views/sentinelView.ts';
import { fieldsOf, listOf } from './readContent.ts';

export interface ListComparison {
  readonly compared: number;
  readonly differences: readonly Phrase[];
}

/**
 * Compares the CLUSTER NODES output of the running nodes in `views`, which must exclude removed and half-added nodes.
 */
export function* compareMembers(
  views: readonly NodeView[],
  endpointOf: (view: NodeView) => Bytes,
): AdminScript<ListComparison> {
  const lists: {
    readonly name: string;
    readonly own: ClusterNodeInfo;
    readonly members: readonly ClusterNodeInfo[];
  }[] = [];
  for (const view of views) {
    const [reply] = (yield* askAll(endpointOf(view), [['CLUSTER', 'NODES']])) ?? [];
    const members = typeof reply === 'string' ? readMembers(reply, endpointOf(view)) : [];
    const own = members.find(({ isMyself }) => isMyself);
    // A node that knows only itself was never added, or has lost its nodes.conf.
    if (own !== undefined && members.length > 1) lists.push({ name: view.name, own, members });
  }
  const roleOf = ({ isPrimary, primaryId }: ClusterNodeInfo): Wording =>
    isPrimary
      ? phrase('stall.aPrimary')
      : phrase('stall.replicaOf', {
          primary:
            lists.find(({ own }) => own.id === primaryId)?.name ?? primaryId?.slice(0, 8) ?? phrase('found.nobody'),
        });
  const differences = lists.flatMap(({ name: node, members }) =>
    lists.flatMap(({ name: other, own }): readonly Phrase[] => {
      const listed = members.find(({ id }) => id === own.id);
      if (listed === undefined) return [phrase('list.noMember', { node, other })];
      if (listed.isFailing) return [phrase('list.failing', { node, other })];
      return listed.isPrimary === own.isPrimary && listed.primaryId === own.primaryId
        ? []
        : [phrase('list.otherRole', { node, other, listed: roleOf(listed), role: roleOf(own) })];
    }),
  );
  return { compared: lists.length, differences };
}

export function* compareSentinelLists(
  sentinels: readonly SentinelView[],
  nodes: readonly NodeView[],
  places: EndpointLookup,
  endpointOf: (view: SentinelView) => Bytes,
): AdminScript<ListComparison> {
  const differences: Phrase[] = [];
  let compared = 0;
  for (const sentinel of sentinels) {
    for (const { name, primary: endpoint } of sentinel.watched.values()) {
      const primary = endpoint === null ? null : places.node(endpoint);
      const lists = yield* askAll(endpointOf(sentinel), [
        ['SENTINEL', 'SENTINELS', name],
        ['SENTINEL', 'REPLICAS', name],
      ]);
      // Sentinels discover replicas and each other through the primary, so skip the check if there is none.
      if (lists === null || !lists.every(Array.isArray) || primary?.role !== 'primary') continue;
      compared++;
      const listed = lists
        .flatMap(listOf)
        .map(fieldsOf)
        .map((fields) =>
          places.process(bytes(`${textOf(fields.get('ip') ?? null)}:${textOf(fields.get('port') ?? null)}`)),
        );
      const expected = [
        ...sentinels.filter((other) => other !== sentinel && other.watched.get(name)?.primary === endpoint),
        ...nodes.filter(
          (node) => node.sync === 'connected' && node.primary !== null && places.node(node.primary) === primary,
        ),
      ];
      for (const { name: other, process } of expected) {
        const count = listed.filter((candidate) => candidate === process).length;
        if (count === 0) differences.push(phrase('list.noMember', { node: sentinel.name, other }));
        // Allow duplicates after disk damage. A node that lost its configuration announces its IP address instead of
        // its host name, so a sentinel lists it under both.
        else if (count > 1 && !process.machine.disk.isDamaged)
          differences.push(phrase('list.twice', { node: sentinel.name, other, count }));
      }
    }
  }
  return { compared, differences };
}

/** Builds the result of a list comparison. `hadTime` is whether the last fault ended long enough ago to converge. */
export const listsAgree = ({ compared, differences }: ListComparison, hadTime: boolean): CheckResult => {
  const [first] = differences;
  if (first === undefined) return comparedAll(compared, phrase('compared.lists'));
  return hadTime
    ? violated(first, differences.length, compared)
    : resultOf('unknown', phrase('list.tooEarly', { first }), 0);
};

/** The roles that a plan can use as targets instead of names, and what each selects when the fault is injected. */

export interface TargetRow {
  /** The target as written in a plan. N, K and NAME stand for a number, a key and a name. */
  readonly name: string;
  /** A description of what the target selects. */
  readonly says: string;
  /** The deployments that have such a target. */
  readonly of: 'every world' | 'sentinels' | 'a cluster' | 'proxies';
}

const row =
  (of: TargetRow['of']) =>
  ([name, says]: readonly [string, string]): TargetRow => ({ name, says, of });

/** Roles of data nodes. */
export const ROLES: readonly TargetRow[] = (
  [
    ['the primary', 'the running data node with that role; if there are several, the first by name'],
    [
      'the current primary',
      'of the running primaries, the one that was promoted last; in a cluster, the owner of slot 0',
    ],
    ['a replica', 'the first running replica by name'],
    ['replica N', 'the Nth running replica by name'],
    ['the most advanced replica', 'the running replica with the highest replication offset'],
    ['the least advanced replica', 'the running replica with the lowest replication offset'],
    ['the primary as NAME believes', 'the node that a client or a sentinel sees as the primary'],
  ] as const
).map(row('every world'));

export const SENTINEL_ROLES: readonly TargetRow[] = (
  [
    ['a sentinel', 'the first running sentinel by name'],
    ['sentinel N', 'the Nth running sentinel by name'],
    ['the sentinel leader', 'the most recently elected sentinel, if it is running'],
    ['a voter', 'the first running sentinel that is not the leader'],
    ['the sentinels', 'all running sentinels'],
    ['a minority of the sentinels', 'the largest minority of the deployed sentinels, excluding any that are down'],
    ['a majority of the sentinels', 'all the other sentinels, excluding any that are down'],
  ] as const
).map(row('sentinels'));

export const PROXY_ROLES: readonly TargetRow[] = (
  [
    ['a proxy', 'the first running proxy'],
    ['proxy N', 'the Nth running proxy'],
    ['the proxies', 'all running proxies'],
  ] as const
).map(row('proxies'));

export const CLUSTER_ROWS: readonly TargetRow[] = (
  [
    ['the primary of slot N', 'the node that owns the slot, if it is running'],
    ['the primary of key K', "the node that owns the key's slot, if it is running"],
    ['the replicas of slot N', "the running replicas of the slot's owner, whether the owner is up or down"],
    ['a replica of slot N', 'the first of those replicas'],
    ['the primaries', 'all running primaries that own slots'],
    [
      'a minority of the primaries',
      'the largest minority of the primaries that own slots, excluding any that are down',
    ],
    ['a majority of the primaries', 'all the other primaries, excluding any that are down'],
  ] as const
).map(row('a cluster'));

/** Targets that select a group by location or state. Clients are not part of the deployment, whatever their zone. */
export const GROUP_ROWS: readonly TargetRow[] = (
  [
    ['zone NAME', "the deployment's machines in that zone"],
    ['the clients', 'all clients and probes'],
    ['the clients of zone NAME', 'the clients and probes in that zone'],
    ['a minority of the machines', "the largest minority of the deployment's machines, whether on or off"],
    ['a majority of the machines', 'all the other machines in the deployment'],
    ['the dead nodes', "the deployment's processes that are not running"],
  ] as const
).map(row('every world'));

const STATE_ROWS: readonly TargetRow[] = (
  [
    ['the nodes in state NAME', 'all running nodes in a state that a step can wait for, such as `syncing`'],
    ['a node in state NAME', 'the first of those nodes by name'],
    ['the peer of a node in state NAME', "that node's primary, or else its first replica"],
  ] as const
).map(row('every world'));

export const TARGETS: readonly TargetRow[] = [
  ...ROLES,
  ...SENTINEL_ROLES,
  ...CLUSTER_ROWS,
  ...PROXY_ROLES,
  ...GROUP_ROWS,
  ...STATE_ROWS,
];

/** The roles that a plan can aim at beside names, each with what it means at the instant of the strike. */

export interface TargetRow {
  /** As a plan writes it; N, K and NAME stand for a number, a key and a name. */
  readonly name: string;
  readonly says: string;
  /** Where there are such targets: in every world, with sentinels, in a cluster. */
  readonly of: 'every world' | 'sentinels' | 'a cluster';
}

const row =
  (of: TargetRow['of']) =>
  ([name, says]: readonly [string, string]): TargetRow => ({ name, says, of });

/** Roles of data nodes. */
export const ROLES: readonly TargetRow[] = (
  [
    ['the primary', 'the living data node in that role; of several the first by name'],
    ['a replica', 'the first living replica by name'],
    ['replica N', 'the N-th living replica by name'],
    ['the most advanced replica', 'the living replica with the greatest replication offset'],
    ['the least advanced replica', 'the living replica with the smallest replication offset'],
    ['the primary as NAME believes', 'whom a client, or a sentinel, holds to be the primary'],
  ] as const
).map(row('every world'));

export const SENTINEL_ROLES: readonly TargetRow[] = (
  [
    ['a sentinel', 'the first living sentinel by name'],
    ['sentinel N', 'the N-th living sentinel by name'],
    ['the sentinel leader', 'the living sentinel that was last elected'],
    ['a voter', 'the first living sentinel that is not the leader'],
    ['the sentinels', 'all living sentinels'],
    [
      'a minority of the sentinels',
      'the largest number that is less than half of all that are deployed, as far as they live',
    ],
    ['a majority of the sentinels', 'all the other sentinels, as far as they live'],
  ] as const
).map(row('sentinels'));

export const CLUSTER_ROWS: readonly TargetRow[] = (
  [
    ['the primary of slot N', 'the node that owns the slot, if it lives'],
    ['the primary of key K', "the node that owns the key's slot, if it lives"],
    ['the replicas of slot N', 'the living replicas of the node that owns the slot, dead or alive'],
    ['a replica of slot N', 'the first of these'],
    ['the primaries', 'all living primaries that own slots'],
    [
      'a minority of the primaries',
      'the largest number that is less than half of all that own slots, as far as they live',
    ],
    ['a majority of the primaries', 'all the other primaries, as far as they live'],
  ] as const
).map(row('a cluster'));

/**
 * Several machines by where they are, or what has become of them. Clients are no part of the deployment, whatever their
 * zone.
 */
export const GROUP_ROWS: readonly TargetRow[] = (
  [
    ['zone NAME', 'the machines of the deployment in that zone'],
    ['the clients', 'all clients and probes'],
    ['the clients of zone NAME', 'the clients and probes in that zone'],
    [
      'a minority of the machines',
      'the largest number that is less than half of all machines of the deployment, on or off',
    ],
    ['a majority of the machines', 'all the other machines of the deployment'],
    ['the dead nodes', 'the processes of the deployment that do not run'],
  ] as const
).map(row('every world'));

export const TARGETS: readonly TargetRow[] = [...ROLES, ...SENTINEL_ROLES, ...CLUSTER_ROWS, ...GROUP_ROWS];

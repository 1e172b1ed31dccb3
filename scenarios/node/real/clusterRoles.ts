/**
 * Determines slot ownership in a real run from each node's `myself` line of CLUSTER NODES. If several nodes claim a
 * slot, the one with the greatest config epoch owns it, even if it is down.
 *
 * Source: the format of CLUSTER NODES, Redis documentation.
 */
import type { SlotOwners } from '../../../sim/fault/roles.ts';

/** The slots that a node reports as its own, with its config epoch. */
export interface SlotClaim {
  readonly epoch: number;
  /** First and last slot of each range. */
  readonly ranges: readonly (readonly [number, number])[];
}

const RANGE = /^([0-9]+)(?:-([0-9]+))?$/;
const EPOCH_INDEX = 6;
const SLOTS_FROM = 8;

/** Returns the fields of the `myself` line of a CLUSTER NODES reply. */
const myselfFields = (clusterNodes: string): readonly string[] =>
  clusterNodes
    .split('\n')
    .find((line) => line.includes('myself'))
    ?.trim()
    .split(' ') ?? [];

/** Returns the node's own ID from its CLUSTER NODES reply, or null if there is no `myself` line. */
export const nodeIdOf = (clusterNodes: string): string | null => myselfFields(clusterNodes)[0] ?? null;

/** Returns the slots that a node claims in CLUSTER NODES, or null if it has none or there is no `myself` line. */
export const claimOf = (clusterNodes: string): SlotClaim | null => {
  const words = myselfFields(clusterNodes);
  const ranges = words.slice(SLOTS_FROM).flatMap((word): (readonly [number, number])[] => {
    const [, first, last = first] = RANGE.exec(word) ?? [];
    return first === undefined ? [] : [[Number(first), Number(last)]];
  });
  return ranges.length === 0 ? null : { epoch: Number(words[EPOCH_INDEX]), ranges };
};

/** Resolves the nodes' claims, keyed by node name, to slot owners. Returns null if no node has claimed a slot. */
export const slotOwners = (claims: ReadonlyMap<string, SlotClaim>): SlotOwners | null => {
  const byName = [...claims].sort(([left], [right]) => (left < right ? -1 : 1));
  const byEpoch = byName.toSorted(([, left], [, right]) => right.epoch - left.epoch);
  const owner = (slot: number): string | null =>
    byEpoch.find(([, { ranges }]) => ranges.some(([first, last]) => first <= slot && slot <= last))?.[0] ?? null;
  const owners = (): readonly string[] =>
    byName.filter(([name, { ranges }]) => ranges.some(([first]) => owner(first) === name)).map(([name]) => name);
  return claims.size === 0 ? null : { owner, owners };
};

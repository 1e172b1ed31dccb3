/**
 * Who owns which slot in a real run, from each node's own line of CLUSTER NODES. Of several nodes that claim a slot,
 * the one with the greatest config epoch owns it, dead or alive.
 *
 * Source: the format of CLUSTER NODES, Redis documentation.
 */
import type { SlotOwners } from '../../../sim/fault/roles.ts';

/** What a node said that it owns. */
export interface SlotClaim {
  readonly epoch: number;
  /** First and last slot of each range. */
  readonly ranges: readonly (readonly [number, number])[];
}

const RANGE = /^([0-9]+)(?:-([0-9]+))?$/;
const EPOCH_PLACE = 6;
const SLOTS_FROM = 8;

/** The words of the node's own line. */
const ownWords = (clusterNodes: string): readonly string[] =>
  clusterNodes
    .split('\n')
    .find((line) => line.includes('myself'))
    ?.trim()
    .split(' ') ?? [];

/** Its node ID; null: the answer has no line of the node's own. */
export const nodeIdOf = (clusterNodes: string): string | null => ownWords(clusterNodes)[0] ?? null;

/** Null: the answer has no line of the node's own, or it owns nothing. */
export const claimOf = (clusterNodes: string): SlotClaim | null => {
  const words = ownWords(clusterNodes);
  const ranges = words.slice(SLOTS_FROM).flatMap((word): (readonly [number, number])[] => {
    const [, first, last = first] = RANGE.exec(word) ?? [];
    return first === undefined ? [] : [[Number(first), Number(last)]];
  });
  return ranges.length === 0 ? null : { epoch: Number(words[EPOCH_PLACE]), ranges };
};

/** `claims`: by the name of the node. Null while no node has claimed a slot. */
export const slotOwners = (claims: ReadonlyMap<string, SlotClaim>): SlotOwners | null => {
  const byName = [...claims].sort(([left], [right]) => (left < right ? -1 : 1));
  const byEpoch = byName.toSorted(([, left], [, right]) => right.epoch - left.epoch);
  const owner = (slot: number): string | null =>
    byEpoch.find(([, { ranges }]) => ranges.some(([first, last]) => first <= slot && slot <= last))?.[0] ?? null;
  const owners = (): readonly string[] =>
    byName.filter(([name, { ranges }]) => ranges.some(([first]) => owner(first) === name)).map(([name]) => name);
  return claims.size === 0 ? null : { owner, owners };
};

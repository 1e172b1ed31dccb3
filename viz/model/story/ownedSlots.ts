/** Which slots each node of a cluster claims over time, and which claim prevails. */
import { SLOTS } from '../../../engine/cluster/slots.ts';
import type { Note } from '../../../engine/core/notes.ts';
import { type Change, valueAt } from '../mechanism/gauges.ts';
import type { Recording } from '../recording.ts';

export interface SlotRange {
  readonly first: number;
  readonly last: number;
}

export interface OwnedRange extends SlotRange {
  readonly owner: string;
}

interface Claim {
  readonly ranges: readonly SlotRange[];
  /** The config epoch with which the node last took slots. */
  readonly epoch: number;
}

export interface OwnedSlots {
  readonly node: string;
  readonly changes: readonly Change<Claim>[];
}

const RANGES_SHOWN = 2;

/**
 * Returns each node's slot claims, in the order in which nodes first had slots. `ownId` maps process names to cluster
 * node IDs.
 */
export const buildOwnedSlots = (recording: Recording, ownId: ReadonlyMap<string, string>): readonly OwnedSlots[] => {
  if (ownId.size === 0) return [];
  const owned = new Map<string, { readonly has: Uint8Array; readonly changes: Change<Claim>[] }>();
  for (const [row, detail] of recording.detailed()) {
    const note = detail['note'] as Note | undefined;
    if (note?.kind !== 'slots') continue;
    const node = recording.nodeName(row);
    const isOwn = note.owner === ownId.get(node);
    if (isOwn && !owned.has(node)) owned.set(node, { has: new Uint8Array(SLOTS), changes: [] });
    const { has, changes = [] } = owned.get(node) ?? {};
    if (has === undefined || note.slots.every((slot) => has[slot] === Number(isOwn))) continue;
    for (const slot of note.slots) has[slot] = Number(isOwn);
    const epoch = isOwn ? note.configEpoch : (changes.at(-1)?.value.epoch ?? 0);
    changes.push({ at: recording.rows.at[row] as number, value: { ranges: rangesOf(has), epoch } });
  }
  return [...owned].map(([node, { changes }]) => ({ node, changes }));
};

const rangesOf = (has: Uint8Array): readonly SlotRange[] => {
  const ranges: SlotRange[] = [];
  for (let first = has.indexOf(1); first >= 0;) {
    const end = has.includes(0, first) ? has.indexOf(0, first) : SLOTS;
    ranges.push({ first, last: end - 1 });
    first = has.indexOf(1, end);
  }
  return ranges;
};

/** Formats slot ranges, for example `0-5460, 7000`. */
export const rangesText = (ranges: readonly SlotRange[]): string =>
  ranges
    .slice(0, RANGES_SHOWN)
    .map(({ first, last }) => (first === last ? String(first) : `${first}-${last}`))
    .join(', ') + (ranges.length > RANGES_SHOWN ? ' …' : '');

/** Returns the owner of each slot range, in ascending order. As in the cluster, the claim with the newer epoch wins. */
export const ownersAt = (slots: readonly OwnedSlots[], time: number): readonly OwnedRange[] => {
  const claims = slots
    .flatMap(({ node, changes }) => {
      const { ranges = [], epoch = 0 } = valueAt(changes, time) ?? {};
      return ranges.map((range) => ({ ...range, owner: node, epoch }));
    })
    .sort((one, other) => other.epoch - one.epoch);
  const edges = [...new Set(claims.flatMap(({ first, last }) => [first, last + 1]))].sort((one, other) => one - other);
  const owned: OwnedRange[] = [];
  for (const [index, first] of edges.entries()) {
    const owner = claims.find((claim) => claim.first <= first && first <= claim.last)?.owner;
    if (owner === undefined) continue;
    const joined = owned.at(-1)?.owner === owner && owned.at(-1)?.last === first - 1 ? owned.pop() : undefined;
    owned.push({ first: joined?.first ?? first, last: (edges[index + 1] as number) - 1, owner });
  }
  return owned;
};

/** The primaries that own slots, and so may vote. */
export const votersIn = (owned: readonly OwnedRange[]): readonly string[] => [
  ...new Set(owned.map(({ owner }) => owner)),
];

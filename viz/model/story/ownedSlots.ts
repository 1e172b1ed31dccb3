/** Which slots each node of a cluster holds to be its own, from when on, as text: `0-5460`. */
import type { Note } from '../../../engine/core/notes.ts';
import type { Recording } from '../recording.ts';

export interface OwnedSlots {
  readonly node: string;
  readonly changes: readonly {
    /** The simulated time, in microseconds. */
    readonly at: number;
    /** Ranges, first and last; `''`: none. */
    readonly slots: string;
    readonly count: number;
  }[];
}

const SLOTS = 16_384;
/** Slots that move one by one are told at this distance. */
const DISTANCE_MICROS = 100_000;
const RANGES_SHOWN = 2;

/** `ownId`: the cluster's ID of each process. */
export const buildOwnedSlots = (recording: Recording, ownId: ReadonlyMap<string, string>): readonly OwnedSlots[] => {
  if (ownId.size === 0) return [];
  const owned = new Map<
    string,
    { readonly has: Uint8Array; readonly changes: { at: number; slots: string; count: number }[] }
  >();
  for (const [row, detail] of recording.detailed()) {
    const note = detail['note'] as Note | undefined;
    if (note?.kind !== 'slots') continue;
    const node = recording.nodeName(row);
    let known = owned.get(node);
    if (known === undefined) owned.set(node, (known = { has: new Uint8Array(SLOTS), changes: [] }));
    const isOwn = note.owner !== null && note.owner === ownId.get(node) ? 1 : 0;
    let isChanged = false;
    for (const slot of note.slots) {
      if (known.has[slot] !== isOwn) isChanged = true;
      known.has[slot] = isOwn;
    }
    if (!isChanged) continue;
    const at = recording.rows.at[row] as number;
    const last = known.changes.at(-1);
    if (last !== undefined && at - last.at < DISTANCE_MICROS) known.changes.pop();
    known.changes.push({
      at: last !== undefined && at - last.at < DISTANCE_MICROS ? last.at : at,
      ...rangesOf(known.has),
    });
  }
  return [...owned].map(([node, { changes }]) => ({ node, changes })).filter(({ changes }) => changes.length > 0);
};

const rangesOf = (has: Uint8Array): { readonly slots: string; readonly count: number } => {
  const ranges: string[] = [];
  let count = 0;
  for (let slot = 0; slot < SLOTS; slot++) {
    if (has[slot] === 0) continue;
    const first = slot;
    while (slot + 1 < SLOTS && has[slot + 1] === 1) slot++;
    count += slot - first + 1;
    ranges.push(first === slot ? String(first) : `${first}-${slot}`);
  }
  return { slots: ranges.slice(0, RANGES_SHOWN).join(', ') + (ranges.length > RANGES_SHOWN ? ' …' : ''), count };
};

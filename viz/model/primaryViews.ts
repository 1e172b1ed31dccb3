/**
 * Computes which node each sentinel, data node and client sees as the primary over time. For a cluster, it also
 * computes which node each member sees as the owner of one slot.
 *
 * Invariant: the spans of one observer are in order and do not overlap. A dead process has no span.
 */
import type { Note } from '../../engine/core/notes.ts';
import { KIND } from '../../sim/base/time/kinds.ts';
import type { Recording } from './recording.ts';

export interface PrimaryViewSpan {
  /** The primary as `address:port` or a cluster node ID, or null if the observer sees no primary. */
  readonly primary: string | null;
  /** The start of the span, in simulated microseconds. */
  readonly from: number;
  readonly to: number;
  readonly row: number;
}

export interface PrimaryView {
  readonly believer: string;
  readonly spans: readonly PrimaryViewSpan[];
}

interface OpenPrimaryView {
  readonly spans: PrimaryViewSpan[];
  primary: string | null;
  since: number;
  row: number;
  isOpen: boolean;
}

/**
 * Builds each observer's view of the primary. `slot` is the cluster slot to track, `addressOf` returns a data node's
 * `address:port`, and `processesOn` lists the processes that die when a machine loses power.
 */
export const buildPrimaryViews = (
  recording: Recording,
  slot: number,
  addressOf: (node: string) => string | null,
  processesOn: (machine: string) => readonly string[] = () => [],
): readonly PrimaryView[] => {
  const open = new Map<string, OpenPrimaryView>();
  const believe = (node: string, primary: string | null, row: number): void => {
    const at = recording.rows.at[row] as number;
    let belief = open.get(node);
    if (belief === undefined) open.set(node, (belief = { spans: [], primary: null, since: 0, row, isOpen: false }));
    if (belief.isOpen && belief.primary === primary) return;
    close(belief, at);
    Object.assign(belief, { primary, since: at, row, isOpen: true });
  };
  const count = recording.firstAt(recording.endAt + 1);
  for (let row = 0; row < count; row++) {
    const kind = recording.rows.kind[row];
    const node = recording.nodeName(row);
    if (kind === KIND.kill || kind === KIND.exit || kind === KIND.power) {
      for (const dead of kind === KIND.power ? processesOn(node) : [node]) {
        for (const believer of [dead, ofSlot(dead, slot)]) end(open.get(believer), recording.rows.at[row] as number);
      }
    } else if (kind === KIND.note) {
      const note = recording.detail(row)?.['note'] as Note | undefined;
      if (note === undefined) continue;
      if (note.kind === 'belief') believe(node, note.primary, row);
      else if (note.kind === 'role') believe(node, note.role === 'primary' ? addressOf(node) : note.primary, row);
      else if (note.kind === 'slots' && note.slots.includes(slot)) believe(ofSlot(node, slot), note.owner, row);
    }
  }
  for (const belief of open.values()) end(belief, recording.endAt);
  return [...open].map(([believer, { spans }]) => ({ believer, spans })).filter(({ spans }) => spans.length > 0);
};

/** Returns the key for a cluster node's view of a slot's owner, which is tracked separately from its own primary. */
const ofSlot = (node: string, slot: number): string => `${node} (slot ${slot})`;

const close = (belief: OpenPrimaryView, at: number): void => {
  if (belief.isOpen && at > belief.since) {
    belief.spans.push({ primary: belief.primary, from: belief.since, to: at, row: belief.row });
  }
  belief.isOpen = false;
};

const end = (belief: OpenPrimaryView | undefined, at: number): void => {
  if (belief !== undefined) close(belief, at);
};

/**
 * Decodes a recording's domain events: what servers did in a failover, such as voting or changing role. Addresses
 * cannot be resolved here, so the events contain addresses instead of node names.
 */
import type { Note } from '../../../engine/core/notes.ts';
import { MICROS_PER_MS } from '../../../engine/core/units.ts';
import type { DomainEvent } from '../../../sim/world/events/domainEvent.ts';
import { NoteDecoder } from '../../../sim/world/events/noteDecoder.ts';
import type { Recording } from '../recording.ts';

/**
 * Returns whether a server's report of an internal event shows that the server is a sentinel. This is always true for a
 * sentinel's first report.
 */
const isOfSentinel = (note: Note): boolean =>
  note.kind === 'sentinel' || (note.kind === 'belief' && note.name !== undefined);

/** Returns the domain events of a recording. The trace row of each is its `event` field minus 1. */
export const domainEventsOf = (recording: Recording): readonly DomainEvent[] => {
  const events: DomainEvent[] = [];
  const sentinels = new Set<string>();
  const decoder = new NoteDecoder(() => null);
  decoder.subscribe((event) => events.push(event));
  for (let row = 0; row < recording.count; row++) {
    const kind = recording.kindName(row);
    if (kind !== 'note' && kind !== 'kill' && kind !== 'exit' && kind !== 'power') continue;
    const note = recording.detail(row)?.['note'] as Note | undefined;
    if (kind === 'note' && note === undefined) continue;
    const node = recording.nodeName(row).replace(/^machine\//, '');
    const origin = { node, atMs: (recording.rows.at[row] as number) / MICROS_PER_MS, event: row + 1 };
    if (kind !== 'note') decoder.ended(origin, { kind, status: recording.rows.a[row] as number });
    else if (note === undefined) continue;
    else if (sentinels.has(node) || isOfSentinel(note)) {
      sentinels.add(node);
      decoder.sentinelNote(origin, note);
    } else decoder.dataNote(origin, note);
  }
  return events;
};

/** Explains a run of which only the trace is left. Its nodes' addresses are unknown, so it says less. */
import type { Note } from '../../../engine/core/notes.ts';
import { MICROS_PER_MS } from '../../../engine/core/units.ts';
import { withExplanation } from '../../../sim/explain/explain.ts';
import { MilestoneLog } from '../../../sim/explain/milestones.ts';
import type { Played } from '../play.ts';
import { decisionsOf } from './why.ts';

export const explainedTrace = (played: Played): Played => {
  const { scenario, recording, report } = played;
  const kinds = new Map(scenario.topology.processes.map(({ name, kind }) => [name, kind]));
  const milestones = new MilestoneLog(() => null);
  for (let row = 0; row < recording.count; row++) {
    const kind = recording.kindName(row);
    if (kind !== 'note' && kind !== 'kill' && kind !== 'exit' && kind !== 'power') continue;
    const node = recording.nodeName(row).replace(/^machine\//, '');
    const atMs = (recording.rows.at[row] as number) / MICROS_PER_MS;
    const note = recording.detail(row)?.['note'] as Note | undefined;
    if (kind !== 'note') milestones.ended(node, { kind, status: recording.rows.a[row] as number }, row + 1, atMs);
    else if (note === undefined) continue;
    else if (kinds.get(node) === 'sentinel') milestones.sentinelNote(node, note, row + 1, atMs);
    else if (note.kind === 'role' || note.kind === 'history') milestones.dataNote(node, note, row + 1, atMs);
  }
  return { ...played, report: withExplanation(scenario, { milestones, chronicle: decisionsOf(recording) }, report) };
};

/** Moves what a part's runs have shown, apart from the verdict of each fault, to the test's own worker. */
import type { EntryStates } from '../../sweep/acceptedFailures.ts';
import { NO_GAPS } from '../database/sqlGaps.ts';
import { REASONS_MAX, type Sweeps } from '../repeat/runSweep.ts';
import type { RunTally } from '../repeat/runTally.ts';

export interface Notes
  extends
    Pick<Sweeps, 'remarks' | 'endings' | 'reasons' | 'voids' | 'isUndisturbed'>,
    Pick<RunTally, 'sometimes' | 'sqlGaps'> {
  readonly entries: EntryStates;
  readonly rejected: number;
}

/** Returns the notes, and resets the counts among them, so that none is merged twice. */
export const takeNotes = (sweeps: Sweeps, tally: RunTally): Notes => {
  const [{ remarks, endings, reasons, voids, isUndisturbed, totals }, { sometimes, sqlGaps }] = [sweeps, tally];
  const counts = { voids: new Map(voids), rejected: totals.rejected, sqlGaps };
  voids.clear();
  totals.rejected = 0;
  tally.sqlGaps = NO_GAPS;
  return { ...counts, remarks, endings, reasons, isUndisturbed, sometimes, entries: sweeps.accepted.states };
};

export const mergeNotes = (notes: Notes, sweeps: Sweeps, tally: RunTally): void => {
  tally.merge(notes.sometimes, notes.sqlGaps);
  sweeps.accepted.merge(notes.entries);
  sweeps.totals.rejected += notes.rejected;
  sweeps.isUndisturbed &&= notes.isUndisturbed;
  for (const [text, remark] of notes.remarks) sweeps.remarks.set(text, remark);
  for (const line of notes.endings) sweeps.endings.add(line);
  for (const reason of notes.reasons) if (sweeps.reasons.size < REASONS_MAX) sweeps.reasons.add(reason);
  for (const [key, one] of notes.voids)
    sweeps.voids.set(key, { ...one, count: one.count + (sweeps.voids.get(key)?.count ?? 0) });
};

/** Counts the full syncs and the accepted and refused partial resyncs of a run, from instrumentation events. */
import type { Note } from '../../../engine/index.ts';
import type { SyncsReport } from '../../model/report.ts';

export class SyncCounts {
  /** When the last full sync began; -1 if none has. */
  lastFullAtMs = -1;
  private full = 0;
  private partialOk = 0;
  private partialRefused = 0;

  note(note: Note, nowMs: number): void {
    if (note.kind !== 'replica') return;
    if (note.event === 'full-sync') {
      this.full++;
      this.lastFullAtMs = nowMs;
    } else if (note.event === 'partial-sync') this.partialOk++;
    else if (note.event === 'partial-refused') this.partialRefused++;
  }

  report(): SyncsReport {
    return { full: this.full, partialOk: this.partialOk, partialRefused: this.partialRefused };
  }
}

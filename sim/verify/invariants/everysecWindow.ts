/**
 * Invariant: with `appendfsync everysec`, a power loss loses only writes acknowledged within a window before it.
 *
 * The window is two seconds plus four times the disk's slowest fsync. Two seconds are needed because an fsync starts
 * only at the first timer tick of a new second (there are ten ticks a second), and may have to wait for a running
 * fsync. The four fsyncs are the one that is already running, the one for the write, and two that block the process
 * when an AOF rewrite begins and writes its manifest.
 *
 * Not checked: paused or slowed nodes, machines whose clock was changed, and disks that ignore fsync. Nor is a node
 * checked while its AOF writes fail, because Redis then does not fsync its earlier writes either.
 */
import type { Bytes, CauseId, Note } from '../../../engine/index.ts';
import type { History, Operation } from '../../world/client/history.ts';
import type { ProcessEnd } from '../../world/machine/simProcess.ts';
import { phrase } from '../../base/text/phrase.ts';
import { type Check, type CheckResult, Violations } from '../check.ts';
import type { HistoryTree } from '../views/historyTree.ts';
import type { Ledger, WriteRecord } from '../ledger/ledger.ts';
import type { NodeView } from '../views/nodeView.ts';
import { observe, observeWrite } from '../evidence/observations.ts';

const EVERYSEC_WINDOW_MICROS = 2_000_000;
const SYNCS_IN_WINDOW = 4;

interface Waiting {
  /** The acknowledged writes that may not be on disk yet, oldest first. */
  writes: { readonly write: WriteRecord; readonly at: number }[];
  syncedId: Bytes | null;
  syncedOffset: number;
}

export class EverysecWindow implements Check {
  readonly name = 'everysec-window';
  readonly isSafety = true;
  readonly hears: readonly Note['kind'][] = ['logged'];
  private readonly ledger: Ledger;
  private readonly tree: HistoryTree;
  private readonly now: () => number;
  private readonly waiting: Map<NodeView, Waiting> = new Map();
  private readonly violations: Violations = new Violations();
  private compared = 0;

  constructor(history: History, ledger: Ledger, tree: HistoryTree, now: () => number) {
    this.ledger = ledger;
    this.tree = tree;
    this.now = now;
    history.onCompleted((operation) => this.acknowledged(operation));
  }

  note(view: NodeView, note: Note, _cause: CauseId): void {
    if (note.kind !== 'logged') return;
    if (note.state === 'stopped' || note.state === 'failed' || note.policy !== 'everysec' || note.isSuspended) {
      this.waiting.delete(view);
      return;
    }
    const waiting = this.waiting.get(view);
    if (note.state !== 'synced') {
      if (waiting === undefined) this.waiting.set(view, { writes: [], syncedId: null, syncedOffset: 0 });
      return;
    }
    if (waiting === undefined) return;
    waiting.syncedId = note.id;
    waiting.syncedOffset = note.offset;
    waiting.writes = waiting.writes.filter(({ write }) => !this.isSynced(waiting, write));
  }

  ended(view: NodeView, end: ProcessEnd): void {
    const waiting = this.waiting.get(view);
    this.waiting.delete(view);
    const { machine, wasHindered } = view.process;
    if (
      waiting === undefined ||
      end.kind !== 'power' ||
      wasHindered ||
      machine.clockWasWrong ||
      machine.disk.trouble.lied ||
      machine.disk.trouble.failedSync
    )
      return;
    this.compared++;
    const window = EVERYSEC_WINDOW_MICROS + SYNCS_IN_WINDOW * machine.disk.slowestSyncMicros();
    const oldest = waiting.writes[0];
    if (oldest === undefined || this.now() - oldest.at <= window) return;
    const ageMs = Math.floor((this.now() - oldest.at) / 1000);
    this.violations.add(
      phrase('disk.windowExceeded', {
        node: view.name,
        ageMs,
        place: `${oldest.write.id.slice(0, 8)}:${oldest.write.offset}`,
        windowMs: Math.floor(window / 1000),
      }),
      oldest.write.executedIn,
      [...observeWrite(oldest.write), observe(view, phrase('seen.powerLost', { node: view.name }))],
    );
  }

  finish(): CheckResult {
    return this.violations.result(this.compared, phrase('compared.powerLosses'));
  }

  private acknowledged(operation: Operation): void {
    const write = operation.outcome === 'ok' ? this.ledger.write(operation) : undefined;
    const waiting = write === undefined ? undefined : this.waiting.get(write.executedBy);
    if (write === undefined || waiting === undefined || this.isSynced(waiting, write)) return;
    waiting.writes.push({ write, at: this.now() });
  }

  private isSynced(waiting: Waiting, write: WriteRecord): boolean {
    return (
      waiting.syncedId !== null && this.tree.contains(waiting.syncedId, waiting.syncedOffset, write.id, write.offset)
    );
  }
}

/**
 * Invariant: however a process ended, its next start loads one of the node's own earlier states, with the data that the
 * node had then. Data is compared only for AOFs, since a primary drops expired keys when it loads a snapshot. A
 * snapshot received in a full sync counts as one of the node's own states. So do the files that a pod inherits from the
 * pod that it replaces in a rolling update. Disks that corrupt files or ignore fsync are not checked.
 */
import type { Bytes, CauseId, HistoryNote, Note } from '../../../engine/index.ts';
import { bytes } from '../../../engine/index.ts';
import { type Phrase, phrase } from '../../base/text/phrase.ts';
import { type Check, type CheckResult, Violations } from '../check.ts';
import type { EqualOffsetEqualData } from './equalOffsetEqualData.ts';
import type { DefectTracker } from '../excuses/defects.ts';
import type { HistoryTree } from '../views/historyTree.ts';
import type { NodeView } from '../views/nodeView.ts';
import { observe, observeStart, positionPhrase } from '../evidence/observations.ts';

interface ReachedPosition {
  readonly id: Bytes;
  readonly offset: number;
}

interface NodePositions {
  /** The positions at which the node entered and left each replication history. */
  readonly places: ReachedPosition[];
  /** Whether the file that the node wrote last is an AOF rather than a snapshot. */
  hasAof: boolean;
}

export class LoadsOwnPrefix implements Check {
  readonly name = 'loads-own-prefix';
  readonly isSafety = true;
  readonly hears: readonly Note['kind'][] = ['sync', 'history', 'logged', 'saved'];
  private readonly tree: HistoryTree;
  private readonly data: EqualOffsetEqualData;
  private readonly defects: DefectTracker;
  private readonly histories: Map<NodeView, NodePositions> = new Map();
  private readonly violations: Violations = new Violations();
  private compared = 0;
  /** Describes the first load of corrupt data, after which the node's ID and offset no longer identify its data. */
  damagedLoad: Phrase | null = null;

  constructor(tree: HistoryTree, data: EqualOffsetEqualData, defects: DefectTracker) {
    this.defects = defects;
    this.tree = tree;
    this.data = data;
  }

  note(view: NodeView, note: Note, cause: CauseId): void {
    const history = this.history(view);
    if (note.kind === 'sync' && note.state === 'transfer') {
      const place = /^([0-9a-f]{40}):([0-9]+)$/.exec(note.detail);
      if (place !== null) history.places.push({ id: bytes(place[1] as string), offset: Number(place[2]) });
    } else if (note.kind === 'history') {
      if (view.formerId !== null) history.places.push({ id: view.formerId, offset: view.formerOffset });
      if (note.reason === 'load') this.loaded(view, history, note, cause);
      history.places.push({ id: note.id, offset: note.offset });
    } else if (note.kind === 'logged') history.hasAof = true;
    else if (note.kind === 'saved') history.hasAof = false;
  }

  finish(): CheckResult {
    return this.violations.result(this.compared, phrase('compared.loads'));
  }

  private loaded(view: NodeView, history: NodePositions, note: HistoryNote, cause: CauseId): void {
    const { parent, parentOffset } = note;
    if (parent === null) return;
    const [former] = [...this.histories].filter(([one]) => one.process === view.process.predecessor);
    if (former !== undefined) {
      const [{ id, offset, formerId, formerOffset }, { places }] = former;
      history.places.push(...places);
      if (id !== null) history.places.push({ id, offset });
      if (formerId !== null) history.places.push({ id: formerId, offset: formerOffset });
    }
    const where = { node: view.name, place: `${parent.slice(0, 8)}:${parentOffset}` };
    if (view.process.machine.disk.isDamaged || (former !== undefined && former[0].process.machine.disk.isDamaged)) {
      if (
        view.process.hasRunBinary ||
        this.data.differs(parent, parentOffset, note.digestLo, note.digestHi) !== false
      ) {
        this.damagedLoad ??= phrase('disk.damagedLoad', where);
      }
      return;
    }
    this.compared++;
    if (!history.places.some((place) => this.tree.contains(place.id, place.offset, parent, parentOffset))) {
      const reached = history.places
        .slice(-1)
        .map(({ id, offset }) =>
          observe(view, phrase('seen.reached', { node: view.name, place: positionPhrase(id, offset) })),
        );
      this.violations.add(phrase('disk.neverThere', where), cause, [...reached, observeStart(view, note, cause)]);
      return;
    }
    if (
      history.hasAof &&
      view.process.startsWithAof !== false &&
      !view.lacksSomething &&
      view.resets.size === 0 &&
      this.data.differs(parent, parentOffset, note.digestLo, note.digestHi) === true
    ) {
      // Known defect: if the AOF was truncated inside a MULTI, a later EXEC also applies that partial transaction.
      const isInTransaction = view.process.transactionOpenSince !== null;
      if (isInTransaction && this.defects.excuses('openTransaction', view.process)) return;
      this.violations.add(phrase('disk.otherData', where), cause, [
        observeStart(view, note, cause),
        ...this.data.observeDifference(view, note, { id: parent, offset: parentOffset }, cause),
      ]);
    }
  }

  private history(view: NodeView): NodePositions {
    let history = this.histories.get(view);
    if (history === undefined) {
      history = { places: [], hasAof: false };
      this.histories.set(view, history);
    }
    return history;
  }
}

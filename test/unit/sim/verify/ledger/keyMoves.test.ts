/** Tests keys that migrate between shards: which of their writes each node has, and why a migrated write was lost. */
import { describe, expect, test } from 'vitest';
import {
  type Bytes,
  type MovedNote,
  type WriteNote,
  bytes,
  causeId,
  micros,
  replOffset,
} from '../../../../../engine/index.ts';
import type { FinalState } from '../../../../../sim/verify/check.ts';
import { DefectTracker } from '../../../../../sim/verify/excuses/defects.ts';
import { HistoryTree } from '../../../../../sim/verify/views/historyTree.ts';
import { Ledger } from '../../../../../sim/verify/ledger/ledger.ts';
import type { NodeView } from '../../../../../sim/verify/views/nodeView.ts';
import { servedByRanges } from '../../../../../sim/verify/views/serving.ts';
import { History } from '../../../../../sim/world/client/history.ts';
import type { LedgerReport } from '../../../../../sim/model/report.ts';
import type { SimProcess } from '../../../../../sim/world/machine/simProcess.ts';
import { A, B, C, history, stream, view } from '../fixtures.ts';

/** The client connection on which the test's writes arrive. */
const BY_CLIENT = { address: bytes('10.1.0.1'), port: 1, request: 1 };
const KEY: Bytes = bytes('k');
const D: Bytes = bytes('d'.repeat(40));

/**
 * A fixture with two shards: `source` and its replica in history A, `target` and its replica in history B. Events are
 * numbered in call order.
 */
class Story {
  readonly views: Readonly<Record<'source' | 'sourceReplica' | 'target' | 'targetReplica', NodeView>> = {
    source: view('source'),
    sourceReplica: view('sourceReplica'),
    target: view('target'),
    targetReplica: view('targetReplica'),
  };
  private readonly tree = new HistoryTree();
  private readonly clients = new History();
  private readonly ledger = new Ledger(this.clients, this.tree, Object.values(this.views), new DefectTracker(true));
  private event = 0;
  private written = 0;

  constructor() {
    for (const [name, id] of [
      ['source', A],
      ['target', B],
    ] as const) {
      this.note(name, history('start', id, 0));
      this.views[name].role = 'primary';
      this.note(`${name}Replica`, history('full-sync', id, 0));
      this.views[`${name}Replica`].role = 'replica';
      this.views[`${name}Replica`].sync = 'connected';
    }
  }

  note(name: keyof Story['views'], note: Parameters<Ledger['note']>[1]): void {
    this.event++;
    this.views[name].note(note);
    if (note.kind === 'history') this.tree.add(note);
    this.ledger.note(this.views[name], note, causeId(this.event), micros(this.event * 1000));
  }

  /** Advances the named nodes to the given replication ID and offset. */
  at(id: Bytes, offset: number, ...names: readonly (keyof Story['views'])[]): void {
    for (const name of names) this.note(name, stream(this.views[name].role ?? 'primary', id, offset, ''));
  }

  /** Records an acknowledged SADD of `KEY` on the node. Its replica also gets the write if `isReplicated` is true. */
  write(name: 'source' | 'target', id: Bytes, offset: number, isReplicated = true): void {
    const token = bytes(`C1:${this.written++}`);
    const operation = this.clients.invoke('C1', 'setAdd', KEY, token, micros(this.event * 1000), causeId(0));
    this.at(id, offset, name);
    const note: WriteNote = {
      kind: 'write',
      id,
      offset: replOffset(offset),
      database: 0,
      ...BY_CLIENT,
      argv: [bytes('SADD'), KEY, token],
    };
    this.note(name, note);
    if (isReplicated) this.at(id, offset, `${name}Replica`);
    this.clients.complete(operation, 'ok', micros(this.event * 1000), causeId(this.event));
  }

  sent(name: keyof Story['views'], id: Bytes, offset: number, checksum = 'checksum'): void {
    this.moved(name, 'sent', id, offset, checksum);
  }

  deleted(name: keyof Story['views'], id: Bytes, offset: number): void {
    this.at(id, offset, name);
    this.moved(name, 'deleted', id, offset);
  }

  dropped(name: keyof Story['views'], id: Bytes, offset: number): void {
    this.at(id, offset, name);
    this.moved(name, 'dropped', id, offset);
  }

  private moved(
    name: keyof Story['views'],
    stage: MovedNote['stage'],
    id: Bytes,
    offset: number,
    checksum = 'checksum',
  ): void {
    this.note(name, {
      kind: 'moved',
      stage,
      id,
      offset: replOffset(offset),
      keys: [KEY],
      checksums: stage === 'sent' ? [bytes(checksum)] : [],
      target: bytes('target:6379'),
    });
  }

  restored(
    name: keyof Story['views'],
    id: Bytes,
    offset: number,
    checksum = 'checksum',
    ...options: readonly string[]
  ): void {
    this.at(id, offset, name);
    this.note(name, {
      kind: 'write',
      id,
      offset: replOffset(offset),
      database: 0,
      ...BY_CLIENT,
      argv: ['RESTORE-ASKING', 'k', '0', `value and ${checksum}`, ...options].map(bytes),
    });
  }

  /** Records a complete, successful migration of `KEY`, replicated in both shards. */
  move(): void {
    this.sent('source', A, 100);
    this.restored('target', B, 50);
    this.deleted('source', A, 120);
    this.at(A, 120, 'sourceReplica');
    this.at(B, 50, 'targetReplica');
  }

  ends(name: keyof Story['views']): void {
    this.event++;
    const node = this.views[name];
    (node.process as { state: SimProcess['state'] }).state = 'dead';
    this.ledger.positions.ended(node, 'power', causeId(this.event), micros(this.event * 1000));
    node.ended();
  }

  promoted(name: keyof Story['views'], id: Bytes, offset: number, parent: Bytes): void {
    this.note(name, history('promotion', id, offset, parent));
    this.views[name].role = 'primary';
  }

  /** Returns the ledger's report for the case that the node `serving` serves the key at the end. */
  report(serving: keyof Story['views']): LedgerReport {
    const state: FinalState = {
      tree: this.tree,
      views: Object.values(this.views),
      serving: servedByRanges(new Map([[KEY, this.views[serving]]]), () => null),
      now: micros(1_000_000),
      sentinels: [],
      clusterNodes: [{}] as unknown as FinalState['clusterNodes'],
      settledFrom: micros(0),
    };
    return this.ledger.report(state, []);
  }

  /** Returns the values that survive in `KEY` on the node `serving`, in write order. */
  surviving(serving: keyof Story['views']): readonly string[] {
    const serves = servedByRanges(new Map([[KEY, this.views[serving]]]), () => null);
    return this.ledger.surviving({ serving: serves } as FinalState).map(({ operation }) => operation.token);
  }
}

/** Returns a fixture with one write on the source. */
const written = (): Story => {
  const story = new Story();
  story.write('source', A, 100);
  return story;
};

describe('writes that survive a migration', () => {
  test('the writes of a migrated key survive on the target, and no longer on the source', () => {
    const story = written();
    story.move();
    story.write('target', B, 80);
    expect([story.surviving('target'), story.surviving('source')]).toEqual([['C1:0', 'C1:1'], []]);
    expect(story.report('target')).toMatchObject({ survived: 2, lost: 0 });
  });

  test('a write to the source after a migration stays on the source', () => {
    const story = written();
    story.move();
    story.write('source', A, 150);
    expect([story.surviving('target'), story.surviving('source')]).toEqual([['C1:0'], ['C1:1']]);
  });

  test('a key that is migrated away and back keeps all its writes in order', () => {
    const story = written();
    story.move();
    story.write('target', B, 80);
    story.sent('target', B, 80, 'returned');
    story.restored('source', A, 200, 'returned');
    story.deleted('target', B, 90);
    story.write('source', A, 230);
    expect([story.surviving('source'), story.surviving('target')]).toEqual([['C1:0', 'C1:1', 'C1:2'], []]);
  });

  test('an aborted migration leaves the key on both nodes', () => {
    const story = written();
    story.sent('source', A, 100);
    story.restored('target', B, 50);
    expect([story.surviving('source'), story.surviving('target')]).toEqual([['C1:0'], ['C1:0']]);
  });

  test('when MIGRATE is retried, each RESTORE writes the value that was read by its own attempt', () => {
    const story = written();
    story.sent('source', A, 100, 'earlier.');
    story.restored('target', B, 50, 'earlier.');
    story.write('source', A, 130);
    story.sent('source', A, 130, 'laterone');
    story.restored('target', B, 70, 'laterone', 'REPLACE');
    story.deleted('source', A, 140);
    expect(story.surviving('target')).toEqual(['C1:0', 'C1:1']);
    // A delayed RESTORE from the first attempt overwrites the key with the older value.
    story.restored('target', B, 90, 'earlier.', 'REPLACE');
    expect(story.surviving('target')).toEqual(['C1:0']);
  });

  test("the target's replica gets the migrated writes, and keeps them when it is promoted", () => {
    const story = written();
    story.move();
    expect(story.surviving('targetReplica')).toEqual(['C1:0']);
    story.promoted('targetReplica', C, 50, B);
    expect(story.surviving('targetReplica')).toEqual(['C1:0']);
    expect(story.report('targetReplica').lost).toBe(0);
  });

  test('a replica of the source still has a migrated key if it never received the deletion', () => {
    const story = written();
    story.sent('source', A, 100);
    story.restored('target', B, 50);
    story.deleted('source', A, 120);
    story.ends('source');
    story.promoted('sourceReplica', C, 100, A);
    expect(story.surviving('sourceReplica')).toEqual(['C1:0']);
  });
});

describe('causes of loss in a migration', () => {
  const causes = (report: LedgerReport): readonly (readonly [string, boolean])[] =>
    report.lostWrites.map(({ cause, permitted }) => [cause, permitted] as const);

  test('a migrated write may be lost if the target dies before replicating it', () => {
    const story = written();
    story.sent('source', A, 100);
    story.restored('target', B, 50);
    story.deleted('source', A, 120);
    story.at(A, 120, 'sourceReplica');
    story.ends('target');
    story.promoted('targetReplica', D, 0, B);
    expect(causes(story.report('targetReplica'))).toEqual([
      ['migrated, then not yet replicated when its primary went down and was replaced', true],
    ]);
  });

  test('deleting a migrating key that no node has restored is a bug', () => {
    const story = written();
    story.sent('source', A, 100);
    story.deleted('source', A, 120);
    story.at(A, 120, 'sourceReplica');
    expect(causes(story.report('target'))).toEqual([['lost from a node without explanation', false]]);
  });

  test('a migrated key that vanishes from its target without an event is a bug', () => {
    const story = written();
    story.move();
    // The target starts a new history that does not descend from its previous data.
    story.note('target', history('start', C, 0));
    expect(causes(story.report('target')).map(([, permitted]) => permitted)).toEqual([false]);
  });

  test('the death of the source after a completed migration does not explain a loss on the target', () => {
    const story = written();
    story.move();
    story.ends('source');
    story.ends('sourceReplica');
    story.note('target', history('start', C, 0));
    story.note('targetReplica', history('start', D, 0));
    expect(story.report('target').bugs).toBe(1);
  });

  test('a failover of the source during a slot move strands migrated writes on the importing node', () => {
    const story = written();
    story.move();
    story.write('target', B, 80);
    story.ends('source');
    story.promoted('sourceReplica', C, 120, A);
    expect(causes(story.report('sourceReplica'))).toEqual([
      ['migrated, then held by a node that is importing the slot but does not own it', true],
      ['held by a node that is importing the slot but does not own it', true],
    ]);
  });

  test('MIGRATE may overwrite a write on the target only with REPLACE, otherwise the loss is a bug', () => {
    for (const [options, expected] of [
      [['REPLACE'], true],
      [[], false],
    ] as const) {
      const story = written();
      story.sent('source', A, 100);
      story.write('target', B, 40);
      story.restored('target', B, 60, 'checksum', ...options);
      story.at(B, 60, 'targetReplica');
      story.deleted('source', A, 120);
      expect(causes(story.report('target')).map(([, permitted]) => permitted)).toEqual([expected]);
    }
  });

  test('a write may be lost when its node deletes the keys of a slot that has a newer owner', () => {
    const story = written();
    story.dropped('source', A, 120);
    story.at(A, 120, 'sourceReplica');
    expect(causes(story.report('target'))).toEqual([
      ['deleted when its node learned that the slot has a newer owner', true],
    ]);
  });

  test('a write made just before its node deletes the keys of a lost slot counts as an expected loss', () => {
    const story = written();
    story.dropped('source', A, 100);
    expect(causes(story.report('target'))).toEqual([
      ['deleted when its node learned that the slot has a newer owner', true],
    ]);
  });
});

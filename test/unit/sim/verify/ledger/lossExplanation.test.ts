/** Tests the explanations of lost writes: each rule that permits a loss, and losses that no rule permits. */
import { describe, expect, test } from 'vitest';
import { type Bytes, causeId, micros, replOffset, bytes } from '../../../../../engine/index.ts';
import type { FinalState } from '../../../../../sim/verify/check.ts';
import { DefectTracker } from '../../../../../sim/verify/excuses/defects.ts';
import { HistoryTree } from '../../../../../sim/verify/views/historyTree.ts';
import { Evictions } from '../../../../../sim/verify/ledger/evictions.ts';
import { KeyMoves } from '../../../../../sim/verify/ledger/keyMoves.ts';
import type { WriteRecord } from '../../../../../sim/verify/ledger/ledger.ts';
import { Loss } from '../../../../../sim/verify/ledger/loss.ts';
import { explainLoss, reportLoss } from '../../../../../sim/verify/ledger/lossExplanation.ts';
import type { NodeView } from '../../../../../sim/verify/views/nodeView.ts';
import { SentinelView } from '../../../../../sim/verify/views/sentinelView.ts';
import { PositionLog } from '../../../../../sim/verify/ledger/positionLog.ts';
import { servedByOne } from '../../../../../sim/verify/views/serving.ts';
import type { SimProcess } from '../../../../../sim/world/machine/simProcess.ts';
import { A, B, C, history, stream, view } from '../fixtures.ts';

/**
 * A fixture with a primary (history A) and two replicas, whose offsets the test sets. Events are numbered in call
 * order.
 */
class Story {
  readonly tree = new HistoryTree();
  readonly log = new PositionLog();
  readonly evictions = new Evictions(this.tree);
  readonly views: Readonly<Record<'primary' | 'first' | 'second', NodeView>> = {
    primary: view('primary'),
    first: view('first'),
    second: view('second'),
  };
  sentinels: readonly SentinelView[] = [];
  /** The event in which the write was executed. */
  executedIn = 1;
  private event = 0;

  constructor() {
    this.note('primary', history('start', A, 0));
  }

  note(name: keyof Story['views'], note: Parameters<PositionLog['note']>[1]): void {
    this.event++;
    const node = this.views[name];
    node.note(note);
    if (note.kind === 'history') this.tree.add(note);
    this.log.note(node, note, causeId(this.event), micros(this.event * 1000));
  }

  at(name: keyof Story['views'], role: 'primary' | 'replica', id: Bytes, offset: number): void {
    this.note(name, stream(role, id, offset, ''));
  }

  ends(name: keyof Story['views'], how: 'kill' | 'power' | 'exit' = 'power'): void {
    this.event++;
    const node = this.views[name];
    (node.process as { state: SimProcess['state'] }).state = 'dead';
    this.log.ended(node, how, causeId(this.event), micros(this.event * 1000));
    node.ended();
  }

  starts(name: keyof Story['views'], note: Parameters<PositionLog['note']>[1]): void {
    (this.views[name].process as { state: SimProcess['state'] }).state = 'running';
    this.note(name, note);
  }

  /** Explains the loss of the write that ends at A:100. `holders` had the write when it was acknowledged. */
  explain(serving: keyof Story['views'], ...holders: readonly (keyof Story['views'])[]): ReturnType<typeof reportLoss> {
    const { tree, evictions } = this;
    const state: FinalState = {
      tree: this.tree,
      views: Object.values(this.views),
      serving: servedByOne(this.views[serving]),
      now: micros(1_000_000),
      sentinels: this.sentinels,
      clusterNodes: [],
      settledFrom: micros(0),
    };
    const write = {
      operation: { key: bytes('k') },
      id: A,
      offset: 100,
      executedBy: this.views.primary,
      executedIn: causeId(this.executedIn),
      executedAt: micros(this.executedIn * 1000),
      holders: holders.map((name) => this.views[name]),
    } as unknown as WriteRecord;
    return reportLoss(
      explainLoss(
        new Loss(
          write,
          {
            positions: this.log,
            tree,
            moves: new KeyMoves(tree, evictions),
            evictions,
            defects: new DefectTracker(true),
          },
          state,
        ),
      ),
    );
  }
}

/**
 * Returns a fixture after one write. The first replica has the write if `replicated` is true, and the second never has.
 */
const written = (replicated: boolean): Story => {
  const story = new Story();
  story.at('primary', 'primary', A, 100);
  story.at('first', 'replica', A, replicated ? 100 : 50);
  story.at('second', 'replica', A, 50);
  return story;
};

describe('permitted losses', () => {
  test('a loss is permitted if the primary died before replicating the write', () => {
    const story = written(false);
    story.ends('primary');
    story.note('first', history('promotion', B, 50, A));
    const { permitted, cause, chain } = story.explain('first', 'primary');
    expect({ permitted, cause }).toEqual({ permitted: true, cause: 'not yet replicated when its primary went down' });
    expect(chain.map(({ node, what, rule }) => [node, what, rule])).toEqual([
      ['primary', 'its machine lost power', 'without an AOF, whatever is in no snapshot is lost with the process'],
      [
        'first',
        'promoted at offset 50; the write ends at 100',
        'replication is asynchronous, so a replica is promoted with whatever it has received',
      ],
    ]);
  });

  test('a loss is permitted if the write is only in the snapshot of a server that stays down', () => {
    const story = written(false);
    story.note('primary', { kind: 'saved', id: A, offset: replOffset(100) });
    story.ends('primary', 'kill');
    story.note('first', history('promotion', B, 50, A));
    const { permitted, chain } = story.explain('first', 'primary');
    expect(permitted).toBe(true);
    expect(chain[0]).toMatchObject({
      what: 'it was killed; its snapshot contained the write',
      rule: 'the write is on the disk of a server that stays down',
    });
  });

  test('losing a write is expected if the only snapshot that contained it was overwritten', () => {
    const story = written(true);
    story.note('first', { kind: 'saved', id: A, offset: replOffset(100) });
    story.note('first', { kind: 'saved', id: A, offset: replOffset(60) });
    story.ends('first');
    story.starts('first', history('load', C, 60, A, 60));
    story.ends('primary');
    expect(story.explain('second', 'primary', 'first')).toMatchObject({ permitted: true });
  });

  test('a loss is permitted if an isolated primary accepted the write and discarded it in a full sync', () => {
    const story = written(false);
    story.note('first', history('promotion', B, 50, A));
    story.note('primary', history('full-sync', B, 70, A));
    expect(story.explain('first', 'primary')).toMatchObject({
      permitted: true,
      cause: 'accepted by a primary that later became a replica, and discarded in its full sync',
    });
  });

  test('a replicated write may be lost when replicas resync from a primary that restarted empty', () => {
    const story = written(true);
    story.ends('primary', 'kill');
    story.starts('primary', history('start', C, 0));
    story.note('first', history('full-sync', C, 0, A));
    expect(story.explain('primary', 'primary', 'first')).toMatchObject({
      permitted: true,
      cause: 'replicated, then discarded: the replicas resynced from a primary that did not have it',
    });
  });

  test('a write replicated after its acknowledgement may also be lost to a primary that restarts empty', () => {
    const story = written(false);
    story.at('first', 'replica', A, 100);
    story.ends('primary', 'kill');
    story.starts('primary', history('start', C, 0));
    story.note('first', history('full-sync', C, 0, A));
    expect(story.explain('primary', 'primary')).toMatchObject({
      permitted: true,
      cause: 'replicated, then discarded: the replicas resynced from a primary that did not have it',
    });
  });

  test('a loss is permitted if the write is stranded on a primary that clients no longer use', () => {
    const story = written(false);
    story.note('primary', { kind: 'role', role: 'primary', primary: null, because: [] });
    story.note('first', history('promotion', B, 50, A));
    const { permitted, cause, chain } = story.explain('first', 'primary');
    expect({ permitted, cause }).toEqual({
      permitted: true,
      cause: 'stranded on a node other than the current primary',
    });
    expect(chain[0]).toMatchObject({ event: 0, rule: 'clients are sent to another primary, which lacks the data' });
  });

  test('a loss is permitted if the write is only on a disconnected replica that was not promoted', () => {
    const story = written(true);
    story.ends('primary');
    story.note('second', history('promotion', B, 50, A));
    story.note('first', { kind: 'role', role: 'replica', primary: null, because: [] });
    story.note('first', { kind: 'sync', state: 'connect', detail: '', because: [] });
    expect(story.explain('second', 'primary', 'first')).toMatchObject({
      permitted: true,
      cause: 'held by replicas that were not promoted',
    });
  });
});

describe('losses that are bugs', () => {
  test('a write that vanishes from a replica without an event is a bug', () => {
    const story = written(true);
    story.ends('primary');
    story.at('first', 'replica', A, 60);
    story.note('first', history('promotion', B, 60, A));
    const { permitted, cause, chain } = story.explain('first', 'primary', 'first');
    expect({ permitted, cause }).toEqual({ permitted: false, cause: 'lost from a node without explanation' });
    expect(chain[1]).toMatchObject({ node: 'first', event: 0, rule: null });
  });

  test('a write that is lost in a partial resync is a bug', () => {
    const story = written(false);
    story.note('first', history('promotion', B, 50, A));
    story.note('primary', history('partial-sync', B, 100, A));
    const { permitted, chain } = story.explain('first', 'primary');
    expect(permitted).toBe(false);
    expect(chain[0]).toMatchObject({ what: 'its data was replaced (partial-sync)', rule: null });
  });

  test("a write that was in a node's snapshot but is missing after its restart is a bug", () => {
    const story = written(false);
    story.note('primary', { kind: 'saved', id: A, offset: replOffset(100) });
    story.ends('primary');
    story.starts('primary', history('start', C, 0));
    expect(story.explain('primary', 'primary')).toMatchObject({ permitted: false });
  });

  test('a write that a connected replica has but its serving primary lacks is a bug', () => {
    const story = written(true);
    story.note('second', history('promotion', B, 50, A));
    story.note('first', { kind: 'role', role: 'replica', primary: null, because: [] });
    story.note('first', { kind: 'sync', state: 'connected', detail: '', because: [] });
    story.views.second.id = A;
    expect(story.explain('second', 'first')).toMatchObject({ permitted: false });
  });

  test('a loss is a bug if even one copy of the write disappeared without explanation', () => {
    const story = written(true);
    story.ends('primary');
    story.note('first', history('partial-sync', B, 100, A));
    expect(story.explain('second', 'primary', 'first')).toMatchObject({ permitted: false });
  });
});

describe('losses in Sentinel failovers', () => {
  /** Returns a fixture in which the first replica is promoted at A:50, before or after the write that ends at A:100. */
  const replaced = (when: 'before' | 'after'): Story => {
    const story = written(false);
    story.sentinels = [new SentinelView({ name: 's1', state: 'running' } as unknown as SimProcess, 26379)];
    story.note('first', history('promotion', B, 50, A));
    if (when === 'before') story.executedIn = 6;
    return story;
  };

  test.each([
    [
      'after',
      'not yet replicated when its primary went down and was replaced',
      'replication is asynchronous, so a replica is promoted with whatever it has received',
    ],
    [
      'before',
      'accepted by a primary that had already been replaced and then went down',
      'a replaced primary keeps accepting writes until a sentinel reaches it and converts it to a replica',
    ],
  ] as const)('a loss is explained if the primary was replaced %s the write and died', (when, cause, rule) => {
    const story = replaced(when);
    story.at('primary', 'primary', A, 101);
    story.ends('primary', 'kill');
    const found = story.explain('first', 'primary');
    expect(found).toMatchObject({ permitted: true, cause });
    expect(found.chain.at(-1)).toMatchObject({ node: 'first', rule });
  });

  test.each([
    ['after', false, 'not yet replicated when its primary was replaced; discarded when the old primary rejoined'],
    [
      'after',
      true,
      'not yet replicated when its primary went down and was replaced; discarded when the old primary rejoined',
    ],
    ['before', false, 'accepted by a primary that had already been replaced, and discarded when it rejoined'],
  ] as const)(
    'a loss is explained if the primary was replaced %s the write and rejoined (it died first: %s)',
    (when, died, cause) => {
      const story = replaced(when);
      story.at('primary', 'primary', A, 101);
      if (died) {
        story.note('primary', { kind: 'saved', id: A, offset: replOffset(101) });
        story.ends('primary', 'kill');
        story.starts('primary', history('load', C, 101, A, 101));
      }
      story.note('primary', history('full-sync', B, 70, A));
      expect(story.explain('first', 'primary')).toMatchObject({ permitted: true, cause });
    },
  );

  test('a write that vanishes without explanation is a bug even after a Sentinel failover', () => {
    const story = replaced('after');
    story.note('primary', history('partial-sync', B, 70, A));
    expect(story.explain('first', 'primary')).toMatchObject({ permitted: false });
  });
});

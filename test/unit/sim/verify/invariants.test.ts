/** The online invariants over notes by hand: what they compare, what they call violated, and what they leave alone. */
import { describe, expect, test } from 'vitest';
import { type CauseId, type Note, bytes, causeId, replOffset } from '../../../../engine/index.ts';
import type { Check } from '../../../../sim/verify/check.ts';
import { EqualOffsetEqualData } from '../../../../sim/verify/invariants/equalOffsetEqualData.ts';
import { HistoryPrefix } from '../../../../sim/verify/invariants/historyPrefix.ts';
import { MinReplicasStopWrites } from '../../../../sim/verify/invariants/minReplicasStopWrites.ts';
import { HistoryTree } from '../../../../sim/verify/views/historyTree.ts';
import type { NodeView } from '../../../../sim/verify/views/nodeView.ts';
import { NOBODY_SERVES } from '../../../../sim/verify/views/serving.ts';
import { A, B, history, stream, view } from './fixtures.ts';

const primary = view('primary');
const replica = view('replica');

/** Feeds notes with event numbers 1, 2, 3… and returns the verdict. */
const verdict = (
  check: Check,
  tree: HistoryTree,
  notes: readonly (readonly [NodeView, Note])[],
): ReturnType<Check['finish']> => {
  let event: CauseId = causeId(0);
  for (const node of [primary, replica]) {
    node.ended();
    node.formerId = null;
  }
  for (const [node, note] of notes) {
    event = causeId(event + 1);
    node.note(note);
    if (note.kind === 'history') tree.add(note);
    check.note?.(node, note, event);
  }
  return check.finish({
    tree,
    views: [primary, replica],
    serving: NOBODY_SERVES,
    clusterNodes: [],
    sentinels: [],
    settledFrom: 0 as never,
    now: 0 as never,
  });
};

const prefix = (...notes: readonly (readonly [NodeView, Note])[]): ReturnType<Check['finish']> => {
  const tree = new HistoryTree();
  return verdict(new HistoryPrefix(tree), tree, notes);
};
const data = (...notes: readonly (readonly [NodeView, Note])[]): ReturnType<Check['finish']> =>
  verdict(new EqualOffsetEqualData(), new HistoryTree(), notes);

describe('history-prefix', () => {
  const start = [primary, history('start', A, 0)] as const;

  test('the same bytes, however they are cut', () => {
    expect(
      prefix(
        start,
        [primary, stream('primary', A, 4, 'abcd')],
        [primary, stream('primary', A, 8, 'efgh')],
        [replica, stream('replica', A, 3, 'abc')],
        [replica, stream('replica', A, 8, 'defgh')],
      ),
    ).toMatchObject({ verdict: 'holds' });
  });

  test('nobody applied anything', () => {
    expect(prefix(start, [primary, stream('primary', A, 4, 'abcd')])).toMatchObject({ verdict: 'not exercised' });
  });

  test('other bytes; bytes that were never produced', () => {
    expect(
      prefix(start, [primary, stream('primary', A, 4, 'abcd')], [replica, stream('replica', A, 4, 'abxd')]),
    ).toMatchObject({ verdict: 'violated', event: 3 });
    expect(
      prefix(start, [primary, stream('primary', A, 4, 'abcd')], [replica, stream('replica', A, 6, 'abcdef')]),
    ).toMatchObject({ verdict: 'violated', event: 3 });
    expect(prefix([replica, stream('replica', A, 4, 'abcd')])).toMatchObject({ verdict: 'violated', event: 1 });
  });

  test('under the new ID of a promotion, old and new bytes in one go', () => {
    expect(
      prefix(
        start,
        [primary, stream('primary', A, 4, 'abcd')],
        [primary, history('promotion', B, 4, A)],
        [primary, stream('primary', B, 6, 'ef')],
        [replica, stream('replica', B, 6, 'cdef')],
      ),
    ).toMatchObject({ verdict: 'holds' });
  });

  test('going on from a place that both share; and from beyond the fork', () => {
    const fork = [
      start,
      [primary, stream('primary', A, 8, 'abcdefgh')],
      [primary, history('promotion', B, 4, A)],
    ] as const;
    expect(
      prefix(...fork, [replica, history('full-sync', A, 3)], [replica, history('partial-sync', B, 3, A)]),
    ).toMatchObject({ verdict: 'holds' });
    expect(
      prefix(...fork, [replica, history('full-sync', A, 6)], [replica, history('partial-sync', B, 6, A)]),
    ).toMatchObject({ verdict: 'violated', event: 5 });
  });

  test('of several violations the first is named and the others are counted', () => {
    expect(
      prefix([replica, stream('replica', A, 4, 'abcd')], [replica, stream('replica', A, 8, 'abcd')]).detail,
    ).toMatch(/aaaaaaaa:4, which its primary never produced \(and 1 more\)$/);
  });
});

describe('equal-offset-equal-data', () => {
  test('keys of a slot that a primary has lost are gone there alone, which is no difference to complain of', () => {
    const dropped: Note = {
      kind: 'moved',
      stage: 'dropped',
      id: A,
      offset: replOffset(4),
      keys: [bytes('k')],
      checksums: [],
      target: null,
    };
    const notes = (...between: readonly Note[]): readonly (readonly [NodeView, Note])[] => [
      [primary, history('start', A, 0)],
      [primary, stream('primary', A, 4, 'abcd', 1)],
      [replica, stream('replica', A, 4, 'abcd', 1)],
      ...between.map((note) => [primary, note] as const),
      [primary, stream('primary', A, 8, 'efgh', 2)],
      [replica, stream('replica', A, 8, 'efgh', 3)],
      [replica, history('promotion', B, 8, A, 8, 3)],
    ];
    expect(data(...notes())).toMatchObject({ verdict: 'violated' });
    expect(data(...notes(dropped))).toMatchObject({ verdict: 'holds' });
  });

  const made = [primary, stream('primary', A, 4, 'abcd', 11)] as const;

  test('equal, different, and nothing to compare with', () => {
    expect(data(made, [replica, stream('replica', A, 4, 'abcd', 11)])).toMatchObject({ verdict: 'holds' });
    expect(data(made, [replica, stream('replica', A, 4, 'abcd', 12)])).toMatchObject({ verdict: 'violated', event: 2 });
    expect(data(made, [replica, stream('replica', A, 3, 'abc', 12)])).toMatchObject({ verdict: 'not exercised' });
  });

  test('a full synchronisation is compared', () => {
    expect(data(made, [replica, history('full-sync', A, 4, null, 4, 11)])).toMatchObject({ verdict: 'holds' });
    expect(data(made, [replica, history('full-sync', A, 4, null, 4, 12)])).toMatchObject({ verdict: 'violated' });
  });

  test('a snapshot that goes on under its own ID is compared, and does not become what others are held against', () => {
    expect(data(made, [replica, history('load', A, 4, A, 4, 12)])).toMatchObject({ verdict: 'violated', event: 2 });
    expect(
      data(made, [replica, history('load', A, 4, A, 4, 11)], [replica, stream('replica', A, 4, '', 11)]),
    ).toMatchObject({ verdict: 'holds' });
  });

  test('a promoted node has the data of the place that it left', () => {
    expect(data(made, [replica, history('promotion', B, 4, A, 4, 11)])).toMatchObject({ verdict: 'holds' });
    expect(data(made, [replica, history('promotion', B, 4, A, 4, 12)])).toMatchObject({
      verdict: 'violated',
      event: 2,
    });
  });

  test('a primary’s last word at an offset counts', () => {
    expect(
      data([primary, history('newBacklog', A, 4, null, 4, 10)], made, [replica, stream('replica', A, 4, 'abcd', 11)]),
    ).toMatchObject({ verdict: 'holds' });
  });
});

describe('min-replicas-stop-writes', () => {
  const linked = (event: 'full-sync' | 'dropped', detail = ''): readonly [NodeView, Note] => [
    primary,
    { kind: 'replica', event, replica: bytes('10.0.0.2:6379'), offset: replOffset(0), detail, because: [] },
  ];
  const write: readonly [NodeView, Note] = [
    primary,
    {
      kind: 'write',
      id: A,
      offset: replOffset(9),
      database: 0,
      argv: ['SET', 'k', 'v'].map(bytes),
      address: bytes('10.0.0.9'),
      port: 1,
      request: 1,
    },
  ];
  const judge = (...notes: readonly (readonly [NodeView, Note])[]): string =>
    verdict(new MinReplicasStopWrites(new Map([[primary, 1]])), new HistoryTree(), notes).verdict;

  test('a replica counts from its snapshot on, until it is dropped', () => {
    expect(judge(linked('full-sync'), write)).toBe('holds');
    expect(judge(linked('full-sync'), linked('dropped', 'online'), write)).toBe('violated');
  });

  test.each(['waitStart', 'waitChannel'])('one that is dropped before that was none: %s', (state) => {
    expect(judge(linked('full-sync'), linked('dropped', state), write)).toBe('holds');
  });
});

/**
 * Tests the invariants that are checked during a run, using constructed instrumentation events: what they compare,
 * report and ignore.
 */
import { describe, expect, test } from 'vitest';
import { type CauseId, type Note, bytes, causeId, replOffset } from '../../../../engine/index.ts';
import type { Check } from '../../../../sim/verify/check.ts';
import { EqualOffsetEqualData } from '../../../../sim/verify/invariants/equalOffsetEqualData.ts';
import { HistoryPrefix } from '../../../../sim/verify/invariants/historyPrefix.ts';
import { MinReplicasStopWrites } from '../../../../sim/verify/invariants/minReplicasStopWrites.ts';
import { HistoryTree } from '../../../../sim/verify/views/historyTree.ts';
import type { NodeView } from '../../../../sim/verify/views/nodeView.ts';
import { NO_SERVING_PRIMARY } from '../../../../sim/verify/views/serving.ts';
import { A, B, history, stream, view } from './fixtures.ts';

const primary = view('primary');
const replica = view('replica');

/** Passes the instrumentation events to `check` with the event IDs 1, 2, 3…, and returns its verdict. */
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
    serving: NO_SERVING_PRIMARY,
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

  test("history-prefix holds if a replica applies its primary's bytes, however they are split", () => {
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

  test('history-prefix is not exercised if no replica applied anything', () => {
    expect(prefix(start, [primary, stream('primary', A, 4, 'abcd')])).toMatchObject({ verdict: 'not exercised' });
  });

  test('history-prefix is violated by bytes that differ or that the primary never produced', () => {
    expect(
      prefix(start, [primary, stream('primary', A, 4, 'abcd')], [replica, stream('replica', A, 4, 'abxd')]),
    ).toMatchObject({ verdict: 'violated', event: 3 });
    expect(
      prefix(start, [primary, stream('primary', A, 4, 'abcd')], [replica, stream('replica', A, 6, 'abcdef')]),
    ).toMatchObject({ verdict: 'violated', event: 3 });
    expect(prefix([replica, stream('replica', A, 4, 'abcd')])).toMatchObject({ verdict: 'violated', event: 1 });
  });

  test('history-prefix accepts a chunk that spans the replication ID change of a promotion', () => {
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

  test("a partial resync is a violation if the replica's offset is past the point where the new primary was promoted", () => {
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

  test('history-prefix describes the first violation and counts the rest', () => {
    expect(
      prefix([replica, stream('replica', A, 4, 'abcd')], [replica, stream('replica', A, 8, 'abcd')]).detail,
    ).toMatch(/aaaaaaaa:4, which its primary never produced \(and 1 more\)$/);
  });
});

describe('equal-offset-equal-data', () => {
  test('equal-offset-equal-data ignores differences after a primary drops the keys of a lost slot', () => {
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

  test('equal-offset-equal-data compares digests only at equal offsets, and fails if they differ', () => {
    expect(data(made, [replica, stream('replica', A, 4, 'abcd', 11)])).toMatchObject({ verdict: 'holds' });
    expect(data(made, [replica, stream('replica', A, 4, 'abcd', 12)])).toMatchObject({ verdict: 'violated', event: 2 });
    expect(data(made, [replica, stream('replica', A, 3, 'abc', 12)])).toMatchObject({ verdict: 'not exercised' });
  });

  test("a replica's data after a full sync is compared with the primary's at that offset", () => {
    expect(data(made, [replica, history('full-sync', A, 4, null, 4, 11)])).toMatchObject({ verdict: 'holds' });
    expect(data(made, [replica, history('full-sync', A, 4, null, 4, 12)])).toMatchObject({ verdict: 'violated' });
  });

  test("data that a replica loads from disk must match the primary's data at the same replication ID and offset", () => {
    expect(data(made, [replica, history('load', A, 4, A, 4, 12)])).toMatchObject({ verdict: 'violated', event: 2 });
    expect(
      data(made, [replica, history('load', A, 4, A, 4, 11)], [replica, stream('replica', A, 4, '', 11)]),
    ).toMatchObject({ verdict: 'holds' });
  });

  test("a promoted replica must have the old primary's data at the offset of the promotion", () => {
    expect(data(made, [replica, history('promotion', B, 4, A, 4, 11)])).toMatchObject({ verdict: 'holds' });
    expect(data(made, [replica, history('promotion', B, 4, A, 4, 12)])).toMatchObject({
      verdict: 'violated',
      event: 2,
    });
  });

  test('if a primary reports two data digests at one offset, a replica must match the later digest', () => {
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

  test('a replica counts towards min-replicas-to-write from its full sync until it is dropped', () => {
    expect(judge(linked('full-sync'), write)).toBe('holds');
    expect(judge(linked('full-sync'), linked('dropped', 'online'), write)).toBe('violated');
  });

  test.each(['waitStart', 'waitChannel'])(
    'dropping a replica that is still in the state %s does not reduce the replica count',
    (state) => {
      expect(judge(linked('full-sync'), linked('dropped', state), write)).toBe('holds');
    },
  );
});

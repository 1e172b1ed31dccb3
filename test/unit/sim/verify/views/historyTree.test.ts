/** Tests the tree of replication histories, which determines whether a position includes a given write. */
import { describe, expect, test } from 'vitest';
import { HistoryTree } from '../../../../../sim/verify/views/historyTree.ts';
import { A, B, C, history } from '../fixtures.ts';

describe('HistoryTree', () => {
  test('within one history, a position includes all writes up to its offset', () => {
    const tree = new HistoryTree();
    tree.add(history('start', A, 0));
    expect(tree.contains(A, 100, A, 100)).toBe(true);
    expect(tree.contains(A, 99, A, 100)).toBe(false);
    expect(tree.contains(A, 100, B, 1)).toBe(false);
  });

  test('after a promotion, the new history includes the old one up to the fork, but not vice versa', () => {
    const tree = new HistoryTree();
    tree.add(history('start', A, 0));
    tree.add(history('promotion', B, 100, A));
    expect(tree.contains(B, 150, A, 100)).toBe(true);
    expect(tree.contains(B, 150, A, 101)).toBe(false);
    expect(tree.contains(A, 500, B, 120)).toBe(false);
    expect(tree.contains(B, 110, B, 120)).toBe(false);
  });

  test('after several promotions, each ancestor history is included only up to its fork', () => {
    const tree = new HistoryTree();
    tree.add(history('start', A, 0));
    tree.add(history('promotion', B, 100, A));
    tree.add(history('promotion', C, 200, B));
    expect(tree.contains(C, 300, A, 100)).toBe(true);
    expect(tree.contains(C, 300, A, 101)).toBe(false);
    expect(tree.contains(C, 300, B, 200)).toBe(true);
    expect(tree.contains(C, 300, B, 201)).toBe(false);
    expect(tree.path(C)).toEqual([A, B, C]);
  });

  test('a replica that adopts a new replication ID while lagging has only the writes up to its own offset', () => {
    const tree = new HistoryTree();
    tree.add(history('start', A, 0));
    tree.add(history('promotion', B, 100, A));
    expect(tree.contains(B, 90, A, 90)).toBe(true);
    expect(tree.contains(B, 90, A, 95)).toBe(false);
    expect(tree.contains(B, 90, A, 100)).toBe(false);
  });

  test('a replication history that restarts at offset 0 still includes the writes of its parent history', () => {
    const tree = new HistoryTree();
    tree.add(history('start', A, 0));
    tree.add(history('newBacklog', B, 0, A, 500));
    expect(tree.contains(B, 0, A, 500)).toBe(true);
    expect(tree.contains(B, 10, A, 501)).toBe(false);
    expect(tree.contains(B, 10, B, 10)).toBe(true);
  });

  test('a full sync or partial resync creates no new history', () => {
    const tree = new HistoryTree();
    tree.add(history('full-sync', A, 100, B));
    tree.add(history('partial-sync', A, 100, B));
    expect(tree.branch(A)).toBeUndefined();
  });

  test('a replication ID loaded from disk is not its own parent, and later events do not redefine it', () => {
    const tree = new HistoryTree();
    tree.add(history('load', A, 100, A));
    expect(tree.branch(A)).toEqual({ parent: null, parentOffset: 100, start: 100 });
    tree.add(history('start', A, 0));
    expect(tree.branch(A)?.start).toBe(100);
    expect(tree.path(A)).toEqual([A]);
  });

  test('HistoryTree.parts lists the offset ranges after a position, one for each history', () => {
    const tree = new HistoryTree();
    tree.add(history('start', A, 0));
    tree.add(history('promotion', B, 100, A));
    expect(tree.parts(B, 150, { id: A, offset: 40 })).toEqual([
      { id: B, after: 100, upTo: 150 },
      { id: A, after: 40, upTo: 100 },
    ]);
    expect(tree.parts(B, 150, { id: B, offset: 120 })).toEqual([{ id: B, after: 120, upTo: 150 }]);
    expect(tree.parts(B, 150, { id: A, offset: 101 })).toEqual([]);
    expect(tree.parts(B, 150, { id: C, offset: 1 })).toEqual([]);
  });
});

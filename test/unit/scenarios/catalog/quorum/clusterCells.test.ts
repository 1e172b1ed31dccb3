/** Tests the cells of the cluster quorum table, and the outcomes that majority arithmetic predicts for them. */
import { describe, expect, test } from 'vitest';
import {
  type ClusterCell,
  clusterCells,
  expectedService,
} from '../../../../../scenarios/catalog/quorum/clusterCells.ts';

const cell = (
  primaries: number,
  replicas: number,
  failed: number,
  order: ClusterCell['order'] = 'at once',
  fullCoverage = true,
): ClusterCell => ({ primaries, replicas, failed, order, fullCoverage });

describe('cells of the cluster quorum table', () => {
  test('clusterCells lists each combination once, with between one and all primaries failed', () => {
    const cells = clusterCells(5, 1);
    expect(new Set(cells.map((each) => JSON.stringify(each))).size).toBe(cells.length);
    expect(cells.every(({ failed, primaries }) => failed >= 1 && failed <= primaries)).toBe(true);
  });

  test('three primaries with a replica each survive failing one by one, but not two failing together', () => {
    expect(expectedService(cell(3, 1, 1))).toBe('all');
    expect(expectedService(cell(3, 1, 2))).toBe('nothing');
    expect(expectedService(cell(3, 1, 3, 'one by one'))).toBe('all');
  });

  test('a cluster of fewer than three primaries survives no failure, because no majority remains', () => {
    for (const primaries of [1, 2])
      for (const replicas of [0, 1]) expect(expectedService(cell(primaries, replicas, 1))).toBe('nothing');
  });

  test('without replicas, the surviving shards serve only if full coverage is not required', () => {
    expect(expectedService(cell(5, 0, 2))).toBe('nothing');
    expect(expectedService(cell(5, 0, 2, 'at once', false))).toBe('part');
    expect(expectedService(cell(5, 0, 3, 'at once', false))).toBe('nothing');
  });
});

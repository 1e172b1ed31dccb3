/**
 * Tests that the simulated result of each quorum grid cell matches the calculated one, and that the cell opens as a run
 * with that result.
 */
import { expect, test } from 'vitest';
import { runScenario } from '../../../../sim/run/run.ts';
import { openedSource } from '../../../../viz/worker/files.ts';
import {
  GRID_SEED,
  type GridCell,
  type GridResult,
  arithmeticOf,
  countedResult,
} from '../../../../viz/worker/gridCell.ts';
import { simulatedResult, watchedScenario } from '../../../../viz/worker/quorumRuns.ts';

const cluster = { primaries: 3, replicas: 1, failed: 1, order: 'at once', fullCoverage: true } as const;

test.each<readonly [GridCell, GridResult, number]>([
  [{ sentinels: 3, quorum: 2, failed: 1 }, 'failover', 1],
  [{ sentinels: 2, quorum: 1, failed: 1 }, 'noLeader', 0],
  [{ sentinels: 3, quorum: 3, failed: 1 }, 'noQuorum', 0],
  [{ sentinels: 1, quorum: 1, failed: 1 }, 'noQuorum', 0],
  [cluster, 'all', 1],
  [{ ...cluster, failed: 2 }, 'nothing', 0],
  [{ ...cluster, replicas: 0, fullCoverage: false }, 'part', 0],
  [{ ...cluster, primaries: 1 }, 'nothing', 0],
])(
  'vote arithmetic and a simulated run agree that the configuration %j has the result %s',
  (cell, result, failovers) => {
    expect([countedResult(cell), simulatedResult(cell)]).toEqual([result, result]);
    const counted = arithmeticOf(cell);
    expect(counted.kind !== 'unowned' && counted.left >= counted.needed).toBe(failovers === 1);
    const { scenario } = openedSource(JSON.stringify(watchedScenario(cell)), 'cell.json', GRID_SEED);
    if (scenario === null) throw new Error('the cell has no scenario');
    const report = runScenario(scenario, GRID_SEED);
    expect(report.failures).toEqual([]);
    expect(report.ledger).toMatchObject({ lost: 0, unknown: 0 });
    expect(report.ledger.acknowledged).toBeGreaterThan(100);
    expect((report.failovers ?? []).filter(({ outcome }) => ['switched', 'serves'].includes(outcome))).toHaveLength(
      failovers,
    );
  },
);

/** Tests that a search ends within its time budget, even if its workers hang. */
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { Budget } from '../../../../../scenarios/node/io/budget.ts';
import { WorkerPool } from '../../../../../scenarios/node/io/workerPool.ts';

beforeEach(() => void vi.useFakeTimers({ toFake: ['performance', 'setTimeout', 'clearTimeout'] }));
afterEach(() => void vi.useRealTimers());

describe('the time budget of a search', () => {
  const ago = (ms: number): number => performance.now() - ms;
  test('a search uses its whole time budget, but stops earlier once it has found a failure', () => {
    expect(new Budget(60_000, ago(50_000)).isSearchOver(false)).toBe(false);
    expect(new Budget(60_000, ago(50_000)).isSearchOver(true)).toBe(true);
    expect(new Budget(60_000, ago(30_000)).isSearchOver(true)).toBe(false);
    expect(new Budget(60_000, ago(60_000)).isSearchOver(false)).toBe(true);
  });
  test('a budget without a time limit never expires', () => {
    const none = new Budget(null, ago(1e9));
    expect([none.isSearchOver(true), none.isOver(), none.hardDeadline, none.endsAtWall, none.ms]).toEqual([
      false,
      false,
      null,
      null,
      null,
    ]);
  });
});

describe('the worker pool', () => {
  /** A worker that replies to a number with its double, and never replies to any other job. */
  const program = new URL(
    `data:text/javascript,${encodeURIComponent(`import { parentPort } from 'node:worker_threads';
    parentPort.on('message', (job) => { if (typeof job === 'number') parentPort.postMessage(2 * job); });`)}`,
  );
  const poolOf = (): WorkerPool<number | string, number> => new WorkerPool({ program, setup: null, workers: 2 });

  test('the worker pool starts no more jobs once isOver returns true', async () => {
    const pool = poolOf();
    let done = 0;
    const results = await pool.runSome([1, 2, 3, 4, 5, 6], {
      onResult: () => {
        done++;
      },
      isOver: () => done >= 2,
    });
    expect(results.slice(0, 2)).toEqual([2, 4]);
    expect(results.slice(3)).toEqual([undefined, undefined, undefined]);
    await pool.close();
  });

  test('a worker that misses the deadline is abandoned and replaced', async () => {
    const pool = poolOf();
    // The deadline passes when the last job that can end has ended.
    const onResult = (result: number): unknown => result === 6 && vi.advanceTimersByTime(2000);
    expect(await pool.runSome([1, 'stuck', 3], { endsAt: performance.now() + 2000, onResult })).toEqual([
      2,
      undefined,
      6,
    ]);
    expect(await pool.run([4, 5])).toEqual([8, 10]);
    await pool.close();
  });

  test('with needsOne, the worker pool waits past the deadline for a first result', async () => {
    const pool = poolOf();
    const results = pool.runSome(['stuck', 3, 4], { endsAt: performance.now(), needsOne: true });
    vi.advanceTimersByTime(1);
    expect(await results).toEqual([undefined, 6, undefined]);
    await pool.close();
  });
});

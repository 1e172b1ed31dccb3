/** When a search ends: by its budget, whatever its workers do. */
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { Budget } from '../../../../../scenarios/node/io/budget.ts';
import { WorkerPool } from '../../../../../scenarios/node/io/workerPool.ts';

beforeEach(() => void vi.useFakeTimers({ toFake: ['performance', 'setTimeout', 'clearTimeout'] }));
afterEach(() => void vi.useRealTimers());

describe('a budget', () => {
  const ago = (ms: number): number => performance.now() - ms;
  test('is all for the search until something fails', () => {
    expect(new Budget(60_000, ago(50_000)).isSearchOver(false)).toBe(false);
    expect(new Budget(60_000, ago(50_000)).isSearchOver(true)).toBe(true);
    expect(new Budget(60_000, ago(30_000)).isSearchOver(true)).toBe(false);
    expect(new Budget(60_000, ago(60_000)).isSearchOver(false)).toBe(true);
  });
  test('that is none never ends', () => {
    const none = new Budget(null, ago(1e9));
    expect([none.isSearchOver(true), none.isOver(), none.givenUpAt, none.endsAtWall, none.ms]).toEqual([
      false,
      false,
      null,
      null,
      null,
    ]);
  });
});

describe('workers', () => {
  /** Answers a number with its double, and others never. */
  const program = new URL(
    `data:text/javascript,${encodeURIComponent(`import { parentPort } from 'node:worker_threads';
    parentPort.on('message', (job) => { if (typeof job === 'number') parentPort.postMessage(2 * job); });`)}`,
  );
  const poolOf = (): WorkerPool<number | string, number> => new WorkerPool({ program, setup: null, workers: 2 });

  test('get no more jobs once it is over', async () => {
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

  test('that do not end in time are given up, and others take their places', async () => {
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

  test('that are late are waited for until one has a result, where one is needed', async () => {
    const pool = poolOf();
    const results = pool.runSome(['stuck', 3, 4], { endsAt: performance.now(), needsOne: true });
    vi.advanceTimersByTime(1);
    expect(await results).toEqual([undefined, 6, undefined]);
    await pool.close();
  });
});

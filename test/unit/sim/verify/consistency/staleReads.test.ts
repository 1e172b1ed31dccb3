/** Tests the staleness of reads in constructed histories. */
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { type Bytes, NO_CAUSE, bytes, micros } from '../../../../../engine/index.ts';
import { FreshReads, judgeReads, staleness } from '../../../../../sim/verify/consistency/staleReads.ts';
import { History } from '../../../../../sim/world/client/history.ts';

const KEY = bytes('register:C1:0');
const MS = 1000;

/** The times of a write, in ms. `acknowledged` is null if the write was never acknowledged. */
interface WriteStep {
  readonly invoked: number;
  readonly acknowledged: number | null;
}

const historyOf = (writes: readonly WriteStep[]): History => {
  const history = new History();
  writes.forEach(({ invoked, acknowledged }, index) => {
    const operation = history.invoke('C1', 'register', KEY, bytes(`C1:${index}`), micros(invoked * MS), NO_CAUSE);
    history.complete(
      operation,
      acknowledged === null ? 'unknown' : 'ok',
      micros((acknowledged ?? invoked + 1000) * MS),
      NO_CAUSE,
    );
  });
  return history;
};

const read = (history: History, atMs: number, value: Bytes | null, key: Bytes = KEY): void => {
  const made = history.invokeRead('R1', key, micros(atMs * MS), NO_CAUSE);
  history.completeRead(made, 'ok', value, micros(atMs * MS + 300), NO_CAUSE);
};

const staleMs = (history: History): number[] => judgeReads(history).map((judged) => judged.staleMicros / MS);

const WRITES: readonly WriteStep[] = [
  { invoked: 10, acknowledged: 11 },
  { invoked: 20, acknowledged: 21 },
  { invoked: 30, acknowledged: 31 },
];

describe('judgeReads', () => {
  test('a read is fresh if it returns the latest acknowledged value or a newer one', () => {
    const history = historyOf(WRITES);
    read(history, 25, bytes('C1:1'));
    read(history, 25, bytes('C1:2'));
    read(history, 21, bytes('C1:0'));
    expect(staleMs(history)).toEqual([0, 0, 0]);
  });

  test('staleness is measured from the first acknowledgement of any newer write', () => {
    const history = historyOf(WRITES);
    read(history, 40, bytes('C1:0'));
    read(history, 40, bytes('C1:1'));
    read(history, 40, null);
    read(history, 5, null);
    expect(staleMs(history)).toEqual([19, 9, 29, 0]);
    expect(staleness(judgeReads(history))).toEqual({ reads: 4, stale: 3, maxMs: 29, medianMs: 19 });
  });

  test('reading nil from an evicted key is not stale, but reading an old value is', () => {
    const history = historyOf(WRITES);
    read(history, 40, null);
    read(history, 40, bytes('C1:1'));
    expect(judgeReads(history, new Set([KEY])).map((judged) => judged.staleMicros / MS)).toEqual([9]);
  });

  test('an unacknowledged write does not make the previous value stale', () => {
    const history = historyOf([WRITES[0] as WriteStep, { invoked: 20, acknowledged: null }]);
    read(history, 5000, bytes('C1:0'));
    read(history, 5000, bytes('C1:1'));
    expect(staleMs(history)).toEqual([0, 0]);
  });

  test('staleness is correct for writes acknowledged out of order, and skips failed reads and unknown values', () => {
    const history = historyOf([
      { invoked: 10, acknowledged: 90 },
      { invoked: 20, acknowledged: 50 },
    ]);
    read(history, 70, null);
    expect(staleMs(history)).toEqual([20]);
    read(history, 70, bytes('somebody else'));
    history.completeRead(history.invokeRead('R1', KEY, micros(0), NO_CAUSE), 'failed', null, micros(1), NO_CAUSE);
    history.invokeRead('R1', KEY, micros(0), NO_CAUSE);
    expect(staleMs(history)).toEqual([20]);
  });

  test('reading nil from a key that was never written is fresh', () => {
    const history = historyOf(WRITES);
    read(history, 40, null, bytes('register:C2:0'));
    expect(staleMs(history)).toEqual([0]);
  });

  test('judgeReads matches the definition of staleness for random histories', async () => {
    const step = fc.record({ gap: fc.nat({ max: 20 }), answer: fc.option(fc.integer({ min: 1, max: 60 })) });
    const look = fc.record({ atMs: fc.nat({ max: 400 }), place: fc.nat({ max: 21 }) });
    await fc.assert(
      fc.property(fc.array(step, { maxLength: 20 }), fc.array(look, { maxLength: 20 }), (steps, looks) => {
        let now = 0;
        const writes = steps.map(({ gap, answer }): WriteStep => {
          now += gap;
          return { invoked: now, acknowledged: answer === null ? null : now + answer };
        });
        const history = historyOf(writes);
        const expected = looks.map(({ atMs, place }) => {
          const value = place >= writes.length ? -1 : place;
          read(history, atMs, value < 0 ? null : bytes(`C1:${value}`));
          const newer = writes.slice(value + 1).map((write) => write.acknowledged ?? Infinity);
          return Math.max(0, atMs - Math.min(Infinity, ...newer));
        });
        expect(staleMs(history)).toEqual(expected);
      }),
    );
  });
});

describe('fresh-reads', () => {
  test('fresh-reads holds if no read is stale, and otherwise reports the stalest read', () => {
    const history = historyOf(WRITES);
    const check = new FreshReads(history);
    expect(check.isSafety).toBe(false);
    expect(check.finish()).toMatchObject({ verdict: 'not exercised', detail: 'no reads', comparisons: 0 });
    read(history, 40, bytes('C1:2'));
    expect(check.finish().verdict).toBe('holds');
    read(history, 50, bytes('C1:1'));
    read(history, 45, bytes('C1:0'));
    const { verdict, detail } = check.finish();
    expect(verdict).toBe('violated');
    expect(detail).toBe('R1 read register:C1:0 at 45 ms and got C1:0, which was stale by 24 ms');
  });
});

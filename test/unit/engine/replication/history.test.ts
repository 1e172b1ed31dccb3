/** Tests how role changes affect the replication ID and offset, and which PSYNC requests the backlog can serve. */
import { beforeEach, describe, expect, test } from 'vitest';
import { bytes } from '../../../../engine/core/bytes.ts';
import { Random } from '../../../../engine/core/random.ts';
import { replOffset } from '../../../../engine/core/units.ts';
import { NO_ID, ReplicationHistory } from '../../../../engine/replication/history.ts';

const BACKLOG = 1000;
let history: ReplicationHistory;

beforeEach(() => {
  history = new ReplicationHistory(new Random(bytes('twelve bytes')));
});

const append = (text: string): boolean => history.append(bytes(text), BACKLOG);

describe('offsets', () => {
  test('writes do not advance the replication offset until a backlog exists', () => {
    append('abc');
    expect(history).toMatchObject({ offset: 0, position: 3, backlog: null });
    history.createBacklog();
    append('defg');
    expect(history.offset).toBe(4);
  });

  test('the backlog drops whole blocks once the rest is large enough and no replica needs them', () => {
    history.createBacklog();
    expect(append('a'.repeat(900))).toBe(true);
    expect(append('b'.repeat(20_000))).toBe(true);
    expect(append('c'.repeat(300))).toBe(false);
    history.backlog?.trim(BACKLOG, Infinity);
    expect(history.backlog).toMatchObject({ start: 0, end: 21_200 });
    append('d'.repeat(20_000));
    history.backlog?.trim(BACKLOG, 100);
    expect(history.continuation(history.id, 1)).toHaveLength(41_200);
    history.backlog?.trim(BACKLOG, Infinity);
    const start = 20_480 - 40;
    expect(history.backlog).toMatchObject({ start, end: 41_200 });
    expect(history.continuation(history.id, start + 1)).toBe('b'.repeat(460) + 'c'.repeat(300) + 'd'.repeat(20_000));
    expect(history.continuation(history.id, start)).toBeNull();
  });
});

describe('partial resync', () => {
  test('PSYNC with the current replication ID succeeds for any offset in the backlog or just past its end', () => {
    history.adopt(bytes('x'.repeat(40)), replOffset(500));
    history.createBacklog();
    append('abcdef');
    expect(history.continuation(history.id, 500)).toBeNull();
    expect(history.continuation(history.id, 501)).toBe('abcdef');
    expect(history.continuation(history.id, 504)).toBe('def');
    expect(history.continuation(history.id, 507)).toBe('');
    expect(history.continuation(history.id, 508)).toBeNull();
    expect(history.continuation(bytes('y'.repeat(40)), 501)).toBeNull();
    expect(history.continuation(NO_ID, 501)).toBeNull();
  });

  test('the previous ID allows a partial resync only up to the offset of the promotion', () => {
    history.createBacklog();
    append('abcdef');
    const before = history.id;
    history.shiftId();
    append('ghi');
    expect(history).toMatchObject({ secondId: before, secondOffset: 7, offset: 9 });
    expect(history.id).not.toBe(before);
    expect(history.continuation(before, 7)).toBe('ghi');
    expect(history.continuation(before, 4)).toBe('defghi');
    expect(history.continuation(before, 8)).toBeNull();
    expect(history.continuation(history.id, 8)).toBe('hi');
  });

  test('a partial resync is impossible without a backlog', () =>
    expect(history.continuation(history.id, 1)).toBeNull());
});

describe('changes of replication ID', () => {
  test('a second promotion discards the replication ID from before the first', () => {
    history.createBacklog();
    append('abc');
    const first = history.id;
    history.shiftId();
    append('def');
    const second = history.id;
    history.shiftId();
    expect(history).toMatchObject({ secondId: second, secondOffset: 7 });
    expect(history.continuation(first, 4)).toBeNull();
  });

  test('a replica of a promoted primary keeps its previous replication ID as the secondary ID', () => {
    history.createBacklog();
    append('abc');
    const before = history.id;
    history.followNewId(bytes('z'.repeat(40)));
    expect(history).toMatchObject({ id: 'z'.repeat(40), secondId: before, secondOffset: 4, offset: 3 });
  });

  test("a fresh replication ID clears the secondary ID, and adopting a primary's ID drops the backlog", () => {
    history.createBacklog();
    append('abc');
    history.shiftId();
    history.newId();
    expect(history).toMatchObject({ secondId: NO_ID, secondOffset: -1, offset: 3 });
    history.adopt(bytes('w'.repeat(40)), replOffset(70));
    expect(history).toMatchObject({ id: 'w'.repeat(40), offset: 70, backlog: null, secondId: NO_ID, position: 70 });
  });

  test('a new replication ID resets the count of bytes that were written without a backlog', () => {
    append('abc');
    history.newId();
    expect(history.position).toBe(0);
    append('de');
    history.shiftId();
    expect(history.position).toBe(0);
  });
});

/**
 * Tests stream behaviour that is not compared with redis-server: clock-based IDs, blocking, propagation and group
 * state.
 */
import { beforeEach, describe, expect, test } from 'vitest';
import { type Bytes, bytes } from '../../../../../engine/core/bytes.ts';
import { radixNodes } from '../../../../../engine/keyspace/radixNodes.ts';
import { rawId } from '../../../../../engine/keyspace/streamId.ts';
import { ErrorReply, MapReply, NULL_ARRAY, type Reply } from '../../../../../engine/protocol/reply.ts';
import { DirectCall } from '../../../../support/directCall.ts';

let direct: DirectCall;
beforeEach(() => {
  direct = new DirectCall();
});

const errorOf = (reply: Reply): string => (reply instanceof ErrorReply ? reply.text : `no error: ${String(reply)}`);
const run = (line: string): Reply => direct.run(...line.split(' '));
const entry = (id: string, ...words: readonly string[]): Reply => [bytes(id), words.map((word) => bytes(word))];

describe('XADD', () => {
  test('XADD derives IDs from the clock, and keeps them increasing when the clock goes back', () => {
    expect(run('XADD s * f v')).toBe('1700000000000-0');
    expect(run('XADD s * f v')).toBe('1700000000000-1');
    direct.nowMs -= 5000;
    expect(run('XADD s * f v')).toBe('1700000000000-2');
    direct.nowMs += 5001;
    expect(run('XADD s * f v')).toBe('1700000000001-0');
    expect(direct.takeStream()).toEqual([
      'XADD s 1700000000000-0 f v',
      'XADD s 1700000000000-1 f v',
      'XADD s 1700000000000-2 f v',
      'XADD s 1700000000001-0 f v',
    ]);
  });

  test('XADD moves to the next millisecond after the maximum sequence number', () => {
    run('XADD s 1800000000000-18446744073709551615 f v');
    expect(run('XADD s * f v')).toBe('1800000000001-0');
    expect(errorOf(run('XADD s 1800000000001-0 f v'))).toContain('equal or smaller');
    run('XADD t 5-18446744073709551615 f v');
    expect(errorOf(run('XADD t 5-* f v'))).toBe('ERR Elements are too large to be stored');
    run('XADD s 18446744073709551615-18446744073709551615 f v');
    expect(errorOf(run('XADD s * f v'))).toContain('exhausted');
  });

  test('approximate trimming removes whole stream nodes, and is propagated as an exact trim', () => {
    direct.keyspace.limits.streamNodeMaxEntries = 3;
    for (let seq = 1; seq <= 8; seq++) run(`XADD s 1-${seq} f v`);
    direct.takeStream();
    run('XADD s MAXLEN ~ 4 1-9 f v');
    expect(run('XLEN s')).toBe(6);
    run('XADD s MINID ~ 1-6 LIMIT 0 1-10 f v');
    run('XTRIM s MAXLEN ~ 100');
    run('XTRIM s MAXLEN 2');
    expect(direct.takeStream()).toEqual([
      'XADD s MAXLEN = 6 1-9 f v',
      'XADD s MINID = 1-4 LIMIT 0 1-10 f v',
      'XTRIM s MAXLEN 2',
    ]);
  });

  test('XADD accepts LIMIT without ~ from the primary, but not from a client', () => {
    expect(errorOf(run('XADD s MAXLEN = 1 LIMIT 5 1-1 f v'))).toContain(
      'LIMIT cannot be used without the special ~ option',
    );
    direct.fromStream = true;
    expect(run('XADD s MAXLEN = 1 LIMIT 5 1-1 f v')).toBe('1-1');
  });
});

describe('consumer group reads', () => {
  beforeEach(() => {
    for (const line of ['XADD s 1-1 f a', 'XADD s 1-2 f b', 'XADD s 1-3 f c', 'XGROUP CREATE s g 0']) run(line);
    direct.takeStream();
  });

  test('XREADGROUP is propagated as XCLAIM, or as XGROUP SETID with NOACK', () => {
    run('XREADGROUP GROUP g one COUNT 1 STREAMS s >');
    run('XREADGROUP GROUP g two NOACK STREAMS s >');
    expect(direct.takeStream()).toEqual([
      'XCLAIM s g one 0 1-1 TIME 1700000000000 RETRYCOUNT 1 FORCE JUSTID LASTID 1-1',
      'XGROUP CREATECONSUMER s g two',
      'XGROUP SETID s g 1-3 ENTRIESREAD 3',
    ]);
  });

  test('XREADGROUP redelivers pending entries, counts the delivery and returns null for deleted ones', () => {
    run('XREADGROUP GROUP g one STREAMS s >');
    run('XDEL s 1-2');
    direct.nowMs += 70;
    expect(run('XREADGROUP GROUP g one COUNT 2 STREAMS s 0')).toEqual([
      ['s', [entry('1-1', 'f', 'a'), ['1-2', NULL_ARRAY]]],
    ]);
    direct.nowMs += 5;
    expect(run('XPENDING s g - + 10')).toEqual([
      ['1-1', 'one', 5, 2],
      ['1-2', 'one', 75, 1],
      ['1-3', 'one', 75, 1],
    ]);
    expect(run('XPENDING s g IDLE 70 - + 10 one')).toHaveLength(2);
    expect(run('XAUTOCLAIM s g two 70 - COUNT 10')).toEqual(['0-0', [entry('1-3', 'f', 'c')], ['1-2']]);
    expect(run('XPENDING s g')).toEqual([
      2,
      '1-1',
      '1-3',
      [
        ['one', '1'],
        ['two', '1'],
      ],
    ]);
    expect(run('XACK s g 1-1 1-1 9-9')).toBe(1);
  });

  test('XREADGROUP replies with a map in RESP3', () => {
    direct.client.protocol = 3;
    const reply = run('XREADGROUP GROUP g one COUNT 1 STREAMS s >');
    expect(reply).toBeInstanceOf(MapReply);
    expect((reply as MapReply).entries).toEqual([['s', [entry('1-1', 'f', 'a')]]]);
  });

  test('XREAD with BLOCK is rejected in a script', () => {
    direct.client.scriptTargets = 3;
    expect(errorOf(run('XREAD BLOCK 0 STREAMS s 0'))).toBe(
      'ERR XREAD command is not allowed with BLOCK option from scripts',
    );
  });
});

describe('blocking stream reads', () => {
  beforeEach(() => {
    direct.waits = true;
    run('XGROUP CREATE s g $ MKSTREAM');
  });

  const served = (): string[] =>
    direct.served.map(({ reply }) => (reply instanceof ErrorReply ? reply.text : JSON.stringify(reply)));

  test('a new entry wakes each blocked XREAD, but only the first blocked consumer of a group', () => {
    run('XREAD BLOCK 0 STREAMS s $');
    run('XREADGROUP GROUP g one BLOCK 0 STREAMS s >');
    run('XREADGROUP GROUP g two BLOCK 0 STREAMS s >');
    run('XADD s 5-1 f v');
    expect(served()).toEqual(['[["s",[["5-1",["f","v"]]]]]', '[["s",[["5-1",["f","v"]]]]]']);
    run('XADD s 5-2 f w');
    expect(direct.served).toHaveLength(3);
    expect(run('XPENDING s g')).toEqual([
      2,
      '5-1',
      '5-2',
      [
        ['one', '1'],
        ['two', '1'],
      ],
    ]);
  });

  test('XREAD with a future ID stays blocked until an entry with a higher ID is added', () => {
    run('XREAD BLOCK 0 STREAMS s 7');
    run('XADD s 6-0 f v');
    expect(served()).toEqual([]);
    run('XADD s 7-1 f v');
    expect(served()).toEqual(['[["s",[["7-1",["f","v"]]]]]']);
  });

  test('a blocked XREADGROUP fails when its group is destroyed or its stream is removed or replaced', () => {
    run('XREAD BLOCK 0 STREAMS s $');
    run('XREADGROUP GROUP g one BLOCK 0 STREAMS s >');
    run('XGROUP DESTROY s g');
    expect(served()).toEqual(['NOGROUP the consumer group this client was blocked on no longer exists']);
    for (const end of ['DEL s', 'SET s text', 'RENAME s other']) {
      direct.served = [];
      run('DEL s');
      run('XGROUP CREATE s g $ MKSTREAM');
      run('XREADGROUP GROUP g one BLOCK 0 STREAMS s >');
      run(end);
      expect(served(), end).toEqual(['UNBLOCKED the stream key no longer exists']);
    }
  });
});

test("radixNodes counts the nodes of a stream's radix tree as Redis does", () => {
  const keys = (...ids: readonly (readonly [number, number])[]): Bytes[] => ids.map(([ms, seq]) => rawId({ ms, seq }));
  expect(radixNodes([])).toBe(1);
  expect(radixNodes(keys([1, 0]))).toBe(2);
  // There is a node for the shared prefix, one for the branch, and for each key a leaf and any remaining suffix.
  expect(radixNodes(keys([1, 0], [1, 1]))).toBe(4);
  expect(radixNodes(keys([1, 0], [2, 0]))).toBe(6);
});

import { describe, expect, test } from 'vitest';
import { buildLanes } from '../../../../../viz/model/lanes.ts';
import { MessageIndex } from '../../../../../viz/model/window/messageIndex.ts';
import { OPERATION_RESULTS, buildOperations } from '../../../../../viz/model/operations.ts';
import {
  ARROWS_MAX,
  type SliceRequest,
  buffersOf,
  sliceMessages,
  sliceOperations,
} from '../../../../../viz/model/window/slice.ts';
import { KIND } from '../../../../../sim/base/time/kinds.ts';
import { cachedRun } from '../../../../support/cachedRun.ts';

const COLUMNS = 100;

const edgesOf = (from: number, to: number): Float64Array =>
  Float64Array.from({ length: COLUMNS + 1 }, (_, edge) => from + (edge * (to - from)) / COLUMNS);

const { recording, scenario, report } = cachedRun('sentinel/primary-killed');
const lanes = buildLanes(recording, scenario).map(({ name }) => name);
const window = (from: number, to: number, shown: (word: string) => boolean = () => true): SliceRequest => ({
  edges: edgesOf(from, to),
  lanes: lanes.length,
  laneOf: Int16Array.from(recording.nodes, (name) => lanes.indexOf(name)),
  words: Uint8Array.from(recording.words, (word) => (shown(word) ? 1 : 0)),
});

describe('messages in a time window', () => {
  const slice = (request: SliceRequest) =>
    sliceMessages(recording, new MessageIndex(recording, request.words, request.laneOf), request);

  test('a short time window contains exactly the message arrows that overlap it', () => {
    const [from, to] = [10_000_000, 10_100_000];
    const arrows = slice(window(from, to));
    if (arrows === null) throw new Error('too many');
    const { messages, rows } = recording;
    const wanted = Array.from({ length: recording.messageCount }, (_, message) => message).filter((message) => {
      const row = messages.row[message] as number;
      return (
        (rows.at[row] as number) >= from &&
        (messages.sentAt[message] as number) <= to &&
        lanes.includes(recording.nodeName(row)) &&
        lanes.includes(recording.nodes[messages.from[message] as number] as string)
      );
    });
    expect(wanted.length).toBeGreaterThan(10);
    expect(arrows.map(({ row }) => row)).toEqual(wanted.map((message) => messages.row[message]));
    for (const arrow of arrows)
      expect(arrow).toMatchObject({ at: rows.at[arrow.row], to: recording.nodeName(arrow.row) });
  });

  test('a time window with too many messages returns no arrows', () => {
    expect(recording.messageCount).toBeGreaterThan(ARROWS_MAX);
    expect(slice(window(0, recording.endAt + 1))).toBeNull();
  });

  test('messages that are filtered out get no arrows', () => {
    const request = window(0, 20_000_000, (word) => word === 'PUBLISH __sentinel__:hello');
    const arrows = slice(request);
    if (arrows === null) throw new Error('too many');
    expect(new Set(arrows.map(({ row }) => recording.word(row)))).toEqual(new Set(['PUBLISH __sentinel__:hello']));
  });

  test('a message index is valid only for the filter and lanes that it was built for', () => {
    const { words, laneOf } = window(0, 1);
    const index = new MessageIndex(recording, words, laneOf);
    expect(index.isFor(words.slice(), laneOf.slice())).toBe(true);
    expect(
      index.isFor(
        words.map((shown, word) => (word === 1 ? 0 : shown)),
        laneOf,
      ),
    ).toBe(false);
    expect(
      index.isFor(
        words,
        laneOf.map((lane) => (lane === 1 ? 0 : lane)),
      ),
    ).toBe(false);
  });
});

describe('operations in a time window', () => {
  const { columns } = buildOperations(recording, report);

  test.each([
    [0, 61_000_000],
    [19_000_000, 26_000_000],
    [20_000_000, 20_400_000],
  ])("between %i and %i microseconds, each timeline column shows each client's worst operation result", (from, to) => {
    const request = window(from, to);
    const { starts, column, at, fate, row } = sliceOperations(recording, columns, request);
    const wanted = new Map<string, number>();
    for (let each = 0; each < recording.count; each++) {
      if (recording.rows.kind[each] !== KIND.complete) continue;
      const lane = lanes.indexOf(recording.nodeName(each));
      const place = request.edges.findLastIndex((edge) => edge <= (recording.rows.at[each] as number));
      if (lane < 0 || place < 0 || place >= COLUMNS) continue;
      const outcome = recording.detail(each)?.['outcome'];
      const grave = outcome === 'ok' ? 0 : outcome === 'failed' ? 1 : 2;
      wanted.set(`${lane} ${place}`, Math.max(grave, wanted.get(`${lane} ${place}`) ?? 0));
    }
    const found = new Map<string, number>();
    for (let lane = 0; lane < lanes.length; lane++) {
      for (let place = starts[lane] as number; place < (starts[lane + 1] as number); place++) {
        found.set(`${lane} ${column[place] as number}`, fate[place] as number);
        expect(recording.rows.at[row[place] as number]).toBe(at[place]);
        expect(recording.nodeName(row[place] as number)).toBe(lanes[lane]);
      }
    }
    expect(report.ledger.lost).toBe(0);
    expect(wanted.size).toBeGreaterThan(5);
    expect([...found].sort()).toEqual([...wanted].sort());
    expect(OPERATION_RESULTS[Math.max(...fate)]).not.toBe('lost');
  });

  test('a time window with few operations includes their descriptions', () => {
    const few = sliceOperations(recording, columns, window(10_000_000, 11_000_000));
    expect(few.texts.length).toBe(few.row.length);
    expect(few.texts[0]).toBe(String(recording.detail(few.row[0] as number)?.['operation']));
    expect(few.texts[0]).not.toBe('');
  });

  test("buffersOf returns the five buffers that transfer a timeline window's data between threads", () => {
    const request = window(0, recording.endAt);
    const messages = sliceMessages(recording, new MessageIndex(recording, request.words, request.laneOf), request);
    const operations = sliceOperations(recording, columns, request);
    expect(new Set(buffersOf({ messages, operations })).size).toBe(5);
  });
});

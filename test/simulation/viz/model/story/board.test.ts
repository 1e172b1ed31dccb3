/** Tests the data behind the board and the clients' availability bands, on a split brain and a cluster failover. */
import { describe, expect, test } from 'vitest';
import { buildBands } from '../../../../../viz/model/story/bands.ts';
import { Board, type BoardServer, type BoardState } from '../../../../../viz/model/story/boardState.ts';
import { FLIGHT_KINDS } from '../../../../../viz/model/story/flights.ts';
import { OUTCOME_COLUMNS } from '../../../../../viz/model/story/clientOutcomes.ts';
import { OPERATION_RESULTS } from '../../../../../viz/model/operations.ts';
import { type RunView, RunStore } from '../../../../../viz/model/runStore.ts';
import { resolvedScenario } from '../../../resolvedScenario.ts';
import { finished } from '../../../../support/finished.ts';

const runStore = new RunStore();
const opened = (name: string): RunView => finished(runStore.open(resolvedScenario(name), 1));
const split = opened('sentinel/minority-primary');
const cluster = opened('cluster/primary-killed');

const seconds = (at: number): number => at * 1e6;
const server = ({ servers }: BoardState, name: string): BoardServer | undefined =>
  servers.find((one) => one.name === name);

describe("the board's state at a given time", () => {
  const board = new Board(split);

  test("before the partition, all nodes agree on one primary, and it acknowledges the clients' writes", () => {
    const state = board.stateAt(seconds(14));
    expect(state.cuts).toEqual([]);
    expect(state.servers.filter((one) => one.state === 'primary').map(({ name }) => name)).toEqual(['n1']);
    expect(new Set(state.servers.map(({ holds }) => holds))).toEqual(new Set(['n1']));
    expect(state.clients.map(({ told, server: asked }) => [told, asked])).toEqual(
      Array.from({ length: 5 }, () => ['acknowledged', 'n1']),
    );
  });

  test("during the partition there are two primaries, and the old one's writes are shown as lost", () => {
    const state = board.stateAt(seconds(40));
    expect(state.cuts).toHaveLength(1);
    expect(state.servers.filter((one) => one.state === 'primary').map(({ name }) => name)).toEqual(['n1', 'n5']);
    expect(server(state, 'n2')?.holds).toBe('n1');
    expect(server(state, 'n3')?.holds).toBe('n5');
    expect(state.clients.filter(({ told }) => told === 'lost').map(({ name }) => name)).toEqual(['C1', 'C2']);
    expect(board.stateAt(seconds(40), true).clients.map(({ told }) => told)).not.toContain('lost');
  });

  test("the board shows the sentinels' timeouts counting down before the failover", () => {
    const left = board
      .stateAt(seconds(16))
      .servers.flatMap(({ kind, timeLeft }) => (kind === 'sentinel' && timeLeft !== null ? [timeLeft] : []));
    const later = board
      .stateAt(seconds(17))
      .servers.flatMap(({ kind, timeLeft }) => (kind === 'sentinel' && timeLeft !== null ? [timeLeft] : []));
    expect(left.length).toBeGreaterThan(2);
    expect(Math.max(...later)).toBeLessThan(Math.max(...left));
    expect(Math.min(...later)).toBeGreaterThan(0);
  });

  test('no timeout is drawn at a sentinel that still reaches its primary', () => {
    const state = board.stateAt(seconds(17));
    const later = board.stateAt(seconds(40));
    const beside = state.servers.filter(({ kind, name }) => kind === 'sentinel' && server(later, name)?.holds === 'n1');
    expect(beside.length).toBeGreaterThan(0);
    expect(beside.filter(({ timeLeft }) => timeLeft !== null)).toEqual([]);
  });

  test('the board shows the slots that a cluster node claims, and no primary for a dead node', () => {
    const state = new Board(cluster).stateAt(seconds(40));
    expect(server(state, 'n1')).toMatchObject({ state: 'dead', holds: null });
    expect(server(state, 'n5')).toMatchObject({ state: 'primary', slots: '0-5460' });
    expect(server(state, 'n4')?.slots).toBe('');
  });
});

describe("the clients' availability bands", () => {
  test('clients with the same write results share one timeline row, which shows their lost writes', () => {
    const bands = buildBands(split);
    expect(bands.map(({ names }) => names.length)).toEqual([2, 3]);
    const [cut] = bands;
    expect(cut?.spans.map(({ what }) => what)).toEqual(['acknowledged', 'lost', 'down', 'acknowledged', 'silent']);
  });

  test.each([split, cluster, opened('cluster/minority-partition')])(
    "each client group's band shows the downtime that the report has: $report.scenario",
    (run) => {
      const rows = buildBands(run);
      const groups = run.report.outcome?.availability.groups ?? [];
      expect(rows).toHaveLength(groups.length);
      for (const [index, { members, downtime }] of groups.entries()) {
        const { names = [], spans = [] } = rows[index] ?? {};
        const drawn = spans
          .filter(({ what }) => what === 'down' || what === 'lost')
          .reduce((sum, { from, to }) => sum + to - from, 0);
        expect(members).toEqual(expect.arrayContaining([...names]));
        expect(downtime).toMatchObject({ value: { totalMs: expect.closeTo(drawn / 1000, -2.5) as number } });
      }
    },
  );

  test('a client that waits for a reply is not shown as served', () => {
    const told = new Board(split).stateAt(seconds(15.6)).clients.map((client) => `${client.name} ${client.told}`);
    expect(told.sort()).toEqual(['C1 lost', 'C2 lost', 'C3 unknown', 'C4 unknown', 'C5 unknown']);
  });

  test('a client that stops after a lost write is not shown as losing more', () => {
    const strip = new Uint8Array(OUTCOME_COLUMNS);
    strip[OUTCOME_COLUMNS / 4] = strip[OUTCOME_COLUMNS / 2 - 1] = OPERATION_RESULTS.indexOf('lost') + 1;
    const [row] = buildBands({ ...split, report: {}, board: { ...split.board, told: [{ client: 'C1', strip }] } });
    expect(row?.spans.filter(({ what }) => what === 'lost')).toEqual([
      { what: 'lost', from: split.endAt / 4, to: split.endAt / 2 },
    ]);
  });

  test("an application's timeline row shows no activity after its recording stops being replayed", () => {
    const bands = buildBands({
      ...split,
      report: {},
      board: { ...split.board, apps: [{ name: 'C3', silentFrom: seconds(50) }] },
    });
    expect(bands.find(({ names }) => names.includes('C3'))).toMatchObject({ names: ['C3'] });
    expect(bands.find(({ names }) => names.includes('C3'))?.spans.at(-1)).toEqual({
      what: 'silent',
      from: seconds(50),
      to: split.endAt,
    });
  });

  test('the spans of an availability band start at 0 and have no gaps', () => {
    for (const { spans } of [...buildBands(split), ...buildBands(cluster)]) {
      spans.slice(1).forEach(({ from }, place) => expect(from).toBeCloseTo(spans[place]?.to ?? NaN, 0));
      expect(spans[0]?.from).toBe(0);
    }
  });
});

test('the diagram reports downtime in a split brain, although the old primary still acknowledges writes', () => {
  expect(split.report.unavailableMs).toBe(0);
  expect(split.board.outageMs).toBeGreaterThan(3000);
  expect(cluster.report.outcome?.availability.downtime).toEqual({
    measured: true,
    value: { recovery: 'recovered', totalMs: cluster.board.outageMs },
  });
});

test("the board's messages are limited in number, sorted by arrival, and cover every kind", () => {
  const times = split.board.flights.map(({ at }) => at);
  expect(times.length).toBeGreaterThan(100);
  expect(times.length).toBeLessThan(20_000);
  expect(times).toEqual(times.toSorted((one, other) => one - other));
  // The board omits replies in a run with many messages.
  expect(new Set([...split.board.flights.map(({ kind }) => kind), 'reply', 'protocol'])).toEqual(new Set(FLIGHT_KINDS));
});

test('in a run with many writes, the board tracks the first lost write until it is erased', () => {
  const [write] = split.board.lost;
  const states = (at: number) =>
    new Board(split, write)
      .stateAt(seconds(at))
      .servers.flatMap(({ name, card }) => card?.data.map(({ state }) => `${name} ${state}`) ?? []);
  expect(split.board.flights.filter(({ text }) => text === write?.command).map(({ to }) => to)).toEqual(['n1', 'n2']);
  expect([states(14), states(40), states(130)]).toEqual([[], ['n1 held', 'n2 held'], ['n1 erased', 'n2 erased']]);
});

test('the board shows both holders of a lock for the period that the invariant reported', () => {
  const run = opened('sentinel/lock-held-twice');
  const { atMs = 0, forMs = 0, clients } = run.report.verdicts.find(({ lock }) => lock)?.lock ?? {};
  const holders = (ms: number) =>
    new Board(run).stateAt(ms * 1000).clients.flatMap(({ name, lock }) => (lock ? [name] : []));
  expect(holders(atMs + forMs / 2).sort()).toEqual(clients?.toSorted());
  expect(holders(atMs + forMs + 5).length).toBeLessThan(2);
});

/**
 * Compares what the web UI says of each message with what its receiver got. The oracle is the data that each program's
 * own handler was called with, in generated runs with every fault at a command and every fault of the network.
 */
import seedrandom from 'seedrandom';
import { afterEach, expect, test, vi } from 'vitest';
import { type Bytes, type Connection, bytes, encodeCommand } from '../../../../engine/index.ts';
import { sentinelTopology } from '../../../../scenarios/authoring/topologies.ts';
import { PageTrace } from '../../../../scenarios/cli/output/pageTrace.ts';
import type { TraceRecord } from '../../../../sim/base/time/traceEvent.ts';
import { COMMAND_FAULTS, COMMAND_FAULT_NAMES } from '../../../../sim/fault/commandKind.ts';
import { expandScenario } from '../../../../sim/fault/expandPlan.ts';
import { LINK_KINDS } from '../../../../sim/fault/linkKinds.ts';
import type { PlanEntry, ResolvedScenario } from '../../../../sim/index.ts';
import { SimSocket } from '../../../../sim/world/net/simSocket.ts';
import { MessageDecoder } from '../../../../sim/world/trace/messageDecoder.ts';
import { perfettoText } from '../../../../viz/model/export/exportPerfetto.ts';
import { type TraceFile, playedFromTrace, readTraceHeader } from '../../../../viz/model/files/traceFile.ts';
import { buildLanes } from '../../../../viz/model/lanes.ts';
import { Recording } from '../../../../viz/model/recording.ts';
import { BoardRecording } from '../../../../viz/model/sandbox/liveBoard.ts';
import { buildFlights } from '../../../../viz/model/story/flights.ts';
import { describe } from '../../../../viz/model/story/why.ts';
import { readRange } from '../../../../viz/model/window/range.ts';
import { arrowAt } from '../../../../viz/model/window/slice.ts';
import { scenario as base } from '../../../support/appRun.ts';
import { fewerInCi } from '../../../support/tiers.ts';
import { ScenarioRun } from '../../../../sim/run/live/scenarioRun.ts';

type Step = Omit<PlanEntry, 'when'>;

const atCommand = (fault: string, nth: number, more: Partial<Step> = {}): Step => ({
  do: 'atCommand',
  with: { command: 'INCR n', fault, nth },
  ...more,
});
const LINK = { target: 'n1', forMs: 900 };
const NETWORK: Readonly<Record<string, Step>> = {
  partition: { do: 'partition', with: { groups: [['n1'], ['app', 'n2']] }, forMs: 900 },
  clog: { do: 'clog', with: { delayMs: 300 }, ...LINK },
  jitter: { do: 'jitter', with: { upToMs: 300 }, ...LINK },
  lossy: { do: 'lossy', with: { percent: 40 }, ...LINK },
  bandwidth: { do: 'bandwidth', with: { bytesPerSecond: 1000 }, ...LINK },
  reset: { do: 'reset', target: 'n1' },
};
const PROCESS: readonly Step[] = ['n1', 'n2', 'app'].flatMap((target) => [
  { do: 'kill', target, forMs: 300 },
  { do: 'power', target, forMs: 300 },
]);
const FAULTS = [...COMMAND_FAULT_NAMES, ...Object.keys(NETWORK), 'pause'];

/** Returns a plan with the fault, and with a second one that often strikes while data is waiting to be read. */
const planOf = (fault: string, below: (count: number) => number): readonly PlanEntry[] => {
  const name = COMMAND_FAULT_NAMES.find((one) => one === fault);
  const first =
    name === undefined
      ? (NETWORK[fault] ?? { do: 'pause', target: 'n1', forMs: 900 })
      : atCommand(name, 1 + below(4), COMMAND_FAULTS[name].lasts ? { forMs: 900 } : {});
  const isPause = fault.startsWith('pause');
  const others = [...PROCESS, ...Object.values(NETWORK)];
  const second = isPause ? { do: 'kill', target: first.target ?? 'app', forMs: 300 } : others[below(others.length)];
  return [
    { when: { atMs: 7000 }, ...first },
    { when: { atMs: 7400 + below(300) }, ...(second as Step) },
  ];
};

const INCR = encodeCommand([bytes('INCR'), bytes('n')]);

/** Sends pipelines of up to four commands, and reconnects. `got` is called with all that its connections deliver. */
const drive = (run: ScenarioRun, below: (count: number) => number, got: (port: number, chunk: Bytes) => void) => {
  const host = run.world.scenario.topology.machines[0]?.address ?? '';
  let link = null as Connection | 'opening' | null;
  for (; !run.isOver; run.advance(run.nowMicros + 1000 * (40 + below(80)))) {
    if (run.world.process('app')?.state !== 'running' || run.nowMicros > 9e6 || link === 'opening') continue;
    if (link !== null) {
      link.write(bytes(INCR.repeat(1 + below(4))));
      continue;
    }
    let port = 0;
    const handlers = { onData: (chunk: Bytes) => got(port, chunk), onWritable: () => {}, onClose: () => (link = null) };
    link = 'opening';
    run.connect(
      'app',
      { host, port: 6379 },
      handlers,
      (connection) => ([link, port] = [connection, connection.localPort]),
    );
  }
  return run.finish();
};

const generatedRun = (fault: string, seed: number) => {
  const random = seedrandom(`${fault} ${seed}`);
  const below = (count: number): number => Math.floor(random() * count);
  const topology = sentinelTopology({ replicas: 1, sentinels: 1, quorum: 1, placement: 'apart', downAfterMs: 1000 });
  const scenario: ResolvedScenario = { ...base, topology, plan: planOf(fault, below), durationMs: 10_000 };
  /** What each program got, by node and connection. */
  const received = new Map<string, string>();
  const add = (key: string, chunk: string): void => void received.set(key, (received.get(key) ?? '') + chunk);
  const appConnections = new Map<number, string>();
  const { attach } = SimSocket.prototype;
  vi.spyOn(SimSocket.prototype, 'attach').mockImplementation(function (this: SimSocket, handlers) {
    const key = `${this.nodeName} ${this.id}`;
    if (this.nodeName === 'app') appConnections.set(this.localPort, key);
    const onData = (chunk: Bytes): void => {
      if (this.nodeName !== 'app') add(key, chunk);
      handlers.onData(chunk);
    };
    attach.call(this, Object.assign(Object.create(handlers) as typeof handlers, { onData }));
  });
  const recording = new Recording(new MessageDecoder([]));
  const [live, trace, payloads] = [new BoardRecording(scenario), new PageTrace(scenario, seed), [] as string[]];
  const record = (one: TraceRecord): void => {
    for (const sink of [recording, live, trace]) sink.record(one);
    if (one.kind === 'segment') payloads.push(one.payload ?? '');
  };
  const app = () => ({ name: 'app', zone: 'a', restart: 'no', secrets: [] }) as const;
  const run = new ScenarioRun(scenario, seed, { sink: { record }, workloads: [app] }, () => {});
  const report = drive(run, below, (port, chunk) => add(appConnections.get(port) ?? '', chunk));
  vi.restoreAllMocks();
  const expanded = expandScenario(scenario, seed);
  const outside = [{ name: 'app', zone: 'a', arrivals: [] }];
  const played = { scenario: { ...expanded, workload: { ...expanded.workload, outside } }, seed, recording, report };
  const file = trace.text('run', { scenario } as Parameters<PageTrace['text']>[1], report);
  return { played, live, file, payloads, received };
};

afterEach(() => void vi.restoreAllMocks());

test('the generated runs have every fault of the network', () => {
  const kinds = LINK_KINDS.filter(({ isFault, name }) => isFault && !/Names?$/.test(name)).map(({ name }) => name);
  expect(FAULTS).toEqual(expect.arrayContaining(kinds));
});

const SEEDS = fewerInCi(
  Array.from({ length: 30 }, (_, index) => index + 1),
  4,
);
/** The marks that each fault must produce, so that the comparison is not empty. */
const EXPECTED: Readonly<Record<string, readonly string[]>> = {
  replyLost: ['unread', 'partlyRead'],
  killed: ['unread'],
  paused: ['unread'],
  pause: ['unread'],
};

test.each(FAULTS)('with the fault %s, exactly the messages that a receiver did not get are marked', (fault) => {
  const marks = new Set<string | undefined>();
  for (const seed of SEEDS) {
    const { played, live, file, payloads, received } = generatedRun(fault, seed);
    const { recording, report } = played;
    expect(report.strikes[0]?.atMs).not.toBeNull();
    const all = payloads.map((payload, index) => {
      const row = recording.messages.row[index] as number;
      return { ...recording.message(index), row, payload, connection: recording.messages.connection[index] };
    });
    for (const [key, messages] of Map.groupBy(all, ({ to, connection }) => `${to} ${connection}`)) {
      const textOf = (mark?: string) =>
        messages.flatMap(({ miss, payload }) => (miss === mark ? payload : [])).join('');
      const [got, whole, part] = [received.get(key) ?? '', textOf(), textOf('partlyRead')];
      expect(got.slice(0, whole.length), `seed ${seed}, ${key}`).toBe(whole);
      const rest = got.slice(whole.length);
      const isRight = part === '' ? rest === '' : rest !== '' && rest !== part && part.startsWith(rest);
      expect(isRight, `seed ${seed}, ${key}: got ${rest} of ${part}`).toBe(true);
    }
    for (const { miss } of all) marks.add(miss);
    const missed = all.filter(({ miss }) => miss !== undefined);
    for (const { miss, row, at, from, to, payload } of missed) {
      expect(arrowAt(recording, row)?.miss).toBe(miss);
      expect(describe(recording, row)).toMatch(/not delivered|never received|only the first part/);
      const { lines } = readRange(played, { from: at, to: at, around: at, nodes: [from, to] }).messages;
      if (payload !== '')
        expect(lines.find((line) => line.row === row)).toMatchObject({ who: `${from} ✕ ${to}`, miss });
    }
    const marksByArrival = new Map(all.map(({ at, from, to, miss }) => [`${at} ${from} ${to}`, miss]));
    const lanes = buildLanes(recording, played.scenario);
    const drawn = [recording, live].flatMap((one) => buildFlights(one, lanes));
    expect(drawn.filter(({ at, from, to, miss }) => marksByArrival.get(`${at} ${from} ${to}`) !== miss)).toEqual([]);
    const exported = perfettoText(played, { lanes, moments: [], faults: [] }).match(/"ph":"f".*received/g) ?? [];
    expect(exported).toHaveLength(missed.filter((one) => [one.from, one.to].every(isIn(lanes))).length);
    const stored = playedFromTrace(readTraceHeader(file, 'trace') as TraceFile).recording;
    expect(all.map((_, index) => stored.miss(index))).toEqual(all.map(({ miss }) => miss));
  }
  expect([...marks]).toEqual(expect.arrayContaining([undefined, ...(EXPECTED[fault] ?? [])]));
});

const isIn = (lanes: readonly { readonly name: string }[]) => (node: string) => lanes.some(({ name }) => name === node);

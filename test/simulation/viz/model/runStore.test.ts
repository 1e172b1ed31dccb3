import { describe, expect, test } from 'vitest';
import { type ForkChange, RUNS_MAX, RunStore } from '../../../../viz/model/runStore.ts';
import { resolvedScenario } from '../../resolvedScenario.ts';
import { finished } from '../../../support/finished.ts';

const short = {
  ...resolvedScenario('sentinel/primary-killed'),
  durationMs: 30_000,
  settlingMs: 5000,
  expects: { verdicts: {} },
};
const cut = { ...short, plan: [{ when: { atMs: 20_000 }, do: 'kill', target: 'the primary' }] };

describe('RunStore', () => {
  const runStore = new RunStore();
  const run = finished(runStore.open(cut, 3));

  test('RunStore opens a run with all the data that the web UI draws initially', () => {
    expect(run.fork).toBeNull();
    expect(run.records).toBeGreaterThan(10_000);
    expect(run.lanes.map(({ name }) => name)).toContain('redis-sentinel-2');
    expect(run.faults.map(({ kind }) => kind)).toEqual(['kill']);
    expect(run.beliefs.length).toBeGreaterThan(3);
  });

  test('RunStore explains a trace record, and reruns the scenario for details that were not stored', () => {
    const leader = run.moments.find(({ kind }) => kind === 'leader');
    const view = runStore.record(run.id, leader?.row as number);
    expect(view.why[0]).toContain('was elected in epoch');
    expect(view.why.join('\n')).toContain('kill: redis-main');
    const stream = run.words.indexOf('stream');
    const recording = runStore.recording(run.id);
    const row = recording.rows.word.findIndex((word) => word === stream);
    expect(recording.detail(row)).toBeNull();
    expect(JSON.parse(runStore.record(run.id, row).detail)).toMatchObject({ note: { kind: 'stream' } });
    expect(() => runStore.record(run.id, run.records)).toThrow('no record');
  });

  test("RunStore.ask returns a node's replies as of the given time", () => {
    expect(runStore.ask(run.id, 10_000_000, 'redis-main', [['ROLE'], ['INFO', 'replication']])).toEqual([
      expect.stringContaining('1) "master"'),
      expect.stringContaining('connected_slaves:2'),
    ]);
    expect(runStore.ask(run.id, 21_000_000, 'redis-main', [['ROLE']])[0]).toContain('no reply');
  });

  test('RunStore does background work after a node is queried, and repeating the query gives the same reply', () => {
    const other = new RunStore();
    const tiny = { ...cut, plan: [], durationMs: 1500, settlingMs: 0 };
    const [one, two] = [finished(other.open(tiny, 1)), finished(other.open(tiny, 2))];
    const steps = (): number => {
      let count = 0;
      while (other.tend()) count++;
      return count;
    };
    expect(steps()).toBe(0);
    const answer = other.ask(one.id, 1_000_000, 'redis-main', [['INFO', 'replication']]);
    expect(steps()).toBeGreaterThan(0);
    expect(other.ask(one.id, 1_000_000, 'redis-main', [['INFO', 'replication']])).toEqual(answer);
    steps();
    other.ask(two.id, 1_000_000, 'redis-main', [['PING']]);
    expect(steps()).toBeGreaterThan(3);
  });

  test('a fork first differs from its parent run at the time of the added step', () => {
    const atMicros = 10_000_001;
    const fork = finished(
      runStore.fork(run.id, { kind: 'plan', entries: [{ when: { atMicros }, do: 'kill', target: 'redis-replica-1' }] }),
    );
    expect(fork.fork?.parent).toBe(run.id);
    expect(runStore.difference(run.id, fork.id)?.at).toBe(atMicros);
    expect(runStore.difference(run.id, run.id)).toBeNull();
  });

  test('RunStore can fork a run by changing one setting', () => {
    const change = {
      kind: 'setting',
      process: 'sentinels',
      directive: 'sentinel down-after-milliseconds mymain',
      value: '6000',
    } as const;
    const slower = finished(runStore.fork(run.id, change));
    const switchedAt = (moments: typeof run.moments): number =>
      moments.find(({ kind }) => kind === 'promotion')?.at ?? Infinity;
    expect(switchedAt(slower.moments)).toBeGreaterThan(switchedAt(run.moments) + 2_000_000);
    expect(() => finished(runStore.fork(run.id, { ...change, process: 'nobody' }))).toThrow("unknown process 'nobody'");
  });

  test.each([
    [
      { kind: 'plan', entries: [{ when: { atMicros: -1 }, do: 'kill' }] },
      'fork: plan[1].when.atMicros: must be an integer',
    ],
    [{ kind: 'plan', entries: [null] }, 'fork: plan[1]'],
    [{ kind: 'plan', entries: Array.from({ length: 1000 }, () => cut.plan[0]) }, 'fork: plan'],
    [{ kind: 'plan', entries: [{ when: { atMicros: 1 }, do: 'nonsense' }] }, "no fault or action named 'nonsense'"],
    [{ kind: 'setting', process: 'data', directive: 'maxmemory', value: 'x'.repeat(500) }, 'fork: topology'],
  ] as const)("an invalid or oversized change to a run's plan or settings is rejected (case %#)", (change, message) => {
    expect(() => finished(runStore.fork(run.id, change as unknown as ForkChange))).toThrow(message);
  });

  test('RunStore evicts the least recently used run without forks, and reports it as no longer open', () => {
    const tiny = { ...cut, plan: [], durationMs: 100, settlingMs: 0 };
    const first = new RunStore();
    const ids = Array.from({ length: RUNS_MAX + 1 }, (_, seed) => finished(first.open(tiny, seed)).id);
    expect(() => first.recording(ids[0] as number)).toThrow('no longer open');
    expect(first.recording(ids[1] as number).count).toBeGreaterThan(0);
    const next = finished(first.open(tiny, RUNS_MAX + 1)).id;
    expect(first.openRuns()).toEqual([...ids.slice(3), ids[1], next]);
  });

  test('RunStore keeps the run that the timeline draws, however many others are opened', () => {
    const tiny = { ...cut, plan: [], durationMs: 100, settlingMs: 0 };
    const store = new RunStore();
    const { id, words, nodes } = finished(store.open(tiny, 1));
    const edges = Float64Array.of(0, 1000);
    store.slice(id, { edges, words: new Uint8Array(words.length), laneOf: new Int16Array(nodes.length), lanes: 1 });
    for (let seed = 0; seed < RUNS_MAX; seed++) finished(store.open(tiny, seed));
    expect([store.openRuns().length, store.openRuns()[0]]).toEqual([RUNS_MAX, id]);
  });
});

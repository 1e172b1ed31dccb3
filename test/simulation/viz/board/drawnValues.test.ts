/**
 * Compares the values that the web UI draws with INFO, CLUSTER NODES and the disk, at each lesson step and at random
 * times of other runs. Also tests that no effect is shown before its message arrives.
 */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { onArrival, stagedScenario } from '../../../../scenarios/catalog/lessons/lesson.ts';
import { type Lesson, lessons, resolve } from '../../../../scenarios/index.ts';
import type { ResolvedScenario } from '../../../../sim/model/scenario.ts';
import { KIND } from '../../../../sim/base/time/kinds.ts';
import { findAnchors } from '../../../../viz/model/anchors.ts';
import type { Recording } from '../../../../viz/model/recording.ts';
import { type RunView, RunStore } from '../../../../viz/model/runStore.ts';
import { Board, type BoardServer } from '../../../../viz/model/story/boardState.ts';
import { scenarioWithFile } from '../../../../viz/worker/files.ts';
import { readSeedFile } from '../../../support/lessonRuns.ts';
import { finished } from '../../../support/finished.ts';
import { REPLY_MICROS, keysOnDisk, truthAt } from '../../../support/serverTruth.ts';
import { fewerInCi } from '../../../support/tiers.ts';
import { tallyOf } from '../../../../viz/model/mechanism/tallies.ts';
import { sample } from '../../../support/sample.ts';

const PING_BYTES = 14;

/** Compares the drawn values with the servers' state at the time `at`. Returns the number of servers that replied. */
const compare = (store: RunStore, run: RunView, at: number, where: string): number => {
  const { scenario, seed } = store.played(run.id, true);
  const { servers, slots } = new Board(run).stateAt(at);
  const all = truthAt(scenario, seed, at);
  for (const { name, info, nodes, directory, rdbBytes, aofBytes } of all) {
    const drawn = servers.find((one) => one.name === name) as BoardServer;
    const same = (what: string, value: unknown, truth: unknown) =>
      expect.soft(value, `${where}: ${what} of ${name}`).toEqual(truth);
    same('sizes', [drawn.files?.rdb?.bytes ?? null, drawn.files?.aof?.bytes ?? null], [rdbBytes, aofBytes]);
    for (const file of ['rdb', 'aof'] as const) {
      const keys = drawn.files?.[file]?.keys?.map(({ key, items }) => `${key} = ${items[0]}`).sort();
      if (keys !== undefined) same(`keys in the ${file}`, keys, keysOnDisk(directory, file));
    }
    if (drawn.state === 'dead') same('status', [drawn.replication, drawn.cluster, info], [undefined, undefined, {}]);
    if (info['master0'] !== undefined)
      same('known sentinels', (drawn.peers?.length ?? 0) + 1, Number(/sentinels=(\d+)/.exec(info['master0'])?.[1]));
    if (info['master_replid'] === undefined || drawn.condition === 'loading') continue;
    same('role', drawn.holds === name, info['role'] === 'master');
    // A primary's timer may add a PING to the stream before the request for INFO has arrived.
    const soon = new Board(run).stateAt(at + 2000).servers.find((one) => one.name === name)?.replication?.offset;
    const offset = Number(info['master_repl_offset']);
    const hasPinged =
      info['role'] === 'master' && (soon ?? 0) >= offset && drawn.replication?.offset === offset - PING_BYTES;
    same('replication', drawn.replication, {
      id: info['master_replid'],
      offset: hasPinged ? offset - PING_BYTES : offset,
      backlogFrom: Number(info['repl_backlog_first_byte_offset']) || null,
    });
    if (typeof drawn.card?.keys === 'number') same('keys', drawn.card.keys, Number(/\d+/.exec(info['db0'] ?? '0')));
    const myself = nodes.find(({ flags }) => flags.includes('myself'));
    if (myself === undefined) continue;
    const flagged = (flag: string) => nodes.flatMap((node) => (node.flags.includes(flag) ? [node.name] : [])).sort();
    const open = (arrow: string) =>
      myself.slots.filter((one) => one.includes(arrow)).map((one) => parseInt(one.slice(1)));
    same('cluster', drawn.cluster, {
      isOk: info['cluster_state'] === 'ok',
      isAlone: nodes.length - flagged('handshake').length === 1,
      busPort: myself.busPort,
      suspected: flagged('fail?'),
      failed: flagged('fail'),
      migrating: open('->-'),
      importing: open('-<-'),
    });
    const claimed = myself.slots.filter((one) => !one.startsWith('['));
    same('slots', drawn.slots.replace(' …', ''), claimed.slice(0, 2).join(', '));
    // Where two nodes claim a slot, the bar shows the one with the newer epoch.
    for (const slot of claimed.flatMap((range) => range.split('-').map(Number))) {
      const owner = slots.find(({ first, last }) => first <= slot && slot <= last)?.owner;
      const epochs = all.flatMap((one) => one.nodes.filter((node) => node.name === owner).map(({ epoch }) => epoch));
      same(`slot ${slot} at ${owner}`, owner === name || Math.max(...epochs) >= myself.epoch, true);
    }
  }
  return all.filter(({ info }) => 'run_id' in info).length;
};

/**
 * Whether the servers' replies to a request at the time `at` describe their state at that time. A timer in the next 2 ms
 * could change it. So could a blocked server, which handles what it has already received before it replies.
 */
const isQuiet = (recording: Recording, at: number): boolean => {
  const { rows } = recording;
  const first = recording.firstAt(at);
  const seen = new Set<number | undefined>();
  for (let row = first; row < recording.firstAt(at + REPLY_MICROS); row++) {
    if (!seen.has(rows.node[row]) && rows.kind[row] === KIND.resume) return false;
    seen.add(rows.node[row]);
  }
  return (rows.at[first] ?? 0) > at + 2000;
};

test.each(lessons.map((lesson) => [lesson.name, lesson] as const))(
  "the drawn values match the servers' state at each step of the lesson %s",
  (_name, lesson) => {
    const store = new RunStore();
    const run = finished(store.open(resolve(stagedScenario(lesson), readSeedFile), lesson.seed));
    const anchors = findAnchors(
      store.recording(run.id),
      lesson.steps.map(({ when }) => when),
    );
    for (const [index, { key }] of lesson.steps.entries()) {
      const at = anchors[index]?.at ?? NaN;
      const running = new Board(run)
        .stateAt(at)
        .servers.filter(({ state, condition }) => state !== 'dead' && !condition);
      expect.soft(compare(store, run, at, key), `${key}: servers that replied`).toBeGreaterThanOrEqual(running.length);
    }
  },
);

test.each(
  fewerInCi(
    [
      'cluster/minority-partition',
      'persistence/power-loss-everysec',
      'cluster/removing-a-node',
      'cluster/replica-migration',
      'cluster/chaos',
      'replication/link-cut',
      'replication/chaos',
      'persistence/chaos',
      'sentinel/primary-isolated',
      'sentinel/helm-rolling-update',
    ],
    2,
  ),
)("the drawn values match the servers' state at random times of %s", (name) => {
  const store = new RunStore();
  const scenario = scenarioWithFile(name);
  const run = finished(store.open(scenario, 1));
  const times = sample(
    fc
      .noBias(fc.integer({ min: 1e6, max: scenario.durationMs * 1000 - 1e4 }))
      .filter((at) => isQuiet(store.recording(run.id), at)),
    12,
  );
  expect(Math.max(...fewerInCi(times, 4).map((at) => compare(store, run, at, `${at} µs`)))).toBeGreaterThan(0);
});

test.each(['one-write', 'one-replica'])(
  'in the lesson %s, the diagram shows a written value or an OK only once its message has arrived',
  (name) => {
    const lesson = lessons.find((one) => one.name === name) as Lesson;
    const run = finished(new RunStore().open(resolve(stagedScenario(lesson), readSeedFile), lesson.seed));
    const board = new Board(run);
    const flights = run.board.flights.filter(({ text }) => /^(?:OK|SET x \d)$/.test(text));
    expect(flights.length).toBeGreaterThan(1);
    for (const { at, to, text } of flights) {
      const hasEffect = (time: number): boolean => {
        const { servers, clients } = board.stateAt(time, true);
        if (text === 'OK') return clients[0]?.told === 'acknowledged';
        return JSON.stringify(servers.find((one) => one.name === to)?.card?.data).includes(`["${text.at(-1)}"]`);
      };
      expect([hasEffect(at - 1), hasEffect(at + 50)], `${text} to ${to}`).toEqual([false, true]);
    }
  },
);

test('the board counts a vote only once it has reached the candidate', () => {
  const { scenario } = lessons.find(({ name }) => name === 'one-failover') as Lesson;
  const store = new RunStore();
  const run = finished(store.open(scenario as ResolvedScenario, 2));
  const [vote] = findAnchors(store.recording(run.id), [onArrival('any', 'any', 'vote=')]);
  const countAt = (micros: number) => tallyOf(new Board(run).stateAt((vote?.at ?? NaN) + micros).servers)?.count;
  expect([countAt(-1), countAt(0)]).toEqual([1, 2]);
});

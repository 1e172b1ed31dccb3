/** Compares the writes, sentinels and pods that the board shows with the nodes' replies at the same instant. */
import { describe, expect, test } from 'vitest';
import type { ResolvedScenario } from '../../../../../sim/model/scenario.ts';
import { runScenario } from '../../../../../sim/run/run.ts';
import { tallyOf } from '../../../../../viz/model/mechanism/tallies.ts';
import { Board, type BoardServer } from '../../../../../viz/model/story/boardState.ts';
import { type RunView, RunStore } from '../../../../../viz/model/runStore.ts';
import { resolvedScenario } from '../../../resolvedScenario.ts';
import { finished } from '../../../../support/finished.ts';
import { fewerInCi } from '../../../../support/tiers.ts';

const runStore = new RunStore();

/** Reduces the workload to clients whose every write adds one member to a set. */
const setsOnly = (scenario: ResolvedScenario): ResolvedScenario => ({
  ...scenario,
  plan: JSON.parse(JSON.stringify(scenario.plan).replaceAll(/,"P\d"/g, '')) as ResolvedScenario['plan'],
  workload: { clients: scenario.workload.clients.filter(({ kind }) => kind === 'setAdd'), probes: [] },
});
const open = (name: string, change: (scenario: ResolvedScenario) => ResolvedScenario = (same) => same): RunView =>
  finished(runStore.open(change(resolvedScenario(name)), 1));
const serversAt = (run: RunView, seconds: number): readonly BoardServer[] =>
  new Board(run).stateAt(seconds * 1e6).servers;
const serverAt = (run: RunView, seconds: number, name: string): BoardServer | undefined =>
  serversAt(run, seconds).find((server) => server.name === name);

const quoted = (reply: string): readonly string[] => [...reply.matchAll(/"([^"]*)"/g)].map(([, word = '']) => word);

const membersAt = ({ id }: RunView, seconds: number, node: string): ReadonlySet<string> => {
  const keys = quoted(runStore.ask(id, seconds * 1e6, node, [['KEYS', '*']])[0] ?? '');
  const sets =
    keys.length === 0
      ? []
      : runStore.ask(
          id,
          seconds * 1e6,
          node,
          keys.map((key) => ['SMEMBERS', key]),
        );
  return new Set(sets.flatMap((set, index) => quoted(set).map((member) => `${keys[index]} ${member}`)));
};

describe('the write counts of a node on the board', () => {
  test.each(
    fewerInCi([
      ['sentinel/minority-primary', [14.003, 21.003]],
      ['lessons/which-replica', [13.003, 24.003, 35.003]],
      ['lessons/unpersisted-primary', [9.003, 25.003]],
    ]),
  )('in %s, the diagram shows how many writes each node has, and how many the newest primary lacks', (name, times) => {
    const run = open(name, setsOnly);
    let compared = 0;
    for (const seconds of times) {
      const running = serversAt(run, seconds).filter(({ kind, state }) => kind === 'data' && state !== 'dead');
      const members = new Map(running.map((server) => [server.name, membersAt(run, seconds, server.name)]));
      for (const { name: node, holding } of running) {
        const own = [...(members.get(node) ?? [])];
        const newest = members.get(holding?.newest ?? node);
        expect(holding, `${node} at ${seconds} s`).toMatchObject({
          count: own.length,
          diverged: own.filter((member) => newest?.has(member) !== true).length,
        });
        compared += own.length;
      }
    }
    expect(compared).toBeGreaterThan(500);
  });

  test("after a power loss, the board keeps a node's writes on disk and shows none in memory", () => {
    const run = open('lessons/two-sentinels', setsOnly);
    const [before, dead] = [serverAt(run, 9.999, 'n1')?.holding, serverAt(run, 20, 'n1')?.holding];
    expect(before?.onDisk).toBeGreaterThan(100);
    expect(before?.onDisk).toBeLessThan(before?.count ?? 0);
    expect(dead).toMatchObject({ count: 0, onDisk: before?.onDisk });
    const lost = (before?.count ?? 0) - (dead?.onDisk ?? 0);
    expect(run.report.ledger.lost).toBeLessThanOrEqual(lost);
  });

  test('a primary that restarts without files is empty, while its replicas still have the writes', () => {
    const run = open('lessons/unpersisted-primary', setsOnly);
    const restart = run.lanes.find(({ name }) => name === 'n1')?.spans.findLast(({ state }) => state === 'primary');
    const seconds = (restart?.from ?? 0) / 1e6 + 0.0001;
    expect(serverAt(run, seconds, 'n1')?.holding).toMatchObject({ isEmpty: true, count: 0 });
    const replica = serverAt(run, seconds, 'n2')?.holding;
    expect(replica?.diverged).toBeGreaterThan(100);
    expect(replica?.diverged).toBe(replica?.count);
  });

  test('the diagram shows no diverged writes between primaries of different cluster shards', () => {
    const run = open('cluster/moved-replica-elected');
    const primaries = serversAt(run, run.endAt / 1e6 - 0.001).filter(({ state }) => state === 'primary');
    expect(primaries.map(({ holding }) => holding?.diverged)).toEqual([0, 0, 0]);
  });
});

describe('sentinels on the board', () => {
  test.each(
    fewerInCi([
      ['lessons/quorum-and-majority', [11, 16, 30]],
      ['lessons/two-sentinels', [12, 14, 26, 36]],
      ['sentinel/minority-primary', [16, 18.5, 30]],
      ['incidents/redis-7753', [15, 30, 45, 60]],
    ]),
  )("in %s, the board's SDOWN, ODOWN and required votes match SENTINEL MASTERS", (name, times) => {
    const run = open(name);
    let compared = 0;
    for (const seconds of times) {
      for (const { name: node, suspicion } of serversAt(run, seconds)) {
        if (suspicion === undefined) continue;
        const words = quoted(runStore.ask(run.id, seconds * 1e6, node, [['SENTINEL', 'MASTERS']])[0] ?? '');
        const field = (key: string): string => words[words.indexOf(key) + 1] ?? '';
        const quorum = Number(field('quorum'));
        expect({ ...suspicion, suspect: suspicion.suspect !== null }, `${node} at ${seconds} s`).toMatchObject({
          suspect: field('flags').includes('s_down'),
          isOdown: field('flags').includes('o_down'),
          quorum,
          needed: Math.max(quorum, Math.floor((Number(field('num-other-sentinels')) + 1) / 2) + 1),
        });
        compared++;
      }
    }
    expect(compared).toBeGreaterThan(3);
  });

  test('the vote tally shows a missed quorum and a lost election', () => {
    const missed = open('lessons/quorum-and-majority');
    expect(tallyOf(serversAt(missed, 11))).toBeNull();
    expect(tallyOf(serversAt(missed, 16))).toEqual({
      stage: 'suspected',
      name: 'n1',
      count: 3,
      needed: 4,
      voters: ['s1', 's2', 's3'],
    });
    const alone = open('lessons/two-sentinels');
    expect(tallyOf(serversAt(alone, 15))).toEqual({
      stage: 'running',
      name: 'n2-sentinel',
      count: 1,
      needed: 2,
      voters: ['n2-sentinel'],
    });
    expect(tallyOf(serversAt(alone, 28))).toMatchObject({ stage: 'lost', count: 1, needed: 2 });
  });
});

describe('node conditions on the board', () => {
  test('a primary is blocked for as long as its slow command runs', () => {
    const run = open('lessons/slow-command');
    expect([9.9, 10.1, 18.9, 19.2].map((seconds) => serverAt(run, seconds, 'n1')?.condition)).toEqual([
      undefined,
      'blocked',
      'blocked',
      undefined,
    ]);
  });

  test("the board shows a replica's priority only if it is not the default", () => {
    const run = open('lessons/which-replica');
    expect(['n2', 'n4'].map((name) => serverAt(run, 5, name)?.priority)).toEqual([undefined, 0]);
  });

  test(
    'the diagram shows each pod as pending, not ready and then ready during a rolling update',
    { tags: 'nightly' },
    () => {
      const run = open('sentinel/helm-rolling-update');
      const pods = run.board.conditions.filter(({ pod }) => pod.length > 0);
      expect(pods.length).toBeGreaterThanOrEqual(3);
      for (const { pod } of pods)
        expect(pod.slice(-3).map(({ value }) => value)).toEqual(['pending', 'notReady', 'ready']);
      expect(pods.flatMap(({ pod }) => pod.map(({ value }) => value))).toContain('terminating');
      expect(run.report.traceHash).toBe(runScenario(resolvedScenario('sentinel/helm-rolling-update'), 1).traceHash);
    },
  );
});

test("the diagram does not mark a node's outdated value as erased after a restart or a full sync", () => {
  const run = open('lessons/cluster-failover');
  const states = [9, 16.5, 18].flatMap((seconds) => serverAt(run, seconds, 'n1')?.card?.data.map(({ state }) => state));
  expect(states).toEqual(['held', 'held', 'held']);
});

test("in a run with many writes, the node cards do not list the workload's keys", () => {
  const run = open('lessons/lost-majority');
  expect(['n1', 'n3', 'n5'].map((node) => serverAt(run, 17, node)?.card?.data)).toEqual([[], [], []]);
});

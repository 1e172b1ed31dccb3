/** Tests runs with a declared dataset size against times calculated from the declared speeds, and against INFO. */
import { describe, expect, test } from 'vitest';
import type { VersionName } from '../../engine/index.ts';
import { atSize } from '../../scenarios/api/atSize.ts';
import { at, command, fullDisk, kill, terminate } from '../../scenarios/authoring/plan.ts';
import { clusterTopology, sentinelTopology } from '../../scenarios/authoring/topologies.ts';
import { baselineScenario } from '../../scenarios/check/caseScenario.ts';
import { changeOf } from '../../scenarios/check/findings/deploymentChange.ts';
import { proceduresOf } from '../../scenarios/check/findings/procedures.ts';
import { rolloutScenario } from '../../scenarios/check/findings/steps.ts';
import { disconnected } from '../../scenarios/check/sizeScenarios.ts';
import { runScenario } from '../../sim/index.ts';
import { SteppedRun, queryServer } from '../../sim/run/steppedRun.ts';
import type { PlanEntry, ResolvedScenario } from '../../sim/model/scenario.ts';
import type { Speeds } from '../../sim/model/topology/size.ts';
import type { Topology } from '../../sim/model/topology/topology.ts';
import { cachedRuns, testEveryScenario } from './everyScenario.ts';
import { safetyProblems } from './resolvedScenario.ts';
import { fewerInCi } from '../support/tiers.ts';

const MB = 1024 * 1024;
const SPEEDS = { network: 1000, disk: 1000, save: 100, load: 200, write: 500, flush: 1000, fork: 100_000 };
const NO_LIMIT = 'client-output-buffer-limit replica 0 0 0';

interface Setup {
  readonly directives?: readonly string[];
  readonly speeds?: Partial<Speeds>;
  readonly version?: VersionName;
  readonly replicas?: number;
}

/** Returns a Sentinel deployment with 2,000 MB of data and a write rate of 5 MB/s. */
const deployment = ({ directives = [], speeds, version = 'redis-7.0', replicas = 1 }: Setup = {}): Topology => {
  const plain = sentinelTopology({
    replicas,
    sentinels: 1,
    quorum: 1,
    placement: 'apart',
    restart: 'always',
    downAfterMs: 120_000,
    directives: ['save 3600 1', ...directives].map((line) => line.split(' ')),
  });
  const inBytes = Object.entries({ ...SPEEDS, ...speeds }).map(([name, speed]) => [name, speed * MB]);
  return {
    ...plain,
    processes: plain.processes.map((process) => ({ ...process, version })),
    size: { data: 2000 * MB, writeRate: 5 * MB, speeds: Object.fromEntries(inBytes) },
  };
};

const planned = (topology: Topology, ...plan: PlanEntry[]): ResolvedScenario => ({
  ...baselineScenario(topology),
  plan,
  durationMs: 30_000,
  settlingMs: 10_000,
});

const sizeOf = (scenario: ResolvedScenario | undefined) => {
  if (scenario === undefined) throw new Error('no scenario');
  const report = runScenario(scenario, 1);
  expect(safetyProblems(report)).toEqual([]);
  if (report.outcome?.size === undefined) throw new Error('no size in the outcome');
  return { ...report.outcome.size, report };
};

const resynced = (topology: Topology) => {
  const scenario = disconnected(2000)(topology)?.scenario;
  return sizeOf(scenario && { ...scenario, durationMs: 35_000, settlingMs: 10_000 });
};

const near = (seconds: number) => expect.toSatisfy((ms: number) => Math.abs(ms / 1000 - seconds) < 1 + seconds * 0.04);

testEveryScenario(/^size\//, fewerInCi([1, 2, 3]), cachedRuns());

test('INFO reports memory, keys and offset growth that match the declared size and write rate', () => {
  const infoAt = (seconds: number) => {
    const visit = new SteppedRun(planned(deployment()), 1);
    visit.advance(seconds * 1e6);
    const text = JSON.stringify(queryServer(visit.world, 'n2', [['INFO']]));
    return (name: string) => Number(new RegExp(`\\\\n${name}[:=](\\d+)`).exec(text)?.[1]);
  };
  const [early, late] = [infoAt(20), infoAt(30)];
  expect(late('used_memory') / MB).toBeCloseTo(2000, -1.3);
  expect(late('db0:keys') / 1024).toBeCloseTo(2000, -1.3);
  expect((late('master_repl_offset') - early('master_repl_offset')) / MB).toBeCloseTo(50, 0);
});

describe('the duration of a full sync', () => {
  // The expected time is the transfer, 2 s to free the old data and 10 s to load. The writes made meanwhile are then
  // applied at 500 MB/s.
  test.each<[string, Setup, number]>([
    ['limited by the save', {}, 20 + 2 + 10],
    ['limited by the network', { speeds: { network: 55 } }, (2000 / 55 + 2 + 10) * 1.1],
    ['limited by the disk', { speeds: { disk: 50 } }, 40 + 2 + 40],
    ['through a file on the primary', { directives: ['repl-diskless-sync no'] }, 20 + 2 + 2 + 10],
    ['with a lazy flush', { directives: ['replica-lazy-flush yes'] }, 20 + 10],
    ['loaded directly from the socket', { directives: ['repl-diskless-load swapdb'] }, 20],
    ['on Redis 6.2', { version: 'redis-6.2' }, 20 + 2 + 2 + 10],
    ['on Redis 8.8', { version: 'redis-8.8' }, 20 + 2 + 10],
    [
      'with dual-channel replication',
      { version: 'valkey-9', directives: ['dual-channel-replication-enabled yes'] },
      20 + 10,
    ],
  ])('a full sync takes the sum of the times of its stages: %s', (_, setup, seconds) => {
    const size = resynced(deployment({ ...setup, directives: [NO_LIMIT, ...(setup.directives ?? [])] }));
    expect(size).toMatchObject({ fullSyncs: 1, loops: [], unfinished: [], longestSyncMs: near(seconds) });
    expect(size.report.outcome?.redundancy).toMatchObject({ value: { state: 'restored' } });
  });
});

test('a full sync loops if the output buffer limit is too small, and completes otherwise', () => {
  // The sync takes 32 s at a write rate of 5 MB/s, so the output buffer needs 160 MB.
  const at160 = (limit: number) =>
    resynced(deployment({ directives: [`client-output-buffer-limit replica ${limit}mb 0 0`] }));
  expect(at160(140).loops).toMatchObject([{ node: 'n2', cause: 'outputBuffer' }]);
  expect(at160(180)).toMatchObject({ loops: [], interruptions: [] });
});

test('a replica that frees its data for longer than repl-timeout keeps its link', () => {
  const size = resynced(deployment({ directives: [NO_LIMIT, 'repl-timeout 15'], speeds: { flush: 100 } }));
  expect(size).toMatchObject({ interruptions: [], longestSyncMs: near(50) });
});

test.each([
  ['a snapshot', []],
  ['an AOF', ['appendonly yes']],
])('a restarted primary loads %s, and its clients wait', (_, directives) => {
  const { longestLoadMs, report } = sizeOf(planned(deployment({ directives, replicas: 0 }), kill(at(20_000), 'n1')));
  expect(longestLoadMs).toEqual(near(10));
  expect(report.outcome?.availability.downtime).toMatchObject({ value: { totalMs: near(10.5) } });
});

test.each([
  [false, 25],
  [true, 35],
])('with afterSyncs: %s, a step at 25 s runs at %i s if a server loads for 10 s', (afterSyncs, seconds) => {
  const later = command({ atMs: 25_000, jitterMs: 1, afterSyncs }, 'n1', 'PING');
  const { report } = sizeOf(planned(deployment({ replicas: 0 }), kill(at(20_000), 'n1'), later));
  expect(report.strikes[1]?.atMs).toEqual(near(seconds));
});

test('each step of a rollout waits until the servers have loaded and synced', () => {
  const slow = (...directives: string[]) => deployment({ directives, speeds: { load: 20 } });
  const change = changeOf(slow(NO_LIMIT), slow(NO_LIMIT, 'timeout 300'));
  const staged = proceduresOf(change, [], null).findLast((steps) => steps.some(({ kind }) => kind === 'failOver'));
  const scenario = rolloutScenario(change, staged ?? []);
  const { longestLoadMs, stopsDuringSync, report } = sizeOf(scenario);
  expect([longestLoadMs, stopsDuringSync, report.failovers?.length, report.ledger.lost]).toEqual([near(100), 0, 1, 0]);
  const hurried = JSON.parse(JSON.stringify(scenario).replaceAll('"afterSyncs":true', '"afterSyncs":false'));
  expect(runScenario(hurried, 1).failovers).toMatchObject([{ switchedMs: null }]);
});

test.each([2, 20, 200])('a primary that needs a replica accepts a declared dataset of %i GB', (gigabytes) => {
  const topology = deployment({ directives: ['min-replicas-to-write 1'] });
  const size = { writeRate: 5 * MB, data: gigabytes * 1024 * MB };
  const { unfilled, report } = sizeOf(planned({ ...topology, size }, command(at(20_000), 'n1', 'PING')));
  expect([unfilled, report.failures]).toEqual([undefined, []]);
});

test('if the save at shutdown exceeds the grace period, all writes since the previous snapshot are lost', () => {
  const stopped = (graceMs: number) =>
    sizeOf({
      ...planned(deployment({ replicas: 0 }), terminate(at(20_000), 'n1', { forMs: 500, graceMs })),
      durationMs: 50_000,
    });
  expect(stopped(25_000)).toMatchObject({ interruptions: [], report: { ledger: { lost: 0 } } });
  const { interruptions, report } = stopped(15_000);
  expect(interruptions).toMatchObject([{ cause: 'grace', atMs: near(35) }]);
  // The loss covers an hour between saves, plus twice the 20 s that a save takes.
  const bytes = (3601 + 40) * 5 * MB;
  expect(report.outcome?.data).toMatchObject({
    value: { extent: 'snapshot', atSize: { bytes, writes: bytes / 1024 } },
  });
});

test('BGSAVE fails if the free disk space is less than the declared dataset size', () => {
  const failed = (room: number) =>
    sizeOf({
      ...planned(deployment(), fullDisk(at(19_000), 'n1', 40_000, room * MB), command(at(20_000), 'n1', 'BGSAVE')),
      durationMs: 50_000,
    }).report.marks['snapshotFailed'] !== undefined;
  expect([failed(1900), failed(2100)]).toEqual([true, false]);
});

test('the declared dataset size is divided among the shards of a cluster', () => {
  const cluster = clusterTopology({ primaries: 3, replicasEach: 1, directives: [NO_LIMIT.split(' ')] });
  const size = { ...deployment().size, data: 6000 * MB, writeRate: 15 * MB };
  expect(resynced({ ...cluster, size })).toMatchObject({ loops: [], longestSyncMs: near(32) });
});

test('a run fails if a fault is injected before the declared dataset has been written', () => {
  const { unfilled, report } = sizeOf(planned(deployment(), kill(at(0), 'n2')));
  expect([report.ok, report.failures]).toEqual([false, expect.arrayContaining([unfilled?.text])]);
});

test('a large dataset lengthens a step-by-step run as much as it lengthens a normal run', () => {
  const scenario = planned(deployment({ replicas: 0 }), kill(at(20_000), 'n1'));
  const visit = new SteppedRun(scenario, 1);
  visit.advance(Infinity);
  expect(visit.world.scenario.durationMs).toBe(sizeOf(scenario).durationMs);
  expect(visit.at / 1000).toEqual(near(50));
});

test.each(['sentinel/chaos', 'cluster/chaos', 'persistence/chaos'])(
  '%s violates no safety invariant with a 1 GB dataset',
  (name) => {
    for (const seed of fewerInCi([1, 2, 3, 4, 5, 6, 7, 8])) {
      const report = runScenario(atSize(name, { data: '1GB', writeRate: '4MB/s' }), seed);
      expect({ seed, problems: safetyProblems(report) }).toEqual({ seed, problems: [] });
    }
  },
);

/** Tests that expected unavailability follows the settings that SENTINEL SET has changed, in the engine and in Redis. */
import { describe, expect, test } from 'vitest';
import { runScenario } from '../../scenarios/api/runScenario.ts';
import { sentinelChaos } from '../../scenarios/catalog/sentinel/chaos.ts';
import type { PlanEntry, Topology, VerdictReport } from '../../sim/index.ts';
import type { ProcessSpec } from '../../sim/model/topology/topology.ts';
import { requireRedis } from '../support/requireRedis.ts';

const ALL = ['s1', 's2', 's3'];

const send = (targets: readonly string[], line: string, atMs = 5000): PlanEntry[] =>
  targets.map((target) => ({ when: { atMs }, do: 'command', target, with: { argv: line.split(' ') } }));
const set = (targets: readonly string[], options: string): PlanEntry[] =>
  send(targets, `SENTINEL SET mymain ${options}`);
const stop = (target: string, atMs = 8000): PlanEntry => ({ when: { atMs }, do: 'stop', target });
const restart = (targets: readonly string[]): PlanEntry[] =>
  targets.map((target) => ({ when: { atMs: 6000 }, do: 'kill', target }));

const ONE_SENTINEL_AND_PRIMARY = [stop('s1'), stop('n1', 9000)];
const TOO_FEW = '2 of 3 sentinels can vote, but 3 are required';
const AVAILABLE = 'no unavailability at the end';
/** Makes a replica replicate from the other one, which sentinels correct after `failover-timeout`. */
const CHAINED = send(['n3'], 'REPLICAOF 10.0.0.2 6379', 8000);

type Change = (sentinel: ProcessSpec) => ProcessSpec;

const withQuorum3: Change = (spec) => ({
  ...spec,
  directives: spec.directives.map((words) => (words[1] === 'monitor' ? words.with(5, '3') : words)),
});

const stallOf = (
  plan: readonly PlanEntry[],
  change: Change = (same) => same,
  binary?: string,
): VerdictReport | undefined => {
  const topology = sentinelChaos.topology as Topology;
  const processes = topology.processes.map((spec) => (spec.kind === 'sentinel' ? change(spec) : spec));
  const scenario = {
    ...sentinelChaos,
    topology: { ...topology, processes },
    plan,
    durationMs: 14_000,
    settlingMs: 40_000,
  };
  const { verdicts } = runScenario(scenario, 1, binary === undefined ? {} : { binary });
  return verdicts.find(({ name }) => name === 'stall-is-excusable');
};

const CASES: readonly (readonly [about: string, plan: readonly PlanEntry[], detail: string, change?: Change])[] = [
  ['a raised quorum prevents a failover', [...set(ALL, 'QUORUM 3'), ...ONE_SENTINEL_AND_PRIMARY], TOO_FEW],
  [
    'a quorum that is raised only on the remaining sentinels prevents a failover',
    [...set(['s2', 's3'], 'quorum 3'), ...ONE_SENTINEL_AND_PRIMARY],
    TOO_FEW,
  ],
  [
    'a sentinel that keeps its lower quorum leads a failover',
    [...set(['s1', 's2'], 'quorum 3'), ...ONE_SENTINEL_AND_PRIMARY],
    AVAILABLE,
  ],
  [
    'a lowered quorum is not blamed if no replica is left',
    [...set(['s3'], 'quorum 2'), stop('n2'), stop('n3'), ...ONE_SENTINEL_AND_PRIMARY],
    'no replica can be promoted',
    withQuorum3,
  ],
  [
    'a quorum that is lowered only on a stopped sentinel does not help',
    [...set(['s1'], 'quorum 2'), ...ONE_SENTINEL_AND_PRIMARY],
    TOO_FEW,
    withQuorum3,
  ],
  [
    'a raised quorum survives a restart',
    [...set(ALL, 'quorum 3'), ...restart(ALL), ...ONE_SENTINEL_AND_PRIMARY],
    TOO_FEW,
  ],
  [
    'a lowered quorum is lost with a rewritten configuration file',
    [...set(ALL, 'quorum 2'), ...restart(['s2', 's3']), stop('s1', 12_000), stop('n1', 13_000)],
    TOO_FEW,
    (spec) => ({ ...withQuorum3(spec), configFile: 'rewritten' }),
  ],
  [
    'a raised failover-timeout delays the correction of a replica',
    [...set(ALL, 'failover-timeout 170000'), ...CHAINED],
    'wait for failover-timeout (170 s)',
  ],
  [
    'a raised failover-timeout survives a restart',
    [...set(ALL, 'failover-timeout 170000'), ...restart(ALL), ...CHAINED],
    'wait for failover-timeout (170 s)',
  ],
  [
    'a raised failover-timeout delays the second attempt at a failover',
    [
      ...set(ALL, 'failover-timeout 170000'),
      ...send(['n2', 'n3'], 'CONFIG SET replica-priority 0', 100),
      stop('n1', 6000),
      ...send(['n2', 'n3'], 'CONFIG SET replica-priority 100', 13_900),
    ],
    'will not retry for 340 s',
  ],
  [
    'a lowered down-after-milliseconds makes a replica too stale to be promoted',
    [
      ...send(ALL, 'SENTINEL SET mymain down-after-milliseconds 500', 1000),
      stop('n3', 2000),
      { when: { atMs: 3000 }, do: 'partition', with: { groups: [['n1'], ['n2']] } },
      { when: { atMs: 3100 }, do: 'reset', target: 'n2' },
      stop('n1', 11_000),
    ],
    'n2 lost its replication link at 3.1',
  ],
];

const tests = (binary?: string): void => {
  for (const [about, plan, detail, change] of CASES)
    test(about, () =>
      expect(stallOf(plan, change, binary)).toMatchObject({
        verdict: 'holds',
        detail: expect.stringContaining(detail),
      }),
    );
};

describe('sentinel settings that change during a run of the engine', () => {
  tests();

  test('a primary that is removed and monitored again has the default failover-timeout', () => {
    const again = [
      ...send(ALL, 'SENTINEL REMOVE mymain', 3000),
      ...send(ALL, 'SENTINEL MONITOR mymain 10.0.0.1 6379 2', 3100),
    ];
    expect(stallOf([...again, ...CHAINED])?.detail).toContain('wait for failover-timeout (180 s)');
  });
});

describe('sentinel settings that change during a run of real servers', () => requireRedis(() => tests('redis-server')));

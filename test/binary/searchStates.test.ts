/**
 * Tests plan steps that wait for a node state. Each step queries the selected node, whose reply must confirm the state.
 */
import { describe, expect, test } from 'vitest';
import { runScenario } from '../../scenarios/api/runScenario.ts';
import { at, command } from '../../scenarios/authoring/plan.ts';
import { topologyOf } from '../../scenarios/authoring/topologies.ts';
import { clientsFor } from '../../sim/world/client/defaultClients.ts';
import type { AwaitedState, PlanEntry, ResolvedScenario } from '../../sim/model/scenario.ts';
import { resolvedScenario } from '../simulation/resolvedScenario.ts';
import { requireTool } from '../support/requireTool.ts';
import { requireVersions, serverOf } from '../support/versionPrograms.ts';

const directives = [
  ['repl-diskless-sync-delay', '2'],
  ['rdb-key-save-delay', '100000'],
  ['save', ''],
];
const topology = topologyOf('trio', [
  { name: 'n1', directives },
  { name: 'n2', follows: 'n1', directives },
  { name: 'n3', follows: 'n1', directives },
]);
const TRIO: ResolvedScenario = {
  ...resolvedScenario('replication/chaos'),
  topology,
  workload: clientsFor(topology, ['zone-a']),
};

const FROM_MS = 11_000;
const step = (kind: string, target: string, more: Partial<PlanEntry> = {}): PlanEntry => ({
  when: at(12_000),
  do: kind,
  target,
  ...more,
});
const asking = (state: AwaitedState, argv: string, who = 'a node'): PlanEntry =>
  command({ atMs: FROM_MS, waitsFor: state }, `${who} in state ${state}`, ...argv.split(' '));

const states = (options: { binary?: string }): void => {
  const answers = (base: ResolvedScenario, causes: PlanEntry[], ...asks: PlanEntry[]) =>
    runScenario({ ...base, plan: [...asks, ...causes], durationMs: 18_000, settlingMs: 0 }, 1, options)
      .strikes.slice(0, asks.length)
      .map(({ resolved, outcome }) => `${resolved} ${outcome}`);
  const like = (...patterns: RegExp[]) => patterns.map((pattern) => expect.stringMatching(pattern));

  test("fault plan steps can wait for each stage of a restarted replica's full sync", () =>
    expect(
      answers(
        TRIO,
        [step('recreate', 'n3', { forMs: 500 })],
        command({ atMs: FROM_MS, waitsFor: 'restarted', delayMs: 200 }, 'a node in state restarted', 'INFO'),
        asking('handshake', 'ROLE'),
        asking('saving', 'INFO persistence'),
        asking('syncing', 'ROLE'),
        asking('syncing', 'ROLE', 'the peer of a node'),
        asking('synced', 'ROLE'),
        asking('promoted', 'ROLE'),
      ),
    ).toEqual(
      like(
        /^n3 .*uptime_in_seconds:[01]\s/s,
        /^n3 .* handshake/,
        /^n1 .*rdb_bgsave_in_progress:1/s,
        /^n3 .* sync /,
        /^n1 master/,
        /^n3 .* connected/,
        /^null /,
      ),
    ));

  test('fault plan steps can wait for the election and the promotion in a Sentinel failover', () =>
    expect(
      answers(
        resolvedScenario('sentinel/chaos'),
        [command(at(12_000), 's2', 'SENTINEL', 'FAILOVER', 'mymain')],
        asking('electing', 'SENTINEL MASTERS'),
        asking('promoted', 'ROLE'),
      ),
    ).toEqual(like(/^s2 .*failover_in_progress/, /^n[23] master/)));

  test('plan steps can wait for cluster nodes that are migrating, importing or electing', () =>
    expect(
      answers(
        resolvedScenario('cluster/chaos'),
        [
          step('moveSlots', 'n1', { with: { to: 'n2', slots: '5-5', pauseMs: 300 } }),
          command(at(16_000), 'n6', 'CLUSTER', 'FAILOVER'),
        ],
        asking('migrating', 'CLUSTER NODES'),
        asking('importing', 'CLUSTER NODES'),
        asking('electing', 'CLUSTER INFO'),
      ),
    ).toEqual(like(/^n1 .*\[5->-/s, /^n2 .*\[5-<-/s, /^n6 .*auth-req_sent/s)));
};

describe('node states on the engine', () => states({}));
requireTool('gcc', () =>
  requireVersions(() =>
    describe.for(['redis-8.8', 'valkey-9'] as const)('node states on a real %s', (version) =>
      states({ binary: serverOf(version) }),
    ),
  ),
);

test('the error for an unknown node state lists the valid states', () =>
  expect(() => runScenario({ ...TRIO, plan: [step('kill', 'a node in state synching')] }, 1)).toThrow(
    /synching.*syncing/,
  ));

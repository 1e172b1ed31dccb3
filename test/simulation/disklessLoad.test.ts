/**
 * Tests `repl-diskless-load` with random plans. Replicas are partitioned until they need a full sync, and their
 * connections are killed repeatedly during the transfer. All safety invariants must hold, and the nodes must converge.
 */
import { expect, test } from 'vitest';
import { primaryWithReplicas } from '../../scenarios/catalog/persistence/deployment.ts';
import { at, command, kill, lossy, partition, threeClients } from '../../scenarios/authoring/plan.ts';
import { runScenario } from '../../sim/run/run.ts';
import { RandomStreams } from '../../sim/base/random/streams.ts';
import type { PlanEntry, ResolvedScenario, RunReport } from '../../sim/index.ts';
import type { TraceRecord } from '../../sim/base/time/traceEvent.ts';
import { safetyProblems } from './resolvedScenario.ts';
import { fewerInCi } from '../support/tiers.ts';

/** The seeds of the plans. Plan 1 is always included, because without it no snapshot transfer fails. */
const PLANS = [...new Set([1, ...fewerInCi([1, 2, 3, 4])])];
const REPLICAS = ['redis-replica-1', 'redis-replica-2'] as const;
const OTHERS = ['redis-main', 'C1', 'C2', 'C3', 'P1'];
/** The value size, large enough that a snapshot takes many network segments. */
const VALUE_BYTES = 5000;

const scenarioOf = (mode: string, plan: number): ResolvedScenario => {
  const stream = new RandomStreams(plan).named('plan');
  const draw = (below: number): number => stream.below(below);
  const entries: PlanEntry[] = [];
  for (const [index, replica] of REPLICAS.entries()) {
    const from = 8000 + draw(3000);
    entries.push(
      lossy(at(1000), 'redis-main', replica, 10 + draw(20), 30_000),
      partition(at(from), [[replica], [...OTHERS, REPLICAS[1 - index] as string]], 6000 + draw(3000)),
    );
    // The partition ends between 14 and 20 s, and the replica then requests a full sync.
    for (let count = 0; count < 12; count++) {
      entries.push(command(at(14_000 + draw(10_000)), 'redis-main', 'CLIENT', 'KILL', 'TYPE', 'replica'));
    }
    // Restart the replica without data, because `on-empty-db` applies only to an empty node.
    if (mode === 'on-empty-db') entries.push(kill(at(12_000 + draw(10_000)), replica));
  }
  const directives = [
    ['save', ''],
    ['repl-diskless-load', mode],
    ['repl-diskless-sync-delay', '0'],
    ['repl-timeout', '3'],
    ['repl-ping-replica-period', '1'],
    ['repl-backlog-size', '16384'],
    ['rdbcompression', 'no'],
  ];
  const workload = threeClients('redis-main:6379');
  return {
    name: `diskless load ${mode}, plan ${plan}`,
    teaches: 'nothing in particular',
    topology: primaryWithReplicas(directives),
    workload: { ...workload, clients: workload.clients.map((client) => ({ ...client, valueBytes: VALUE_BYTES })) },
    plan: entries,
    durationMs: 32_000,
    settlingMs: 15_000,
    expects: { verdicts: {} },
  };
};

const run = (scenario: ResolvedScenario, seed: number): { report: RunReport; log: readonly string[] } => {
  const log: string[] = [];
  const sink = {
    record: (record: TraceRecord): void => {
      const message = record.detail?.['message'];
      if (typeof message === 'string') log.push(message);
    },
  };
  return { report: runScenario(scenario, seed, { sink }), log };
};

test.each(['swapdb', 'on-empty-db'])(
  'with repl-diskless-load %s, nodes converge safely despite interrupted full syncs',
  (mode) => {
    const runs = PLANS.map((plan) => run(scenarioOf(mode, plan), plan));
    for (const [index, { report }] of runs.entries()) {
      const converged = report.verdicts.find(({ name }) => name === 'convergence')?.verdict;
      expect([PLANS[index], safetyProblems(report), converged]).toEqual([PLANS[index], [], 'holds']);
    }
    // Check that the plans were effective: some snapshot transfers failed midway, and others completed.
    const times = (text: string): number =>
      runs.reduce((sum, { log }) => sum + log.filter((line) => line.includes(text)).length, 0);
    expect(times('to parser')).toBeGreaterThan(PLANS.length);
    expect(
      times('Failed trying to load the MASTER synchronization DB from socket') +
        times('I/O error trying to sync with MASTER'),
    ).toBeGreaterThan(0);
    expect(times('MASTER <-> REPLICA sync: Finished with success')).toBeGreaterThan(PLANS.length);
    if (mode === 'on-empty-db') return;
    expect(times('Discarding temporary DB in background')).toBeGreaterThan(0);
    expect(times('Swapping active DB with loaded DB')).toBeGreaterThan(PLANS.length);
  },
);

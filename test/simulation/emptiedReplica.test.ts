/** Tests replicas that flush their data before the new snapshot is loaded, and are then promoted while empty. */
import { describe, expect, test } from 'vitest';
import type { VersionName } from '../../engine/index.ts';
import { at, client, command, partition, point, promote } from '../../scenarios/authoring/plan.ts';
import { topologyOf } from '../../scenarios/authoring/topologies.ts';
import { type PlanEntry, type RunReport, runScenario } from '../../sim/index.ts';

const CAUSE = 'replicated, then flushed by a replica for a snapshot that it never loaded';
const PARTED = [['n1'], ['n2']];

/**
 * Runs a scenario in which the replica is partitioned and requests a full sync at 22 s. `plan` makes that sync fail.
 * The primary then stops, and the replica is promoted.
 */
const promotedWithout = (
  version: VersionName,
  directives: readonly (readonly string[])[],
  ...plan: readonly PlanEntry[]
): RunReport => {
  const topology = topologyOf('emptied', [{ name: 'n1' }, { name: 'n2', follows: 'n1' }]);
  const common = [
    ['save', ''],
    ['repl-backlog-size', '16384'],
    ['repl-diskless-sync-delay', '0'],
    ['rdbcompression', 'no'],
  ];
  const processes = topology.processes.map((process) => ({
    ...process,
    version,
    directives: [...process.directives, ...common, ...(process.name === 'n2' ? directives : [])],
  }));
  return runScenario(
    {
      name: 'emptied',
      teaches: 'What a replica loses that makes room first.',
      topology: { ...topology, processes },
      workload: {
        clients: [
          {
            ...client('C1', 'register', { server: 'n1:6379', keys: 1000, operationsPerSecond: 100, valueBytes: 2000 }),
            untilMs: 19_000,
          },
        ],
        probes: [],
      },
      plan: [
        partition(at(15_000), PARTED, 5500),
        command(at(15_100), 'n1', 'CLIENT', 'KILL', 'TYPE', 'replica'),
        command(at(15_200), 'n2', 'CLIENT', 'KILL', 'TYPE', 'master'),
        ...plan,
        { when: at(34_000), do: 'stop', target: 'n1' },
        promote(at(50_000), 'n2'),
        point(at(50_100), 'n1', 'n2'),
      ],
      durationMs: 60_000,
      settlingMs: 60_000,
      expects: { verdicts: {} },
    },
    1,
  );
};

describe('data that a replica flushed for a full sync', () => {
  const expectAllLost = ({ failures, ledger }: RunReport): void => {
    expect(failures).toEqual([]);
    expect(ledger).toMatchObject({ survived: 0, bugs: 0 });
    expect(ledger.lostWrites.some(({ cause }) => cause === CAUSE)).toBe(true);
  };

  test('with repl-diskless-load flushdb, all data is lost if the primary dies during the transfer', () => {
    const slow: PlanEntry = {
      when: { atMs: 15_000 },
      do: 'bandwidth',
      with: { from: 'n1', to: 'n2', bytesPerSecond: 1000 },
      forMs: 60_000,
    };
    expectAllLost(
      promotedWithout('redis-8.8', [['repl-diskless-load', 'flushdb']], slow, partition(at(33_000), PARTED, 60_000)),
    );
  });

  test('all data is lost if a replica is promoted after a disk error at the end of its full sync', () => {
    const refused: PlanEntry = {
      when: { atMs: 16_000 },
      do: 'ioError',
      target: 'n2',
      with: { on: 'sync', times: 1000 },
      forMs: 60_000,
    };
    expectAllLost(promotedWithout('redis-7.4', [], refused));
  });
});

/**
 * Found by `npx faultline explore` in compat/pair and shrunk:
 * equal-offset-equal-data: violated (n2 has different data than its primary had at 9d287ce4:1843 (and 18 more))
 * Reproduce: npx faultline replay failures/planted/compat-pair-seed2-equal-offset-equal-data.json
 */
import { type ResolvedScenario, runScenario } from 'faultline';
import { expect, test } from 'vitest';

const scenario: ResolvedScenario = {
  name: 'compat/pair',
  teaches: 'Whatever strikes two servers is over within two seconds, or it is a failure.',
  topology: {
    name: 'a pair',
    machines: [
      { name: 'n1', zone: 'zone-a', address: '10.0.0.1' },
      { name: 'n2', zone: 'zone-a', address: '10.0.0.2' },
    ],
    processes: [
      {
        name: 'n1',
        kind: 'redis',
        machine: 'n1',
        port: 6379,
        aliases: [],
        directives: [['port', '6379'], ['save', ''], ['repl-diskless-sync-delay', '0']],
        restart: 'no',
        persistentData: false,
        origin: 'a pair: n1',
      },
      {
        name: 'n2',
        kind: 'redis',
        machine: 'n2',
        port: 6379,
        aliases: [],
        directives: [['port', '6379'], ['save', ''], ['replicaof', 'n1', '6379']],
        restart: 'no',
        persistentData: false,
        origin: 'a pair: n2',
      },
    ],
    warnings: [],
  },
  workload: {
    clients: [
      {
        name: 'C1',
        zone: 'zone-a',
        kind: 'setAdd',
        operationsPerSecond: 5,
        server: 'n1:6379',
        timeoutMs: 1000,
      },
      {
        name: 'C2',
        zone: 'zone-a',
        kind: 'register',
        operationsPerSecond: 5,
        server: 'n1:6379',
        timeoutMs: 1000,
      },
    ],
    probes: [{ name: 'P1', zone: 'zone-a', server: 'n1:6379' }],
  },
  plan: [
    {
      when: { atMs: 2800 },
      do: 'clog',
      target: 'the most advanced replica',
      forMs: 100,
      with: { delayMs: 2000 },
      mayMiss: true,
    },
  ],
  durationMs: 8000,
  settlingMs: 6000,
  expects: { verdicts: { 'ledger-no-bugs': 'holds', convergence: 'holds' }, unavailableMs: { max: 2000 } },
};

test('compat/pair, seed 2: equal-offset-equal-data', () => {
  const report = runScenario(scenario, 2, { bugs: ['writeNotPropagated', 'partialSyncFromAnyHistory'] });
  expect(report.failures, 'reproduce: npx faultline replay failures/planted/compat-pair-seed2-equal-offset-equal-data.json').toEqual([]);
}, 60_000);

/**
 * Found by `npx faultline explore` in compat/mistaken, and shrunk:
 * convergence: holds, expected violated (2 nodes agree)
 * Again: npx faultline replay failures/compat-mistaken-seed1-convergence.json
 */
import { type ResolvedScenario, runScenario } from 'faultline';
import { expect, test } from 'vitest';

const scenario: ResolvedScenario = {
  name: 'compat/mistaken',
  teaches: 'Every expectation is wrong, each in another way.',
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
    { when: { atMs: 2000 }, do: 'kill', target: 'n1', forMs: 500 },
    { when: { atMs: 2200 }, do: 'pause', target: 'the primary', forMs: 100 },
    { when: { atMs: 3500 }, do: 'command', target: 'n2', with: { argv: ['SETT', 'a'] } },
  ],
  durationMs: 4000,
  settlingMs: 4000,
  expects: {
    verdicts: { convergence: 'violated', 'always-no-loss': 'holds' },
    primary: 'n2',
    acknowledged: { min: 1000 },
    lost: { max: 0 },
  },
};

test('compat/mistaken, seed 1: convergence', () => {
  const report = runScenario(scenario, 1);
  expect(report.failures, 'again: npx faultline replay failures/compat-mistaken-seed1-convergence.json').toEqual([]);
}, 60_000);

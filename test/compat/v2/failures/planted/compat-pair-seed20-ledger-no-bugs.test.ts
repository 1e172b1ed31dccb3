/**
 * Found by `npx faultline explore` in compat/pair, and shrunk:
 * ledger-no-bugs: violated, expected holds (1 acknowledged writes lost without an explanation)
 * Again: npx faultline replay failures/planted/compat-pair-seed20-ledger-no-bugs.json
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
      when: { atMs: 2200 },
      do: 'clog',
      target: 'the primary',
      forMs: 2000,
      with: { delayMs: 10 },
      mayMiss: true,
    },
    {
      when: { atMs: 2600 },
      do: 'clog',
      target: 'the primary',
      forMs: 20000,
      with: { delayMs: 2000 },
      mayMiss: true,
    },
    {
      when: { atMs: 3900 },
      do: 'clog',
      target: 'C1',
      forMs: 200,
      with: { delayMs: 10 },
      mayMiss: true,
    },
  ],
  durationMs: 8000,
  settlingMs: 6000,
  expects: { verdicts: { 'ledger-no-bugs': 'holds', convergence: 'holds' }, unavailableMs: { max: 2000 } },
};

test('compat/pair, seed 20: ledger-no-bugs', () => {
  const report = runScenario(scenario, 20, { bugs: ['acknowledgedWriteDropped'] });
  expect(report.failures, 'again: npx faultline replay failures/planted/compat-pair-seed20-ledger-no-bugs.json').toEqual([]);
}, 60_000);

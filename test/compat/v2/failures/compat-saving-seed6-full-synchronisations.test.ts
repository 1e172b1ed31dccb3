/**
 * Found by `npx faultline explore` in compat/saving, and shrunk:
 * full synchronisations: 3, expected 0 to 1
 * Again: npx faultline replay failures/compat-saving-seed6-full-synchronisations.json
 */
import { type ResolvedScenario, runScenario } from 'faultline';
import { expect, test } from 'vitest';

const scenario: ResolvedScenario = {
  name: 'compat/saving',
  teaches: 'A primary that is killed in the middle of a snapshot costs its replica another one.',
  topology: {
    name: 'a pair that is started again',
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
        directives: [['port', '6379'], ['save', ''], ['appendonly', 'yes'], ['repl-diskless-sync-delay', '0']],
        restart: 'always',
        persistentData: true,
        origin: 'a pair that is started again: n1',
      },
      {
        name: 'n2',
        kind: 'redis',
        machine: 'n2',
        port: 6379,
        aliases: [],
        directives: [['port', '6379'], ['save', ''], ['appendonly', 'yes'], ['replicaof', 'n1', '6379']],
        restart: 'always',
        persistentData: true,
        origin: 'a pair that is started again: n2',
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
    ],
    probes: [{ name: 'P1', zone: 'zone-a', server: 'n1:6379' }],
  },
  plan: [
    {
      when: { atMs: 4700 },
      do: 'command',
      target: 'the primary',
      with: { argv: ['BGREWRITEAOF'] },
      mayMiss: true,
    },
    { when: { atMs: 4800 }, do: 'kill', target: 'the primary', mayMiss: true },
    {
      when: { atMs: 5600 },
      do: 'command',
      target: 'n1',
      with: { argv: ['BGREWRITEAOF'] },
      mayMiss: true,
    },
    { when: { atMs: 5800 }, do: 'kill', target: 'n1', mayMiss: true },
  ],
  durationMs: 12000,
  settlingMs: 8000,
  expects: { verdicts: { 'service-restored': 'holds' }, fullSyncs: { max: 1 } },
};

test('compat/saving, seed 6: full synchronisations', () => {
  const report = runScenario(scenario, 6);
  expect(report.failures, 'again: npx faultline replay failures/compat-saving-seed6-full-synchronisations.json').toEqual([]);
}, 60_000);

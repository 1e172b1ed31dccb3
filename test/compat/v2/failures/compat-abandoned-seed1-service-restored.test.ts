/**
 * Found by `npx faultline explore` in compat/abandoned, and shrunk:
 * service-restored: violated (no primary takes writes where the clients look for one: n1 was stopped by hand, and nobody started it again; without sentinels nobody replaces it; so what became of the 20 acknowledged writes is unknown. If that is to be seen, say "service-restored": "violated" in expects.verdicts)
 * Again: npx faultline replay failures/compat-abandoned-seed1-service-restored.json
 */
import { type ResolvedScenario, runScenario } from 'faultline';
import { expect, test } from 'vitest';

const scenario: ResolvedScenario = {
  name: 'compat/abandoned',
  teaches: 'The primary is stopped and stays down: the outage is expected.',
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
  plan: [{ when: { atMs: 2000 }, do: 'stop', target: 'n1' }],
  durationMs: 4000,
  settlingMs: 4000,
  expects: { verdicts: {} },
};

test('compat/abandoned, seed 1: service-restored', () => {
  const report = runScenario(scenario, 1);
  expect(report.failures, 'again: npx faultline replay failures/compat-abandoned-seed1-service-restored.json').toEqual([]);
}, 60_000);

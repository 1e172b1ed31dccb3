/**
 * Found by `npx faultline explore` in compat/pair, and shrunk:
 * equal-offset-equal-data: violated (n2 holds other data than its primary did at 9d287ce4:1859)
 * Again: npx faultline replay failures/compat-pair-seed2-equal-offset-equal-data.json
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
        operationsPerSecond: 2,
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
  plan: [],
  durationMs: 3000,
  settlingMs: 0,
  expects: { verdicts: { 'clients-served': 'any', 'service-restored': 'any' } },
};

test('compat/pair, seed 2: equal-offset-equal-data', () => {
  const report = runScenario(scenario, 2, { bugs: ['writeNotPropagated'] });
  expect(report.failures, 'again: npx faultline replay failures/compat-pair-seed2-equal-offset-equal-data.json').toEqual([]);
}, 60_000);

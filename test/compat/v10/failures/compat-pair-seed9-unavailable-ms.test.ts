/**
 * A failure of compat/pair:
 * unavailable ms: 2,003, expected 0 to 2,000
 * Reproduce: npx --no -- faultline replay failures/compat-pair-seed9-unavailable-ms.json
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
  workload: { clients: [], probes: [{ name: 'P1', zone: 'zone-a', server: 'n1:6379' }] },
  plan: [{ when: { atMs: 1000 }, do: 'clog', target: 'the primary', with: { delayMs: 500 } }],
  durationMs: 3000,
  settlingMs: 6000,
  expects: { verdicts: { 'clients-served': 'any', 'service-restored': 'any' }, unavailableMs: { max: 2000 } },
};

test('compat/pair, seed 9: unavailable ms', () => {
  const report = runScenario(scenario, 9);
  expect(report.failures, 'reproduce: npx --no -- faultline replay failures/compat-pair-seed9-unavailable-ms.json').toEqual([]);
}, 60_000);

/**
 * Found by `npx faultline explore` in compat/short, and shrunk:
 * property: n1 acknowledged 6 writes; one was allowed
 * Again: npx faultline replay failures/own/compat-short-seed1-property.json --property programs/property.mjs
 */
import { type ResolvedScenario, runScenario, withProperty } from 'faultline';
import { expect, test } from 'vitest';
// @ts-ignore
import * as own from '../../programs/property.mjs';

const scenario: ResolvedScenario = {
  name: 'compat/short',
  teaches: 'One server, one client, two seconds.',
  topology: {
    name: 'one server',
    machines: [{ name: 'n1', zone: 'zone-a', address: '10.0.0.1' }],
    processes: [
      {
        name: 'n1',
        kind: 'redis',
        machine: 'n1',
        port: 6379,
        aliases: [],
        directives: [['port', '6379'], ['save', '']],
        restart: 'no',
        persistentData: false,
        origin: 'one server: n1',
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
        operationsPerSecond: 4,
        server: 'n1:6379',
        timeoutMs: 1000,
      },
    ],
    probes: [],
  },
  plan: [{ when: { atMs: 1000 }, do: 'pause', target: 'n1', forMs: 100 }],
  durationMs: 1500,
  settlingMs: 500,
  expects: { verdicts: { 'ledger-no-bugs': 'holds' } },
};

test('compat/short, seed 1: property', () => {
  const report = runScenario(scenario, 1);
  expect(withProperty(own.property, report).failures, 'again: npx faultline replay failures/own/compat-short-seed1-property.json --property programs/property.mjs').toEqual([]);
}, 60_000);

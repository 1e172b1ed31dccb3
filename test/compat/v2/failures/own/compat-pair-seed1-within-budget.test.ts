/**
 * Found by `npx faultline explore` in compat/pair, and shrunk:
 * within-budget: violated (20 writes are paid for, and more were made on 1 nodes of compat/pair until its end)
 * Again: npx faultline replay failures/own/compat-pair-seed1-within-budget.json --module programs/own.mjs
 */
import { type ResolvedScenario, runScenario } from 'faultline';
import { expect, test } from 'vitest';
// @ts-ignore
import * as own from '../../programs/own.mjs';

const scenario: ResolvedScenario = {
  name: 'compat/pair',
  teaches: 'Whatever strikes two servers is over within two seconds, or it is a failure.',
  topology: {
    name: 'a pair',
    machines: [{ name: 'n1', zone: 'zone-a', address: '10.0.0.1' }],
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
    ],
    warnings: [],
  },
  workload: { clients: [], probes: [] },
  plan: [],
  durationMs: 5000,
  settlingMs: 6000,
  expects: { verdicts: { 'clients-served': 'any', 'service-restored': 'any' } },
};

test('compat/pair, seed 1: within-budget', () => {
  const report = runScenario(scenario, 1, { checks: [own.check], workloads: [own.workload] });
  expect(report.failures, 'again: npx faultline replay failures/own/compat-pair-seed1-within-budget.json --module programs/own.mjs').toEqual([]);
}, 60_000);

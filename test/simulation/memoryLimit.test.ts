/**
 * Tests a container that exceeds its memory limit. It is killed, restarts, and is killed again after loading its data.
 */
import { expect, test } from 'vitest';
import { scenarioFor } from '../../scenarios/check/importedScenario.ts';
import { type TraceRecord, importDeployment, noOtherFiles, runScenario } from '../../sim/index.ts';

const run = (
  command: string,
): { readonly kills: number; readonly starts: number; readonly told: boolean; readonly lost: number } => {
  const topology = importDeployment(
    [
      {
        file: 'compose.yaml',
        text: `services:\n  main:\n    image: redis:7\n    command: redis-server --appendonly yes ${command}\n    mem_limit: 12m\n    restart: always\n    volumes: [d:/data]\nvolumes: { d: {} }\n`,
      },
    ],
    noOtherFiles,
  );
  const scenario = scenarioFor(topology);
  const [client] = scenario.workload.clients;
  if (client === undefined) throw new Error('nobody writes');
  const records: TraceRecord[] = [];
  const report = runScenario(
    {
      ...scenario,
      plan: [],
      durationMs: 40_000,
      settlingMs: 5000,
      expects: { verdicts: {} },
      workload: {
        ...scenario.workload,
        clients: [{ ...client, kind: 'setAdd', operationsPerSecond: 100, valueBytes: 5000 }],
      },
    },
    1,
    { sink: { record: (record) => void records.push(record) } },
  );
  const count = (kind: string): number =>
    records.filter((record) => record.kind === kind && record.node === 'main').length;
  return {
    kills: count('kill'),
    starts: count('start'),
    told: records.some(
      (record) => record.kind === 'log' && String(record.detail?.['message']).startsWith('Out of memory'),
    ),
    lost: report.ledger.lost,
  };
};

test("a server without maxmemory is repeatedly killed at its container's memory limit", () => {
  const { kills, starts, told } = run('');
  expect(kills).toBeGreaterThan(2);
  expect(starts).toBe(kills + 1);
  expect(told).toBe(true);
});

test("a server with maxmemory below its container's limit is never killed and loses no write", () => {
  expect(run('--maxmemory 8mb')).toEqual({ kills: 0, starts: 1, told: false, lost: 0 });
});

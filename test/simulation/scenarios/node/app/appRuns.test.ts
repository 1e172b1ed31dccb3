/**
 * Runs unmodified client libraries in the simulation. Checks their behaviour in a failover, determinism and the report.
 */
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { findScenario, resolve } from '../../../../../scenarios/index.ts';
import { type AppOptions, loadApp } from '../../../../../scenarios/node/app/loadApp.ts';
import { appWorkloads } from '../../../../../scenarios/node/app/appWorkload.ts';
import { readerIn } from '../../../../../scenarios/node/io/files.ts';
import type { RunReport, Scenario } from '../../../../../sim/index.ts';
import { runAsync } from '../../../../../scenarios/node/runner/runAsync.ts';

const scenario = resolve(findScenario('sentinel/primary-killed') as Scenario, readerIn(null));
const path = (file: string): string => join(import.meta.dirname, `../../../../support/apps/${file}`);

const run = async (file: string, options: AppOptions = {}): Promise<RunReport> =>
  await runAsync(scenario, 1, { workloads: appWorkloads(await loadApp(path(file), options)) });

const toldBy = ({ apps = [] }: RunReport, index = 0): Readonly<Record<string, unknown>> =>
  JSON.parse(apps[index]?.output.at(-1)?.text ?? 'null') as Readonly<Record<string, unknown>>;

describe('an application in the simulation', () => {
  test('ioredis gets through a failover without errors, and repeated runs are identical', async () => {
    const report = await run('counter.cjs', { instances: 2 });
    expect(report.failures).toEqual([]);
    expect(report.apps?.map(({ name, starts }) => ({ name, starts }))).toEqual([
      { name: 'counter-1', starts: 1 },
      { name: 'counter-2', starts: 1 },
    ]);
    const [first] = report.apps ?? [];
    // Three seconds until the sentinels agree, and the time until ioredis has found the new primary.
    expect(first?.outageMs).toBeGreaterThan(3000);
    expect(first?.outageMs).toBeLessThan(12_000);
    expect(first?.answered).toBeGreaterThan(900);
    expect(toldBy(report)).toMatchObject({ errors: {} });
    expect(toldBy(report)['id']).not.toBe(toldBy(report, 1)['id']);
    const again = await run('counter.cjs', { instances: 2 });
    expect(again.traceHash).toBe(report.traceHash);
    expect(again.apps).toEqual(report.apps);
  });

  test.each(['multi', 'pipeline'])(
    'the retries of a cluster %s count as one call, as the application sees them',
    async (KIND) => {
      const cluster = resolve(findScenario('cluster/primary-killed') as Scenario, readerIn(null));
      const workloads = appWorkloads(await loadApp(path('clusterBatches.cjs'), { env: { KIND } }));
      const report = await runAsync(cluster, 1, { workloads });
      const { failed, longest } = toldBy(report) as { failed: number; longest: number };
      expect([failed, report.apps?.[0]?.calls?.errors]).toEqual([0, {}]);
      expect(longest).toBeGreaterThan(100);
      expect(Math.abs((report.apps?.[0]?.calls?.longestMs ?? 0) - longest)).toBeLessThan(20);
    },
  );

  test('an ioredis command timeout turns long waits into timeout errors', async () => {
    const { longest, errors } = toldBy(await run('counter.cjs', { env: { COMMAND_TIMEOUT: '500' } }));
    expect(longest).toBeLessThanOrEqual(501);
    expect(errors).toEqual({ 'Command timed out': expect.any(Number) });
  });

  test(
    'a BullMQ application written in TypeScript processes its jobs through a failover',
    { tags: 'nightly' },
    async () => {
      const report = await run('mails.ts');
      const { asked, sent } = toldBy(report) as { readonly asked: number; readonly sent: number };
      expect(asked).toBeGreaterThan(200);
      expect(asked - sent).toBeLessThan(5);
      expect(report.ledger.bugs).toBe(0);
    },
  );

  test('an ES module that uses node-redis runs in the simulation', async () => {
    expect(toldBy(await run('client.mjs'))['done']).toBeGreaterThan(300);
  });
});

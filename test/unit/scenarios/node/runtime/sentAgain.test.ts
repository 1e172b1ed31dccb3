/**
 * By default, ioredis resends commands that got no reply. Tests that this duplicates items in the example application's
 * list of parcels.
 */
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { loadApp } from '../../../../../scenarios/node/app/loadApp.ts';
import { appWorkloads } from '../../../../../scenarios/node/app/appWorkload.ts';
import { at } from '../../../../../scenarios/authoring/plan.ts';
import { topologyOf } from '../../../../../scenarios/authoring/topologies.ts';
import type { PlanEntry, RunReport } from '../../../../../sim/index.ts';
import { runAsync } from '../../../../../scenarios/node/runner/runAsync.ts';

const FILE = join(import.meta.dirname, '../../../../support/apps/parcels.cjs');
/**
 * Delays replies so that some are always in flight, then resets the connection, as a restarting load balancer would.
 */
const plan: readonly PlanEntry[] = [
  { when: at(1000), do: 'clog', with: { from: 'redis', to: 'parcels', delayMs: 50 } },
  ...[3000, 5000, 7000].map((atMs): PlanEntry => ({
    when: at(atMs),
    do: 'reset',
    with: { from: 'parcels', to: 'redis' },
  })),
];

const shop = async (
  env: Readonly<Record<string, string>>,
): Promise<{ readonly report: RunReport; readonly told: Readonly<Record<string, number>> }> => {
  const report = await runAsync(
    {
      name: 'own/shop',
      teaches: 'A shop.',
      topology: topologyOf('one server', [{ name: 'redis' }]),
      workload: { clients: [], probes: [] },
      plan,
      durationMs: 12_000,
      settlingMs: 1000,
      expects: { verdicts: {} },
    },
    1,
    { workloads: appWorkloads(await loadApp(FILE, { env })) },
  );
  return {
    report,
    told: JSON.parse(report.apps?.[0]?.output.at(-1)?.text ?? '{}') as Readonly<Record<string, number>>,
  };
};

test('commands that ioredis resends are executed twice, and disabling resending prevents duplicates', async () => {
  const usual = await shop({});
  expect(usual.told['failed']).toBe(0);
  expect(usual.told['parcels']).toBeGreaterThan(usual.told['orders'] ?? Infinity);
  expect(usual.report.apps?.[0]?.executedTwice).toBe((usual.told['parcels'] ?? 0) - (usual.told['orders'] ?? 0));

  const fixed = await shop({ SEND_AGAIN: 'no' });
  const { orders = 0, done = 0, failed = 0, parcels = 0 } = fixed.told;
  expect(fixed.report.apps?.[0]?.sentAgain).toBe(0);
  expect(parcels).toBeLessThanOrEqual(orders);
  // Without resending, calls whose reply was lost are rejected. The last few calls are still in flight.
  expect(failed).toBeGreaterThan(5);
  expect(orders - done - failed).toBeLessThan(5);

  const timed = await shop({ SEND_AGAIN: 'no', COMMAND_TIMEOUT: '1000' });
  expect(timed.told['failed']).toBeGreaterThan(0);
  expect(timed.told['parcels']).toBeLessThanOrEqual(timed.told['orders'] ?? 0);
});

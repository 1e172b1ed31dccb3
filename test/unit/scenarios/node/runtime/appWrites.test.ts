/**
 * Tests that the write ledger tracks any write of an application, even counter increments, which have no unique values.
 */
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { findScenario, resolve } from '../../../../../scenarios/index.ts';
import { loadApp } from '../../../../../scenarios/node/app/loadApp.ts';
import { appWorkloads } from '../../../../../scenarios/node/app/appWorkload.ts';
import { readerIn } from '../../../../../scenarios/node/io/files.ts';
import type { Scenario } from '../../../../../sim/index.ts';
import { runAsync } from '../../../../../scenarios/node/runner/runAsync.ts';
import { forAddedClients } from '../../../../../scenarios/catalog/builtIn.ts';

test('the reported number of lost writes equals the INCRs that an application lost on an isolated primary', async () => {
  const scenario = resolve(forAddedClients(findScenario('sentinel/primary-isolated') as Scenario), readerIn(null));
  const app = await loadApp(join(import.meta.dirname, '../../../../support/apps/increments.cjs'));
  const report = await runAsync(scenario, 1, { workloads: appWorkloads(app) });
  const [{ writes, output } = { writes: undefined, output: [] }] = report.apps ?? [];
  const { done, counter } = JSON.parse(output.at(-1)?.text ?? 'null') as {
    readonly done: number;
    readonly counter: number;
  };
  expect(writes?.lost).toBeGreaterThan(50);
  expect(writes).toEqual({ acknowledged: done, lost: done - counter });
  const lost = report.ledger.lostWrites.filter(({ client }) => client === 'increments');
  expect(lost.map(({ permitted }) => permitted)).toEqual(lost.map(() => true));
  expect(lost[0]?.operation).toMatch(/^\d+: incr counter$/);
  // The scenario's limits apply only to its built-in clients, not to the application.
  expect(report.failures).toEqual([]);
});

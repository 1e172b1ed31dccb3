/** The ledger follows whatever an application writes: here a counter, whose values are nowhere unique. */
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { findScenario, resolve } from '../../../../../../scenarios/index.ts';
import { loadApp } from '../../../../../../scenarios/node/app/js/loadApp.ts';
import { appWorkloads } from '../../../../../../scenarios/node/app/js/appWorkload.ts';
import { readerIn } from '../../../../../../scenarios/node/io/files.ts';
import { type Scenario, runScenario } from '../../../../../../sim/index.ts';

test('increments that an isolated primary acknowledged are lost, each with its reason, and are missing in the counter', async () => {
  const scenario = resolve(findScenario('sentinel/primary-isolated') as Scenario, readerIn(null));
  const app = await loadApp(fileURLToPath(new URL('../../../../../support/apps/increments.cjs', import.meta.url)));
  const report = runScenario(scenario, 1, { workloads: appWorkloads(app) });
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
  // The scenario's own bounds count its own clients.
  expect(report.failures).toEqual([]);
});

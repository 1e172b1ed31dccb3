/** Tests that a zone's reported downtime matches what its clients experience, whatever their latency. */
import { expect, test } from 'vitest';
import { at } from '../../../../../scenarios/authoring/plan.ts';
import { runScenario } from '../../../../../sim/index.ts';
import { listedScenario } from '../../../../simulation/resolvedScenario.ts';

test('60 ms of latency each way adds little to the downtime that a probe measures in a failover', () => {
  const scenario = listedScenario('sentinel/primary-killed');
  const [probe] = scenario.workload.probes;
  const far = { when: at(10), do: 'clog', target: probe?.name ?? '', with: { delayMs: 60 } };
  const writeMs = (plan: typeof scenario.plan): number =>
    runScenario({ ...scenario, plan }, 2).zones[0]?.writeMs ?? NaN;
  const near = writeMs(scenario.plan);
  expect(near).toBeGreaterThan(1000);
  expect(writeMs([far, ...scenario.plan])).toBeLessThan(near + 2500);
});

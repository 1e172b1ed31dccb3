/** Tests the Helm chart with sentinels after all of its pods were down simultaneously. */
import { expect, test } from 'vitest';
import { scenarioFor } from '../../scenarios/check/importedScenario.ts';
import { type PlanEntry, importDeployment, noOtherFiles, runScenario } from '../../sim/index.ts';

const VALUES = 'sentinel: { enabled: true }\nreplica: { replicaCount: 3 }\nauth: { enabled: false }\n';

test("after all pods lose power, each finds the previous primary in its sentinel's configuration file", () => {
  const topology = importDeployment([{ file: 'values.yaml', text: VALUES }], noOtherFiles);
  const plan = topology.machines.map(({ name }): PlanEntry => ({
    when: { atMs: 30_000 },
    do: 'power',
    target: name,
    forMs: 5000,
  }));
  const { unavailableMs, ledger, nodes } = runScenario(
    { ...scenarioFor(topology), plan, durationMs: 90_000, expects: { verdicts: {} } },
    1,
  );
  expect(nodes.map(({ role }) => role)).toEqual(['primary', 'replica', 'replica']);
  expect(unavailableMs).toBeLessThan(20_000);
  expect(ledger.bugs).toBe(0);
});

/** The scenarios with a Kubernetes operator. */
import { expect, test } from 'vitest';
import { cachedRuns, testEveryScenario } from './everyScenario.ts';
import { fewerInCi } from '../support/tiers.ts';

const run = cachedRuns();

testEveryScenario(/^operator\//, fewerInCi([1, 2, 3], 2), run);

test("the loss of the dataset is attributed to the operator's promotion of an empty pod", () => {
  const { outcome, ledger } = run('operator/promotes-empty-pod', 1);
  expect(outcome?.data).toMatchObject({ value: { extent: 'dataset' } });
  expect(ledger.lostWrites[0]?.cause).toContain('redis-operator promoted n1, the oldest reachable pod');
});

test('no sentinel promotes a replica if the operator resets the sentinels just before the failure', () => {
  const { failovers = [] } = run('operator/reset-before-failure', 1);
  expect(failovers.filter(({ switchedMs }) => switchedMs !== null)).toEqual([]);
});

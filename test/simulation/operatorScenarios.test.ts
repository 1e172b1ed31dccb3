/** The scenarios with a Kubernetes operator. */
import { expect, test } from 'vitest';
import { rememberedRuns, testEveryScenario } from './everyScenario.ts';
import { fewerInCi } from '../support/tiers.ts';

const run = rememberedRuns();

testEveryScenario(/^operator\//, fewerInCi([1, 2, 3], 2), run);

test('the loss of the dataset is attributed to the promotion', () => {
  const { outcome, ledger } = run('operator/promotes-empty-pod', 1);
  expect(outcome?.data).toMatchObject({ value: { extent: 'dataset' } });
  expect(ledger.lostWrites[0]?.cause).toContain('redis-operator promoted n1, the oldest reachable pod');
});

test('after the reset, no sentinel promotes a replica', () => {
  const { failovers = [] } = run('operator/reset-before-failure', 1);
  expect(failovers.filter(({ switchedMs }) => switchedMs !== null)).toEqual([]);
});

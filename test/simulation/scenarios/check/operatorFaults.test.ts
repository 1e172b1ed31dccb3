/** Tests `check` on a deployment with a Kubernetes operator. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { faultCaseNamed, operatorFailures } from '../../../../scenarios/check/failures.ts';
import { changeOf } from '../../../../scenarios/check/findings/deploymentChange.ts';
import { checkDeployment } from '../../../../scenarios/index.ts';
import { failover, load } from '../../../support/sim/operatorRuns.ts';

const text = readFileSync('test/gate/cases/operator.yaml', 'utf8');

test("an operator's rolling update is fully modelled and needs no manual recovery", { tags: 'nightly' }, async () => {
  const options = { only: 'rfr-shop/rolling', seeds: 1, findings: false, require: 'rto<=15s' };
  const { ok, report } = await checkDeployment([{ file: 'operator.yaml', text }], options);
  expect([ok, report.faults.map(({ availability }) => availability)]).toEqual([true, ['recovers']]);
  expect(report.outcome.scope).toMatchObject({ omissions: [], operator: expect.stringContaining('632aa3da') });
});

test('named fault cases cover the operator failing alone and together with the primary', () => {
  const topology = load(text);
  const faultCases = operatorFailures(topology);
  expect(faultCases.map(({ name }) => name.replace('redis-operator/power', ''))).toEqual([
    '',
    ' + rfr-shop-0/kill',
    ' + rfr-shop-0/replace',
    ' + rfr-shop-0/power',
  ]);
  expect(faultCases.map(({ name }) => faultCaseNamed(topology, name))).toEqual(faultCases);
});

test('changing a setting that the operator applies at run time replaces no pod', () => {
  const after = failover(
    'redis: { customConfig: ["appendonly yes"] }, sentinel: { customConfig: ["down-after-milliseconds 900"] }',
  );
  expect(changeOf(load(failover('')), load(after)).changed).toEqual([]);
});

/** Tests that `check` actively searches for races, on a sample of deployments. `npm run races` covers all of them. */
import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { runFaultCase } from '../../scenarios/check/caseRun.ts';
import { scenarioByFaultName } from '../../scenarios/check/caseScenario.ts';
import { openingOf } from '../../scenarios/check/summary/opening.ts';
import { isEmptying } from '../../scenarios/check/races.ts';
import { shownNameOf } from '../../scenarios/check/table.ts';
import { deploymentNumber } from '../tools/races/deployments.ts';
import { checkResultsFor, ratesOf } from '../tools/races/oracle.ts';
import { composeFile } from './deployments.ts';
import { checkDeployment } from '../support/inProcess.ts';
import { fewerInCi } from '../support/tiers.ts';

const ORDINAL = readFileSync(new URL('cases/ordinal-primary.yaml', import.meta.url), 'utf8');

describe('a primary that returns empty at about the time of its failover', () => {
  test('check finds data loss in a rolling update even though the first three seeds lose nothing', async () => {
    const options = { only: 'rolling', findings: false, require: 'rpo<=2s' };
    const { topology, report, required } = await checkDeployment([{ file: 'pods.yaml', text: ORDINAL }], options);
    const scenario = scenarioByFaultName(topology, 'mem/rolling-update', report.withinMs);
    expect([1, 2, 3].map((seed) => runFaultCase(scenario, seed, {}, true).lost)).toEqual([0, 0, 0]);
    expect(required?.ok).toBe(false);
    expect(report.faults.map(isEmptying)).toEqual([true]);
  });

  test('check tries timing variants of a race, and the variant that loses data can be replayed', async () => {
    const settings = { persistence: 'none', hasVolumes: false, restart: 'always', downAfterMs: 500 } as const;
    const options = { only: 'main/replace', findings: false, seeds: 1 };
    const result = await checkDeployment([composeFile({ kind: 'sentinel', ...settings })], options);
    const [row = expect.fail('no row')] = result.report.faults;
    expect(row).toMatchObject({ verdict: 'loses data', race: { variant: expect.any(String) } });
    expect(openingOf(result)[2]?.text).toMatch(/whole dataset, after main\/replace, if a server takes /);
    const again = scenarioByFaultName(result.topology, shownNameOf(row), result.report.withinMs);
    expect(runFaultCase(again, row.seed, {}, true).outcome.data).toEqual(row.outcome.data);
  });

  test('no restart race is reported for a primary whose data is on a volume', async () => {
    const file = composeFile({ kind: 'sentinel', persistence: 'always', hasVolumes: true, restart: 'always' });
    const { report, required } = await checkDeployment([file], {
      only: 'main/replace',
      findings: false,
      require: 'rpo<=2s',
    });
    expect(report.faults.map(({ race }) => race)).toEqual([undefined]);
    expect(required?.line).toContain(`in the name, ${report.faults[0]?.runs} runs)`);
  });
});

test('a pod that returns as a replica of itself delays the failover, if the sentinels notice its return', async () => {
  const text = readFileSync(new URL('cases/asks-sentinel.yaml', import.meta.url), 'utf8');
  const options = { only: 'store-0/replace', findings: false, seeds: 1, require: 'rto<=10s' };
  const result = await checkDeployment([{ file: 'pods.yaml', text }], options);
  expect(result.required?.ok).toBe(false);
  expect(result.report.faults).toMatchObject([{ verdict: 'recovers', race: { downtimeVariant: 'refused' } }]);
  // Real servers need 25 to 38 s.
  expect(openingOf(result)[3]?.text).toMatch(
    /^Worst downtime: (?:2[5-9]|3[0-7])\.\d s, .* address refuses connections/,
  );
});

test.each(
  fewerInCi([
    [3, 'main/restart'],
    [0, 'mem/rolling-update'],
  ] as const),
)('for deployment %i and fault %s, the default check finds the data loss that 30 seeds find', async (number, fault) => {
  const { file, faults } = deploymentNumber(number);
  expect(faults).toContain(fault);
  const { byDefault, bySeeds, plain } = await checkResultsFor(file, fault);
  const rates = ratesOf([[byDefault, bySeeds]]);
  expect(rates).toMatchObject({ found: rates.losses, passed: rates.passes, falsePasses: 0 });
  expect(byDefault.losesAll || !plain.losesAll).toBe(true);
});

test('with a requirement, a failover race gets enough seeds to reveal a permanent outage', async () => {
  const options = { only: 'mem/rolling-update', findings: false, require: 'rto<=20s' };
  const { report, required } = await checkDeployment([deploymentNumber(42).file], options);
  expect(report.faults).toMatchObject([{ runs: 12, recovered: expect.toSatisfy((count: number) => count >= 3) }]);
  expect(required?.ok).toBe(false);
});

/** Tests which expectations apply to a plan that the search itself has generated. */
import { expect, test } from 'vitest';
import { scenarioOf } from '../../../../sim/explore/candidate.ts';
import { entry, scenarioWith } from './reports.ts';

const plan = [entry('power', 0, { target: 'n1' })];

test('a plan made by the search waives clients-served, since its faults may precede any request', () => {
  const generated = scenarioWith(
    { generate: 'chaos' },
    { expects: { verdicts: { convergence: 'holds' }, lost: { max: 3 } } },
  );
  expect(scenarioOf(generated, { seed: 1, plan }).expects).toEqual({
    verdicts: { convergence: 'holds', 'clients-served': 'any' },
    lost: { max: 3 },
  });
  expect(scenarioOf(scenarioWith([]), { seed: 1, plan }).expects.verdicts).toMatchObject({ 'clients-served': 'any' });
});

test('a candidate with only a seed keeps all the expectations of its scenario', () => {
  const generated = scenarioWith({ generate: 'chaos' });
  expect(scenarioOf(generated, { seed: 1 })).toBe(generated);
});

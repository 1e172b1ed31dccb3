/** What a search judges of a plan of its own making. */
import { expect, test } from 'vitest';
import { scenarioOf } from '../../../../sim/explore/candidate.ts';
import { entry, scenarioWith } from './reports.ts';

const plan = [entry('power', 0, { target: 'n1' })];

test('its faults may come before any client was served', () => {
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

test('a seed as it is keeps all that is expected', () => {
  const generated = scenarioWith({ generate: 'chaos' });
  expect(scenarioOf(generated, { seed: 1 })).toBe(generated);
});

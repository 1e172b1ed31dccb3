import { expect, test } from 'vitest';
import { renderMessage } from '../../../../../sim/base/text/phrase.ts';
import { describeCost } from '../../../../../sim/search/why/describeCauses.ts';
import type { RunObservation } from '../../../../../sim/model/results/experiments.ts';

const run = (lost: number, unverified: number) =>
  ({ lost, unverified, violated: [], missingReplicas: 0 }) as unknown as RunObservation;

test("a comparison of two runs' lost writes also gives their unverified writes, if there are any", () => {
  expect(renderMessage(describeCost([], run(2, 756), run(14, 0), [{ kind: 'loss' }]) ?? '')).toContain(
    '14 writes are known to be lost instead of 2, with 0 unverified instead of 756',
  );
  expect(renderMessage(describeCost([], run(2, 0), run(14, 0), [{ kind: 'loss' }]) ?? '')).toContain(
    '14 writes are lost instead of 2.',
  );
});

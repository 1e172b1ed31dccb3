/** Checks the answers of the quiz against the runs of their claims. */
import { expect, test } from 'vitest';
import type { Claim } from '../../../../scenarios/catalog/claims/claim.ts';
import { findClaim } from '../../../../scenarios/catalog/claims/index.ts';
import { runClaim } from '../../../../scenarios/catalog/claims/runClaim.ts';
import { QUIZ, isTrue } from '../../../../viz/claims/quiz.ts';
import { readSeedFile } from '../../../../viz/worker/seedFiles.ts';

/** The claims of the statements that are true of Redis. */
const TRUE = [9, 8, 6, 33, 12, 15, 27, 28];

test('half of the statements are true, and no two have the same claim', () => {
  expect(new Set(QUIZ.map(({ claim }) => claim)).size).toBe(QUIZ.length);
  expect(QUIZ.filter(({ claim }) => TRUE.includes(claim))).toHaveLength(QUIZ.length / 2);
});

test.each(QUIZ)('the runs give the right answer to: $en', (statement) => {
  const claim = findClaim(statement.claim) as Claim;
  const cases = claim.cases.filter((_, index) => statement.cases.includes(index));
  expect(cases).toHaveLength(statement.cases.length);
  const result = runClaim({ ...claim, cases }, readSeedFile);
  expect(isTrue({ ...statement, cases: [...cases.keys()] }, result)).toBe(TRUE.includes(statement.claim));
});

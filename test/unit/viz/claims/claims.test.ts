/** Tests the lesson links and text formatting of the "True or false?" page. */
import { expect, test } from 'vitest';
import { findClaim } from '../../../../scenarios/catalog/claims/index.ts';
import { findLesson } from '../../../../scenarios/index.ts';
import { asSentences } from '../../../../viz/claims/asSentences.ts';
import { LESSON_CLAIMS } from '../../../../viz/claims/lessonClaims.ts';

test.each(Object.entries(LESSON_CLAIMS))(
  'the lesson %s exists, as do the true-or-false statements that link to it',
  (name, numbers) => {
    expect(numbers.filter((n) => findClaim(n) === undefined)).toEqual([]);
    expect(findLesson(name)).not.toBeNull();
  },
);

test('asSentences turns clauses into sentences without capitalising node names', () => {
  expect(asSentences('a replica died; n3 took over; redis-main returned; then, it synced')).toBe(
    'A replica died. n3 took over. redis-main returned. Then, it synced.',
  );
});

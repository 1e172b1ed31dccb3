import { expect, test } from 'vitest';
import { patternLike } from '../../../../sim/app/progress.ts';

test.each([
  ['order:17', 'SET order:*'],
  ['sess:QwErTyUiOpAsDfGh-jKlZxCvBnM', 'SET sess:*'],
  ['queue:outgoingEmailNotifications', 'SET queue:outgoingEmailNotifications'],
])('the command pattern for a SET of the key %s is %s', (key, pattern) =>
  expect(patternLike('set', key)).toBe(pattern),
);

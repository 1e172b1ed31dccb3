import { expect, test } from 'vitest';
import { patternLike } from '../../../../../sim/world/client/commands/commandPattern.ts';

test.each([
  ['order:17', 'SET order:*'],
  ['sess:QwErTyUiOpAsDfGh-jKlZxCvBnM', 'SET sess:*'],
  ['queue:outgoingEmailNotifications', 'SET queue:outgoingEmailNotifications'],
])('a SET of the key %s is grouped under the pattern %s', (key, pattern) =>
  expect(patternLike('set', key)).toBe(pattern),
);

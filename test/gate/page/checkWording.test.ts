/** Tests that the web UI rewords every message of a check or of logs that advises a flag of the command. */
import { expect, test } from 'vitest';
import { said } from '../../../engine/core/said.ts';
import { ENGLISH } from '../../../sim/base/text/phrase.ts';
import { WITHOUT_FLAGS, withoutFlags } from '../../../viz/texts/browserWording.ts';
import { inEnglish } from '../../../viz/texts/localizer.ts';
import { messagesInSources } from '../../support/messagesInSources.ts';

const FLAG =
  / -f$|(?<!redis-check-aof )--(?:accept|as|binary|budget|cache|chart|data|dns-ttl|env|fix|group|info|migrate|only|pairs|place|profile|require|seeds|show|since|slow-dns|speeds|spread|supervised|until|verbose|within|write-rate)\b/;

/** Matches the messages that only a flag or an option of the library can cause. */
const NEEDS_FLAG =
  /^--[\w-]+:|^--only selects|--migrate|from the shell or --env|whatever the images say|has no write rate|is independent of/;

const messages = messagesInSources();
const reworded = new Map(WITHOUT_FLAGS.map(([code, ...templates]) => [code, templates]));
const placesOf = (template: string): readonly string[] => [...new Set(template.match(/(?<=\{)\w+/g))].sort();

test('every message of the importers, the check and the logs that advises a flag has a wording without it', () => {
  const advising = messages.filter(
    ({ code, file }) => /^(?:sim\/(?:inputs|model)|scenarios\/check)\//.test(file) && FLAG.test(code),
  );
  expect(advising.length).toBeGreaterThan(20);
  expect(advising.filter(({ code }) => !reworded.has(code) && !NEEDS_FLAG.test(code))).toEqual([]);
});

test.each(WITHOUT_FLAGS)('the wordings of "%s" use its values, and name no flag', (code, english, korean) => {
  const original = (ENGLISH as Record<string, string>)[code] ?? messages.find((one) => one.code === code)?.code;
  expect(original).toBeDefined();
  expect(placesOf(original ?? '')).toEqual(expect.arrayContaining([...placesOf(english)]));
  expect(placesOf(korean)).toEqual(placesOf(english));
  expect(`${english} ${korean}`).not.toMatch(FLAG);
});

test('a message inside another is reworded too', () => {
  const inner = said`everything runs as ${'Redis 7.0'}: no file specifies a version; use --as to choose one`;
  expect(withoutFlags(inEnglish, 'en')(said`${'redis.conf'}: ${inner}`)).toBe(
    'redis.conf: everything runs as Redis 7.0: no file specifies a version',
  );
});

/** Tests phrases, which are message codes with values, and how they are rendered as text. */
import { expect, test } from 'vitest';
import { joinMessages, phrase, phraseOf, renderMessage } from '../../../../../sim/base/text/phrase.ts';

const votes = phrase('found', { count: 3, what: phrase('compared.votes') });

test('a phrase is plain JSON data, and is rendered in English by default', () => {
  expect(votes).toEqual({ code: 'found', values: { count: 3, what: { code: 'compared.votes', values: {} } } });
  expect(JSON.parse(JSON.stringify(votes))).toEqual(votes);
  expect(renderMessage(votes)).toBe('3 votes');
  expect(renderMessage('ERR no such node')).toBe('ERR no such node');
});

test('a phrase is rendered from the given table, falling back to English for missing codes', () => {
  expect(renderMessage(votes, { found: '{what}: {count}' })).toBe('votes: 3');
});

test("a phrase's values are inserted literally, even if they contain braces", () => {
  expect(renderMessage(phrase('strike.failed', { why: '{why} $& {count}' }))).toBe('failed: {why} $& {count}');
});

test('joinMessages joins several phrases in order, without duplicates', () => {
  const gone = phrase('primary.none');
  expect(renderMessage(joinMessages([gone, votes, gone]))).toBe('clients find no primary; 3 votes');
  expect(renderMessage(joinMessages([gone, 'OK'], 'list'))).toBe('clients find no primary, OK');
  expect(joinMessages([gone])).toBe(gone);
  expect(joinMessages([])).toBe('');
});

test('phraseOf wraps a translatable message in { phrase }, and returns {} for a plain string', () => {
  expect(phraseOf(votes)).toEqual({ phrase: votes });
  expect(phraseOf('OK')).toEqual({});
});

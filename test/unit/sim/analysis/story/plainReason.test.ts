/**
 * Tests the explanations of story steps that occur in no built-in scenario. `test/simulation/expectTrueStory.ts` checks the
 * others.
 */
import { expect, test } from 'vitest';
import type { ExplanationStep } from '../../../../../sim/model/results/explanation.ts';
import { stepPhrases } from '../../../../../sim/analysis/story/stepWords.ts';
import { ENGLISH, type PhraseTable, phrase, renderMessage } from '../../../../../sim/base/text/phrase.ts';
import { PLAIN } from '../../../../../sim/base/text/plainPhrases.ts';

const reasonOf = (code: string, values: ExplanationStep['values']): string =>
  renderMessage(stepPhrases({ code, values }).reason);

const placesOf = (template: string): readonly string[] => template.match(/(?<=\{)\w+/g) ?? [];

test('the plain-language version of a message uses only placeholders that the original message provides', () => {
  const templates: PhraseTable = ENGLISH;
  for (const [code, sentence] of Object.entries(PLAIN).filter(([key]) => key.split('.').length > 2)) {
    const restated = templates[code.replace('plain.', '')];
    expect(restated, code).toBeDefined();
    expect(['nodes', ...placesOf(restated ?? '')], code).toEqual(expect.arrayContaining([...placesOf(sentence)]));
  }
});

test("a step's explanation includes the user's commands and keys", () => {
  expect(reasonOf('doomed.only', { client: 'app', command: 'SET x 5' })).toBe('app has sent SET x 5.');
  const detail = phrase('slots.strayKey', { node: 'n1', key: 'queue:mail', slot: 7 });
  expect(reasonOf('violated', { detail })).toContain('queue:mail');
});

test("a step's explanation quotes replies and the messages of custom invariants", () => {
  expect(reasonOf('command', { nodes: ['n1', 'n2'], outcome: 'OK' })).toBe('The servers reply OK.');
  expect(reasonOf('command', { outcome: 'ERR No failover in progress.' })).toBe(
    'The reply is "ERR No failover in progress".',
  );
  expect(reasonOf('violated', { detail: 'too many' })).toBe('It reports "too many".');
});

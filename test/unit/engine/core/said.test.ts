/** Tests inline messages, which keep their values separate from their template so that they can be translated. */
import { expect, test } from 'vitest';
import { ConfigError, ScenarioError } from '../../../../engine/core/errors.ts';
import { said } from '../../../../engine/core/said.ts';
import { renderMessage } from '../../../../sim/base/text/phrase.ts';

const sentence = said`${'plan.json'}: ${said`'${'x{0}'}' is given ${2} times`}`;
const korean = { "'{0}' is given {1} times": "'{0}'{:이} {1}번 지정되었습니다" };

test('a translatable message uses its English template as its ID, and converts to an English string', () => {
  expect(said`is given twice`).toMatchObject({ code: 'is given twice', values: {} });
  expect(sentence.code).toBe('{0}: {1}');
  expect(String(sentence)).toBe("plan.json: 'x{0}' is given 2 times");
});

test('nested inline messages are translated, and those without a translation stay English', () => {
  expect(renderMessage(sentence, korean)).toBe("plan.json: 'x{0}'이 2번 지정되었습니다");
  expect(renderMessage(sentence)).toBe(String(sentence));
  expect(renderMessage(said`no ${'file'}`, korean)).toBe('no file');
});

test('an inline message can still be translated after a JSON round trip', () => {
  expect(renderMessage(JSON.parse(JSON.stringify(sentence)), korean)).toBe(renderMessage(sentence, korean));
});

test('ScenarioError and ConfigError keep the translatable message as well as the English text', () => {
  expect(new ScenarioError(sentence)).toMatchObject({ message: String(sentence), said: sentence });
  expect(new ConfigError('as Redis says it')).toMatchObject({ message: 'as Redis says it', said: 'as Redis says it' });
});

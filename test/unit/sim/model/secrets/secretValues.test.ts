import { expect, test } from 'vitest';
import { RandomStreams } from '../../../../../sim/base/random/streams.ts';
import { unrecognisedIn } from '../../../../../sim/model/secrets/secretValues.ts';
import { HARMLESS_VALUES, TOKEN_FORMS } from '../../../../support/variableValues.ts';

const TOKENS = 1000;
/** By chance, a random token can look like words. */
const MISSED_MAX = 1;

const tokensOf = (form: keyof typeof TOKEN_FORMS, count: number): readonly string[] => {
  const random = new RandomStreams(1).named(form);
  return Array.from({ length: count }, () => TOKEN_FORMS[form](random));
};

test.for(HARMLESS_VALUES)('%s is recognised as harmless', (value) => expect(unrecognisedIn(value)).toEqual([]));

test.for(Object.keys(TOKEN_FORMS) as (keyof typeof TOKEN_FORMS)[])('%s tokens are not recognised', (form) => {
  const missed = tokensOf(form, TOKENS).filter((token) => !unrecognisedIn(token).includes(token));
  expect(missed.length, missed.join(' ')).toBeLessThanOrEqual(MISSED_MAX);
});

test.for([
  'https://hooks.example.com/services/T024/B17/TOKEN',
  'https://api.example.com/orders?access=TOKEN&limit=10',
  'https://TOKEN@errors.example.com/42',
  'Bearer TOKEN',
  '{"region":"eu-west-1","credential":"TOKEN"}',
  '/usr/bin/worker --licence TOKEN',
])('only the token is taken from %s', (template) => {
  for (const token of tokensOf('hex', 20)) expect(unrecognisedIn(template.replace('TOKEN', token))).toEqual([token]);
});

test('a number that is longer than a time is not recognised', () =>
  expect(unrecognisedIn('73920184655019283746')).toHaveLength(1));

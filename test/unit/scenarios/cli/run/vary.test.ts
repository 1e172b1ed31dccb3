import { expect, test } from 'vitest';
import { parseVariation, variationFor } from '../../../../../scenarios/cli/run/vary.ts';
import { parseRunFlags } from '../../../../../scenarios/cli/options/options.ts';

test('a variation names a variable and at least two values', () => {
  expect(parseVariation('env.TIMEOUT=0,500,500,')).toEqual({ name: 'TIMEOUT', values: ['0', '500', ''] });
  expect(parseVariation('env.URL=a=b,c')).toEqual({ name: 'URL', values: ['a=b', 'c'] });
});

test.each([
  'TIMEOUT=1,2',
  'env.TIMEOUT=1',
  'env.=1,2',
  'env.TIMEOUT',
  `env.A=${Array.from({ length: 51 }, (_, index) => index).join(',')}`,
])('refused: %s', (text) => expect(() => parseVariation(text)).toThrow(/^--vary: /));

test.each([{ verify: true }, { trace: 'events.jsonl' }, { seeds: '4', shard: '1/2' }])(
  'flags that would do nothing beside it are refused: %j',
  (flags) =>
    expect(() => variationFor('env.TIMEOUT=1,2', parseRunFlags(flags))).toThrow(/^--vary: cannot be used with/),
);

import { expect, test } from 'vitest';
import { parseVariation, variationFor } from '../../../../../scenarios/cli/run/vary.ts';
import { parseRunFlags } from '../../../../../scenarios/cli/options/options.ts';

test('parseVariation reads an environment variable name and its distinct values', () => {
  expect(parseVariation('env.TIMEOUT=0,500,500,')).toEqual({ name: 'TIMEOUT', values: ['0', '500', ''] });
  expect(parseVariation('env.URL=a=b,c')).toEqual({ name: 'URL', values: ['a=b', 'c'] });
});

test.each([
  'TIMEOUT=1,2',
  'env.TIMEOUT=1',
  'env.=1,2',
  'env.TIMEOUT',
  `env.A=${Array.from({ length: 51 }, (_, index) => index).join(',')}`,
])('--vary rejects the argument %s', (text) => expect(() => parseVariation(text)).toThrow(/^--vary: /));

test.each([{ verify: true }, { trace: 'events.jsonl' }, { seeds: '4', shard: '1/2' }])(
  '--vary cannot be combined with the flags %j',
  (flags) =>
    expect(() => variationFor('env.TIMEOUT=1,2', parseRunFlags(flags))).toThrow(/^--vary: cannot be used with/),
);

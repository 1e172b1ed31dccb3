/** The renderer of messages: values, plurals, thousands and Korean particles. */
import { describe, expect, test } from 'vitest';
import { render } from '../../../../engine/core/message.ts';
import { particleFor } from '../../../../engine/core/particle.ts';

const fill = (code: string, values: Record<string, string | number>) => render({ code, values });

/** Words whose Korean pronunciation ends in a vowel. Those in `CLOSED` end in a consonant, and in `LIQUID` in ㄹ. */
const OPEN = [
  'n2',
  'C4',
  '10.0.0.1:6379',
  'redis',
  'replica-5',
  'worker',
  'zone-a',
  'node',
  'cache',
  'test',
  'port',
  '5%',
  '프라이머리',
  '마스터',
];
const CLOSED = [
  'n0',
  'C3',
  '16',
  'redis-main',
  'zone',
  'machine',
  'time',
  'snapshot',
  'backup',
  'app',
  'lock',
  'web',
  'group',
  'king',
  '센티넬은',
  '복제본',
];
const LIQUID = ['n1', 'C7', '8', 'seoul', 'label', 'file', 'table', '센티널', '파일'];

describe('the choice of Korean particles', () => {
  test.each(OPEN)('%s takes the Korean particles for a final vowel', (word) => {
    expect(['은', '이', '을', '과', '으로', '이라'].map((particle) => particleFor(word, particle))).toEqual([
      '는',
      '가',
      '를',
      '와',
      '로',
      '라',
    ]);
  });

  test.each(CLOSED)('%s takes the Korean particles for a final consonant', (word) => {
    expect(['는', '가', '를', '와', '로', '라'].map((particle) => particleFor(word, particle))).toEqual([
      '은',
      '이',
      '을',
      '과',
      '으로',
      '이라',
    ]);
  });

  test.each(LIQUID)('%s ends in ㄹ, so it takes 로 but otherwise the particles for a final consonant', (word) => {
    expect(['은', '이', '을', '과', '으로', '이라'].map((particle) => particleFor(word, particle))).toEqual([
      '은',
      '이',
      '을',
      '과',
      '로',
      '이라',
    ]);
  });

  test('particleFor ignores trailing punctuation, and leaves invariable particles unchanged', () => {
    expect(particleFor('redis-main (10.0.0.3)', '을')).toBe('을');
    expect(particleFor("'n2'", '은')).toBe('는');
    expect(particleFor('n1', '에서')).toBe('에서');
    expect(particleFor('', '은')).toBe('는');
  });
});

test('a placeholder such as {node:은} appends the Korean particle that fits its value', () => {
  expect(fill('{node:은} {other:을} 따름', { node: 'n1', other: 'n2' })).toBe('n1은 n2를 따름');
  expect(fill('{0:으로} 종료됨', { 0: 1 })).toBe('1로 종료됨');
  expect(fill('{0:이어}야 함, {1:이었}음', { 0: '정수', 1: 'n1' })).toBe('정수여야 함, n1이었음');
  expect(fill("'{node}'{:은} 없음", { node: 'n2' })).toBe("'n2'는 없음");
  expect(fill('{node:은} {}', {})).toBe('{node:은} {}');
});

test('a placeholder such as {0,} formats a number with thousands separators', () => {
  expect(fill('{0,} {0} {1,} {2,:을}', { 0: 1_234_567, 1: 999, 2: '1000' })).toBe('1,234,567 1234567 999 1,000을');
});

test('a plural placeholder selects the singular only for a count of 1', () => {
  expect([0, 1, 2, 1405].map((count) => fill('{count,} {count|write is|writes are} lost', { count }))).toEqual([
    '0 writes are lost',
    '1 write is lost',
    '2 writes are lost',
    '1,405 writes are lost',
  ]);
});

test('a placeholder without a value stays visible, and a value is never expanded as a template', () => {
  expect(fill('{a} of {b} {constructor}', { a: '{c}', c: 1 })).toBe('{c} of {b} {constructor}');
});

test('a message is rendered by the first translation table that has its code, also when nested', () => {
  const message = { code: 'outer', values: { inner: { code: 'inner', values: {} } } };
  expect(render(message, { inner: '안' }, { outer: '[{inner}]', inner: 'in' })).toBe('[안]');
});

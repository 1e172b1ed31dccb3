import { expect, test } from 'vitest';
import { styleFor, wrap } from '../../../../../scenarios/node/io/tables.ts';

const style = styleFor({ columns: 60 });

test.each(['한국', '中文', 'かな', '🙂🙂'])('%s takes four columns', (word) => {
  const lines = wrap(style, Array.from({ length: 22 }, () => word).join(' ')).split('\n');
  expect(lines.map((line) => line.split(' ').length)).toEqual([11, 11]);
});

test('a unit stays with its number, and later lines are indented', () => {
  expect(wrap(style, `${'x'.repeat(52)} 5.5 s of downtime`, 2)).toBe(`${'x'.repeat(52)}\n  5.5 s of downtime`);
});

test('a no-break space in the text is kept', () => {
  expect(wrap(style, `${'x'.repeat(57)} a\u00a0b`)).toBe(`${'x'.repeat(57)}\na\u00a0b`);
});

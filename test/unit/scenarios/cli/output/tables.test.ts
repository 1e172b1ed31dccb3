import { expect, test } from 'vitest';
import { styleFor, wrap } from '../../../../../scenarios/node/io/tables.ts';

const style = styleFor({ columns: 60 });

test.each(['한국', '中文', 'かな', '🙂🙂'])('wrap counts %s as four columns wide', (word) => {
  const lines = wrap(style, Array.from({ length: 22 }, () => word).join(' ')).split('\n');
  expect(lines.map((line) => line.split(' ').length)).toEqual([11, 11]);
});

test('wrap keeps a unit on the same line as its number, and indents continuation lines', () => {
  expect(wrap(style, `${'x'.repeat(52)} 5.5 s of downtime`, 2)).toBe(`${'x'.repeat(52)}\n  5.5 s of downtime`);
});

test('wrap preserves a no-break space and does not break the line there', () => {
  expect(wrap(style, `${'x'.repeat(57)} a\u00a0b`)).toBe(`${'x'.repeat(57)}\na\u00a0b`);
});

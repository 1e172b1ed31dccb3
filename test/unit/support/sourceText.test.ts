/** Tests the tokeniser that `test/tidy.test.ts` uses. */
import { describe, expect, test } from 'vitest';
import { lineAt, readSource } from '../../support/sourceText.ts';

/** Returns the code of `text`, collapsing the spaces that replace its comments and literals. */
const codeOf = (text: string): string => readSource(text).code.replace(/ +/g, ' ').trim();

describe('readSource', () => {
  test.each([
    ['a // Date.now()\nb', 'a \nb'],
    ['a /* x\n y */ b', 'a \n b'],
    ["x = 'it\\'s // no comment'; y", "x = ' '; y"],
    ['x = `a ${b + `c ${d}`} e`; f', 'x = ` ${b + ` ${d}`} `; f'],
    ['x = /[/"]\\/"/.test(y); z', 'x = / /.test(y); z'],
    ['x = a / b / c; // d', 'x = a / b / c;'],
    ['return /"/.test(y) ? "z" : 1', 'return / /.test(y) ? " " : 1'],
    ['x = `${{ a: 1 }.a}`; y', 'x = `${{ a: 1 }.a}`; y'],
  ])('readSource blanks out the comments and literal text in %j', (text, code) => expect(codeOf(text)).toBe(code));

  test('readSource preserves positions, and lists string literals with their line numbers', () => {
    const text = "a\n'slave'\n// 'x'\n`b ${'c'} d`";
    const source = readSource(text);
    expect(source.code).toHaveLength(text.length);
    expect(source.strings).toEqual([
      { line: 2, text: 'slave' },
      { line: 4, text: 'b ' },
      { line: 4, text: 'c' },
      { line: 4, text: ' d' },
    ]);
    expect(lineAt(text, text.indexOf('slave'))).toBe(2);
  });
});

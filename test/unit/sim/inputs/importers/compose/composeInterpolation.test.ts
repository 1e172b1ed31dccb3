/** Tests variable interpolation in Compose files: when the value, the default or an empty string is used. */
import { describe, expect, test } from 'vitest';
import { interpolate } from '../../../../../../sim/inputs/importers/shell/interpolation.ts';

const VALUES: Readonly<Record<string, string>> = { SET: 'value', EMPTY: '' };
const valueOf = (name: string): string | undefined => VALUES[name];

describe('interpolate', () => {
  test.each<[string, string, readonly string[]]>([
    ['$SET and ${SET}', 'value and value', []],
    ['${SET:-other} ${EMPTY-other}[${EMPTY:-other}] ${NONE:-other}', 'value [other] other', ['EMPTY', 'NONE']],
    ['${SET:+other}[${EMPTY:+other}][${EMPTY+other}][${NONE+other}]', 'other[][other][]', []],
    ['${NONE:-${OTHER:-yes}}', 'yes', ['NONE', 'OTHER']],
    ['a${NONE:-b${SET}c${EMPTY:-{d}}e}f', 'abvaluec{d}ef', ['NONE', 'EMPTY']],
    ['${SET:-${NONE}}', 'value', []],
    ['${SET:?must be given} $$SET $${SET}', 'value $SET ${SET}', []],
    ['5$ $1 ${ ${SET', '5$ $1 ${ ${SET', []],
  ])('interpolate expands %s to %s', (template, text, defaulted) => {
    expect(interpolate(template, valueOf)).toEqual({ text, defaulted, missing: null });
  });

  test.each(['$NONE', '${NONE}', '${NONE:?must be given}', '${OTHER:-${NONE}}', '${EMPTY:-${NONE}}'])(
    'interpolate reports a missing variable in %s',
    (template) => {
      expect(interpolate(template, valueOf)).toMatchObject({ text: '', missing: 'NONE' });
    },
  );

  test('interpolate copes with 100,000 nested, unterminated defaults', () => {
    expect(interpolate('${A:-'.repeat(100_000), valueOf).missing).toBeNull();
  });
});

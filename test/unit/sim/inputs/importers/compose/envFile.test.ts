/** Tests that env files are parsed as Compose parses them. */
import { describe, expect, test } from 'vitest';
import { readEnvFile } from '../../../../../../sim/inputs/importers/compose/envFile.ts';

const OUTSIDE: Readonly<Record<string, string>> = { HOST: 'redis-main', PORT: '7000' };

const read = (
  text: string,
): {
  readonly values: Readonly<Record<string, string>>;
  readonly lines: readonly number[];
  readonly warnings: readonly string[];
} => {
  const warnings: string[] = [];
  const found = readEnvFile(
    text,
    (name) => OUTSIDE[name],
    (line, key, message) => warnings.push(`${line}: ${key}: ${message}`),
  );
  return {
    values: Object.fromEntries(found.map(({ name, value }) => [name, value])),
    lines: found.map(({ line }) => line),
    warnings,
  };
};

describe('readEnvFile', () => {
  test('readEnvFile reads unquoted, quoted and multi-line values', () => {
    const text = [
      '# ours',
      '',
      'A=one',
      'export B = two # not part of it',
      "C='it\\'s'",
      'D="a # b" # c',
      'E=a#b',
      'F: yaml',
      'G="1',
      '2"',
      'H=',
      'I="tab\\tand \\"quote\\""',
      "J='\\n'",
    ].join('\n');
    expect(read(text)).toEqual({
      values: {
        A: 'one',
        B: 'two',
        C: "it's",
        D: 'a # b',
        E: 'a#b',
        F: 'yaml',
        G: '1\n2',
        H: '',
        I: 'tab\tand "quote"',
        J: '\\n',
      },
      lines: [3, 4, 5, 6, 7, 8, 9, 11, 12, 13],
      warnings: [],
    });
  });

  test('references in an env file resolve to the outer environment first, then to earlier lines', () => {
    const { values, warnings } = read(
      [
        'PORT=1',
        'URL=redis://${HOST}:$PORT',
        'COPY="${URL}/0"',
        "LITERAL='${HOST}'",
        'DOLLAR=a$$b',
        'ESCAPED="\\${HOST}"',
        'NESTED=${NONE:-${OTHER:-yes}}',
        'HOST',
        'LOST=[${NONE}]',
        'UNKNOWN',
      ].join('\r\n'),
    );
    expect(values).toEqual({
      PORT: '1',
      URL: 'redis://redis-main:7000',
      COPY: 'redis://redis-main:7000/0',
      LITERAL: '${HOST}',
      DOLLAR: 'a$b',
      ESCAPED: '${HOST}',
      NESTED: 'yes',
      HOST: 'redis-main',
      LOST: '[]',
    });
    expect(warnings).toEqual([
      '7: NESTED: variable NONE is not set; using its default',
      '7: NESTED: variable OTHER is not set; using its default',
      '9: LOST: variable NONE is not set; using an empty string',
    ]);
  });

  test('a line that is not an assignment gives a warning that does not reveal its content', () => {
    expect(read('MY PASSWORD=geheim\nA=1')).toEqual({
      values: { A: '1' },
      lines: [2],
      warnings: ['1: file: is not a variable assignment (NAME=value) and is ignored'],
    });
  });
});

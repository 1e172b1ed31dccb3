import { expect, test } from 'vitest';
import { parseJson } from '../../../../scenarios/cli/../node/io/parseJson.ts';

test('a JSON syntax error gives its line and column', () => {
  expect(() => parseJson('{\n  "a": 1,\n  b\n}', 'x.json')).toThrow(/^x\.json: invalid JSON: .*\(line 3 column 3\)$/);
});

import { expect, test } from 'vitest';
import { encodingOf } from '../../../../../sim/inputs/importers/textEncoding.ts';
import { readYaml } from '../../../../../sim/inputs/importers/yamlTree.ts';
import { refusalOf } from '../../../../support/sim/refusalOf.ts';

const TEXT = '# 배포 파일입니다\nservices: {}\n';
const little = (text: string): Buffer => Buffer.from(text, 'utf16le');

test.each<[string, Uint8Array, string]>([
  ['UTF-8', Buffer.from(TEXT), 'utf-8'],
  ['UTF-8 with a byte-order mark', Buffer.from(`\uFEFF${TEXT}`), 'utf-8'],
  ['UTF-16 as written by PowerShell', little(`\uFEFF${TEXT}`), 'utf-16le'],
  ['big-endian UTF-16', little(`\uFEFF${TEXT}`).swap16(), 'utf-16be'],

  ['an empty file', new Uint8Array(), 'utf-8'],
])('encodingOf detects the text encoding of a file: %s', (_what, bytes, encoding) =>
  expect(encodingOf(bytes)).toBe(encoding),
);

test.each([
  ['services:\n  a:\u00a0{ image: redis }', 2],
  ['a:\n  b: 1\n\u00a0 c: 2', 3],
])('a non-breaking space in YAML syntax gives a specific error: %j', (text, line) =>
  expect(refusalOf(() => readYaml(text, 'c.yaml'))).toBe(
    `c.yaml:${line}: YAML: has a non-breaking space (U+00A0) instead of a regular space; retype it`,
  ),
);

test('a non-breaking space is allowed inside a YAML value or comment', () =>
  expect(readYaml('a: "x:\u00a0y"\nb: x # z:\u00a0', 'c.yaml')).toMatchObject({ kind: 'map' }));

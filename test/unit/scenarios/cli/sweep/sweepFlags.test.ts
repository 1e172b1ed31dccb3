import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { afterAll, expect, test } from 'vitest';
import { entryLine, readAccepted } from '../../../../../scenarios/cli/sweep/acceptFile.ts';
import { type SweepFlags, parseSweepFlags } from '../../../../../scenarios/cli/sweep/sweepFlags.ts';

const folder = mkdtempSync(join(tmpdir(), 'faultline-accept-'));
afterAll(() => rmSync(folder, { recursive: true }));

const url = 'http://127.0.0.1:{port}/';
const parse = (flags: SweepFlags) => parseSweepFlags('standalone', ['./server'], flags);
const read = (content: string | Buffer) => {
  writeFileSync(join(folder, 'known.yaml'), content);
  return readAccepted(join(folder, 'known.yaml'));
};

test.each<[SweepFlags, string]>([
  [{ url: 'http://192.0.2.1:{port}/' }, '192.0.2.1 is not this machine'],
  [{ url: 'http://127.0.0.1@service.invalid/' }, 'service.invalid is not this machine'],
  [{ url: 'http://localhost.invalid/' }, 'is not this machine'],
  [{ url: 'http://127.0.0.{port}/' }, 'is not this machine'],
  [{ url: 'https://127.0.0.1:{port}/' }, 'for any other request, use --call'],
  [{ url: '127.0.0.1:{port}' }, 'expected an address such as'],
  [{}, 'either --url or --call'],
  [{ call: ' ' }, 'either --url or --call'],
  [{ url: 'http://127.0.0.1:8000/', jobs: '2' }, 'several services need their own ports'],
  [{ url, setUpEachRound: true }, 'needs --set-up'],
  [{ url, within: '0' }, '--within: expected a duration'],
])('the flags %j are refused', (flags, message) => {
  expect(() => parse(flags)).toThrow(message);
});

test('a sweep needs a service', () => {
  expect(() => parseSweepFlags('standalone', [], { url })).toThrow('after --');
});

test.each<[SweepFlags, number | null, boolean]>([
  [{ url }, null, true],
  [{ url: 'http://[::1]:{port}/' }, null, true],
  [{ url: 'http://localhost:8000/{port}' }, 8000, false],
  [{ call: 'curl 127.0.0.1:$PORT' }, null, true],
  [{ call: './order.sh' }, null, false],
  [{ url, setUp: './seed.sh', setUpEachRound: true }, null, false],
])('with %j, the port is %s, and whether services run side by side is %s', (flags, fixedPort, isParallel) => {
  const options = parse(flags);
  expect([options.fixedPort, options.jobs > 1]).toEqual([fixedPort, isParallel]);
});

test('a printed entry is one line, and reads back as it was', () => {
  const text = fc.string({ unit: 'grapheme', minLength: 1 }).filter((one) => one.trim() !== '');
  fc.assert(
    fc.property(text, text, (error, reason) => {
      const entry = { fault: 'delayed', at: 'SET a:*', script: '012345', fromMs: 3000, error, reason };
      expect(entryLine(entry)).not.toContain('\n');
      expect(read(entryLine(entry))).toEqual([entry]);
    }),
  );
});

test('the file may have no entries, CRLF, a byte-order mark or UTF-16', () => {
  const text = '\ufeff# known\r\n- fault: down\r\n  reason: 알려짐\r\n';
  const entries = [{ fault: 'down', reason: '알려짐' }];
  expect([read('# none\n'), read(''), read(text), read(Buffer.from(text, 'utf16le'))]).toEqual([
    [],
    [],
    entries,
    entries,
  ]);
});

test.each([
  [
    '- { fault: down, reason: known }\n- { fault: replylost, reason: known }',
    /known\.yaml:2: .*did you mean replyLost/,
  ],
  ['- { fault: down }', /known\.yaml:1: .*reason/],
  ['- { fault: down, reason: known, eror: a }', /known\.yaml:1: .*eror/],
  ['fault: down', /expected a list of entries/],
])('the invalid file %j is refused with its line', (content, error) => {
  expect(() => read(content)).toThrow(error);
});

import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { ENTRIES_MAX, LogCollector } from '../../../../../../sim/inputs/logs/read/logCollector.ts';
import { RECORD_LENGTH_MAX } from '../../../../../../sim/inputs/logs/read/recordSplitter.ts';
import { analyseLogs } from '../../../../../../sim/inputs/logs/logReport.ts';
import { dayMs, parseWindowBound } from '../../../../../../sim/inputs/logs/logTime.ts';
import { logLineText } from '../../../../../../engine/core/logLine.ts';
import { analysed } from '../../../../../gate/logs/collectors.ts';
import { outageFiles, timeOf } from '../../../../../support/outageLogs.ts';

const line = (ms: number, message: string, role = 'S') => `${logLineText(1, ms, { role, level: 'notice', message })}\n`;
const START_MS = timeOf('00:00');

test('dayMs agrees with Date.UTC for any calendar date', () =>
  fc.assert(
    fc.property(
      fc.integer({ min: 1970, max: 2400 }),
      fc.integer({ min: 1, max: 12 }),
      fc.integer({ min: 1, max: 28 }),
      (year, month, day) => dayMs(year, month, day) === Date.UTC(year, month - 1, day),
    ),
  ));

test('the log analysis is the same however the text is split into chunks', async () => {
  const text = outageFiles('paused')['redis-a.log'] ?? '';
  const { report } = analysed({ log: text });
  await fc.assert(
    fc.property(fc.integer({ min: 1, max: 500 }), (size) => {
      const collector = new LogCollector();
      collector.begin('log');
      for (let from = 0; from < text.length; from += size) collector.write(text.slice(from, from + size));
      expect(analyseLogs(collector).report).toEqual(report);
    }),
    { numRuns: 10 },
  );
});

test('shuffled and truncated log lines give a report without NaN, undefined or Infinity', async () => {
  const lines = Object.entries(outageFiles('killed')).flatMap(([file, text]) =>
    text
      .trim()
      .split('\n')
      .map((one) => `${file} | ${one}`),
  );
  await fc.assert(
    fc.property(fc.shuffledSubarray(lines, { minLength: 40 }), fc.integer({ min: 60, max: 300 }), (some, width) => {
      const text = JSON.stringify(analysed({ log: some.map((one) => one.slice(0, width)).join('\n') }).report);
      expect(text).not.toMatch(/NaN|undefined|Infinity/);
    }),
    { numRuns: 50 },
  );
});

test('a day of repeated connection errors collapses into two entries with exact counts', () => {
  const collector = new LogCollector();
  for (let ms = START_MS; ms < START_MS + 86_400_000; ms += 1000)
    collector.write(
      line(ms, 'Connecting to MASTER a:1') + line(ms, 'Error condition on socket for SYNC: Connection refused'),
    );
  expect(collector.finish().map(({ count }) => count)).toEqual([86_400, 86_400]);
});

test.each([
  [{}, 2 * ENTRIES_MAX - 1],
  [{ until: parseWindowBound('2026-12-23T00:10') ?? expect.fail('a time') }, 599],
])(
  'if logs have too many events, the report warns and keeps the events nearest the time range %j',
  { tags: 'nightly' },
  (window, second) => {
    const collector = new LogCollector(window);
    for (let count = 0; count < 2 * ENTRIES_MAX; count++)
      collector.write(line(START_MS + count * 1000, `+new-epoch ${count}`, 'X'));
    const entries = collector.finish();
    expect(entries.length).toBeLessThan(ENTRIES_MAX);
    expect(entries.some(({ ms }) => ms === START_MS + second * 1000)).toBe(true);
    expect(analyseLogs(collector).report.notes[0]?.text).toMatch(/too many events/);
  },
);

test('an overlong log line is skipped and reported with its location', () => {
  const { report } = analysed({
    'a.log': `${line(START_MS, 'x'.repeat(RECORD_LENGTH_MAX))}${line(START_MS, 'Ready to accept connections')}`,
  });
  expect(report.lines).toMatchObject({ overlong: 1, understood: 1 });
  expect(report.unexplained).toMatchObject([{ file: 'a.log', line: 1, text: expect.stringContaining('skipped') }]);
  expect(() => analysed({ 'a.log': 'x'.repeat(RECORD_LENGTH_MAX + 1) })).toThrow(/^a\.log:1: longer than/);
});

test.each(['"', "'"])('no password appears in the log report when the configuration quotes it with %s', (quote) => {
  const errors = [
    "Unable to AUTH to MASTER: -ERR unknown command 'AUTH', with args beginning with: 'hunter2'",
    'Unexpected reply to PSYNC from master: -ERR Tr0ub4dor&3 redis://app:sesame@db',
  ];
  const text = [0, 1000].flatMap((ms) =>
    [...errors, 'my password is swordfish', 'Error: swordfish'].map((message) => line(START_MS + ms, message)),
  );
  const { report } = analysed({
    'a.log': text.join(''),
    'a.conf': `masterauth ${quote}Tr0ub4dor&3${quote}\nrequirepass other-secret`,
  });
  expect(report.lines.notUnderstood).toBe(4);
  expect(report.unexplained).toMatchObject([{ line: 4, count: 2 }]);
  expect(JSON.stringify(report)).toContain('[redacted]');
  expect(JSON.stringify(report)).not.toMatch(/hunter2|Tr0ub4dor|sesame|swordfish|other-secret/);
});

test.each(['\r', '\r\n', ' '])('log lines may be separated by %j', (separator) => {
  const text = outageFiles('killed')['sentinel-2.log'] ?? '';
  const textsOf = (log: string) =>
    analysed({ log }).report.incidents.map(({ statements }) => statements.map((one) => one.text));
  expect(textsOf(text.replaceAll('\n', separator))).toEqual(textsOf(text));
});

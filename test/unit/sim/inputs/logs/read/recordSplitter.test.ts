/** Tests reading the logs of one failover in the export formats of various log stores. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { type LogReport, analyseLogs } from '../../../../../../sim/inputs/logs/logReport.ts';
import { RECORD_LENGTH_MAX } from '../../../../../../sim/inputs/logs/read/recordSplitter.ts';
import { LogCollector } from '../../../../../../sim/inputs/logs/read/logCollector.ts';
import { type ServerLogLine, analysed } from '../../../../../gate/logs/collectors.ts';
import { outageFiles, outageLines } from '../../../../../support/outageLogs.ts';

const LINES = outageLines('killed').map((line) => ({ ...line, text: line.text.replace(/^\d+:(?=[MSX])/, '1:') }));
const iso = ({ ms }: ServerLogLine) => new Date(ms).toISOString();
const quoted = (cell: string) => `"${cell.replaceAll('"', '""')}"`;
const rows = (header: string, write: (line: ServerLogLine) => string) => [header, ...LINES.map(write)].join('\r\n');
const jsonLines = (write: (line: ServerLogLine) => object) =>
  LINES.map((line) => JSON.stringify(write(line))).join('\n');

const EXPORTS: Record<string, string> = {
  'Logs Insights, CSV': rows(
    '@timestamp,@message,@logStream,@log',
    (one) => `${iso(one)},${quoted(one.text)},${one.server},1:/ecs/redis`,
  ),
  'CSV without quotes': rows('timestamp,message,logStreamName', (one) => `${one.ms},${one.text},${one.server}`),
  'CSV with line breaks': rows('"Time";"Line";"pod"', (one) => `${iso(one)};${quoted(`${one.text}\n`)};${one.server}`),
  'Kibana, tabs': rows('kubernetes.pod.name\tmessage\thost.name', (one) => `${one.server}\t${one.text}\tnode-1`),
  'Logs Insights, JSON lines': jsonLines((one) => ({
    '@timestamp': iso(one),
    '@message': one.text,
    '@logStream': one.server,
  })),
  Elastic: jsonLines((one) => ({
    _source: { host: { name: 'node-1' }, message: one.text, kubernetes: { pod: { name: one.server } } },
  })),
  ElastiCache: jsonLines(({ server, text }) => {
    const [, Role, time, level, Message] = /^\d+:(\w) (.{24}) (.) (.*)/.exec(text) ?? [];
    return {
      CacheClusterId: server,
      LogLevel: level === '#' ? 'WARNING' : 'NOTICE',
      Role,
      Time: `${time} UTC`,
      Message,
    };
  }),
  Grafana: JSON.stringify(
    LINES.toReversed().map((one) => ({ line: one.text, timestamp: `${one.ms}000000`, fields: { pod: one.server } })),
  ),
  'filter-log-events': JSON.stringify(
    {
      events: LINES.map((one) => ({ logStreamName: one.server, timestamp: one.ms, message: one.text })),
      searchedLogStreams: [],
    },
    null,
    4,
  ),
  gcloud: JSON.stringify(
    LINES.toReversed().map((one) => ({
      resource: { labels: { pod_name: one.server } },
      tags: [{ a: '}"\\' }],
      textPayload: one.text,
    })),
    null,
    2,
  ),
  'json-pretty': LINES.map((one) => JSON.stringify({ _HOSTNAME: one.server, MESSAGE: one.text }, null, '\t')).join(
    '\n',
  ),
};

const summariesOf = ({ incidents, unexplained }: LogReport) => [
  ...incidents.map(({ summary }) => summary.text),
  ...unexplained,
];
const expected = summariesOf(analysed(outageFiles('killed')).report);

const PASTED = {
  'a table with a title': `sep=,\nExported logs\n\n${EXPORTS['Logs Insights, CSV']?.replace('@logStream', '@Log Stream')}`,
  'a document in a fence': `\`\`\`json\n// from Grafana\n${EXPORTS['Grafana']}\n\`\`\`\n`,
  'no-break spaces': LINES.map(({ server, text }) => `${server} | ${text.replaceAll(' ', '\xa0')}`).join('\n'),
};

test.each(Object.entries({ ...EXPORTS, ...PASTED }))(
  'the export format "%s" gives the same incidents as plain logs, in chunks of any size',
  (_, text) =>
    fc.assert(
      fc.property(fc.oneof(fc.integer({ min: 7, max: 300 }), fc.constant(text.length)), (size) => {
        const collector = new LogCollector();
        collector.begin('export');
        for (let from = 0; from < text.length; from += size) collector.write(text.slice(from, from + size));
        expect(summariesOf(analyseLogs(collector).report)).toEqual(expected);
      }),
      { numRuns: 4 },
    ),
);

test('evidence from a JSON log export is cited by line number, or by entry number if lines cannot be used', () => {
  const citedIn = (text = '') => {
    const { incidents, notes } = analysed({ export: text }).report;
    return { line: incidents[0]?.statements.find(({ kind }) => kind === 'promoted')?.lines[0]?.line ?? 0, notes };
  };
  const pretty = EXPORTS['filter-log-events'] ?? '';
  expect(pretty.split('\n')[citedIn(pretty).line + 2]).toContain('Setting secondary');
  const { line, notes } = citedIn(EXPORTS['Grafana']);
  expect(LINES.at(-line)?.text).toMatch(/Setting secondary|MASTER MODE/);
  expect(notes.map(({ text }) => text)).toEqual(['In export, the numbers count entries instead of lines.']);
});

test('an overlong entry in a JSON export is reported, and the other entries are read', () => {
  const text = JSON.stringify([{ line: 'x'.repeat(2 * RECORD_LENGTH_MAX) }, { line: LINES[20]?.text }], null, 1);
  const collector = new LogCollector();
  collector.begin('export');
  for (const piece of text.match(/[^]{1,5000}/g) ?? []) collector.write(piece);
  expect(analyseLogs(collector).report).toMatchObject({
    unexplained: [{ line: 2 }],
    lines: { overlong: 1, understood: 1 },
  });
});

test('a JSON export with an unknown structure is rejected, not read as plain text', () =>
  expect(() => analysed({ export: JSON.stringify([{ entry: LINES[20]?.text }], null, 1) })).toThrow(/no log line/));

test('mixed logs of indistinguishable servers give a warning, and only sentinel lines are trusted', () => {
  const { incidents, notes, unexplained } = analysed({ 'all.log': LINES.map(({ text }) => text).join('\n') }).report;
  expect(notes[0]?.text).toMatch(/^Warning: several servers wrote the lines of all\.log/);
  expect(unexplained).toHaveLength(1);
  expect(incidents).toMatchObject([{ node: '127.0.0.1:21900', successor: '127.0.0.1:21902' }]);
});

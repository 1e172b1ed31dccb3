/**
 * Tests logs in which a single line is decisive. The report must mention the line, and give no reassurance that
 * contradicts it.
 */
import { expect, test } from 'vitest';
import { reportText } from '../../../../../scenarios/cli/explain/explainText.ts';
import { styleFor } from '../../../../../scenarios/node/io/tables.ts';
import { shownMessages } from '../../../../../sim/inputs/logs/messages/shownMessages.ts';
import { type CollectedFiles, analysed } from '../../../../gate/logs/collectors.ts';
import { caseFolder, filesIn, outageFiles } from '../../../../support/outageLogs.ts';

const caseFiles = (name: string): CollectedFiles => filesIn(caseFolder(name));
/** Returns the short report as one line, without evidence references or general explanations of messages. */
const printed = (files: CollectedFiles): string =>
  reportText(styleFor({}), { ...analysed(files).report, messages: [] }, false)
    .replaceAll(/\s\[\S+\]/g, '')
    .replaceAll(/ +\S+\.(?:log|txt):\d+$/gm, '')
    .replaceAll(/\s+/g, ' ');

test.each<[string, number, RegExp, RegExp]>([
  [
    'cut-mid-retry',
    1,
    /^The primary 10\.7\.0\.11:6379 went down by 01:00:1.*refused\. \(8 times, until 01:00:45/,
    /No incident/,
  ],
  ['wrong-password-once', 1, /^cache-2 could not sync: NOAUTH.*Set masterauth/, /No incident/],
  [
    'resume-loop-replica',
    1,
    /^cache-2 resumed 6 times from the same offset, 7001.*output buffer limits/,
    /No incident/,
  ],
  [
    'lone-primary-wiped',
    1,
    /^The primary cache-1 was made a replica at 11:05:40.*from then on\. All its data.*READONLY/,
    /No incident/,
  ],
  ['stale-aof', 1, /since the AOF was last written are lost.*copy dump\.rdb/, /No (?:acknowledged )?write was lost/],
  [
    'back-as-replica',
    1,
    /failed for 30 to 32 s.*came back as a replica of 10\.7\.0\.99.*answers PING.*stale replicaof/,
    /primary 10\.7\.0\.99/,
  ],
  [
    'demoted-by-hand',
    1,
    /at 16:40:00, and cache-2 replaced it.* 29 to 31 s.*READONLY\. Sentinels wait/,
    /whether cache-1 stopped/,
  ],
  ['promotion-undone', 1, /^10\.7\.0\.12:6379 did become a primary, but sentinel-2 made it a replica/, /ACL/],
  [
    'bold-line',
    1,
    /exceeded client-output-buffer-limit replica.*19:00:00\.1.*19:02:10\.0.*Raise both limits/,
    /repl-backlog-size/,
  ],
  [
    'older-replica',
    1,
    /RDB format version 12.*discarded its data.*Upgrade that replica.*, and do not let it be promoted/,
    /log of its primary/,
  ],
  [
    'promoted-while-cut-off',
    1,
    /21:09:40\.0 cache-1 lost its replica.*Every write that cache-1 accepted after 21:09:40\.0 is lost/,
    /cannot show/,
  ],
  ['failed-start', 1, /between 02:00:00\.1 and 04:30:00\.1.*redis-check-aof --fix/, /04:29/],
  [
    'signal-time',
    0,
    /^1 line is not explained.*SIGTERM at 12:00:00\.0 UTC\. Its local time is unknown/,
    /10:30|No incident/,
  ],
  ['fork-failure-scenario', 1, /fork: Cannot allocate memory.*vm\.overcommit_memory/, /disk space/],
])(
  'the report on the sample logs %s states the correct diagnosis, and not a known wrong diagnosis',
  (name, count, right, wrong) => {
    expect(printed(caseFiles(name))).toMatch(right);
    expect(printed(caseFiles(name))).not.toMatch(wrong);
    expect(analysed(caseFiles(name)).report.incidents).toHaveLength(count);
  },
);

test('the last log line of a failed start does not establish when the outage began', () => {
  const line = caseFiles('failed-start')['cache-1.log']?.trimEnd().split('\n').at(-1) ?? '';
  expect(analysed({ 'a.log': line }).report.incidents[0]?.outage?.began.earliestMs).toBeNull();
});

const UNKNOWN = '205:M 14 Mar 2026 13:00:00.500 # The volume went away while a file was open';
const orderly = (...more: readonly string[]): CollectedFiles => {
  const [first = '', ...rest] = caseFiles('stale-aof')['cache-1.log']?.split('\n') ?? [];
  return {
    'a.log': [first, '205:M 14 Mar 2026 13:00:00.300 * Calling fsync() on the AOF file.', ...more, ...rest].join('\n'),
  };
};

test('a graceful restart is reported as losing no writes, unless a log line is unexplained', () => {
  expect(printed(orderly())).toContain('No acknowledged write was lost.');
  expect(printed(orderly(UNKNOWN))).not.toMatch(/write was lost/);
  expect(analysed(orderly(UNKNOWN)).report).toMatchObject({
    incidents: [{ loss: { extent: 'unknown' } }],
    unexplained: [{ file: 'a.log', line: 3, count: 1 }],
  });
});

test.each([
  ['a warning', [UNKNOWN, UNKNOWN.replace(':00.5', ':09.5')], 2],
  ['a failure at any log level', ['7:M 14 Mar 2026 13:00:00.500 * Unable to mount volume 3'], 1],
  [
    'a warning from a child process',
    ['7:M 14 Mar 2026 13:00:00.100 * Background saving started by pid 9', UNKNOWN.replace('205:M', '9:C')],
    1,
  ],
  [
    'a change of role',
    ['7:M 14 Mar 2026 13:00:00.100 * DB saved on disk', '7:S 14 Mar 2026 13:09:00.100 * DB saved on disk'],
    1,
  ],
  [
    'a start that fails',
    ['7:M 14 Mar 2026 13:00:00.100 * DB saved on disk', '*** FATAL CONFIG FILE ERROR (Redis 7.2.4) ***'],
    1,
  ],
])('the report does not say "No incident" while %s is unexplained', (_, lines, count) => {
  const files = { 'a.log': lines.join('\n') };
  expect(analysed(files).report).toMatchObject({ incidents: [], unexplained: [{ count }] });
  expect(printed(files)).toMatch(/^\d lines? (?:is|are) not explained/);
});

test('the report lists an exceeded replica output buffer limit first among the messages that it explains', () =>
  expect(shownMessages(analysed(caseFiles('bold-line')).report, false)[0]?.id).toBe('replica-buffer-limit'));

test('a clock that is set back does not reorder a log', () => {
  const log = outageFiles('killed')['redis-c.log']?.replaceAll(/ 10:(08:3[7-9]|08:[45]|09)/g, ' 09:$1') ?? '';
  const { incidents, notes } = analysed({ 'c.log': log }).report;
  expect(incidents[0]).toMatchObject({ successor: 'c', outage: {} });
  expect(notes[0]?.text).toContain('The clock was set back at c.log:');
});

const logOf = (...lines: readonly string[]): string =>
  lines.map((line) => line.replace(/^(\S+) (\S+) /, '$1 14 Mar 2026 13:00:$2 ')).join('\n');
const restartAt = (second: string, ...loading: readonly string[]): readonly string[] =>
  [
    '# oO0OoO0OoO0Oo Redis is starting oO0OoO0OoO0Oo',
    '# Server initialized',
    ...loading,
    '* Ready to accept connections',
  ].map((message, index) => `9:${index === 0 ? 'C' : 'M'} ${second} ${message}`);

test('the time of a primary\'s crash is taken from its replica\'s "Connection with master lost" line', () => {
  const text = printed({
    'a.log': logOf('7:M 01.000 * Synchronization with replica 10.0.0.2:6379 succeeded', ...restartAt('21.100')),
    'b.log': logOf(
      '8:S 00.500 * Connecting to MASTER 10.0.0.1:6379',
      '8:S 01.000 * MASTER <-> REPLICA sync: Finished with success',
      '8:S 20.000 # Connection with master lost.',
      '8:S 20.000 * Reconnecting to MASTER 10.0.0.1:6379',
      '8:S 20.000 # Failed to read response from the server: Success',
      '8:S 20.000 # Master did not respond to command during SYNC handshake',
      '8:S 20.800 * Connecting to MASTER 10.0.0.1:6379',
      '8:S 20.800 # Error condition on socket for SYNC: Connection refused',
    ),
  });
  expect(text).toContain('Writes failed for 1 to 2 s.');
  expect(text).not.toMatch(/not explained/i);
});

test.each([
  ['at the end of a log', ['7:M 01.000 * DB saved on disk', ...restartAt('21.000').slice(0, 1)]],
  [
    'after a log gap that hides an earlier restart',
    ['7:M 01.000 * DB saved on disk', '8:M 11.000 * DB saved on disk', ...restartAt('21.000')],
  ],
])('a restart is reported %s', (_, lines) =>
  expect(printed({ 'a.log': logOf(...lines) })).toMatch(/13:00:21\.0 +a\S* started/),
);

test('data loss after FAILOVER is unknown if the old primary then restarts as a second primary', () => {
  const lossOf = (...later: readonly string[]) =>
    analysed({
      'a.log': logOf(
        '7:M 05.000 * FAILOVER requested to any replica.',
        '7:M 05.010 * Failover target b:6379 is synced, failing over.',
        '7:S 05.010 * Before turning into a replica, using my own master parameters to synthesize a cached master: I may be able to synchronize with the new master with just a partial transfer.',
        '7:S 05.010 * Connecting to MASTER b:6379',
        `7:S 05.020 * Trying a partial resynchronization (request ${'a'.repeat(40)}:100).`,
        '7:S 05.030 * MASTER <-> REPLICA sync: Master accepted a Partial Resynchronization.',
        ...later,
      ),
      'b.log': logOf(
        '8:S 01.000 * Connecting to MASTER a:6379',
        '8:S 01.100 * MASTER <-> REPLICA sync: Finished with success',
        `8:M 05.025 * Setting secondary replication ID to ${'a'.repeat(40)}, valid up to offset: 100. New replication ID is ${'b'.repeat(40)}`,
        "8:M 05.025 * MASTER MODE enabled (failover request from 'id=5 addr=10.0.0.1:32768 laddr=10.0.0.2:6379 fd=12 name=')",
      ),
    }).report.incidents.flatMap(({ loss }) => loss?.extent ?? []);
  expect([lossOf(), lossOf(...restartAt('05.300'))]).toEqual([['none'], ['unknown']]);
});

test('loading an RDB file older than the one saved at shutdown is reported as data loss', () => {
  const text = printed({
    'a.log': logOf(
      '7:M 27.000 # User requested shutdown...',
      '7:M 27.000 * Saving the final RDB snapshot before exiting.',
      '7:M 27.000 * DB saved on disk',
      '7:M 27.000 # Redis is now ready to exit, bye bye...',
      ...restartAt('29.000', '* RDB age 17 seconds', '* DB loaded from disk: 0.000 seconds'),
    ),
  });
  expect(text).toMatch(/are lost.*a saved a newer snapshot as it shut down/);
  expect(text).not.toContain('appendonly');
});

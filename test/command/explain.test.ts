import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { afterAll, expect, test } from 'vitest';
import { COLLECTORS } from '../gate/logs/collectors.ts';
import { faultline, faultlineJson } from '../support/inProcess.ts';
import { caseFolder, outageFiles, outageFolder, outageLines } from '../support/outageLogs.ts';
import { COMMAND } from '../support/programs.ts';
import { fewerInCi } from '../support/tiers.ts';

const directory = mkdtempSync(join(tmpdir(), 'faultline-test-'));
afterAll(() => rmSync(directory, { recursive: true }));

const saved = (name: string, content: string | Buffer): string => {
  writeFileSync(join(directory, name), content);
  return join(directory, name);
};
/** Returns the first paragraph of the report, without its references to log lines. */
const answer = (out: string) => out.split('\n\n')[0]?.replace(/\s\[\S+\]/g, '');
const composed = Object.values(COLLECTORS['compose']?.(outageLines('paused')) ?? {}).join('');
const expected = answer((await faultline('explain', outageFolder('paused'))).out);

test('the report of explain starts with its conclusion and fits on one screen', async () => {
  const lines = (await faultline('explain', outageFolder('killed'))).out.trimEnd().split('\n');
  expect(lines[0]).toBe(
    'The primary redis-a went down at 10:08:31, and redis-c replaced it. Writes failed for 5 to 8 s.',
  );
  expect(lines[1]).toBe('[redis-b.log:23]');
  expect(lines).toContainEqual(expect.stringMatching(/^  10:08:37\.1  redis-c was promoted\. +redis-c\.log:44$/));
  expect(lines.length).toBeLessThanOrEqual(30);
  expect(Math.max(...lines.map(({ length }) => length))).toBeLessThanOrEqual(100);
});

test('explain prints the timeline of each server only with --verbose', async () => {
  expect((await faultline('explain', outageFolder('killed'))).out).not.toContain('ODOWN');
  expect((await faultline('explain', outageFolder('killed'), '--verbose')).out).toContain('ODOWN redis-a');
});

test.each([
  ['text', Buffer.from(composed)],
  ['gzip', gzipSync(composed)],
  ['a log with leading NUL bytes from copytruncate', Buffer.concat([Buffer.alloc(200_000), Buffer.from(composed)])],
  ['UTF-16', Buffer.from(`\uFEFF${composed.replaceAll('\n', '\r\n')}`, 'utf16le')],
])('explain gives the same result for standard input as for files: %s', (_, input) => {
  const { stdout, status } = spawnSync(process.execPath, [COMMAND, 'explain', '-'], { input, encoding: 'buffer' });
  expect([status, answer(stdout.toString())]).toEqual([0, expected]);
});

test('--since and --until narrow the incidents and the timeline', async () => {
  const { incidents, timeline } = await faultlineJson(
    'explain',
    outageFolder('killed'),
    '--json',
    '--until',
    '10:08:30',
  );
  expect(incidents).toEqual([]);
  expect(JSON.stringify(timeline)).not.toContain('suspected');
  expect(
    (await faultlineJson('explain', outageFolder('forgotten'), '--json', '--since', '2026-12-23 10:13:40'))[
      'incidents'
    ],
  ).toMatchObject([{ node: 'redis-a', outage: { ended: null } }]);
});

test('explain skips binary files in a folder, and reads what it can of a truncated gzip file', async () => {
  mkdirSync(join(directory, 'folder'));
  saved('folder/dump.rdb', Buffer.alloc(2000, 1));
  saved('folder/all.log.gz', gzipSync(`${composed}\n`.repeat(20)).subarray(0, -100));
  const { out, status } = await faultline('explain', join(directory, 'folder'), '--quiet');
  expect([status, answer(out)]).toEqual([0, expected]);
  expect(out).toMatch(/all\.log\.gz\sis\sdamaged[^]*Skipped\s.*dump\.rdb:\snot\sa\stext/);
});

test.each([
  [[], /specify log files/],
  [[join(directory, 'missing.log')], /missing\.log: no such file/],
  [[saved('dump.rdb', Buffer.alloc(2000, 1))], /dump\.rdb: not a text file/],
  [[saved('notes.txt', 'Redis was down.')], /no log line of Redis or Valkey/],
  [[outageFolder('killed'), '--since', 'noon'], /--since: 'noon' is not a time/],
  [
    [caseFolder('fork-failure-scenario'), '--scenario', join(directory, 'fork.json')],
    /cannot simulate .*fork: Cannot allocate/,
  ],
  [
    [caseFolder('back-as-replica'), '--scenario', join(directory, 'back.json')],
    /cannot simulate a primary that restarts as a replica/,
  ],
  [[outageFolder('killed'), '--why'], /--why: requires --scenario/],
  [[saved('all.json', composed), '--scenario', join(directory, 'all.json')], /is one of the logs/],
])('explain %j exits with status 2 and a one-line error', async (words, message) => {
  const { status, errors, out } = await faultline('explain', ...words);
  expect([status, out, errors.trimEnd().split('\n')]).toEqual([2, '', [expect.stringMatching(message)]]);
});

test('explain does not pass control characters from a log to the terminal', async () => {
  const text = '1:M 23 Dec 2026 10:00:00.000 # Error writing to the AOF file: \u009d0;title\u0007 \u202e\n';
  const { out } = await faultline('explain', saved('control.log', text));
  expect(out).toContain('Error writing to the AOF file');
  expect(out).not.toMatch(/\p{Cf}|[^\P{Cc}\n]/u);
});

test.each(
  fewerInCi([
    ['paused', ['suspected', 'agreed', 'promoted', 'demoted'], /min-replicas-to-write 1/],
    ['buffer', ['overflowed', 'overflowedAgain'], /client-output-buffer-limit/],
    ['forgotten', ['suspected', 'agreed', 'notElected', 'emptied'], /appendonly yes/],
  ]),
)('the scenario derived from the %s logs reproduces them, and --why finds a fix', async (name, logged, cure) => {
  const path = join(directory, `${name}.json`);
  const { scenario } = await faultlineJson(
    'explain',
    outageFolder(name),
    '--scenario',
    path,
    '--why',
    '--workers',
    '2',
    '--json',
  );
  expect(scenario).toMatchObject({ isReproduced: true, logged });
  expect(JSON.stringify(scenario)).toMatch(cure);
  expect(JSON.parse(readFileSync(path, 'utf8'))).toMatchObject({ name });
});

test('explain --why does not suggest changing a save setting that was assumed rather than found in the logs', async () => {
  const log = ['Write error saving DB on disk: No space left on device', 'Background saving error'];
  const path = saved('full.log', log.map((text) => `7:M 03 Mar 2025 02:11:01.000 # ${text}\n`).join(''));
  const { out } = await faultline('explain', path, '--scenario', join(directory, 'full.json'), '--why');
  expect(out).toContain('stop-writes-on-bgsave-error no');
  expect(out).not.toContain('save 3600');
});

test('explain --scenario lists the logged incidents that the generated scenario does not include', async () => {
  const { out } = await faultline('explain', outageFolder('killed'), '--scenario', join(directory, 'killed.json'));
  expect(out.replaceAll(/\s+/g, ' ')).toMatch(/It leaves out 2 incidents: \S+ 10:09:23\.4: replica redis-a, /);
});

test('explain reports where a derived scenario diverges from the logs, and skips --why', async () => {
  const log = outageFiles('killed')['sentinel-2.log']?.replace(
    /\+selected-slave[^]*/,
    '-failover-abort-no-good-slave master mymaster 127.0.0.1 21900',
  );
  const { out, status } = await faultline(
    'explain',
    saved('unfit.log', log ?? ''),
    '--scenario',
    join(directory, 'unfit.json'),
    '--why',
  );
  expect(status).toBe(1);
  expect(out.replaceAll(/\s+/g, ' ')).toMatch(
    /departs after SDOWN, ODOWN or FAIL: the logs show no good replica, the run a promotion/,
  );
  expect(out).not.toContain('Experiments');
});

const explained = async (name: string, lines: readonly string[]): Promise<string> =>
  (await faultline('explain', saved(name, lines.join('\n')))).out.replaceAll(/\s+/g, ' ');

test('a primary that changes back and forth is explained by the latest change, with their count', async () => {
  const changes = [0, 1, 2, 3].map((minute) => {
    const [from, to] = minute % 2 === 0 ? [1, 2] : [2, 1];
    return `1:X 02 Feb 2026 10:0${minute}:00.400 # +switch-master shop 10.0.0.${from} 6379 10.0.0.${to} 6379`;
  });
  const report = await explained('flapping.log', changes);
  expect(report).toMatch(/^flapping\.log:4 \(4 times\) .* Check that clients have moved to 10\.0\.0\.1:6379\./);
  expect(report).toContain('The primary changed 4 times in 180.0 s, last to 10.0.0.1:6379.');
});

test('the headline of a failed election names the primary that was down', async () => {
  const report = await explained('alone.log', [
    '1:X 02 Feb 2026 10:00:00.000 # +try-failover master shop 10.0.0.1 6379',
    '1:X 02 Feb 2026 10:00:10.500 # -failover-abort-not-elected master shop 10.0.0.1 6379',
  ]);
  expect(report).toContain('The primary 10.0.0.1:6379 was considered down. alone did not get enough votes');
});

test('a refused connection under TLS is explained by a stopped primary first', async () => {
  const report = await explained('replica.log', [
    '1:S 02 Feb 2026 10:00:01.000 * Connecting to MASTER 10.0.0.1:6379',
    '1:S 02 Feb 2026 10:00:01.000 * MASTER <-> REPLICA sync started',
    '1:S 02 Feb 2026 10:00:01.001 # Error condition on socket for SYNC: (null)',
  ]);
  expect(report).toContain('Next step Check that the primary is running');
  expect(report).toContain('replica could not reach 10.0.0.1:6379. These logs do not show whether writes failed.');
});

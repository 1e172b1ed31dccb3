import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { afterAll, expect, test } from 'vitest';
import { COLLECTORS } from '../gate/logs/collectors.ts';
import { faultline, faultlineJson } from '../support/inProcess.ts';
import { outageFiles, outageFolder, outageLines } from '../support/outageLogs.ts';
import { COMMAND } from '../support/programs.ts';
import { shareOf } from '../support/shares.ts';

const directory = mkdtempSync(join(tmpdir(), 'faultline-test-'));
afterAll(() => rmSync(directory, { recursive: true }));

const saved = (name: string, content: string | Buffer): string => {
  writeFileSync(join(directory, name), content);
  return join(directory, name);
};
/** The first incident, without its citations. */
const answer = (out: string) => out.split('\n\n')[0]?.replaceAll(/; [^\]]*:\d[^\]]*\]/g, ']');
const composed = Object.values(COLLECTORS['compose']?.(outageLines('paused')) ?? {}).join('');
const expected = answer((await faultline('explain', outageFolder('paused'))).out);

test('the answer comes first, in at most eight lines', () => {
  expect(expected?.split('\n').length).toBeLessThanOrEqual(8);
  expect(expected).toMatch(/^2026-12-23 10:09:55.0: failover from redis-a to redis-c\n/);
});

test.each([
  ['text', Buffer.from(composed)],
  ['gzip', gzipSync(composed)],
  ['UTF-16', Buffer.from(`\uFEFF${composed.replaceAll('\n', '\r\n')}`, 'utf16le')],
])('standard input gives the same answer as files: %s', (_, input) => {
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
  ).toHaveLength(1);
});

test('in a folder, what is not text is skipped, and a cut gzip is read in part', async () => {
  mkdirSync(join(directory, 'folder'));
  saved('folder/dump.rdb', Buffer.alloc(2000, 1));
  saved('folder/all.log.gz', gzipSync(composed.repeat(20)).subarray(0, -100));
  const { out, status } = await faultline('explain', join(directory, 'folder'), '--quiet');
  expect([status, answer(out)]).toEqual([0, expected]);
  expect(out).toMatch(/all\.log\.gz is damaged[^]*Skipped .*dump\.rdb: not a text file/);
});

test.each([
  [[], /specify log files/],
  [[join(directory, 'missing.log')], /missing\.log: no such file/],
  [[saved('dump.rdb', Buffer.alloc(2000, 1))], /dump\.rdb: not a text file/],
  [[saved('notes.txt', 'Redis was down.')], /no log line of Redis or Valkey/],
  [[outageFolder('killed'), '--since', 'noon'], /--since: 'noon' is not a time/],
  [[outageFolder('killed'), '--why'], /--why: requires --scenario/],
  [[saved('all.json', composed), '--scenario', join(directory, 'all.json')], /is one of the logs/],
])('%j is refused in one line', async (words, message) => {
  const { status, errors, out } = await faultline('explain', ...words);
  expect([status, out, errors.trimEnd().split('\n')]).toEqual([2, '', [expect.stringMatching(message)]]);
});

test('a terminal does not obey the text of a log', async () => {
  const text = '1:M 23 Dec 2026 10:00:00.000 # Error writing to the AOF file: \u009d0;title\u0007 \u202e\n';
  const { out } = await faultline('explain', saved('control.log', text));
  expect(out).toContain('Error writing to the AOF file');
  expect(out).not.toMatch(/\p{Cf}|[^\P{Cc}\n]/u);
});

test.each(
  shareOf<[string, string[], RegExp]>(
    [
      ['paused', ['suspected', 'agreed', 'promoted', 'demoted'], /min-replicas-to-write 1/],
      ['buffer', ['overflowed', 'overflowedAgain'], /client-output-buffer-limit/],
      ['forgotten', ['suspected', 'agreed', 'notElected', 'emptied'], /appendonly yes/],
    ],
    2,
  ),
)('the scenario of %s reproduces its logs, and the experiments find a cure', async (name, logged, cure) => {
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

test('a scenario that departs from the logs says where, and gets no experiments', async () => {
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
  expect(out).toMatch(/departs after SDOWN, ODOWN or FAIL: the logs show no good replica, the run a promotion/);
  expect(out).not.toContain('Experiments');
});

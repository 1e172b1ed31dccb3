import { expect, test } from 'vitest';
import { readLine } from '../../../../../../sim/inputs/logs/read/readLine.ts';

const MESSAGE = '+sdown master shop 10.4.0.7 6379';
const CORE = `7:X 03 Mar 2025 02:11:09.120 # ${MESSAGE}`;
const [MS, UNDATED_MS] = [Date.parse('2025-03-03T02:11:09.120Z'), Date.parse('2000-03-03T02:11:09.120Z')];

test.each([
  [`\x1b[36mwatch_1  |\x1b[0m ${CORE}`, 'watch_1'],
  [`[pod/shop-node-1/sentinel] 2025-03-03T01:11:09.121345678Z ${CORE}`, 'shop-node-1/sentinel'],
  [`shop-node-1 sentinel ${CORE}`, 'shop-node-1/sentinel'],
  [`Mar 03 02:11:09 db7 redis-sentinel[7]: ${CORE}`, 'db7/redis-sentinel'],
  [`Mon, Mar 3 2025 2:11:09 am | ${CORE}`, ''],
  ...['+0200 CEST', '-0500 EST', '+0000 UTC', '+1000 ChST', '+0300 MSK', '-0300 -03', '+0545 +0545', '-05:00'].map(
    (zone) => [`2026-03-12 11:00:00.123456789 ${zone} [redis-1] ${CORE}`, 'redis-1'],
  ),
  [`2026-03-12 11:00:00 +0200 MAIN ${CORE}`, 'MAIN'],
  [`2026-03-12 11:00:00 +0200 EAST-1 ${CORE}`, 'EAST-1'],
  [`NODE3 - ${CORE}`, 'NODE3'],
  [`  17  ${CORE}`, ''],
  [`|  | 2025-03-03 02:11:09.120 | ${CORE} |`, ''],
  [`monotonic: x86 linux, 'constant_tsc' flag not present${CORE}`, ''],
  [JSON.stringify({ kubernetes: { pod_name: 'shop-0', container_name: 'watch' }, log: CORE }), 'shop-0/watch'],
  [`7:X 2025-03-03T02:11:09.120+01:00 # ${MESSAGE}`, ''],
  [`7:X ${MS} # ${MESSAGE}`, ''],
  [
    JSON.stringify({
      pid: 7,
      role: 'sentinel',
      timestamp: '03 Mar 2025 02:11:09.120',
      level: 'warning',
      message: MESSAGE,
    }),
    '',
  ],
])('readLine parses %j with the source label %j', (line, label) =>
  expect(readLine(line)).toEqual({
    label,
    pid: 7,
    role: 'X',
    ms: MS,
    precision: 'ms',
    isWarning: true,
    message: MESSAGE,
  }),
);

test.each([
  [`7:X 03 Mar 02:11:09.120 # ${MESSAGE}`, { ms: UNDATED_MS, role: 'X' }],
  [`208 I0303 02:11:09.120448       1 * 7:X ${MESSAGE}`, { ms: UNDATED_MS, role: 'X', label: '' }],
  [`03 Mar 02:11:09.120 # ${MESSAGE}`, { ms: UNDATED_MS, pid: 0 }],
  [`[000007] 03 Mar 02:11:09.120 # ${MESSAGE}`, { ms: UNDATED_MS, role: '' }],
  [`Mar  3 02:11:09 db7 redis[7]: ${MESSAGE}`, { ms: UNDATED_MS - 120, precision: 'seconds', label: 'db7/redis' }],
])('readLine parses a timestamp without a year: %j', (line, expected) =>
  expect(readLine(line)).toMatchObject({ pid: 7, message: MESSAGE, ...expected }),
);

test.each([
  MESSAGE,
  'Mar  3 02:11:09 db7 sshd[7]: Connection closed',
  '{"level":"info","ts":1,"msg":"reconciled"}',
  '{"log":',
  '7'.repeat(60_000),
])("readLine returns null for text that is not a server's log line (case %#)", (line) =>
  expect(readLine(line)).toBeNull(),
);

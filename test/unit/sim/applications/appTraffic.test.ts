/** Tests the analysis of an application's connections: replies, errors, unanswered commands and retries. */
import { expect, test } from 'vitest';
import { NO_CAUSE, bytes, encodeCommand } from '../../../../engine/index.ts';
import { AppCalls } from '../../../../sim/applications/appCalls.ts';
import { UsageTrackers } from '../../../../sim/applications/uses/usageTrackers.ts';
import { AppTraffic } from '../../../../sim/applications/appTraffic.ts';
import { History } from '../../../../sim/world/client/history.ts';

const MS = 1000;

const traffic = () => {
  let now = 0;
  const log = new AppTraffic({
    name: 'app',
    history: new History(),
    uses: new UsageTrackers(
      () => '',
      () => now,
    ),
    groupOf: () => '',
    calls: new AppCalls(() => now),
    serverAt: () => null,
    gaps: null,
    progress: [],
    isPrimary: () => true,
    isWritableReplica: () => false,
    now: () => now,
    cause: () => NO_CAUSE,
  });
  return {
    log,
    open: (isData = true) => Object.assign(log.open(bytes('n1:6379'), isData), { connectingSince: null }),
    outageMs: () => log.health.activity(log.pending()).outage.totalMicros(now) / MS,
    at: (ms: number) => {
      now = ms * MS;
    },
  };
};
const command = (...words: readonly string[]) => encodeCommand(words.map(bytes));

test("commands are paired with their replies, and a library's handshake is not counted", () => {
  const { log, open } = traffic();
  const connection = open();
  connection.wrote(bytes(command('CLIENT', 'SETNAME', 'a') + command('SET', 'a', '1') + command('INCR', 'b')));
  connection.received(bytes('+OK\r\n+OK\r\n-ERR value is not an integer\r\n'));
  expect(log.report()).toEqual({
    commands: 2,
    answered: 2,
    errors: { 'ERR value is not an integer': 1 },
    unanswered: 0,
    sentAgain: 0,
  });
});

test('an outage lasts from the first unanswered command to the next reply, and retries are counted', () => {
  const { log, open, at, outageMs } = traffic();
  const old = open();
  at(100);
  old.wrote(command('RPUSH', 'orders', 'order-1'));
  old.wrote(command('GET', 'a'));
  at(600);
  old.ended(true);
  at(4000);
  const next = open();
  next.wrote(command('RPUSH', 'orders', 'order-1'));
  next.wrote(command('RPUSH', 'orders', 'order-2'));
  at(4100);
  next.received(bytes(':1\r\n:2\r\n'));
  expect(log.report()).toMatchObject({ commands: 4, answered: 2, unanswered: 2, sentAgain: 1 });
  expect(outageMs()).toBe(4000);
});

test('several commands whose replies are delayed by the same stall count as one outage', () => {
  const { open, at, outageMs } = traffic();
  const connection = open();
  for (const ms of [100, 200, 300]) {
    at(ms);
    connection.wrote(command('SET', 'a', String(ms)));
    if (ms === 100) connection.received(bytes('+OK\r\n'));
  }
  at(5200);
  connection.received(bytes('+OK\r\n+OK\r\n'));
  at(6000);
  connection.wrote(command('BLPOP', 'jobs', '0'));
  at(9000);
  connection.received(bytes('*-1\r\n'));
  expect(outageMs()).toBe(5000);
});

test('a command that the application routinely repeats is not counted as a retry', () => {
  const { log, open } = traffic();
  const old = open();
  for (let times = 0; times < 3; times++) old.wrote(command('INCR', 'visits'));
  old.ended(true);
  open().wrote(command('INCR', 'visits'));
  expect(log.report()).toMatchObject({ unanswered: 3, sentAgain: 0 });
});

test('an outage ends when the library reconnects to a data node, even if the application is idle', () => {
  const { open, at, outageMs } = traffic();
  open().ended(true);
  at(500);
  const sentinel = open(false);
  sentinel.wrote(command('SENTINEL', 'MASTERS'));
  sentinel.received(bytes('*0\r\n'));
  sentinel.ended(true);
  at(2000);
  const found = open();
  found.wrote(command('INFO'));
  found.received(bytes('$2\r\nok\r\n'));
  at(9000);
  expect(outageMs()).toBe(2000);
});

test('waiting in a blocking command or a subscription does not count as an outage', () => {
  const { log, open, at, outageMs } = traffic();
  const waiting = open();
  waiting.wrote(command('BLPOP', 'jobs', '0'));
  const listener = open();
  listener.wrote(command('SUBSCRIBE', 'news'));
  listener.received(bytes('*3\r\n$9\r\nsubscribe\r\n$4\r\nnews\r\n:1\r\n'));
  at(5000);
  waiting.ended(false);
  listener.ended(false);
  expect(log.report()).toMatchObject({ commands: 1, answered: 0, unanswered: 1 });
  expect(outageMs()).toBe(0);
});

test('traffic that is not RESP is not counted', () => {
  const { log, open } = traffic();
  const connection = open();
  connection.wrote(command('PING'));
  connection.received(bytes('HTTP/1.1 400 Bad Request\r\n\r\n'));
  connection.wrote(bytes('GET / HTTP/1.1\r\n\r\n'));
  expect(log.report()).toMatchObject({ commands: 0, answered: 0 });
});

test('MOVED is not counted as an error, and only an application command ends a cluster outage', () => {
  const { log, open, at, outageMs } = traffic();
  const connection = open();
  connection.wrote(bytes(command('CLUSTER', 'SLOTS') + command('SET', 'a', '1')));
  connection.received(bytes('*0\r\n-MOVED 15495 10.0.0.2:6379\r\n'));
  connection.wrote(command('SET', 'a', '1'));
  connection.received(bytes('+OK\r\n'));
  expect(log.report()).toMatchObject({ commands: 1, answered: 1, errors: {} });
  expect(outageMs()).toBe(0);
  at(1000);
  connection.wrote(command('SET', 'a', '2'));
  at(2000);
  connection.ended(true);
  const next = open();
  next.wrote(command('CLUSTER', 'SLOTS'));
  next.received(bytes('*0\r\n'));
  at(9000);
  next.wrote(command('SET', 'a', '2'));
  next.received(bytes('+OK\r\n'));
  expect(outageMs()).toBe(8000);
});

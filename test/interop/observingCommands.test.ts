/**
 * Compares MONITOR, SLOWLOG, LATENCY, MEMORY and other monitoring commands with redis-server. The replies must be
 * identical except for timestamps, ports and durations.
 */
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { encodeReply } from '../../engine/protocol/encode.ts';
import { type Step, converse } from '../support/conversation.ts';
import { RawClient } from '../support/rawClient.ts';
import { type ServerKind, type ServerProcess, startServerProcess } from '../support/redisServer.ts';
import { requireRedis } from '../support/requireRedis.ts';
import { count, field, until } from '../support/serverState.ts';

const KINDS: readonly ServerKind[] = ['redis', 'faultline'];
let servers: Readonly<Record<ServerKind, ServerProcess>>;

/** Replaces addresses, timestamps and client IDs with placeholders, and drops the MONITOR lines of the test's PINGs. */
const blank = (text: string): string =>
  text
    .replace(/127\.0\.0\.1:\d+/g, 'ADDRESS')
    .replace(/\$\d+\r\nADDRESS/g, '$N\r\nADDRESS')
    .replace(/\+\d{10}\.\d{6} .*"PING"(?: "step \d+")?\r\n/g, '')
    .replace(/\+\d{10}\.\d{6}/g, '+TIME')
    .replace(/(\$2\r\nid\r\n:)\d+/g, '$1ID')
    .replace(/:1\d{9}\r\n/g, ':TIME\r\n');

const expectSame = async (
  steps: readonly Step[],
  further: (text: string) => string = (text) => text,
): Promise<void> => {
  const [theirs, ours] = await Promise.all(KINDS.map(async (kind) => converse(servers[kind].port, steps)));
  const shown = (said: Record<string, string> = {}): Record<string, string> =>
    Object.fromEntries(Object.entries(said).map(([who, text]) => [who, further(blank(text))]));
  expect(shown(ours)).toEqual(shown(theirs));
};

/** Sends the commands in order on one connection, and returns the replies encoded as RESP2. */
const talk = async (port: number, conversation: readonly (readonly string[])[]): Promise<string[]> => {
  const client = await RawClient.open(port);
  const answers: string[] = [];
  for (const words of conversation) answers.push(encodeReply(await client.run(...words), 2));
  client.close();
  return answers;
};

const CALLING =
  "#!lua name=calling\nredis.register_function('calling', function(keys) return redis.call('get', keys[1]) end)";

const SLOW: readonly (readonly string[])[] = [
  ['CONFIG', 'SET', 'slowlog-log-slower-than', '0', 'slowlog-max-len', '12'],
  ['SLOWLOG', 'RESET'],
  ['SLOWLOG', 'LEN'],
  ['CLIENT', 'SETNAME', 'teller'],
  ['SET', 'k', 'x'.repeat(200)],
  ['SADD', 's', ...Array.from({ length: 40 }, (_, index) => `${index}`)],
  ['AUTH', 'secret'],
  ['MULTI'],
  ['GET', 'k'],
  ['EXEC'],
  ['BLPOP', 'q', '0.01'],
  ['LPUSH', 'k', 'wrong'],
  ['CONFIG', 'SET', 'requirepass', '', 'hz', '10'],
  ['ACL', 'SETUSER', 'bob', '>secret'],
  ['ACL', 'DELUSER', 'bob'],
  ['SLOWLOG', 'GET'],
  ['SLOWLOG', 'GET', '2'],
  ['SLOWLOG', 'GET', '-1'],
  ['SLOWLOG', 'GET', 'x'],
  ['SLOWLOG', 'GET', '-2'],
  ['SLOWLOG', 'NOTHING'],
  ['SLOWLOG', 'LEN', 'x'],
  ['SLOWLOG', 'GET', '1', '2'],
  ['CONFIG', 'SET', 'slowlog-max-len', '2'],
  ['PING'],
  ['SLOWLOG', 'LEN'],
  ['CONFIG', 'SET', 'slowlog-log-slower-than', '-1'],
  ['SLOWLOG', 'RESET'],
  ['PING'],
  ['SLOWLOG', 'LEN'],
  ['CONFIG', 'SET', 'slowlog-log-slower-than', '10000'],
];

describe('monitoring commands compared with redis-server 7.0', () =>
  requireRedis(() => {
    beforeAll(async () => {
      const started = await Promise.all(
        KINDS.map((kind) => startServerProcess(kind, ['--enable-debug-command', 'yes'])),
      );
      servers = { redis: started[0] as ServerProcess, faultline: started[1] as ServerProcess };
    });

    afterAll(async () => {
      await Promise.all(Object.values(servers ?? {}).map((server) => server.stop()));
    });

    test('INFO errorstats counts errors in transactions, scripts and unblocked clients like Redis', async () => {
      const [theirs, ours] = await Promise.all(
        KINDS.map(async (kind) => {
          const { port } = servers[kind];
          const [client, waiting, dropped, confused] = (await Promise.all(
            [1, 2, 3, 4].map(() => RawClient.open(port)),
          )) as [RawClient, RawClient, RawClient, RawClient];
          await client.run('CONFIG', 'RESETSTAT');
          const script = "return redis.pcall('INCR', 'text')";
          for (const words of [
            ['SET', 'text', 'x'],
            ['INCR', 'text'],
            ['MULTI'],
            ['INCR', 'text'],
            ['LPUSH', 'text', 'x'],
            ['EVAL', script, '0'],
            ['EXEC'],
            ['EVAL', script, '0'],
            ['MULTI'],
            ['NOTHING'],
            ['EXEC'],
            ...['-ALONE', 'A:B#C d', `${'L'.repeat(30)} x`, `${'L'.repeat(31)} x`, 'ZERO x'].map((text) => [
              'EVAL',
              'return redis.error_reply(ARGV[1])',
              '0',
              text,
            ]),
          ])
            await client.run(...words);
          const unblocked = waiting.run('BLPOP', 'none', '0');
          const id = String(await dropped.run('CLIENT', 'ID'));
          const released = dropped.run('BLPOP', 'none', '0');
          await until(
            () => count(servers[kind], 'blocked_clients'),
            (blocked) => blocked === 2,
          );
          await client.run('CLIENT', 'UNBLOCK', id, 'ERROR');
          await released;
          await client.run('REPLICAOF', '127.0.0.1', '1');
          await unblocked;
          await client.run('REPLICAOF', 'NO', 'ONE');
          await confused.run('x'.repeat(70_000));
          for (const one of [client, waiting, dropped, confused]) one.close();
          return [await field(servers[kind], 'total_error_replies'), servers[kind].cli('INFO', 'errorstats')];
        }),
      );
      expect(ours).toEqual(theirs);
      expect(theirs?.[1]).toContain('errorstat_UNBLOCKED:count=2');
    });

    test('MONITOR shows the same commands in the same order as in Redis', () =>
      expectSame([
        ['m', 'MONITOR'],
        ['a', 'SET', 'k', 'a"b\\\x01\xff\r\n'],
        ['a', 'SELECT', '3'],
        ['a', 'GET', 'k'],
        ['a', 'CONFIG', 'GET', 'hz'],
        ['a', 'NOTHING'],
        ['a', 'GET'],
        ['a', 'MULTI'],
        ['a', 'INCR', 'n'],
        ['a', 'LPUSH', 'n', 'x'],
        ['a', 'EXEC'],
        ['a', 'AUTH', 'secret'],
        ['a', 'AUTH', 'u', 'p'],
        ['a', 'HELLO', '2', 'AUTH', 'default', 'p', 'SETNAME', 'me'],
        ['m', 'PING', 'me'],
        ['m', 'ECHO', 'hi'],
        ['m', 'GET', 'k'],
        ['m', 'SET', 'k', 'v'],
        ['m', 'MONITOR'],
        ['b', 'MULTI'],
        ['b', 'MONITOR'],
        ['b', 'EXEC'],
        ['m', 'RESET'],
        ['a', 'GET', 'unheard'],
        ['m', 'GET', 'k'],
        ['c', 'MONITOR'],
        ['w', 'BLPOP', 'l', '0'],
        ['a', 'SELECT', '0'],
        ['a', 'RPUSH', 'l', 'x'],
        ['c', 'QUIT'],
      ]));

    test("MONITOR shows the command that runs a script, and then the script's calls", () =>
      expectSame([
        ['m', 'MONITOR'],
        ['a', 'EVAL', "redis.call('set', 'k', '1') redis.call('select', 3) return redis.call('get', 'k')", '0'],
        ['a', 'EVAL', "return redis.pcall('incr')", '0'],
        ['a', 'EVALSHA', 'nothing', '0'],
        ['a', 'EVAL', 'wrong wrong', '0'],
        ['a', 'EVAL', 'return 1', 'x'],
        ['a', 'FUNCTION', 'LOAD', 'REPLACE', CALLING],
        ['a', 'FCALL', 'calling', '1', 'k'],
        ['a', 'FCALL_RO', 'nothing', '0'],
        ['a', 'MULTI'],
        ['a', 'SET', 'k', '2'],
        ['a', 'EVAL_RO', "return redis.call('get', 'k')", '0'],
        ['a', 'EXEC'],
        ['a', 'FUNCTION', 'FLUSH'],
        ['m', 'QUIT'],
      ]));

    test('SLOWLOG keeps entries and truncates their arguments like Redis', async () => {
      const [theirs, ours] = await Promise.all(KINDS.map((kind) => talk(servers[kind].port, SLOW)));
      const blanked = (answers: readonly string[] = []): string[] =>
        answers.map((answer) => blank(answer).replace(/(\*6\r\n):\d+\r\n:TIME\r\n:\d+\r\n/g, '$1ENTRY\r\n'));
      expect(blanked(ours)).toEqual(blanked(theirs));
    });

    test('LATENCY reports, graphs and resets spikes like Redis', () =>
      expectSame(
        [
          ['a', 'LATENCY', 'LATEST'],
          ['a', 'CONFIG', 'SET', 'latency-monitor-threshold', '100'],
          ['a', 'DEBUG', 'SLEEP', '0.12'],
          ['a', 'LATENCY', 'LATEST'],
          ['a', 'LATENCY', 'HISTORY', 'command'],
          ['a', 'LATENCY', 'HISTORY', 'COMMAND'],
          ['a', 'LATENCY', 'GRAPH', 'command'],
          ['a', 'LATENCY', 'GRAPH', 'nothing'],
          ['a', 'LATENCY', 'HISTORY', 'nothing'],
          ['a', 'LATENCY', 'RESET', 'nothing'],
          ['a', 'LATENCY', 'RESET', 'command'],
          ['a', 'LATENCY', 'RESET'],
          ['a', 'LATENCY', 'LATEST'],
          ['a', 'CONFIG', 'SET', 'latency-monitor-threshold', '0'],
          ['a', 'LATENCY', 'HISTOGRAM', 'nothing'],
        ],
        (text) =>
          text
            .replace(/1[2-4]\d(?=ms| ms)/g, '12N')
            .replace(/:1[2-4]\d\r\n/g, ':12N\r\n')
            .replace(/period \d\.\d\d/g, 'period N')
            .replace(/\b[01]\ns\n/, 'N\ns\n'),
      ));

    test('LATENCY LATEST reports a long active expiry cycle', async () => {
      for (const { port, cli } of Object.values(servers)) {
        cli('CONFIG', 'SET', 'latency-monitor-threshold', '1');
        const script = "for i = 1, 10000 do redis.call('set', 'e' .. i, 'v', 'px', 1) end";
        await talk(port, [
          ['LATENCY', 'RESET'],
          ['DEBUG', 'SET-ACTIVE-EXPIRE', '0'],
          ['EVAL', script, '0'],
          ['DEBUG', 'SLEEP', '0.01'],
          ['DEBUG', 'SET-ACTIVE-EXPIRE', '1'],
        ]);
        await until(
          async () => cli('LATENCY', 'LATEST'),
          (latest) => latest.includes('expire-cycle'),
        );
        cli('CONFIG', 'SET', 'latency-monitor-threshold', '0');
        await talk(port, [['LATENCY', 'RESET'], ['FLUSHALL']]);
      }
    });

    test('LATENCY HISTOGRAM counts the calls of each command', () =>
      expectSame(
        [
          ['a', 'CONFIG', 'RESETSTAT'],
          ['a', 'SET', 'k', 'v'],
          ['a', 'SET', 'k', 'v'],
          ['a', 'GET', 'k'],
          ['a', 'CONFIG', 'GET', 'hz'],
          ['a', 'LATENCY', 'HISTOGRAM', 'set', 'GET', 'nothing', 'del'],
          ['a', 'LATENCY', 'HISTOGRAM', 'config|get'],
          ['a', 'CLIENT', 'ID'],
          ['a', 'LATENCY', 'HISTOGRAM', 'client'],
          ['a', 'CONFIG', 'SET', 'latency-tracking', 'no'],
          ['a', 'SET', 'k', 'v'],
          ['a', 'LATENCY', 'HISTOGRAM', 'set'],
          ['a', 'CONFIG', 'SET', 'latency-tracking', 'yes'],
        ],
        (text) =>
          text
            .replace(/\r\n:\d+\r\n(?=%|\*2\r\n\$9\r\nclient)/g, '\r\nID\r\n')
            .replace(/(histogram_usec\r\n)\*\d+\r\n(:\d+\r\n)+/g, '$1STEPS'),
      ));

    test('MEMORY USAGE matches Redis exactly for keys whose size is deterministic', () =>
      expectSame([
        ['a', 'FLUSHALL'],
        ['a', 'SET', 's', 'a'],
        ['a', 'SET', 'n', '12345'],
        ['a', 'SET', 'long', 'x'.repeat(100)],
        ['a', 'SET', 'k'.repeat(42), '1'],
        ['a', 'SET', 'big', 'x'.repeat(5000)],
        ['a', 'RPUSH', 'l', 'a', 'b', 'c'],
        ['a', 'SADD', 'i', '1', '2', '3'],
        ['a', 'SADD', 't', 'a', 'b', 'c'],
        ['a', 'HSET', 'h', 'f', 'v'],
        ['a', 'ZADD', 'z', '1', 'a'],
        ...['s', 'n', 'long', 'k'.repeat(42), 'big', 'l', 'i', 't', 'h', 'z', 'nothing'].map((key): Step => [
          'a',
          'MEMORY',
          'USAGE',
          key,
        ]),
        ['a', 'MEMORY', 'USAGE', 't', 'SAMPLES', '0'],
        ['a', 'MEMORY', 'USAGE', 't', 'SAMPLES', '-1'],
        ['a', 'MEMORY', 'USAGE', 't', 'x', '1'],
        ['a', 'MEMORY', 'USAGE', 't', 'SAMPLES'],
        ['a', 'MEMORY', 'PURGE'],
        ['a', 'MEMORY', 'x'],
        ['a', 'LOLWUT'],
        ['a', 'LOLWUT', 'VERSION', '7'],
      ]));

    test('keyspace and keyevent notifications follow notify-keyspace-events as in Redis', () =>
      expectSame([
        ['s', 'PSUBSCRIBE', '__key*'],
        ['a', 'SET', 'unheard', 'x'],
        ['a', 'CONFIG', 'SET', 'notify-keyspace-events', 'KEA'],
        ['a', 'CONFIG', 'GET', 'notify-keyspace-events'],
        ['a', 'SELECT', '2'],
        ['a', 'SET', 'k', 'v', 'PX', '1'],
        ['a', 'DEBUG', 'SLEEP', '0.01'],
        ['a', 'GET', 'k'],
        ['a', 'LPUSH', 'l', 'x'],
        ['a', 'LPOP', 'l'],
        ['a', 'MULTI'],
        ['a', 'SADD', 's', 'x'],
        ['a', 'SPOP', 's'],
        ['a', 'EXEC'],
        ['a', 'CONFIG', 'SET', 'notify-keyspace-events', 'Elmn'],
        ['a', 'CONFIG', 'GET', 'notify-keyspace-events'],
        ['a', 'SET', 'n', 'v'],
        ['a', 'GET', 'nothing'],
        ['a', 'LPUSH', 'l', 'y'],
        ['a', 'SADD', 's', 'x'],
        ['a', 'CONFIG', 'SET', 'notify-keyspace-events', 'q'],
        ['a', 'CONFIG', 'SET', 'notify-keyspace-events', 'xegh$'],
        ['a', 'SET', 'n', 'v'],
        ['a', 'CONFIG', 'GET', 'notify-keyspace-events'],
        ['a', 'CONFIG', 'SET', 'notify-keyspace-events', 'AKEmn'],
        ['a', 'SET', 'new', 'v'],
        ['a', 'CONFIG', 'GET', 'notify-keyspace-events'],
        ['a', 'CONFIG', 'SET', 'notify-keyspace-events', ''],
        ['a', 'FLUSHALL'],
      ]));

    test('CLIENT LIST reports the memory use of each client like Redis', () =>
      expectSame(
        [
          ['a', 'CLIENT', 'INFO'],
          ['b', 'MULTI'],
          ['b', 'SET', 'k', 'x'.repeat(1000)],
          ['b', 'GET', 'k'],
          ['b', 'GET', 'k'],
          ['c', 'SUBSCRIBE', 'x', 'yy'],
          ['c', 'PSUBSCRIBE', 'z*'],
          ['d', 'WATCH', 'x', 'y'],
          ['w', 'BLPOP', 'queue', '0'],
          ['v', 'WATCH', 'n'],
          ['a', 'INCR', 'n'],
          ['v', 'MULTI'],
          ['v', 'PING'],
          ['e', 'HELLO', '3'],
          ['e', 'CLIENT', 'TRACKING', 'on', 'BCAST', 'PREFIX', 'user:'],
          ['a', 'CLIENT', 'LIST', 'TYPE', 'normal'],
          ['a', 'CLIENT', 'LIST', 'TYPE', 'pubsub'],
          ['b', 'DISCARD'],
          ['v', 'EXEC'],
          ['a', 'LPUSH', 'queue', '1'],
        ],
        (text) =>
          text
            .replace(/(id|fd|age|idle)=\d+/g, '$1=N')
            .replace(
              /rbs=(\d+) rbp=\d+(.*?)tot-mem=(\d+)/g,
              (_all, buffer: string, between: string, total: string) => `${between}${Number(total) - Number(buffer)}`,
            )
            .replace(/[$=]\d+\r\n(?=(txt:)?id=)/g, '')
            // The client that sends a PING for each step may still have its reply buffered when CLIENT LIST runs.
            .replace(/obl=\d+(?=.*cmd=ping)/g, 'obl=N')
            // The server's cron rotates the client list, so sort the lines.
            .replace(/(?:^id=.*\n)+/gm, (lines) => lines.split('\n').sort().join('\n')),
      ));

    test("a client's reply buffer shrinks and grows with the size of its replies", async () => {
      for (const kind of KINDS) {
        const { port, cli } = servers[kind];
        const client = await RawClient.open(port);
        const id = String(await client.run('CLIENT', 'ID'));
        const size = async (): Promise<number> => Number(/rbs=(\d+)/.exec(cli('CLIENT', 'LIST', 'ID', id))?.[1]);
        cli('DEBUG', 'REPLYBUFFER', 'PEAK-RESET-TIME', '100');
        await until(size, (bytes) => bytes === 1024);
        cli('DEBUG', 'REPLYBUFFER', 'PEAK-RESET-TIME', 'NEVER');
        await client.run('SET', 'k', 'x'.repeat(32_768));
        await until(
          async () => {
            await client.run('GET', 'k');
            return size();
          },
          (bytes) => bytes >= 16_384,
        );
        expect(await size()).toBeLessThan(32_768);
        expect(await count(servers[kind], 'reply_buffer_shrinks')).toBeGreaterThan(0);
        expect(await count(servers[kind], 'reply_buffer_expands')).toBeGreaterThan(0);
        cli('DEBUG', 'REPLYBUFFER', 'PEAK-RESET-TIME', 'RESET');
        cli('DEL', 'k');
        client.close();
      }
    });

    test('CLIENT LIST, KILL, NO-EVICT and REPLY handle filters and invalid arguments like Redis', () =>
      expectSame([
        ['a', 'CLIENT', 'LIST', 'TYPE', 'x'],
        ['a', 'CLIENT', 'LIST', 'ID', 'x'],
        ['a', 'CLIENT', 'LIST', 'TYPE', 'pubsub'],
        ['a', 'CLIENT', 'NO-EVICT', 'x'],
        ['a', 'CLIENT', 'NO-EVICT', 'on'],
        ['a', 'CLIENT', 'KILL', 'ID', '999999'],
        ['a', 'CLIENT', 'KILL', 'TYPE', 'pubsub'],
        ['a', 'CLIENT', 'KILL', 'ADDR', '1.2.3.4:5', 'SKIPME', 'no'],
        ['a', 'CLIENT', 'KILL', 'x', 'y'],
        ['a', 'CLIENT', 'REPLY', 'SKIP'],
        ['a', 'PING'],
        ['a', 'PING', 'heard'],
        ['a', 'CLIENT', 'REPLY', 'x'],
        ['m', 'MONITOR'],
        ['a', 'CLIENT', 'KILL', 'TYPE', 'replica'],
        ['m', 'QUIT'],
      ]));
  }));

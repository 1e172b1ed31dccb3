/**
 * Compares Pub/Sub and CLIENT KILL with redis-server 7.0. Several connections send the same commands to both servers,
 * and must receive the same bytes.
 */
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { type Step, converse } from '../support/conversation.ts';
import { type ServerKind, type ServerProcess, eventually, startServerProcess } from '../support/redisServer.ts';
import { RawStream } from '../support/rawClient.ts';
import { requireRedis } from '../support/requireRedis.ts';
import { simulateEachTest } from '../support/machine/simulatedTest.ts';

const KINDS: readonly ServerKind[] = ['redis', 'faultline'];
let servers: Readonly<Record<ServerKind, ServerProcess>>;

/** Masks client IDs, ports, ages and buffer sizes, which differ between processes. */
const blank = (said: Record<string, string>): Record<string, string> =>
  Object.fromEntries(
    Object.entries(said).map(([who, text]) => [
      who,
      text
        .replace(/(id\r\n:)\d+/g, '$1N')
        .replace(
          /^id=\d+ .*?(name=\S* ).*?(flags=\w+ db=\d+ sub=\d+ psub=\d+ ssub=\d+ multi=-?\d+).*?(cmd=\S+).*?(resp=\d)$/gm,
          '$1$2 $3 $4',
        )
        .replace(/([$=])\d+\r\n((?:txt:)?name=)/g, '$1N\r\n$2'),
    ]),
  );

const expectSame = async (steps: readonly Step[]): Promise<Record<string, string>> => {
  const said = await Promise.all(KINDS.map(async (kind) => blank(await converse(servers[kind].port, steps))));
  const [theirs, ours] = said as [Record<string, string>, Record<string, string>];
  expect(ours).toEqual(theirs);
  return ours;
};

/** Returns a RESP2 case and a RESP3 case for the steps. */
const both = (steps: readonly Step[]): [string, readonly Step[]][] => [
  ['RESP2', steps],
  ['RESP3', [...new Set(steps.map(([who]) => who))].map((who): Step => [who, 'HELLO', '3']).concat(steps)],
];

simulateEachTest();

describe('Pub/Sub compared with redis-server 7.0', () =>
  requireRedis(() => {
    beforeEach(async () => {
      const started = await Promise.all(KINDS.map((kind) => startServerProcess(kind, ['--repl-diskless-sync', 'no'])));
      servers = { redis: started[0] as ServerProcess, faultline: started[1] as ServerProcess };
    });

    afterEach(async () => {
      await Promise.all(Object.values(servers ?? {}).map((server) => server.stop()));
    });

    describe('channels, patterns and shard channels', () => {
      test.each(
        both([
          ['a', 'SUBSCRIBE', 'news', 'sport', 'news'],
          ['b', 'PSUBSCRIBE', 'n*'],
          ['a', 'PSUBSCRIBE', 'n*', '?port'],
          ['c', 'SSUBSCRIBE', 'news'],
          ['b', 'SUBSCRIBE', 'news'],
          ['p', 'PUBLISH', 'news', 'one'],
          ['p', 'PUBLISH', 'sport', 'two\r\n\0é'],
          ['p', 'PUBLISH', 'nothing', ''],
          ['p', 'PUBLISH', '', 'three'],
          ['p', 'SPUBLISH', 'news', 'four'],
          ['p', 'SPUBLISH', 'x', 'five'],
          ['p', 'PUBSUB', 'NUMPAT'],
          ['p', 'PUBSUB', 'NUMSUB', 'news', 'sport', 'x', 'news'],
          ['p', 'PUBSUB', 'NUMSUB'],
          ['p', 'PUBSUB', 'SHARDNUMSUB', 'news', 'x'],
          ['p', 'PUBSUB', 'SHARDCHANNELS'],
          ['p', 'PUBSUB', 'SHARDCHANNELS', 'x*'],
          ['p', 'PUBSUB', 'CHANNELS', 'n*'],
          ['p', 'PUBSUB', 'CHANNELS', 'x'],
          ['a', 'UNSUBSCRIBE', 'sport', 'nothing'],
          ['a', 'PUNSUBSCRIBE', 'n*'],
          ['p', 'PUBLISH', 'news', 'six'],
          ['a', 'UNSUBSCRIBE'],
          ['a', 'UNSUBSCRIBE'],
          ['a', 'PUNSUBSCRIBE'],
          ['a', 'PUNSUBSCRIBE'],
          ['a', 'SUNSUBSCRIBE'],
          ['c', 'SUNSUBSCRIBE', 'x', 'news'],
          ['c', 'SUNSUBSCRIBE'],
          ['a', 'GET', 'x'],
          ['c', 'GET', 'x'],
          ['b', 'QUIT'],
          ['p', 'PUBLISH', 'news', 'seven'],
          ['p', 'PUBSUB', 'CHANNELS'],
        ]),
      )('subscribing, publishing and unsubscribing give the same replies as Redis in %s', async (_version, steps) => {
        await expectSame(steps);
      });
    });

    describe('commands sent by a subscribed client', () => {
      test.each(
        both([
          ['a', 'PING'],
          ['a', 'UNSUBSCRIBE', 'x'],
          ['a', 'PING', 'x'],
          ['a', 'SUBSCRIBE', 'x'],
          ['a', 'PING'],
          ['a', 'PING', 'hello'],
          ['a', 'PING', 'a', 'b'],
          ['a', 'GET', 'x'],
          ['a', 'GET'],
          ['a', 'NOTHING'],
          ['a', 'CONFIG', 'GET', 'hz'],
          ['a', 'CLIENT', 'GETNAME'],
          ['a', 'MULTI'],
          ['a', 'EXEC'],
          ['a', 'PUBLISH', 'x', 'mine'],
          ['a', 'SUNSUBSCRIBE'],
          ['a', 'PUNSUBSCRIBE'],
          ['a', 'RESET'],
          ['a', 'GET', 'x'],
          ['p', 'PUBLISH', 'x', 'y'],
          ['a', 'SSUBSCRIBE', 's'],
          ['a', 'GET', 'x'],
          ['a', 'SUNSUBSCRIBE', 's'],
          ['a', 'GET', 'x'],
          ['a', 'HELLO', '2'],
        ]),
      )('a subscribed client can run the same commands as in Redis with %s', async (_version, steps) => {
        await expectSame(steps);
      });

      test('invalid Pub/Sub commands get the same errors as in Redis', () =>
        expectSame([
          ['a', 'SUBSCRIBE'],
          ['a', 'PUBLISH', 'x'],
          ['a', 'PUBSUB'],
          ['a', 'PUBSUB', 'NOTHING'],
          ['a', 'PUBSUB', 'CHANNELS', 'a', 'b'],
          ['a', 'PUBSUB', 'NUMPAT', 'x'],
          ['a', 'SPUBLISH', 'x'],
          ['a', 'PSUBSCRIBE'],
          ['a', 'PUBSUB', 'CHANNELS'],
        ]));
    });

    describe('Pub/Sub in transactions', () => {
      test.each(
        both([
          ['b', 'SUBSCRIBE', 'c'],
          ['a', 'MULTI'],
          ['a', 'SUBSCRIBE', 'c', 'd'],
          ['a', 'SSUBSCRIBE', 's'],
          ['a', 'PUBLISH', 'c', 'one'],
          ['a', 'PING'],
          ['a', 'PSUBSCRIBE', 'c*'],
          ['a', 'UNSUBSCRIBE', 'd'],
          ['a', 'GET', 'x'],
          ['a', 'EXEC'],
          ['p', 'PUBLISH', 'c', 'two'],
          ['a', 'PUNSUBSCRIBE', 'c*'],
          ['a', 'UNSUBSCRIBE', 'c'],
          ['a', 'GET', 'x'],
        ]),
      )('Pub/Sub commands in a transaction give the same replies as Redis in %s', async (_version, steps) => {
        await expectSame(steps);
      });

      test('HELLO can change the protocol in the middle of a transaction', () =>
        expectSame([
          ['a', 'MULTI'],
          ['a', 'GET', 'x'],
          ['a', 'HELLO', '3'],
          ['a', 'GET', 'x'],
          ['a', 'SUBSCRIBE', 'c'],
          ['a', 'EXEC'],
        ]));
    });

    test('CLIENT REPLY does not suppress Pub/Sub messages', () =>
      expectSame([
        ['a', 'HELLO', '3'],
        ['a', 'CLIENT', 'REPLY', 'OFF'],
        ['a', 'SUBSCRIBE', 'c'],
        ['a', 'GET', 'x'],
        ['p', 'PUBLISH', 'c', 'one'],
        ['a', 'UNSUBSCRIBE'],
        ['a', 'CLIENT', 'REPLY', 'ON'],
        ['a', 'CLIENT', 'REPLY', 'SKIP'],
        ['a', 'SUBSCRIBE', 'c'],
        ['a', 'GET', 'x'],
      ]));

    test('CLIENT LIST and CLIENT INFO show flags and subscription counts as Redis does', async () => {
      const said = await expectSame([
        ['a', 'CLIENT', 'SETNAME', 'listener'],
        ['a', 'SUBSCRIBE', 'x', 'y'],
        ['a', 'PSUBSCRIBE', 'z*'],
        ['a', 'SSUBSCRIBE', 's'],
        ['p', 'CLIENT', 'LIST', 'TYPE', 'pubsub'],
        ['q', 'CLIENT', 'INFO'],
        ['q', 'MULTI'],
        ['q', 'CLIENT', 'NO-EVICT', 'ON'],
        ['q', 'CLIENT', 'INFO'],
        ['q', 'EXEC'],
        ['a', 'RESET'],
        ['p', 'CLIENT', 'LIST', 'TYPE', 'pubsub'],
      ]);
      expect(said['p']).toContain('flags=P db=0 sub=2 psub=1 ssub=1');
    });

    test('PUBLISH and SPUBLISH are propagated in the replication stream', async () => {
      for (const kind of KINDS) {
        const server = servers[kind];
        const stream = await RawStream.open(server.port);
        server.cli('PUBLISH', 'c', 'one');
        await converse(server.port, [
          ['a', 'MULTI'],
          ['a', 'SET', 'k', '1'],
          ['a', 'PUBLISH', 'c', 'two'],
          ['a', 'SPUBLISH', 's', 'three'],
          ['a', 'EXEC'],
        ]);
        server.cli('SET', 'last', '1');
        expect((await stream.takeUntil('SET', 'last', '1')).filter(([name]) => name !== 'ping')).toEqual([
          ['SELECT', '0'],
          ['PUBLISH', 'c', 'one'],
          ['MULTI'],
          ['SET', 'k', '1'],
          ['PUBLISH', 'c', 'two'],
          ['SPUBLISH', 's', 'three'],
          ['EXEC'],
        ]);
        stream.close();
      }
    });
  }));

describe('CLIENT KILL compared with redis-server 7.0', () =>
  requireRedis(() => {
    beforeEach(async () => {
      const started = await Promise.all(KINDS.map((kind) => startServerProcess(kind)));
      servers = { redis: started[0] as ServerProcess, faultline: started[1] as ServerProcess };
    });

    afterEach(async () => {
      await Promise.all(Object.values(servers ?? {}).map((server) => server.stop()));
    });

    test.each<[string, readonly Step[]]>([
      [
        'the legacy form with only an address',
        [
          ['a', 'PING'],
          ['b', 'CLIENT', 'KILL', '@a'],
          ['b', 'CLIENT', 'KILL', '@a'],
          ['b', 'CLIENT', 'KILL', '@b'],
          ['b', 'PING'],
        ],
      ],
      [
        'ADDR',
        [
          ['a', 'PING'],
          ['b', 'CLIENT', 'KILL', 'ADDR', '@a'],
          ['b', 'CLIENT', 'KILL', 'ADDR', '@b'],
          ['b', 'CLIENT', 'KILL', 'ADDR', '@b', 'SKIPME', 'no'],
        ],
      ],
      [
        'LADDR and USER',
        [
          ['a', 'PING'],
          ['b', 'CLIENT', 'KILL', 'LADDR', '127.0.0.1:1'],
          ['b', 'CLIENT', 'KILL', 'USER', 'default', 'ADDR', '@a'],
          ['b', 'CLIENT', 'KILL', 'USER', 'x'],
        ],
      ],
      [
        'TYPE pubsub kills only subscribers',
        [
          ['a', 'SUBSCRIBE', 'x'],
          ['c', 'PSUBSCRIBE', 'x'],
          ['d', 'SSUBSCRIBE', 'x'],
          ['e', 'PING'],
          ['b', 'CLIENT', 'KILL', 'TYPE', 'PubSub'],
          ['b', 'PUBLISH', 'x', 'y'],
          ['b', 'PUBSUB', 'CHANNELS'],
          ['b', 'PUBSUB', 'NUMPAT'],
          ['b', 'PUBSUB', 'SHARDCHANNELS'],
        ],
      ],
      [
        'TYPE normal spares subscribers',
        [
          ['a', 'HELLO', '3'],
          ['a', 'SUBSCRIBE', 'x'],
          ['b', 'CLIENT', 'KILL', 'TYPE', 'normal', 'ADDR', '@a'],
          ['b', 'CLIENT', 'KILL', 'TYPE', 'normal', 'ADDR', '@b'],
          ['b', 'CLIENT', 'KILL', 'TYPE', 'master', 'TYPE', 'pubsub'],
        ],
      ],
      [
        'a repeated filter uses its last value',
        [
          ['a', 'PING'],
          ['b', 'CLIENT', 'KILL', 'ID', '1', 'ID', '99999999'],
          ['b', 'CLIENT', 'KILL', 'ADDR', 'x', 'ADDR', '@a'],
        ],
      ],
      [
        'killing a blocked client',
        [
          ['a', 'BLPOP', 'nothing', '0'],
          ['b', 'CLIENT', 'KILL', 'ADDR', '@a'],
          ['b', 'LPUSH', 'nothing', '1'],
          ['b', 'DEL', 'nothing'],
        ],
      ],
      [
        'a client that kills itself in MULTI gets no reply',
        [
          ['a', 'MULTI'],
          ['a', 'SET', 'k', '1'],
          ['a', 'CLIENT', 'KILL', 'ADDR', '@a', 'SKIPME', 'no'],
          ['a', 'SET', 'k', '2'],
          ['a', 'EXEC'],
          ['b', 'GET', 'k'],
          ['b', 'DEL', 'k'],
        ],
      ],
      [
        'killing other clients in MULTI, as Sentinel does',
        [
          ['c', 'PING'],
          ['d', 'SUBSCRIBE', 'x'],
          ['a', 'MULTI'],
          ['a', 'SLAVEOF', 'NO', 'ONE'],
          ['a', 'CONFIG', 'REWRITE'],
          ['a', 'CLIENT', 'KILL', 'TYPE', 'pubsub'],
          ['a', 'CLIENT', 'KILL', 'ADDR', '@c'],
          ['a', 'PING'],
          ['a', 'EXEC'],
        ],
      ],
      [
        'invalid arguments',
        [
          ['a', 'CLIENT', 'KILL'],
          ['a', 'CLIENT', 'KILL', 'ID', '0'],
          ['a', 'CLIENT', 'KILL', 'ID', '1', 'TYPE'],
          ['a', 'CLIENT', 'KILL', 'ID', '1', 'SKIPME', 'x'],
          ['a', 'CLIENT', 'LIST', 'ID'],
          ['a', 'CLIENT', 'LIST', 'TYPE'],
          ['a', 'CLIENT', 'LIST', 'ID', '99999999', '99999998'],
          ['a', 'CLIENT', 'UNBLOCK', 'x'],
          ['a', 'CLIENT', 'UNBLOCK', '99999999'],
          ['a', 'CLIENT', 'UNBLOCK', '99999999', 'x'],
        ],
      ],
    ])('CLIENT KILL behaves as in Redis: %s', async (_name, steps) => {
      await expectSame(steps);
    });

    test('a replica reconnects after CLIENT KILL TYPE slave and after CLIENT KILL TYPE master', async () => {
      const primary = servers.faultline;
      const replica = await startServerProcess('faultline', [
        '--replicaof',
        '127.0.0.1',
        String(primary.port),
        '--repl-diskless-sync-delay',
        '0',
      ]);
      try {
        const isUp = (): Promise<string> =>
          eventually(
            () => replica.cli('INFO', 'replication'),
            (info) => info.includes('master_link_status:up'),
          );
        await isUp();
        expect(primary.cli('CLIENT', 'KILL', 'TYPE', 'slave')).toBe('1');
        await isUp();
        expect(replica.cli('CLIENT', 'KILL', 'TYPE', 'master')).toBe('1');
        await isUp();
      } finally {
        await replica.stop();
      }
    });
  }));

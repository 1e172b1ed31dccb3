import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { bytes, encodeCommand } from '../../../../../engine/index.ts';
import { Translator } from '../../../../../scenarios/node/live/translator.ts';

const bulk = (text: string): string => `$${text.length}\r\n${text}\r\n`;
const list = (type: string, ...items: string[]): string =>
  `${type}${type === '%' ? items.length / 2 : items.length}\r\n${items.join('')}`;
const words = (...texts: string[]): string => list('*', ...texts.map(bulk));
const ID = 'a'.repeat(40);

/** Returns a translator that maps each simulated port to the real port that is 1000 higher. */
const translator = (isSentinel = false): Translator =>
  new Translator(
    { portOf: (_, port) => port + 1000, placeAt: (port) => (port === 7379 ? { host: '10.0.0.2', port: 6379 } : null) },
    isSentinel,
  );
const command = (line: string) => encodeCommand(line.split(' ').map((word) => bytes(word)));

const info = (host: string, port: number): string =>
  bulk(`# Replication\r\nmaster_host:${host}\r\nmaster_port:${port}\r\n`);
const [INSIDE, OUTSIDE] = [info('10.0.0.1', 6379), info('127.0.0.1', 7379)];

/** A request, the server's reply, and the reply that the client must receive if translation changes it. */
type Exchange = readonly [request: string | null, reply: string, translated?: string];

const both = (make: (host: string, port: number) => string): [string, string] => [
  make('10.0.0.1', 6379),
  make('127.0.0.1', 7379),
];

const CONVERSATIONS: Readonly<Record<string, readonly Exchange[]>> = {
  'values that look like announcements': [
    ['GET a', INSIDE],
    ['INFO', INSIDE, OUTSIDE],
    ['HGETALL h', words('ip', '10.0.0.1', 'port', '6379')],
    ['GET b', bulk('-MOVED 1 10.0.0.1:6379\r\n')],
    ['MGET c d', '*2\r\n$-1\r\n$0\r\n\r\n'],
    ['BLPOP e 1', '*-1\r\n'],
    ['GET f', ...both((host, port) => `-MOVED 1 ${host}:${port}\r\n`)],
    ['GET g', '-ASK 1 :6379\r\n', '-ASK 1 127.0.0.1:7379\r\n'],
  ],
  "the replicas in a primary's INFO": [
    ['INFO', ...both((host, port) => bulk(`# Replication\r\nslave0:ip=${host},port=${port},state=online\r\n`))],
  ],
  'a transaction': [
    ['MULTI', '+OK\r\n'],
    ['GET a', '+QUEUED\r\n'],
    ['INFO', '+QUEUED\r\n'],
    ['EXEC', list('*', INSIDE, INSIDE), list('*', INSIDE, OUTSIDE)],
    ['GET a', INSIDE],
  ],
  'subscriptions in RESP2': [
    [
      'SUBSCRIBE a b',
      list('*', bulk('subscribe'), bulk('a'), ':1\r\n') + list('*', bulk('subscribe'), bulk('b'), ':2\r\n'),
    ],
    [null, words('message', 'a', 'master m 10.0.0.1 6379')],
    ['PING', words('pong', '')],
    [
      'UNSUBSCRIBE',
      list('*', bulk('unsubscribe'), bulk('a'), ':1\r\n') + list('*', bulk('unsubscribe'), bulk('b'), ':0\r\n'),
    ],
    ['LRANGE l 0 -1', words('message', 'a', 'b')],
    ['INFO', INSIDE, OUTSIDE],
  ],
  'pushes in RESP3': [
    ['SUBSCRIBE a', list('>', bulk('subscribe'), bulk('a'), ':1\r\n')],
    ['LRANGE l 0 -1', words('message', 'a', 'b')],
    [null, list('>', bulk('invalidate'), words('k'))],
    ['GET a', list('|', bulk('ttl'), ':1\r\n').replace('|2', '|1') + INSIDE],
    ['INFO', INSIDE, OUTSIDE],
  ],
  'suppressed replies': [
    ['CLIENT REPLY SKIP', ''],
    ['INFO', ''],
    ['GET a', INSIDE],
    ['CLIENT REPLY OFF', ''],
    ['INFO', ''],
    ['CLIENT REPLY ON', '+OK\r\n'],
    ['GET a', INSIDE],
    ['INFO', INSIDE, OUTSIDE],
  ],
  'a replication stream': [
    ['INFO', INSIDE, OUTSIDE],
    ['PSYNC ? -1', '+FULLRESYNC x 0\r\n\n$EOF:abc\r\n*9\r\nREDIS'],
  ],
  'a cluster': [
    [
      'CLUSTER NODES',
      bulk(`${ID} 10.0.0.1:6379@16379,node-0 master - 0 0 1 connected\n${ID} :0@0 noaddr\n`),
      bulk(`${ID} 127.0.0.1:7379@16379, master - 0 0 1 connected\n${ID} :0@0 noaddr\n`),
    ],
    [
      'CLUSTER SLOTS',
      ...both((host, port) =>
        list('*', list('*', ':0\r\n', ':9\r\n', list('*', bulk(host), `:${port}\r\n`, bulk(ID), '*0\r\n'))),
      ),
    ],
    [
      'CLUSTER SHARDS',
      ...both((host, port) =>
        list(
          '*',
          list(
            '%',
            bulk('nodes'),
            list('*', list('%', bulk('port'), `:${port}\r\n`, bulk('ip'), bulk(host), bulk('endpoint'), bulk(host))),
          ),
        ),
      ),
    ],
  ],
};

describe('address translation', () => {
  test.each(Object.entries(CONVERSATIONS))(
    'server addresses in replies are translated correctly wherever the stream is split: %s',
    async (_, exchanges) => {
      const split = (text: string, sizes: number[]): string[] => {
        const chunks: string[] = [];
        for (let at = 0; at < text.length; at += chunks.at(-1)?.length ?? 0)
          chunks.push(text.slice(at, at + (sizes[chunks.length % sizes.length] ?? 1)));
        return chunks;
      };
      await fc.assert(
        fc.property(fc.array(fc.integer({ min: 1, max: 300 }), { minLength: 1, maxLength: 5 }), (sizes) => {
          const one = translator();
          const requests = exchanges.flatMap(([request]) => (request === null ? [] : [command(request)])).join('');
          expect(
            split(requests, sizes)
              .flatMap((chunk) => one.request(bytes(chunk)))
              .join(''),
          ).toBe(requests);
          const replies = split(exchanges.map(([, reply]) => reply).join(''), sizes);
          expect(replies.map((chunk) => one.reply(chunk)).join('')).toBe(
            exchanges.map(([, reply, translated = reply]) => translated).join(''),
          );
        }),
        { seed: 1, numRuns: 60, examples: [[[1]]] },
      );
    },
  );

  test.each([
    ['+switch-master', 'm 10.0.0.1 6379 node-2 6380', 'm 127.0.0.1 7379 127.0.0.1 7380'],
    ['+odown', 'master 7 10.0.0.1 6379 #quorum 2/2', 'master 7 127.0.0.1 7379 #quorum 2/2'],
    ['+monitor', 'master m 10.0.0.1 6379 quorum 2', 'master m 127.0.0.1 7379 quorum 2'],
    ['+slave', 'slave h:6379 h 6379 @ 7 10.0.0.1 6380', 'slave 127.0.0.1:7379 127.0.0.1 7379 @ 7 127.0.0.1 7380'],
    ['+vote-for-leader', `${ID} 3`, `${ID} 3`],
  ])("addresses in a sentinel's %s event are translated, and other text is unchanged", (channel, inside, outside) => {
    const one = translator(true);
    one.request(command('SUBSCRIBE x'));
    one.reply(list('*', bulk('subscribe'), bulk('x'), ':1\r\n'));
    expect(one.reply(words('message', channel, inside))).toBe(words('message', channel, outside));
  });

  test.each([
    ['REPLICAOF 127.0.0.1 7379', 'REPLICAOF 10.0.0.2 6379'],
    ['cluster meet localhost 7379', 'cluster meet 10.0.0.2 6379'],
    ['REPLICAOF 127.0.0.1 7380', 'REPLICAOF 127.0.0.1 7380'],
    ['MSET 127.0.0.1 7379', 'MSET 127.0.0.1 7379'],
  ])('the client command %s reaches the simulated server as %s', (given, sent) =>
    expect(translator().request(command(given)).join('')).toBe(command(sent)),
  );
});

/** Tests the commands of a replica's handshake, and how the replica interprets the replies. */
import { describe, expect, test } from 'vitest';
import { type Bytes, bytes } from '../../../../engine/core/bytes.ts';
import { PONG, type Reply, Status, error } from '../../../../engine/protocol/reply.ts';
import {
  type HandshakeCommand,
  handshakeProblem,
  introductionCommands,
  parsePsyncReply,
  pingCommands,
} from '../../../../engine/replication/handshake.ts';
import { Config } from '../../../../engine/server/config/config.ts';

const ID = 'd'.repeat(40);
const settings = (values: Readonly<Record<string, string>>): Config => {
  const config = new Config();
  const pairs = Object.entries(values).map(([name, value]) => [bytes(name), bytes(value)] as const);
  expect(config.set(pairs)).toBeNull();
  return config;
};
const words = (questions: readonly HandshakeCommand[]): string[] => questions.map(({ argv }) => argv.join(' '));

describe('handshake commands', () => {
  test("by default, a replica's handshake sends PING, its listening port and its capabilities", () => {
    expect(words(pingCommands())).toEqual(['PING']);
    expect(words(introductionCommands(settings({})))).toEqual([
      'REPLCONF listening-port 6379',
      'REPLCONF capa eof capa psync2',
    ]);
  });

  test("a replica's handshake includes the configured credentials and announced address", () => {
    expect(words(introductionCommands(settings({ masterauth: 'secret' })))[0]).toBe('AUTH secret');
    expect(
      words(
        introductionCommands(
          settings({
            masterauth: 'secret',
            masteruser: 'joe',
            'replica-announce-ip': '1.2.3.4',
            'replica-announce-port': '77',
          }),
        ),
      ),
    ).toEqual([
      'AUTH joe secret',
      'REPLCONF listening-port 77',
      'REPLCONF ip-address 1.2.3.4',
      'REPLCONF capa eof capa psync2',
    ]);
  });
});

describe('handshake replies', () => {
  const ask = (onError: HandshakeCommand['onError'], answer: Reply): string | null =>
    handshakeProblem({ argv: [] as Bytes[], onError }, answer);

  test("a replica's handshake continues after a reply that is not an error", () =>
    expect(ask('ping', PONG)).toBeNull());
  test('a replica ignores a REPLCONF error, since an old primary may not support it', () =>
    expect(ask('ignored', error('ERR unknown'))).toBeNull());
  test("a replica's handshake continues after an authentication error to PING, but not other errors", () => {
    for (const text of ['NOAUTH Authentication required.', 'NOPERM no', 'ERR operation not permitted']) {
      expect(ask('ping', error(text))).toBeNull();
    }
    expect(ask('ping', error('LOADING wait'))).toContain('LOADING wait');
    expect(ask('ping', error('MISCONF disk'))).toContain('MISCONF disk');
  });
  test("a replica's handshake fails if AUTH is rejected", () =>
    expect(ask('auth', error('WRONGPASS no'))).toContain('WRONGPASS'));
});

describe('the reply to PSYNC', () => {
  test.each<[Reply, ReturnType<typeof parsePsyncReply>]>([
    [new Status(`FULLRESYNC ${ID} 0`), { kind: 'full', id: bytes(ID), offset: 0 }],
    [new Status(`FULLRESYNC ${ID} 123456789012345`), { kind: 'full', id: bytes(ID), offset: 123456789012345 }],
    [new Status(`CONTINUE ${ID}`), { kind: 'continue', id: bytes(ID) }],
    [new Status('CONTINUE'), { kind: 'continue', id: null }],
    [new Status('CONTINUE short'), { kind: 'continue', id: null }],
    [
      error("NOMASTERLINK Can't SYNC while not connected with my master"),
      { kind: 'later', reason: "-NOMASTERLINK Can't SYNC while not connected with my master" },
    ],
    [
      error('LOADING Redis is loading the dataset in memory'),
      { kind: 'later', reason: '-LOADING Redis is loading the dataset in memory' },
    ],
    [error('ERR unknown command'), { kind: 'refused', reason: '-ERR unknown command' }],
    [new Status(`FULLRESYNC ${ID}`), { kind: 'refused', reason: `+FULLRESYNC ${ID}` }],
    [new Status(`FULLRESYNC ${ID} -1`), { kind: 'refused', reason: `+FULLRESYNC ${ID} -1` }],
    [new Status('FULLRESYNC short 1'), { kind: 'refused', reason: '+FULLRESYNC short 1' }],
    [new Status('OK'), { kind: 'refused', reason: '+OK' }],
    [5, { kind: 'refused', reason: 'no status' }],
  ])('parsePsyncReply classifies the PSYNC reply %j', (answer, meaning) =>
    expect(parsePsyncReply(answer)).toEqual(meaning),
  );
});

/** Compares the handling of invalid lengths and of buffer limits with redis-server. */
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { RawClient, RawStream } from '../support/rawClient.ts';
import { type ServerKind, type ServerProcess, eventually, startServerProcess } from '../support/redisServer.ts';
import { requireRedis } from '../support/requireRedis.ts';
import { machine, sleep } from '../support/machine/testMachine.ts';
import { wireText } from '../support/wireText.ts';
import { simulateEachTest } from '../support/machine/simulatedTest.ts';

const KINDS: readonly ServerKind[] = ['redis', 'faultline'];
const QUIET_MS = 2000;
const bulk = (size: number): string => `$${size}\r\n${'x'.repeat(size)}\r\n`;

let servers: Readonly<Record<ServerKind, ServerProcess>>;

/** Sends `input` and returns what arrives until the connection is closed or reset, or `quietMs` has passed. */
const answer = async (port: number, input: string, quietMs = QUIET_MS): Promise<string> => {
  const socket = machine().connect(port).setEncoding('latin1');
  let text = '';
  socket.on('data', (chunk: string) => (text += chunk)).on('error', () => undefined);
  const closed = new Promise<string>((resolve) => socket.on('close', () => resolve('<closed>')));
  if (input !== '') socket.write(input, 'latin1');
  const end = await Promise.race([closed, sleep(quietMs).then(() => '')]);
  socket.destroy();
  return `${text.slice(0, 200)}${end}`;
};

const both = async (input: string, change: readonly string[] = []): Promise<void> => {
  const [theirs, ours] = await Promise.all(
    KINDS.map(async (kind) => {
      const server = servers[kind];
      const changed = change.length === 0 ? '' : server.cli('CONFIG', 'SET', ...change);
      return changed + (await answer(server.port, input));
    }),
  );
  expect(ours).toBe(theirs);
};

simulateEachTest();

describe('limits compared with redis-server 7.0', () =>
  requireRedis(() => {
    beforeEach(async () => {
      const started = await Promise.all(KINDS.map((kind) => startServerProcess(kind)));
      servers = { redis: started[0] as ServerProcess, faultline: started[1] as ServerProcess };
    });

    afterEach(async () => {
      await Promise.all(Object.values(servers ?? {}).map((server) => server.stop()));
    });

    test('malformed and oversized requests get the same replies as in Redis', async () => {
      await Promise.all(
        [
          'x'.repeat(70_000),
          `${'x'.repeat(65_536)}\r\n`,
          `*${'1'.repeat(70_000)}`,
          '*2147483648\r\n',
          '*2147483647\r\n',
          '*1\r\n$536870913\r\n',
          '*1\r\n$abc\r\n',
          'set "a b\r\n',
          `*1\r\n$${'1'.repeat(70_000)}`,
          '*1\r\n:4\r\n',
        ].map((input) => both(input)),
      );
    });

    test('a bulk string longer than proto-max-bulk-len is rejected as in Redis', async () => {
      await both('*1\r\n$1048577\r\n', ['proto-max-bulk-len', '1048576']);
      await both('*1\r\n$1048576\r\n');
      for (const kind of KINDS) servers[kind].cli('CONFIG', 'SET', 'proto-max-bulk-len', '512mb');
    });

    test('client-query-buffer-limit counts only input that has not been parsed yet', async () => {
      await both(`*3\r\n$3\r\nSET\r\n$1\r\nk\r\n${bulk(2_000_000)}`, ['client-query-buffer-limit', '1mb']);
      await Promise.all(
        [
          `*7\r\n$5\r\nRPUSH\r\n$1\r\nl\r\n${bulk(300_000).repeat(5)}`,
          `*8\r\n$5\r\nRPUSH\r\n$1\r\nm\r\n${bulk(300_000).repeat(5)}`,
          `*3\r\n$5\r\nBLPOP\r\n$3\r\nnos\r\n$1\r\n9\r\n${'*1\r\n$4\r\nPING\r\n'.repeat(150_000)}`,
        ].map((input) => both(input)),
      );
      for (const kind of KINDS) servers[kind].cli('CONFIG', 'SET', 'client-query-buffer-limit', '1gb');
      expect(servers.faultline.log()).toContain('Closing client that reached max query buffer length: id=');
    });

    test('a client over client-output-buffer-limit gets no reply, and its later commands do not run', async () => {
      const get = (key: string): string => `*2\r\n$3\r\nGET\r\n$1\r\n${key}\r\n`;
      for (const kind of KINDS)
        for (const [key, size] of [
          ['k', 90_000],
          ['l', 150_000],
        ] as const)
          servers[kind].cli('SETRANGE', key, String(size), 'x');
      await both(get('l'), ['client-output-buffer-limit', 'normal 100000 0 0 pubsub 100000 0 0']);
      await Promise.all(
        [get('k'), `${get('k')}${get('k')}*3\r\n$3\r\nSET\r\n$4\r\nnext\r\n$1\r\n1\r\n`].map((input) => both(input)),
      );
      // A transaction runs to its end even if its replies exceed the limit.
      await both(
        `*1\r\n$5\r\nMULTI\r\n${get('k')}${get('k')}*3\r\n$3\r\nSET\r\n$4\r\nlast\r\n$1\r\n1\r\n*1\r\n$4\r\nEXEC\r\n`,
      );
      expect(KINDS.map((kind) => servers[kind].cli('EXISTS', 'next'))).toEqual(['0', '0']);
      expect(KINDS.map((kind) => servers[kind].cli('EXISTS', 'last'))).toEqual(['1', '1']);
      const heard = await Promise.all(
        KINDS.map(async (kind) => {
          const { port, cli } = servers[kind];
          // The subscriber must stay until the server closes it, however long redis-cli takes.
          const listening = answer(port, 'SUBSCRIBE c\r\n', 20_000);
          await eventually(
            () => cli('PUBSUB', 'NUMSUB', 'c'),
            (said) => said.endsWith('1'),
          );
          const speaker = await RawClient.open(port);
          const said = [
            await speaker.run('PUBLISH', 'c', 'x'.repeat(120_000)),
            await speaker.run('PUBLISH', 'c', 'x'),
            await listening,
          ];
          speaker.close();
          return said;
        }),
      );
      expect(heard[1]).toEqual(heard[0]);
      expect(heard[1]?.slice(0, 2)).toEqual([1, 0]);
      for (const kind of KINDS)
        servers[kind].cli('CONFIG', 'SET', 'client-output-buffer-limit', 'normal 0 0 0 pubsub 32mb 8mb 60');
      expect(servers.faultline.log()).toMatch(
        /Client id=.* scheduled to be closed ASAP for overcoming of output buffer limits\./,
      );
    });

    test("one write can exceed a replica's output buffer limit, which is at least the backlog size", async () => {
      const outcomes = await Promise.all(
        KINDS.map(async (kind) => {
          const { port, cli } = servers[kind];
          cli(
            'CONFIG',
            'SET',
            'repl-diskless-sync',
            'no',
            'client-output-buffer-limit',
            'replica 1kb 0 0',
            'proto-max-bulk-len',
            '512mb',
            'client-query-buffer-limit',
            '1gb',
          );
          const stream = await RawStream.open(port);
          const client = await RawClient.open(port);
          const left: string[] = [];
          for (const size of [900_000, 1_100_000]) {
            await client.run('SET', 'k', 'x'.repeat(size));
            left.push(/connected_slaves:(\d)/.exec(cli('INFO', 'replication'))?.[1] ?? '');
          }
          client.close();
          stream.close();
          return left;
        }),
      );
      expect(outcomes).toEqual([
        ['1', '0'],
        ['1', '0'],
      ]);
    });

    test('requests from unauthenticated clients have the same size limits as in Redis', async () => {
      await both('*11\r\n$1\r\nx\r\n', ['requirepass', 'p']);
      await Promise.all(
        [
          '*2\r\n$4\r\nping\r\n$16385\r\n',
          `*2\r\n$4\r\nping\r\n${bulk(16_384)}`,
          `*2\r\n$4\r\nAUTH\r\n$1\r\np\r\n*11\r\n${'$4\r\nECHO\r\n'.repeat(11)}`,
        ].map((input) => both(input)),
      );
      // Removing `requirepass` takes effect immediately.
      const [theirs, ours] = await Promise.all(
        KINDS.map(async (kind) => {
          const { port } = servers[kind];
          const waiting = answer(port, '*1\r\n$4\r\nPING\r\n');
          await sleep(50);
          await wireText(port, ['AUTH', 'p'], ['CONFIG', 'SET', 'requirepass', '']);
          return [await waiting, await answer(port, '*1\r\n$4\r\nPING\r\n')];
        }),
      );
      expect(ours).toEqual(theirs);
    });

    test('a client that sends HTTP is disconnected, and the commands in the body do not run', async () => {
      await Promise.all(
        [
          'POST / HTTP/1.1\r\n\r\nSET web 1\r\n',
          'GET / HTTP/1.1\r\nHost: x\r\n\r\nSET web 1\r\n',
          '*1\r\n$5\r\nhost:\r\n',
        ].map((input) => both(input)),
      );
      expect(KINDS.map((kind) => servers[kind].cli('EXISTS', 'web'))).toEqual(['0', '0']);
      const logged = KINDS.map((kind) => /Possible SECURITY ATTACK.*/.exec(servers[kind].log())?.[0]);
      expect(logged[1]).toBe(logged[0]);
    });
  }));

/** Connections that a server closes as soon as it has accepted them. */
import { text } from 'node:stream/consumers';
import { describe, expect, test } from 'vitest';
import { machine } from '../support/machine/testMachine.ts';
import { RawClient } from '../support/rawClient.ts';
import { startServerProcess, withServers } from '../support/redisServer.ts';
import { requireRedis } from '../support/requireRedis.ts';
import { until } from '../support/serverState.ts';

/** A loopback address that counts as remote: the protected mode of Redis 7.0 treats only 127.0.0.1 as local. */
const ELSEWHERE = '127.0.0.2';

/** Connects, sends `input`, and returns everything that the server sends until it closes the connection. */
const received = (port: number, input = ''): Promise<string> => {
  const socket = machine().connect(port, ELSEWHERE);
  if (input !== '') socket.write(input);
  return text(socket);
};

describe('refused clients, compared with redis-server 7.0', () =>
  requireRedis(() => {
    test.each(['redis', 'faultline'] as const)('%s refuses and counts connections beyond maxclients', (kind) =>
      withServers([startServerProcess(kind)], async ({ port }) => {
        const [first, second] = [await RawClient.open(port), await RawClient.open(port)];
        await second.run('PING');
        const info = async () => String(await first.run('INFO'));
        await until(info, (fields) => fields.includes('connected_clients:2\r'));
        await first.run('CONFIG', 'SET', 'maxclients', '3');
        expect(await (await RawClient.open(port)).run('ECHO', 'third')).toBe('third');
        for (const _ of [1, 2]) expect(await received(port)).toBe('-ERR max number of clients reached\r\n');
        expect(await info()).toContain('rejected_connections:2\r');
      }),
    );

    test('protected mode refuses remote clients, unless it is off or a password is set', () =>
      withServers([startServerProcess('redis'), startServerProcess('faultline')], async (...servers) => {
        const [theirs, ours] = await Promise.all(
          servers.map(async ({ port }) => {
            const operator = await RawClient.open(port);
            const replies = [await received(port)];
            for (const [name, value, usual] of [
              ['protected-mode', 'no', 'yes'],
              ['requirepass', 'p', ''],
            ] as const) {
              await operator.run('CONFIG', 'SET', name, value);
              replies.push(await received(port, 'PING\r\nQUIT\r\n'));
              await operator.run('CONFIG', 'SET', name, usual);
            }
            return [...replies, await received(port)].map((reply) => reply.slice(0, 200));
          }),
        );
        expect(ours).toEqual(theirs);
        expect(ours?.map((reply) => reply.split(/\s/)[0])).toEqual(['-DENIED', '+PONG', '-NOAUTH', '-DENIED']);
      }));
  }));

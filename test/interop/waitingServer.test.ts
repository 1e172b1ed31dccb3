/** Tests replies and logs while a server shuts down or loads its AOF, on both redis-server and the engine. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import type { Bytes } from '../../engine/core/bytes.ts';
import { encodeCommand } from '../../engine/protocol/encode.ts';
import { ErrorReply, type Reply } from '../../engine/protocol/reply.ts';
import { startServerProcess } from '../support/redisServer.ts';
import { requireRedis } from '../support/requireRedis.ts';
import { KINDS, ObservedServer, SLOW_POLL_OPTIONS } from './observedServer.ts';

const command = (...words: readonly string[]): string => encodeCommand(words as readonly Bytes[]);

const writeAof = (directory: string, text: string): void => {
  mkdirSync(join(directory, 'appendonlydir'));
  writeFileSync(join(directory, 'appendonlydir/appendonly.aof.manifest'), 'file log.aof seq 1 type i\n');
  writeFileSync(join(directory, 'appendonlydir/log.aof'), text);
};

/** A script that loops until INFO errorstats changes, that is, until another client has received an error. */
const SLOW_SCRIPT = `
  local before = redis.call('info', 'errorstats')
  redis.call('rpush', KEYS[1], 'first')
  while redis.call('info', 'errorstats') == before do for i = 1, 10000 do end end
  redis.call('rpush', KEYS[1], 'second')`;

describe('shutdown, compared with redis-server 7.0', () =>
  requireRedis(() => {
    test.each(KINDS)('%s: SHUTDOWN blocks its client while it waits for a replica', (kind) =>
      ObservedServer.during(kind, '--repl-diskless-sync-delay 0 --shutdown-timeout 600', async (server) => {
        await server.stalledReplica();
        await server.client.run('SET', 'k', 'v');
        const waiting = [server.send('SHUTDOWN\r\nPING\r\n'), server.send('SHUTDOWN\r\nPING\r\n')];
        await expect.poll(() => server.info(), SLOW_POLL_OPTIONS).toHaveProperty('shutdown_in_milliseconds');
        const writer = server.send('SET k w\r\n');
        await expect
          .poll(() => server.info(), SLOW_POLL_OPTIONS)
          .toMatchObject({ connected_clients: '4', blocked_clients: '3' });
        await server.client.run('SHUTDOWN', 'ABORT');
        for (const peer of waiting)
          await expect
            .poll(() => peer.text, SLOW_POLL_OPTIONS)
            .toBe('-ERR Errors trying to SHUTDOWN. Check logs.\r\n+PONG\r\n');
        await expect.poll(() => writer.text, SLOW_POLL_OPTIONS).toBe('+OK\r\n');
        expect(await server.number('blocked_clients')).toBe(0);
      }),
    );

    test.each(KINDS)('%s: shutdown on SIGTERM waits while the cron is paused, and SHUTDOWN ABORT cancels it', (kind) =>
      ObservedServer.during(kind, '', async (server) => {
        const { client } = server;
        const { pid, log, exitStatus, cli } = server.process;
        const signal = async (count: number): Promise<void> => {
          await client.run('DEBUG', 'PAUSE-CRON', '1');
          process.kill(pid, 'SIGTERM');
          await expect.poll(() => log().match(/Received SIGTERM/g)?.length, SLOW_POLL_OPTIONS).toBe(count);
        };
        await signal(1);
        expect(cli('SHUTDOWN', 'ABORT')).toBe('OK');
        expect(cli('SHUTDOWN', 'ABORT')).toContain('No shutdown in progress');
        await signal(2);
        expect(cli('PING')).toBe('PONG');
        // The cron may end the server before this reply is written.
        server.send('DEBUG PAUSE-CRON 0\r\n');
        await expect.poll(exitStatus, SLOW_POLL_OPTIONS).toBe(0);
      }),
    );
  }));

describe('the AOF, compared with redis-server 7.0', () =>
  requireRedis(() => {
    test.each(KINDS)('%s: clients get LOADING while a slow script is replayed', (kind) =>
      ObservedServer.during(kind, '--busy-reply-threshold 1', async (server) => {
        const { client, process } = server;
        const script = command('EVAL', SLOW_SCRIPT, '1', 'list');
        const push = command('RPUSH', 'list', 'third');
        writeAof(process.directory, script + push + command('MULTI') + script + push + command('EXEC'));
        const loader = server.send('DEBUG LOADAOF\r\n');
        const replies: Reply[] = [];
        while (loader.text === '') replies.push(await client.run('PING'));
        expect(loader.text).toBe('+OK\r\n');
        const errors = replies.filter((reply) => reply instanceof ErrorReply);
        expect(new Set(errors.map(({ code }) => code))).toEqual(new Set(['LOADING']));
        expect(String(await client.run('LRANGE', 'list', '0', '-1'))).toBe('first,second,third,first,second,third');
        expect(process.log()).toContain('Slow script detected');
        expect(await server.number('rdb_changes_since_last_save')).toBe(0);
      }),
    );

    test.each(KINDS)('%s: the last log line gives the reason for rejecting an AOF', (kind) =>
      ObservedServer.during('redis', '', async ({ process: { directory } }) => {
        for (const [name, text, reason] of [
          ['format', `${command('SET', 'k', 'v')}!!!\r\n`, /Bad file format reading the append only file.*\n$/],
          ['command', command('NOTHING', 'k'), /Unknown command 'NOTHING' reading the append only file.*\n$/],
        ] as const) {
          const own = join(directory, name);
          mkdirSync(own);
          writeAof(own, text);
          await expect(startServerProcess(kind, ['--appendonly', 'yes'], [], [], null, own)).rejects.toThrow(reason);
        }
      }),
    );

    test.each(KINDS)('%s: disabling the AOF during a rewrite logs that the rewrite child is killed', (kind) =>
      ObservedServer.during(kind, '--rdb-key-save-delay 10000000', async ({ client, process }) => {
        await client.run('SET', 'k', 'v');
        await client.run('CONFIG', 'SET', 'appendonly', 'yes');
        await client.run('CONFIG', 'SET', 'appendonly', 'no');
        const pid = /rewriting started by pid (\d+)/.exec(process.log())?.[1];
        expect(process.log()).toContain(`* Killing running AOF rewrite child: ${pid}\n`);
      }),
    );
  }));

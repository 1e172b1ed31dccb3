/**
 * Tests when connections, mainly replication links, are closed, and the state of each side afterwards. Redis and the
 * engine take both roles.
 */
import { join } from 'node:path';
import { describe, expect } from 'vitest';
import { ErrorReply } from '../../engine/protocol/reply.ts';
import { simulatedTest } from '../support/machine/simulatedTest.ts';
import { machine, sleep } from '../support/machine/testMachine.ts';
import {
  type ServerKind,
  type ServerProcess,
  freePort,
  startServerProcess,
  withServers,
} from '../support/redisServer.ts';
import { RawClient } from '../support/rawClient.ts';
import { requireRedis } from '../support/requireRedis.ts';
import { startScriptedPrimary } from '../support/scriptedPrimary.ts';
import { count, field, fields, until, untilLinked } from '../support/serverState.ts';

const PAUSE_MS = 300;
const KINDS: readonly ServerKind[] = ['redis', 'faultline'];
const PRIMARY: readonly string[] = ['--repl-diskless-sync-delay', '0', '--enable-debug-command', 'local'];
const replicaOf = ({ port }: { readonly port: number }): readonly string[] => [
  ...PRIMARY,
  '--replicaof',
  '127.0.0.1',
  String(port),
];

/** Opens a connection with this client name. The result reports whether it is still open. */
const named = async (port: number, name: string): Promise<{ readonly isOpen: () => boolean }> => {
  const socket = machine().connect(port);
  await new Promise((resolve) => {
    socket.once('data', resolve);
    socket.write(`CLIENT SETNAME ${name}\r\n`);
  });
  return { isOpen: () => !socket.readableEnded && !socket.destroyed };
};

/** Returns the reply to PING, or null if the server is not listening yet. */
const firstAnswer = (port: number): Promise<string | null> =>
  new Promise((resolve) => {
    const socket = machine().connect(port);
    socket.write('PING\r\n');
    socket.on('error', () => resolve(null));
    socket.once('data', (answer: Buffer) => {
      resolve(answer.toString());
      socket.destroy();
    });
  });

const untilAtSameOffset = (...servers: readonly { readonly port: number }[]): Promise<unknown> =>
  until(
    async () => new Set(await Promise.all(servers.map((server) => count(server, 'master_repl_offset')))).size,
    (size) => size === 1,
  );

const snapshotOfOneKey = async (): Promise<Buffer> => {
  let snapshot: Buffer = Buffer.alloc(0);
  await withServers([startServerProcess('redis')], async (server) => {
    server?.cli('SET', 'key', 'value');
    server?.cli('SAVE');
    snapshot = Buffer.from(machine().files.read(join(server?.directory ?? '', 'dump.rdb')), 'latin1');
  });
  return snapshot;
};

describe('links between primaries and replicas', () =>
  requireRedis(() => {
    simulatedTest.each(KINDS)(
      'a %s replica that cannot reach its new primary reports how long its link has been down',
      async (kind) => {
        await withServers([startServerProcess('redis', PRIMARY)], async (primary) => {
          if (primary === undefined) return;
          await withServers([startServerProcess(kind, replicaOf(primary))], async (replica) => {
            if (replica === undefined) return;
            await untilLinked(replica);
            expect(replica.cli('REPLICAOF', '127.0.0.1', String(await freePort()))).toBe('OK');
            const seconds = await until(
              () => count(replica, 'master_link_down_since_seconds'),
              (since) => since !== 0,
            );
            expect(seconds).toBeGreaterThan(0);
            expect(seconds).toBeLessThan(10);
            const said = replica
              .log()
              .split('\n')
              .map((line) => line.replace(/^\S+ .*? [*#.-] /, ''));
            const place = said.indexOf('Connection with master lost.');
            expect(said[place + 1]).toBe('Caching the disconnected master state.');
            expect(said.slice(place + 2).find((line) => line.startsWith('REPLICAOF'))).toMatch(
              /^REPLICAOF 127\.0\.0\.1:\d+ enabled \(user request from 'id=\d+ addr=127\.0\.0\.1:\d+ .* cmd=replicaof user=default /,
            );
          });
        });
      },
    );

    simulatedTest.each(KINDS.flatMap((primary) => KINDS.map((replica) => [primary, replica] as const)))(
      'a %s primary keeps a %s replica that loads for longer than repl-timeout',
      async (primaryKind, replicaKind) => {
        // Loading takes five seconds. The replica sends a keepalive every second, and timeouts use whole seconds.
        const timeout = ['--repl-timeout', '3'];
        await withServers([startServerProcess(primaryKind, [...PRIMARY, ...timeout])], async (primary) => {
          if (primary === undefined) return;
          primary.cli('DEBUG', 'POPULATE', '250', 'key', '2000');
          const slow = ['--key-load-delay', '20000', '--loading-process-events-interval-bytes', '1024'];
          await withServers(
            [startServerProcess(replicaKind, [...replicaOf(primary), ...timeout, ...slow])],
            async (replica) => {
              if (replica === undefined) return;
              await untilLinked(replica);
              // A dropped replica would have needed a second full sync.
              await until(
                () => count(primary, 'sync_full'),
                (full) => full > 0,
              );
              expect(await count(primary, 'sync_full')).toBe(1);
              expect(replica.cli('DBSIZE')).toBe('250');
            },
          );
        });
      },
    );

    simulatedTest.each(KINDS.flatMap((primary) => KINDS.map((replica) => [primary, replica] as const)))(
      'a %s primary counts a %s replica for min-replicas-to-write while it loads the snapshot',
      async (primaryKind, replicaKind) => {
        await withServers([startServerProcess(primaryKind, PRIMARY)], async (primary) => {
          if (primary === undefined) return;
          primary.cli('DEBUG', 'POPULATE', '250', 'key', '2000');
          primary.cli('CONFIG', 'SET', 'min-replicas-to-write', '1', 'min-replicas-max-lag', '4');
          const slow = ['--key-load-delay', '20000', '--loading-process-events-interval-bytes', '1024'];
          await withServers([startServerProcess(replicaKind, [...replicaOf(primary), ...slow])], async (replica) => {
            if (replica === undefined) return;
            await until(
              () => field(primary, 'slave0'),
              (description) => description.includes('state=online'),
            );
            const answers = new Set<string>();
            do answers.add(primary.cli('SET', 'key', 'value'));
            while ((await field(replica, 'master_link_status')) !== 'up');
            expect([...answers]).toEqual(['OK']);
          });
        });
      },
    );

    simulatedTest.each(KINDS)(
      'a %s primary can accept writes for one to two seconds beyond min-replicas-max-lag',
      async (kind) => {
        const fenced = ['--min-replicas-to-write', '1', '--min-replicas-max-lag', '1'];
        await withServers([startServerProcess(kind, [...PRIMARY, ...fenced])], async (primary) => {
          if (primary === undefined) return;
          const [replica, client] = [machine().connect(primary.port).resume(), await RawClient.open(primary.port)];
          replica.write('PSYNC ? -1\r\n');
          const isAccepted = async (): Promise<boolean> => !((await client.run('INCR', 'n')) instanceof ErrorReply);
          while (!(await isAccepted())) await sleep(20);
          // Without this ACK, the replica could exceed min-replicas-max-lag during the sleep below.
          replica.write('REPLCONF ACK 0\r\n');
          // Send the last ACK just after the start of a clock second.
          await sleep(1150 - (machine().nowMs() % 1000));
          replica.write('REPLCONF ACK 0\r\n');
          const silentSince = machine().nowMs();
          do await sleep(50);
          while (await isAccepted());
          const acceptedMs = machine().nowMs() - silentSince;
          replica.destroy();
          client.close();
          expect(acceptedMs).toSatisfy((ms: number) => ms > 1700 && ms < 3300);
        });
      },
    );

    simulatedTest.each(KINDS)(
      'a %s replica falls back to SYNC if PSYNC is refused, and retries promptly if that fails',
      async (kind) => {
        const snapshot = await snapshotOfOneKey();
        await withServers([startServerProcess(kind)], async (replica) => {
          if (replica === undefined) return;
          const scripted = await startScriptedPrimary(snapshot, () => 'a'.repeat(40), [
            'refuses',
            'half',
            'refuses',
            'whole',
          ]);
          try {
            const from = machine().nowMs();
            replica.cli('REPLICAOF', '127.0.0.1', String(scripted.port));
            await untilLinked(replica);
            expect(scripted.requests.map((request) => request.replace(/\w{40}/, 'ID'))).toEqual([
              'ID 1',
              'SYNC',
              'ID 1',
              'SYNC',
            ]);
            expect(machine().nowMs() - from).toBeLessThan(900);
            expect(replica.cli('GET', 'key')).toBe('value');
            expect(replica.log()).toContain('Retrying with SYNC...');
          } finally {
            scripted.close();
          }
        });
      },
    );

    simulatedTest.each(KINDS.flatMap((primary) => KINDS.map((replica) => [primary, replica] as const)))(
      'a %s primary serves one full sync per cron tick to a %s replica that cannot store it',
      async (primaryKind, replicaKind) => {
        for (const diskless of ['no', 'yes']) {
          await withServers(
            [
              startServerProcess(primaryKind, [...PRIMARY, '--repl-diskless-sync', diskless]),
              startServerProcess(replicaKind),
            ],
            async (primary, replica) => {
              if (primary === undefined || replica === undefined) return;
              machine().files.makeDirectory(join(replica.directory, 'dump.rdb'));
              replica.cli('REPLICAOF', '127.0.0.1', String(primary.port));
              await until(
                () => count(primary, 'sync_full'),
                (full) => full > 0,
              );
              const from = machine().nowMs();
              const first = await count(primary, 'sync_full');
              const last = await until(
                () => count(primary, 'sync_full'),
                (full) => full > first + 7,
              );
              expect((machine().nowMs() - from) / (last - first)).toBeGreaterThan(75);
              expect(replica.cli('PING')).toBe('PONG');
            },
          );
        }
      },
    );

    simulatedTest.each(KINDS)(
      'a client that connects while %s loads a small dataset waits instead of getting LOADING',
      async (kind) => {
        const directory = machine().files.temporary('loading');
        const port = await freePort();
        const start = (): Promise<ServerProcess> => startServerProcess(kind, PRIMARY, [], [], port, directory);
        try {
          await withServers([start()], async (server) => {
            server?.cli('DEBUG', 'POPULATE', '15000', 'key', '100');
            server?.cli('SAVE');
          });
          const first = until(
            () => firstAnswer(port),
            (answer) => answer !== null,
          );
          await withServers([start()], async () => expect(await first).toBe('+PONG\r\n'));
        } finally {
          machine().files.remove(directory);
        }
      },
    );

    simulatedTest.each(KINDS)(
      "%s keeps a slow replica's unsent data in the backlog, where other replicas can use it",
      async (kind) => {
        await withServers([startServerProcess(kind, [...PRIMARY, '--repl-backlog-size', '64kb'])], async (primary) => {
          if (primary === undefined) return;
          const replicas = [
            startServerProcess('redis', replicaOf(primary)),
            startServerProcess('redis', replicaOf(primary)),
          ];
          await withServers(replicas, async (slow, away) => {
            if (slow === undefined || away === undefined) return;
            await Promise.all([untilLinked(slow), untilLinked(away)]);
            slow.signal('SIGSTOP');
            const writer = await RawClient.open(primary.port);
            const write = async (megabytes: number): Promise<void> => {
              for (let written = 0; written < megabytes; written++)
                await writer.run('SET', 'key', 'x'.repeat(1_000_000));
            };
            // Write more than the socket buffers can hold.
            await write(12);
            await untilAtSameOffset(primary, away);
            away.cli('REPLICAOF', '127.0.0.1', String(await freePort()));
            await write(4);
            writer.close();
            const before = await count(primary, 'sync_partial_ok');
            away.cli('REPLICAOF', '127.0.0.1', String(primary.port));
            await untilLinked(away);
            expect(await count(primary, 'sync_partial_ok')).toBe(before + 1);
            slow.signal('SIGCONT');
            await until(
              () => count(primary, 'repl_backlog_histlen'),
              (length) => length < 1_000_000,
            );
          });
        });
      },
    );

    simulatedTest('the simulated server trims its replication backlog to the same lengths as Redis', async () => {
      const lengths = (kind: ServerKind, size: string): Promise<readonly number[]> =>
        new Promise((resolve, reject) => {
          void withServers(
            [startServerProcess(kind, [...PRIMARY, '--repl-backlog-size', size, '--repl-ping-replica-period', '1000'])],
            async (primary) => {
              if (primary === undefined) return;
              await withServers([startServerProcess('redis', replicaOf(primary))], async (replica) => {
                if (replica === undefined) return;
                await untilLinked(replica);
                const writer = await RawClient.open(primary.port);
                const seen: number[] = [];
                for (let written = 0; written < 150; written++) {
                  await writer.run('SET', 'key', 'x'.repeat(written * 90));
                  await untilAtSameOffset(primary, replica);
                  seen.push(await count(primary, 'repl_backlog_histlen'));
                }
                writer.close();
                resolve(seen);
              });
            },
          ).catch(reject);
        });
      for (const size of ['16kb', '600kb'])
        expect(await lengths('faultline', size)).toEqual(await lengths('redis', size));
    });

    simulatedTest.each(KINDS)(
      'on %s, a killed connection that predates BGSAVE stays open until the child exits',
      async (kind) => {
        await withServers([startServerProcess(kind, ['--rdb-key-save-delay', '10000', ...PRIMARY])], async (server) => {
          if (server === undefined) return;
          server.cli('DEBUG', 'POPULATE', '200');
          const before = await named(server.port, 'before');
          server.cli('BGSAVE');
          const after = await named(server.port, 'after');
          expect(server.cli('CLIENT', 'KILL', 'TYPE', 'normal')).toBe('2');
          await until(
            () => Promise.resolve(after.isOpen()),
            (isOpen) => !isOpen,
          );
          await sleep(PAUSE_MS);
          expect(before.isOpen()).toBe(true);
          expect(await count(server, 'rdb_bgsave_in_progress')).toBe(1);
          await until(
            () => Promise.resolve(before.isOpen()),
            (isOpen) => !isOpen,
          );
        });
      },
    );

    simulatedTest.each(KINDS)(
      'on a %s replica, CLIENT PAUSE WRITE delays replication, and PAUSE ALL delays CLIENT UNPAUSE',
      async (kind) => {
        await withServers([startServerProcess('redis', PRIMARY)], async (primary) => {
          if (primary === undefined) return;
          await withServers([startServerProcess(kind, replicaOf(primary))], async (replica) => {
            if (replica === undefined) return;
            await untilLinked(replica);
            replica.cli('CLIENT', 'PAUSE', '1500', 'WRITE');
            primary.cli('SET', 'key', 'value');
            await sleep(PAUSE_MS);
            expect(replica.cli('GET', 'key')).toBe('');
            await until(
              () => Promise.resolve(replica.cli('GET', 'key')),
              (value) => value === 'value',
            );
            await untilAtSameOffset(primary, replica);
            const from = machine().nowMs();
            replica.cli('CLIENT', 'PAUSE', '600', 'ALL');
            expect(replica.cli('CLIENT', 'UNPAUSE')).toBe('OK');
            expect(machine().nowMs() - from).toBeGreaterThan(590);
          });
        });
      },
    );

    simulatedTest.each(KINDS)(
      "on %s, WAIT covers the writes of all clients up to the caller's last command",
      async (kind) => {
        await withServers([startServerProcess(kind, PRIMARY)], async (primary) => {
          if (primary === undefined) return;
          await withServers([startServerProcess('redis', replicaOf(primary))], async (replica) => {
            if (replica === undefined) return;
            await untilLinked(replica);
            const reader = await RawClient.open(primary.port);
            const newcomer = await RawClient.open(primary.port);
            primary.cli('SET', 'key', 'value');
            expect(await reader.run('WAIT', '1', '5000')).toBe(1);
            replica.signal('SIGSTOP');
            primary.cli('SET', 'key', 'another');
            expect(await newcomer.run('WAIT', '1', '200')).toBe(1);
            await reader.run('GET', 'key');
            expect(await reader.run('WAIT', '1', '200')).toBe(0);
            reader.close();
            newcomer.close();
          });
        });
      },
    );

    simulatedTest.each(
      KINDS.flatMap(
        (kind) =>
          [
            [kind, 100, false],
            [kind, 2000, true],
          ] as const,
      ),
    )(
      'a chain recovers after its %s primary restarts with %i expired keys (full sync: %s)',
      async (kind, keys, isFull) => {
        const options = [...PRIMARY, '--repl-backlog-size', '16kb'];
        const directory = machine().files.temporary('chain');
        const port = await freePort();
        const start = (): Promise<ServerProcess> =>
          startServerProcess(kind, [...options, '--save', '900 1'], [], [], port, directory);
        const follow = (of: number): Promise<ServerProcess> =>
          startServerProcess(kind, [...options, '--replicaof', '127.0.0.1', String(of)]);
        const primary = await start();
        try {
          await withServers([follow(port)], async (middle) => {
            if (middle === undefined) return;
            await withServers([follow(middle.port)], async (last) => {
              if (last === undefined) return;
              await Promise.all([middle, last].map(untilLinked));
              primary.cli('DEBUG', 'SET-ACTIVE-EXPIRE', '0');
              primary.cli('SET', 'key', 'value');
              primary.cli(
                'EVAL',
                "for key = 1, ARGV[1] do redis.call('SET', 'key:' .. key, '', 'PX', 1) end",
                '0',
                String(keys),
              );
              await untilAtSameOffset(primary, middle, last);
              await primary.stop('SIGTERM');
              await withServers([start()], async (again) => {
                if (again === undefined) return;
                const answers = (server: ServerProcess): Promise<readonly string[]> =>
                  fields(server, 'sync_full', 'sync_partial_ok');
                await until(
                  () => answers(again),
                  (counts) => counts.includes('1'),
                );
                await until(
                  () => answers(middle),
                  (counts) => counts.join() !== '1,0',
                );
                await Promise.all([middle, last].map(untilLinked));
                await untilAtSameOffset(again, middle, last);
                expect(await answers(again)).toEqual(isFull ? ['1', '0'] : ['0', '1']);
                expect(await answers(middle)).toEqual(isFull ? ['2', '0'] : ['1', '1']);
                expect([again, middle, last].map((server) => server.cli('DBSIZE'))).toEqual(['1', '1', '1']);
              });
            });
          });
        } finally {
          await primary.stop();
          machine().files.remove(directory);
        }
      },
    );
  }));

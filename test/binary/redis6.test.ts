/**
 * Tests the differences between Redis 6.2 and 7.0 (`engine/changes/redis7.ts`). Each test has the same expectations for
 * the real 6.2 and the engine, and runs on the real 7.0 to confirm the difference.
 */
import { once } from 'node:events';
import { join } from 'node:path';
import { describe, expect } from 'vitest';
import { ErrorReply } from '../../engine/protocol/reply.ts';
import { SLOTS, startNode, untilServing, withDirectory, withNodes } from '../support/clusterNodes.ts';
import { simulatedTest } from '../support/machine/simulatedTest.ts';
import { machine, type Wire } from '../support/machine/testMachine.ts';
import { RawClient, RawStream } from '../support/rawClient.ts';
import { type ServerProcess, eventually, freePort, startServerProcess, withServers } from '../support/redisServer.ts';
import { startSentinelProcess } from '../support/sentinelProcess.ts';
import { type VersionedKind, requireVersions } from '../support/versionPrograms.ts';

const REAL: VersionedKind = 'real redis-6.2';
const OURS: VersionedKind = 'our redis-6.2';
const NO_DELAY = ['--repl-diskless-sync-delay', '0'];
const SLOW_STREAM = ['--repl-diskless-sync', 'yes', '--rdb-key-save-delay', '10000'];

const field = ({ cli }: ServerProcess, name: string): string =>
  new RegExp(`^${name}:(.*?)\\r?$`, 'm').exec(cli('INFO', 'everything'))?.[1] ?? '';

const untilField = (server: ServerProcess, name: string, value: string): Promise<string> =>
  eventually(
    () => field(server, name),
    (now) => now === value,
  );

const follow = async (replica: ServerProcess, primary: ServerProcess): Promise<void> => {
  replica.cli('REPLICAOF', '127.0.0.1', String(primary.port));
  await untilField(replica, 'master_link_status', 'up');
};

const startIn = (
  kind: VersionedKind,
  directory: string,
  directives: readonly string[],
  port: number | null = null,
): Promise<ServerProcess> => startServerProcess(kind, directives, [], [], port, directory);

/** Sends each line as a command with space-separated arguments. Returns each reply's error code, or `ok`. */
const run = async ({ port }: ServerProcess, lines: readonly string[]): Promise<readonly string[]> => {
  const client = await RawClient.open(port);
  const codes: string[] = [];
  for (const line of lines) {
    const reply = await client.run(...line.split(' '));
    codes.push(reply instanceof ErrorReply ? reply.code : 'ok');
  }
  client.close();
  return codes;
};

/** Starts a fake primary that offers a full sync with replication ID `id`, but sends only the start of the snapshot. */
const stalledPrimary = async (id: string): Promise<{ readonly port: number; close(): void }> => {
  const sockets: Wire[] = [];
  const listener = await machine().listen((socket) => {
    sockets.push(socket);
    socket.on('error', () => socket.destroy());
    socket.on('data', (chunk: Buffer) => {
      for (const [name] of chunk.toString('latin1').matchAll(/PING|REPLCONF|PSYNC/g))
        socket.write(name === 'PSYNC' ? `+FULLRESYNC ${id} 0\r\n$100000\r\nREDIS0009` : '+OK\r\n');
    });
  });
  return {
    port: listener.port,
    close: () => {
      listener.close();
      for (const socket of sockets) socket.destroy();
    },
  };
};

const shutdownAndRestart = (kind: VersionedKind, is6: boolean): void => {
  simulatedTest('a primary waits for a paused replica at shutdown only from 7.0 on', () =>
    withServers(
      [startServerProcess(kind, NO_DELAY), startServerProcess(is6 ? REAL : kind)],
      async (primary, replica) => {
        await follow(replica, primary);
        replica.signal('SIGSTOP');
        primary.cli('SET', 'k', 'v');
        primary.signal('SIGTERM');
        const log = await eventually(primary.log, (text) => /bye bye|Waiting for replicas/.test(text));
        expect(log.includes('Waiting for replicas')).toBe(!is6);
      },
    ),
  );

  simulatedTest('a primary that restarts from its snapshot forces a full sync only before 7.0', () =>
    withDirectory((directory) =>
      withServers([startIn(kind, directory, NO_DELAY), startServerProcess(is6 ? REAL : kind)], async (old, replica) => {
        await follow(replica, old);
        old.cli('SET', 'k', 'v');
        await untilField(replica, 'slave_repl_offset', field(old, 'master_repl_offset'));
        old.cli('SHUTDOWN', 'SAVE');
        await old.stop();
        await withServers([startIn(kind, directory, NO_DELAY, old.port)], async (primary) => {
          await untilField(primary, 'connected_slaves', '1');
          expect([primary.cli('GET', 'k'), field(primary, 'sync_full')]).toEqual(['v', is6 ? '1' : '0']);
        });
      }),
    ),
  );
};

const replicas = (kind: VersionedKind, is6: boolean): void => {
  simulatedTest('in a stalled full sync, only a 6.2 replica loses its offset and still replies to PING', () =>
    withServers([startServerProcess(kind, NO_DELAY), startServerProcess(kind)], async (primary, replica) => {
      await follow(replica, primary);
      primary.cli('SET', 'k', 'v');
      await eventually(
        () => replica.cli('GET', 'k'),
        (value) => value === 'v',
      );
      const stalled = await stalledPrimary(field(replica, 'master_replid'));
      try {
        replica.cli('CONFIG', 'SET', 'replica-serve-stale-data', 'no');
        replica.cli('REPLICAOF', '127.0.0.1', String(stalled.port));
        await untilField(replica, 'master_sync_in_progress', '1');
        expect(field(replica, 'slave_repl_offset') === '1').toBe(is6);
        expect(await run(replica, ['PING', 'GET k'])).toEqual([is6 ? 'ok' : 'MASTERDOWN', 'MASTERDOWN']);
        await follow(replica, primary);
        expect(field(primary, 'sync_partial_ok')).toBe(is6 ? '0' : '1');
      } finally {
        stalled.close();
      }
    }),
  );

  simulatedTest('a replica that cannot save applies writes before 7.0, and exits from 7.0 on', () =>
    withServers([startServerProcess(kind, NO_DELAY), startServerProcess(kind)], async (primary, replica) => {
      await follow(replica, primary);
      machine().files.remove(join(replica.directory, 'dump.rdb'));
      machine().files.makeDirectory(join(replica.directory, 'dump.rdb'));
      replica.cli('CONFIG', 'SET', 'save', '3600 1');
      replica.cli('BGSAVE');
      await untilField(replica, 'rdb_last_bgsave_status', 'err');
      expect(await run(replica, ['PING'])).toEqual([is6 ? 'ok' : 'MISCONF']);
      primary.cli('SET', 'k', 'v');
      const outcome = await eventually(
        () => (replica.exitStatus() === null ? replica.cli('GET', 'k') : 'exited'),
        (value) => value !== '',
      );
      expect(outcome).toBe(is6 ? 'v' : 'exited');
    }),
  );
};

const buffers = (kind: VersionedKind, is6: boolean): void => {
  simulatedTest('a replica output buffer limit below the backlog size applies only before 7.0', () =>
    withServers([startServerProcess(kind, ['--repl-diskless-sync', 'no'])], async (primary) => {
      const stream = await RawStream.open(primary.port);
      primary.cli('CONFIG', 'SET', 'client-output-buffer-limit', 'replica 32768 0 0');
      await run(primary, [`SET k ${'v'.repeat(200_000)}`]);
      await untilField(primary, 'connected_slaves', is6 ? '0' : '1');
      expect(primary.log().includes('output buffer limits')).toBe(is6);
      stream.close();
    }),
  );

  simulatedTest('a replica serves its old data during a swapdb load only from 7.0 on', () =>
    withServers(
      [
        startServerProcess(is6 ? REAL : kind, [
          ...NO_DELAY,
          '--repl-backlog-size',
          '16384',
          '--rdbcompression',
          'no',
          ...SLOW_STREAM,
        ]),
        startServerProcess(kind, ['--repl-diskless-load', 'swapdb']),
      ],
      async (primary, replica) => {
        await follow(replica, primary);
        // The replica misses more than the backlog holds. It serves clients after every 2 MB that it loads.
        replica.cli('REPLICAOF', '127.0.0.1', String(await freePort()));
        await run(
          primary,
          Array.from({ length: 400 }, (_, key) => `SETRANGE ${key} 60000 ${'v'.repeat(500)}`),
        );
        replica.cli('REPLICAOF', '127.0.0.1', String(primary.port));
        await untilField(replica, is6 ? 'loading' : 'async_loading', '1');
        expect(await run(replica, ['GET 0'])).toEqual([is6 ? 'LOADING' : 'ok']);
      },
    ),
  );
};

const cluster = (kind: VersionedKind, is6: boolean): void => {
  simulatedTest(
    'since 7.0, a node migrating its last slot replies TRYAGAIN to a split MGET, then becomes a replica',
    () =>
      withNodes([kind, kind], async ([source, target]) => {
        if (source === undefined || target === undefined) throw new Error('two nodes were started');
        const slot = source.cli('CLUSTER', 'KEYSLOT', 'a');
        const others = Array.from({ length: SLOTS }, (_, one) => String(one)).filter((one) => one !== slot);
        source.cli('CLUSTER', 'ADDSLOTS', slot);
        target.cli('CLUSTER', 'ADDSLOTS', ...others);
        source.cli('CLUSTER', 'MEET', '127.0.0.1', String(target.port));
        await untilServing([source, target], 2);
        source.cli('SET', '{a}1', 'v');
        source.cli('CLUSTER', 'SETSLOT', slot, 'MIGRATING', target.name);
        expect(await run(source, ['MGET {a}1 {a}2', 'DEL {a}1'])).toEqual([is6 ? 'ASK' : 'TRYAGAIN', 'ok']);
        expect(source.cli('CLUSTER', 'SETSLOT', slot, 'NODE', target.name)).toBe('OK');
        expect(field(source, 'role')).toBe(is6 ? 'master' : 'slave');
      }),
  );

  if (is6)
    simulatedTest('a 6.2 node considers a 7.0 node failed once that node announces a hostname', () =>
      withServers(
        [kind, 'redis' as const].map((one) => startNode(one, ['--cluster-node-timeout', '1000'])),
        async (old, newer) => {
          const seen = (): string =>
            old
              .cli('CLUSTER', 'NODES')
              .split('\n')
              .find((line) => line.includes(`:${newer.port}@`)) ?? '';
          old.cli('CLUSTER', 'MEET', '127.0.0.1', String(newer.port));
          await eventually(seen, (line) => line.includes(' master '));
          newer.cli('CONFIG', 'SET', 'cluster-announce-hostname', 'newer.example');
          expect(await eventually(seen, (line) => line.includes('fail'))).not.toContain('newer.example');
        },
      ),
    );
};

const SINCE_7_0 = [
  'EXPIRE k 100 NX',
  'SET k v NX GET',
  'CONFIG GET port hz',
  'CONFIG SET hz 10 timeout 0',
  'CLIENT NO-EVICT on',
  'COMMAND DOCS get',
  'FUNCTION LIST',
  'LMPOP 1 l LEFT',
];

const commands = (kind: VersionedKind, is6: boolean): void => {
  simulatedTest('6.2 rejects the commands and options added in 7.0, but allows DEBUG by default', () =>
    withServers([startServerProcess(kind)], async (server) => {
      expect(await run(server, SINCE_7_0)).toEqual(SINCE_7_0.map(() => (is6 ? 'ERR' : 'ok')));
      expect(await run(server, ['DEBUG SLEEP 0', 'CONFIG SET dbfilename a.rdb'])).toEqual(
        is6 ? ['ok', 'ok'] : ['ERR', 'ERR'],
      );
      expect(server.cli('SHUTDOWN', 'ABORT')).toContain(is6 ? 'syntax error' : 'No shutdown in progress');
    }),
  );

  simulatedTest('protected mode applies despite a bind directive only from 7.0 on', () =>
    withServers([startServerProcess(kind, ['--protected-mode', 'yes'])], async ({ port }) => {
      // 127.0.0.2 is this machine, but protected mode does not count it as loopback.
      const socket = machine().connect(port, '127.0.0.2');
      socket.write('PING\r\n');
      const [chunk] = (await once(socket, 'data')) as [Buffer];
      socket.destroy();
      expect(chunk.toString('latin1')).toMatch(is6 ? /^\+PONG/ : /^-DENIED/);
    }),
  );

  simulatedTest('sentinels accept master-reboot-down-after-period only from 7.0 on', async () => {
    const sentinel = await startSentinelProcess(kind, [`sentinel monitor m 127.0.0.1 ${await freePort()} 1`]);
    try {
      expect(sentinel.cli('SENTINEL', 'SET', 'm', 'master-reboot-down-after-period', '1000')).toMatch(
        is6 ? /^ERR Unknown option/ : /^OK/,
      );
    } finally {
      await sentinel.stop();
      sentinel.remove();
    }
  });
};

const DATA = [
  'SET text v EX 1000',
  'RPUSH list a 1 b',
  'SADD numbers 1 2',
  'SADD words a b',
  'HSET hash f v n 1',
  'ZADD zset 1.5 a 2 b',
  'XADD stream 1-1 f v',
  'XADD stream 2-1 f w',
  'XGROUP CREATE stream g 0',
  'XREADGROUP GROUP g c COUNT 1 STREAMS stream >',
];

const EXPIRING = [
  'SET k v EX 1000',
  'SET k v px 1000000 XX GET',
  'SET k v EXAT 4000000000',
  'SETEX k 1000 v',
  'PSETEX k 1000000 v',
  'GETEX k EX 1000',
  'GETEX k EXAT 4000000000',
  'EXPIRE k 1000',
  'PEXPIRE k 1000000',
  'EXPIREAT k 4000000000',
  'XGROUP CREATE s g 0 MKSTREAM',
];

const contents = ({ cli }: ServerProcess): readonly string[] => [
  cli('DEBUG', 'DIGEST'),
  cli('XPENDING', 'stream', 'g'),
];

const files = (): void => {
  simulatedTest('the simulated server lists the same commands as Redis 6.2, apart from four known differences', () =>
    withServers([startServerProcess(REAL), startServerProcess(OURS)], async (...servers) => {
      const namesOf = async ({ port }: ServerProcess): Promise<readonly string[]> =>
        ((await (await RawClient.open(port)).run('COMMAND')) as readonly (readonly string[])[]).map(
          ([name = '']) => name,
        );
      const [theirs = [], ours = []] = await Promise.all(servers.map(namesOf));
      // Redis 6.2 handles QUIT outside its command table.
      expect(ours.filter((name) => !theirs.includes(name))).toEqual(['quit']);
      expect(theirs.filter((name) => !ours.includes(name)).sort()).toEqual(['host:', 'post', 'stralgo']);
    }),
  );

  simulatedTest('in 6.2, TTLs are relative in the replication stream and absolute in the AOF', () =>
    withServers(
      // With `everysec`, a server postpones writing the file while a slow fsync is running.
      [REAL, OURS].map((kind) => startServerProcess(kind, ['--appendonly', 'yes', '--appendfsync', 'always'])),
      async (...servers) => {
        const written = async (server: ServerProcess): Promise<readonly string[]> => {
          const stream = await RawStream.open(server.port);
          await run(server, [...EXPIRING, 'SET last 1']);
          const replicated = (await stream.takeUntil('SET', 'last', '1')).map((argv) => argv.join(' '));
          stream.close();
          const file = machine().files.read(join(server.directory, 'appendonly.aof'));
          const isSoon = (time: string): boolean => Math.abs(Number(time) - machine().nowMs() - 1_000_000) < 60_000;
          return [
            ...replicated.filter((line) => !/^ping$/i.test(line)),
            file.replace(/\d{13}/g, (time) => (isSoon(time) ? 'in 1000 s' : time)),
          ];
        };
        const [theirs, ours] = await Promise.all(servers.map(written));
        expect(ours).toEqual(theirs);
        expect(theirs).toContain('EXPIRE k 1000');
      },
    ),
  );

  simulatedTest.each([
    [OURS, REAL, 'yes'],
    [OURS, REAL, 'no'],
    [REAL, OURS, 'yes'],
  ] as const)('the AOF of %s, rewritten under writes, is loaded by %s (preamble: %s)', (writer, reader, preamble) =>
    withDirectory(async (directory) => {
      let expected: readonly string[] = [];
      await withServers([startIn(writer, directory, ['--aof-use-rdb-preamble', preamble])], async (server) => {
        await run(server, DATA);
        // The first rewrite creates the file, and the second replaces it.
        for (const start of ['CONFIG SET appendonly yes', 'BGREWRITEAOF']) {
          await run(server, ['INCR n', start, 'INCR n', 'RPUSH list c']);
          await untilField(server, 'aof_rewrite_in_progress', '0');
          await run(server, ['INCR n', 'DEBUG LOADAOF']);
        }
        expect([server.cli('GET', 'n'), field(server, 'aof_last_bgrewrite_status')]).toEqual(['6', 'ok']);
        expected = contents(server);
      });
      expect(machine().files.list(directory)).toEqual(['appendonly.aof', 'server.log']);
      await withServers([startIn(reader, directory, ['--appendonly', 'yes'])], async (server) =>
        expect(contents(server)).toEqual(expected),
      );
    }),
  );

  simulatedTest.each([REAL, OURS])('%s starts empty after an upgrade to 7.0 and a rollback', (kind) =>
    withDirectory(async (directory) => {
      const counts: string[] = [];
      for (const one of [kind, 'redis', kind] as const)
        await withServers([startIn(one, directory, ['--appendonly', 'yes'])], async ({ cli }) => {
          counts.push(cli('INCR', 'starts'));
        });
      expect(counts).toEqual(['1', '2', '1']);
    }),
  );

  simulatedTest('a real 6.2 replica gets every data type and consumer group reads from an engine primary', () =>
    withServers([startServerProcess(OURS), startServerProcess(REAL)], async (primary, replica) => {
      await run(primary, DATA);
      await follow(replica, primary);
      await run(primary, ['XREADGROUP GROUP g c NOACK STREAMS stream >']);
      await eventually(
        () => replica.cli('XINFO', 'GROUPS', 'stream'),
        (text) => text.includes('2-1'),
      );
      expect(contents(replica)).toEqual(contents(primary));
    }),
  );
};

requireVersions(() => {
  describe.each([REAL, OURS, 'real redis-7.0'] as const)('version-dependent behaviour of %s', (kind) => {
    for (const tests of [shutdownAndRestart, replicas, buffers, cluster, commands]) tests(kind, kind.endsWith('6.2'));
  });
  describe('compatibility of the engine with Redis 6.2', files);
});

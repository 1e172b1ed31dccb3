/**
 * Checks that the texts which tools match in a server's process title, log and INFO equal those of redis-server 7.0.
 */
import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { SERVER } from '../support/programs.ts';
import {
  type ServerKind,
  type ServerProcess,
  eventually,
  freePort,
  startServerProcess,
  withServers,
} from '../support/redisServer.ts';
import { requireRedis } from '../support/requireRedis.ts';
import { startSentinelProcess } from '../support/sentinelProcess.ts';

const KINDS: readonly ServerKind[] = ['redis', 'faultline'];
const directories: string[] = [];

/** Starts a server on the given files, expects it to exit with status 1, and returns its log. */
const refusal = async (
  kind: ServerKind,
  files: Readonly<Record<string, Buffer | string>>,
  ...options: readonly string[]
): Promise<string> => {
  const directory = mkdtempSync(join(tmpdir(), 'faultline-words-'));
  directories.push(directory);
  mkdirSync(join(directory, 'appendonlydir'));
  for (const [name, content] of Object.entries(files)) writeFileSync(join(directory, name), content);
  const words = ['--port', String(await freePort()), '--bind', '127.0.0.1', '--dir', directory, ...options];
  const { status, stdout } = spawnSync(kind === 'redis' ? 'redis-server' : SERVER, words, {
    cwd: directory,
    encoding: 'latin1',
    timeout: 30_000,
  });
  expect(status).toBe(1);
  return stdout;
};

const commandsFile = (text: string): Readonly<Record<string, string>> => ({
  'appendonlydir/appendonly.aof.manifest': 'file appendonly.aof.1.incr.aof seq 1 type i\n',
  'appendonlydir/appendonly.aof.1.incr.aof': text,
});

const snapshot = async (): Promise<Buffer> => {
  let file: Buffer = Buffer.alloc(0);
  await withServers([startServerProcess('redis')], async (server) => {
    server?.cli('SET', 'key', 'value');
    server?.cli('SAVE');
    file = readFileSync(join(server?.directory ?? '', 'dump.rdb'));
  });
  return file;
};

/** Returns the process title as `ps` shows it, with the port replaced by `PORT`. */
const titleOf = ({ pid, port }: ServerProcess): string =>
  readFileSync(`/proc/${pid}/cmdline`, 'latin1').split('\0')[0]?.replaceAll(String(port), 'PORT') ?? '';

describe('process titles, logs and INFO compared with redis-server 7.0', () =>
  requireRedis(() => {
    afterAll(() => {
      for (const directory of directories) rmSync(directory, { recursive: true });
    });

    it.skipIf(process.platform !== 'linux').each(KINDS)(
      'the process title of %s follows proc-title-template, also after CONFIG SET',
      async (kind) => {
        const template = '{title} at {listen-addr} {server-mode} {port} {tls-port} [{unixsocket}] {config-file}';
        await withServers([startServerProcess(kind, ['--proc-title-template', template])], async (server) => {
          if (server === undefined) return;
          expect(titleOf(server)).toBe('redis-server at 127.0.0.1:PORT  PORT 0 [] -');
          server.cli('CONFIG', 'SET', 'proc-title-template', ' {title} on {port} ');
          expect(titleOf(server)).toBe('redis-server on PORT');
        });
      },
    );

    it('corrupt RDB files and AOFs cause the same log messages as in Redis', async () => {
      const good = await snapshot();
      const bad = Buffer.from(good);
      bad[bad.length - 1] = (bad[bad.length - 1] as number) ^ 1;
      const cases: readonly (readonly [
        words: readonly string[],
        files: Readonly<Record<string, Buffer | string>>,
        ...options: readonly string[],
      ])[] = [
        [
          ['Wrong RDB checksum expected: (', 'Internal error in RDB reading offset ', ' -> RDB CRC error'],
          { 'dump.rdb': bad },
        ],
        [
          ['Short read or OOM loading DB. Unrecoverable error, aborting now.', ' -> Unexpected EOF reading RDB file'],
          { 'dump.rdb': good.subarray(0, -12) },
        ],
        [
          ['Wrong signature trying to load DB from file', 'Fatal error loading the DB: Invalid argument. Exiting.'],
          { 'dump.rdb': 'no snapshot' },
        ],
        [
          ["Can't handle RDB format version 99", 'Fatal error loading the DB: Invalid argument. Exiting.'],
          { 'dump.rdb': 'REDIS0099' },
        ],
        [
          ['Bad file format reading the append only file appendonly.aof.1.incr.aof: make a backup of your AOF file'],
          commandsFile('no command\r\n'),
          '--appendonly',
          'yes',
        ],
        [
          ["Unknown command 'NOPE' reading the append only file appendonly.aof.1.incr.aof"],
          commandsFile('*1\r\n$4\r\nNOPE\r\n'),
          '--appendonly',
          'yes',
        ],
      ];
      for (const [words, files, ...options] of cases) {
        for (const kind of KINDS) {
          const said = await refusal(kind, files, ...options);
          for (const word of words) expect(said, kind).toContain(word);
        }
      }
    });

    it.each(KINDS)('%s logs a crash report on SIGABRT', async (kind) => {
      // The memory test in the real server's crash report sometimes hangs.
      const server = await startServerProcess(kind, ['--crash-memcheck-enabled', 'no']);
      try {
        process.kill(server.pid, 'SIGABRT');
        const log = await eventually(
          () => server.log(),
          (said) => said.includes('=== REDIS BUG REPORT END.'),
        );
        for (const words of [
          '=== REDIS BUG REPORT START: Cut & paste starting from here ===',
          'crashed by signal: 6, si_code: 0',
          '------ STACK TRACE ------',
        ]) {
          expect(log).toContain(words);
        }
        await eventually(
          () => server.exitStatus(),
          (how) => how !== null,
        );
        expect(server.exitStatus()).toBe('SIGABRT');
      } finally {
        await server.stop();
      }
    });

    it('a sentinel has the same INFO fields and CLIENT replies as a real sentinel', async () => {
      const sides = await Promise.all(KINDS.map((kind) => startSentinelProcess(kind, [])));
      try {
        const [theirs = [], ours] = sides.map(({ cli }) => [
          cli('INFO')
            .split('\n')
            .map((line) => line.replace(/:.*/s, '')),
          ...[
            ['TRACKINGINFO'],
            ['GETREDIR'],
            ['CACHING', 'YES'],
            ['TRACKING', 'ON'],
            ['UNBLOCK', '9999'],
            ['UNBLOCK', 'x'],
            ['PAUSE', '300'],
            ['PAUSE', 'x'],
            ['UNPAUSE'],
          ].map((words) => cli('CLIENT', ...words)),
        ]);
        expect(theirs[0]).toContain('used_cpu_user');
        expect(ours).toEqual(theirs);
        for (const { cli } of sides) {
          cli('CLIENT', 'PAUSE', '400');
          const from = performance.now();
          expect(cli('PING')).toBe('PONG');
          expect(performance.now() - from).toBeGreaterThan(350);
        }
      } finally {
        for (const side of sides) {
          await side.stop();
          side.remove();
        }
      }
    });
  }));

/**
 * Tests `kill -9` during BGSAVE: when a client's connection closes, and which file remains. Compares a real server with
 * the simulated engine, whose process is not in a container.
 */
import { once } from 'node:events';
import { connect } from 'node:net';
import { readdirSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { bytes } from '../../engine/core/bytes.ts';
import { ms } from '../../engine/core/units.ts';
import { encodeCommand, parseConfigText, startServer } from '../../engine/index.ts';
import { startServerProcess, withServers } from '../support/redisServer.ts';
import { requireRedis } from '../support/requireRedis.ts';
import { makeWorld, SECOND } from '../support/sim/echo.ts';
import { until } from '../support/serverState.ts';

const PORT = 7000;
const KILLED_AFTER_MS = 300;

interface Left {
  /** The time from the kill until a connection that was opened before the save closes. */
  readonly heardMs: number;
  readonly files: readonly string[];
}

interface Save {
  readonly keys: number;
  /** The value of `rdb-key-save-delay`, in microseconds per key. */
  readonly keyDelay: number;
}

/** Returns the RDB file names, with the child's process ID in temporary names replaced by `PID`. */
const withoutPid = (files: readonly string[]): readonly string[] =>
  files.filter((name) => name.endsWith('.rdb')).map((name) => name.replace(/\d+/, 'PID'));

const real = async ({ keys, keyDelay }: Save): Promise<Left> => {
  let left: Left | null = null;
  await withServers(
    [startServerProcess('redis', ['--rdb-key-save-delay', String(keyDelay), '--enable-debug-command', 'local'])],
    async (server) => {
      if (server === undefined) return;
      server.cli('DEBUG', 'POPULATE', String(keys));
      const savingAt = performance.now();
      const socket = connect(server.port, '127.0.0.1', () => socket.write('BGSAVE\r\n'));
      const closed = once(socket, 'close').then(() => performance.now());
      await once(socket, 'data');
      await new Promise((resolve) => setTimeout(resolve, KILLED_AFTER_MS));
      // Use the planned time of the kill, so that a late kill cannot shorten the measured delay.
      const killedAt = savingAt + KILLED_AFTER_MS;
      process.kill(server.pid, 'SIGKILL');
      left = { heardMs: (await closed) - killedAt, files: withoutPid(readdirSync(server.directory)) };
      // Wait until the server has exited and no longer uses the directory.
      await until(
        () => Promise.resolve(server.exitStatus()),
        (how) => how !== null,
      );
    },
  );
  if (left === null) throw new Error('no server was started');
  return left;
};

const virtual = ({ keys, keyDelay }: Save): Left => {
  const world = makeWorld(7);
  const config = `port ${PORT}\nsave ""\nprotected-mode no\nenable-debug-command yes\nrdb-key-save-delay ${keyDelay}\n`;
  const server = world.process('server', (host) => {
    startServer(host, parseConfigText(bytes(config), 'test'));
  });
  server.start();
  let closedAt = 0;
  world
    .process('client', (host) => {
      const handlers = {
        onData: () => undefined,
        onWritable: () => undefined,
        onClose: () => {
          closedAt = world.kernel.now;
        },
      };
      host.setTimer(ms(10), () =>
        host.connect(server.machine.address, PORT, { keepAliveMs: ms(0), bind: null }, handlers, (connection) => {
          if (typeof connection === 'string') throw new Error(connection);
          connection.write(encodeCommand(['DEBUG', 'POPULATE', String(keys)].map((word) => bytes(word))));
          connection.write(encodeCommand([bytes('BGSAVE')]));
        }),
      );
    })
    .start();
  world.run(KILLED_AFTER_MS / 1000);
  const killedAt = world.kernel.now;
  server.kill();
  world.run(10);
  return { heardMs: (closedAt - killedAt) / (SECOND / 1000), files: withoutPid(server.directory.list(bytes(''))) };
};

describe('a server that is killed while a child saves', () =>
  requireRedis(() => {
    it.each([
      [
        'leaves a complete snapshot if its child process finishes alone',
        { keys: 100, keyDelay: 10_000 },
        ['dump.rdb'],
        400,
      ],
      [
        'leaves a partial file if its child process has to report to the dead parent',
        { keys: 100_000, keyDelay: 100 },
        ['temp-PID.rdb'],
        500,
      ],
    ] as const)('a server killed during BGSAVE %s', async (_, save, files, leastMs) => {
      const simulated = virtual(save);
      expect(simulated.heardMs).toBeLessThan(4 * leastMs);
      for (const left of [await real(save), simulated]) {
        expect(left.files).toEqual(files);
        expect(left.heardMs).toBeGreaterThan(leastMs);
      }
    });
  }));

/**
 * Measures the memory that redis-server uses during BGSAVE, to validate the copy-on-write estimate that decides when
 * simulated containers run out of memory.
 */
import { execFileSync, spawn } from 'node:child_process';
import { mkdtempDisposableSync, readFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { copiedBytes } from '../../engine/server/memory/memoryUse.ts';
import { eventually, freePort } from '../support/redisServer.ts';
import { requireRedis } from '../support/requireRedis.ts';

const KEYS = 20_000;
/** The factor by which an estimate may be wrong. */
const TOLERANCE = 2;

describe('memory use during a background save', () =>
  requireRedis(() => {
    test("real Redis's copy-on-write memory during BGSAVE is within a factor of two of the simulator's estimate", async () => {
      using directory = mkdtempDisposableSync(join(tmpdir(), 'faultline-copied-'));
      const port = await freePort();
      const server = spawn(
        'redis-server',
        [
          '--port',
          String(port),
          '--bind',
          '127.0.0.1',
          '--dir',
          directory.path,
          '--save',
          '',
          '--rdb-key-save-delay',
          '10',
          '--enable-debug-command',
          'yes',
        ],
        { stdio: 'ignore' },
      );
      const cli = (words: readonly string[], input?: string): string =>
        execFileSync('redis-cli', ['-p', String(port), ...words], {
          encoding: 'latin1',
          stdio: 'pipe',
          input,
        }).trimEnd();
      const figure = (section: string, name: string): number =>
        Number(new RegExp(`^${name}:(\\d+)`, 'm').exec(cli(['INFO', section]))?.[1]);
      try {
        await eventually(
          () => cli(['PING']),
          (answer) => answer === 'PONG',
        );
        cli(['DEBUG', 'POPULATE', String(KEYS), 'k', '500']);
        const used = figure('memory', 'used_memory');
        const resident =
          Number(/^RssAnon:\s+(\d+) kB/m.exec(readFileSync(`/proc/${server.pid}/status`, 'utf8'))?.[1]) * 1024;
        expect(resident / used).toBeGreaterThan(0.9);
        expect(resident / used).toBeLessThan(1.2);
        for (const writes of [500, 3000, 20_000]) {
          cli(['BGSAVE']);
          // Multiplying by a prime visits all keys in a scattered order.
          cli(
            ['--pipe'],
            Array.from({ length: writes }, (_, index) => `SET k:${(index * 7919) % KEYS} ${'y'.repeat(500)}\r\n`).join(
              '',
            ),
          );
          await eventually(
            () => figure('persistence', 'rdb_bgsave_in_progress'),
            (count) => count === 0,
          );
          const measured = figure('persistence', 'rdb_last_cow_size');
          const share = copiedBytes(used, writes) / measured;
          expect(share, `${writes} writes: ${measured} copied`).toBeGreaterThan(1 / TOLERANCE);
          expect(share, `${writes} writes: ${measured} copied`).toBeLessThan(TOLERANCE);
        }
      } finally {
        server.kill('SIGKILL');
      }
    });
  }));

/** Tests reading the data size and write rate from the INFO output of a real server. */
import { describe, expect, test } from 'vitest';
import { readInfoSize } from '../../sim/inputs/importers/deployment/infoSize.ts';
import { startServerProcess, withServers } from '../support/redisServer.ts';
import { requireRedis } from '../support/requireRedis.ts';
import { requireVersions } from '../support/versionPrograms.ts';

describe('INFO of redis-server', () =>
  requireRedis(() => {
    test("readInfoSize reads the key count and data size from a real server's INFO", () =>
      withServers([startServerProcess('redis', ['--enable-debug-command', 'yes'])], (server) => {
        server.cli('DEBUG', 'POPULATE', '50000', 'key', '1000');
        const each = Number(server.cli('MEMORY', 'USAGE', 'key:12345'));
        const { size } = readInfoSize([{ file: 'info.txt', text: server.cli('INFO', 'everything') }], true);
        expect(size.keys).toBe(50_000);
        expect(size.data / (50_000 * each)).toBeCloseTo(1, 1);
        return Promise.resolve();
      }));
  }));

requireVersions(() => {
  test('the write rate estimated from INFO is in bytes per second for a server with an AOF and no replicas', () =>
    withServers([startServerProcess('real redis-7.4', ['--appendonly', 'yes'])], (server) => {
      const before = server.cli('INFO');
      server.cli('-r', '200', 'SET', 'key', 'x'.repeat(10_000));
      const texts = [before, server.cli('INFO')];
      const [from = 0, to = 0] = texts.map((text) => Number(/server_time_usec:(\d+)/.exec(text)?.[1]) / 1e6);
      const { size } = readInfoSize([{ file: 'info.txt', text: texts.join('\n') }], true);
      expect(((size.writeRate ?? 0) * (to - from)) / 2e6).toBeCloseTo(1, 1);
      return Promise.resolve();
    }));
});

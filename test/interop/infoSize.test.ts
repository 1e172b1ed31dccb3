/** The size that is read from the INFO of a real server. */
import { describe, expect, test } from 'vitest';
import { readInfoSize } from '../../sim/importers/deployment/infoSize.ts';
import { startServerProcess, withServers } from '../support/redisServer.ts';
import { requireRedis } from '../support/requireRedis.ts';

describe('INFO of redis-server', () =>
  requireRedis(() => {
    test('gives its keys and their memory', () =>
      withServers([startServerProcess('redis', ['--enable-debug-command', 'yes'])], (server) => {
        server.cli('DEBUG', 'POPULATE', '50000', 'key', '1000');
        const each = Number(server.cli('MEMORY', 'USAGE', 'key:12345'));
        const { size } = readInfoSize([{ file: 'info.txt', text: server.cli('INFO', 'everything') }], true);
        expect(size.keys).toBe(50_000);
        expect(size.data / (50_000 * each)).toBeCloseTo(1, 1);
        return Promise.resolve();
      }));
  }));

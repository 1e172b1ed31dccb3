/**
 * What an error costs that nobody foresaw: one request, or the process where data may be half changed. The error is
 * planted under the running server: COMMAND DOCS reads JSON, and JSON cannot be read there.
 */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { ErrorReply, type Reply } from '../../engine/protocol/reply.ts';
import { RawClient } from '../support/rawClient.ts';
import { type ServerProcess, eventually, startServerProcess } from '../support/redisServer.ts';
import { wireText } from '../support/wireText.ts';

const PLANTED = "JSON.parse = () => { throw new RangeError('planted'); };";
const FAILING = ['COMMAND', 'DOCS', 'get'];
const textOf = (reply: Reply): string => (reply instanceof ErrorReply ? reply.text : String(reply));

describe('an unforeseen error', () => {
  let directory: string;
  let preload: readonly string[];

  beforeAll(() => {
    directory = mkdtempSync(join(tmpdir(), 'faultline-planted-'));
    writeFileSync(join(directory, 'planted.cjs'), PLANTED);
    preload = ['--require', join(directory, 'planted.cjs')];
  });

  afterAll(() => rmSync(directory, { recursive: true, force: true }));

  const withServer = async (
    directives: readonly string[],
    use: (server: ServerProcess) => Promise<void>,
  ): Promise<void> => {
    const server = await startServerProcess('faultline', directives, preload);
    try {
      await use(server);
    } finally {
      await server.stop();
    }
  };

  test('costs the request that met it, and what is behind it in the pipeline runs', () =>
    withServer([], async (server) => {
      const answers = await wireText(
        server.port,
        ['SET', 'a', '1'],
        FAILING,
        ['INCR', 'a'],
        ['MULTI'],
        ['INCR', 'a'],
        ['EXEC'],
      );
      expect(answers).toBe(
        '+OK\r\n-ERR internal error: the log of the server says more\r\n:2\r\n+OK\r\n+QUEUED\r\n*1\r\n:3\r\n',
      );
      expect(server.log()).toMatch(/An unforeseen error has cost one request: RangeError: planted\n +at /);
      expect(server.how()).toBeNull();
    }));

  test('costs a transaction that has changed nothing its connection, since it was told half of the answer', () =>
    withServer([], async (server) => {
      await expect(wireText(server.port, ['MULTI'], ['GET', 'a'], FAILING, ['EXEC'])).rejects.toThrow('closed');
      expect(await wireText(server.port, ['SET', 'a', '1'])).toBe('+OK\r\n');
    }));

  test('ends the process where data were changed already, with a report; what was acknowledged is on the disk', async () => {
    const data = mkdtempSync(join(tmpdir(), 'faultline-always-'));
    const start = (): Promise<ServerProcess> =>
      startServerProcess('faultline', ['--appendonly', 'yes', '--appendfsync', 'always'], preload, [], null, data);
    try {
      const server = await start();
      const writer = await RawClient.open(server.port);
      let acknowledged = 0;
      const writeOn = (): void => {
        void writer.run('INCR', 'n').then((reply) => {
          acknowledged = Number(textOf(reply));
          writeOn();
        });
      };
      for (let each = 0; each < 20; each++) writeOn();
      await eventually(
        () => acknowledged,
        (count) => count > 500,
      );
      await expect(wireText(server.port, ['MULTI'], ['SET', 'half', '1'], FAILING, ['EXEC'])).rejects.toThrow();
      await eventually(
        () => server.how(),
        (how) => how !== null,
      );
      expect(server.how()).toBe(1);
      expect(server.log()).toMatch(/=== REDIS BUG REPORT START[^]*Crashed: RangeError: planted\n +at /);
      const again = await start();
      const reader = await RawClient.open(again.port);
      expect(Number(textOf(await reader.run('GET', 'n')))).toBeGreaterThanOrEqual(acknowledged);
      expect(await reader.run('GET', 'half')).toBeNull();
      reader.close();
      writer.close();
      await again.stop();
    } finally {
      rmSync(data, { recursive: true, force: true });
    }
  });
});

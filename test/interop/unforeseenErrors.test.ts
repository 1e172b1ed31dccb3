/**
 * Tests unexpected exceptions in the server. An exception fails one request, or ends the process if data may be partly
 * changed. The test injects one by making `JSON.parse` throw, which breaks COMMAND DOCS.
 */
import { mkdtempDisposableSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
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

describe('unexpected exceptions in the server', () => {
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

  test('an unexpected exception fails only its own request, and the rest of the pipeline runs', () =>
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
      expect(server.exitStatus()).toBeNull();
    }));

  test('an exception in a read-only transaction closes the connection, as the reply is incomplete', () =>
    withServer([], async (server) => {
      await expect(wireText(server.port, ['MULTI'], ['GET', 'a'], FAILING, ['EXEC'])).rejects.toThrow('closed');
      expect(await wireText(server.port, ['SET', 'a', '1'])).toBe('+OK\r\n');
    }));

  test('an exception after a partial write crashes the server, and acknowledged writes survive', async () => {
    using data = mkdtempDisposableSync(join(tmpdir(), 'faultline-always-'));
    const start = (): Promise<ServerProcess> =>
      startServerProcess('faultline', ['--appendonly', 'yes', '--appendfsync', 'always'], preload, [], null, data.path);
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
      () => server.exitStatus(),
      (how) => how !== null,
    );
    expect(server.exitStatus()).toBe(1);
    expect(server.log()).toMatch(/=== REDIS BUG REPORT START[^]*Crashed: RangeError: planted\n +at /);
    const again = await start();
    const reader = await RawClient.open(again.port);
    expect(Number(textOf(await reader.run('GET', 'n')))).toBeGreaterThanOrEqual(acknowledged);
    expect(await reader.run('GET', 'half')).toBeNull();
    reader.close();
    writer.close();
    await again.stop();
  });
});

/** Tests the real memory use of the engine's cluster bus. */
import { execFileSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { type ClusterProcess, withNodes } from '../support/clusterNodes.ts';
import { openWire } from '../support/rawClient.ts';
import { requireRedis } from '../support/requireRedis.ts';

const BUS_OFFSET = 10_000;
const CLAIMED_BYTES = 10 * 1024 * 1024;
const CLAIMS = 60;

const residentKib = (pid: number): number =>
  Number(execFileSync('ps', ['-o', 'rss=', '-p', String(pid)], { encoding: 'utf8' }));

requireRedis(() =>
  test('a bus message header that claims a large length does not allocate that memory', () =>
    withNodes(['faultline'], async (nodes) => {
      const [node] = nodes as [ClusterProcess];
      const head = Buffer.alloc(2256);
      head.writeUInt32BE(CLAIMED_BYTES, head.write('RCmb'));
      const before = residentKib(node.pid);
      const sockets = await Promise.all(Array.from({ length: CLAIMS }, () => openWire(node.port + BUS_OFFSET)));
      try {
        await Promise.all(sockets.map((socket) => new Promise((resolve) => socket.write(head, resolve))));
        expect(node.cli('PING')).toBe('PONG');
        expect(residentKib(node.pid) - before).toBeLessThan((CLAIMS * CLAIMED_BYTES) / 1024 / 10);
        expect(sockets.every((socket) => !socket.destroyed)).toBe(true);
      } finally {
        for (const socket of sockets) socket.destroy();
      }
    })),
);

/**
 * Tests the offset that a primary records for a replica that has just received its snapshot. It is 0 until the first
 * ACK, whatever the snapshot held. Redis and the engine must agree on WAIT, INFO and ROLE before that ACK, after it,
 * and after ACKs with a lower offset or one beyond the end of the stream.
 */
import { expect } from 'vitest';
import { simulatedTest } from '../support/machine/simulatedTest.ts';
import { sleep } from '../support/machine/testMachine.ts';
import { RawClient } from '../support/rawClient.ts';
import {
  type ServerKind,
  type ServerProcess,
  eventually,
  withServers,
  startServerProcess,
} from '../support/redisServer.ts';
import { requireRedis } from '../support/requireRedis.ts';
import { StreamTap } from '../support/streamTap.ts';

const DIRECTIVES: readonly string[] = ['--repl-diskless-sync', 'no', '--repl-ping-replica-period', '1000'];

type Said = Readonly<Record<string, string>>;

/**
 * Returns what WAIT, INFO and ROLE report about the replica. WAIT is sent by the client that wrote last. The `lag`
 * field is removed because it depends on the speed of the test.
 */
const said = async (server: ServerProcess, writer: RawClient, waitMs: number): Promise<Said> => {
  const wait = String(await writer.run('WAIT', '1', String(waitMs)));
  const info = server.cli('INFO', 'replication');
  const line = /^slave0:(.*)$/m.exec(info)?.[1] ?? 'none';
  return {
    wait,
    slave0: line.trim().replace(/,lag=\d+/, ''),
    offset: /^master_repl_offset:(\d+)/m.exec(info)?.[1] ?? 'none',
    role: server.cli('ROLE'),
  };
};

const observe = async (server: ServerProcess): Promise<readonly Said[]> => {
  // A server pings its replicas in its first second, whatever the period.
  await sleep(1100);
  const writer = await RawClient.open(server.port);
  await writer.run('SET', 'before', 'x');
  const tap = await StreamTap.open(server.port);
  const seen: Said[] = [];
  const look = async (): Promise<Said> => {
    const one = await said(server, writer, 100);
    seen.push(one);
    return one;
  };
  const acknowledged = async (offset: number): Promise<void> => {
    tap.acknowledge(offset);
    await eventually(
      () => server.cli('INFO', 'replication'),
      (text) => text.includes(`,offset=${offset},`),
      5000,
    );
    await look();
  };
  try {
    await look();
    await writer.run('SET', 'after', 'y');
    await look();
    await acknowledged(1);
    // Each WAIT adds a request for an ACK to the replication stream, which advances the offset.
    const end = Number((await look())['offset']);
    await acknowledged(end);
    // The primary ignores an offset below the previous ACK, but accepts an offset beyond the end of the stream.
    tap.acknowledge(end - 1);
    await look();
    await acknowledged(end + 1000);
    return seen;
  } finally {
    tap.close();
    writer.close();
  }
};

requireRedis(() => {
  simulatedTest('Redis and the engine report the same acknowledged offset in WAIT, INFO and ROLE', async () => {
    const kinds: readonly ServerKind[] = ['redis', 'faultline'];
    await withServers(
      kinds.map((kind) => startServerProcess(kind, DIRECTIVES)),
      async (...servers) => {
        const [real, ours] = await Promise.all(servers.map(observe));
        expect(ours).toEqual(real);
        // A write made before the replication stream existed has offset 0, so WAIT counts it without any ACK.
        expect(real?.map(({ wait }) => wait)).toEqual(['1', '0', '0', '0', '1', '1', '1']);
        expect(real?.[1]?.['slave0']).toContain('state=online,offset=0');
      },
    );
  });
});

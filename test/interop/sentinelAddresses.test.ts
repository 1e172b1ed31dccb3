/** The addresses that SENTINEL MONITOR accepts, where that depends on the resolver of the real machine. */
import { expect, test } from 'vitest';
import { requireRedis } from '../support/requireRedis.ts';
import { startSentinelProcess } from '../support/sentinelProcess.ts';
import { BOTH_KINDS } from '../support/sentinelSides.ts';

const LINES = ['MONITOR short 127.1 1 1', 'MONITOR sixth ::1 1 1', 'GET-MASTER-ADDR-BY-NAME sixth', 'REMOVE sixth'];

requireRedis(() =>
  test('SENTINEL MONITOR handles a short IPv4 address and an IPv6 address like redis-sentinel', async () => {
    const [real, ours] = await Promise.all(
      BOTH_KINDS.map(async (kind) => {
        const sentinel = await startSentinelProcess(kind, []);
        try {
          return LINES.map((line) => sentinel.cli('SENTINEL', ...line.split(' ')));
        } finally {
          await sentinel.stop();
          sentinel.remove();
        }
      }),
    );
    expect(real).toContain('::1\n1');
    expect(ours).toEqual(real);
  }),
);

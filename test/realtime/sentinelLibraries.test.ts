/** Checks that node-redis and ioredis write to the promoted server after a Sentinel failover of engine nodes. */
import { createSentinel } from 'redis';
import { expect, it } from 'vitest';
import { Redis } from 'ioredis';
import { requireRedis } from '../support/requireRedis.ts';
import { NAME, SentinelDeployment } from '../support/sentinelDeployment.ts';

const TEST_MS = 120_000;
const KEYS = 20;
const AGAIN_MS = 50;

const pause = (durationMs: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, durationMs));

requireRedis(() =>
  it('node-redis and ioredis follow a failover', async () => {
    const kinds = ['faultline', 'faultline', 'faultline'] as const;
    await SentinelDeployment.with({ servers: kinds, sentinels: kinds, quorum: 2 }, async (deployment) => {
      const sentinels = deployment.sentinels.map(({ port }) => ({ host: '127.0.0.1', port }));
      const other = new Redis({ sentinels, name: NAME }).on('error', () => {});
      const client = createSentinel({ name: NAME, sentinelRootNodes: sentinels });
      client.on('error', () => {});
      await client.connect();
      try {
        for (let key = 0; key < KEYS; key++) expect(await client.set(`before:${key}`, 'value')).toBe('OK');
        expect(await other.set('before', 'value')).toBe('OK');
        const [first] = deployment.servers;
        const old = first?.port ?? 0;
        await first?.stop('SIGKILL');
        const promoted = await deployment.untilSwitched(old);
        const until = Date.now() + TEST_MS / 3;
        while ((await client.set('found', 'yes').catch(() => null)) !== 'OK') {
          if (Date.now() > until) throw new Error('no write reached the promoted node');
          await pause(AGAIN_MS);
        }
        for (let key = 0; key < KEYS; key++) expect(await client.set(`after:${key}`, 'value')).toBe('OK');
        expect(await other.set('after:ioredis', 'value')).toBe('OK');
        // Query the promoted node directly, to confirm that the writes reached it.
        expect(deployment.server(promoted).cli('KEYS', 'after:*').split('\n')).toHaveLength(KEYS + 1);
      } finally {
        client.destroy();
        other.disconnect();
      }
    });
  }),
);

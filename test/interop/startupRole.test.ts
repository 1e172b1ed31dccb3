/**
 * A replica that is loading its data at startup must not report itself as a primary, because proxies and operators act
 * on the role.
 */
import { expect, it, vi } from 'vitest';
import { withDirectory } from '../support/clusterNodes.ts';
import { type ServerKind, freePort, startServerProcess } from '../support/redisServer.ts';
import { RawClient } from '../support/rawClient.ts';
import { requireRedis } from '../support/requireRedis.ts';

/** Options that slow down loading, so that 200 keys take four seconds. */
const SLOW_LOAD = ['--key-load-delay', '20000', '--loading-process-events-interval-bytes', '1024'];

requireRedis(() => {
  it.each<ServerKind>(['redis', 'faultline'])(
    'a %s replica reports itself as a replica while it loads its data at start-up',
    (kind) =>
      withDirectory(async (directory) => {
        const first = await startServerProcess(kind, ['--rdbcompression', 'no'], [], [], null, directory);
        try {
          first.cli('MSET', ...Array.from({ length: 200 }, (_, key) => [`k${key}`, 'x'.repeat(500)]).flat());
          first.cli('SAVE');
        } finally {
          await first.stop();
        }
        const [port, absent] = [await freePort(), await freePort()];
        const directives = [...SLOW_LOAD, '--replicaof', '127.0.0.1', String(absent)];
        const starting = startServerProcess(kind, directives, [], [], port, directory);
        try {
          await vi.waitFor(async () => {
            const client = await RawClient.open(port);
            try {
              const role = await client.run('ROLE');
              expect(await client.run('INFO')).toMatch(
                /loading:1[^]*role:slave\r\nmaster_host:127.0.0.1[^]*status:down/,
              );
              expect(role).toEqual(['slave', '127.0.0.1', absent, 'connect', -1]);
            } finally {
              client.close();
            }
          }, 15_000);
        } finally {
          await (await starting).stop();
        }
      }),
  );
});

/** The engine ends shard subscriptions when real servers do. */
import { connect } from 'node:net';
import { expect, test } from 'vitest';
import type { SimulateOptions } from '../../scenarios/api/test.ts';
import { requireTool } from '../support/requireTool.ts';
import { fewerInCi } from '../support/tiers.ts';
import { requireVersions, serverOf } from '../support/versionPrograms.ts';
import { run } from './helpers.ts';

const heardOnMovedReplica = async (options: SimulateOptions): Promise<string> => {
  let heard = '';
  await run(
    async (sim) => {
      const { name, host, port } = sim.node('a replica of slot 3300');
      connect(port, host)
        .on('data', (data) => (heard += data))
        .write('SSUBSCRIBE b\r\n');
      await sim.until(() => heard.includes('ssubscribe'));
      await sim.inject({ do: 'moveReplica', target: name, with: { to: 'n2' } });
      await sim.wait('healthy');
    },
    { deployment: 'cluster', shared: ['heard'], ...options },
  );
  return heard;
};

const VERSIONS = ['redis-7.4', 'redis-7.0', 'redis-7.2', 'redis-8.8', 'valkey-8', 'valkey-9'] as const;

requireTool('gcc', () =>
  requireVersions(() =>
    test.each(fewerInCi(VERSIONS))(
      'subscribers on a replica that changes shards receive the same messages as on a real %s',
      async (version) =>
        expect(await heardOnMovedReplica({ version })).toBe(await heardOnMovedReplica({ binary: serverOf(version) })),
    ),
  ),
);

/**
 * Tests the demotion of an old primary that has reached maxmemory. Sentinels reconfigure it in a MULTI, whose commands
 * a full server refuses before Redis 7.4. That leaves two primaries.
 */
import { expect } from 'vitest';
import { simulatedTest } from '../support/machine/simulatedTest.ts';
import { machine } from '../support/machine/testMachine.ts';
import { eventually } from '../support/redisServer.ts';
import { NAME, SentinelDeployment } from '../support/sentinelDeployment.ts';
import { type VersionedKind, requireVersions } from '../support/versionPrograms.ts';

const ANSWERED_MS = 1000;

const roleOfFull = async (server: VersionedKind): Promise<string> => {
  let role = '';
  await SentinelDeployment.with(
    { servers: [server, server], sentinels: ['redis'], quorum: 1 },
    async ({ servers: [old], sentinels: [sentinel] }) => {
      if (old === undefined || sentinel === undefined) throw new Error('the deployment lacks somebody');
      old.cli('CONFIG', 'SET', 'maxmemory', '100kb');
      expect(old.cli('SET', 'k', 'v')).toContain('OOM');
      sentinel.cli('SENTINEL', 'FAILOVER', NAME);
      const told = await eventually(
        () => sentinel.events.find(({ event }) => event === '+convert-to-slave'),
        (event) => event !== undefined,
        45_000,
      );
      await eventually(
        () => machine().nowMs(),
        (now) => now > (told?.atMs ?? 0) + ANSWERED_MS,
      );
      role = old.cli('ROLE').split('\n')[0] ?? '';
    },
  );
  return role;
};

requireVersions(() =>
  simulatedTest('a sentinel can demote a primary that has reached maxmemory only from Redis 7.4 on', async () => {
    const kinds = ['redis', 'faultline', 'real redis-7.4', 'our redis-7.4'] as const;
    expect(await Promise.all(kinds.map(async (kind) => [kind, await roleOfFull(kind)]))).toEqual([
      ['redis', 'master'],
      ['faultline', 'master'],
      ['real redis-7.4', 'slave'],
      ['our redis-7.4', 'slave'],
    ]);
  }),
);

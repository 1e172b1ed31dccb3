/**
 * An old primary whose memory is full, told by a sentinel to follow the new one. Sentinels ask by MULTI, and before
 * Redis 7.4 a full server refuses what comes in it: there are two primaries from then on.
 */
import { expect } from 'vitest';
import { simulatedTest } from '../support/machine/simulatedTest.ts';
import { machine } from '../support/machine/testMachine.ts';
import { eventually } from '../support/redisServer.ts';
import { Deployment, NAME } from '../support/sentinelDeployment.ts';
import { type VersionedKind, requireVersions } from '../support/versionPrograms.ts';

const ANSWERED_MS = 1000;

const roleOfFull = async (server: VersionedKind): Promise<string> => {
  let role = '';
  await Deployment.with(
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
  simulatedTest('a full primary stays one before 7.4, and becomes a replica since', async () => {
    const kinds = ['redis', 'faultline', 'real redis-7.4', 'our redis-7.4'] as const;
    expect(await Promise.all(kinds.map(async (kind) => [kind, await roleOfFull(kind)]))).toEqual([
      ['redis', 'master'],
      ['faultline', 'master'],
      ['real redis-7.4', 'slave'],
      ['our redis-7.4', 'slave'],
    ]);
  }),
);

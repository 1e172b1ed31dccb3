/** Tests failover with mixes of real and engine sentinels and servers. All sentinels must agree, with one leader. */
import { describe, expect } from 'vitest';
import { simulatedTest } from '../support/machine/simulatedTest.ts';
import type { ServerProcess } from '../support/redisServer.ts';
import { eventually } from '../support/redisServer.ts';
import { requireRedis } from '../support/requireRedis.ts';
import { type DeploymentPlan, NAME, SentinelDeployment } from '../support/sentinelDeployment.ts';
import { type VersionedKind, availableVersions, requireVersions } from '../support/versionPrograms.ts';
import { fewerInCi } from '../support/tiers.ts';

interface Mix {
  readonly what: string;
  readonly servers: readonly VersionedKind[];
  readonly sentinels: readonly VersionedKind[];
}

const mixesOf = (real: VersionedKind, ours: VersionedKind): readonly Mix[] => [
  { what: 'our sentinels over real servers', servers: [real, real, real], sentinels: [ours, ours, ours] },
  { what: 'real sentinels over our servers', servers: [ours, ours, ours], sentinels: [real, real, real] },
  {
    what: 'two real sentinels and ours over mixed servers',
    servers: [real, ours, real],
    sentinels: [real, real, ours],
  },
];

/** Returns the kind of each sentinel that was elected leader. */
const led = (deployment: SentinelDeployment): readonly string[] =>
  deployment.sentinels
    .filter((sentinel) => sentinel.events.some(({ event }) => event === '+elected-leader'))
    .map(({ kind }) => kind);

const killPrimary = async (deployment: SentinelDeployment): Promise<ServerProcess> => {
  const old = deployment.servers[0] as ServerProcess;
  await old.stop();
  return deployment.server(await deployment.untilSwitched(old.port));
};

const failOver = ({ what, servers, sentinels }: Mix): void => {
  simulatedTest(`${what} fail over a killed primary`, async () => {
    await SentinelDeployment.with({ servers, sentinels, quorum: 2 }, async (deployment) => {
      const primary = await killPrimary(deployment);
      expect(led(deployment)).toHaveLength(1);
      await eventually(
        () => primary.cli('INFO', 'replication'),
        (text) => text.includes('role:master') && text.includes('connected_slaves:1'),
      );
      await eventually(
        () => deployment.sentinels.map((sentinel) => sentinel.cli('SENTINEL', 'CKQUORUM', NAME)),
        (answers) => answers.every((answer) => answer.startsWith('OK 3 usable Sentinels')),
      );
    });
  });
};

requireVersions(() =>
  describe.each(
    fewerInCi(availableVersions(['valkey-9', 'redis-7.2', 'redis-8.2', 'redis-8.8', 'valkey-8', 'redis-6.2'])),
  )('real and engine sentinels of %s', (version) => {
    const mixes = mixesOf(`real ${version}`, `our ${version}`);
    // Valkey 8 and Redis 6.2 fail over like the adjacent versions, so the fully mixed case is enough.
    (version === 'valkey-8' || version === 'redis-6.2' ? mixes.slice(-1) : mixes).forEach(failOver);
  }),
);

requireRedis(() =>
  describe('real and engine sentinels', () => {
    mixesOf('redis', 'faultline').forEach(failOver);

    for (const leader of ['redis', 'faultline'] as const) {
      simulatedTest(
        `two real sentinels and our sentinel agree on a failover when ${leader === 'redis' ? 'a real one' : 'ours'} leads`,
        async () => {
          const plan: DeploymentPlan = {
            servers: ['redis', 'redis', 'faultline'],
            sentinels: ['redis', 'redis', 'faultline'],
            quorum: 1,
          };
          await SentinelDeployment.with(plan, async (deployment) => {
            // With quorum 1, the first sentinel to mark the primary SDOWN becomes the leader. The others still vote.
            for (const sentinel of deployment.sentinels) {
              sentinel.cli(
                'SENTINEL',
                'SET',
                NAME,
                'down-after-milliseconds',
                sentinel.kind === leader ? '1000' : '8000',
              );
            }
            await killPrimary(deployment);
            expect(led(deployment)).toEqual([leader]);
          });
        },
      );
    }
  }),
);

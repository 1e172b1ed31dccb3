/**
 * Reproduces `incidents/redis-7145` on real servers: one sentinel's failover is still in progress while the others fail
 * over again, back to the old primary. Real and engine sentinels can then make two nodes replicate from each other. The
 * engine's `end-overtaken-failovers` prevents that.
 */
import { describe, expect, test } from 'vitest';
import { onMachines, simulatedTest } from '../support/machine/simulatedTest.ts';
import { sleep } from '../support/machine/testMachine.ts';
import { type ServerKind, type ServerProcess, eventually } from '../support/redisServer.ts';
import { requireRedis } from '../support/requireRedis.ts';
import { NAME, SentinelDeployment } from '../support/sentinelDeployment.ts';

const SECOND_MS = 1000;

const roleOf = (server: ServerProcess): string => server.cli('ROLE').split('\n')[0] ?? '';

/** Pauses the primary and then its successor, each until a failover. Returns the final roles of both. */
const failInTurn = async (sentinels: ServerKind, lines: readonly string[]): Promise<readonly string[]> => {
  let roles: readonly string[] = [];
  const kinds: readonly ServerKind[] = [sentinels, sentinels, sentinels];
  await SentinelDeployment.with(
    { servers: ['redis', 'redis', 'redis'], sentinels: kinds, quorum: 2, failoverTimeoutMs: 60_000, lines },
    async (deployment) => {
      const [first, second, third] = deployment.servers as [ServerProcess, ServerProcess, ServerProcess];
      second.cli('CONFIG', 'SET', 'replica-priority', '10');
      third.cli('CONFIG', 'SET', 'replica-priority', '200');
      // The new primary has no password and rejects this replica's AUTH, so the first failover cannot finish.
      third.cli('CONFIG', 'SET', 'masterauth', 'nobody knows it');
      await eventually(
        () => deployment.sentinels.map((sentinel) => sentinel.cli('SENTINEL', 'REPLICAS', NAME)),
        (answers) => answers.every((text) => /^slave-priority\n10$/m.test(text) && /^slave-priority\n200$/m.test(text)),
        20 * SECOND_MS,
      );

      first.signal('SIGSTOP');
      await eventually(
        () => deployment.sentinels.filter((sentinel) => deployment.primaryPort(sentinel) === second.port).length,
        (count) => count >= 2,
      );
      first.signal('SIGCONT');
      await eventually(
        () => first.cli('INFO', 'replication'),
        (text) => text.includes(`master_port:${second.port}`) && text.includes('master_link_status:up'),
        30 * SECOND_MS,
      );

      second.signal('SIGSTOP');
      await eventually(
        () => deployment.sentinels.filter((sentinel) => deployment.primaryPort(sentinel) === first.port).length,
        (count) => count >= 2,
      );
      // Give the leader of the first failover time to learn of the second.
      await sleep(3 * SECOND_MS);
      third.cli('CONFIG', 'SET', 'masterauth', '');
      second.signal('SIGCONT');
      await sleep(15 * SECOND_MS);
      roles = [roleOf(first), roleOf(second)];
    },
  );
  return roles;
};

requireRedis(() =>
  describe('a failover that is overtaken by a later failover', () => {
    test('overlapping failovers of real sentinels can leave two nodes replicating from each other', async () => {
      expect(await onMachines(4, () => failInTurn('redis', []))).toContainEqual(['slave', 'slave']);
    });

    test('overlapping failovers of engine sentinels can leave two nodes replicating from each other', async () => {
      expect(await onMachines(4, () => failInTurn('faultline', []))).toContainEqual(['slave', 'slave']);
    });

    simulatedTest('with end-overtaken-failovers, overlapping failovers leave one primary and its replica', async () => {
      expect(await failInTurn('faultline', ['sentinel end-overtaken-failovers yes'])).toEqual(['master', 'slave']);
    });
  }),
);

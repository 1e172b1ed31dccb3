/**
 * Tests that real and engine sentinels can load each other's rewritten configuration files, and can finish each other's
 * failovers after a simulated crash of the leader.
 */
import { describe, expect } from 'vitest';
import { simulatedTest } from '../support/machine/simulatedTest.ts';
import { type ServerKind, type ServerProcess, eventually } from '../support/redisServer.ts';
import { requireRedis } from '../support/requireRedis.ts';
import { NAME, SentinelDeployment, fields } from '../support/sentinelDeployment.ts';
import type { SentinelProcess } from '../support/sentinelProcess.ts';

/** Returns the `sentinel` lines of a configuration file, sorted. */
const state = (text: string): readonly string[] =>
  text
    .split('\n')
    .filter((line) => line.startsWith('sentinel '))
    .sort();

/** Removes the lines with epochs, which can advance between two comparisons. */
const lasting = (lines: readonly string[]): readonly string[] => lines.filter((line) => !/epoch/.test(line));

const OTHER: Readonly<Record<ServerKind, ServerKind>> = { redis: 'faultline', faultline: 'redis' };

requireRedis(() =>
  describe('real and engine sentinels replacing each other', () => {
    for (const kind of ['redis', 'faultline'] as const) {
      simulatedTest(
        `a ${kind} sentinel keeps its state across restarts that switch between real and simulated Redis`,
        async () => {
          await SentinelDeployment.with(
            { servers: ['redis', 'redis'], sentinels: [kind, kind, kind], quorum: 2 },
            async (deployment) => {
              const old = deployment.servers[0] as ServerProcess;
              const first = deployment.sentinels[0] as SentinelProcess;
              const before = state(first.configuration());
              const id = first.cli('SENTINEL', 'MYID');
              await first.stop('SIGTERM');
              const second = await first.restart(OTHER[kind]);
              deployment.sentinels[0] = second;
              expect(second.cli('SENTINEL', 'MYID')).toBe(id);
              expect(lasting(state(second.configuration()))).toEqual(lasting(before));
              await deployment.untilDiscovered(1);
              await old.stop();
              const port = await deployment.untilSwitched(old.port);
              const switched = state(second.configuration());
              expect(switched).toContain(`sentinel monitor ${NAME} 127.0.0.1 ${port} 2`);
              await second.stop('SIGTERM');
              const third = await second.restart(kind);
              deployment.sentinels[0] = third;
              expect(third.cli('SENTINEL', 'MYID')).toBe(id);
              expect(deployment.primaryPort(third)).toBe(port);
              expect(lasting(state(third.configuration()))).toEqual(lasting(switched));
              expect(Number(fields(third.cli('SENTINEL', 'MASTER', NAME)).get('config-epoch'))).toBeGreaterThan(0);
            },
          );
        },
      );
    }

    for (const [kind, failure] of [
      ['redis', 'crash-after-election'],
      ['faultline', 'crash-after-election'],
      ['redis', 'crash-after-promotion'],
      ['faultline', 'crash-after-promotion'],
    ] as const) {
      simulatedTest(`other sentinels finish the failover after a ${kind} leader simulates ${failure}`, async () => {
        const plan = {
          servers: ['redis', 'redis', 'redis'],
          sentinels: [kind, OTHER[kind], OTHER[kind]],
          quorum: 1,
          failoverTimeoutMs: 3000,
        } as const;
        await SentinelDeployment.with(plan, async (deployment) => {
          const [leader, ...others] = deployment.sentinels as [SentinelProcess, ...SentinelProcess[]];
          leader.cli('SENTINEL', 'SIMULATE-FAILURE', failure);
          for (const other of others) other.cli('SENTINEL', 'SET', NAME, 'down-after-milliseconds', '4000');
          const old = deployment.servers[0] as ServerProcess;
          await old.stop();
          await eventually(
            () => leader.isRunning(),
            (isRunning) => !isRunning,
          );
          const port = await deployment.untilSwitched(old.port, 60_000);
          expect(leader.log()).toContain('Sentinel CRASH because of SENTINEL simulate-failure');
          await eventually(
            () => deployment.server(port).cli('INFO', 'replication'),
            (text) => text.includes('role:master') && text.includes('connected_slaves:1'),
          );
        });
      });
    }
  }),
);

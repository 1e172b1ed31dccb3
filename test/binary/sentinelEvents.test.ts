/**
 * Compares the events of an engine failover with several real failovers. The leader and the voters must each publish
 * the same events, with arguments of the same form and in a consistent order.
 */
import { describe, expect } from 'vitest';
import { simulatedTest } from '../support/machine/simulatedTest.ts';
import { machine } from '../support/machine/testMachine.ts';
import { type ServerKind, type ServerProcess, eventually } from '../support/redisServer.ts';
import { requireRedis } from '../support/requireRedis.ts';
import { SentinelDeployment } from '../support/sentinelDeployment.ts';
import type { RecordedEvent } from '../support/sentinelProcess.ts';
import { type SentinelFailoverEvents, differences, summarizeEvents } from './eventOrder.ts';

const REAL_RUNS = Number(process.env['FAULTLINE_INTEROP_RUNS'] ?? 4);
const OUR_RUNS = 2;
/** Returns whether this is the last event of a failover: SDOWN of the dead primary, now listed as a replica. */
const isEnd = ({ event, text }: RecordedEvent): boolean => event === '+sdown' && text.startsWith('slave ');

/** Kills a primary that three sentinels monitor, and returns the events that each publishes from then on. */
const failover = async (kind: ServerKind): Promise<readonly SentinelFailoverEvents[]> => {
  const parts: SentinelFailoverEvents[] = [];
  await SentinelDeployment.with(
    { servers: [kind, kind, kind], sentinels: [kind, kind, kind], quorum: 2 },
    async (deployment) => {
      const killedAt = machine().nowMs();
      const old = deployment.servers[0] as ServerProcess;
      await old.stop();
      await deployment.untilSwitched(old.port);
      const published = (): RecordedEvent[][] =>
        deployment.sentinels.map(({ events }) => events.filter(({ atMs }) => atMs >= killedAt));
      for (const events of await eventually(published, (all) => all.every((events) => events.some(isEnd))))
        parts.push(summarizeEvents(events));
    },
  );
  return parts;
};

requireRedis(() =>
  describe('the events of a failover', () => {
    simulatedTest(
      'engine sentinels publish the same failover events as real sentinels, in a consistent order',
      async () => {
        const real: SentinelFailoverEvents[] = [];
        for (let run = 0; run < REAL_RUNS; run++) real.push(...(await failover('redis')));
        for (const role of ['leader', 'voter'] as const) {
          const others = real.filter((part) => part.role === role);
          // The real runs must pass the comparison themselves, or it would be meaningless.
          for (const part of others) expect(differences(part, others)).toEqual([]);
        }
        for (let run = 0; run < OUR_RUNS; run++) {
          const parts = await failover('faultline');
          expect(parts.filter(({ role }) => role === 'leader')).toHaveLength(1);
          for (const part of parts) {
            expect(
              differences(
                part,
                real.filter(({ role }) => role === part.role),
              ),
              `a ${part.role} of ours: ${part.order.join(' ')}`,
            ).toEqual([]);
          }
        }
      },
    );
  }),
);

/**
 * Compares failure detection and the reconfiguration of servers with redis-sentinel 7.0. The events, their texts and
 * the final state must be the same.
 */
import { describe, expect } from 'vitest';
import { type Reply, PONG, error } from '../../engine/protocol/reply.ts';
import { simulatedTest } from '../support/machine/simulatedTest.ts';
import { sleep } from '../support/machine/testMachine.ts';
import { eventually } from '../support/redisServer.ts';
import { requireRedis } from '../support/requireRedis.ts';
import { NAME, fields } from '../support/sentinelDeployment.ts';
import { SentinelFakeNode } from '../support/sentinelFakeNode.ts';
import { type SentinelProcess, startSentinelProcess } from '../support/sentinelProcess.ts';
import { BOTH_KINDS, type Side, type SidesPlan, withSides } from '../support/sentinelSides.ts';

const DOWN_AFTER_MS = 2500;

/** The reply that each fake node gives to PING after the sentinel has first seen it healthy. */
const PINGS: Readonly<Record<string, Reply | null>> = {
  pong: PONG,
  busy: error('BUSY Redis is busy running a script.'),
  misconf: error('MISCONF Errors writing to the AOF file'),
  loading: error('LOADING Redis is loading the dataset in memory'),
  masterdown: error('MASTERDOWN Link with MASTER is down'),
  noauth: error('NOAUTH Authentication required.'),
  nothing: null,
  number: 1,
  err: error('ERR unknown command'),
  lower: error('loading'),
};

/** The INFO lines that each fake node returns after the sentinel has first seen it healthy. */
const INFOS: Readonly<Record<string, readonly string[]>> = {
  demoted: ['role:slave', 'master_host:127.0.0.1', 'master_port:1'],
  roleless: ['connected_slaves:0'],
  odd: ['role:king'],
  empty: [],
};

/** Makes a sentinel monitor one fake primary per name, calls `use`, and returns each primary's flags and events. */
const watchFakes = async (
  kind: 'redis' | 'faultline',
  names: readonly string[],
  use: (nodes: ReadonlyMap<string, SentinelFakeNode>, sentinel: SentinelProcess) => Promise<void>,
): Promise<Readonly<Record<string, readonly string[]>>> => {
  const nodes = new Map<string, SentinelFakeNode>();
  let sentinel: SentinelProcess | null = null;
  try {
    for (const name of names) nodes.set(name, await SentinelFakeNode.start());
    sentinel = await startSentinelProcess(
      kind,
      [...nodes].flatMap(([name, { port }]) => [
        // A single sentinel cannot reach quorum 2, so no failover starts.
        `sentinel monitor ${name} 127.0.0.1 ${port} 2`,
        `sentinel down-after-milliseconds ${name} ${DOWN_AFTER_MS}`,
      ]),
    );
    const watching = sentinel;
    watching.cli('SENTINEL', 'DEBUG', 'info-period', '500');
    for (const [name, { port }] of nodes) {
      await eventually(
        () => fields(watching.cli('SENTINEL', 'MASTER', name)),
        (seen) => seen.get('runid') === 'f'.repeat(40) && seen.get('flags') === 'master' && port > 0,
      );
    }
    await use(nodes, watching);
    const found: Record<string, readonly string[]> = {};
    for (const [name, node] of nodes) {
      const told = watching.events
        .filter(({ text }) => text.startsWith(`master ${name} `))
        .map(({ event, text }) => `${event} ${text.replace(String(node.port), 'PORT')}`);
      const kills = node.asked.filter((words) => words === 'SCRIPT KILL').map(() => 'SCRIPT KILL');
      found[name] = [fields(watching.cli('SENTINEL', 'MASTER', name)).get('flags') ?? '', ...told, ...kills];
    }
    return found;
  } finally {
    for (const node of nodes.values()) node.stop();
    await sentinel?.stop();
    sentinel?.remove();
  }
};

const DOWN = ['busy', 'misconf', 'noauth', 'nothing', 'number', 'err', 'lower'];

describe('failure detection and reconfiguration compared with redis-sentinel 7.0', () =>
  requireRedis(() => {
    simulatedTest('the same PING replies lead to SDOWN as in redis-sentinel', async () => {
      const [real, ours] = await Promise.all(
        BOTH_KINDS.map((kind) =>
          watchFakes(kind, Object.keys(PINGS), async (nodes, sentinel) => {
            for (const [name, node] of nodes) node.ping = PINGS[name] ?? null;
            await eventually(
              () => sentinel.events.filter(({ event }) => event === '+sdown').length,
              (count) => count === DOWN.length,
            );
            // Wait long enough that any of the other nodes could also have been marked SDOWN.
            await sleep(DOWN_AFTER_MS);
            for (const node of nodes.values()) node.ping = PONG;
            await eventually(
              () => sentinel.events.filter(({ event }) => event === '-sdown').length,
              (count) => count === DOWN.length,
            );
          }),
        ),
      );
      expect(
        Object.entries(real ?? {})
          .filter(([, events]) => events.length > 1)
          .map(([name]) => name)
          .sort(),
      ).toEqual([...DOWN].sort());
      expect(real?.['busy']).toContain('SCRIPT KILL');
      expect(ours).toEqual(real);
    });

    simulatedTest(
      "a sentinel reacts to a wrong or missing role in a primary's INFO as redis-sentinel does",
      async () => {
        const [real, ours] = await Promise.all(
          BOTH_KINDS.map((kind) =>
            watchFakes(kind, Object.keys(INFOS), async (nodes, sentinel) => {
              for (const [name, node] of nodes) node.info = INFOS[name] ?? [];
              // A primary that reports the replica role is SDOWN after down-after-milliseconds plus two INFO periods.
              await eventually(
                () => sentinel.events.filter(({ event }) => event === '+sdown').length,
                (count) => count === 1,
              );
              await sleep(DOWN_AFTER_MS);
            }),
          ),
        );
        expect(real?.['demoted']?.some((event) => event.startsWith('+sdown'))).toBe(true);
        expect(ours).toEqual(real);
      },
    );

    /** Runs `use` on both sides, waits for events with the `expected` prefixes, and asserts equal sets of events. */
    const compare = (plan: SidesPlan, expected: readonly string[], use: (side: Side) => Promise<void>): Promise<void> =>
      withSides(plan, async (sides) => {
        const [real, ours] = await Promise.all(
          sides.map(async (side) => {
            const from = side.sentinel.events.length;
            await use(side);
            await side.hasPublished(expected, from, 40_000);
            return [...new Set(side.published(from))].sort();
          }),
        );
        expect(ours).toEqual(real);
      });

    const DEBUG = ['SENTINEL', 'DEBUG', 'info-period', '1000'];
    const TIMEOUT = `sentinel failover-timeout ${NAME} 6000`;

    simulatedTest('a paused primary that resumes after the failover is converted to a replica', () =>
      compare(
        { lines: [TIMEOUT] },
        [
          '+switch-master',
          '+sdown slave 127.0.0.1:{primary}',
          '-sdown slave 127.0.0.1:{primary}',
          '+convert-to-slave slave 127.0.0.1:{primary}',
          '+role-change slave',
        ],
        async (side) => {
          side.sentinel.cli(...DEBUG);
          side.primary.signal('SIGSTOP');
          await side.hasPublished(['+switch-master', '+sdown slave 127.0.0.1:{primary}']);
          side.primary.signal('SIGCONT');
          await eventually(
            () => side.primary.cli('ROLE').split('\n')[0],
            (role) => role === 'slave',
            40_000,
          );
        },
      ),
    );

    simulatedTest('a sentinel reconfigures a replica that was manually pointed at another server', () =>
      compare(
        { replicas: 2, lines: [`sentinel failover-timeout ${NAME} 3000`] },
        ['+fix-slave-config slave 127.0.0.1:{second}'],
        async (side) => {
          side.sentinel.cli(...DEBUG);
          side.server(2).cli('REPLICAOF', '127.0.0.1', String(side.replica.port));
          await eventually(
            () => side.server(2).cli('ROLE').split('\n')[2],
            (port) => port === String(side.primary.port),
            40_000,
          );
        },
      ),
    );

    simulatedTest('a sentinel converts a manually promoted replica back to a replica', () =>
      compare(
        { lines: [TIMEOUT] },
        ['-role-change', '+convert-to-slave slave 127.0.0.1:{replica}', '+role-change'],
        async (side) => {
          side.sentinel.cli(...DEBUG);
          side.replica.cli('REPLICAOF', 'NO', 'ONE');
          await eventually(
            () => side.replica.cli('ROLE').split('\n')[0],
            (role) => role === 'slave',
            40_000,
          );
        },
      ),
    );

    simulatedTest('SENTINEL FAILOVER publishes the same events as redis-sentinel', () =>
      compare(
        { replicas: 2, lines: [TIMEOUT] },
        ['+switch-master', '+slave slave 127.0.0.1:{primary}', '+slave-reconf-done'],
        async (side) => {
          side.replica.cli('CONFIG', 'SET', 'replica-priority', '10');
          side.sentinel.cli(...DEBUG);
          await eventually(
            () => side.sentinel.cli('SENTINEL', 'REPLICAS', NAME),
            (text) => text.includes('slave-priority\n10\n'),
          );
          expect(side.sentinel.cli('SENTINEL', 'FAILOVER', NAME)).toBe('OK');
          await eventually(
            () => side.primary.cli('ROLE').split('\n')[0],
            (role) => role === 'slave',
            40_000,
          );
          await side.hasPublished(['+role-change slave 127.0.0.1:{primary}']);
        },
      ),
    );

    simulatedTest('replicas with priority 0 are never promoted', () =>
      compare(
        { replicas: 2, lines: [`sentinel failover-timeout ${NAME} 60000`] },
        ['-failover-abort-no-good-slave'],
        async (side) => {
          for (const server of side.servers) server.cli('CONFIG', 'SET', 'replica-priority', '0');
          side.sentinel.cli(...DEBUG);
          await eventually(
            () => side.sentinel.cli('SENTINEL', 'REPLICAS', NAME),
            (text) => (text.match(/slave-priority\n0/g) ?? []).length === 2,
          );
          expect(side.sentinel.cli('SENTINEL', 'FAILOVER', NAME)).toBe('NOGOODSLAVE No suitable replica to promote\n');
          await side.primary.stop();
        },
      ),
    );
  }));

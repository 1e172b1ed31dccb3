/**
 * Compares sentinels with redis-sentinel 7.0 when passwords, hostnames, announced addresses or renamed commands are
 * used. Events, configuration files and state must be the same, and failover must work.
 */
import { afterAll, beforeAll, describe, expect } from 'vitest';
import { simulatedTest } from '../support/machine/simulatedTest.ts';
import { type ServerKind, type ServerProcess, eventually, startServerProcess } from '../support/redisServer.ts';
import { requireRedis } from '../support/requireRedis.ts';
import { NAME, fields } from '../support/sentinelDeployment.ts';
import { type SentinelProcess, startSentinelProcess } from '../support/sentinelProcess.ts';
import { type Side, type SidesPlan, withSides } from '../support/sentinelSides.ts';

/** The password of both servers and sentinels. redis-cli reads it from the environment. */
const PASSWORD = 'secret';

/** Returns the `sentinel` lines of the configuration file, sorted and with run-specific values masked. */
const file = (side: Side): readonly string[] =>
  side
    .withPlaceholders(side.sentinel.configuration())
    .split('\n')
    .filter((line) => line.startsWith('sentinel '))
    .sort();

const same = async <Value>(sides: readonly [Side, Side], ask: (side: Side) => Promise<Value>): Promise<Value> => {
  const [real, ours] = (await Promise.all(sides.map(ask))) as [Value, Value];
  expect(ours).toEqual(real);
  return real;
};

/** Kills the primary and waits until the sentinel marks it SDOWN as a replica. Returns the distinct events, sorted. */
const failover = async (side: Side, replicaName: string): Promise<readonly string[]> => {
  const from = side.sentinel.events.length;
  await side.primary.stop();
  await side.hasPublished(['+switch-master', `+sdown slave ${replicaName}`], from);
  return [...new Set(side.published(from))].sort();
};

const compareFailover = (plan: SidesPlan, replicaName = '127.0.0.1:{primary}'): Promise<void> =>
  withSides(plan, async (sides) => {
    const before = await same(sides, (side) => Promise.resolve(file(side)));
    expect(before.length).toBeGreaterThan(4);
    const events = await same(sides, (side) => failover(side, replicaName));
    expect(events.some((event) => event.startsWith('+failover-end '))).toBe(true);
    await same(sides, (side) => Promise.resolve(file(side)));
    for (const side of sides)
      await eventually(
        () => side.replica.cli('ROLE').split('\n')[0],
        (role) => role === 'master',
      );
  });

/** Commands that set up authentication. `requirepass` comes last, so that the earlier commands need no password. */
const SECRET: Pick<SidesPlan, 'settings'> = {
  settings: [
    ['ACL', 'SETUSER', 'watcher', 'on', '>other', '~*', '&*', '+@all'],
    ['CONFIG', 'SET', 'masterauth', PASSWORD],
    ['CONFIG', 'SET', 'requirepass', PASSWORD],
  ],
};

const TIMEOUT = `sentinel failover-timeout ${NAME} 8000`;

describe('sentinels with passwords, hostnames and renamed commands, compared with redis-sentinel 7.0', () =>
  requireRedis(() => {
    // redis-cli authenticates with REDISCLI_AUTH. It only prints a warning if the server needs no password.
    beforeAll(() => {
      process.env['REDISCLI_AUTH'] = PASSWORD;
    });

    afterAll(() => {
      delete process.env['REDISCLI_AUTH'];
    });

    simulatedTest('a sentinel with auth-pass fails over password-protected servers as redis-sentinel does', () =>
      compareFailover({ ...SECRET, lines: [TIMEOUT, `sentinel auth-pass ${NAME} secret`] }),
    );

    simulatedTest('a sentinel with auth-user fails over as redis-sentinel does', () =>
      compareFailover({
        ...SECRET,
        lines: [TIMEOUT, `sentinel auth-pass ${NAME} other`, `sentinel auth-user ${NAME} watcher`],
      }),
    );

    simulatedTest.each([
      ['no password', []],
      ['a wrong password', [`sentinel auth-pass ${NAME} wrong`]],
      ['a wrong user', [`sentinel auth-pass ${NAME} secret`, `sentinel auth-user ${NAME} nobody`]],
    ])('a sentinel with %s marks the primary SDOWN until SENTINEL SET fixes the credentials', (_what, lines) =>
      withSides(
        { ...SECRET, lines: [...lines, `sentinel down-after-milliseconds ${NAME} 600000`], isReady: null },
        async (sides) => {
          await same(sides, async (side) => {
            // Lower the timeout only now, when the test has certainly subscribed to the events.
            side.sentinel.cli('SENTINEL', 'SET', NAME, 'down-after-milliseconds', '2500');
            await side.hasPublished(['+sdown master']);
            const flags = fields(side.sentinel.cli('SENTINEL', 'MASTER', NAME)).get('flags');
            side.sentinel.cli('SENTINEL', 'SET', NAME, 'auth-user', 'default', 'auth-pass', PASSWORD);
            await side.hasPublished(['-sdown master', '+slave']);
            await eventually(
              () => side.knowsReplicas(1),
              (knows) => knows,
            );
            const events = side
              .published()
              .filter((event) => !/failover|-odown|\+odown|epoch|vote|elected/.test(event));
            return { flags: flags?.replace(/,failover_in_progress|o_down,/g, ''), events: [...new Set(events)].sort() };
          });
        },
      ),
    );

    simulatedTest('failover matches redis-sentinel with resolve-hostnames and announce-hostnames', () =>
      compareFailover(
        {
          host: 'localhost',
          directives: ['--replica-announce-ip', 'localhost'],
          lines: [TIMEOUT, 'sentinel resolve-hostnames yes', 'sentinel announce-hostnames yes'],
        },
        'localhost:{primary}',
      ),
    );

    simulatedTest('failover matches redis-sentinel with resolve-hostnames alone', () =>
      compareFailover({
        host: 'localhost',
        directives: ['--replica-announce-ip', 'localhost'],
        lines: [TIMEOUT, 'sentinel resolve-hostnames yes'],
      }),
    );

    simulatedTest('failover matches redis-sentinel when the servers have renamed commands', () =>
      compareFailover({
        directives: [
          '--rename-command',
          'CONFIG',
          'guarded',
          '--rename-command',
          'SLAVEOF',
          'follow',
          '--rename-command',
          'PUBLISH',
          'say',
        ],
        lines: [
          TIMEOUT,
          `sentinel rename-command ${NAME} CONFIG guarded`,
          `sentinel rename-command ${NAME} slaveof follow`,
          `sentinel rename-command ${NAME} PUBLISH say`,
        ],
      }),
    );

    /** Calls `use` with a primary and two sentinels that monitor it, one real and one on the engine. */
    const withPair = async (
      lines: readonly string[],
      password: string | null,
      use: (primary: ServerProcess, ...sentinels: readonly SentinelProcess[]) => Promise<void>,
    ): Promise<void> => {
      const primary = await startServerProcess('redis');
      const sentinels: SentinelProcess[] = [];
      try {
        for (const kind of ['redis', 'faultline'] as readonly ServerKind[]) {
          sentinels.push(
            await startSentinelProcess(
              kind,
              [
                `sentinel monitor ${NAME} 127.0.0.1 ${primary.port} 2`,
                `sentinel down-after-milliseconds ${NAME} 1000`,
                ...lines,
              ],
              password,
            ),
          );
        }
        await use(primary, ...sentinels);
      } finally {
        await Promise.all([primary, ...sentinels].map((one) => one.stop()));
        for (const sentinel of sentinels) sentinel.remove();
      }
    };

    simulatedTest('other sentinels see the address from announce-ip and announce-port', () =>
      withPair(['sentinel announce-ip 127.0.0.9', 'sentinel announce-port 7'], null, async (_primary, ...sentinels) => {
        const [real, ours] = sentinels as [SentinelProcess, SentinelProcess];
        for (const [teller, hearer] of [
          [real, ours],
          [ours, real],
        ] as const) {
          // Both announce the same address, so each removes its entry for the other again. Check the events instead.
          const id = teller.cli('SENTINEL', 'MYID');
          await eventually(
            () => hearer.events,
            (events) =>
              events.some(
                ({ event, text }) => event === '+sentinel' && text.startsWith(`sentinel ${id} 127.0.0.9 7 @`),
              ),
          );
        }
      }),
    );

    simulatedTest.each([
      ['a shared requirepass', ['requirepass secret'], true],
      ['a sentinel-pass', ['requirepass secret', 'sentinel sentinel-pass secret'], true],
      [
        'a sentinel-user and its password',
        ['requirepass secret', 'sentinel sentinel-user default', 'sentinel sentinel-pass secret'],
        true,
      ],
      ['a wrong sentinel-pass', ['requirepass secret', 'sentinel sentinel-pass wrong'], false],
    ] as const)('sentinels can reach each other only with valid credentials: %s', (_what, lines, isHeard) =>
      withPair(lines, PASSWORD, async (_primary, ...sentinels) => {
        for (const sentinel of sentinels) {
          await eventually(
            () => sentinel.cli('SENTINEL', 'SENTINELS', NAME),
            (text) =>
              text.includes('\nflags\n') &&
              (isHeard
                ? /\nflags\nsentinel\n/.test(text) && /\nlast-ok-ping-reply\n[0-9]{1,3}\n/.test(text)
                : /\nflags\ns_down/.test(text)),
          );
          expect(sentinel.cli('SENTINEL', 'CKQUORUM', NAME).slice(0, 10)).toBe(isHeard ? 'OK 2 usabl' : 'NOQUORUM 1');
        }
      }),
    );
  }));

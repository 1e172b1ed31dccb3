/**
 * Runs the same random commands on a real server and an engine server of the same version. Replication streams, AOFs
 * and replies must be byte-identical, except that timestamps have a tolerance. One test uses lazy expiry and another
 * active expiry.
 */
import * as fc from 'fast-check';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { ErrorReply, type Reply } from '../../engine/protocol/reply.ts';
import { encodeReply } from '../../engine/protocol/encode.ts';
import type { VersionName } from '../../engine/versions.ts';
import { requireRedis } from '../support/requireRedis.ts';
import { BINARY_VERSIONS, requireVersions } from '../support/versionPrograms.ts';
import { CLIENTS, ComparedServer } from './comparedServer.ts';
import {
  type CommandArgv,
  DATABASES,
  SHORT_LIFE_MS,
  anyBlockingCommand,
  anyKey,
  anyScan,
  anySelect,
  anyShortLived,
  anyTransaction,
  anyWatch,
  anyWrite,
  runsOf,
} from '../support/randomCommands.ts';
import { until } from '../support/serverState.ts';
import { fewerInCi } from '../support/tiers.ts';
import { sleep } from '../support/machine/testMachine.ts';
import { simulateEachTest } from '../support/machine/simulatedTest.ts';

const RUNS = runsOf(fewerInCi(36, 12));
const RUN_MS_MAX = 1000;
const PROPERTY_MS_MAX = 35_000;
const TEST_MS = 60_000 + RUNS * RUN_MS_MAX;
const PAUSE_MS = 500;
/** The tolerance for timestamps, because the two servers run a command at different times. */
const TOLERANCE_MS = 3000;

type Step =
  | {
      readonly kind: 'run';
      readonly client: number;
      readonly commands: readonly CommandArgv[];
      readonly isPipelined: boolean;
    }
  | { readonly kind: 'wait'; readonly database: number; readonly argv: CommandArgv }
  | {
      readonly kind: 'restore';
      readonly client: number;
      readonly from: string;
      readonly to: string;
      readonly options: CommandArgv;
    }
  /** A step that creates short-lived keys and waits until they have expired. */
  | { readonly kind: 'outlive'; readonly client: number; readonly commands: readonly CommandArgv[] };

const client = fc.nat({ max: CLIENTS - 1 });
const plain = fc.array(
  fc.oneof(
    { weight: 30, arbitrary: anyWrite },
    { weight: 4, arbitrary: anySelect },
    { weight: 2, arbitrary: anyWatch },
    anyScan,
    // This WAIT needs more replicas than exist, so it always adds an ACK request to the stream and times out. The
    // timeout must outlast the current event loop turn, or the client's next command would be propagated first.
    fc.constant<CommandArgv>(['WAIT', '2', '50']),
  ),
  { minLength: 1, maxLength: 4 },
);
const run = (commands: fc.Arbitrary<readonly CommandArgv[]>): fc.Arbitrary<Step> =>
  fc.record({ kind: fc.constant('run' as const), client, commands, isPipelined: fc.boolean() });
const popSome: fc.Arbitrary<readonly CommandArgv[]> = fc.integer({ min: 1, max: 6 }).chain((size) =>
  fc.integer({ min: 1, max: size }).map((count) => [
    ['DEL', 'pop'],
    ['SADD', 'pop', ...Array.from({ length: size }, (_, place) => `pop:${place}`)],
    ['SPOP', 'pop', String(count)],
    ['DEL', 'pop'],
  ]),
);
const restoreOptions = fc.constantFrom<CommandArgv[]>(
  ['0', 'REPLACE'],
  ['0'],
  ['1000000', 'REPLACE'],
  ['4000000000000', 'ABSTTL', 'replace'],
  ['1', 'ABSTTL', 'REPLACE'],
);

const step: fc.Arbitrary<Step> = fc.oneof(
  { weight: 12, arbitrary: run(plain) },
  { weight: 4, arbitrary: run(anyTransaction) },
  { weight: 1, arbitrary: run(popSome) },
  {
    weight: 3,
    arbitrary: fc.record({
      kind: fc.constant('wait' as const),
      database: fc.nat({ max: DATABASES - 1 }),
      argv: anyBlockingCommand,
    }),
  },
  { weight: 2, arbitrary: fc.record({ kind: fc.constant('outlive' as const), client, commands: anyShortLived }) },
  {
    weight: 1,
    arbitrary: fc.record({
      kind: fc.constant('restore' as const),
      client,
      from: anyKey,
      to: anyKey,
      options: restoreOptions,
    }),
  },
);
const steps = fc.array(step, { minLength: 1, maxLength: 40, size: 'max' });

const ran = (...commands: readonly CommandArgv[]): Step => ({ kind: 'run', client: 0, commands, isPipelined: false });

/** Regression cases: the shortest steps for each difference that random commands have found. */
const FOUND: readonly (readonly [string, readonly Step[]])[] = [
  [
    'WATCH of a key that has expired, and RESTORE over it',
    [
      ran(['SET', 't1', '1'], ['SET', 't2', '1', 'PX', String(SHORT_LIFE_MS)]),
      { kind: 'outlive', client: 0, commands: [] },
      ran(['WATCH', 't2']),
      { kind: 'restore', client: 0, from: 't1', to: 't2', options: ['0', 'REPLACE'] },
      ran(['MULTI'], ['EXEC']),
    ],
  ],
  ['the digest of a score with many digits', [ran(['ZADD', 'z1', '6.000000000000001', 'm', '1e17', 'n', '-0', 'o'])]],
  [
    'BLMOVE of a client that waits',
    [{ kind: 'wait', database: 0, argv: ['BLMOVE', 'l2', 'l1', 'LEFT', 'right', '0'] }, ran(['RPUSH', 'l2', '1'])],
  ],
  [
    'a group that reads several entries',
    [
      ran(
        ['XGROUP', 'CREATE', 'x1', 'g', '0', 'MKSTREAM'],
        ['XADD', 'x1', '1-1', 'f', 'v'],
        ['XADD', 'x1', '1-2', 'f', 'v'],
        ['XREADGROUP', 'GROUP', 'g', 'c', 'STREAMS', 'x1', '>'],
        ['XREADGROUP', 'GROUP', 'g', 'c', 'STREAMS', 'x1', '0'],
      ),
    ],
  ],
  [
    'trimming with references',
    [
      ran(
        ...['1-1', '2-1', '3-1', '4-1'].map((id) => ['XADD', 'x1', id, 'f', 'v']),
        ['XGROUP', 'CREATE', 'x1', 'g', '3'],
        ['XTRIM', 'x1', 'ACKED', 'MAXLEN', '~', '2'],
        ['XADD', 'x1', 'DELREF', 'MAXLEN', '~', '2', '5-1', 'f', 'v'],
        ['XADD', 'x1', 'MAXLEN', '1', 'ACKED', '6-1', 'f', 'v'],
        ['XTRIM', 'x1', 'MAXLEN', '1', 'DELREF'],
      ),
    ],
  ],
  [
    'a consumer that gets nothing',
    [
      ran(
        ['XGROUP', 'CREATE', 'x1', 'g', '0', 'MKSTREAM'],
        ['XREADGROUP', 'GROUP', 'g', 'c', 'STREAMS', 'x1', '>'],
        ['XREADGROUP', 'GROUP', 'g', 'd', 'STREAMS', 'x1', '0'],
        ['XADD', 'x1', '1-1', 'f', 'v'],
        ['XREADGROUP', 'GROUP', 'g', 'e', 'NOACK', 'STREAMS', 'x1', '>'],
      ),
    ],
  ],
  [
    'entries that are given back, deleted with their references, or sent again',
    [
      ran(
        ['XADD', 'x1', '5000000000000-0', 'f', 'v'],
        ['XADD', 'x1', 'IDMP', 'p', 'a', '*', 'f', 'v'],
        ['xadd', 'x1', 'IDMP', 'p', 'a', '*', 'f', 'v'],
        ['XADD', 'x1', 'IDMPAUTO', 'p', 'MAXLEN', '~', '5', '*', 'f', 'v'],
        ['XGROUP', 'CREATE', 'x1', 'g', '0'],
        ['XREADGROUP', 'GROUP', 'g', 'c', 'STREAMS', 'x1', '>'],
        ['XNACK', 'x1', 'g', 'FAIL', 'IDS', '1', '5000000000000-0'],
        ['XNACK', 'x1', 'g', 'FAIL', 'IDS', '1', '1-1'],
        ['XCFGSET', 'x1', 'IDMP-MAXSIZE', '5'],
        ['XCFGSET', 'x1', 'IDMP-MAXSIZE', '5'],
        ['XDELEX', 'x1', 'ACKED', 'IDS', '1', '5000000000000-0'],
        ['XACKDEL', 'x1', 'g', 'IDS', '2', '5000000000000-0', '5000000000000-1'],
      ),
    ],
  ],
  [
    'conditions about values',
    [
      ran(
        ['SET', 't1', 'a'],
        ['set', 't1', 'b', 'IFEQ', 'a'],
        ['Set', 't1', 'c', 'IFNE', 'a', 'EX', '1000'],
        ['set', 't1', 'get', 'IFEQ', 'c', 'GET'],
        ['delex', 't1', 'IFNE', 'a'],
        ['SET', 't2', 'a'],
        ['delex', 't2'],
      ),
    ],
  ],
  [
    'a SET with a time that has passed',
    [
      ran(
        ['SET', 't1', 'a'],
        ['set', 't1', 'b', 'exat', '1'],
        ['set', 't1', 'b', 'pxat', '1'],
        ['set', 't1', 'b', 'exat', '4000000000'],
      ),
    ],
  ],
  [
    'MSETEX',
    [
      ran(
        ['msetex', '2', 't1', 'a', 't2', 'b'],
        ['msetex', '2', 't1', 'a', 't2', 'b', 'ex', '1000', 'XX'],
        ['msetex', '1', 't1', 'c', 'NX'],
        ['msetex', '1', 't3', 'c', 'PXAT', '4000000000000', 'NX'],
      ),
    ],
  ],
  [
    'INCREX',
    [
      ran(
        ['increx', 't1'],
        ['increx', 't1', 'BYINT', '5', 'ex', '1000'],
        ['increx', 't1', 'UBOUND', '2'],
        ['increx', 't1', 'UBOUND', '2', 'SATURATE'],
        ['increx', 't1', 'BYFLOAT', '0.1', 'PERSIST'],
        ['increx', 't1', 'exat', '1'],
      ),
    ],
  ],
  [
    'a short life in the database of a client that waits',
    [
      ran(['SELECT', '2'], ['XGROUP', 'CREATE', 'x2', 'g', '0', 'MKSTREAM']),
      {
        kind: 'wait',
        database: 2,
        argv: ['XREADGROUP', 'GROUP', 'g', 'c', 'NOACK', 'BLOCK', '0', 'STREAMS', 'x2', '>'],
      },
      { kind: 'outlive', client: 0, commands: [['SET', 't1', '', 'PX', '10']] },
    ],
  ],
];

/** Matches a RESP argument that is a present-day Unix time in milliseconds. */
const TIME = /(?<=\r\n\$13\r\n)1[6-9][0-9]{11}(?=\r\n)/g;

const expectSameText = (what: string, ours: string, theirs: string, shape: (text: string) => string): void => {
  expect(shape(ours.replace(TIME, 'TIME')), what).toBe(shape(theirs.replace(TIME, 'TIME')));
  const times = [...theirs.matchAll(TIME)].map(([time]) => Number(time));
  for (const [place, [time]] of [...ours.matchAll(TIME)].entries()) {
    expect(Math.abs(Number(time) - (times[place] ?? NaN)), `${what}: a time`).toBeLessThan(TOLERANCE_MS);
  }
};

/** Masks the members that SPOP picks at random, so that only their number is compared. */
const popped = (text: string): string => text.replace(/pop:[0-9]/g, 'pop:N');

/** Sorts consecutive deletions, because active expiry and SCAN find expired keys in random order. */
const sortedDeletions = (text: string): string =>
  popped(text).replace(/(?:\*2\r\n\$(?:3\r\nDEL|6\r\nUNLINK)\r\n\$[0-9]+\r\n[a-z0-9]+\r\n)+/g, (run) =>
    run
      .split(/(?=\*2\r\n)/)
      .sort()
      .join(''),
  );

/** Encodes a reply with its arrays sorted, because SPOP and SCAN reply in any order, also inside EXEC. */
const sortedMembers = (reply: Reply): string =>
  Array.isArray(reply) ? `[${(reply as readonly Reply[]).map(sortedMembers).sort().join('')}]` : encodeReply(reply, 2);

const comparable = (argv: CommandArgv, reply: Reply): string => {
  const name = (argv[0] ?? '').toUpperCase();
  // The number of replicas that have acknowledged depends on timing.
  if (name === 'WAIT') return typeof reply;
  if (name === 'SPOP' || name === 'SCAN') return popped(sortedMembers(reply));
  if (name === 'EXEC' && Array.isArray(reply)) return (reply as readonly Reply[]).map(sortedMembers).join('');
  return reply instanceof ErrorReply ? `-${reply.text}` : popped(encodeReply(reply, 2));
};

const SETTINGS: readonly (readonly string[])[] = [
  [],
  ['--lazyfree-lazy-expire', 'yes', '--lazyfree-lazy-user-del', 'yes', '--lazyfree-lazy-server-del', 'yes'],
];

/** Returns the settings to test. Redis 7.0, 8.8 and Valkey 9 get all; one is enough for the versions in between. */
const settingsOf = (version: VersionName): typeof SETTINGS =>
  ['redis-7.0', 'redis-8.8', 'valkey-9'].includes(version) ? SETTINGS : SETTINGS.slice(1);

const compareStreams = (version: VersionName): void => {
  describe.each(settingsOf(version).map((directives) => [directives]))(
    `the replication stream compared with ${version}, with the options %j`,
    (directives) => {
      let redis: ComparedServer;
      let ours: ComparedServer;

      beforeEach(async () => {
        redis = await ComparedServer.start(`real ${version}`, directives);
        ours = await ComparedServer.start(`our ${version}`, directives);
      });
      afterEach(async () => {
        await redis?.stop();
        await ours?.stop();
      });

      const both = <Value>(ask: (server: ComparedServer) => Promise<Value>): Promise<[Value, Value]> =>
        Promise.all([ask(ours), ask(redis)]);

      const onBoth = async (place: number, argv: CommandArgv): Promise<void> => {
        const [left, right] = await both((server) => server.run(place, argv));
        expect(comparable(argv, left), `the reply to ${JSON.stringify(argv)}`).toBe(comparable(argv, right));
      };

      /**
       * Runs a command on both servers, then waits for any active expiry, so that both streams have its deletions at
       * the same position.
       */
      const settled = async (place: number, argv: CommandArgv, isActive: boolean): Promise<void> => {
        await onBoth(place, argv);
        if (isActive) await both((server) => server.untilExpiredAreGone());
      };

      const take = async (one: Step, isActive: boolean): Promise<void> => {
        switch (one.kind) {
          case 'run':
            if (!isActive && one.isPipelined)
              return void (await Promise.all(one.commands.map((argv) => onBoth(one.client, argv))));
            for (const argv of one.commands) await settled(one.client, argv, isActive);
            return;
          case 'outlive':
            for (const argv of one.commands) await settled(one.client, argv, isActive);
            await sleep(SHORT_LIFE_MS + 2);
            return;
          case 'wait': {
            const [left, right] = await both((server) => server.wait(one.database, one.argv));
            expect(left).toBe(right);
            return;
          }
          case 'restore': {
            // Send DUMP to both servers, because it deletes an expired key. Both then restore the real server's
            // payload.
            const [, payload] = await both((server) => server.command('DUMP', one.from));
            if (typeof payload !== 'string') return;
            const [ttl = '0', ...options] = one.options;
            await onBoth(one.client, ['RESTORE', one.to, ttl, payload, ...options]);
          }
        }
      };

      const compareRun = async (all: readonly Step[], isActive: boolean): Promise<void> => {
        const sorted =
          isActive || all.some((one) => 'commands' in one && one.commands.some(([name]) => name === 'SCAN'))
            ? sortedDeletions
            : popped;
        // Valkey keeps the client's letter case in some commands that Redis rewrites for propagation.
        const shape = (text: string): string =>
          version.startsWith('valkey') ? sorted(text).toLowerCase() : sorted(text);
        await both((server) => server.reset());
        for (const one of all) {
          await take(one, isActive);
          await both((server) => server.settleWaiters());
          if (isActive) await both((server) => server.untilExpiredAreGone());
        }
        const [left, right] = await both((server) => server.takeText());
        expectSameText('the stream', left.stream, right.stream, shape);
        expectSameText('the append-only file', left.file, right.file, shape);
        const [answers, expected] = [ours.answersToWaiters(), redis.answersToWaiters()];
        expect(answers.map((reply) => (reply === undefined ? 'waits' : encodeReply(reply, 2)))).toEqual(
          expected.map((reply) => (reply === undefined ? 'waits' : encodeReply(reply, 2))),
        );
        const [ourDigest, theirDigest] = await both((server) => server.command('DEBUG', 'DIGEST'));
        expect(ourDigest).toEqual(theirDigest);
      };

      const check = async (isActive: boolean): Promise<void> => {
        await both((server) => server.command('DEBUG', 'SET-ACTIVE-EXPIRE', isActive ? '1' : '0'));
        await fc.assert(
          fc.property(steps, (all) => compareRun(all, isActive)),
          // Other versions get fewer runs, because they share most of their behaviour with Redis 7.0.
          {
            numRuns: version === 'redis-7.0' ? RUNS : Math.ceil(RUNS / 3),
            plugins: [fc.interruptAfterTimeLimit(PROPERTY_MS_MAX + RUNS * RUN_MS_MAX)],
          },
        );
      };

      test.each(FOUND)('the replication stream and the AOF match the real server for %s', async (_what, all) => {
        await both((server) => server.command('DEBUG', 'SET-ACTIVE-EXPIRE', '0'));
        await compareRun(all, false);
      });
      test(
        'random commands give the same stream, AOF and replies as the real server with lazy expiry',
        () => check(false),
        TEST_MS,
      );
      test(
        'random commands give the same stream, AOF and replies as the real server with active expiry',
        () => check(true),
        TEST_MS,
      );

      test(
        'a WAIT that times out during CLIENT PAUSE still requests an ACK after the pause',
        async () => {
          const offset = async (server: ComparedServer): Promise<number> =>
            Number(/master_repl_offset:([0-9]+)/.exec(String(await server.command('INFO', 'replication')))?.[1] ?? NaN);
          await both((server) => server.reset());
          await onBoth(0, ['SET', 't1', '1']);
          await onBoth(0, ['CLIENT', 'PAUSE', String(PAUSE_MS), 'WRITE']);
          const before = await both(offset);
          await onBoth(0, ['WAIT', '2', '1']);
          expect(await both(offset), 'the stream stands still').toEqual(before);
          await until(
            () => both(offset),
            (now) => now.every((place, index) => place > (before[index] as number)),
          );
          const [left, right] = await both((server) => server.takeText());
          expectSameText('the stream', left.stream, right.stream, popped);
        },
        TEST_MS,
      );
    },
  );
};

simulateEachTest();

requireRedis(() => compareStreams('redis-7.0'));
// Redis 6.2 is left out: it wraps commands in MULTI by other rules, which are not modelled. `redis6.test.ts` compares
// the rest of its stream and its single file.
requireVersions(() =>
  fewerInCi(BINARY_VERSIONS.filter((version) => version !== 'redis-7.0' && version !== 'redis-6.2').reverse()).forEach(
    compareStreams,
  ),
);

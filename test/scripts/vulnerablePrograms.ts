/**
 * Generates small programs from pieces whose weaknesses follow from the protocol. Each piece states which faults at
 * which of its commands break its assertion, and has a remedy that no fault breaks.
 */
import assert from 'node:assert/strict';
import { Redis } from 'ioredis';
import { createClient } from 'redis';
import type { SimulateOptions, Simulation } from '../../scenarios/api/test.ts';
import { RandomStreams } from '../../sim/base/random/streams.ts';
import { ignore } from './clients.ts';

export interface Program {
  readonly pieces: readonly (keyof typeof PIECES)[];
  readonly library: 'ioredis' | 'node-redis';
  readonly deployment: 'standalone' | 'sentinel' | 'cluster' | 'managed';
  /** Whether the pieces run in a task, which can be paused and killed. */
  readonly isTask: boolean;
  readonly leaseMs: 1000 | 20_000;
  readonly seed: number;
}

type Send = (...argv: (string | number)[]) => Promise<unknown>;

interface Context {
  /** Sends a command until it has a reply. */
  readonly send: Send;
  /** Reads without a fault, in the assertions. */
  readonly read: Send;
  readonly isFixed: boolean;
  readonly leaseMs: number;
  /** The requests to a mocked payment provider, by their idempotency keys. */
  readonly payments: Set<unknown>;
}

interface Piece {
  /** The pairs that break the piece, as `PATTERN FAULT`. */
  readonly breaks: readonly string[];
  setUp?(context: Context): Promise<unknown>;
  run(context: Context): Promise<unknown>;
  /** `result` is undefined if the piece did not finish. */
  check(context: Context, result: { readonly value: unknown } | undefined): Promise<void>;
}

const ONCE = "if redis.call('sadd', KEYS[2], 'x') == 1 then redis.call('incr', KEYS[1]) end return 1";
const PUT = "if ARGV[1] == 'checks' and redis.call('exists', KEYS[2]) == 0 then return 0 end";
const LATE = `${PUT} redis.call('set', KEYS[1], 1 - redis.call('exists', KEYS[2])) return 1`;

const payOnce = async ({ send, isFixed, payments }: Context): Promise<void> => {
  if ((await send('GET', '{k}paid')) !== null) return;
  payments.add(isFixed ? 'order' : payments.size);
  await send('SET', '{k}paid', 1);
};

const PIECES = {
  count: {
    breaks: ['INCR {k}count replyLost'],
    run: ({ send, isFixed }) => (isFixed ? send('EVAL', ONCE, 2, '{k}count', '{k}seen') : send('INCR', '{k}count')),
    check: async ({ read }) => assert.ok(Number(await read('GET', '{k}count')) <= 1, 'counted twice'),
  },
  expire: {
    breaks: ['SET {k}rate killed', 'EXPIRE {k}rate killedBefore', 'EXPIRE {k}rate primaryLost'],
    run: ({ send, isFixed }) =>
      isFixed
        ? send('SET', '{k}rate', 1, 'EX', 3600)
        : send('SET', '{k}rate', 1).then(() => send('EXPIRE', '{k}rate', 3600)),
    check: async ({ read }) => assert.notEqual(await read('TTL', '{k}rate'), -1, 'no expiry'),
  },
  pop: {
    breaks: ['LPOP {k}jobs replyLost', 'LPOP {k}jobs killed'],
    setUp: ({ read }) => read('RPUSH', '{k}jobs', 'job'),
    run: ({ send, isFixed }) =>
      isFixed ? send('LMOVE', '{k}jobs', '{k}busy', 'LEFT', 'LEFT') : send('LPOP', '{k}jobs'),
    check: async ({ read }, result) =>
      assert.ok(result?.value === 'job' || (await read('EXISTS', '{k}jobs', '{k}busy')) === 1, 'popped and lost'),
  },
  claim: {
    breaks: ['SET {k}owner replyLost'],
    run: async ({ send, isFixed }) =>
      isFixed
        ? [null, 'me'].includes((await send('SET', '{k}owner', 'me', 'NX', 'GET')) as string)
        : (await send('SET', '{k}owner', 'me', 'NX')) === 'OK',
    check: async (_, result) => assert.notEqual(result?.value, false, 'claimed by nobody'),
  },
  lease: {
    breaks: ['SET {k}lease paused', 'SET {k}lease primaryLost', 'EVAL {k}late delayed'],
    run: async ({ send, isFixed, leaseMs }) => {
      await send('SET', '{k}lease', 1, 'PX', leaseMs);
      await send('EVAL', LATE, 2, '{k}late', '{k}lease', isFixed ? 'checks' : 'trusts');
    },
    check: async ({ read }) => assert.notEqual(await read('GET', '{k}late'), '1', 'wrote without the lease'),
  },
  pay: {
    breaks: ['SET {k}paid killedBefore'],
    run: payOnce,
    check: async (context, result) => {
      if (result === undefined) await payOnce(context);
      assert.equal(context.payments.size, 1, 'paid twice');
    },
  },
} satisfies Record<string, Piece>;

export const generatePrograms = (seed: number, count: number): readonly Program[] => {
  const random = new RandomStreams(seed).named('vulnerable programs');
  const names = Object.keys(PIECES) as (keyof typeof PIECES)[];
  return Array.from({ length: count }, (_, index) => {
    const deployment = (['standalone', 'sentinel', 'standalone', 'cluster', 'standalone', 'managed'] as const)[
      index % 6
    ];
    const pieces = [...new Set([names[index % names.length], random.pick(names), random.pick(names)])];
    return {
      pieces: pieces as Program['pieces'],
      deployment: deployment as Program['deployment'],
      library: deployment === 'standalone' && random.below(2) === 0 ? 'node-redis' : 'ioredis',
      isTask: random.below(3) > 0,
      leaseMs: random.pick([1000, 20_000] as const),
      seed: 1 + random.below(1000),
    };
  });
};

/** The pairs that must be reported, as `PATTERN FAULT` and the shortest length that breaks the program. */
export const vulnerablePairs = ({ pieces, isTask, deployment, leaseMs }: Program): readonly string[] =>
  pieces
    .flatMap((name) => PIECES[name].breaks)
    .filter(
      (pair) => (isTask || !/paused|killed/.test(pair)) && (deployment !== 'standalone' || !/primaryLost/.test(pair)),
    )
    .map((pair) => (/paused|delayed/.test(pair) ? `${pair} ${leaseMs === 1000 ? 3000 : 40_000}` : pair))
    .sort();

const connect = async (sim: Simulation, { library, deployment }: Program): Promise<Send> => {
  if (library === 'node-redis') {
    const client = await createClient({ url: sim.url }).on('error', ignore).connect();
    const send: Send = (...argv) => client.sendCommand(argv.map(String)).catch(() => send(...argv));
    return send;
  }
  const options = { maxRetriesPerRequest: null };
  const client =
    deployment === 'cluster'
      ? new Redis.Cluster(sim.nodes)
      : deployment === 'sentinel'
        ? new Redis({ ...sim.sentinel, ...options })
        : new Redis(sim.url, options);
  client.on('error', ignore);
  const send: Send = (name, ...args) =>
    client.call(String(name).toLowerCase(), ...args).catch(() => sim.sleep(100).then(() => send(name, ...args)));
  return send;
};

export const optionsOf = ({ deployment, seed }: Program): SimulateOptions => ({ deployment, seeds: [seed] });

/** Returns the body of a test. `underFaults` runs the program's work with a sweep or with a single fault. */
export const bodyOf =
  (program: Program, isFixed: boolean, underFaults: (sim: Simulation, work: () => unknown) => Promise<unknown>) =>
  async (sim: Simulation): Promise<void> => {
    const pieces: readonly Piece[] = program.pieces.map((name) => PIECES[name]);
    const read = await connect(sim, program);
    const context = { send: read, read, isFixed, leaseMs: program.leaseMs, payments: new Set() };
    const results = new Map<Piece, { value: unknown }>();
    for (const piece of pieces) await piece.setUp?.(context);
    const work = async (): Promise<void> => {
      const send = program.isTask ? await connect(sim, program) : read;
      for (const piece of pieces) results.set(piece, { value: await piece.run({ ...context, send }) });
    };
    await underFaults(sim, () => (program.isTask ? sim.spawn('a', work) : work()));
    for (const piece of pieces) await piece.check(context, results.get(piece));
  };

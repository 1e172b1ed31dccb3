/**
 * Tests `killedBefore` with generated sequences of writes and callbacks. What a process did before the command that is
 * hit must have happened, and nothing that it wrote or scheduled afterwards.
 */
import { once } from 'node:events';
import { mkdtempDisposableSync } from 'node:fs';
import { createServer as createHttpServer } from 'node:http';
import { type Socket, connect, createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Redis } from 'ioredis';
import { expect, test } from 'vitest';
import type { SimulateError, Simulation } from '../../scenarios/api/test.ts';
import { RandomStreams } from '../../sim/base/random/streams.ts';
import { faultlineAt } from '../support/inProcess.ts';
import { SEED } from '../support/seed.ts';
import { fewerInCi } from '../support/tiers.ts';
import { ignore } from './clients.ts';
import { type Body, failureOf, recordingOf, run } from './helpers.ts';

const WAYS = ['first', 'second', 'peer'] as const;
const GAPS = ['none', 'none', 'immediate', 'timer', 'written'] as const;

/** One write of numbered items to one of two Redis connections, or to another machine. */
interface Write {
  readonly way: (typeof WAYS)[number];
  readonly items: readonly number[];
  /** What the process awaits after the write. */
  readonly gap: (typeof GAPS)[number];
}

const random = new RandomStreams(SEED).named('killedBefore');
const cases = Array.from({ length: fewerInCi(400, 40) }, (_, index) => {
  let count = 0;
  const writes = Array.from({ length: 6 }, (_unused, place): Write => {
    const items = Array.from({ length: 1 + random.below(3) }, () => count++);
    return { way: place === index % 6 ? 'first' : random.pick(WAYS), items, gap: random.pick(GAPS) };
  });
  const commands = writes.flatMap(({ way, items }) => (way === 'peer' ? [] : items));
  const nth = 1 + random.below(commands.length);
  return { index, writes, commands, nth, hit: commands[nth - 1] as number };
});

const io = (sim: Simulation) => new Redis(sim.url).on('error', ignore);

const open = async ({ host, port }: { host: string; port: number }): Promise<Socket> => {
  const socket = connect(port, host).on('error', ignore).resume();
  await once(socket, 'connect');
  return socket;
};

const bodyOf =
  ({ writes, commands, nth, hit }: (typeof cases)[number]): Body =>
  async (sim) => {
    let received = '';
    const resumedAfter: Write[] = [];
    const accept = (socket: Socket) => socket.on('error', ignore).on('data', (chunk) => (received += chunk));
    await sim.spawn('b', () => once(createServer(accept).listen(4000), 'listening'));
    await sim.atCommand('SADD done', 'killedBefore', { nth });
    const result = await sim.spawn('a', async () => {
      const [first, second] = [await open(sim.node('primary')), await open(sim.node('primary'))];
      const sockets = { first, second, peer: await open({ host: 'b', port: 4000 }) };
      for (const write of writes) {
        const { way, items, gap } = write;
        const text = items.map((item) => (way === 'peer' ? `${item} ` : `SADD done ${item}\r\n`)).join('');
        const written = new Promise((resolve) => sockets[way].write(text, resolve));
        if (gap === 'none') continue;
        await (gap === 'written' ? written : gap === 'timer' ? sim.sleep(1) : new Promise(setImmediate));
        resumedAfter.push(write);
      }
      await sim.sleep(10);
      return 'survived';
    });
    await sim.sleep(100);
    const executed = await sim.node('primary').call<string[]>('SMEMBERS', 'done');
    const toPeer = writes.flatMap(({ way, items }) => (way === 'peer' ? items : []));
    expect({ result, executed: new Set(executed.map(Number)), received, resumedAfter }).toEqual({
      result: undefined,
      executed: new Set(commands.filter((item) => item < hit)),
      received: toPeer.flatMap((item) => (item < hit ? `${item} ` : [])).join(''),
      resumedAfter: writes.filter(({ gap, items }) => gap !== 'none' && items.every((item) => item < hit)),
    });
  };

test.for(cases)('exactly what precedes command $nth of sequence $index happens', (one) =>
  run(bodyOf(one), { seeds: [1 + one.index] }),
);

test.for(cases.slice(0, fewerInCi(40, 3)))('the recording of sequence $index replays exactly', async (one) => {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'faultline-killed-before-'));
  const body: Body = async (sim) => {
    await bodyOf(one)(sim);
    throw new Error('planted');
  };
  const error = await failureOf(body, { saveTo: folder.path });
  expect(error.message).toMatch(/^planted/);
  const { out } = await faultlineAt({}, 'replay', recordingOf(error), '--json');
  expect(JSON.parse(out)).toMatchObject({ replayed: { hashAsSaved: true }, strikes: [{ resolved: 'a' }] });
});

test.for([
  ['MULTI', []],
  ['EXEC', ['queued']],
  ['INCR n', ['queued']],
] as const)('a transaction is not executed if its sender dies before %s', ([pattern, expected]) =>
  run(async (sim) => {
    const reached: string[] = [];
    await sim.atCommand(pattern, 'killedBefore');
    await sim.spawn('a', async () => {
      const socket = await open(sim.node('primary'));
      socket.write('MULTI\r\nINCR n\r\n');
      await sim.sleep(10);
      reached.push('queued');
      socket.write('EXEC\r\n');
      await new Promise(setImmediate);
      reached.push('sent');
    });
    await sim.sleep(100);
    expect([reached, await io(sim).get('n')]).toEqual([expected, null]);
  }),
);

test.for([
  ['before', 200],
  ['after', 'fetch failed'],
] as const)('an HTTP response that is written %s the command, in the same turn, gives %s', ([order, expected]) =>
  run(async (sim) => {
    await sim.spawn('a', async () => {
      const redis = io(sim);
      await redis.ping();
      const server = createHttpServer((_, response) => {
        if (order === 'before') response.end();
        void redis.set('k', 1);
        if (order === 'after') response.end();
      });
      await once(server.listen(3000), 'listening');
    });
    await sim.atCommand('SET k', 'killedBefore');
    const outcome = await fetch('http://a:3000/').then(
      ({ status }) => status,
      ({ message }: Error) => message,
    );
    await sim.sleep(100);
    expect([outcome, await io(sim).get('k')]).toEqual([expected, null]);
  }),
);

test('a sweep kills the sender before MULTI, EXEC and a blocking command that gets no reply', async () => {
  const error = await failureOf(async (sim) => {
    const work = async () => {
      const redis = io(sim);
      await redis.multi().incr('n').exec();
      redis.blpop('jobs', 0).catch(ignore);
      await sim.sleep(5);
    };
    const { status } = await sim.everyFault(() => sim.spawn('a', work), { kinds: ['killedBefore'], recovery: false });
    expect(status).toBe('fulfilled');
  });
  const commands = (error as SimulateError).failures.map(({ command }) => command);
  expect(commands).toEqual(['MULTI (INCR n)', 'EXEC (INCR n)', 'BLPOP jobs']);
  expect(error.message).toContain("The process on 'a' was killed just before it sent the command.");
  expect(error.message).not.toContain('send it again');
});

/**
 * Tests which replies a script gets in one read. Real Node.js and Redis give those of one tick together, which
 * `test/support/twin/commonCasePrograms.mjs` compares.
 */
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { type Socket, connect } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { Redis } from 'ioredis';
import { expect, onTestFinished, test } from 'vitest';
import type { Simulation } from '../../scenarios/api/test.ts';
import { ignore } from './clients.ts';
import { run } from './helpers.ts';
import { sample } from '../support/sample.ts';

type Exchange = readonly [command: string, reply: string];
type Tick = readonly Exchange[];

/** Commands on the key `k<index>`, with their replies. */
const COMMANDS = {
  incr: (index: number): Exchange => [`INCR k${index}`, ':1\r\n'],
  get: (index: number): Exchange => [`GET k${index}`, '$-1\r\n'],
  set: (index: number): Exchange => [`SET k${index} ${'x'.repeat(900)}`, '+OK\r\n'],
  script: (index: number): Exchange => [`EVAL "for i = 1, 200 do end return 7" 1 k${index}`, ':7\r\n'],
} as const;
const TICKS = fc
  .array(fc.constantFrom(...Object.values(COMMANDS)), { minLength: 2, maxLength: 8 })
  .map((makers) => makers.map((make, index) => make(index)));

const repliesTo = (tick: Tick): string => tick.map(([, reply]) => reply).join('');
const patternOf = (tick: Tick, index: number): string => `${tick[index]?.[0].split(' ')[0]} k${index}`;
const send = (socket: Socket, tick: Tick): void => tick.forEach(([command]) => socket.write(`${command}\r\n`));

/** Opens a socket, and collects its reads and their times. */
const open = async (sim: Simulation) => {
  const { host, port } = sim.node('primary');
  const [socket, reads, times] = [connect(port, host).on('error', ignore), [] as string[], [] as number[]];
  socket.on('data', (chunk) => void (reads.push(String(chunk)), times.push(performance.now())));
  await once(socket, 'connect');
  return { socket, reads, times };
};

const openInTask = (sim: Simulation) => sim.spawn('a', () => open(sim)) as ReturnType<typeof open>;

test.for(['standalone', 'managed'] as const)(
  'with seed 1, the replies to one tick arrive in one read: %s',
  (deployment) =>
    run(
      async (sim) => {
        for (const tick of sample(TICKS, 30)) {
          const { socket, reads } = await open(sim);
          send(socket, tick);
          await sim.sleep(5);
          expect(reads).toEqual([repliesTo(tick)]);
          await sim.node('primary').call('FLUSHALL');
        }
      },
      { deployment },
    ),
);

test('each of many connections that are written in turn gets one read', () =>
  run(async (sim) => {
    const all = await Promise.all(Array.from({ length: 25 }, () => open(sim)));
    for (const word of ['a', 'b']) for (const { socket } of all) socket.write(`ECHO ${word}\r\n`);
    await sim.sleep(5);
    for (const { reads } of all) expect(reads).toEqual(['$1\r\na\r\n$1\r\nb\r\n']);
  }));

test('other seeds vary the reads, and a seed repeats its own', async () => {
  const tick = [COMMANDS.incr(0), COMMANDS.get(1)];
  const countReads = async (): Promise<number[]> => {
    const counts: number[] = [];
    const body = async (sim: Simulation): Promise<void> => {
      const { socket, reads } = await open(sim);
      send(socket, tick);
      await sim.sleep(10);
      expect(reads.join('')).toBe(repliesTo(tick));
      counts.push(reads.length);
    };
    await run(body, { seeds: 30 });
    return counts;
  };
  const counts = await countReads();
  expect(counts.filter((count) => count === 1).length).toBeGreaterThan(15);
  expect(counts.filter((count) => count === 2).length).toBeGreaterThan(3);
  expect(await countReads()).toEqual(counts);
});

test('a single reply does not wait, and one ahead of a blocking command waits for less than a millisecond', () =>
  run(async (sim) => {
    for (const [commands, msMax] of [
      [['PING'], 0.02],
      [['PING', 'BLPOP absent 0'], 0.6],
    ] as const) {
      const { socket, reads, times } = await open(sim);
      const sentAt = performance.now();
      for (const command of commands) socket.write(`${command}\r\n`);
      await sim.sleep(5);
      expect(reads).toEqual(['+PONG\r\n']);
      expect(times[0]).toBeLessThan(sentAt + msMax);
    }
  }));

test.for(['during', 'after'])(
  'a reply that waits for another is read before its connection ends: %s the body',
  async (when) => {
    let reads: readonly string[] = [];
    await run(async (sim) => {
      const opened = await open(sim);
      ({ reads } = opened);
      for (const command of ['QUIT', 'PING']) opened.socket.write(`${command}\r\n`);
      if (when === 'during') await sim.sleep(5);
    });
    expect(reads).toEqual(['+OK\r\n']);
  },
);

test('a full read does not wait', () =>
  run(async (sim) => {
    const { socket, times } = await open(sim);
    await sim.node('primary').call('SETRANGE', 'big', '70000', 'x');
    const sentAt = performance.now();
    for (const command of ['GET big', 'BLPOP absent 0']) socket.write(`${command}\r\n`);
    await sim.sleep(5);
    expect(times[0]).toBeLessThan(sentAt + 0.5);
  }));

test('a process that was paused finds the replies of that time in one read', () =>
  run(async (sim) => {
    const { socket, reads } = await openInTask(sim);
    await sim.spawn('a', () => void socket.write('BLPOP absent 0.2\r\nBLPOP absent 0.2\r\n'));
    await sim.sleep(5);
    await sim.pause('a', { forMs: 1000 });
    await sim.sleep(1100);
    expect(reads).toEqual(['*-1\r\n*-1\r\n']);
  }));

test('the messages that one tick has published arrive in one read, and a single one does not wait', () =>
  run(async (sim) => {
    const [subscriber, publisher] = [await open(sim), await open(sim)];
    await once(subscriber.socket, 'data', void subscriber.socket.write('SUBSCRIBE news\r\n'));
    for (const count of [1, 2, 3, 6]) {
      subscriber.reads.length = 0;
      for (let index = 0; index < count; index++) publisher.socket.write('PUBLISH news x\r\n');
      await sim.sleep(5);
      expect(subscriber.reads).toEqual(['*3\r\n$7\r\nmessage\r\n$4\r\nnews\r\n$1\r\nx\r\n'.repeat(count)]);
      expect(subscriber.times.at(-1)).toBeLessThanOrEqual(publisher.times.at(-1) as number);
    }
  }));

/** Returns ticks, each with the index of the command to hit. */
const faultsIn = (lengthMax: number): readonly (readonly [Tick, number])[] =>
  sample(
    TICKS.map((tick) => tick.slice(0, lengthMax)).chain((tick) => fc.tuple(fc.constant(tick), fc.nat(tick.length - 1))),
    12,
  );

test('the replies behind a delayed command arrive in one read, also those to later ticks', async () => {
  for (const [tick, hit] of faultsIn(8))
    await run(async (sim) => {
      const { socket, reads } = await open(sim);
      await sim.atCommand(patternOf(tick, hit), 'delayed', { forMs: 100 });
      send(socket, tick);
      await sim.sleep(50);
      socket.write('PING\r\n');
      await sim.sleep(100);
      expect(reads).toEqual([repliesTo(tick.slice(0, hit)), `${repliesTo(tick.slice(hit))}+PONG\r\n`].filter(Boolean));
    });
});

test.for(['requestLost', 'replyLost', 'paused', 'killed'] as const)(
  'with %s at one command of a tick, the replies ahead of it are read first, and no others',
  async (fault) => {
    // The server sends the replies to a longer tick in common segments, which a process reads whole or not at all.
    for (const [tick, hit] of faultsIn(fault.endsWith('Lost') ? 8 : 3))
      await run(async (sim) => {
        const { socket, reads } = await openInTask(sim);
        await sim.atCommand(patternOf(tick, hit), fault);
        void sim.spawn('a', () => send(socket, tick));
        await sim.sleep(100);
        expect(reads.join('')).toBe(repliesTo(tick.slice(0, hit)));
        await sim.sleep(3000);
        expect(reads.join('')).toBe(repliesTo(fault === 'paused' ? tick : tick.slice(0, hit)));
      });
  },
);

test('a fault finds the reply ahead read also if its command is sent late, or is the nth', () =>
  run(async (sim) => {
    const all = await Promise.all(Array.from({ length: 25 }, () => openInTask(sim)));
    await sim.atCommand('INCR 0:*', 'killed', { nth: 2 });
    void sim.spawn('a', () => {
      for (const key of ['a', 'b']) all.forEach(({ socket }, index) => socket.write(`INCR ${index}:${key}\r\n`));
    });
    await sim.sleep(5);
    expect(all[0]?.reads).toEqual([':1\r\n']);
  }));

test('a kill at one message of several finds those ahead read', () =>
  run(async (sim) => {
    const { socket, reads } = await openInTask(sim);
    await sim.spawn('a', () => once(socket, 'data', void socket.write('SUBSCRIBE news\r\n')));
    const publisher = await open(sim);
    await sim.atCommand('SUBSCRIBE news', 'killed', { nth: 2 });
    for (const word of ['first', 'second']) publisher.socket.write(`PUBLISH news ${word}\r\n`);
    await sim.sleep(5);
    expect(reads.join('').match(/first|second/g)).toEqual(['first']);
  }));

test('a program of sim.start gets the replies to one tick in one read', () => {
  const folder = mkdtempSync(join(tmpdir(), 'faultline-reads-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  writeFileSync(
    join(folder, 'reads.mjs'),
    `import { connect } from 'node:net';
    const { hostname, port } = new URL(process.env.REDIS_URL);
    const socket = connect(port, hostname, () => ['INCR a', 'INCR a'].forEach((line) => socket.write(line + '\\r\\n')));
    socket.once('data', (chunk) => socket.write('SET read ' + JSON.stringify(String(chunk)) + '\\r\\n'));`,
  );
  return run(async (sim) => {
    await sim.start('a', join(folder, 'reads.mjs'));
    expect(await sim.until(() => sim.node('primary').call('GET', 'read'))).toBe(':1\r\n:2\r\n');
  });
});

test.for([false, true])('the clean-up of a release forgets the next token unless it is awaited: %s', (isAwaited) =>
  run(async (sim) => {
    const redis = new Redis(sim.url);
    let token: string | undefined;
    const acquire = async (mine: string) => void ((await redis.set('lease', mine, 'NX')) && (token = mine));
    await acquire('first');
    const released = redis
      .del('lease')
      .catch(ignore)
      .finally(ignore)
      .then(() => (token = undefined));
    if (isAwaited) await released;
    await acquire('second');
    await released;
    expect(token).toBe(isAwaited ? 'second' : undefined);
  }),
);

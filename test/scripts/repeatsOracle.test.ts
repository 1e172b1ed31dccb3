/** Tests which commands `sim.everyFault` leaves out as repeats, with generated loops whose distinct commands are known. */
import { Redis } from 'ioredis';
import { createClient } from 'redis';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { Simulation } from '../../scenarios/api/test.ts';
import { RandomStreams } from '../../sim/base/random/streams.ts';
import { SEED } from '../support/seed.ts';
import { fewerInCi } from '../support/tiers.ts';
import { ignore } from './clients.ts';
import { failureOf, run } from './helpers.ts';

type Argv = readonly [string, ...(string | Buffer)[]];

const random = new RandomStreams(SEED).named('repeats');
const hex = (length: number) => Buffer.from(random.bytes(length), 'latin1').toString('hex').slice(0, length);
const uuid = () => [8, 4, 4, 4, 12].map(hex).join('-');

/** Groups of words that name different things. */
const NAMES = [
  ['open', 'lock', 'charge', 'close'],
  ['이름', '메일', '재고', '도시'],
  ['имя', 'почта', 'склад', 'город'],
  ['名', '姓', '市', '国'],
  ['🍎', '🍐', '🍊', '🍋'],
  ['résumé', 'rèsumè', 'rêsumê', 'rësumë'],
  ['s3upload', 's3delete', 's3list', 's3copy'],
  ['add12345', 'fee12345', 'bad12345', 'cab12345'],
  ['deadbeef', 'cafebabe', 'feedface', 'decade-fade'],
  ['getUserByIdAsXmlDoc', 'setUserByIdAsXmlDoc', 'delUserByIdAsXmlDoc', 'putUserByIdAsXmlDoc'],
  ['a b', 'a*b', 'a?b', "a'b"],
  ['w', 'x', 'y', 'z'].map((letter) => `${'long'.repeat(50)}${letter}`),
];

/** Each returns an ID, which does not make a command a different one. */
const IDS = [
  () => String(random.below(1_000_000)),
  () => String((random.below(2000) - 1000) / 8),
  uuid,
  () => uuid().toUpperCase(),
  () => `${hex(30)}1f`,
];

/** Each puts a name and an ID into a command. The kind of the reply is the same for all of them. */
const PLACES: Readonly<Record<string, (name: string, id: string) => Argv>> = {
  key: (name, id) => ['INCR', `shop:${name}:${id}`],
  'second key': (name, id) => ['MGET', `cart:${id}`, name],
  field: (name, id) => ['HINCRBY', `account:${id}`, name, '1'],
  'later field': (name, id) => ['HMGET', 'account', ...'abcdefgh', name, id],
  member: (name, id) => ['SISMEMBER', 'roles', `${name}/${id}`],
  'scored member': (name, id) => ['ZINCRBY', `rank:${id}`, '1', name],
  value: (name, id) => ['SET', 'state', JSON.stringify({ name, id })],
  'argument of a script': (name, id) => ['EVAL', 'return 1', '1', `job:${id}`, name],
  'binary argument': (name, id) => ['SET', `job:${id}`, Buffer.concat([Buffer.from([0x92, 0]), Buffer.from(name)])],
  channel: (name, id) => ['PUBLISH', name, id],
};

const io = (sim: Simulation) => new Redis(sim.url).on('error', ignore);

let printed = '';
beforeEach(() => {
  printed = '';
  vi.spyOn(process.stderr, 'write').mockImplementation((text) => Boolean((printed += String(text))));
});
afterEach(() => vi.restoreAllMocks());

/** Returns the number of commands at which a sweep tries its fault. `prepare` returns the function to sweep. */
const triedIn = async (prepare: (sim: Simulation) => Promise<() => unknown>, repeats = 1): Promise<number> => {
  await run(async (sim) => sim.everyFault(await prepare(sim), { kinds: ['replyLost'], repeats }));
  return Number(/passed \d+ faults? at (\d+) command/.exec(printed)?.[1]);
};

const loops = Array.from({ length: fewerInCi(240, 24) }, (_, index) => {
  const [place, commandOf] = random.pick(Object.entries(PLACES));
  const [names = [], nextId] = [NAMES[index % NAMES.length]?.slice(0, 2 + random.below(3)), random.pick(IDS)];
  const commands = random.shuffle([...names, ...names, ...names]).map((name) => commandOf(name, nextId()));
  return { place, names, commands, isQueued: random.below(4) === 0 };
});

test.for(loops)('a loop is tried once for each $place of $names', async ({ names, commands, isQueued }) => {
  const tried = await triedIn(async (sim) => {
    const redis = io(sim);
    return async () => {
      for (const [name, ...args] of commands)
        await (isQueued ? redis.multi().get('first').call(name, args).exec().catch(ignore) : redis.call(name, args));
    };
  });
  // A transaction is hit at MULTI and at EXEC.
  expect(tried).toBe(names.length * (isQueued ? 2 : 1));
});

test('functions and subcommands are different commands', async () => {
  const names = ['open', 'lock', 'charge', 'close'];
  const library = names.map((name) => `redis.register_function('${name}', function() return 1 end)`).join('\n');
  const tried = await triedIn(async (sim) => {
    const redis = io(sim);
    await redis.call('FUNCTION', 'LOAD', `#!lua name=shop\n${library}`);
    await redis.rpush('list', 1);
    return async () => {
      for (const name of [...names, ...names]) await redis.call('FCALL', name, 1, 'account');
      for (const name of ['FREQ', 'FREQ', 'HELP']) await redis.call('OBJECT', name, 'list').catch(ignore);
    };
  });
  expect(tried).toBe(6);
});

test.for(['ioredis', 'node-redis'])('equal commands of %s differ by the lines that lead to them', async (library) => {
  const tried = await triedIn(async (sim) => {
    const redis = library === 'ioredis' ? io(sim) : await createClient({ url: sim.url }).on('error', ignore).connect();
    const count = async () => void (await redis.incr('n'));
    return async () => {
      for (let round = 0; round < 3; round++) {
        await redis.incr('n');
        await redis.incr('n');
        await count();
        await count();
      }
    };
  });
  expect(tried).toBe(4);
});

test('the lines of a second call of sim.everyFault are known too', async () => {
  await run(async (sim) => {
    const redis = io(sim);
    const work = async () => {
      await redis.incr('n');
      await redis.incr('n');
    };
    for (let call = 0; call < 2; call++) await sim.everyFault(work, { kinds: ['replyLost'], repeats: 1 });
  });
  expect(printed).toContain('passed 4 faults');
});

test.for([2, 3] as const)('messages on one channel differ by their words, in RESP%i', async (protocol) => {
  const tried = await triedIn(async (sim) => {
    const [redis, listener] = [io(sim), new Redis(sim.url, { protocol }).on('error', ignore)];
    await listener.subscribe('news');
    return async () => {
      for (const text of ['paid 1', 'sent 1', 'paid 2', 'sent 2']) await redis.publish('news', text);
    };
  });
  expect(tried).toBe(4);
});

test('a loop over 100 IDs is tried three times, also with a time in MessagePack', async () => {
  const tried = await triedIn(async (sim) => {
    const redis = io(sim);
    return async () => {
      for (let id = 0; id < 100; id++) {
        const time = Buffer.alloc(9, 0xcb);
        time.writeDoubleBE(Date.now() + 1237 * id, 1);
        await redis.set(`user:${id}`, time);
      }
    };
  }, 3);
  expect(tried).toBe(3);
});

test('the regression line names a Korean key', async () => {
  const { message } = await failureOf(async (sim) => {
    const redis = io(sim);
    await sim.everyFault(() => redis.incr('조회수').then(() => redis.incr('주문')), { kinds: ['replyLost'] });
    expect(await redis.get('주문')).toBe('1');
  });
  expect(message).toContain("await sim.atCommand('INCR 주문', 'replyLost');");
});

test.for([2, 3] as const)('an empty set is another reply than one with members, in RESP%i', async (protocol) => {
  const tried = await triedIn(async (sim) => {
    const redis = new Redis(sim.url, { protocol }).on('error', ignore);
    await redis.sadd('set:2', 'member');
    return async () => {
      for (const key of ['set:1', 'set:2', 'set:3']) await redis.smembers(key);
    };
  });
  expect(tried).toBe(2);
});

/** Failing scripts with one anomaly each, at a random place among ordinary commands. Its command has the key `planted`. */
import assert from 'node:assert';
import { Redis, type RedisOptions } from 'ioredis';
import seedrandom from 'seedrandom';
import type { SimulateOptions, Simulation } from '../../scenarios/api/test.ts';

const ignore = (): void => {};

/** Connects to the server on which anomalies happen. */
const connect = (options: Omit<RedisOptions, 'replyMapping'> = {}) =>
  new Redis('redis://main', options).on('error', ignore);
const withoutResend = () => connect({ autoResendUnfulfilledCommands: false });

const ANOMALIES = {
  'a lost request': {
    marks: ['unanswered INCR planted'],
    plant: async (sim: Simulation) => {
      await sim.atCommand('INCR planted', 'requestLost');
      withoutResend().incr('planted').catch(ignore);
    },
  },
  'a lost reply': {
    marks: ['replyLost INCR planted'],
    plant: async (sim: Simulation) => {
      await sim.atCommand('INCR planted', 'replyLost');
      withoutResend().incr('planted').catch(ignore);
    },
  },
  'a retry': {
    marks: ['replyLost INCR planted', 'twice INCR planted'],
    plant: async (sim: Simulation) => {
      const redis = connect();
      for (const _ of [1, 2, 3]) await redis.incr('planted');
      await sim.atCommand('INCR planted', 'replyLost');
      await redis.incr('planted');
      await redis.incr('planted');
    },
  },
  'a retry that writes nothing': {
    marks: ['replyLost SET planted v NX', 'twice SET planted v NX'],
    plant: async (sim: Simulation) => {
      await sim.atCommand('SET planted', 'replyLost');
      await connect().set('planted', 'v', 'NX');
    },
  },
  'a blocked command': {
    marks: ['unanswered BLPOP planted 0'],
    plant: async (sim: Simulation) => {
      await sim.spawn('a', () => void connect({ keepAlive: 0 }).blpop('planted', 0).catch(ignore));
      await sim.sleep(100);
      await sim.power('main', { forMs: 500 });
    },
  },
  'a lost write': {
    marks: ['lost SET planted v', 'stale GET planted'],
    plant: async (sim: Simulation) => {
      await sim.partition('main', { from: ['copy'] });
      await connect().set('planted', 'v');
      await sim.kill('main', { forMs: 200 });
      await sim.sleep(500);
      await connect().get('planted');
    },
  },
  'a stale read': {
    marks: ['stale GET planted'],
    plant: async (sim: Simulation) => {
      await sim.clog('main', { to: 'copy', delayMs: 300 });
      await connect().set('planted', 'v');
      await sim.node('copy').call('GET', 'planted');
      await sim.sleep(1000);
      await sim.node('copy').call('STRLEN', 'planted');
    },
  },
  'a missed message': {
    marks: ['missed PUBLISH planted second'],
    plant: async (sim: Simulation) => {
      const redis = connect();
      await sim.spawn('a', async () => await connect({ retryStrategy: () => 200 }).subscribe('planted'));
      await redis.publish('planted', 'first');
      await sim.sleep(50);
      await sim.resetConnections('a');
      await redis.publish('planted', 'second');
      await sim.sleep(500);
      await redis.publish('planted', 'third');
    },
  },
  'an unsent command': {
    marks: ['rejected DEL planted'],
    plant: async (sim: Simulation) => {
      const redis = connect({ enableOfflineQueue: false });
      await sim.sleep(100);
      await sim.resetConnections('test');
      await sim.sleep(5);
      await redis.del('planted').catch(ignore);
    },
  },
  'a timeout': {
    marks: ['rejected INCR planted'],
    plant: async (sim: Simulation) => {
      await sim.atCommand('INCR planted', 'delayed', { forMs: 600 });
      await connect({ commandTimeout: 200 }).incr('planted').catch(ignore);
    },
  },
  'a late reply': {
    marks: ['late SET planted v'],
    plant: async (sim: Simulation) => {
      await sim.atCommand('SET planted', 'delayed', { forMs: 2000 });
      await connect().set('planted', 'v');
    },
  },
};

export const PLANTED = Object.keys(ANOMALIES) as readonly (keyof typeof ANOMALIES)[];

const NOISE: readonly ((redis: Redis, key: string) => Promise<unknown>)[] = [
  async (redis, key) => await redis.set(key, 'v', 'PX', 50),
  async (redis, key) => await redis.get(key),
  async (redis, key) => await redis.lpush(key, 'wrong type'),
  async (redis, key) => await redis.multi().incr(`${key}:n`).expire(`${key}:n`, 1).exec(),
  async (redis, key) => await redis.eval("return redis.call('del', KEYS[1])", 1, key),
  async (redis, key) => await redis.brpop(`${key}:empty`, 0.05),
  async (redis, key) => await redis.publish(key, 'nobody listens'),
];

/** Returns a script, and the marks that its anomaly must get. Without an anomaly, it has one server and no fault. */
export const plantedScript = (name: keyof typeof ANOMALIES | null, seed: number) => {
  const { marks = [], plant = ignore } = name === null ? {} : ANOMALIES[name];
  const others = name === null ? [] : [{ name: 'main' }, { name: 'copy', follows: 'main' }];
  const options: SimulateOptions = {
    deployment: { processes: [...others, { name: 'calm' }] },
    machines: ['a', 'b'],
    seeds: [seed],
  };
  const body = async (sim: Simulation): Promise<void> => {
    const random = seedrandom(`${name} ${seed}`);
    const below = (count: number): number => Math.floor(random() * count);
    const makeNoise = async (): Promise<void> => {
      const redis = new Redis('redis://calm');
      for (let left = below(80); left >= 0; left--)
        await NOISE[below(NOISE.length)]?.(redis, ['cart', 'user', 'stock', `order:${left}`][below(4)] ?? '').catch(
          ignore,
        );
    };
    await sim.spawn('b', async () => {
      // Waiting, and hanging up on a command, are normal on a healthy server.
      const [waiting, impatient] = [new Redis('redis://calm'), new Redis('redis://calm')];
      for (const redis of [waiting, impatient]) redis.blpop('never', 0).catch(ignore);
      setTimeout(() => impatient.disconnect(), 1500);
      await makeNoise();
    });
    await plant(sim);
    await sim.sleep(2000);
    await sim.spawn('b', makeNoise);
    assert.fail('an unrelated failure');
  };
  return { body, options, marks };
};

// Pub/Sub keeps nothing for a subscriber that is reconnecting. A stream does.
import { simulate } from 'faultline/test';
import { Redis } from 'ioredis';
import { expect, test } from 'vitest';

interface Transport {
  send(redis: Redis, text: string): Promise<unknown>;
  receive(redis: Redis, inbox: Set<unknown>): Promise<unknown>;
}

const pubSub: Transport = {
  send: (redis, text) => redis.publish('news', text),
  receive: (redis, inbox) => redis.on('message', (_, text) => inbox.add(text)).subscribe('news'),
};

const stream: Transport = {
  send: (redis, text) => redis.xadd('news', '*', 'text', text),
  async receive(redis, inbox) {
    for (let last = '0'; ;) {
      const reply = await redis.xread('BLOCK', 1000, 'STREAMS', 'news', last);
      for (const [id, [, text]] of reply?.[0]?.[1] ?? []) {
        inbox.add(text);
        last = id;
      }
    }
  },
};

const allMessagesArrive = ({ send, receive }: Transport) =>
  simulate({ deployment: 'standalone', machines: ['reader'], seeds: 5 }, async (sim) => {
    const connect = () => new Redis(sim.url).on('error', () => {});
    const [redis, inbox] = [connect(), new Set()];
    void sim.spawn('reader', () => receive(connect(), inbox));
    const faults = sim.chaos(3, { kinds: ['reset'] });
    for (let count = 0; count < 200; count++) {
      await sim.sleep(40);
      await send(redis, `${count}`);
    }
    await faults;
    await sim.sleep(1000);
    expect(inbox.size, 'messages received').toBe(200);
  });

test('bug: Pub/Sub', { timeout: 120_000 }, () =>
  expect(allMessagesArrive(pubSub)).rejects.toThrow('messages received'),
);

test('remedy: a stream, read from the last ID', { timeout: 120_000 }, () => allMessagesArrive(stream));

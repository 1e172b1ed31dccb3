/** Tests that a client which reconnects without a pause does not make an outage take minutes of real time. */
import { once } from 'node:events';
import net from 'node:net';
import { Cluster } from 'ioredis';
import { expect, test } from 'vitest';
import { ignore } from './clients.ts';
import { capturePrinted, run } from './helpers.ts';

capturePrinted();

test('a loop of refused connections is slowed down, and connects soon after the server returns', () =>
  run(async (sim) => {
    await sim.kill('n1', { forMs: 10_000 });
    await sim.sleep(10);
    const [fromMs, errors] = [Date.now(), [] as unknown[]];
    const attempt = (): Promise<unknown> => once(net.connect(6379, 'n1'), 'connect');
    while (
      await attempt().then(
        () => false,
        ({ code }) => errors.push(code) < 1000,
      )
    );
    expect(new Set(errors)).toEqual(new Set(['ECONNREFUSED']));
    expect(errors.length).toBeLessThan(400);
    expect(Date.now() - fromMs).toBeLessThan(11_000);
  }));

test("the subscriber of ioredis's cluster returns after both restarts", { tags: 'nightly' }, () =>
  run(
    async (sim) => {
      const open = (): Cluster => new Cluster(sim.nodes).on('error', ignore);
      const [publisher, subscriber] = [open(), open()];
      await subscriber.subscribe('news');
      await sim.everyFault(() => publisher.set('b', '1'), { kinds: ['restarted'] });
    },
    { deployment: 'cluster' },
  ),
);

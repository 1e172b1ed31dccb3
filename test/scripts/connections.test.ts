/** Tests how the connections of a body meet the simulated network: latency, keepalive, TLS, DNS and their owners. */
import dns from 'node:dns';
import { once } from 'node:events';
import net from 'node:net';
import tls from 'node:tls';
import { Redis } from 'ioredis';
import { createClient } from 'redis';
import { describe, expect, test } from 'vitest';
import type { SimulateOptions, Simulation } from '../../scenarios/api/test.ts';
import { shapeTopology } from '../../scenarios/authoring/shapes.ts';
import { withTls } from '../../sim/inputs/importers/tlsLines.ts';
import type { Topology } from '../../sim/model/topology/topology.ts';
import { withProxy } from '../../sim/model/topology/writtenProxies.ts';
import { LIBRARIES, connect, ignore } from './clients.ts';
import { type Body, failureOf, run } from './helpers.ts';

describe('seeds vary races', () => {
  test.for(LIBRARIES)('either of two machines that race for a key with %s can be first', async (library) => {
    const firsts: string[] = [];
    const race = async (sim: Simulation, name: string) => {
      const client = await connect(library, 'standalone', sim);
      await client.get('n');
      await sim.sleep(100);
      if ((await client.incr('n')) === 1) firsts.push(name);
    };
    await run((sim) => Promise.all(['a', 'b'].map((name) => sim.spawn(name, () => race(sim, name)))), { seeds: 30 });
    expect(firsts).toHaveLength(30);
    expect(firsts.filter((name) => name === 'a').length).toSatisfy((count: number) => count >= 8 && count <= 22);
  });

  test('a read from a replica after a write is always stale with seed 1, and sometimes with other seeds', async () => {
    const stale: number[] = [];
    const body: Body = async (sim) => {
      const [primary, replica] = [sim.node('n1'), sim.node('n2')];
      await replica.call('PING');
      let count = 0;
      for (let value = 0; value < 50; value++, await sim.sleep(10)) {
        await primary.call('SET', 'k', value);
        if ((await replica.call('GET', 'k')) !== String(value)) count++;
      }
      stale.push(count);
    };
    await run(body, { deployment: 'replication', seeds: 3 });
    expect(stale.map((count) => (count === 50 ? 'all' : count > 5 && count < 45))).toEqual(['all', true, true]);
  });

  test('a reply outruns replication with every seed', () =>
    run(
      async (sim) => {
        await sim.node('n1').call('SET', 'k', 'v');
        await sim.partition('n1');
        await sim.sleep(100);
        expect(await sim.node('n2').call('GET', 'k')).toBe(null);
      },
      { deployment: 'replication', seeds: 10 },
    ));
});

test.for([3000, 30_000])('keepalive after %i ms notices a power loss 10 s later, as in Node.js', (keepAlive) =>
  run(async (sim) => {
    const redis = new Redis(sim.url, { keepAlive, retryStrategy: null }).on('error', ignore);
    await redis.ping();
    const [start, popped] = [Date.now(), redis.blpop('queue', 0).catch(ignore)];
    await sim.sleep(300);
    await sim.power('n1');
    await popped;
    expect(Date.now() - start).toBeCloseTo(keepAlive + 10_000, -1);
  }),
);

describe('TLS', () => {
  const secured = (shape: 'standalone' | 'sentinel'): SimulateOptions => {
    const topology = shapeTopology(shape);
    return { deployment: { ...topology, processes: topology.processes.map((process) => withTls(process)) } };
  };
  const ping = (url: string) => new Redis(url, { retryStrategy: null }).on('error', ignore).ping();

  test('a client reaches a TLS port with the addresses of sim, and not without TLS', () =>
    run(async (sim) => {
      expect([sim.url, sim.node('n1').url]).toEqual(['rediss://n1:6379', 'rediss://n1:6379']);
      const client = await createClient({ url: sim.url }).connect();
      expect([await ping(sim.url), await client.ping(), await sim.node('n1').call('PING')]).toEqual(
        Array(3).fill('PONG'),
      );
      await expect(ping('redis://n1:6379')).rejects.toThrow('Connection is closed');
      const socket = tls.connect(6379, 'n1', { servername: 'n1' });
      await once(socket, 'secureConnect');
      expect([socket instanceof tls.TLSSocket, socket.authorized, socket.getProtocol()]).toEqual([
        true,
        true,
        'TLSv1.3',
      ]);
      await once(socket.end().resume(), 'close');
      expect(sim.report().apps?.[0]?.silentFromMs).toBe(undefined);
    }, secured('standalone')));

  test('a client with TLS does not reach a plain port', () =>
    run(() => expect(ping('rediss://n1:6379')).rejects.toThrow('Connection is closed')));

  test('HAProxy in front of servers with TLS accepts clients with and without it', () => {
    const deployment = withProxy(secured('sentinel').deployment as Topology, 'proxy');
    return run(
      async (sim) => {
        const { url } = sim.node('proxy');
        expect([await ping(url), await ping(url.replace('redis:', 'rediss:'))]).toEqual(['PONG', 'PONG']);
      },
      { deployment },
    );
  });

  test('sim.sentinel has the options for sentinels and servers with TLS', () =>
    run(async (sim) => expect(await new Redis(sim.sentinel).ping()).toBe('PONG'), secured('sentinel')));
});

test('a silent DNS server gives EAI_AGAIN, and an unknown name ENOTFOUND', () =>
  run(async (sim) => {
    await expect(dns.promises.lookup('absent')).rejects.toMatchObject({ code: 'ENOTFOUND', errno: -3008 });
    await sim.silentNames();
    const [error] = await once(net.connect(6379, 'n1'), 'error');
    expect(error).toMatchObject({ code: 'EAI_AGAIN', errno: -3001, syscall: 'getaddrinfo', hostname: 'n1' });
  }));

test("a name with several addresses is tried in turn, on Node's own timer in simulated time", () =>
  run(
    async (sim) => {
      await sim.power('n2');
      const addresses = ['10.0.0.2', '10.0.0.1'].map((address) => ({ address, family: 4 }));
      const lookup: net.LookupFunction = (_name, _options, done) => done(null, addresses);
      const start = Date.now();
      const socket = net.connect({ host: 'both', port: 6379, lookup, autoSelectFamilyAttemptTimeout: 700 });
      await once(socket, 'connect');
      expect([socket.remoteAddress, Date.now() - start]).toEqual(['10.0.0.1', 700]);
    },
    { deployment: 'replication' },
  ));

test('the callback of a large write waits while the server is paused', () =>
  run(async (sim) => {
    await sim.pause('n1', { forMs: 2000 });
    const start = Date.now();
    const value = 'x'.repeat(10_000_000);
    await new Promise((resolve) =>
      net.connect(6379, 'n1').write(`*2\r\n$4\r\nPING\r\n$${value.length}\r\n${value}\r\n`, resolve),
    );
    expect(Date.now() - start).toBeGreaterThanOrEqual(2000);
  }));

describe("a task that uses another machine's client", () => {
  const FAULTS: Readonly<Record<string, (sim: Simulation, target: string) => Promise<unknown>>> = {
    partition: (sim, target) => sim.partition(target, { forMs: 500 }),
    pause: (sim, target) => sim.pause(target, { forMs: 500 }),
    kill: (sim, target) => sim.kill(target, { forMs: 500 }),
    clog: (sim, target) => sim.clog(target, { delayMs: 50, forMs: 500 }),
    lossy: (sim, target) => sim.lossy(target, { percent: 5, forMs: 500 }),
    reset: (sim, target) => sim.resetConnections(target),
  };
  const cases = Object.entries(FAULTS).flatMap(([fault, inject], index) =>
    [LIBRARIES[index % 2 === 0 ? 0 : 2]].map((library) => ({ fault, inject, library })),
  );
  const borrowing =
    ({ inject, library }: (typeof cases)[number], target: string): Body =>
    async (sim) => {
      const client = await connect(library, 'standalone', sim);
      void sim.spawn('a', async () => {
        for (let count = 0; count < 2000; count++) await client.incr('n').catch(ignore);
      });
      await sim.sleep(1);
      await inject(sim, target);
      await sim.sleep(2000);
    };

  test.for(cases)('fails under a $fault of its own machine ($library)', async (one) =>
    expect((await failureOf(borrowing(one, 'a'))).message).toMatch(
      `'a' uses a client of the machine 'test', which its own fault (${one.fault}) does not affect`,
    ),
  );

  test.for(cases)('keeps working under a $fault of the server or of a third machine ($library)', async (one) => {
    for (const target of ['n1', 'b']) await expect(run(borrowing(one, target))).resolves.toBe(undefined);
  });

  test.for<[string, Body]>([
    [
      'that is still connecting',
      async (sim) => {
        await sim.partition('a');
        const redis = new Redis(sim.url);
        await sim.spawn('a', () => redis.get('k'));
      },
    ],
    [
      'to wait for a reply',
      async (sim) => {
        const redis = new Redis(sim.url);
        await redis.ping();
        const popped = sim.spawn('a', () => redis.blpop('queue', 1));
        await sim.partition('a');
        await popped;
      },
    ],
    [
      'of no known library',
      async (sim) => {
        const socket = net.connect(6379, 'n1');
        await once(socket, 'connect');
        await sim.partition('a');
        await sim.spawn('a', () => socket.write('PING\r\n'));
      },
    ],
  ])('fails with a client %s', async ([, body]) =>
    expect((await failureOf(body)).message).toMatch("'a' uses a client of the machine 'test'"),
  );
});

test('a task that uses the client of its killed predecessor fails', async () => {
  const { message } = await failureOf(async (sim) => {
    const [redis] = (await sim.spawn('a', () => [new Redis(sim.url)])) ?? [];
    await sim.kill('a');
    await sim.spawn('a', () => void redis?.get('k'));
  });
  expect(message).toMatch("this client belongs to a task of 'a' that was killed");
});

test.for([() => new Redis({ lazyConnect: true }), () => createClient()])(
  'a client from outside works if the body connects it, and not if it stays closed (case %#)',
  async (create) => {
    const [connected, closed] = [create(), create()] as [Redis, Redis];
    await run(async () => {
      await connected.connect();
      expect(await connected.ping()).toBe('PONG');
    });
    if (closed.status === 'wait') closed.disconnect();
    expect((await failureOf(() => closed.ping().catch(ignore))).message).toMatch(
      'create a Redis client inside the body',
    );
  },
);

test.for(['kill', 'power'] as const)('a recording replays after a %s of a task and another spawn', (fault) =>
  run(async (sim) => {
    const write = () => sim.spawn('a', () => Promise.all([1, 2].map(() => new Redis(sim.url).incr('n'))));
    await write();
    void sim.spawn('a', () => void new Redis(sim.url));
    await sim[fault]('a');
    await sim.heal();
    await write();
    expect(sim.report().apps).toMatchObject([{ writes: { acknowledged: 4 } }]);
  }),
);

/** Tests what the outages of `sim.everyFault` do to the servers. */
import { once } from 'node:events';
import { Redis } from 'ioredis';
import { createClient } from 'redis';
import { describe, expect, test } from 'vitest';
import type { Outage, SimulateOptions, Simulation } from '../../scenarios/api/test.ts';
import { shapeTopology } from '../../scenarios/authoring/shapes.ts';
import { requireTool } from '../support/requireTool.ts';
import { fewerInCi } from '../support/tiers.ts';
import { requireVersions, serverOf } from '../support/versionPrograms.ts';
import { ignore } from './clients.ts';
import { type Body, capturePrinted, failureOf, run } from './helpers.ts';

type Deployment = 'standalone' | 'managed' | 'sentinel' | 'cluster';

const printed = capturePrinted();
const OUTAGES: readonly Outage[] = ['restarted', 'resetTwice', 'demoted', 'silent', 'resharded'];
const STURDY = {
  socketTimeout: 5000,
  maxRetriesPerRequest: null,
  reconnectOnError: ({ message }: Error) => message.includes('READONLY') && (2 as const),
};

const connect = (sim: Simulation, deployment: Deployment = 'standalone', options: object = STURDY) =>
  (deployment === 'cluster'
    ? (new Redis.Cluster(sim.nodes, { redisOptions: options }) as unknown as Redis)
    : deployment === 'sentinel'
      ? new Redis({ ...sim.sentinel, ...options })
      : new Redis(sim.url, options)
  ).on('error', ignore);

describe('the state after an outage', () => {
  test.for(['standalone', 'managed', 'sentinel', 'cluster'] as const)(
    'on %s, the data is there and has not aged, and every replica is in sync',
    async (deployment) => {
      const body: Body = async (sim) => {
        const redis = connect(sim, deployment);
        await redis.set('{k}lasting', 1);
        await redis.set('{k}session', 1, 'PX', 15_000);
        const { status } = await sim.everyFault(
          async () => expect(await redis.pttl('{k}session')).toSatisfy((ms: number) => ms > 5000 && ms <= 15_000),
          { kinds: OUTAGES, recovery: false },
        );
        const { isHealthy, servers } = sim.state();
        expect([isHealthy, await redis.pttl('{k}lasting')]).toEqual([true, -1]);
        expect(servers.filter(({ isInSync }) => isInSync)).toHaveLength(
          { standalone: 0, managed: 1, sentinel: 2, cluster: 3 }[deployment],
        );
        if (deployment !== 'cluster') expect(status).toBe('fulfilled');
      };
      await run(body, { deployment, seeds: fewerInCi(8, 1) });
      expect(printed()).toContain(`(${{ standalone: 3, managed: 5, sentinel: 5, cluster: 6 }[deployment]} outages)`);
      expect(printed()).not.toMatch(/Not tried: .*since/);
    },
  );

  const inDatabase: Body = async (sim) => {
    const redis = connect(sim, 'standalone', { ...STURDY, db: 3 });
    await redis.set('session', 1, 'EX', 15);
    const read = async () => expect(await redis.get('session')).toBe('1');
    await sim.everyFault(read, { kinds: ['restarted'], recovery: false });
  };

  test('keys in other databases do not age either', () => run(inDatabase));

  requireTool('gcc', () =>
    requireVersions(() => {
      test('a real binary keeps its keys too', async () => {
        await run(inDatabase, { binary: serverOf('redis-7.4') });
        expect(printed()).toContain('passed 2 faults (2 outages).');
      });
    }),
  );

  test('the call meets ASK, and sim.nodes has the new node only once it has joined', async () => {
    const seen: string[] = [];
    await run(
      async (sim) => {
        const [before, owner] = [sim.nodes.length, sim.node('the primary of key k')];
        await owner.call('SET', 'k', 1);
        const get = () => owner.call('GET', 'k').catch(({ message }) => message.split(' ')[0]);
        await sim.everyFault(async () => seen.push(`${before} ${sim.nodes.length} ${await get()}`), {
          kinds: ['resharded'],
          recovery: false,
        });
      },
      { deployment: 'cluster' },
    );
    expect(seen).toEqual(['6 6 1', '6 6 1', '6 7 ASK']);
  });

  test('each connection is reset once more during its handshake, and no third time', async () => {
    const counts: number[][] = [];
    await run(async (sim) => {
      const clients = [0, 1].map(() => connect(sim, 'standalone', {}));
      await Promise.all(clients.map((redis) => redis.ping()));
      const closed = [0, 0];
      clients.forEach((redis, index) => redis.on('close', () => (closed[index] = (closed[index] ?? 0) + 1)));
      const work = () => clients[0]?.get('k').then(() => counts.push(closed));
      await sim.everyFault(work, { kinds: ['resetTwice'], recovery: false });
    });
    expect(counts).toEqual([
      [0, 0],
      [0, 0],
      [2, 2],
    ]);
  });

  test("without keepalive, a cluster's client hangs on a silent node to which it had not yet connected", async () => {
    const body: Body = async (sim) => {
      const redis = connect(sim, 'cluster', { keepAlive: 0 });
      await new Promise((ready) => redis.once('ready', ready));
      await sim.everyFault(() => Promise.all(['a', 'b', 'c'].map((key) => redis.get(key))), { kinds: ['silent'] });
    };
    const { message } = await failureOf(body, { deployment: 'cluster' });
    expect(message).toMatch(/^Redis was healthy for 2 minutes, and the function did not settle/);
  });
});

describe('TCP keepalive', () => {
  test.for(['managed', 'sentinel', 'cluster'] as const)(
    'on %s, does not rescue a command that is written to the machine of a silent primary',
    async (deployment) => {
      const body: Body = async (sim) => {
        const redis = connect(sim, deployment, {});
        await redis.get('k');
        await sim.everyFault(() => redis.get('k'), { kinds: ['silent'] });
      };
      const { message } = await failureOf(body, { deployment });
      expect(message).toMatch(/^Redis was healthy for 2 minutes, and the function did not settle/);
    },
  );

  test('brings back the idle subscribers of ioredis and node-redis after silent', () =>
    run(
      async (sim) => {
        await connect(sim, 'managed', {}).subscribe('news');
        await (await createClient({ url: sim.url }).on('error', ignore).connect()).subscribe('news', ignore);
        await sim.everyFault(() => connect(sim, 'managed', {}).publish('news', 'hello'), { kinds: ['silent'] });
      },
      { deployment: 'managed' },
    ));

  // The idle time is 30 s, and ten probes follow, a second apart. Retransmissions end after 924.6 s.
  test.for([
    ['an idle connection', 0, null, 40],
    ['an idle connection whose first probe a frozen server has acknowledged', 35, null, 70],
    ['a command that a frozen server has acknowledged', 5, 2, 42],
    ['a command that is written after the kill', 5, 10, 935],
  ] as const)('after a silent kill, %s times out as on Linux', ([, killSeconds, writeSeconds, seconds]) =>
    run(
      async (sim) => {
        const redis = connect(sim, 'standalone', { retryStrategy: null });
        await redis.ping();
        const [start, failed] = [Date.now(), once(redis, 'error')];
        if (writeSeconds !== null) setTimeout(() => redis.get('k').catch(ignore), writeSeconds * 1000);
        await sim.pause('n1');
        await sim.sleep(killSeconds * 1000);
        await sim.kill('n1', { silently: true });
        const [{ code }] = await failed;
        expect([code, Math.round((Date.now() - start) / 1000)]).toEqual(['ETIMEDOUT', seconds]);
      },
      { limitMs: 1_000_000 },
    ),
  );
});

describe('which outages are tried', () => {
  test('each group that the function uses gets its own, and no other group gets any', async () => {
    const deployment = { processes: [{ name: 'cache' }, { name: 'queue' }, { name: 'unused' }] };
    const error = await failureOf(
      async (sim) => {
        const clients = ['cache', 'queue'].map((name) =>
          new Redis(sim.node(name).url, name === 'queue' ? { retryStrategy: () => null } : {}).on('error', ignore),
        );
        await Promise.all(clients.map((redis) => redis.ping()));
        await sim.everyFault(() => Promise.all(clients.map((redis) => redis.get('k'))), { kinds: ['restarted'] });
      },
      { deployment: deployment as never },
    );
    expect(error.message).toContain('fails with 2 of 4 faults (4 outages)');
    expect(error.message.match(/restarted.*\(fault \d\)/g)).toEqual([
      'restarted for 8 s, in the group of queue (fault 3)',
      'restarted for 120 s, in the group of queue (fault 4)',
    ]);
  });

  test.for<[string, SimulateOptions, (sim: Simulation) => unknown, RegExp]>([
    [
      'a refused command',
      { settings: { 'rename-command': 'CONFIG ""' } },
      ignore,
      /Not tried: .*restarted for 8 s, since CONFIG SET failed on n1/,
    ],
    [
      'a data directory that each restart empties',
      {
        deployment: {
          processes: [{ name: 'n1', persistentData: false, dataDirectory: { path: '/data', isLostAtRestart: true } }],
        } as never,
      },
      ignore,
      /Not tried: .*restarted for 8 s, since n1 cannot keep its data/,
    ],
    [
      'a fault of the test',
      { deployment: 'replication' },
      (sim) => sim.kill('n2'),
      /no fault was tried\. Not tried: restarted for 8 s, since the deployment was not healthy before the call/,
    ],
    [
      'a deployment that does not fail over',
      { deployment: shapeTopology('sentinel', { sentinels: 1, quorum: 2 }) },
      ignore,
      /Not tried: .*silent, since the deployment did not fail over within 180 s/,
    ],
  ])('an outage is left out, with the reason, for %s', async ([, options, prepare, remark]) => {
    const message = await run(async (sim) => {
      await prepare(sim);
      await sim.node('primary').call('PING');
      await sim.everyFault(() => sim.node('primary').call('GET', 'k'), {
        kinds: ['restarted', 'resetTwice', 'silent'],
        recovery: false,
      });
    }, options).then(printed, (error: Error) => error.message);
    expect(message).toMatch(remark);
  });

  test('an outage takes no pattern, and a sweep without an outage that applies fails', async () => {
    const sweeping = (options: object) => failureOf((sim) => sim.everyFault(() => connect(sim).get('k'), options));
    expect((await sweeping({ accept: [{ fault: 'silent', at: 'GET k', reason: 'x' }] })).message).toMatch(
      /accept\[0\]\.at: silent is an outage/,
    );
    expect((await sweeping({ kinds: ['demoted', 'resharded'] })).message).toMatch(/none of the kinds applies/);
  });
});

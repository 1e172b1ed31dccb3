/**
 * Tests clients that find the primary through sentinels, correctly or with a stale address, in failovers of fake
 * servers.
 */
import { describe, expect, test } from 'vitest';
import { type Host, bytes } from '../../../../../engine/index.ts';
import { freshLocator, locatedClient } from '../../../../../sim/world/client/locate.ts';
import { SENTINEL_RETRY_MS, SENTINEL_TIMEOUT_MS } from '../../../../../sim/world/client/sentinels.ts';
import type { ServerClient } from '../../../../../sim/world/client/serverClient.ts';
import { LISTENER_PING_PERIOD_MS } from '../../../../../sim/world/client/switchListener.ts';
import type { SimProcess } from '../../../../../sim/world/machine/simProcess.ts';
import type { Locator } from '../../../../../sim/model/topology/serviceLocator.ts';
import { PORT, type World, makeWorld, must } from '../../../../support/sim/echo.ts';
import {
  type FakeDataNode,
  type FakeSentinel,
  SERVICE,
  fakeDataNode,
  fakeSentinel,
} from '../../../../support/sim/fakeServers.ts';

const CONNECT_TIMEOUT_MS = 1000;

interface Setup {
  readonly world: World;
  readonly a: FakeDataNode;
  readonly b: FakeDataNode;
  readonly sentinels: readonly [FakeSentinel, FakeSentinel, FakeSentinel];
  readonly process: SimProcess;
  readonly client: ServerClient;
  /** The client's connection events, each with its time in ms. */
  readonly log: { readonly what: string; readonly atMs: number }[];
  act(what: (client: ServerClient) => void): void;
}

type Kind = 'sentinel' | 'listening' | 'once';

interface Options {
  readonly nodePassword?: string;
  readonly password?: string;
  readonly primary?: 'none';
}

const locatorOf = (kind: Kind, sentinels: readonly string[], password: string | undefined): Locator => {
  const service = { name: SERVICE, sentinels };
  const choice =
    kind === 'once' ? { sentinelOnce: service } : { sentinel: { ...service, listens: kind === 'listening' } };
  return password === undefined ? choice : { ...choice, password };
};

/** Starts primary a, replica b and three sentinels that report a as the primary, then opens the client. */
const setUp = (kind: Kind, options: Options = {}): Setup => {
  const world = makeWorld(1);
  const a = fakeDataNode(world, 'a', 'primary', options.nodePassword);
  const b = fakeDataNode(world, 'b', 'replica', options.nodePassword);
  const makeSentinel = (name: string): FakeSentinel => fakeSentinel(world, name, options.primary === 'none' ? null : a);
  const sentinels: Setup['sentinels'] = [makeSentinel('s1'), makeSentinel('s2'), makeSentinel('s3')];
  const log: { what: string; atMs: number }[] = [];
  let made: ServerClient | null = null;
  const process = world.process('client', (host: Host) => {
    const note = (what: string): void => void log.push({ what, atMs: world.kernel.now / 1000 });
    made = locatedClient(
      host,
      locatorOf(
        kind,
        sentinels.map(({ place }) => place),
        options.password,
      ),
      CONNECT_TIMEOUT_MS,
      { opened: () => note(`opened ${must(made as ServerClient | null).remote}`), lost: (reason) => note(reason) },
    );
    made.open();
  });
  process.start();
  world.run(0.1);
  const client = must(made as ServerClient | null);
  return { world, a, b, sentinels, process, client, log, act: (what) => process.submit(() => what(client)) };
};

/** Makes b the primary and a its replica, and updates the sentinels. */
const failOver = ({ a, b, sentinels }: Setup): void => {
  a.role = 'replica';
  b.role = 'primary';
  for (const sentinel of sentinels) sentinel.primary = b;
};

const whats = ({ log }: Setup): readonly string[] => log.map(({ what }) => what);
const opened = ({ address }: FakeDataNode): string => `opened ${address}:${PORT}`;
const questions = ({ sentinels }: Setup): readonly number[] =>
  sentinels.map(({ got }) => got.filter((line) => line.startsWith('SENTINEL ')).length);

describe('a client that queries the sentinels', () => {
  test('a sentinel client connects to the reported primary, and verifies it with ROLE', () => {
    const setup = setUp('sentinel');
    expect(whats(setup)).toEqual([opened(setup.a)]);
    expect(setup.client).toMatchObject({ isOpen: true, remote: `${setup.a.address}:${PORT}` });
    expect(setup.a.got).toEqual(['ROLE']);
    expect(questions(setup)).toEqual([1, 0, 0]);
    expect(setup.sentinels[0].subscribers.size).toBe(0);
  });

  test('a sentinel client queries the sentinels again immediately after losing its connection', () => {
    const setup = setUp('sentinel');
    failOver(setup);
    setup.a.drop();
    setup.world.run(0.05);
    expect(whats(setup)).toEqual([opened(setup.a), 'closed by the server', opened(setup.b)]);
    expect(questions(setup)).toEqual([2, 0, 0]);
  });

  test('a sentinel client detects a stale primary address with ROLE, and retries after a delay', () => {
    const setup = setUp('sentinel');
    const stale = setup.sentinels[0];
    failOver(setup);
    stale.primary = setup.a;
    setup.a.drop();
    setup.world.run(1);
    expect(setup.client.isOpen).toBe(false);
    expect(new Set(whats(setup).slice(2))).toEqual(new Set(['it is no primary']));
    const [first, second] = setup.log.slice(2).map(({ atMs }) => atMs);
    expect(must(second) - must(first)).toBeGreaterThanOrEqual(SENTINEL_RETRY_MS);
    expect(must(second) - must(first)).toBeLessThan(SENTINEL_RETRY_MS + 10);
    stale.primary = setup.b;
    setup.world.run(0.5);
    expect(setup.client.remote).toBe(`${setup.b.address}:${PORT}`);
  });

  test('a sentinel client times out on a paused primary, and queries a sentinel before each retry', () => {
    const setup = setUp('sentinel');
    setup.a.process.pause();
    setup.act((client) => client.close('no answer in time'));
    setup.act((client) => client.open());
    setup.world.run(3);
    const asked = questions(setup)[0] ?? 0;
    expect(whats(setup).slice(2)).toEqual(['connect timeout', 'connect timeout']);
    expect(asked).toBe(4);
    failOver(setup);
    setup.world.run(1.5);
    expect(setup.client.remote).toBe(`${setup.b.address}:${PORT}`);
  });

  test('a sentinel client keeps querying while no sentinel knows the primary', () => {
    const setup = setUp('sentinel', { primary: 'none' });
    setup.world.run(1);
    expect(new Set(whats(setup))).toEqual(new Set(['no sentinel knows the primary']));
    expect(questions(setup)).toEqual([4, 4, 4]);
    for (const sentinel of setup.sentinels) sentinel.primary = setup.a;
    setup.world.run(0.5);
    expect(setup.client.isOpen).toBe(true);
  });

  test('a sentinel client that is closed while connecting never opens, and leaves no connection behind', () => {
    for (const delayMicros of [0, 300, 700, 1500, 3000, 400_000]) {
      const setup = setUp('sentinel', delayMicros === 400_000 ? { primary: 'none' } : {});
      setup.act((client) => client.close('first'));
      setup.act((client) => client.open());
      setup.world.run(delayMicros / 1_000_000);
      setup.act((client) => client.close('enough'));
      setup.world.run(0.001);
      const asked = questions(setup);
      setup.world.run(2);
      expect(setup.client).toMatchObject({ isOpen: false, remote: null });
      expect(questions(setup)).toEqual(asked);
      expect(whats(setup).at(-1)).toBe('enough');
      expect([setup.a, ...setup.sentinels].map(({ connections }) => connections.size)).toEqual([0, 0, 0, 0]);
    }
  });

  test('a sentinel client sends AUTH before ROLE, and does not open without the right password', () => {
    const setup = setUp('sentinel', { nodePassword: 'secret', password: 'secret' });
    expect(setup.a.got).toEqual(['AUTH secret', 'ROLE']);
    expect(setup.client.isOpen).toBe(true);
    expect(new Set(whats(setUp('sentinel', { nodePassword: 'secret', password: 'guess' })))).toEqual(
      new Set(['the password was refused']),
    );
    expect(setUp('sentinel', { nodePassword: 'secret' }).client.isOpen).toBe(false);
  });
});

describe('a sentinel client that subscribes to +switch-master', () => {
  test('on +switch-master, a client leaves the old primary and asks the announcing sentinel for the new one', () => {
    const setup = setUp('listening');
    const teller = setup.sentinels[0];
    expect(teller.subscribers.size).toBe(1);
    setup.b.role = 'primary';
    // The old primary still acts as a primary, and the other sentinels do not know of the failover yet.
    const from = setup.world.kernel.now / 1000;
    teller.announce(setup.b);
    setup.world.run(0.1);
    expect(whats(setup)).toEqual([opened(setup.a), 'the primary is another one', opened(setup.b)]);
    expect(must(setup.log.at(-1)).atMs - from).toBeLessThan(10);
    expect(questions(setup)).toEqual([2, 0, 0]);
  });

  test('a client that does not subscribe to +switch-master stays on the old primary', () => {
    const setup = setUp('sentinel');
    failOver(setup);
    setup.a.role = 'primary';
    for (const sentinel of setup.sentinels) sentinel.announce(setup.b);
    setup.world.run(10);
    expect(whats(setup)).toEqual([opened(setup.a)]);
  });

  test('a subscribed client ignores +switch-master for another service or for its current primary', () => {
    const setup = setUp('listening');
    setup.sentinels[0].announce(setup.a);
    setup.world.run(0.1);
    const message = '*3\r\n$7\r\nmessage\r\n$14\r\n+switch-master\r\n$27\r\nother 1.1.1.1 1 10.9.9.9 99\r\n';
    setup.sentinels[0].process.submit(() => {
      for (const connection of setup.sentinels[0].subscribers) connection.write(bytes(message));
    });
    setup.world.run(1);
    expect(whats(setup)).toEqual([opened(setup.a)]);
    expect(setup.sentinels[0].subscribers.size).toBe(1);
  });

  test.each([
    ['is killed', (sentinel: FakeSentinel) => sentinel.process.kill(), SENTINEL_RETRY_MS],
    [
      'stops responding',
      (sentinel: FakeSentinel) => sentinel.process.pause(),
      2 * LISTENER_PING_PERIOD_MS + SENTINEL_RETRY_MS,
    ],
  ] as const)('a subscribed client subscribes to the next sentinel when its sentinel %s', (_what, step, withinMs) => {
    const setup = setUp('listening');
    const [first, second, third] = setup.sentinels;
    step(first);
    setup.world.run((withinMs + SENTINEL_TIMEOUT_MS) / 1000);
    expect([second.subscribers.size, third.subscribers.size]).toEqual([1, 0]);
    expect(whats(setup)).toEqual([opened(setup.a)]);
    setup.b.role = 'primary';
    second.announce(setup.b);
    setup.world.run(0.1);
    expect(setup.client.remote).toBe(`${setup.b.address}:${PORT}`);
    // The client queried the sentinel that announced the switch, although another is first in its list.
    expect(questions(setup)).toEqual([1, 1, 0]);
  });

  test('a subscribed client keeps pinging a healthy sentinel and never switches to another', () => {
    const setup = setUp('listening');
    setup.world.run(60);
    expect(setup.sentinels.map(({ got }) => got.filter((line) => line.startsWith('SUBSCRIBE')).length)).toEqual([
      1, 0, 0,
    ]);
    expect(setup.sentinels[0].got.filter((line) => line === 'PING').length).toBeGreaterThan(10);
  });

  test("a client's sentinel subscription survives close() but not end()", () => {
    const setup = setUp('listening');
    setup.act((client) => client.close('writes refused'));
    setup.world.run(5);
    expect(setup.sentinels[0].connections.size).toBe(1);
    setup.sentinels[0].announce(setup.b);
    setup.world.run(1);
    expect(whats(setup)).toEqual([opened(setup.a), 'writes refused']);
    setup.act((client) => client.end('over'));
    setup.world.run(10);
    expect(setup.sentinels.map(({ connections }) => connections.size)).toEqual([0, 0, 0]);
  });
});

describe('a client that queries the sentinels only once', () => {
  test("a sentinelOnce client reconnects to the old primary's address after a failover", () => {
    const setup = setUp('once');
    expect(whats(setup)).toEqual([opened(setup.a)]);
    // The client does not even send ROLE.
    expect(setup.a.got).toEqual([]);
    failOver(setup);
    setup.a.drop();
    setup.world.run(1);
    expect(setup.client.isOpen).toBe(false);
    setup.act((client) => client.open());
    setup.world.run(1);
    expect(whats(setup)).toEqual([opened(setup.a), 'closed by the server', opened(setup.a)]);
    expect(questions(setup)).toEqual([1, 0, 0]);
  });

  test('a sentinelOnce client queries the sentinels again only if it never got an address', () => {
    const setup = setUp('once', { primary: 'none' });
    setup.world.run(2);
    expect(questions(setup)).toEqual([1, 1, 1]);
    for (const sentinel of setup.sentinels) sentinel.primary = setup.a;
    setup.act((client) => client.open());
    setup.world.run(1);
    expect(setup.client.isOpen).toBe(true);
    expect(questions(setup)).toEqual([2, 1, 1]);
  });

  test('a sentinelOnce client that is closed during its query can be opened again', () => {
    const setup = setUp('once', { primary: 'none' });
    for (const sentinel of setup.sentinels) sentinel.primary = setup.a;
    setup.act((client) => {
      client.open();
      client.close('changed my mind');
    });
    setup.world.run(1);
    expect(setup.client.isOpen).toBe(false);
    setup.act((client) => client.open());
    setup.world.run(1);
    expect(whats(setup)).toEqual(['changed my mind', opened(setup.a)]);
  });
});

describe('locators for finding the primary', () => {
  const service = { name: SERVICE, sentinels: ['s1:1'] };

  test('freshLocator keeps a fixed server address, and turns any Sentinel mode into a lookup without Pub/Sub', () => {
    expect(freshLocator({ server: 'redis:1', password: 'x' })).toEqual({ server: 'redis:1', password: 'x' });
    for (const choice of [{ sentinelOnce: service }, { sentinel: { ...service, listens: true } }]) {
      expect(freshLocator(choice)).toEqual({ sentinel: { ...service, listens: false } });
    }
  });
});

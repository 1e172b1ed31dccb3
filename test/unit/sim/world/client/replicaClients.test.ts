/**
 * Tests clients that read from replicas: discovery through sentinels, round-robin reads, and changes to the replicas.
 */
import { describe, expect, test } from 'vitest';
import { bytes } from '../../../../../engine/index.ts';
import { History, type Read } from '../../../../../sim/world/client/history.ts';
import { readerClient } from '../../../../../sim/world/client/reader.ts';
import { REPLICAS_REFRESH_MS } from '../../../../../sim/world/client/replicaClients.ts';
import { SENTINEL_RETRY_MS } from '../../../../../sim/world/client/sentinels.ts';
import { SECOND, type World, makeWorld, must } from '../../../../support/sim/echo.ts';
import {
  type FakeDataNode,
  type FakeSentinel,
  SERVICE,
  fakeDataNode,
  fakeSentinel,
} from '../../../../support/sim/fakeServers.ts';

interface Setup {
  readonly world: World;
  readonly nodes: readonly FakeDataNode[];
  readonly primary: FakeDataNode;
  readonly sentinels: readonly FakeSentinel[];
  /** Runs for `forMs`, and returns the name of the node that served each read, or null for a failed read. */
  reads(forMs: number): readonly (string | null)[];
}

const PERIOD_MS = 50;

/**
 * Starts a primary, three replicas and a reader that runs for a minute. The sentinels list only the first two replicas.
 */
const setUp = (listens = false, nodePassword?: string): Setup => {
  const world = makeWorld(1);
  const primary = fakeDataNode(world, 'main', 'primary', nodePassword);
  const nodes = ['r1', 'r2', 'r3'].map((name) => fakeDataNode(world, name, 'replica', nodePassword));
  const sentinels = ['s1', 's2'].map((name) => fakeSentinel(world, name, primary));
  for (const sentinel of sentinels) sentinel.replicas = nodes.slice(0, 2);
  const history = new History();
  world
    .process(
      'reader',
      readerClient(
        {
          name: 'R1',
          zone: 'a',
          kind: 'reader',
          operationsPerSecond: 1000 / PERIOD_MS,
          timeoutMs: 200,
          readsFrom: 'replicas',
          sentinel: { name: SERVICE, sentinels: sentinels.map(({ place }) => place), listens },
          ...(nodePassword === undefined ? {} : { password: nodePassword }),
        },
        [bytes('a'), bytes('b')],
        { history, now: () => world.kernel.now, stopAtMicros: 60 * SECOND },
        PERIOD_MS,
      ),
    )
    .start();
  const found = ({ outcome, value }: Read): string | null => (outcome === 'ok' ? value : null);
  const reads = (forMs: number): readonly (string | null)[] => {
    const from = history.reads.length;
    world.run(forMs / 1000);
    return history.reads
      .slice(from)
      .filter(({ outcome }) => outcome !== 'pending')
      .map(found);
  };
  return { world, nodes, primary, sentinels, reads };
};

const lists = ({ sentinels }: Setup): number =>
  sentinels[0]?.got.filter((line) => line === `SENTINEL REPLICAS ${SERVICE}`).length ?? 0;
const list = ({ sentinels }: Setup, nodes: readonly (FakeDataNode | undefined)[]): void => {
  for (const sentinel of sentinels) sentinel.replicas = nodes.map((node) => must(node));
};

describe('a client that reads from replicas', () => {
  test('a replica reader reads every key from each replica in turn, and never from the primary', () => {
    const setup = setUp();
    expect(setup.reads(450).slice(0, 6)).toEqual(['r1', 'r2', 'r1', 'r2', 'r1', 'r2']);
    expect(setup.nodes[0]?.got.slice(0, 5)).toEqual(['ROLE', 'GET a', 'GET b', 'GET a', 'GET b']);
    expect(setup.primary.got).toEqual([]);
    expect(lists(setup)).toBe(1);
  });

  test('a replica reader skips a killed replica, and uses it again after its restart', () => {
    const setup = setUp();
    setup.reads(300);
    setup.nodes[0]?.process.kill();
    setup.reads(100);
    expect(new Set(setup.reads(1000))).toEqual(new Set(['r2']));
    expect(lists(setup)).toBeGreaterThan(2);
    setup.nodes[0]?.process.start();
    setup.reads(SENTINEL_RETRY_MS + PERIOD_MS);
    expect(setup.reads(200)).toContain('r1');
  });

  test('a replica reader does not read from a node whose ROLE is primary', () => {
    const setup = setUp();
    must(setup.nodes[0]).role = 'primary';
    expect(new Set(setup.reads(2000))).toEqual(new Set(['r2']));
    must(setup.nodes[0]).role = 'replica';
    setup.reads(SENTINEL_RETRY_MS + PERIOD_MS);
    expect(new Set(setup.reads(500))).toEqual(new Set(['r1', 'r2']));
  });

  test('a client that reads from replicas periodically refreshes its replica list from the sentinels', () => {
    const setup = setUp();
    setup.reads(500);
    list(setup, [setup.nodes[1], setup.nodes[2]]);
    expect(setup.reads(500)).toContain('r1');
    setup.reads(REPLICAS_REFRESH_MS);
    expect(new Set(setup.reads(500))).toEqual(new Set(['r2', 'r3']));
    expect(setup.nodes[0]?.connections.size).toBe(0);
    // Disconnecting from the unlisted replica does not trigger another query of the sentinels.
    expect(lists(setup)).toBe(2);
  });

  test("a replica reader's reads fail until the sentinels list a replica", () => {
    const setup = setUp();
    list(setup, []);
    expect(new Set(setup.reads(1000))).toEqual(new Set([null]));
    list(setup, [setup.nodes[2]]);
    setup.reads(SENTINEL_RETRY_MS + PERIOD_MS);
    expect(new Set(setup.reads(500))).toEqual(new Set(['r3']));
  });

  test("when a replica is paused, a client's reads fail only a few times before it stops using that replica", () => {
    const setup = setUp();
    setup.reads(300);
    setup.nodes[0]?.process.pause();
    const found = setup.reads(1500);
    expect(new Set(found)).toEqual(new Set(['r2', null]));
    expect(found.filter((who) => who === null).length).toBeLessThan(8);
    expect(found.slice(-10)).toEqual(Array.from({ length: 10 }, () => 'r2'));
  });

  test('a subscribed replica reader refreshes its list of replicas on +switch-master', () => {
    const setup = setUp(true);
    setup.reads(500);
    expect(lists(setup)).toBe(1);
    const [r1, r2, r3] = setup.nodes;
    must(r1).role = 'primary';
    list(setup, [r2, r3]);
    setup.sentinels[0]?.announce(must(r1));
    setup.reads(100);
    expect(new Set(setup.reads(500))).toEqual(new Set(['r2', 'r3']));
  });

  test('a replica reader with a password sends AUTH before ROLE', () => {
    const setup = setUp(false, 'secret');
    expect(new Set(setup.reads(500))).toEqual(new Set(['r1', 'r2']));
    expect(setup.nodes[0]?.got.slice(0, 2)).toEqual(['AUTH secret', 'ROLE']);
  });

  test('a replica reader closes all its connections when its workload ends', () => {
    const setup = setUp(true);
    setup.world.run(61);
    expect([...setup.nodes, ...setup.sentinels].map(({ connections }) => connections.size)).toEqual([0, 0, 0, 0, 0]);
    const asked = lists(setup);
    setup.world.run(20);
    expect(lists(setup)).toBe(asked);
  });

  test('a replica reader whose workload ends during a sentinel query contacts no other server', () => {
    const setup = setUp();
    setup.world.run(59.65);
    setup.sentinels[0]?.process.pause();
    setup.nodes[0]?.drop();
    // The reader waits for the paused sentinel until 60.25 s, and would then query the second sentinel.
    setup.world.run(5);
    expect(setup.sentinels[1]?.got).toEqual([]);
    expect(setup.nodes.map(({ connections }) => connections.size)).toEqual([0, 0, 0]);
  });
});

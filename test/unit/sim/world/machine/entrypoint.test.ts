/** Tests the directives that container entrypoints produce, depending on whether sentinels reply and ports are open. */
import { describe, expect, test } from 'vitest';
import { type Bytes, bytes } from '../../../../../engine/core/bytes.ts';
import { ReplyDecoder, encodeReply } from '../../../../../engine/index.ts';
import type { ProcessEnd, Program } from '../../../../../sim/world/machine/simProcess.ts';
import { SimProcess } from '../../../../../sim/world/machine/simProcess.ts';
import { runEntrypoint } from '../../../../../sim/world/machine/entrypoint.ts';
import type { EntrypointContainer } from '../../../../../sim/model/topology/nodeAddresses.ts';
import type { AskSentinels, ProcessSpec } from '../../../../../sim/model/topology/topology.ts';
import { SECOND, type World, makeWorld } from '../../../../support/sim/echo.ts';

type Directives = ProcessSpec['directives'];

const SENTINEL_PORT = 26379;

/** Returns a fake sentinel that replies to every request with `address`, or with nil if `address` is null. */
const sentinelThatSays =
  (address: readonly [string, number] | null, heard: string[] = []): Program =>
  (host) => {
    const answer = address === null ? null : [bytes(address[0]), bytes(String(address[1]))];
    host.listen(
      bytes(''),
      SENTINEL_PORT,
      (connection) => {
        const decoder = new ReplyDecoder();
        return {
          onData: (chunk: Bytes): void => {
            decoder.push(chunk);
            for (let request = decoder.next(); request !== undefined; request = decoder.next()) {
              heard.push(String(request));
              connection.write(encodeReply(answer, 2));
            }
          },
          onWritable: () => undefined,
          onClose: () => undefined,
        };
      },
      () => undefined,
    );
  };

const openPort =
  (port: number, afterMs: number): Program =>
  (host) => {
    host.setTimer(afterMs as never, () => {
      host.listen(
        bytes(''),
        port,
        () => ({ onData: () => {}, onWritable: () => {}, onClose: () => {} }),
        () => undefined,
      );
    });
  };

const ask: AskSentinels = {
  primaryName: 'mymain',
  sentinels: ['machine-s1:26379', 'machine-s2:26379'],
  password: null,
  tries: 1,
  pauseMs: 5000,
  otherwise: 'exit',
};

const node: ProcessSpec = {
  name: 'n1',
  kind: 'redis',
  machine: 'machine-n1',
  port: 6379,
  aliases: ['node-one'],
  directives: [
    ['appendonly', 'yes'],
    ['replicaof', '10.0.0.9', '6379'],
  ],
  restart: 'no',
  persistentData: false,
  origin: 'test',
};

/** Returns a container that has no files and cannot resolve any name. */
const containerOn = (address: Bytes): EntrypointContainer => ({
  address,
  read: () => null,
  write: () => undefined,
  addressOf: () => null,
  sentinelConf: () => null,
  routedEndpoints: (places) => places,
});

interface Outcome {
  world: World;
  started: { directives: Directives; atMs: number }[];
  ends: ProcessEnd[];
}

/**
 * Runs the entrypoint with the processes `others`. Each gets its own machine, from 10.0.0.1 up, the entrypoint's last.
 */
const run = (
  spec: ProcessSpec,
  others: Readonly<Record<string, Program>>,
  seconds: number,
  startsBefore = 1,
): Outcome => {
  const world = makeWorld(3);
  for (const [name, program] of Object.entries(others)) {
    const process = world.process(name, program);
    world.network.names.set(bytes(`machine-${name}`), [process.machine.address], 0);
    process.start();
  }
  const started: Outcome['started'] = [];
  const ends: ProcessEnd[] = [];
  const machine = world.machine('machine-n1');
  const process = new SimProcess(machine, {
    name: 'n1',
    program: (host) =>
      runEntrypoint(host, spec, containerOn(machine.address), startsBefore === 0, (directives) => {
        started.push({ directives, atMs: Math.floor(world.kernel.now / 1000) });
      }),
    onExit: (_, end) => {
      ends.push(end);
    },
  });
  process.start();
  world.run(seconds);
  return { world, started, ends };
};

const EXIT: ProcessEnd = { kind: 'exit', status: 1 };

describe('runEntrypoint', () => {
  test('a server starts without querying sentinels on its first start, or if it has no start-up script', () => {
    const asking = { ...node, entrypoint: { ask, waitForPrimaryMs: 30_000 } };
    for (const [spec, startsBefore] of [
      [node, 1],
      [asking, 0],
    ] as const) {
      const { started, ends } = run(spec, {}, 60, startsBefore);
      expect(started).toEqual([{ directives: node.directives, atMs: 0 }]);
      expect(ends).toEqual([]);
    }
  });

  test.each<[string | null, Directives]>([
    ['127.0.0.1:6379', [['replicaof', '127.0.0.1', '6379']]],
    [null, []],
  ])('a server whose entrypoint fixes its primary as %s drops its initial replicaof on a restart', (follows, last) => {
    const ordered = { ...node, entrypoint: { ask: null, waitForPrimaryMs: 0, follows } };
    expect(run(ordered, {}, 5, 0).started[0]?.directives).toEqual(node.directives);
    expect(run(ordered, {}, 5).started[0]?.directives).toEqual([['appendonly', 'yes'], ...last]);
  });

  test('a restarted node replicates from the primary reported by the first sentinel that knows one', () => {
    const heard: string[] = [];
    const { started } = run(
      { ...node, entrypoint: { ask, waitForPrimaryMs: 0 } },
      { s1: sentinelThatSays(null), s2: sentinelThatSays(['10.0.0.7', 6380], heard) },
      5,
    );
    expect(started.map(({ directives }) => directives)).toEqual([
      [
        ['appendonly', 'yes'],
        ['replicaof', '10.0.0.7', '6380'],
      ],
    ]);
    expect(heard).toEqual(['SENTINEL,get-master-addr-by-name,mymain']);
  });

  test.each(['10.0.0.2', 'n1', 'node-one'])(
    'a restarted node starts as the primary if the sentinels report its own address or name (%s)',
    (own) => {
      const { started } = run(
        { ...node, entrypoint: { ask, waitForPrimaryMs: 30_000 } },
        { s1: sentinelThatSays([own, 6379]) },
        5,
      );
      expect(started.map(({ directives }) => directives)).toEqual([[['appendonly', 'yes']]]);
    },
  );

  test('a restarted node starts as a replica if the sentinels report its host with another port', () => {
    const { started } = run(
      { ...node, entrypoint: { ask, waitForPrimaryMs: 0 } },
      { s1: sentinelThatSays(['n1', 6380]) },
      5,
    );
    expect(started[0]?.directives).toContainEqual(['replicaof', 'n1', '6380']);
  });

  test('the entrypoint sends AUTH before it queries a sentinel', () => {
    const heard: string[] = [];
    run(
      { ...node, entrypoint: { ask: { ...ask, password: 'tell' }, waitForPrimaryMs: 0 } },
      { s1: sentinelThatSays(['10.0.0.7', 6379], heard) },
      5,
    );
    expect(heard[0]).toBe('AUTH,tell');
  });

  test('the entrypoint exits with status 1 if no sentinel knows the primary after all attempts', () => {
    const once = run({ ...node, entrypoint: { ask, waitForPrimaryMs: 0 } }, { s1: sentinelThatSays(null) }, 4);
    expect([once.started, once.ends]).toEqual([[], [EXIT]]);
    const heard: string[] = [];
    const thrice = { ...node, entrypoint: { ask: { ...ask, tries: 3 }, waitForPrimaryMs: 0 } };
    const early = run(thrice, { s1: sentinelThatSays(null, heard) }, 9);
    expect([early.ends, heard.length]).toEqual([[], 2]);
    expect(run(thrice, { s1: sentinelThatSays(null) }, 15).ends).toEqual([EXIT]);
  });

  test('with the fallback "primary", a restarted node becomes a primary if no sentinel is reachable', () => {
    const { started, ends } = run(
      { ...node, entrypoint: { ask: { ...ask, otherwise: 'primary' }, waitForPrimaryMs: 0 } },
      {},
      5,
    );
    expect(started.map(({ directives }) => directives)).toEqual([[['appendonly', 'yes']]]);
    expect(ends).toEqual([]);
  });

  test('with the fallback "directives", a node uses its initial directives if no sentinel replies', () => {
    const { started } = run(
      { ...node, entrypoint: { ask: { ...ask, otherwise: 'directives' }, waitForPrimaryMs: 0 } },
      {},
      5,
    );
    expect(started.map(({ directives }) => directives)).toEqual([node.directives]);
  });

  test('an entrypoint that requires a reachable primary retries while it is down, and exits after the last try', () => {
    const insisting = { ...node, entrypoint: { ask: { ...ask, tries: 3, mustAnswer: true }, waitForPrimaryMs: 0 } };
    const { started } = run(insisting, { p: openPort(6379, 7000), s1: sentinelThatSays(['machine-p', 6379]) }, 20);
    expect(started.map(({ directives, atMs }) => [directives.at(-1), Math.round(atMs / 1000)])).toEqual([
      [['replicaof', 'machine-p', '6379'], 12],
    ]);
    // The sentinel reports the node itself, whose port stays closed until it has started.
    expect(run(insisting, { s1: sentinelThatSays(['10.0.0.2', 6379]) }, 20)).toMatchObject({
      started: [],
      ends: [EXIT],
    });
  });

  test("a replica's entrypoint waits until the primary's port is open", () => {
    const waiting = {
      ...node,
      directives: [['replicaof', 'machine-p', '6379']],
      entrypoint: { ask: null, waitForPrimaryMs: 30_000 },
    };
    const { started, ends } = run(waiting, { p: openPort(6379, 4500) }, 40);
    expect(started.map(({ directives }) => directives)).toEqual([[['replicaof', 'machine-p', '6379']]]);
    expect(started[0]?.atMs).toBeGreaterThanOrEqual(4500);
    expect(started[0]?.atMs).toBeLessThan(6500);
    expect(ends).toEqual([]);
  });

  test('the entrypoint exits without starting the server if the primary is not reachable in time', () => {
    const waiting = {
      ...node,
      directives: [['replicaof', 'machine-p', '6379']],
      entrypoint: { ask: null, waitForPrimaryMs: 30_000 },
    };
    const refused = run(waiting, { p: openPort(6379, 31_000) }, 29);
    expect(refused.ends).toEqual([]);
    expect(run(waiting, { p: openPort(6379, 31_000) }, 40)).toMatchObject({ started: [], ends: [EXIT] });
    expect(run(waiting, {}, 40)).toMatchObject({ started: [], ends: [EXIT] });
  });

  test("a primary's entrypoint does not wait for any other server", () => {
    const { started } = run({ ...node, directives: [], entrypoint: { ask: null, waitForPrimaryMs: 30_000 } }, {}, 1);
    expect(started).toEqual([{ directives: [], atMs: 0 }]);
  });

  const watch: ProcessSpec = {
    ...node,
    name: 'n1-sentinel',
    kind: 'sentinel',
    port: SENTINEL_PORT,
    aliases: [],
    directives: [
      ['sentinel', 'announce-ip', 'pod-1.svc'],
      ['sentinel', 'monitor', 'mymain', 'pod-0.svc', '6379', '2'],
      ['sentinel', 'known-replica', 'mymain', 'pod-1.svc', '6379'],
      ['sentinel', 'known-replica', 'mymain', 'pod-2.svc', '6379'],
    ],
  };

  test('a restarted sentinel monitors the reported primary, and lists the old primary as a replica', () => {
    const { started } = run(
      { ...watch, entrypoint: { ask, waitForPrimaryMs: 0 } },
      { s1: sentinelThatSays(['pod-2.svc', 6379]) },
      5,
    );
    expect(started[0]?.directives).toEqual([
      ['sentinel', 'announce-ip', 'pod-1.svc'],
      ['sentinel', 'monitor', 'mymain', 'pod-2.svc', '6379', '2'],
      ['sentinel', 'known-replica', 'mymain', 'pod-1.svc', '6379'],
      ['sentinel', 'known-replica', 'mymain', 'pod-0.svc', '6379'],
    ]);
  });

  test('a restarted sentinel monitors its co-located node if no other sentinel knows the primary', () => {
    const alone = { ...watch, entrypoint: { ask: { ...ask, otherwise: 'primary' as const }, waitForPrimaryMs: 0 } };
    expect(run(alone, {}, 5).started[0]?.directives[1]).toEqual([
      'sentinel',
      'monitor',
      'mymain',
      'pod-1.svc',
      '6379',
      '2',
    ]);
    const unnamed = { ...alone, directives: alone.directives.slice(1) };
    expect(run(unnamed, {}, 5).started[0]?.directives[0]).toEqual([
      'sentinel',
      'monitor',
      'mymain',
      '10.0.0.1',
      '6379',
      '2',
    ]);
  });

  test('an entrypoint produces the same number of events in two runs with the same seed', () => {
    const spec = { ...node, entrypoint: { ask: { ...ask, tries: 3 }, waitForPrimaryMs: 0 } };
    const hash = (): string => {
      const { world } = run(spec, { s1: sentinelThatSays(null), s2: sentinelThatSays(['10.0.0.7', 6379]) }, 20);
      return `${world.kernel.now / SECOND} ${world.kernel.lastId}`;
    };
    expect(hash()).toBe(hash());
  });
});

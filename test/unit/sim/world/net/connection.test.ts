/**
 * Tests simulated TCP as applications see it: handshakes, ordering, packet loss, partitions, closing and buffer limits.
 */
import { describe, expect, it } from 'vitest';
import { type Bytes, bytes } from '../../../../../engine/core/bytes.ts';
import { ms } from '../../../../../engine/core/units.ts';
import type { Connection, NetError } from '../../../../../engine/host.ts';
import { RECEIVE_BUFFER_BYTES, SEND_BUFFER_BYTES } from '../../../../../sim/world/net/limits.ts';
import type { SimProcess } from '../../../../../sim/world/machine/simProcess.ts';
import { makeWorld, PORT, type World, must } from '../../../../support/sim/echo.ts';

interface Side {
  connection: Connection | null;
  data: string[];
  times: number[];
  writable: number;
  closed: (NetError | null)[];
  /** The actions to run in this side's next event loop turn. */
  act: (() => void)[];
}

const newSide = (): Side => ({ connection: null, data: [], times: [], writable: 0, closed: [], act: [] });

interface Pair {
  readonly world: World;
  readonly server: SimProcess;
  readonly client: SimProcess;
  readonly atServer: Side;
  readonly atClient: Side;
  readonly opened: { result: string; at: number }[];
}

const makePair = (seed = 1, keepAliveMs = 0, isServing = true): Pair => {
  const world = makeWorld(seed);
  const atServer = newSide();
  const atClient = newSide();
  const opened: { result: string; at: number }[] = [];
  const handlers = (side: Side) => ({
    onData: (chunk: Bytes): void => {
      side.data.push(chunk);
      side.times.push(world.kernel.now);
    },
    onWritable: (): void => {
      side.writable++;
    },
    onClose: (error: NetError | null): void => {
      side.closed.push(error);
    },
  });
  const poll =
    (side: Side) =>
    (host: Parameters<SimProcess['program']>[0]): void => {
      const tick = (): void => {
        host.setTimer(ms(1), tick);
        for (const act of side.act.splice(0)) act();
      };
      tick();
    };
  const server = world.process('server', (host) => {
    poll(atServer)(host);
    if (isServing) {
      host.listen(
        bytes(''),
        PORT,
        (connection) => {
          atServer.connection = connection;
          return handlers(atServer);
        },
        () => undefined,
      );
    }
  });
  const client = world.process('client', (host) => {
    poll(atClient)(host);
    host.connect(
      server.machine.address,
      PORT,
      { keepAliveMs: ms(keepAliveMs), bind: null },
      handlers(atClient),
      (result) => {
        opened.push({ result: typeof result === 'string' ? result : 'open', at: world.kernel.now });
        if (typeof result !== 'string') atClient.connection = result;
      },
    );
  });
  server.start();
  world.run(0.001);
  client.start();
  return { world, server, client, atServer, atClient, opened };
};

const send = (side: Side, ...chunks: string[]): void => {
  side.act.push(() => {
    for (const chunk of chunks) must(side.connection).write(bytes(chunk));
  });
};

describe('connecting', () => {
  it('opening a TCP connection takes one round trip', () => {
    const { world, opened, atServer } = makePair();
    world.run(0.1);
    expect(opened).toHaveLength(1);
    expect(must(opened[0]).result).toBe('open');
    expect(must(opened[0]).at).toBeGreaterThan(1000 + 2 * 80);
    expect(must(opened[0]).at).toBeLessThan(1000 + 2 * 2000 + 100);
    expect(atServer.connection?.localPort).toBe(PORT);
  });

  it('a running machine refuses a connection to a port without a listener', () => {
    const { world, opened } = makePair(1, 0, false);
    world.run(0.1);
    expect(opened.map(({ result }) => result)).toEqual(['refused']);
  });

  it('connecting to a machine without power times out after 131 s', () => {
    const { world, server, opened } = makePair();
    server.machine.power();
    world.run(130);
    expect(opened).toEqual([]);
    world.run(3);
    expect(opened.map(({ result }) => result)).toEqual(['timeout']);
    expect(Math.floor(must(opened[0]).at / 1e6)).toBe(131);
  });

  it.each([
    [0.5, 1],
    [1.5, 2],
    [3.5, 4],
    [4.5, 5],
    [5.5, 7],
    [7.5, 11],
    [11.5, 19],
    [35.5, 67],
  ])('after a partition of %s s, a connection opens with the SYN retry at %s s', (healsAt, retry) => {
    const { world, server, client, opened } = makePair();
    const partition = world.network.cut([[server.machine.stack], [client.machine.stack]]);
    world.run(healsAt);
    partition.heal();
    world.run(60);
    expect(opened.map(({ result }) => result)).toEqual(['open']);
    expect(Math.floor(must(opened[0]).at / 1e6)).toBe(retry);
  });
});

describe('a TCP stream', () => {
  it('the writes of one event loop turn are sent as one segment, and segments arrive in order', () => {
    const { world, atServer, atClient } = makePair();
    world.run(0.1);
    send(atClient, 'a', 'b', 'c');
    send(atClient, 'd');
    world.run(0.1);
    expect(atServer.data).toEqual(['abcd']);
    const segments = world.kernel.eventCounts().segment;
    for (let index = 0; index < 50; index++) {
      send(atClient, `${index};`);
      world.run(0.002);
    }
    world.run(0.1);
    expect(atServer.data.slice(1).join('')).toBe(Array.from({ length: 50 }, (_, index) => `${index};`).join(''));
    expect(must(world.kernel.eventCounts().segment) - must(segments)).toBe(50);
  });

  it('data sent during a partition arrives as one chunk at the first retransmission after the partition heals', () => {
    const { world, server, client, atServer, atClient } = makePair();
    world.run(0.1);
    const partition = world.network.cut([[server.machine.stack], [client.machine.stack]]);
    const start = world.kernel.now;
    send(atClient, 'one');
    world.run(0.3);
    send(atClient, 'two');
    world.run(1.5);
    partition.heal();
    world.run(1);
    expect(atServer.data).toEqual([]);
    world.run(1);
    expect(atServer.data).toEqual(['onetwo']);
    // Retransmissions are sent 0.2, 0.6, 1.4 and 3.0 s after the first attempt.
    expect(Math.round((must(atServer.times[0]) - start) / 1e5)).toBe(30);
    send(atClient, 'three');
    world.run(0.1);
    expect(atServer.data).toEqual(['onetwo', 'three']);
  });

  it('data arrives only after all overlapping partitions have healed', () => {
    const { world, server, client, atServer, atClient } = makePair();
    world.run(0.1);
    const groups = [[server.machine.stack], [client.machine.stack]];
    const first = world.network.cut(groups);
    const second = world.network.cutOneWay(must(groups[1]), must(groups[0]));
    send(atClient, 'x');
    world.run(0.1);
    first.heal();
    first.heal();
    world.run(5);
    expect(atServer.data).toEqual([]);
    second.heal();
    world.run(10);
    expect(atServer.data).toEqual(['x']);
  });

  it('if only ACKs are lost, data still arrives and the sender times out after about 15 minutes', () => {
    const { world, server, client, atServer, atClient } = makePair();
    world.run(0.1);
    world.network.cutOneWay([server.machine.stack], [client.machine.stack]);
    send(atClient, 'heard');
    world.run(900);
    expect(atServer.data).toEqual(['heard']);
    expect(atClient.closed).toEqual([]);
    world.run(30);
    expect(atClient.closed).toEqual(['timeout']);
    expect(atServer.closed).toEqual([]);
  });

  it('a stream loses no data on a lossy link, and is delayed by latency or a bandwidth limit', () => {
    const { world, server, client, atServer, atClient } = makePair();
    world.run(0.1);
    const lossy = world.network.changeLinks([client.machine.stack], [server.machine.stack], {
      lossPerMillion: 300_000,
    });
    for (let index = 0; index < 40; index++) {
      send(atClient, `${index};`);
      world.run(0.05);
    }
    world.run(60);
    expect(atServer.data.join('')).toBe(Array.from({ length: 40 }, (_, index) => `${index};`).join(''));
    expect(world.kernel.eventCounts().retransmit).toBeGreaterThan(3);
    lossy.undo();
    const clog = world.network.changeLinks([client.machine.stack], [server.machine.stack], { clogMicros: 50_000 });
    let start = world.kernel.now;
    send(atClient, 'late');
    world.run(1);
    expect(must(atServer.times.at(-1)) - start).toBeGreaterThan(50_000);
    clog.undo();
    world.network.changeLinks([client.machine.stack], [server.machine.stack], { bandwidthBytesPerMs: 10 });
    start = world.kernel.now;
    send(atClient, 'x'.repeat(1000));
    world.run(1);
    expect(must(atServer.times.at(-1)) - start).toBeGreaterThan(100_000);
  });

  it('traffic on one connection does not change the random latencies of another', () => {
    const arrivals = (isDisturbed: boolean): number[] => {
      const { world, server, atServer, atClient } = makePair(7);
      const third = world.process('third', (host) => {
        host.connect(
          server.machine.address,
          PORT,
          { keepAliveMs: ms(0), bind: null },
          { onData: () => undefined, onWritable: () => undefined, onClose: () => undefined },
          (result) => {
            if (typeof result !== 'string') for (let n = 0; n < 3; n++) result.write(bytes('noise'));
          },
        );
      });
      world.run(0.05);
      if (isDisturbed) third.start();
      world.run(0.05);
      for (let index = 0; index < 10; index++) {
        send(atClient, 'x');
        world.run(0.01);
      }
      return atServer.times.slice(-10);
    };
    expect(arrivals(true)).toEqual(arrivals(false));
  });
});

describe('closing a connection', () => {
  it('the peer sees a normal close after the remaining data, without an error', () => {
    const { world, atServer, atClient } = makePair();
    world.run(0.1);
    send(atClient, 'last words');
    atClient.act.push(() => must(atClient.connection).close());
    world.run(0.1);
    expect(atServer.data).toEqual(['last words']);
    expect(atServer.closed).toEqual([null]);
    expect(atClient.closed).toEqual([]);
  });

  it('the peer sees a reset if a connection is aborted, or closed with unread input', () => {
    const first = makePair();
    first.world.run(0.1);
    first.atClient.act.push(() => must(first.atClient.connection).reset());
    first.world.run(0.1);
    expect(first.atServer.closed).toEqual(['reset']);
    const second = makePair();
    second.world.run(0.1);
    second.atServer.act.push(() => must(second.atServer.connection).pause());
    second.world.run(0.01);
    send(second.atClient, 'unread');
    second.world.run(0.01);
    second.atServer.act.push(() => must(second.atServer.connection).close());
    second.world.run(0.1);
    expect(second.atClient.closed).toEqual(['reset']);
  });

  it("a killed process's buffered data is still delivered, followed by a FIN", () => {
    const { world, client, atServer, atClient } = makePair();
    world.run(0.1);
    send(atClient, 'written before');
    world.run(0.0021);
    client.kill();
    world.run(0.1);
    expect(atServer.data).toEqual(['written before']);
    expect(atServer.closed).toEqual([null]);
  });

  it('a power loss sends nothing to the peer, whose next segment after the reboot gets a RST', () => {
    const { world, server, atServer, atClient } = makePair();
    world.run(0.1);
    server.machine.power();
    world.run(5);
    expect(atClient.closed).toEqual([]);
    server.machine.boot();
    server.start();
    world.run(5);
    expect(atClient.closed).toEqual([]);
    send(atClient, 'still there?');
    world.run(0.1);
    expect(atClient.closed).toEqual(['reset']);
    expect(atServer.data).toEqual([]);
  });

  it('the peer does not see a close until the partition heals', () => {
    const { world, server, client, atServer } = makePair();
    world.run(0.1);
    const partition = world.network.cut([[server.machine.stack], [client.machine.stack]]);
    client.kill();
    world.run(5);
    expect(atServer.closed).toEqual([]);
    partition.heal();
    world.run(10);
    expect(atServer.closed).toEqual([null]);
  });

  it('TCP keepalive detects a peer whose machine has lost power', () => {
    const { world, server, atClient } = makePair(1, 30_000);
    world.run(100);
    expect(atClient.closed).toEqual([]);
    server.machine.power();
    world.run(29);
    expect(atClient.closed).toEqual([]);
    world.run(62);
    expect(atClient.closed).toEqual(['timeout']);
  });

  it('the reset fault resets both ends of a connection', () => {
    const { world, server, client, atServer, atClient } = makePair();
    world.run(0.1);
    expect(world.network.resetConnections([server.machine.stack], [client.machine.stack])).toBe(1);
    world.run(0.1);
    expect([atServer.closed, atClient.closed]).toEqual([['reset'], ['reset']]);
  });

  it('after a reset, data that had arrived can be read, and data in flight is lost', () => {
    const { world, server, client, atServer, atClient } = makePair();
    world.run(0.1);
    server.pause();
    send(atClient, 'arrived');
    world.run(0.1);
    world.network.changeLinks([client.machine.stack], [server.machine.stack], { clogMicros: 50_000 });
    send(atClient, 'under way');
    world.run(0.01);
    world.network.resetConnections([server.machine.stack], [client.machine.stack]);
    world.run(0.1);
    server.resume();
    world.run(0.1);
    expect([atServer.data, atServer.closed]).toEqual([['arrived'], ['reset']]);
  });

  it('a program that has paused reading learns of a reset when it next writes', () => {
    const { world, server, client, atServer, atClient } = makePair();
    world.run(0.1);
    atServer.act.push(() => must(atServer.connection).pause());
    world.run(0.01);
    send(atClient, 'never read');
    world.run(0.1);
    world.network.resetConnections([server.machine.stack], [client.machine.stack]);
    world.run(0.1);
    expect(atServer.closed).toEqual([]);
    send(atServer, 'an answer');
    world.run(0.1);
    expect([atServer.data, atServer.closed]).toEqual([[], ['reset']]);
  });
});

describe('buffer and bandwidth limits', () => {
  it('a receiver that stops reading blocks the sender until it reads again', () => {
    const { world, atServer, atClient } = makePair();
    world.run(0.1);
    atServer.act.push(() => must(atServer.connection).pause());
    world.run(0.01);
    const chunk = 'x'.repeat(100_000);
    let written = 0;
    let hasRoom = true;
    const fill = (): void => {
      while (hasRoom && written < 20_000_000) {
        hasRoom = must(atClient.connection).write(bytes(chunk));
        written += chunk.length;
      }
    };
    for (let index = 0; index < 20; index++) {
      if (atClient.writable > 0) {
        hasRoom = true;
        atClient.writable = 0;
      }
      atClient.act.push(fill);
      world.run(0.05);
    }
    expect(hasRoom).toBe(false);
    expect(written).toBeGreaterThanOrEqual(SEND_BUFFER_BYTES);
    expect(written).toBeLessThan(SEND_BUFFER_BYTES + RECEIVE_BUFFER_BYTES + 300_000);
    atServer.act.push(() => must(atServer.connection).resume());
    world.run(2);
    expect(atServer.data.join('').length).toBe(written);
    expect(atClient.writable).toBe(1);
  });

  it('a bandwidth-limited link delivers megabytes of data in order', () => {
    const { world, server, client, atServer, atClient } = makePair();
    world.run(0.1);
    world.network.changeLinks([client.machine.stack], [server.machine.stack], { bandwidthBytesPerMs: 10_000 });
    const text = Array.from({ length: 500_000 }, (_, index) => `${index},`).join('');
    send(atClient, text);
    world.run(0.2);
    expect(atServer.data.join('').length).toBeLessThan(text.length);
    world.run(3);
    expect(atServer.data.join('') === text).toBe(true);
  });

  it('queued data is delivered promptly once a bandwidth limit is removed', () => {
    const { world, server, client, atServer, atClient } = makePair();
    world.run(0.1);
    const narrow = world.network.changeLinks([client.machine.stack], [server.machine.stack], {
      bandwidthBytesPerMs: 1,
    });
    const text = Array.from({ length: 50_000 }, (_, index) => `${index},`).join('');
    send(atClient, text);
    world.run(2);
    expect(atServer.data.join('').length).toBeLessThan(text.length / 2);
    narrow.undo();
    send(atClient, 'and more');
    world.run(0.1);
    expect(atServer.data.join('') === `${text}and more`).toBe(true);
  });
});

describe('a machine that changes its address', () => {
  it('a machine that reboots with a new address sends no RST from its old address', () => {
    const { world, server, atClient } = makePair();
    world.run(0.1);
    server.machine.power();
    server.machine.boot(bytes('10.9.9.9'));
    send(atClient, 'anyone?');
    world.run(60);
    expect(atClient.closed).toEqual([]);
    expect(server.machine.address).toBe('10.9.9.9');
  });
});

describe('a process that is killed during a long event loop turn', () => {
  it('data written in a turn is never sent if the process is killed before the turn ends', () => {
    const world = makeWorld(1);
    const got: string[] = [];
    const server = world.process('server', (host) => {
      host.listen(
        bytes(''),
        PORT,
        () => ({
          onData: (chunk) => {
            got.push(chunk);
          },
          onWritable: () => undefined,
          onClose: (error) => {
            got.push(`${error}`);
          },
        }),
        () => undefined,
      );
    });
    const client = world.process('client', (host) => {
      host.connect(
        server.machine.address,
        PORT,
        { keepAliveMs: ms(0), bind: null },
        { onData: () => undefined, onWritable: () => undefined, onClose: () => undefined },
        (result) => {
          if (typeof result === 'string') return;
          result.write(bytes('first'));
          host.setTimer(ms(10), () => {
            result.write(bytes('second'));
            host.block(ms(100));
          });
        },
      );
    });
    server.start();
    world.run(0.001);
    client.start();
    world.run(0.05);
    client.kill();
    world.run(1);
    expect(got).toEqual(['first', 'null']);
  });
});

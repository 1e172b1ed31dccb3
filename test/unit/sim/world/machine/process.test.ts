/**
 * Tests the simulated process as its program sees it: event loop turns, CPU costs, clocks, pauses, exits and child
 * processes.
 */
import { describe, expect, it } from 'vitest';
import { type Bytes, bytes } from '../../../../../engine/core/bytes.ts';
import { ms } from '../../../../../engine/core/units.ts';
import type { Child, ChildResult, Connection, Host } from '../../../../../engine/host.ts';
import { CHILD_SLICE_BYTES_MAX } from '../../../../../sim/world/machine/costs.ts';
import type { ProcessEnd, SimProcess } from '../../../../../sim/world/machine/simProcess.ts';
import { echoClient, echoLog, makeWorld, type World, must } from '../../../../support/sim/echo.ts';

const program = (run: (host: Host) => void): { world: World; process: SimProcess } => {
  const world = makeWorld(5);
  const process = world.process('p', run);
  process.start();
  return { world, process };
};

describe('event loop turns', () => {
  it('a blocking turn advances the clocks, and timers that become due meanwhile fire in order', () => {
    const seen: [string, number][] = [];
    const { world } = program((host) => {
      const at = (name: string) => (): void => {
        seen.push([name, host.monotonicMicros()]);
      };
      host.setTimer(ms(30), at('c'));
      host.setTimer(ms(20), at('b'));
      host.setTimer(ms(10), () => {
        const before = host.wallMicros();
        host.block(ms(50));
        expect(host.wallMicros() - before).toBe(50_000);
        at('a')();
      });
    });
    world.run(1);
    expect(seen.map(([name]) => name)).toEqual(['a', 'b', 'c']);
    expect(must(seen[1])[1]).toBeGreaterThanOrEqual(60_000);
    expect(must(seen[2])[1]).toBeGreaterThan(must(seen[1])[1]);
  });

  it('the onTurnEnd handler runs once after each event loop turn', () => {
    let turns = 0;
    let callbacks = 0;
    const { world } = program((host) => {
      host.onTurnEnd(() => {
        turns++;
      });
      for (let index = 0; index < 5; index++)
        host.setTimer(ms(index), () => {
          callbacks++;
        });
    });
    world.run(1);
    expect([turns, callbacks]).toEqual([6, 5]);
  });

  it('slowing a process multiplies the CPU cost of its commands', () => {
    const lengths: number[] = [];
    const { world, process } = program((host) => {
      const measure = (): void => {
        const start = host.monotonicMicros();
        host.cost('command', 1000);
        lengths.push(host.monotonicMicros() - start);
        host.setTimer(ms(100), measure);
      };
      measure();
    });
    world.run(0.05);
    process.slow(10);
    world.run(0.1);
    expect(must(lengths[1]) / must(lengths[0])).toBeCloseTo(10, 1);
  });

  it('a cleared timer never fires, even if it was already due', () => {
    const seen: string[] = [];
    const { world } = program((host) => {
      const late = host.setTimer(ms(20), () => seen.push('late'));
      host.setTimer(ms(10), () => {
        host.block(ms(50));
        seen.push('blocked');
      });
      host.setTimer(ms(15), () => {
        host.clearTimer(late);
      });
    });
    world.run(1);
    expect(seen).toEqual(['blocked']);
  });
});

describe('pause', () => {
  it.each([
    [false, ['first', 'second', 'data']],
    [true, ['data', 'first', 'second']],
  ])(
    'a paused process handles nothing, then fires each due timer once, in order (input first: %s)',
    (isInputFirst, order) => {
      const world = makeWorld(1);
      const seen: string[] = [];
      const server = world.process('server', (host) => {
        host.setTimer(ms(250), () => seen.push('second'));
        host.setTimer(ms(200), () => seen.push('first'));
        host.listen(
          bytes(''),
          7000,
          () => ({
            onData: () => {
              seen.push('data');
            },
            onWritable: () => undefined,
            onClose: () => undefined,
          }),
          () => undefined,
        );
      });
      const client = world.process('client', echoClient([server.machine.address], 40, echoLog()));
      server.start();
      client.start();
      world.run(0.03);
      server.resumesWithInput = isInputFirst;
      server.pause();
      expect(server.state).toBe('paused');
      world.run(0.5);
      expect(seen).toEqual([]);
      server.resume();
      world.run(0.02);
      expect(seen).toEqual(order);
    },
  );
});

describe('process termination', () => {
  it('no timer of a process fires after it exits, is killed or loses power', () => {
    const world = makeWorld(1);
    const ends: ProcessEnd[] = [];
    let ticks = 0;
    const process = world.process('p', (host) => {
      const tick = (): void => {
        ticks++;
        host.setTimer(ms(10), tick);
      };
      tick();
      if (process.starts === 1)
        host.setTimer(ms(95), () => {
          host.exit(3);
          host.setTimer(ms(0), tick);
        });
    });
    process.onExit = (_, end): void => {
      ends.push(end);
    };
    process.start();
    world.run(1);
    expect(ticks).toBe(10);
    process.start();
    world.run(0.095);
    process.kill();
    world.run(1);
    expect(ticks).toBe(20);
    process.start();
    process.machine.power();
    world.run(1);
    expect(ticks).toBe(20);
    expect(ends).toEqual([{ kind: 'exit', status: 3 }, { kind: 'kill' }, { kind: 'power' }]);
    expect(process.state).toBe('dead');
  });

  it('killing a process cancels all its timers', () => {
    const { world, process } = program((host) => {
      for (let index = 0; index < 100; index++) host.setTimer(ms(1000 + index), () => undefined);
    });
    world.run(0.1);
    process.kill();
    world.run(10);
    expect(world.kernel.eventCounts().timer).toBeUndefined();
  });
});

describe('clocks', () => {
  it('clock drift affects both clocks and timers, whereas a clock jump affects only the wall clock', () => {
    const world = makeWorld(1);
    const machine = world.machine('m');
    const hosts: Host[] = [];
    const fired: number[] = [];
    const process = world.process('p', (given) => {
      hosts.push(given);
      const tick = (): void => {
        fired.push(world.kernel.now);
        given.setTimer(ms(1000), tick);
      };
      given.setTimer(ms(1000), tick);
    });
    process.machine.driftClock(100_000);
    process.start();
    world.run(2);
    expect(must(hosts[0]).monotonicMicros()).toBe(2_200_000);
    expect(Math.floor(must(fired[0]) / 1000)).toBe(909);
    const wall = must(hosts[0]).wallMs();
    process.machine.jumpClock(-60_000_000);
    expect(must(hosts[0]).wallMs()).toBe(wall - 60_000);
    expect(must(hosts[0]).monotonicMicros()).toBe(2_200_000);
    process.machine.driftClock(0);
    world.run(1);
    expect(must(hosts[0]).monotonicMicros()).toBe(3_200_000);
    expect(machine.clock.wallMicros(world.kernel.now)).toBe(world.kernel.startMicros + 3_000_000);
  });
});

describe('child processes', () => {
  const pieces = function* (count: number, size: number): Iterator<Bytes, void> {
    for (let index = 0; index < count; index++) yield bytes(String.fromCharCode(97 + (index % 26)).repeat(size));
  };

  it('a child process writes its file in slices, then syncs and renames it', () => {
    const results: ChildResult[] = [];
    const { world, process } = program((host) => {
      const target = { kind: 'file', temporaryPath: bytes('temp.rdb'), path: bytes('dump.rdb') } as const;
      host.startChild(pieces(100, 10_000), target, (result) => results.push(result));
    });
    world.run(0.003);
    expect(process.directory.exists(bytes('temp.rdb'))).toBe(true);
    expect(process.directory.exists(bytes('dump.rdb'))).toBe(false);
    world.run(1);
    expect(results).toEqual([{ ok: true }]);
    expect(process.directory.list(bytes(''))).toEqual(['dump.rdb']);
    process.machine.power();
    expect(must(process.directory.find(bytes('dump.rdb'))).size).toBe(1_000_000);
  });

  it('a child process fails if it is killed or the disk is full, and dies with its container', () => {
    const results: ChildResult[] = [];
    const target = { kind: 'file', temporaryPath: bytes('t'), path: bytes('d') } as const;
    const { world, process } = program((host) => {
      const child = host.startChild(pieces(1000, 10_000), target, (result) => results.push(result));
      host.setTimer(ms(10), () => child.kill());
      host.setTimer(ms(500), () => {
        process.machine.disk.isFull = true;
        host.startChild(pieces(10, 10), target, (result) => results.push(result));
      });
      host.setTimer(ms(900), () => {
        process.machine.disk.isFull = false;
        host.startChild(pieces(1000, 10_000), target, (result) => results.push(result));
      });
    });
    process.isContainer = true;
    world.run(0.91);
    expect(results).toEqual([
      { ok: false, reason: 'killed' },
      { ok: false, reason: 'full' },
    ]);
    process.kill();
    world.run(5);
    expect(results).toHaveLength(2);
    expect(process.directory.exists(bytes('d'))).toBe(false);
  });

  it('a child that inherits connections keeps them open for their peers until it exits', () => {
    const world = makeWorld(3);
    const closed: string[] = [];
    const server = world.process('server', (host) => {
      const accepted: Connection[] = [];
      const start = (): Child =>
        host.startChild(
          pieces(1000, 10_000),
          { kind: 'pipe', onChunk: () => undefined, holdsConnections: true },
          () => undefined,
        );
      host.listen(
        bytes(''),
        7000,
        (connection) => {
          accepted.push(connection);
          if (accepted.length === 1) host.setTimer(ms(1), start);
          else for (const one of accepted) one.close();
          return { onData: () => undefined, onWritable: () => undefined, onClose: () => undefined };
        },
        () => undefined,
      );
    });
    server.start();
    for (const [name, delayMs] of [
      ['before', 1],
      ['after', 10],
    ] as const) {
      world
        .process(name, (host) => {
          const handlers = {
            onData: () => undefined,
            onWritable: () => undefined,
            onClose: () => {
              closed.push(name);
            },
          };
          host.setTimer(ms(delayMs), () =>
            host.connect(server.machine.address, 7000, { keepAliveMs: ms(0), bind: null }, handlers, () => undefined),
          );
        })
        .start();
    }
    world.run(0.02);
    expect(closed).toEqual(['after']);
    world.run(5);
    expect(closed).toEqual(['after', 'before']);
  });

  const outlived = (
    chunks: number,
    target: 'file' | 'pipe',
    gapMicros = 0,
  ): { closed: [string, number][]; files: readonly Bytes[] } => {
    const world = makeWorld(4);
    const closed: [string, number][] = [];
    const server = world.process('server', (host) => {
      const to =
        target === 'pipe'
          ? ({ kind: target, gapMicros, onChunk: () => undefined } as const)
          : ({ kind: target, gapMicros, temporaryPath: bytes('temp.rdb'), path: bytes('dump.rdb') } as const);
      host.listen(
        bytes(''),
        7000,
        () => ({ onData: () => undefined, onWritable: () => undefined, onClose: () => undefined }),
        () => undefined,
      );
      host.setTimer(ms(50), () => host.startChild(pieces(chunks, 10), to, () => closed.push(['told', 0])));
    });
    server.start();
    for (const [name, delayMs] of [
      ['before', 1],
      ['after', 100],
    ] as const) {
      world
        .process(name, (host) => {
          const onClose = (): void => {
            closed.push([name, Math.round((world.kernel.now - 200_000) / 1000)]);
          };
          const handlers = { onData: () => undefined, onWritable: () => undefined, onClose };
          host.setTimer(ms(delayMs), () =>
            host.connect(server.machine.address, 7000, { keepAliveMs: ms(0), bind: null }, handlers, () => undefined),
          );
        })
        .start();
    }
    world.run(0.2);
    server.kill();
    world.run(9);
    return { closed, files: server.directory.list(bytes('')) };
  };

  it('a forked child of a killed server keeps inherited connections open for about another second', () => {
    const long = outlived(20_000, 'file', 500);
    expect(long.closed.map(([name]) => name)).toEqual(['after', 'before']);
    expect(must(long.closed[0])[1]).toBeLessThan(5);
    expect(must(long.closed[1])[1]).toBeGreaterThan(800);
    expect(must(long.closed[1])[1]).toBeLessThan(1500);
    expect(long.files).toEqual(['temp.rdb']);
  });

  it('a forked child of a killed server still completes a small RDB file', () => {
    const short = outlived(200, 'file', 2000);
    expect(short.closed.map(([name]) => name)).toEqual(['after', 'before']);
    expect(must(short.closed[1])[1]).toBeGreaterThan(200);
    expect(short.files).toEqual(['dump.rdb']);
  });

  it('a child that writes to a pipe exits together with its parent', () => {
    const { closed } = outlived(20_000, 'pipe', 500);
    expect(closed.map(([name, at]) => [name, at < 5])).toEqual([
      ['before', true],
      ['after', true],
    ]);
  });

  it('a child writes to a pipe no faster than the parent reads, and stops while paused', () => {
    const got: Bytes[] = [];
    const children: Child[] = [];
    const results: ChildResult[] = [];
    const { world, process } = program((host) => {
      children.push(
        host.startChild(pieces(100, 10_000), { kind: 'pipe', onChunk: (chunk) => got.push(chunk) }, (result) =>
          results.push(result),
        ),
      );
    });
    world.run(0.002);
    must(children[0]).pause();
    const count = got.length;
    world.run(1);
    expect(got.length - count).toBeLessThanOrEqual(1);
    must(children[0]).resume();
    process.pause();
    world.run(1);
    expect(results).toEqual([]);
    process.resume();
    world.run(1);
    expect(results).toEqual([{ ok: true }]);
    expect(got.join('').length).toBe(1_000_000);
    expect(Math.max(...got.map((chunk) => chunk.length))).toBeLessThan(CHILD_SLICE_BYTES_MAX + 10_000);
  });
});

describe('process identity', () => {
  it("a process's entropy and PID depend only on the seed and the process, not on other processes", () => {
    const draw = (seed: number, isAccompanied: boolean): { entropy: Bytes; pid: number } => {
      const world = makeWorld(seed);
      let entropy = bytes('');
      let pid = 0;
      const process = world.process('p', (host) => {
        entropy = host.entropy(20);
        pid = host.pid;
      });
      if (isAccompanied)
        world
          .process('q', (host) => {
            host.entropy(100);
          })
          .start();
      process.start();
      world.run(0.1);
      return { entropy, pid };
    };
    expect(draw(1, true)).toEqual(draw(1, false));
    expect(draw(2, false).entropy).not.toBe(draw(1, false).entropy);
  });
});

describe('a new container revision without a wrapper script', () => {
  it('removing a wrapper script lets SIGTERM reach the server only in the next container', () => {
    const { world, process } = program(() => {});
    process.wrapper = { onStop: 'ignores', onServerExit: 'exits' };
    process.next = { directives: [], persistentData: true, startsEmpty: false };
    const ends: string[] = [];
    process.terminateWithin(100, (first) => {
      process.replace();
      process.start();
      process.terminateWithin(100, (second) => ends.push(first.kind, second.kind));
    });
    world.run(1);
    expect(ends).toEqual(['kill', 'exit']);
  });
});

/**
 * Injects faults with the same effect at random, overlapping times. The intervals alone determine when the effect must
 * be present and how strong it must be. The effect is observed on the process, the disk, the clock or the network.
 */
import { describe, expect, test } from 'vitest';
import { bytes } from '../../engine/index.ts';
import { shapeTopology } from '../../scenarios/authoring/shapes.ts';
import { KINDS } from '../../sim/fault/kinds.ts';
import { InteractiveRun } from '../../sim/run/live/interactiveRun.ts';
import { idleScenario, openScenario } from '../../sim/run/live/openScenario.ts';
import type { Step } from '../../sim/run/live/steps.ts';
import type { SimProcess } from '../../sim/world/machine/simProcess.ts';
import type { Link } from '../../sim/world/net/link.ts';
import { type RandomStream, RandomStreams } from '../../sim/base/random/streams.ts';
import { fewerInCi } from '../support/tiers.ts';

const SEEDS = fewerInCi(300, 12);
/** Faults begin and end near multiples of this time, and effects are observed halfway between them. */
const SLOT_MS = 400;
const SLOTS = 8;
const LARGE = 1_000_000_000;

type Fault = Pick<Step, 'do' | 'with'>;

interface Effect {
  /** The faults that have this effect. */
  readonly faults: readonly Fault[];
  observe(process: SimProcess, run: InteractiveRun): unknown;
  /** Returns what must be observed while these faults last. They are in the order in which they began. */
  expected(lasting: readonly Fault[]): unknown;
}

const variants = (kind: string, name: string, values: readonly (number | string)[]): readonly Fault[] =>
  values.map((value) => ({ do: kind, with: { [name]: value } }));
const valuesOf = (faults: readonly Fault[], name: string): number[] => faults.map((one) => Number(one.with?.[name]));
const sumOf = (faults: readonly Fault[], name: string): number => valuesOf(faults, name).reduce((a, b) => a + b, 0);
const isAny = (lasting: readonly Fault[]): boolean => lasting.length > 0;
const flag = (kinds: readonly string[], observe: Effect['observe']): Effect => ({
  faults: kinds.map((kind) => ({ do: kind })),
  observe,
  expected: isAny,
});

const throws = (call: () => void): boolean => {
  try {
    call();
    return false;
  } catch {
    return true;
  }
};

/** Syncs an unused directory, and returns the outcome. */
const sync = ({ machine: { disk }, kernel }: SimProcess) =>
  disk.syncNow(disk.directory('unused'), null, kernel.now, () => {});

const linkOf = ({ machine }: SimProcess, { world }: InteractiveRun): Link =>
  machine.stack.linkTo((world.process('n2') as SimProcess).machine.stack);

const EFFECTS: Readonly<Record<string, Effect>> = {
  pause: flag(['pause'], ({ state }) => state === 'paused'),
  kill: flag(['kill'], ({ state }) => state === 'dead'),
  terminate: flag(['terminate'], ({ state }) => state === 'dead'),
  recreate: flag(['recreate'], ({ state }) => state === 'dead'),
  'kill, terminate and recreate': {
    faults: [{ do: 'kill' }, { do: 'terminate' }, { do: 'recreate' }],
    observe: ({ state, isStoppedByHand }) => [state, isStoppedByHand],
    expected: (lasting) => (isAny(lasting) ? ['dead', true] : ['running', false]),
  },
  power: flag(['power'], ({ machine }) => !machine.isUp),
  'power and newAddress': {
    faults: [{ do: 'power' }, ...variants('newAddress', 'address', ['10.0.9.8', '10.0.9.9'])],
    observe: ({ machine }) => !machine.isUp,
    expected: isAny,
  },
  slow: {
    faults: variants('slow', 'times', [2, 5, 20]),
    observe: ({ slowness }) => slowness,
    expected: (lasting) => Math.max(1, ...valuesOf(lasting, 'times')),
  },
  drift: {
    faults: variants('drift', 'ppm', [1000, -20_000, 50_000]),
    observe: ({ machine: { clock }, kernel: { now } }) =>
      clock.monotonicMicros(now + 1_000_000) - clock.monotonicMicros(now) - 1_000_000,
    expected: (lasting) => valuesOf(lasting, 'ppm').sort((a, b) => Math.abs(b) - Math.abs(a))[0] ?? 0,
  },
  slowDisk: {
    faults: variants('slowDisk', 'byMs', [100, 200]),
    observe: (process) => {
      const outcome = sync(process);
      return outcome.kind === 'done' ? Math.floor((outcome.endsAt - process.kernel.now) / 100_000) * 100 : null;
    },
    expected: (lasting) => Math.max(0, ...valuesOf(lasting, 'byMs')),
  },
  stuckDisk: flag(['stuckDisk'], (process) => sync(process).kind === 'stuck'),
  fullDisk: {
    faults: variants('fullDisk', 'roomBytes', [0, 1000, 50_000]),
    observe: ({ machine }) => machine.disk.room(LARGE),
    expected: (lasting) => Math.min(LARGE, ...valuesOf(lasting, 'roomBytes')),
  },
  ioError: {
    faults: [
      ...variants('ioError', 'on', ['read', 'write']),
      { do: 'ioError', with: { on: 'sync', times: 2 * SLOTS } },
    ],
    observe: (process) => {
      const { disk } = process.machine;
      const outcome = sync(process);
      const isFailed = outcome.kind === 'done' && outcome.error !== null;
      return [throws(() => disk.checkRead('a')), throws(() => disk.checkWrite('a', 1)), isFailed];
    },
    expected: (lasting) => ['read', 'write', 'sync'].map((on) => lasting.some((one) => one.with?.['on'] === on)),
  },
  lyingFsync: flag(['lyingFsync'], ({ machine }) => machine.disk.isLying),
  tornWrites: flag(['tornWrites'], ({ machine }) => machine.disk.losesOutOfOrder),
  undoneRename: flag(['undoneRename'], ({ machine }) => machine.disk.undoesNames),
  partition: flag(['partition'], (process, run) => linkOf(process, run).drops(0)),
  clog: {
    faults: variants('clog', 'delayMs', [10, 30]),
    observe: (process, run) => linkOf(process, run).clogMicros / 1000,
    expected: (lasting) => sumOf(lasting, 'delayMs'),
  },
  jitter: {
    faults: variants('jitter', 'upToMs', [10, 30]),
    observe: (process, run) => linkOf(process, run).jitterMicros / 1000,
    expected: (lasting) => sumOf(lasting, 'upToMs'),
  },
  lossy: {
    faults: variants('lossy', 'percent', [5, 20]),
    observe: (process, run) => linkOf(process, run).lossPerMillion / 10_000,
    expected: (lasting) => sumOf(lasting, 'percent'),
  },
  bandwidth: {
    faults: variants('bandwidth', 'bytesPerSecond', [10_000, 50_000]),
    observe: (process, run) => Math.min(100_000, linkOf(process, run).bandwidthBytesPerMs * 1000),
    expected: (lasting) => Math.min(100_000, ...valuesOf(lasting, 'bytesPerSecond')),
  },
  silentNames: flag(['silentNames'], ({ machine }) => machine.network.names.silences > 0),
  slowNames: {
    faults: variants('slowNames', 'delayMs', [100, 300]),
    observe: ({ machine }) => machine.network.names.extraDelayMicros / 1000,
    expected: (lasting) => sumOf(lasting, 'delayMs'),
  },
  wrongName: {
    faults: ['n1', 'n2'].map((to) => ({ do: 'wrongName', with: { name: 'cache', to } })),
    observe: ({ machine }) => machine.network.names.answer(bytes('cache'))?.addresses[0]?.at(-1) ?? null,
    expected: (lasting) => (isAny(lasting) ? String(lasting.at(-1)?.with?.['to']).at(-1) : null),
  },
};

const SCENARIO = openScenario(idleScenario(shapeTopology('replication', { replicas: 1 })), { clients: ['client'] });

const begin = (target: string = 'n1', seed: number = 1): readonly [InteractiveRun, SimProcess] => {
  const run = new InteractiveRun(SCENARIO, seed);
  run.advance(1_000_000);
  return [run, run.world.process(target) as SimProcess];
};

const wait = (run: InteractiveRun, ms: number): void => run.advance(run.nowMicros + ms * 1000);

const aimedAt = (target: string, fault: Fault): Step => {
  if (fault.do === 'partition') return { ...fault, with: { groups: [[target]] } };
  return /Names?$/.test(fault.do) ? fault : { ...fault, target };
};

interface Interval {
  readonly fault: Fault;
  /** The slots in which the fault begins and ends. `to` is infinite for a fault without a duration. */
  readonly from: number;
  readonly to: number;
}

const generateIntervals = (random: RandomStream, faults: readonly Fault[]): readonly Interval[] =>
  Array.from({ length: 2 + random.below(3) }, () => {
    const fault = random.pick(faults);
    const from = random.below(SLOTS / 2);
    // A kill without a duration is instantaneous.
    const isEndless = random.below(5) === 0 && fault.do !== 'kill';
    return { fault, from, to: isEndless ? Infinity : from + 1 + random.below(SLOTS / 2) };
  }).sort((left, right) => left.from - right.from);

test('the generated overlaps cover every kind of fault that has a duration', () => {
  const covered = new Set(Object.values(EFFECTS).flatMap(({ faults }) => faults.map((fault) => fault.do)));
  // test/scripts/atCommand.test.ts has the overlaps of faults at commands, which need a client.
  const lasting = KINDS.flatMap(({ name, isFault, isOver }) =>
    isFault && isOver === null && name !== 'atCommand' ? name : [],
  );
  expect([...covered].sort()).toEqual(lasting.sort());
});

describe.each(['n1', 'client'])('overlapping faults on %s', (target) => {
  test.each(Object.entries(EFFECTS))('the effect of %s is present exactly while a fault lasts', (name, effect) => {
    for (let seed = 1; seed <= SEEDS; seed++) {
      const random = new RandomStreams(seed).named(`${name} on ${target}`);
      const intervals = generateIntervals(random, effect.faults);
      const [run, process] = begin(target, seed);
      const began = new Map<Interval, number | null>();
      const check = (lasting: readonly Interval[], when: string): void => {
        const context = `seed ${seed}, ${when} of ${JSON.stringify(intervals)}`;
        expect(effect.observe(process, run), context).toEqual(effect.expected(lasting.map(({ fault }) => fault)));
        expect(
          run.state().faults.map(({ atMs }) => atMs),
          context,
        ).toEqual(lasting.map((one) => began.get(one)));
      };
      for (let slot = 0; slot < SLOTS - 1; slot++) {
        for (const one of intervals.filter(({ from }) => from === slot)) {
          const duration = one.to === Infinity ? {} : { forMs: (one.to - one.from) * SLOT_MS };
          began.set(one, run.inject({ ...aimedAt(target, one.fault), ...duration }).atMs);
        }
        wait(run, SLOT_MS / 2);
        check(
          intervals.filter(({ from, to }) => from <= slot && slot < to),
          `slot ${slot}`,
        );
        wait(run, SLOT_MS / 2);
      }
      if (random.below(2) === 0) run.inject({ do: 'repair' });
      else run.world.plan.settle();
      wait(run, SLOT_MS / 2);
      check([], 'the end');
    }
  });
});

describe('overlapping faults that other steps interrupt', () => {
  const kindsOf = (run: InteractiveRun): readonly string[] =>
    run.state().faults.map(({ entry }) => `${entry.do} ${entry.forMs}`);

  test.each([
    [1000, 3000],
    [3000, 1000],
  ])('a pause of %i ms ends with its process, and does not affect a pause of %i ms after a restart', (first, next) => {
    const [run, process] = begin();
    run.inject({ do: 'pause', target: 'n1', forMs: first });
    run.inject({ do: 'kill', target: 'n1', forMs: 100 });
    wait(run, 200);
    expect([process.state, kindsOf(run)]).toEqual(['running', []]);
    run.inject({ do: 'pause', target: 'n1', forMs: next });
    wait(run, next - 100);
    expect([process.state, kindsOf(run)]).toEqual(['paused', [`pause ${next}`]]);
    wait(run, 200);
    expect([process.state, kindsOf(run)]).toEqual(['running', []]);
  });

  test.each([
    ['kill', 'start', 1000, 3000],
    ['kill', 'start', 3000, 1000],
    ['power', 'boot', 1000, 3000],
    ['power', 'boot', 3000, 1000],
  ])('a %s that %s has cut short does not affect the next one (%i and %i ms)', (kind, action, first, next) => {
    const [run, process] = begin();
    const isDown = (): boolean => (kind === 'kill' ? process.state === 'dead' : !process.machine.isUp);
    run.inject({ do: kind, target: 'n1', forMs: first });
    run.inject({ do: action, target: 'n1' });
    wait(run, 200);
    run.inject({ do: kind, target: 'n1', forMs: next });
    wait(run, next - 100);
    expect([isDown(), kindsOf(run)]).toEqual([true, [`${kind} ${next}`]]);
    wait(run, 200);
    expect([isDown(), kindsOf(run)]).toEqual([false, []]);
  });

  test('a process that an operator has stopped stays down after overlapping kills', () => {
    const [run, process] = begin();
    run.inject({ do: 'stop', target: 'n1' });
    for (const forMs of [500, 1000]) run.inject({ do: 'kill', target: 'n1', forMs });
    wait(run, 2000);
    expect(process.state).toBe('dead');
  });

  test('a kill during an upgrade keeps the process down for its duration', () => {
    const [run, process] = begin();
    run.inject({ do: 'pause', target: 'n1' });
    run.inject({ do: 'upgrade', target: 'n1', with: { to: 'redis-8.2' } });
    run.inject({ do: 'kill', target: 'n1', forMs: 1000 });
    wait(run, 900);
    expect(process.state).toBe('dead');
    wait(run, 200);
    expect([process.state, process.isStoppedByHand]).toEqual(['running', false]);
  });

  test('a machine gets its new address when a longer power loss ends', () => {
    const [run, { machine }] = begin();
    run.inject({ do: 'power', target: 'n1', forMs: 1000 });
    run.inject({ do: 'newAddress', target: 'n1', forMs: 100, with: { address: '10.0.9.9' } });
    wait(run, 900);
    expect(machine.isUp).toBe(false);
    wait(run, 200);
    expect([machine.isUp, machine.address]).toEqual([true, '10.0.9.9']);
  });

  test('each ioError fails its own number of syncs, and only while it lasts', () => {
    const [run, process] = begin();
    const failures = (syncs: number): number =>
      Array.from({ length: syncs }, () => sync(process)).filter((one) => one.kind === 'done' && one.error !== null)
        .length;
    run.inject({ do: 'ioError', target: 'n1', forMs: 3000, with: { on: 'sync', times: 3 } });
    expect(failures(1)).toBe(1);
    run.inject({ do: 'ioError', target: 'n1', forMs: 100, with: { on: 'sync', times: 5 } });
    wait(run, 200);
    expect(failures(10)).toBe(2);
  });

  test('repairing one target ends all of its faults and none of another target', () => {
    const [run, process] = begin();
    for (const target of ['n1', 'n2', 'n1', 'n2']) run.inject({ do: 'pause', target });
    run.inject({ do: 'repair', target: 'n1' });
    expect([process.state, run.world.process('n2')?.state]).toEqual(['running', 'paused']);
    expect(run.state().faults.map(({ resolved }) => resolved)).toEqual(['n2', 'n2']);
  });
});

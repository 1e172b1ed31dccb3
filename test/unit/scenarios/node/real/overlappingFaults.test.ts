/** Overlapping faults of a real run, on mocks of a process and a machine that record what is done to them. */
import { expect, test } from 'vitest';
import {
  type RealFaultDependencies,
  type RealInjection,
  inject,
} from '../../../../../scenarios/node/real/realFaults.ts';
import { Holds } from '../../../../../sim/fault/holds.ts';
import type { Overlaps, PlanEntry } from '../../../../../sim/model/scenario.ts';

const mocks = (overlaps: Overlaps = 'independent') => {
  const stop = (): void => void (process.state = 'dead');
  const start = (): void => void Object.assign(process, { state: 'running', starts: process.starts + 1 });
  const replace = (): (() => void) => {
    stop();
    return start;
  };
  const process = {
    state: 'running',
    starts: 1,
    pause: (): void => void (process.state = 'paused'),
    resume: (): void => void (process.state = 'running'),
    stop,
    start,
    terminate: replace,
    recreate: replace,
  };
  const machine = {
    real: { name: 'n1' },
    isUp: true,
    room: Infinity,
    losePower: (): void => void (machine.isUp = false),
    powerOn: (): void => void (machine.isUp = true),
    fillDisk: (room: number): void => void (machine.room = room),
    emptyDisk: (): void => void (machine.room = Infinity),
  };
  const deps = {
    holds: new Holds(overlaps),
    everyProcess: () => [process],
    machineNames: () => ['n1'],
    machine: () => machine,
    killTool: () => false,
    network: { hasOwnDisks: true },
  } as unknown as RealFaultDependencies;
  const begin = (kind: string, parameters: PlanEntry['with'] = { address: '10.0.9.9' }): (() => void) => {
    const entry = { when: { atMs: 0 }, do: kind, target: 'n1', forMs: 1, with: parameters };
    return (inject(deps, entry, () => {}) as RealInjection).undo ?? expect.unreachable();
  };
  return { process, machine, begin, isWell: () => process.state === 'running' && machine.isUp };
};

test.each([
  ['pause', 'pause'],
  ['kill', 'kill'],
  ['kill', 'terminate'],
  ['terminate', 'recreate'],
  ['power', 'power'],
  ['newAddress', 'power'],
])('the effect of %s and %s lasts until both have ended, in either order', (...kinds) => {
  for (const isReversed of [false, true]) {
    const { begin, isWell } = mocks();
    const ends = kinds.map((kind) => begin(kind));
    const states = (isReversed ? ends.reverse() : ends).map((end) => {
      end();
      return isWell();
    });
    expect(states).toEqual([false, true]);
  }
});

test('the full disk with the least room applies until it ends', () => {
  const { begin, machine } = mocks();
  const ends = [1000, 0, 5000].map((roomBytes) => begin('fullDisk', { roomBytes }));
  const rooms = [machine.room];
  for (const end of ends) {
    end();
    rooms.push(machine.room);
  }
  expect(rooms).toEqual([0, 0, 5000, Infinity]);
});

test('with linked overlaps, the first pause to end resumes the process', () => {
  const { begin, isWell } = mocks('linked');
  const end = begin('pause');
  begin('pause');
  end();
  expect(isWell()).toBe(true);
});

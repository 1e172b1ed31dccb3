/** Tests which faults can explain why one process receives nothing from another, by their time, reach and duration. */
import { describe, expect, test } from 'vitest';
import { causeId } from '../../../../../engine/index.ts';
import { DisruptionLog, type FaultScope } from '../../../../../sim/verify/causes/disruptionLog.ts';
import type { SimProcess } from '../../../../../sim/world/machine/simProcess.ts';

const process = (name: string): SimProcess => ({ name, machine: { name, stack: { name } } }) as unknown as SimProcess;
const here = process('here');
const there = process('there');
const aside = process('aside');
const stack = ({ machine }: SimProcess): SimProcess['machine']['stack'] => machine.stack;

/**
 * Adds a fault at event 10, and returns whether it explains why `here` has had no message from `there` since the event
 * `since`.
 */
const silenced = (reach: FaultScope, since: number, isLasting = false, endedBy?: number): boolean => {
  const disruptions = new DisruptionLog();
  const entry = disruptions.add(causeId(10), 1000, 'it', reach, isLasting);
  if (endedBy !== undefined) disruptions.end(entry, causeId(endedBy), 2000);
  return disruptions.whySilent(here, there, causeId(since)).length === 1;
};

describe('the reach of a fault', () => {
  test.each([
    ['a fault on the silent peer', { processes: [there] }, true],
    ["a fault on the silent peer's machine", { machines: [there.machine] }, true],
    ['a fault on the observer', { processes: [here] }, true],
    ['a fault on an unrelated process', { processes: [aside], machines: [aside.machine] }, false],
    [
      'a fault on the path to the silent peer',
      { paths: [{ from: [stack(here)], to: [stack(aside), stack(there)] }] },
      true,
    ],
    ['a fault on the path from the silent peer', { paths: [{ from: [stack(there)], to: [stack(here)] }] }, true],
    [
      'a fault on unrelated paths',
      {
        paths: [
          { from: [stack(here)], to: [stack(aside)] },
          { from: [stack(aside)], to: [stack(there)] },
        ],
      },
      false,
    ],
    ['a fault that affects nothing', {}, false],
  ] as readonly (readonly [string, FaultScope, boolean])[])(
    'a fault explains missing messages only if it affects the sender, the receiver or their link: %s',
    (_, reach, expected) => expect(silenced(reach, 5)).toBe(expected),
  );
});

describe('the time of a fault', () => {
  const reach: FaultScope = { processes: [there] };
  test("an instantaneous fault explains a peer's silence only if it came after the last message", () => {
    expect(silenced(reach, 9)).toBe(true);
    expect(silenced(reach, 11)).toBe(false);
  });

  test("a lasting fault explains a peer's silence while active, or if it ended after the last message", () => {
    expect(silenced(reach, 11, true)).toBe(true);
    expect(silenced(reach, 11, true, 15)).toBe(true);
    expect(silenced(reach, 20, true, 15)).toBe(false);
  });

  test("a kill explains a peer's silence until it restarts, even if a message arrived after the kill", () => {
    expect(silenced({ ...reach, stands: () => true }, 11)).toBe(true);
    expect(silenced({ ...reach, stands: () => false }, 11)).toBe(false);
    // A power loss that a boot has already ended, although its plan step is still active.
    expect(silenced({ ...reach, stands: () => false }, 11, true)).toBe(false);
  });
});

describe('lookups of recorded faults', () => {
  test('recorded faults can be looked up by time, by ID and by the process that they affected', () => {
    const disruptions = new DisruptionLog();
    expect(disruptions.lastBefore(5000)).toBe(0);
    expect(disruptions.lastAt(here, 9000)).toBeNull();
    disruptions.add(causeId(10), 1000, 'first', { processes: [here] }, false);
    const cut = disruptions.add(
      causeId(20),
      2000,
      'second',
      { paths: [{ from: [stack(aside)], to: [stack(here)] }] },
      true,
    );
    expect([disruptions.lastBefore(2000), disruptions.lastBefore(2001)]).toEqual([10, 20]);
    expect(disruptions.lastOn(here)?.what).toBe('first');
    expect(disruptions.find(causeId(20))?.what).toBe('second');
    expect(disruptions.lastAt(here, 9000)).toBe(9000);
    disruptions.end(cut, causeId(30), 3000);
    expect([disruptions.lastAt(here, 9000), disruptions.lastAt(there, 9000)]).toEqual([3000, null]);
  });
});

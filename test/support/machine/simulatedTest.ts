/** A variant of `test` that runs servers on a simulated machine. Each test gets a new machine, seeded with `SEED`. */
import { type TestAPI, aroundEach, test } from 'vitest';
import { SEED } from '../seed.ts';
import { SimulatedMachine } from './simulatedMachine.ts';
import { useMachine } from './testMachine.ts';

type Body = (...given: never[]) => unknown;

const simulated =
  (body: Body, seed = SEED) =>
  async (...given: never[]): Promise<void> => {
    const machine = new SimulatedMachine(seed);
    useMachine(machine);
    try {
      await machine.run(() => body(...given));
    } finally {
      useMachine(null);
    }
  };

export const simulatedTest = Object.assign((name: string, body: () => unknown): void => test(name, simulated(body)), {
  each: ((rows: readonly never[]) => (name: string, body: Body) =>
    test.each(rows)(name, simulated(body))) as unknown as TestAPI['each'],
});

/**
 * Runs every test of a file or suite on a simulated machine, including its `beforeEach` and `afterEach` hooks. The
 * tests must not be concurrent.
 */
export const simulateEachTest = (): void => aroundEach((runTest) => simulated(runTest)());

/**
 * Runs `body` on `count` new machines with different seeds, and returns the results. Use it when a race decides the
 * outcome.
 */
export const onMachines = async <Value>(count: number, body: () => Promise<Value>): Promise<readonly Value[]> => {
  const values: Value[] = [];
  for (let index = 0; index < count; index++) await simulated(async () => values.push(await body()), SEED + index)();
  return values;
};

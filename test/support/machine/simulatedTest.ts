/** `test` for servers on a simulated machine. Each test gets a new machine, with the seed of random tests. */
import { type TestAPI, test } from 'vitest';
import { SEED } from '../seed.ts';
import { SimulatedMachine } from './simulatedMachine.ts';
import { useMachine } from './testMachine.ts';

type Body = (...given: never[]) => unknown;

const simulated =
  (body: Body) =>
  async (...given: never[]): Promise<void> => {
    const machine = new SimulatedMachine(SEED);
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

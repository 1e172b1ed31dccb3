/** Helpers that run a `simulate` test on a standalone server, with the client machines `a` and `b`. */
import { expect } from 'vitest';
import { type AcceptedFailure, type SimulateOptions, type Simulation, simulate } from '../../scenarios/api/test.ts';

export type Body = (sim: Simulation) => unknown;

export const run = (body: Body, options: SimulateOptions = {}): Promise<void> =>
  simulate({ deployment: 'standalone', machines: ['a', 'b'], saveTo: null, ...options }, body);

export const failureOf = (body: Body, options?: SimulateOptions): Promise<Error> =>
  run(body, options).then(
    () => expect.fail('the test passed'),
    (error: Error) => error,
  );

/** Evaluates the entries of `accept` that a report prints. */
export const printedEntries = (message: string): AcceptedFailure[] =>
  new Function(`return [${[...message.matchAll(/^ +To accept: +(\{.*)$/gm)].map(([, entry]) => entry).join('')}]`)();

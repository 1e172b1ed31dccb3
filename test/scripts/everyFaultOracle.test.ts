/** Tests `sim.everyFault` with generated programs whose vulnerable commands are known. */
import { expect, test } from 'vitest';
import type { SimulateError, Simulation } from '../../scenarios/api/test.ts';
import { SEED } from '../support/seed.ts';
import { fewerInCi } from '../support/tiers.ts';
import { AT_COMMANDS, failureOf, run } from './helpers.ts';
import { type Program, bodyOf, generatePrograms, optionsOf, vulnerablePairs } from './vulnerablePrograms.ts';

/** Only `killedBefore` finds the bug of this program, which must not depend on the generator's choices. */
const PAYMENT: Program = {
  pieces: ['pay'],
  library: 'ioredis',
  deployment: 'sentinel',
  isTask: true,
  leaseMs: 1000,
  seed: 1,
};
const programs = [...generatePrograms(SEED, fewerInCi(120, 8)), PAYMENT];
const sweep = (sim: Simulation, work: () => unknown) => sim.everyFault(work, AT_COMMANDS);

/** Returns the arguments of the calls of `sim.atCommand` that repeat the failures. */
const regressionCalls = (error: Error) =>
  [...new Map((error as SimulateError).failures.map((one) => [one.faultNumber, one.regression])).values()].map(
    (code) =>
      new Function(`return [${/^await sim\.atCommand\((.*)\);$/.exec(code ?? '')?.[1]}]`)() as Parameters<
        Simulation['atCommand']
      >,
  );

test.for(programs)(
  'exactly the vulnerable pairs of $pieces are reported ($library on $deployment)',
  async (program) => {
    const expected = vulnerablePairs(program);
    const body = bodyOf(program, false, sweep);
    if (expected.length === 0) return expect(run(body, optionsOf(program))).resolves.toBeUndefined();
    const calls = regressionCalls(await failureOf(body, optionsOf(program)));
    const pairs = calls.map(([pattern, fault, options]) => [pattern, fault, options?.forMs].join(' ').trim());
    expect(pairs.sort()).toEqual(expected);

    for (const call of calls) {
      const single = async (sim: Simulation, work: () => unknown) => {
        await sim.atCommand(...call);
        await Promise.allSettled([work()]);
        await sim.sleep(call[2]?.forMs ?? 0);
        await sim.wait('healthy');
      };
      const error = await failureOf(bodyOf(program, false, single), optionsOf(program));
      expect(error.name, `the regression test of ${call.join(' ')}: ${error.message}`).toBe('AssertionError');
    }
  },
);

test.for(programs)('the remedies of $pieces pass every fault ($library on $deployment)', (program) =>
  expect(run(bodyOf(program, true, sweep), optionsOf(program))).resolves.toBeUndefined(),
);

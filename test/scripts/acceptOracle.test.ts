/** Tests the option `accept` with generated programs whose vulnerable pairs of a command and a fault are known. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { AcceptedFailure, CommandFault, SimulateError } from '../../scenarios/api/test.ts';
import { SEED } from '../support/seed.ts';
import { fewerInCi } from '../support/tiers.ts';
import { AT_COMMANDS, type Body, failureOf, printedEntries, run } from './helpers.ts';
import { type Program, bodyOf, generatePrograms, optionsOf, vulnerablePairs } from './vulnerablePrograms.ts';
import { sample } from '../support/sample.ts';

const programs = generatePrograms(SEED + 1, 300)
  .filter((program) => vulnerablePairs(program).length === 2)
  .slice(0, fewerInCi(40, 3));

const entriesOf = (program: Program): AcceptedFailure[] =>
  vulnerablePairs(program).map((pair) => {
    const [command, key, fault] = pair.split(' ');
    return { fault: fault as CommandFault, at: `${command} ${key}`, reason: 'known' };
  });

const accepting = (program: Program, isFixed: boolean, accept: readonly AcceptedFailure[]) =>
  [
    bodyOf(program, isFixed, (sim, work) => sim.everyFault(work, { ...AT_COMMANDS, accept })),
    optionsOf(program),
  ] as const;

const pairsIn = (error: Error) => (error as SimulateError).failures.map(({ fault, command }) => `${fault} ${command}`);

test.for(programs)('accepting one pair of $pieces reports the other ($library on $deployment)', async (program) => {
  const entries = entriesOf(program);
  for (const [index, entry] of entries.entries()) {
    const { fault, at } = entries[1 - index] as AcceptedFailure;
    expect(pairsIn(await failureOf(...accepting(program, false, [entry])))).toEqual([`${fault} ${at}`]);
  }
  await run(...accepting(program, false, entries));
});

test.for(programs)('each printed entry of $pieces accepts only its own failure ($deployment)', async (program) => {
  const error = await failureOf(...accepting(program, false, []));
  const entries = printedEntries(error.message);
  expect(entries).toHaveLength(2);
  expect(pairsIn(await failureOf(...accepting(program, false, entries.slice(1))))).toEqual(pairsIn(error).slice(0, 1));
  await run(...accepting(program, false, entries));
});

test.for(programs)('an entry for the remedy of $pieces is stale ($library on $deployment)', async (program) => {
  const { message } = await failureOf(...accepting(program, true, entriesOf(program)));
  for (const { fault, at } of entriesOf(program)) expect(message).toContain(`{ fault: '${fault}', at: '${at}'`);
  expect(message).toMatch(/^sim\.everyFault: 2 entries of accept match no failure/);
});

/** A bug that shows if one of two scripts is delayed for long enough. Its message has one wrong word. */
interface Bug {
  readonly script: number;
  readonly fromMs: number;
  readonly wordAt: number;
}

const WORD_COUNT = 200;
const withBugs =
  (bugs: readonly Bug[], accept: readonly AcceptedFailure[] = []): Body =>
  async (sim) => {
    const tookMs: number[] = [];
    const work = async () => {
      for (const script of [0, 1]) {
        const start = Date.now();
        await sim.node('n1').call('EVAL', `return ${script}`, 1, 'k');
        tookMs.push(Date.now() - start);
      }
    };
    await sim.everyFault(work, { kinds: ['delayed'], accept });
    const bug = bugs.find(({ script, fromMs }) => (tookMs[script] ?? 0) >= fromMs);
    const words = Array.from({ length: WORD_COUNT }, (_, index) => (index === bug?.wordAt ? 'wrong' : 'right'));
    if (bug !== undefined) throw new Error(words.join(' '));
  };

const knownBugs = sample(
  fc.record({
    script: fc.integer({ min: 0, max: 1 }),
    fromMs: fc.constantFrom(3000, 40_000),
    wordAt: fc.integer({ min: 0, max: WORD_COUNT - 2 }),
  }),
  { seed: SEED, numRuns: fewerInCi(20, 2), unbiased: true },
);

test.for(knownBugs)('the printed entry for %o accepts no bug in another script, length or word', async (known) => {
  const accept = printedEntries((await failureOf(withBugs([known]))).message);
  await run(withBugs([known], accept));
  for (const change of [{ script: 1 - known.script }, { fromMs: 200 }, { wordAt: known.wordAt + 1 }])
    expect((await failureOf(withBugs([{ ...known, ...change }, known], accept))).message).toMatch(/^(?:right|wrong) /);
});

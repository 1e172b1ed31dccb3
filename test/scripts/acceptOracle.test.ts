/** Tests the option `accept` with generated programs whose vulnerable pairs of a command and a fault are known. */
import { expect, test } from 'vitest';
import type { AcceptedFailure, CommandFault, SimulateError } from '../../scenarios/api/test.ts';
import { SEED } from '../support/seed.ts';
import { fewerInCi } from '../support/tiers.ts';
import { AT_COMMANDS, failureOf, printedEntries, run } from './helpers.ts';
import { type Program, bodyOf, generatePrograms, optionsOf, vulnerablePairs } from './vulnerablePrograms.ts';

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

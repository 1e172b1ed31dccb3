/**
 * `npm run mutants`: plants every bug of the table, one after the other, and lets chaos look for it. Prints the bug,
 * the scenario, how many seeds it took and which checks saw it. Exit status 1 where one was not found.
 *
 *     npm run mutants -- [--seeds N] [--searches N] [BUG …]
 *
 * `--searches 20`: instead, the median number of runs that so many searches need, with fresh seeds and with guidance.
 */
import Table from 'cli-table3';
import { countOf, flagsOf } from '../../support/flags.ts';
import { guidanceFor } from './guidance.ts';
import { hunt } from './search.ts';
import { MUTANTS, type Mutant } from './table.ts';

const SEEDS_DEFAULT = '100';

const { values, positionals } = flagsOf({
  options: { seeds: { type: 'string', default: SEEDS_DEFAULT }, searches: { type: 'string' } },
  allowPositionals: true,
});
const seedsMax = countOf('seeds', values.seeds);
const searches = values.searches === undefined ? null : countOf('searches', values.searches);
const unknown = positionals.find((name) => MUTANTS.every(({ bug }) => bug !== name));
if (unknown !== undefined) {
  process.stderr.write(`no bug named '${unknown}'; available: ${MUTANTS.map(({ bug }) => bug).join(', ')}\n`);
  process.exit(2);
}
const chosen = positionals.length === 0 ? MUTANTS : MUTANTS.filter(({ bug }) => positionals.includes(bug));
const told = (runs: number): string => (runs > seedsMax ? `more than ${seedsMax}` : String(runs));

/** A row of the table. */
const seeds = (mutant: Mutant): readonly string[] => {
  const found = hunt(mutant, seedsMax);
  if (found === null) process.exitCode = 1;
  return [found === null ? `none of ${seedsMax}` : String(found.seed), found?.checks.join('\n') ?? '-'];
};

const guidance = (mutant: Mutant, count: number): readonly string[] => {
  const { fresh, guided } = guidanceFor(mutant, count, seedsMax);
  return [told(fresh), told(guided)];
};

const head = searches === null ? ['seeds', 'seen by'] : ['runs with fresh seeds', 'guided'];
const table = new Table({ head: ['bug', 'scenario', ...head], style: { head: [], border: [] } });
for (const mutant of chosen) {
  const { bug, scenario } = mutant;
  const cells = searches === null ? seeds(mutant) : guidance(mutant, searches);
  table.push([bug, scenario.name, ...cells]);
  process.stderr.write(`${bug}: ${cells.join(', ').replaceAll('\n', ' ')}\n`);
}
process.stdout.write(`${table.toString()}\n`);

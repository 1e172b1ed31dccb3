/**
 * `npm run mutants`: injects each bug of `MUTANTS` in turn, and searches for it with chaos plans. Prints the bug, the
 * scenario, the seeds needed and the invariants that detected it. Exits with status 1 if a bug is not found.
 *
 *     npm run mutants -- [--seeds N] [--searches N] [BUG …]
 *
 * With `--searches N`, it instead prints the median number of runs that N searches need, with and without guidance.
 */
import Table from 'cli-table3';
import { countOf, parseFlags } from '../../support/flags.ts';
import { guidanceFor } from './guidance.ts';
import { findDetectingSeed } from './search.ts';
import { MUTANTS, type Mutant } from './table.ts';

const SEEDS_DEFAULT = '100';

const { values, positionals } = parseFlags({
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
const formatRuns = (runs: number): string => (runs > seedsMax ? `more than ${seedsMax}` : String(runs));

/** Searches for a bug, and returns its table cells: the first seed that detects it, and the violated invariants. */
const seeds = (mutant: Mutant): readonly string[] => {
  const found = findDetectingSeed(mutant, seedsMax);
  if (found === null) process.exitCode = 1;
  return [found === null ? `none of ${seedsMax}` : String(found.seed), found?.checks.join('\n') ?? '-'];
};

const guidance = (mutant: Mutant, count: number): readonly string[] => {
  const { fresh, guided } = guidanceFor(mutant, count, seedsMax);
  return [formatRuns(fresh), formatRuns(guided)];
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

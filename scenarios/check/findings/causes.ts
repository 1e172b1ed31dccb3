/**
 * Finds the causes of data loss and downtime by experiment. Each fault that caused some is rerun with the fixes that
 * the finding rules propose, to see which of them help.
 */
import type { Fix } from '../../../sim/inputs/importers/fix/fix.ts';
import type { Topology } from '../../../sim/model/topology/topology.ts';
import type { FaultTable } from '../faultTable.ts';
import { HARM } from '../summary/harms.ts';
import { rowOf } from '../table.ts';
import { type Proposal, fixesOf } from './findingRules.ts';
import { type Harm, isLessened, levelOf } from './harm.ts';

type Causes = readonly Proposal[];

/**
 * Finds the smallest set of fixes that reduces a loss or downtime most. The generator yields each set to try. The
 * caller runs the fault with these fixes, and passes back the severity (a `HARM` level) of what remains.
 */
function* search(candidates: Causes): Generator<Causes, Causes, number> {
  let [best, least]: [Causes, number] = [[], Infinity];
  for (const set of [...candidates.map((candidate) => [candidate]), ...(candidates.length > 1 ? [candidates] : [])]) {
    const level: number = least > HARM.small ? yield set : least;
    if (level < least) [best, least] = [set, Math.max(level, HARM.small)];
  }
  for (const proposal of best.toReversed()) {
    const rest = best.filter((other) => other !== proposal);
    if (rest.length > 1 && (yield rest) <= least) best = rest;
  }
  return best;
}

/**
 * Chooses how many seeds to run when testing a fix for `harm`, and the unfixed result (`shown`) to compare them with.
 * One seed is enough if the first seed already shows the full loss or downtime.
 */
const evidenceOf = (harm: Harm): { readonly shown: Harm; readonly seeds: number } => {
  const first = rowOf(harm.faultCase, harm.runs.slice(0, 1));
  if (!isLessened(harm, first)) return { shown: harm, seeds: 1 };
  return harm.row.race === undefined && levelOf(first, harm.kind) === harm.level
    ? { shown: { ...harm, row: first }, seeds: 1 }
    : { shown: harm, seeds: harm.row.runs };
};

/** Maps each loss or downtime to the candidate fixes that reduce it most. Entries are missing if time ran out. */
export const findCauses = async (
  candidates: ReadonlyMap<Harm, Causes>,
  table: FaultTable,
  fixed: (fixes: readonly Fix[]) => Topology,
): Promise<Map<Harm, Causes>> => {
  const causes = new Map<Harm, Causes>();
  let open = [...candidates].map(([harm, some]) => ({ harm, steps: search(some), level: Infinity }));
  while (open.length > 0) {
    const tried = open.flatMap(({ harm, steps, level }) => {
      const { done, value } = steps.next(level);
      if (done === true) causes.set(harm, value);
      const { cell, race } = harm.row;
      return done ? [] : [{ harm, steps, cell, race, topology: fixed(fixesOf(value)), ...evidenceOf(harm) }];
    });
    const results = await table.repeat(tried);
    open = tried.flatMap(({ harm, steps, shown }, index) => {
      const result = results[index] ?? 'unfinished';
      if (typeof result === 'string') return result === 'absent' ? [{ harm, steps, level: HARM.none }] : [];
      return [{ harm, steps, level: isLessened(shown, result.row) ? levelOf(result.row, harm.kind) : Infinity }];
    });
  }
  return causes;
};

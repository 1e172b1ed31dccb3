/** Generates the steps of a random plan from a table of fault kinds, and sorts them. */
import type { RandomStream, RandomStreams } from '../../base/random/streams.ts';
import type { PlanEntry } from '../../model/scenario.ts';
import { CHAOS_BOUNDS } from './bounds.ts';
import type { ChaosRow, PlanContext } from './planContext.ts';

/** The steps of one generated fault, with a random rank that decides which faults to drop if there are too many. */
export interface GeneratedFault {
  readonly entries: readonly PlanEntry[];
  readonly rank: number;
}

/**
 * Generates random faults from a table of fault kinds. Each kind is included with probability `density` per million.
 */
export const generateFaults = (
  rows: readonly ChaosRow[],
  density: number,
  planContext: PlanContext,
  streams: RandomStreams,
): readonly GeneratedFault[] =>
  rows.flatMap((row) => {
    const random = streams.named(`plan/${row.name}`);
    return random.chance(density) ? generateOccurrences(row, random, planContext) : [];
  });

export const planOf = (drawn: readonly GeneratedFault[], entriesMax: number): readonly PlanEntry[] =>
  inOrder(limitSteps(drawn, entriesMax));

export const generateOccurrences = (
  row: ChaosRow,
  random: RandomStream,
  planContext: PlanContext,
): readonly GeneratedFault[] => {
  const count = 1 + random.below(CHAOS_BOUNDS.perKindMax);
  return Array.from({ length: count }, () => ({ rank: random.integer(), entries: row.draw(random, planContext) }));
};

/** Keeps faults in rank order, up to `entriesMax` steps. The steps of one fault are kept or dropped together. */
const limitSteps = (drawn: readonly GeneratedFault[], entriesMax: number): readonly GeneratedFault[] => {
  const byRank = [...drawn].sort((left, right) => left.rank - right.rank || drawn.indexOf(left) - drawn.indexOf(right));
  const kept = new Set<GeneratedFault>();
  let count = 0;
  for (const incident of byRank) {
    if (count + incident.entries.length > entriesMax) continue;
    count += incident.entries.length;
    kept.add(incident);
  }
  return drawn.filter((incident) => kept.has(incident));
};

/** Sorts the steps by time, with event-triggered steps last. Ties keep the order in which they were generated. */
const inOrder = (kept: readonly GeneratedFault[]): readonly PlanEntry[] => {
  const timeOf = ({ when }: PlanEntry): number => ('atMs' in when ? when.atMs : Number.MAX_SAFE_INTEGER);
  return kept
    .flatMap(({ entries }) => entries)
    .map((one, place) => ({ one, place }))
    .sort((left, right) => timeOf(left.one) - timeOf(right.one) || left.place - right.place)
    .map(({ one }) => one);
};

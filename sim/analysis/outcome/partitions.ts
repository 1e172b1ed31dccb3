/** Extracts from a run's executed steps the time of the first fault, and the period and sides of each partition. */
import type { StrikeReport } from '../../model/report.ts';
import type { Span } from '../../model/results/outcome.ts';

export interface PartitionSpan extends Span {
  readonly toMs: number;
  /** The machine names on each side. Each client runs on a machine that is named after it. */
  readonly sides: readonly (readonly string[])[];
}

export const partitionsOf = (strikes: readonly StrikeReport[]): readonly PartitionSpan[] =>
  strikes.flatMap(({ entry, atMs: fromMs, sides, endedMs: toMs = Number.MAX_SAFE_INTEGER }) =>
    entry.do !== 'partition' || fromMs === null || sides === undefined ? [] : [{ fromMs, toMs, sides }],
  );

/** Returns the index of the machine's side, or -1 if it is on no side and so reaches all machines. */
export const sideOf = ({ sides }: PartitionSpan, machine: string): number =>
  sides.findIndex((side) => side.includes(machine));

export const separates = (partition: PartitionSpan, left: string, right: string): boolean => {
  const [one, other] = [sideOf(partition, left), sideOf(partition, right)];
  return one >= 0 && other >= 0 && one !== other;
};

/** When the first step of the plan took effect; Infinity if none did. */
export const firstStepMsOf = (strikes: readonly StrikeReport[]): number =>
  Math.min(...strikes.flatMap(({ atMs, resolved }) => (atMs === null || resolved === null ? [] : [atMs])));

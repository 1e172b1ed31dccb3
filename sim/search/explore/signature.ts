/**
 * A run's signature summarises its behaviour without exact times, names or counts. The search continues from runs with
 * rare signatures.
 *
 * Invariant: the same report gives the same features in the same order, and no feature contains a seed-specific value.
 */
import { type Lanes, lanesHex, rollText } from '../../../engine/core/hash.ts';
import type { RunReport } from '../../model/report.ts';
import { lossKeyOf } from './cause.ts';

/**
 * One behaviour observed in a run, such as `verdict:convergence=violated` or `fired:power~1`. The number after `~` is a
 * count, rounded down to a power of two.
 */
export type Feature = string;

/** Returns the features of a run, sorted and without duplicates. */
export const featuresOf = (report: RunReport): readonly Feature[] => {
  const { ledger, syncs } = report;
  const features = new Set<Feature>([
    ...counted('mark', report.marks),
    ...counted('fired', report.fired),
    ...report.verdicts
      .filter(({ verdict }) => verdict !== 'holds' && verdict !== 'not exercised')
      .map(({ name, verdict }) => `verdict:${name}=${verdict}`),
    ...ledger.lostWrites.map((write) => `lost:${lossKeyOf(write)}${write.permitted ? '' : ' (bug)'}`),
    `losses~${magnitude(ledger.lost)}`,
    `full-syncs~${magnitude(syncs.full)}`,
    `partial-syncs~${magnitude(syncs.partialOk)}`,
    `refused-syncs~${magnitude(syncs.partialRefused)}`,
    `outage~${magnitude(Math.floor(report.unavailableMs / 1000))}`,
    ...(report.failovers ?? []).map(({ outcome }) => `failover:${outcome}`),
    `failovers~${magnitude(report.failovers?.length ?? 0)}`,
    // Only the number of nodes in each state counts, not their names.
    ...finalStateCounts(report).map(([ending, count]) => `ended:${ending}~${count}`),
  ]);
  return [...features].sort();
};

/** Hashes a run's features to 16 hex digits. */
export const signatureOf = (features: readonly Feature[]): string => {
  const lanes: Lanes = { lo: 0x6a09e667, hi: 0x3c6ef372 };
  for (const feature of features) rollText(lanes, feature);
  return lanesHex(lanes);
};

const counted = (what: string, counts: Readonly<Record<string, number>>): readonly Feature[] =>
  Object.entries(counts).map(([name, count]) => `${what}:${name}~${magnitude(count)}`);

/** Rounds a count down to zero or a power of two: 0, 1, 2, 4, 8, … */
const magnitude = (count: number): number => (count <= 0 ? 0 : 1 << (31 - Math.clz32(count)));

const finalStateCounts = ({ nodes }: RunReport): readonly (readonly [string, number])[] => {
  const counts = new Map<string, number>();
  for (const { state, role } of nodes) {
    const ending = `${state} ${role ?? 'nothing'}`;
    counts.set(ending, (counts.get(ending) ?? 0) + 1);
  }
  return [...counts];
};

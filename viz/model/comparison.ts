/** Compares the metrics and verdicts of two runs, to show the effect of one change. */
import { METRICS } from '../../sim/analysis/outcome/metrics.ts';
import { groupBy } from '../../sim/base/groupBy.ts';
import {
  DOWNTIME_PARTS,
  type DowntimePart,
  downtimeParts,
  partSpans,
} from '../../sim/analysis/outcome/downtimeParts.ts';
import type { ClientGroup, Downtime } from '../../sim/model/results/outcome.ts';
import type { RunReport } from '../../sim/model/report.ts';
import type { PlanEntry } from '../../sim/model/scenario.ts';
import { findKind } from '../../sim/fault/kinds.ts';
import type { Wording } from '../../sim/base/text/phrase.ts';
import { type Cohort, type Grouped, cohortsOf, membersPhrase, recoveryOf } from './cohorts.ts';

export interface MetricPair {
  /** The metric's name in `METRICS`. `what` is its English description. */
  readonly name: string;
  readonly what: string;
  /** The metric's value in the left run, or null if there was nothing to measure. */
  readonly left: number | null;
  readonly right: number | null;
  readonly isMs: boolean;
  /** The run that did better, or null if they are equal or cannot be ranked. */
  readonly better: 'left' | 'right' | null;
}

/** An invariant whose verdict differs between the two runs. */
export interface VerdictPair {
  readonly name: string;
  readonly left: string;
  readonly right: string;
}

/**
 * One kind of downtime in one run: the time in which writes failed, or the time in which they were acknowledged but
 * later discarded. It is counted up to the end of the run. `recovery` says how this kind ended, and is null if
 * downtime was not measured.
 */
export interface DowntimePartMetric {
  readonly ms: number;
  readonly recovery: Downtime['recovery'] | null;
}

/**
 * One kind of downtime (failed or discarded writes) for the same clients in two compared runs. `left` or `right` is
 * null if that run lacks these clients.
 */
export interface DowntimePair {
  /** The clients that the row describes, or null for all clients. */
  readonly clients: Wording | null;
  readonly part: DowntimePart;
  readonly left: DowntimePartMetric | null;
  readonly right: DowntimePartMetric | null;
  readonly better: MetricPair['better'];
}

export interface Comparison {
  readonly downtimes: readonly DowntimePair[];
  readonly figures: readonly MetricPair[];
  readonly verdicts: readonly VerdictPair[];
  /** The faults that hit only one of the runs. If there are any, the runs are not ranked. */
  readonly unshared: Readonly<Record<'left' | 'right', readonly PlanEntry[]>>;
}

/** Compares two run reports, omitting metrics that neither run has. */
export const compareReports = (left: RunReport, right: RunReport): Comparison => {
  const figures = METRICS.filter(({ name }) => name !== 'unavailableMs' && name !== 'downtimeMs')
    .map(({ name, what, of, isMs, isBad }): MetricPair => {
      // If the writes could not be verified, the loss is unknown rather than zero.
      const known = (run: RunReport): number | null =>
        name === 'lost' && run.outcome?.data.measured === false ? null : of(run);
      const [one, other] = [known(left), known(right)];
      // More acknowledged writes are no gain if some of them are lost.
      const isRanked = name !== 'acknowledged' || left.ledger.lost + right.ledger.lost === 0;
      return { name, what, left: one, right: other, isMs, better: isRanked ? betterOf(one, other, isBad) : null };
    })
    .filter((pair) => pair.left !== null || pair.right !== null);
  const names = [...new Set([...left.verdicts, ...right.verdicts].map(({ name }) => name))];
  const verdicts = names
    .map((name): VerdictPair => ({ name, left: verdictOf(left, name), right: verdictOf(right, name) }))
    .filter((pair) => pair.left !== pair.right);
  const unshared = { left: faultsOnlyIn(left, right), right: faultsOnlyIn(right, left) };
  const ranked = <Pair extends Pick<MetricPair, 'better'>>(pairs: readonly Pair[]): readonly Pair[] =>
    unshared.left.length + unshared.right.length === 0 ? pairs : pairs.map((pair) => ({ ...pair, better: null }));
  return { downtimes: ranked(compareDowntime(left, right)), figures: ranked(figures), verdicts, unshared };
};

/** Returns the faults of a run's plan that were injected. */
const injectedFaults = ({ strikes }: RunReport): readonly PlanEntry[] =>
  strikes
    .filter(({ entry, resolved, refused }) => resolved !== null && !refused && findKind(entry.do)?.isFault !== false)
    .map(({ entry }) => entry);

/** Identifies a step in both runs. It ignores a partition's groups, to which a fork adds its console. */
const stepKey = (entry: PlanEntry): string =>
  JSON.stringify([entry.do, entry.when, entry.target, entry.forMs, { ...entry.with, groups: undefined }]);

const faultsOnlyIn = (run: RunReport, other: RunReport): readonly PlanEntry[] => {
  const unmatched = injectedFaults(other).map(stepKey);
  return injectedFaults(run).filter((entry) => {
    const index = unmatched.indexOf(stepKey(entry));
    if (index >= 0) unmatched.splice(index, 1);
    return index < 0;
  });
};

/**
 * Compares the downtime of two runs, as table rows. Two clients share a row only if their downtimes are similar to each
 * other in both runs.
 */
export const compareDowntime = (left: Grouped, right: Grouped): readonly DowntimePair[] => {
  const [before, after] = [cohortsOf(left), cohortsOf(right)];
  const cohortIndexOf = (cohorts: readonly Cohort[], member: string): number =>
    cohorts.findIndex((cohort) => cohort.some(({ members }) => members.includes(member)));
  const everyone = [...new Set([...before, ...after].flat().flatMap(({ members }) => members))];
  const rows = groupBy(everyone, (member) => `${cohortIndexOf(before, member)} ${cohortIndexOf(after, member)}`);
  return rows.flatMap((members) => {
    const clients =
      rows.length === 1 ? null : membersPhrase(cohortIndexOf(before, members[0]) < 0 ? right : left, members);
    const pairs = DOWNTIME_PARTS.map((part): DowntimePair => {
      const figureIn = ({ outcome }: Grouped, cohorts: readonly Cohort[]): DowntimePartMetric | null => {
        const group = cohorts.flat().find((candidate) => candidate.members.some((member) => members.includes(member)));
        if (group === undefined) return null;
        const ms = downtimeParts(group, 0, outcome?.availability.endMs ?? 0)[part];
        return { ms, recovery: recoveryOfPart(group, part) };
      };
      const [metric, other] = [figureIn(left, before), figureIn(right, after)];
      return { clients, part, left: metric, right: other, better: shorterOf(metric, other) };
    });
    return pairs.filter((pair) => pair.part === 'down' || (pair.left?.ms ?? 0) + (pair.right?.ms ?? 0) > 0);
  });
};

/** The precision with which downtime is displayed and ranked: a tenth of a second. */
const SHOWN_MS = 100;

/** Returns how one part of a group's downtime ended. Only the part that was the last to end can be unrecovered or
 * unmeasured. */
const recoveryOfPart = (group: ClientGroup, part: DowntimePart): DowntimePartMetric['recovery'] => {
  const recovery = recoveryOf(group);
  const own = partSpans(group)[part].at(-1);
  if (own === undefined) return recovery && 'uninterrupted';
  return own.toMs === group.outages.at(-1)?.toMs ? recovery : 'recovered';
};

/**
 * Returns the run with the shorter downtime. Downtime that did not end on its own is only a lower bound, so it is never
 * the shorter.
 */
const shorterOf = (left: DowntimePartMetric | null, right: DowntimePartMetric | null): MetricPair['better'] => {
  if (!left?.recovery || !right?.recovery) return null;
  const side = betterOf(Math.round(left.ms / SHOWN_MS), Math.round(right.ms / SHOWN_MS), true);
  const { recovery } = side === 'left' ? left : right;
  return recovery === 'never' || recovery === 'afterRepair' ? null : side;
};

const betterOf = (left: number | null, right: number | null, isBad: boolean | null): MetricPair['better'] => {
  if (left === null || right === null || isBad === null || left === right) return null;
  return left < right === isBad ? 'left' : 'right';
};

const verdictOf = ({ verdicts }: RunReport, name: string): string =>
  verdicts.find((verdict) => verdict.name === name)?.verdict ?? '–';

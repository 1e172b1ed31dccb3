/** Helpers that compare a run's plan with the faults that its explanation names as causes. */
import type { RunReport } from '../../../sim/index.ts';

const stepsOf = ({ explanation }: RunReport) => explanation?.steps ?? [];

/** Outage times that differ by less than this count as equal. */
const SAME_MS = 30;

const timesOf = ({ outcome }: RunReport): readonly number[] =>
  (outcome?.availability.groups ?? []).flatMap(({ outages }) =>
    outages.flatMap(({ fromMs, toMs }) => [fromMs, toMs ?? 0]),
  );

const amountsOf = ({ ledger, outcome, verdicts, nodes, failovers = [] }: RunReport): string =>
  JSON.stringify([
    ledger.lostWrites.map(({ cause }) => cause),
    outcome?.redundancy.measured === true && outcome.redundancy.value.state === 'degraded',
    verdicts.filter(({ verdict }) => verdict === 'violated').map(({ name }) => name),
    nodes.map(({ role }) => role),
    failovers.map((one) => ['sentinel' in one ? one.sentinel : one.replica, one.outcome]),
  ]);

/** Returns whether two runs have the same lost writes, outages, violations and failovers. */
export const isSameHarm = (one: RunReport, other: RunReport): boolean => {
  const [left, right] = [timesOf(one), timesOf(other)];
  return (
    amountsOf(one) === amountsOf(other) &&
    left.length === right.length &&
    left.every((ms, index) => Math.abs(ms - (right[index] ?? 0)) < SAME_MS)
  );
};

export const isHarmed = ({ ledger, outcome }: RunReport): boolean =>
  ledger.lost > 0 || (outcome?.availability.groups ?? []).some(({ outages }) => outages.length > 0);

/** Returns the causes and consequences that a report gives, without the events of the plan step at index `added`. */
export const reportedCauses = (report: RunReport, added: number): Readonly<Record<string, unknown>> => {
  const steps = stepsOf(report);
  const { why = [], account, accounts } = report.explanation ?? {};
  const nameOf = (index: number): string => `${steps[index]?.code} ${steps[index]?.planIndexes.join()}`.trim();
  const isAdded = (index: number): boolean =>
    steps[index]?.facts.some((fact) => 'planIndex' in fact && fact.planIndex === added) === true;
  return {
    chain: why.map(nameOf),
    faults: Object.values(account?.faults ?? {}).map((indexes) => indexes.map(nameOf)),
    events: (account?.events ?? [])
      .filter(({ step, rank }) => rank >= 0 && !isAdded(step))
      .map(({ step }) => nameOf(step))
      .sort(),
    blockers: (accounts?.downtime?.blockers ?? []).map(({ text }) => text.replaceAll(/[\d.]+/g, '#')),
    cause: accounts?.downtime?.cause?.text.replace(/consists of .*/, '').replaceAll(/[\d.]+/g, '#'),
  };
};

/** Returns the indexes of the plan steps that the explanation blames for the data loss or the downtime. */
export const blamedSteps = (report: RunReport): readonly number[] => {
  const { loss = [], downtime = [] } = report.explanation?.account?.faults ?? {};
  return [...new Set([...loss, ...downtime].flatMap((index) => stepsOf(report)[index]?.planIndexes ?? []))];
};

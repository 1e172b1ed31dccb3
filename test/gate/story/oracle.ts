/** What must hold between the plan of a run and the faults that its account names. */
import type { RunReport } from '../../../sim/index.ts';

const stepsOf = ({ explanation }: RunReport) => explanation?.steps ?? [];

/** Times that differ by less are the same harm. */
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

/** The same writes are lost in the same way, and the outages and failovers are the same. */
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

/** What a report gives as causes and consequences, without the events of the plan's step `added`. */
export const toldBy = (report: RunReport, added: number): Readonly<Record<string, unknown>> => {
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

/** The steps of the plan that the account names for the loss or the downtime. */
export const namedIn = (report: RunReport): readonly number[] => {
  const { loss = [], downtime = [] } = report.explanation?.account?.faults ?? {};
  return [...new Set([...loss, ...downtime].flatMap((index) => stepsOf(report)[index]?.planIndexes ?? []))];
};

/** The outcome of a run in a few words: red only for loss, amber for downtime and for what was not measured. */
import type { RunOutcome } from '../../sim/outcome/outcome.ts';
import type { RunReport } from '../../sim/report.ts';
import { element } from '../ui/dom.ts';
import { number, phrased, text } from '../texts/text.ts';

type Pill = readonly [tone: 'good' | 'outage' | 'loss', text: string];

/** `isFork`: the expectations of its scenario do not apply to it. */
export const verdictPills = (
  { ok, outcome, failures, failurePhrases }: Pick<RunReport, 'ok' | 'outcome' | 'failures' | 'failurePhrases'>,
  isFork: boolean,
): readonly HTMLElement[] => {
  const broken: readonly Pill[] =
    ok || isFork || failures[0] === undefined
      ? []
      : [['outage', text('verdict.broken', { what: phrased(failurePhrases?.[0], failures[0]) })]];
  const harm = outcome === undefined ? [] : [...lossPills(outcome), ...downtimePills(outcome)];
  const isIntact = outcome !== undefined && lossPills(outcome).length === 0 && broken.length === 0;
  const pills: readonly Pill[] = [
    ...(isIntact ? [['good', text(harm.length === 0 ? 'verdict.well' : 'verdict.survived')] as const] : []),
    ...harm,
    ...broken,
  ];
  return pills.map(([tone, label]) => element('span', { class: `pill ${tone}`, title: label }, label));
};

const lossPills = ({ data }: RunOutcome): readonly Pill[] => {
  if (!data.measured) return [['outage', text('verdict.lossUnknown')]];
  return data.value.writes === 0 ? [] : [['loss', text('verdict.lost', { count: data.value.writes })]];
};

const downtimePills = ({ availability: { downtime, groups } }: RunOutcome): readonly Pill[] => {
  if (!downtime.measured) return [['outage', text('verdict.downtimeUnknown')]];
  const { value } = downtime;
  const stranded = groups.filter((group) => group.downtime.measured && group.downtime.value.recovery === 'never');
  if (stranded.length === groups.length) return [['outage', text('verdict.down')]];
  const time: readonly Pill[] =
    value.recovery === 'recovered'
      ? [['outage', text('verdict.outage', { seconds: number(Math.max(0.1, value.totalMs / 1000), 1) })]]
      : value.recovery === 'afterRepair'
        ? [['outage', text('verdict.untilRepaired')]]
        : [];
  return [
    ...time,
    ...(stranded.length === 0
      ? []
      : [['outage', text('verdict.stranded', { clients: stranded.map(({ name }) => name).join(', ') })] as const]),
  ];
};

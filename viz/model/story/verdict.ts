/** The outcome of a run in a few words. It computes nothing: each pill renders a value of the report. */
import { anomaliesOf } from '../../../sim/story/dataSteps.ts';
import { harmPhrases, harmsOf } from '../../../sim/outcome/appFigures.ts';
import { CONSOLES } from '../sandbox/setup.ts';
import type { ClientGroup, Downtime, RunOutcome } from '../../../sim/outcome/outcome.ts';
import { compareSeverity, downtimeSeverity, worstOf } from '../../../sim/outcome/severity.ts';
import type { RunReport } from '../../../sim/report.ts';
import type { Phrase } from '../../../sim/text/phrase.ts';
import { duration, listed } from '../../../sim/text/wording.ts';

export interface Pill {
  /** Red is for lost or damaged data, amber for downtime, for lost redundancy and for what was not measured. */
  readonly tone: 'good' | 'outage' | 'loss';
  readonly phrase: Phrase;
}

export type Judged = Pick<
  RunReport,
  'ok' | 'outcome' | 'failures' | 'failurePhrases' | 'verdicts' | 'apps' | 'clients'
>;

const pill = (tone: Pill['tone'], code: `verdict.${string}`, values: Phrase['values'] = {}): Pill => ({
  tone,
  phrase: { code, values },
});

/** `isFork`: the expectations of its scenario do not apply to it. */
export const verdictOf = (report: Judged, isFork: boolean): readonly Pill[] => {
  const { ok, outcome, failures, failurePhrases } = report;
  const [failure] = ok || isFork ? [] : failures;
  const broken =
    failure === undefined ? [] : [pill('outage', 'verdict.broken', { what: failurePhrases?.[0] ?? failure })];
  if (outcome === undefined) return broken;
  const damage = damageOf(report);
  const data = [...lossOf(outcome, damage.length > 0), ...damage];
  const service = downtimeOf(outcome, report);
  const isIntact = data.length + broken.length === 0;
  const copies = redundancyOf(outcome);
  const tone = copies.length === 0 ? 'good' : 'outage';
  const intact = isIntact ? [pill(tone, service.length === 0 ? 'verdict.well' : 'verdict.survived')] : [];
  return [...intact, ...data, ...service, ...copies, ...broken];
};

/** Without a primary, no replica can be in sync, which adds nothing. */
const redundancyOf = ({ redundancy, availability: { downtime } }: RunOutcome): readonly Pill[] => {
  if (!redundancy.measured || redundancy.value.state !== 'degraded') return [];
  if (downtime.measured && downtime.value.recovery === 'never') return [];
  const { inSync, replicas } = redundancy.value;
  return [
    inSync === 0 ? pill('outage', 'verdict.noReplica') : pill('outage', 'verdict.degraded', { inSync, replicas }),
  ];
};

/** Where an invariant has found damage, it adds nothing that the ledger could not measure it. */
const lossOf = ({ data }: RunOutcome, isDamaged: boolean): readonly Pill[] => {
  if (!data.measured) return isDamaged ? [] : [pill('outage', 'verdict.lossUnknown')];
  return data.value.writes === 0 ? [] : [pill('loss', 'verdict.lost', { count: data.value.writes })];
};

/** Harm that is no lost write: a lock with two holders, a lost job, an anomaly that clients saw. */
const damageOf = ({ verdicts, apps = [] }: Judged): readonly Pill[] => {
  const lock = verdicts.find((verdict) => verdict.lock !== undefined)?.lock;
  if (lock !== undefined) return [pill('loss', 'verdict.lock', { time: duration(lock.forMs) })];
  const [anomaly] = anomaliesOf(verdicts);
  // Failed calls are downtime, which has its own pill.
  // What someone has typed into a list waits for no worker.
  const isTyped = apps.every(({ name }) => CONSOLES.some((console) => console === name));
  const harm = harmPhrases(harmsOf(apps)).find(
    ({ code }) => code !== 'harm.failed-calls' && !(isTyped && code === 'harm.unprocessed-jobs'),
  );
  return [
    ...(anomaly === undefined ? [] : [pill('loss', 'verdict.anomaly', { check: anomaly.name })]),
    ...(harm === undefined ? [] : [{ tone: 'loss', phrase: harm } as const]),
  ];
};

/** The worst-affected clients come first. */
const downtimeOf = ({ availability: { downtime, groups } }: RunOutcome, { clients = [] }: Judged): readonly Pill[] => {
  if (!downtime.measured) return [pill('outage', 'verdict.downtimeUnknown')];
  const stranded = groups.filter((group) => group.downtime.measured && group.downtime.value.recovery === 'never');
  if (stranded.length === groups.length) return [pill('outage', 'verdict.down')];
  const namesOf = ({ name, members }: ClientGroup): readonly string[] => {
    const shown = members.filter((member) => clients.some((client) => client.name === member));
    return shown.length === 0 ? [name] : shown;
  };
  const worst =
    stranded.length > 0
      ? [pill('outage', 'verdict.stranded', { clients: listed(stranded.flatMap(namesOf)) })]
      : cutOff(groups, downtime.value, namesOf);
  const { value } = downtime;
  if (value.recovery === 'afterRepair') return [...worst, pill('outage', 'verdict.untilRepaired')];
  if (value.recovery !== 'recovered') return worst;
  return [
    ...worst,
    pill('outage', worst.length === 0 ? 'verdict.outage' : 'verdict.others', { time: duration(value.totalMs) }),
  ];
};

/** Clients that a fault cut off do not count towards the deployment's downtime, but they may have waited far longer. */
const cutOff = (
  groups: readonly ClientGroup[],
  own: Downtime,
  namesOf: (group: ClientGroup) => readonly string[],
): readonly Pill[] => {
  const group = worstOf(
    groups.filter(({ isCutOff, downtime }) => isCutOff && downtime.measured),
    ({ downtime }) => downtimeSeverity(downtime),
  );
  const worst = group?.downtime;
  if (group === undefined || worst?.measured !== true) return [];
  if (compareSeverity(downtimeSeverity(worst), downtimeSeverity({ measured: true, value: own })) <= 0) return [];
  const clients = listed(namesOf(group));
  return [
    'totalMs' in worst.value
      ? pill('outage', 'verdict.cutOff', { time: duration(worst.value.totalMs), clients })
      : pill('outage', 'verdict.cutOffUntilRepaired', { clients }),
  ];
};

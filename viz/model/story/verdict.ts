/**
 * Summarises a run's outcome as short badges (pills). Each renders a value from the report; nothing is measured here.
 */
import { anomaliesOf } from '../../../sim/analysis/story/dataSteps.ts';
import { harmPhrases, harmsOf } from '../../../sim/analysis/outcome/appMetrics.ts';
import { CONSOLES } from '../sandbox/setup.ts';
import { type Cohort, cohortsOf, membersPhrase, recoveryOf } from '../cohorts.ts';
import { DOWNTIME_PARTS, downtimeParts } from '../../../sim/analysis/outcome/downtimeParts.ts';
import { LATE_MS } from '../../../sim/analysis/outcome/spans.ts';
import type { RunOutcome } from '../../../sim/model/results/outcome.ts';
import { countOf } from '../../../sim/analysis/actions/actionWords.ts';
import { MARK_NAMES, type MarkName, type TestAction } from '../../../sim/model/results/testActions.ts';
import type { RunReport } from '../../../sim/model/report.ts';
import type { Phrase, Wording } from '../../../sim/base/text/phrase.ts';
import { duration } from '../../../sim/base/text/formatValues.ts';
import { brokenLimit } from './unmet.ts';
import { failedVerdicts } from '../../../sim/verify/evidence/failedVerdicts.ts';

export interface Pill {
  /**
   * The badge's colour. `loss` (red) is for a failed run or lost or damaged data; `outage` (amber) for failed writes,
   * lost redundancy or unmeasured values.
   */
  readonly tone: 'good' | 'outage' | 'loss';
  readonly phrase: Phrase;
  /** The full text of the failure, which is too long for the badge. */
  readonly detail?: Wording;
  /** For a failed test, the mark of the actions that the badge counts. */
  readonly mark?: MarkName;
}

export type VerdictSource = Pick<
  RunReport,
  'ok' | 'outcome' | 'failures' | 'failurePhrases' | 'verdicts' | 'apps' | 'clients' | 'actions' | 'bounds'
>;

const pill = (tone: Pill['tone'], code: `verdict.${string}`, values: Phrase['values'] = {}): Pill => ({
  tone,
  phrase: { code, values },
});

/**
 * Returns the badges for a run. `isFork` means that the user changed the run, so missing the scenario's expected
 * results does not count as a failure.
 */
export const verdictOf = (report: VerdictSource, isFork: boolean): readonly Pill[] => {
  const { ok, outcome } = report;
  const broken = ok || isFork ? [] : [failureOf(report)];
  if (report.actions?.at(-1)?.kind === 'failure') return [...broken, ...marksOf(report.actions)];
  if (outcome === undefined) return broken;
  const damage = damageOf(report);
  const untold = damage.filter(({ phrase }) => JSON.stringify(phrase) !== JSON.stringify(broken[0]?.phrase));
  const data = [...lossOf(outcome, damage.length > 0), ...untold];
  const service = downtimeOf(outcome, report);
  const isIntact = data.length + broken.length === 0;
  const intact = isIntact ? [pill('good', service.length === 0 ? 'verdict.well' : 'verdict.survived')] : [];
  return [...broken, ...intact, ...data, ...service, ...redundancyOf(outcome)];
};

/** Returns a badge for each kind of mark that a test's commands have. Its downtime would include its cleanup. */
const marksOf = (actions: readonly TestAction[]): readonly Pill[] =>
  MARK_NAMES.flatMap((mark) => {
    const count = countOf(actions.filter(({ marks }) => marks.some(({ name }) => name === mark)));
    const tone = mark === 'late' || mark === 'unanswered' || mark === 'replyLost' ? 'outage' : 'loss';
    return count === 0 || mark === 'kept' ? [] : [{ ...pill(tone, `verdict.mark.${mark}`, { count }), mark }];
  });

const failureOf = (report: VerdictSource): Pill => {
  const { failures, failurePhrases = failures } = report;
  const limit = report.actions === undefined ? brokenLimit(report) : null;
  if (limit !== null) return { tone: 'loss', phrase: limit };
  const violated = failedVerdicts(report)[0];
  if (violated !== undefined)
    return { ...pill('loss', 'verdict.anomaly', { check: violated.name }), detail: violated.phrase ?? violated.detail };
  const assertion = failurePhrases.find((phrase) => typeof phrase !== 'string' && phrase.code === 'failure.property');
  return {
    ...pill('loss', assertion === undefined ? 'verdict.broken' : 'verdict.testFailed'),
    detail: assertion ?? failurePhrases[0] ?? '',
  };
};

/**
 * Returns a badge if replicas were still out of sync at the end. There is no such badge if service never recovered,
 * because no replica can be in sync without a primary.
 */
const redundancyOf = ({ redundancy, availability: { downtime } }: RunOutcome): readonly Pill[] => {
  if (!redundancy.measured || redundancy.value.state !== 'degraded') return [];
  if (downtime.measured && downtime.value.recovery === 'never') return [];
  const { inSync, replicas } = redundancy.value;
  return [
    inSync === 0 ? pill('outage', 'verdict.noReplica') : pill('outage', 'verdict.degraded', { inSync, replicas }),
  ];
};

/**
 * Returns a badge for lost writes, or one that says that data loss was not measured. The latter is omitted if
 * `isDamaged`, which means that another badge already reports damage.
 */
const lossOf = ({ data }: RunOutcome, isDamaged: boolean): readonly Pill[] => {
  if (!data.measured) return isDamaged ? [] : [pill('outage', 'verdict.lossUnknown')];
  return data.value.writes === 0 ? [] : [pill('loss', 'verdict.lost', { count: data.value.writes })];
};

/**
 * Returns badges for damage other than lost writes: a lock with two holders, a lost job, or an anomaly that clients
 * saw.
 */
const damageOf = ({ verdicts, apps = [] }: VerdictSource): readonly Pill[] => {
  const lock = verdicts.find((verdict) => verdict.lock !== undefined)?.lock;
  if (lock !== undefined) return [pill('loss', 'verdict.lock', { time: duration(lock.forMs) })];
  const [anomaly] = anomaliesOf(verdicts);
  // Skip failed calls, since downtime has its own badge. If all applications are sandbox consoles, also skip
  // unprocessed jobs: those are just list items that the user pushed.
  const isTyped = apps.every(({ name }) => CONSOLES.some((console) => console === name));
  const harm = harmPhrases(harmsOf(apps)).find(
    ({ code }) => code !== 'harm.failed-calls' && !(isTyped && code === 'harm.unprocessed-jobs'),
  );
  return [
    ...(anomaly === undefined ? [] : [pill('loss', 'verdict.anomaly', { check: anomaly.name })]),
    ...(harm === undefined ? [] : [{ tone: 'loss', phrase: harm } as const]),
  ];
};

/** Returns badges for the deployment's downtime, followed by badges for the most affected partitioned clients. */
const downtimeOf = ({ availability: { downtime, endMs } }: RunOutcome, report: VerdictSource): readonly Pill[] => {
  if (!downtime.measured) return [pill('outage', 'verdict.downtimeUnknown')];
  const cohorts = cohortsOf(report);
  const namesOf = (some: readonly Cohort[]): Wording =>
    membersPhrase(
      report,
      some.flat().flatMap(({ members }) => members),
    );
  const stranded = cohorts.filter(([first]) => recoveryOf(first) === 'never');
  if (stranded.length === cohorts.length) return [pill('outage', 'verdict.down')];
  const pillsOf = (cohort: Cohort): readonly Pill[] => {
    const [[first], clients, isEveryone] = [cohort, namesOf([cohort]), cohorts.length === 1];
    const recovery = recoveryOf(first);
    if (recovery !== 'recovered' && recovery !== 'afterRepair') return [];
    const parts = downtimeParts(first, 0, endMs);
    // Downtime has a badge for failed writes and one for discarded writes. To save space, omit the shorter if it is
    // under a second.
    const msMin = Math.min(LATE_MS, Math.max(1, parts.down, parts.lost));
    return DOWNTIME_PARTS.filter((part) => parts[part] >= msMin).map((part, index) => {
      const length = duration(parts[part]);
      const time =
        recovery === 'afterRepair' && index === 0 ? { code: 'pair.afterRepair', values: { time: length } } : length;
      const values = { part: { code: `bands.${part}`, values: {} }, time };
      const own = pill(part === 'lost' ? 'loss' : 'outage', 'verdict.part', values);
      return isEveryone ? own : pill(own.tone, 'verdict.of', { clients, what: own.phrase });
    });
  };
  const cutOff = cohorts.find(([first]) => first.isCutOff && first.downtime.measured);
  // A client that stopped during an outage never saw whether it would have been served again.
  const stopped =
    report.outcome?.availability.groups.filter(({ kind, downtime: own }) => kind === 'client' && !own.measured) ?? [];
  const what = { code: 'verdict.downtimeUnknown', values: {} };
  return [
    ...(stranded.length === 0 ? [] : [pill('outage', 'verdict.stranded', { clients: namesOf(stranded) })]),
    ...cohorts.filter((cohort, index) => index === 0 || cohort === cutOff).flatMap(pillsOf),
    ...(stopped.length === 0
      ? []
      : [pill('outage', 'verdict.of', { clients: namesOf(stopped.map((one) => [one])), what })]),
  ];
};

/** Builds a run's headline: its outcome in sentences, the most severe first, each with the faults that explain it. */
import { probesLostMs } from '../outcome/availability.ts';
import { CHECKS } from '../../verify/checkRows.ts';
import { leadingViolation } from '../../verify/evidence/failedVerdicts.ts';
import { findingsIn, plainFinding } from '../../verify/evidence/findings.ts';
import { type RunOutcome, statement } from '../../model/results/outcome.ts';
import { LATE_MS, lengthWithin } from '../outcome/spans.ts';
import { type Phrase, phrase } from '../../base/text/phrase.ts';
import { duration, instant } from '../../base/text/formatValues.ts';
import { extentPhrase } from '../../model/results/outcomeText.ts';
import { APPS_CHECK, ASSERTIONS_CHECK } from '../../applications/appsServed.ts';
import type { RunHistory } from './runHistory.ts';
import type { RunHarms } from './harms.ts';
import {
  type ExplainedOutage,
  failedMs,
  isEveryone,
  isOfRequests,
  isPartlyStuck,
  partValues,
  workOf,
} from './outageSteps.ts';
import type { DraftStep } from './step.ts';
import { namesPhrase, stepPhrases } from './stepWords.ts';
import type { HeadLine, Phase } from '../../model/results/explanation.ts';

/**
 * A headline sentence without its full stop. `isHarm` marks a sentence that reports damage, such as data loss. The
 * faults that caused the damage are appended to such a sentence.
 */
interface HeadlineClause extends Pick<HeadLine, 'topic' | 'tone'> {
  readonly claim: Phrase;
  readonly isHarm?: true;
  readonly isKnown?: false;
}

/** The maximum number of faults that a sentence names. If there are more, it names the first and counts the rest. */
const NAMED_MAX = 3;
const CLAIMED_ELSEWHERE: readonly string[] = [ASSERTIONS_CHECK, APPS_CHECK, 'clients-served', 'service-restored'];

export const headlineOf = (runHistory: RunHistory, outcome: RunOutcome, harms: RunHarms): readonly HeadLine[] => {
  const [data, service] = [dataClaims(runHistory, outcome), serviceClaims(runHistory, outcome, harms)];
  const failure = failureClaims(runHistory);
  const [violation, redundancy] = [
    failure.length > 0 && harms.anomalies.length === 0 ? [] : violationClaims(harms),
    redundancyClaims(runHistory, harms),
  ];
  const isEndless = service[0]?.tone === 'bad';
  const claims = [
    ...failure,
    ...(isEndless ? [...service, ...data, ...violation] : [...data, ...violation, ...service]),
    ...redundancy,
  ];
  const orderOf = ({ tone, isKnown }: HeadlineClause): number => (tone === 'good' ? 2 : Number(isKnown === false));
  let named = '';
  const reported = new Set<string>();
  return claims
    .toSorted((left, right) => orderOf(left) - orderOf(right))
    .map(({ topic, tone, claim, isHarm }) => {
      const faults = new Map(
        (isHarm ? harms.faults[topic] : []).map(({ step }) => [keyOf(step), stepPhrases(step).clause]),
      );
      const keys = [...faults.keys()];
      const isNew =
        topic === 'redundancy' ? keys.some((key) => !reported.has(key)) : keys.length > 0 && keys.join() !== named;
      if (isNew) named = keys.join();
      for (const key of keys) reported.add(key);
      const isUnexplained = isHarm && faults.size === 0 && runHistory.faults.length > 0 && topic !== 'redundancy';
      const sentence = isNew
        ? phrase('account.after', { claim, faults: faultsPhrase([...faults.values()]) })
        : phrase(isUnexplained ? 'account.unexplained' : 'account.sentence', { claim });
      return { topic, tone, ...statement(sentence) };
    });
};

/** Returns a key that is equal for repeats of the same fault, so that the fault is named once. */
const keyOf = ({ code, about, values }: DraftStep): string => JSON.stringify([code, about, values['command']]);

const faultsPhrase = (clauses: readonly Phrase[]): Phrase => {
  const [first, ...others] = clauses as [Phrase, ...Phrase[]];
  if (clauses.length > NAMED_MAX) return phrase('account.moreFaults', { first, count: others.length });
  return others.reduce((before, second) => phrase('account.andAfter', { first: before, second }), first);
};

const dataClaims = (
  { report: { ledger } }: RunHistory,
  { data, availability, restarted }: RunOutcome,
): readonly HeadlineClause[] => {
  const of = (tone: HeadlineClause['tone'], claim: Phrase): HeadlineClause => ({ topic: 'loss', tone, claim });
  const writes = data.measured ? data.value.writes : ledger.lost;
  const lost: readonly HeadlineClause[] =
    writes === 0 ? [] : [{ ...of('bad', phrase('account.lost', { writes })), isHarm: true }];
  if (!data.measured)
    return [
      ...lost,
      { ...of('warning', phrase('account.lossUnknown', { reason: data.reason.phrase })), isKnown: false },
    ];
  const { losses, atSize, isUnsaved } = data.value;
  const extent = isUnsaved === true ? 'shard' : data.value.extent;
  const probedMs = probesLostMs(availability);
  const isTold = (extent !== 'isolated' && extent !== 'scattered') || atSize !== undefined;
  const size = phrase(losses > 1 ? 'account.worstExtent' : 'account.extent', {
    losses,
    extent: extentPhrase({ ...data.value, extent }),
  });
  return [
    ...lost,
    ...(writes > 0 && isTold ? [of('bad', size)] : []),
    ...(writes > 0 ? [] : [of('good', phrase('account.kept'))]),
    ...(writes > 0 || probedMs === 0
      ? []
      : [of('warning', phrase('account.probesLost', { time: duration(probedMs) }))]),
    ...(restarted.length === 0
      ? []
      : [of(writes > 0 ? 'warning' : 'good', phrase('account.readBack', { nodes: namesPhrase(restarted) }))]),
  ];
};

const serviceClaims = (
  runHistory: RunHistory,
  { availability }: RunOutcome,
  { outages, downtime }: RunHarms,
): readonly HeadlineClause[] => {
  const of = (tone: HeadlineClause['tone'], claim: Phrase): HeadlineClause => ({ topic: 'downtime', tone, claim });
  const unknown = [availability.downtime, ...availability.groups.map((group) => group.downtime)].find(
    (measurement) => !measurement.measured,
  );
  const main = downtime === undefined ? undefined : outages[0];
  // Mention another client group only if it was worse off.
  const other = outages.find(
    (outage) =>
      outage.group !== main?.group &&
      (main === undefined || failedMs(runHistory, outage.group) >= failedMs(runHistory, main.group) + LATE_MS),
  );
  const reported = [main, other].flatMap((outage) => (outage === undefined ? [] : [outageClaim(runHistory, outage)]));
  const phases = main === undefined ? [] : (downtime?.account.phases ?? []);
  return [
    ...reported.map((claim, index) => (index === 0 ? withCause(runHistory, claim, main?.group.name, phases) : claim)),
    ...(unknown?.measured === false
      ? [
          {
            ...of('warning', phrase('account.downtimeUnknown', { reason: unknown.reason.phrase })),
            isKnown: false,
          } as const,
        ]
      : []),
    ...(reported.length === 0 && unknown === undefined ? [of('good', phrase('account.served'))] : []),
  ];
};

/**
 * Names an application's crashes as the cause of a downtime that consists mostly of waits for its restart. The faults
 * are then named only if they came before the first crash.
 */
const withCause = (
  runHistory: RunHistory,
  clause: HeadlineClause,
  app: string | undefined,
  phases: readonly Phase[],
): HeadlineClause => {
  const totalMs = phases.reduce((sum, { ms }) => sum + ms, 0);
  if (app === undefined || !phases.some(({ name, ms }) => name === 'crashed' && 2 * ms > totalMs))
    return { ...clause, isHarm: true };
  const firstMs = runHistory.crashesOf(app)[0]?.fromMs ?? 0;
  const isAfterFault = runHistory.faults.some(({ step }) => step.atMs <= firstMs);
  const claim = phrase('account.crashes', { claim: clause.claim, app });
  return { ...clause, claim, ...(isAfterFault && { isHarm: true }) };
};

const outageClaim = (runHistory: RunHistory, { group, span, step }: ExplainedOutage): HeadlineClause => {
  const { outages, discarded } = group;
  const last = outages.at(-1);
  const what = discarded.length === 0 && isOfRequests(runHistory, span) ? 'requests' : 'writes';
  const writes = isEveryone(runHistory, group, span)
    ? phrase(`account.${what}`)
    : phrase(`account.${what}Of`, { who: step.values['sufferers'] as Phrase });
  const work = discarded.length === 0 ? workOf(runHistory, group) : undefined;
  const undeclared = isPartlyStuck(runHistory, group)
    ? phrase('account.partlyStalled', { app: group.name })
    : phrase(discarded.length === 0 ? 'account.failed' : 'account.failedOrLost', { writes });
  const failed = work === undefined ? undeclared : phrase('account.stalled', work);
  if (last?.toMs === null) {
    const [since, earlierMs] = [instant(last.fromMs), lengthWithin(outages, 0, last.fromMs)];
    const claim =
      earlierMs < LATE_MS
        ? phrase('account.endless', { failed, since })
        : phrase('account.endlessAgain', { failed, since, time: duration(earlierMs) });
    return { topic: 'downtime', tone: 'bad', claim };
  }
  const time = duration(lengthWithin(outages, 0, runHistory.endMs));
  const claim = phrase(outages.length > 1 ? 'account.outages' : 'account.outage', {
    failed,
    time: discarded.length === 0 ? time : phrase('account.parts', { time, ...partValues(group, 0, runHistory.endMs) }),
    count: outages.length,
  });
  return { topic: 'downtime', tone: 'warning', claim };
};

/**
 * Returns the headline sentence for a built-in invariant whose violation fails the run. Violations that mean downtime,
 * or that have client calls as evidence, are skipped here because other sentences report them.
 */
const failureClaims = ({ report }: RunHistory): readonly HeadlineClause[] => {
  const { name, phrase: found, evidence = [] } = leadingViolation(report) ?? {};
  const isBuiltIn = CHECKS.some((row) => row.name === name);
  if (found === undefined || !isBuiltIn || evidence.length > 0 || CLAIMED_ELSEWHERE.some((one) => one === name))
    return [];
  const [detail = found] = findingsIn(found).map(plainFinding);
  return [{ topic: 'violation', tone: 'bad', claim: phrase('account.found', { detail }) }];
};

const violationClaims = ({ violated, anomalies }: RunHarms): readonly HeadlineClause[] => {
  if (violated === undefined) return [];
  if (violated.name === ASSERTIONS_CHECK)
    return [{ topic: 'violation', tone: 'bad', claim: phrase('account.asserted') }];
  const claim =
    violated.lock === undefined ? phrase('account.violated', { check: violated.name }) : phrase('account.lock');
  return [{ topic: 'violation', tone: 'bad', claim, ...(anomalies.length > 0 && { isHarm: true }) }];
};

/**
 * Returns the headline sentence on replicas that are down or out of sync at the end. The sentence is omitted if the
 * outage never ended, because no replica can sync without a primary.
 */
const redundancyClaims = (runHistory: RunHistory, { outages }: RunHarms): readonly HeadlineClause[] => {
  const { missing, endMs } = runHistory;
  if (missing.length === 0 || outages[0]?.span.toMs === null) return [];
  const up = missing.filter((node) => runHistory.isUp(node, endMs));
  const code =
    up.length === 0 ? 'account.down' : up.length === missing.length ? 'account.unsynced' : 'account.degraded';
  return [{ topic: 'redundancy', tone: 'warning', claim: phrase(code, { nodes: namesPhrase(missing) }), isHarm: true }];
};

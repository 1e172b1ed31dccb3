/**
 * Builds the narrative of a run that every report renders: its outcome, its setup, its events and their reasons.
 *
 * Invariant: each event of the narrative restates one step of the run's full explanation. Each fault that the narrative
 * names as a cause also appears among its events.
 */
import { assert } from '../../../engine/core/errors.ts';
import { groupBy } from '../../base/groupBy.ts';
import { type RunOutcome, statement } from '../../model/results/outcome.ts';
import { LATE_MS } from '../outcome/spans.ts';
import { independentViolations } from '../outcome/violations.ts';
import { type Phrase, joinMessages, phrase } from '../../base/text/phrase.ts';
import { type RunHistory, isOneOf } from './runHistory.ts';
import type { RunHarms } from './harms.ts';
import type { AccountEvent, HarmName, RunAccount } from '../../model/results/explanation.ts';
import { headlineOf } from './headline.ts';
import { lossReasonsOf } from './lossAccount.ts';
import { failedMs } from './outageSteps.ts';
import { type DraftStep, justBefore } from './step.ts';
import { namesPhrase, sentenceOf, stepPhrases } from './stepWords.ts';
import { disturbedMs, endsOf } from './symptoms.ts';

/**
 * Importance thresholds for the steps of an explanation: those below `major` are details, and those at or below
 * `repeated` are omitted.
 */
const WEIGHT = { major: 50, repeated: 22 } as const;
const SAME_MS = 100;
/**
 * The importance added to an explanation step that reports damage such as data loss (`harm`), or that led to it
 * (`cause`).
 */
const BONUS = { harm: 200, cause: 100 } as const;
/**
 * The kinds of explanation step that are shown with their detail text, because the title alone says too little. A step
 * that blocked recovery is always shown with its detail text.
 */
const DETAILED: Parameters<typeof isOneOf>[1] = [
  ...(['clockJump', 'wrongName', 'bitRot', 'upgrade', 'moveSlots', 'fixSlots', 'scale', 'recreate'] as const),
  ...([
    'ended',
    'exited.crashed',
    'operated',
    'overflowed',
    'unsynced',
    'violated',
    'lockHeld',
    'doomed.waited',
  ] as const),
  ...(['suspected.unfit', 'promoted.stale', 'promoted.moved', 'discarded.later'] as const),
];

/** Builds the narrative of a run from all steps of its explanation, given in order. */
export const accountOf = (runHistory: RunHistory, steps: readonly DraftStep[], harms: RunHarms): RunAccount => {
  const { outcome } = runHistory.report;
  const indexesOf = (name: HarmName): readonly number[] =>
    harms.faults[name].map(({ step }) => steps.indexOf(step)).filter((index) => index >= 0);
  const { circumstance = null, time = null } = harms.downtime ?? {};
  const isCoveredByStep = [...harms.steps].some((step) =>
    isOneOf(step, ['unsynced', 'loop', 'newId', 'followsItself', 'orderRefused']),
  );
  const reasons = [
    ...lossReasonsOf(runHistory.report),
    circumstance,
    time,
    isCoveredByStep ? null : harms.unsynced,
    ...(outcome?.summary ?? []).flatMap((line) =>
      line.topic === 'group' ? phrase('account.sentence', { claim: line.phrase }) : [],
    ),
  ];
  return {
    headline: outcome === undefined ? [] : headlineOf(runHistory, outcome, harms),
    faults: {
      loss: indexesOf('loss'),
      downtime: indexesOf('downtime'),
      violation: indexesOf('violation'),
      redundancy: indexesOf('redundancy'),
    },
    setup: statement(setupOf(runHistory, outcome)),
    events: eventsOf(runHistory, steps, harms),
    reasons: reasons.flatMap((reason) => (reason ? [statement(reason)] : [])),
  };
};

const setupOf = (runHistory: RunHistory, outcome: RunOutcome | undefined): Phrase => {
  const { dataNodes, sentinels, proxies, report } = runHistory;
  const apps = report.apps?.length ?? 0;
  // Count the roles just before the first fault or promotion: cluster nodes start as primaries, and pods may start
  // late.
  const atMs = Math.min(
    runHistory.endMs,
    justBefore(disturbedMs(runHistory)),
    ...runHistory.steps.filter((step) => isOneOf(step, ['promoted'])).map((step) => justBefore(step.atMs)),
  );
  const first = runHistory.primariesAt(atMs);
  const count = (
    code: `story.${'replicas' | 'sentinels' | 'proxies' | 'clients' | 'apps'}`,
    number: number,
  ): readonly Phrase[] => (number === 0 ? [] : [phrase(code, { count: number })]);
  const servers = [
    runHistory.isCluster
      ? phrase('account.cluster', { count: first.length })
      : phrase('account.primaries', { count: first.length, names: namesPhrase(first) }),
    ...count('story.replicas', dataNodes.length - first.length),
    ...count('story.sentinels', sentinels.length),
    ...count('story.proxies', proxies.length),
  ];
  const load = [
    ...count('story.clients', runHistory.clients.length - apps),
    ...count('story.apps', apps),
    ...(outcome?.data.measured === true ? [phrase('account.acknowledged', { count: report.ledger.acknowledged })] : []),
  ];
  return {
    code: '{parts}',
    values: {
      parts: joinMessages([joinMessages(servers, 'list'), ...(load.length === 0 ? [] : [joinMessages(load, 'list')])]),
    },
  };
};

const eventsOf = (runHistory: RunHistory, steps: readonly DraftStep[], harms: RunHarms): readonly AccountEvent[] => {
  const named = Object.values(harms.faults).flat();
  const results = new Set([
    ...named.map(({ step }) => step),
    ...harms.losses,
    ...harms.anomalies.slice(0, 1),
    ...harms.outages.slice(0, 1).map(({ step }) => step),
  ]);
  const causes = new Set([...harms.steps, ...endsOf(runHistory, named, runHistory.endMs)]);
  const violations = independentViolations(runHistory.report).map(({ name }) => name);
  const firstViolation = steps.find(
    (step) => isOneOf(step, ['violated']) && step.tone === 'loss' && step.weight > WEIGHT.repeated,
  );
  // A node that marks the cluster down causes no loss, but explains why an isolated primary stops losing writes.
  const firstFenced = steps.find((step) => isOneOf(step, ['clusterDown']));
  // Rank two kinds of event last, because they only repeat the data loss that is reported anyway. One is the
  // acknowledgement, before any fault, of a write that is later lost. The other is an outage in which writes did not
  // fail, but were acknowledged and later discarded.
  const redundant = [
    runHistory.last(['doomed'], justBefore(disturbedMs(runHistory))),
    ...harms.outages.flatMap(({ group, step }) => (failedMs(runHistory, group) < LATE_MS ? [step] : [])),
  ];
  const rankOf = (step: DraftStep): number | null => {
    const { weight, planIndexes, tone, part, about } = step;
    if (results.has(step)) return weight + BONUS.harm;
    const isPlanned = planIndexes.length > 0 || isOneOf(step, ['over']);
    if (causes.has(step) && isPlanned) return Math.max(weight, WEIGHT.major) + BONUS.cause;
    // No other step reports the start of a sentinel or a proxy.
    if (isOneOf(step, ['start', 'boot'])) return about.some((node) => runHistory.dataNodes.includes(node)) ? null : 0;
    if (planIndexes.some((index) => runHistory.report.strikes[index]?.refused === true)) return BONUS.cause;
    if (weight <= WEIGHT.repeated || isOneOf(step, ['begins', 'ends'])) return null;
    if (isOneOf(step, ['violated']) && !violations.includes(String(step.values['check']))) return null;
    if (step === firstViolation) return weight + BONUS.harm;
    if (redundant.includes(step)) return -1;
    const isLasting = isOneOf(step, ['served']) || tone === 'loss';
    if (weight < WEIGHT.major && !isPlanned && !isLasting) return weight - WEIGHT.major;
    if (causes.has(step) || isLasting || step === firstFenced) return weight + BONUS.cause;
    return part === 'blocker' ? weight - BONUS.cause : weight;
  };
  const events = steps.flatMap((step, index): readonly AccountEvent[] => {
    const rank = rankOf(step);
    const isFault =
      step.planIndexes.length > 0 &&
      runHistory.faults.some((fault) => fault.step === step && (named.includes(fault) || fault.isFault));
    const mark = harms.losses.includes(step) ? 'lost' : isFault ? 'fault' : undefined;
    return rank === null
      ? []
      : [{ atMs: step.atMs, step: index, ...(mark && { mark }), rank, ...statement(lineOf(runHistory, step)) }];
  });
  assert(
    named.every(({ step }) => step.atMs > runHistory.endMs || events.some((event) => steps[event.step] === step)),
    'a named fault is an event',
  );
  // Merge events with the same text, since several nodes may do the same at about the same time.
  return groupBy(events, ({ text }) => text)
    .flatMap((same) =>
      same.filter(
        ({ atMs, mark }, index) => mark !== undefined || atMs - (same[index - 1]?.atMs ?? -Infinity) >= SAME_MS,
      ),
    )
    .sort((left, right) => left.step - right.step);
};

const lineOf = ({ report }: RunHistory, step: DraftStep): Phrase => {
  const isRefused = step.planIndexes.some((index) => report.strikes[index]?.refused === true);
  return step.part === 'blocker' || isRefused || isOneOf(step, DETAILED) ? sentenceOf(step) : stepPhrases(step).title;
};

/**
 * Builds the explanation steps for the deployment's initial state, for rejected requests, and for the end of the run.
 */
import { groupBy } from '../../base/groupBy.ts';
import { LATE_MS, lengthWithin } from '../outcome/spans.ts';
import { independentViolations } from '../outcome/violations.ts';
import { type Phrase } from '../../base/text/phrase.ts';
import type { StepCode } from '../../base/text/stepPhrases.ts';
import { type RunHistory, isOneOf } from './runHistory.ts';
import { anomaliesOf } from './dataSteps.ts';
import { REPEAT_MS } from '../../world/events/dataNodeDecoder.ts';
import { type DomainEvent, REFUSALS, type Refusal } from '../../world/events/domainEvent.ts';
import { downAfterMsOf } from '../../model/topology/topology.ts';
import { causesOfSync, deployedAt } from './nodeSteps.ts';
import type { ExplainedOutage } from './outageSteps.ts';
import { type DraftStep, draft, justBefore } from './step.ts';
import { causesOfExit, faultsOf, stepsBehind } from './symptoms.ts';
import { failedVerdicts } from '../../verify/evidence/failedVerdicts.ts';

const WEIGHT = { always: 100, unnoticed: 93, rejects: 59 } as const;
/** The explanation begins this long before the first fault. */
const LEAD_MS = 2000;
/** The time by which servers without data have started. */
const STARTED_MS = 100;
const MINOR = 20;
/** The maximum number of losses in the causal chain of the run's outcome. */
const LOSSES_MAX = 2;

export const beginning = (runHistory: RunHistory): DraftStep => {
  const firstMs = Math.min(runHistory.endMs, ...runHistory.faults.map(({ step }) => step.atMs));
  const atMs = Math.min(Math.max(firstMs - LEAD_MS, firstMs / 2, STARTED_MS), runHistory.endMs / 2);
  const deployed = deployedAt(runHistory, atMs);
  const { primaries, replicas, sentinels } = deployed;
  const codes: readonly (readonly [boolean, StepCode])[] = [
    [primaries.length === 0, 'begins.none'],
    [replicas === 0 && (runHistory.scenario.topology.cluster?.replicas ?? 0) > 0, 'begins.forming'],
    [primaries.length > 1, 'begins.several'],
    [sentinels > 0, 'begins.watched'],
    [replicas === 0, 'begins.alone'],
  ];
  return draft({ atMs }, codes.find(([applies]) => applies)?.[1] ?? 'begins', WEIGHT.always, {
    about: primaries,
    values: { primaries, replicas, sentinels },
    facts: [deployed],
  });
};

const causesOfRefusal = (
  runHistory: RunHistory,
  error: Refusal,
  node: string,
  atMs: number,
  lastMs: number,
): readonly (DraftStep | undefined)[] => {
  const role = runHistory.last(['promoted', 'demoted', 'back'], atMs, ({ about }) => about[0] === node);
  switch (error) {
    case 'MISCONF':
      return stepsBehind(runHistory, { is: 'unwritten', nodes: [node], atMs, sinceMs: atMs - LATE_MS });
    case 'LOADING':
      return runHistory.isUp(node, atMs) ? causesOfSync(runHistory, node, atMs) : causesOfExit(runHistory, node, atMs);
    case 'READONLY':
      return [
        runHistory.last(['followsItself', 'connectionsKept'], lastMs, ({ about }) => about.includes(node)) ?? role,
      ];
    case 'NOREPLICAS': {
      const nodes = runHistory.dataNodes.filter(
        (name) => name !== node && (!runHistory.isCluster || runHistory.lastRoleAt(name, atMs)?.primary === node),
      );
      const faults = stepsBehind(runHistory, { is: 'silent', nodes, peers: [node], atMs, sinceMs: atMs - LATE_MS });
      return [
        ...(faults.length > 0 ? faults : [role]),
        ...stepsBehind(runHistory, { is: 'limited', nodes: [node], atMs }),
      ];
    }
  }
};

/** Adds a step for each period in which a server kept rejecting requests, except during the initial startup. */
export const addRefusalSteps = (runHistory: RunHistory): void => {
  const outages = runHistory.report.outcome?.availability.groups.flatMap((group) => group.outages) ?? [];
  for (const error of REFUSALS)
    for (const same of groupBy(runHistory.all(error), ({ node }) => node)) {
      const isFirst = (event: DomainEvent, index: number): boolean =>
        event.atMs - (same[index - 1]?.atMs ?? -Infinity) > 2 * REPEAT_MS;
      for (const [index, first] of same.entries()) {
        if (!isFirst(first, index)) continue;
        const next = same.findIndex((one, position) => position > index && isFirst(one, position));
        const last = same[(next < 0 ? same.length : next) - 1] ?? first;
        const { node, atMs } = first;
        const causes = causesOfRefusal(runHistory, error, node, atMs, last.atMs).filter((cause) => cause !== undefined);
        if (last === first || (causes.length === 0 && lengthWithin(outages, atMs, last.atMs) === 0)) continue;
        const code =
          error === 'MISCONF' && runHistory.isCluster ? 'rejects.MISCONF.cluster' : (`rejects.${error}` as const);
        const step = draft(first, code, runHistory.last([code], atMs) === undefined ? WEIGHT.rejects : MINOR, {
          part: 'blocker',
          tone: 'outage',
          about: [node],
          values: { node },
          facts: [{ is: 'replied', node, error }],
          causes,
        });
        runHistory.untilMs.set(runHistory.add(step), last.atMs);
        if (error === 'LOADING') addUnnoticed(runHistory, step, last);
      }
    }
};

/** Adds a step if a restarted primary loads for longer than down-after-milliseconds, yet is never marked SDOWN. */
const addUnnoticed = (runHistory: RunHistory, loading: DraftStep, { node: other, atMs }: DomainEvent): void => {
  const node = runHistory.sentinels.find((name) => runHistory.isUp(name, atMs) && !runHistory.isPaused(name, atMs));
  const endedMs = runHistory.stateAt(other, atMs)?.atMs ?? 0;
  const wasPrimary = runHistory.roleAt(other, justBefore(endedMs))?.isPrimary === true && !runHistory.isUp(other, atMs);
  const isSuspected = runHistory
    .all('suspected')
    .some((one) => one.other === other && one.atMs >= loading.atMs && one.atMs <= atMs);
  const isReplaced = runHistory.replacementOf(other, atMs) !== undefined;
  const isLong = atMs - loading.atMs >= downAfterMsOf(runHistory.scenario.topology);
  if (node === undefined || !wasPrimary || isSuspected || isReplaced || !isLong) return;
  runHistory.add(
    draft({ atMs }, 'unnoticed', WEIGHT.unnoticed, {
      part: 'blocker',
      tone: 'outage',
      about: [other],
      values: { other },
      facts: [{ is: 'trusts', node, other }],
      causes: [loading],
    }),
  );
};

/**
 * The explanation steps for a run's lost writes, anomalies and outages. An anomaly is a violated invariant that has
 * client calls as evidence, such as a stale read. Each list has the most important step first.
 */
export interface Results {
  readonly losses: readonly DraftStep[];
  readonly anomalies: readonly DraftStep[];
  readonly outages: readonly ExplainedOutage[];
}

/** Returns the step that explains why a running replica is not in sync at the end. */
export const unsyncedStep = (
  runHistory: RunHistory,
  codes: Parameters<RunHistory['last']>[0] = ['loop', 'unsynced'],
): DraftStep | undefined =>
  runHistory.last(
    codes,
    runHistory.endMs,
    (step) => isOneOf(step, ['loop']) || runHistory.missing.includes(step.about[0] ?? ''),
  );

/**
 * Returns the severity with which an explanation's last step is shown. It is `good` only if everything was measured and
 * nothing failed.
 */
const endingTone = (runHistory: RunHistory, { anomalies, outages }: Results): DraftStep['tone'] => {
  const { report, missing } = runHistory;
  if (report.ledger.lost > 0 || anomalies.length > 0 || failedVerdicts(report)[0] !== undefined) return 'loss';
  if (
    outages.length + missing.length + independentViolations(report).length > 0 ||
    unsyncedStep(runHistory) !== undefined
  )
    return 'outage';
  const { data, availability } = report.outcome ?? {};
  const isServed =
    availability?.downtime.measured === true && availability.groups.every((group) => group.outages.length === 0);
  return data?.measured === true && isServed ? 'good' : 'plain';
};

export const ending = (runHistory: RunHistory, results: Results): DraftStep => {
  const {
    losses,
    anomalies: [anomaly],
    outages,
  } = results;
  const outage = outages[0]?.step;
  const { outcome, ledger } = runHistory.report;
  const { acknowledged, lost } = ledger;
  const lineOf = (topic: string): Phrase | string =>
    outcome?.summary.find((line) => line.topic === topic)?.phrase ?? '';
  const unsynced = unsyncedStep(runHistory);
  const isMeasured = outcome?.data.measured === true;
  const isDown = outage !== undefined && isOneOf(outage, ['stuck']);
  const codes: readonly (readonly [boolean, StepCode])[] = [
    [outcome === undefined, 'ends.unjudged'],
    [isMeasured && lost > 0, acknowledged === 1 ? 'ends.lost.only' : 'ends.lost'],
    [anomaly !== undefined, 'ends.violated'],
    [!isMeasured, 'ends.unmeasured'],
    [unsynced !== undefined, 'ends.degraded'],
  ];
  const code = codes.find(([applies]) => applies)?.[1] ?? 'ends';
  const check = anomaliesOf(runHistory.report.verdicts)[0]?.name ?? '';
  const harm = losses[0] ?? anomaly;
  // If the same faults caused the data loss and the outage, list only what delayed recovery, not the outage itself.
  const isRelated = faultsOf(runHistory, [outage]).some((fault) => faultsOf(runHistory, [harm]).includes(fault));
  const blockers = (isRelated ? (outage?.causes ?? []) : []).filter(({ part }) => part === 'blocker');
  const service = harm === undefined || isDown ? [outage] : blockers;
  const lastEvent =
    runHistory.last(['promoted'], runHistory.endMs) ??
    runHistory.latest(runHistory.endMs, ({ part }) => part === 'blocker') ??
    runHistory.last(['ask', 'moved', 'migrating'], runHistory.endMs);
  // The writes of a crashed server are lost for good only when another server takes over without them. Include such
  // later causes too.
  const sealed = harm?.causes.filter(({ atMs, code }) => atMs > harm.atMs && code !== 'back.rival') ?? [];
  return draft({ atMs: runHistory.endMs }, code, WEIGHT.always, {
    tone: endingTone(runHistory, results),
    values: {
      lost,
      acknowledged,
      check,
      data: lineOf('data'),
      downtime: lineOf('downtime'),
      redundancy: lineOf('redundancy'),
    },
    facts: [
      ...(isMeasured ? [{ is: 'ledger', acknowledged, lost } as const] : []),
      ...(code === 'ends.violated' ? [{ is: 'violated', check } as const] : []),
    ],
    causes:
      harm === undefined && outage === undefined
        ? [unsynced ?? lastEvent]
        : [harm, ...losses.slice(1, LOSSES_MAX), ...sealed, ...service, unsynced],
  });
};

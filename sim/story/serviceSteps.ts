/**
 * Builds the explanation steps for the deployment's initial state, for rejected requests, and for the end of the run.
 */
import { groupBy } from '../groupBy.ts';
import { LATE_MS, lengthWithin } from '../outcome/spans.ts';
import { independentViolations } from '../outcome/violations.ts';
import { type Phrase } from '../text/phrase.ts';
import type { StepCode } from '../text/stepPhrases.ts';
import { type Course, isOneOf } from './course.ts';
import { anomaliesOf } from './dataSteps.ts';
import { REPEAT_MS } from '../events/dataNodeDecoder.ts';
import { type DomainEvent, REFUSALS, type Refusal } from '../events/domainEvent.ts';
import { downAfterMsOf } from '../topology/topology.ts';
import { deployedAt, behindSync } from './nodeSteps.ts';
import type { Outage } from './outageSteps.ts';
import { type Draft, draft, justBefore } from './step.ts';
import { behindEnd, faultsOf, stepsBehind } from './symptoms.ts';
import { failedVerdicts } from '../verify/evidence/failedVerdicts.ts';

const WEIGHT = { always: 100, unnoticed: 93, rejects: 59 } as const;
/** The explanation begins this long before the first fault. */
const LEAD_MS = 2000;
/** The time by which servers without data have started. */
const STARTED_MS = 100;
const MINOR = 20;
/** The maximum number of losses in the causal chain of the run's outcome. */
const LOSSES_MAX = 2;

export const beginning = (course: Course): Draft => {
  const firstMs = Math.min(course.endMs, ...course.faults.map(({ step }) => step.atMs));
  const atMs = Math.min(Math.max(firstMs - LEAD_MS, firstMs / 2, STARTED_MS), course.endMs / 2);
  const deployed = deployedAt(course, atMs);
  const { primaries, replicas, sentinels } = deployed;
  const codes: readonly (readonly [boolean, StepCode])[] = [
    [primaries.length === 0, 'begins.none'],
    [replicas === 0 && (course.scenario.topology.cluster?.replicas ?? 0) > 0, 'begins.forming'],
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

const behindRefusal = (
  course: Course,
  error: Refusal,
  node: string,
  atMs: number,
  lastMs: number,
): readonly (Draft | undefined)[] => {
  const role = course.last(['promoted', 'demoted', 'back'], atMs, ({ about }) => about[0] === node);
  switch (error) {
    case 'MISCONF':
      return stepsBehind(course, { is: 'unwritten', nodes: [node], atMs, sinceMs: atMs - LATE_MS });
    case 'LOADING':
      return course.isUp(node, atMs) ? behindSync(course, node, atMs) : behindEnd(course, node, atMs);
    case 'READONLY':
      return [course.last(['followsItself', 'connectionsKept'], lastMs, ({ about }) => about.includes(node)) ?? role];
    case 'NOREPLICAS': {
      const nodes = course.dataNodes.filter(
        (name) => name !== node && (!course.isCluster || course.lastRoleAt(name, atMs)?.primary === node),
      );
      const faults = stepsBehind(course, { is: 'silent', nodes, peers: [node], atMs, sinceMs: atMs - LATE_MS });
      return [...(faults.length > 0 ? faults : [role]), ...stepsBehind(course, { is: 'limited', nodes: [node], atMs })];
    }
  }
};

/** Adds a step for each period in which a server kept rejecting requests, except during the initial startup. */
export const addRefusalSteps = (course: Course): void => {
  const outages = course.report.outcome?.availability.groups.flatMap((group) => group.outages) ?? [];
  for (const error of REFUSALS)
    for (const same of groupBy(course.all(error), ({ node }) => node)) {
      const isFirst = (one: DomainEvent, index: number): boolean =>
        one.atMs - (same[index - 1]?.atMs ?? -Infinity) > 2 * REPEAT_MS;
      for (const [index, first] of same.entries()) {
        if (!isFirst(first, index)) continue;
        const next = same.findIndex((one, place) => place > index && isFirst(one, place));
        const last = same[(next < 0 ? same.length : next) - 1] ?? first;
        const { node, atMs } = first;
        const causes = behindRefusal(course, error, node, atMs, last.atMs).filter((cause) => cause !== undefined);
        if (last === first || (causes.length === 0 && lengthWithin(outages, atMs, last.atMs) === 0)) continue;
        const code =
          error === 'MISCONF' && course.isCluster ? 'rejects.MISCONF.cluster' : (`rejects.${error}` as const);
        const step = draft(first, code, course.last([code], atMs) === undefined ? WEIGHT.rejects : MINOR, {
          part: 'blocker',
          tone: 'outage',
          about: [node],
          values: { node },
          facts: [{ is: 'replied', node, error }],
          causes,
        });
        course.untilMs.set(course.add(step), last.atMs);
        if (error === 'LOADING') addUnnoticed(course, step, last);
      }
    }
};

/** Adds a step if a restarted primary loads for longer than down-after-milliseconds, yet is never marked SDOWN. */
const addUnnoticed = (course: Course, loading: Draft, { node: other, atMs }: DomainEvent): void => {
  const node = course.sentinels.find((name) => course.isUp(name, atMs) && !course.isPaused(name, atMs));
  const endedMs = course.stateAt(other, atMs)?.atMs ?? 0;
  const wasPrimary = course.roleAt(other, justBefore(endedMs))?.isPrimary === true && !course.isUp(other, atMs);
  const isSuspected = course
    .all('suspected')
    .some((one) => one.other === other && one.atMs >= loading.atMs && one.atMs <= atMs);
  const isReplaced = course.replacementOf(other, atMs) !== undefined;
  const isLong = atMs - loading.atMs >= downAfterMsOf(course.scenario.topology);
  if (node === undefined || !wasPrimary || isSuspected || isReplaced || !isLong) return;
  course.add(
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

/** The explanation steps for a run's losses, anomalies and outages. Each list has the most important first. */
export interface Results {
  readonly losses: readonly Draft[];
  readonly anomalies: readonly Draft[];
  readonly outages: readonly Outage[];
}

/** Returns the step that explains why a running replica is not in sync at the end. */
export const unsyncedStep = (
  course: Course,
  codes: Parameters<Course['last']>[0] = ['loop', 'unsynced'],
): Draft | undefined =>
  course.last(codes, course.endMs, (step) => isOneOf(step, ['loop']) || course.missing.includes(step.about[0] ?? ''));

/**
 * Returns the final step's tone, based on the worst problem. It is `good` only if all was measured and nothing failed.
 */
const endingTone = (course: Course, { anomalies, outages }: Results): Draft['tone'] => {
  const { report, missing } = course;
  if (report.ledger.lost > 0 || anomalies.length > 0 || failedVerdicts(report)[0] !== undefined) return 'loss';
  if (outages.length + missing.length + independentViolations(report).length > 0 || unsyncedStep(course) !== undefined)
    return 'outage';
  const { data, availability } = report.outcome ?? {};
  const isServed =
    availability?.downtime.measured === true && availability.groups.every((group) => group.outages.length === 0);
  return data?.measured === true && isServed ? 'good' : 'plain';
};

export const ending = (course: Course, results: Results): Draft => {
  const {
    losses,
    anomalies: [anomaly],
    outages,
  } = results;
  const outage = outages[0]?.step;
  const { outcome, ledger } = course.report;
  const { acknowledged, lost } = ledger;
  const lineOf = (topic: string): Phrase | string =>
    outcome?.summary.find((line) => line.topic === topic)?.phrase ?? '';
  const unsynced = unsyncedStep(course);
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
  const check = anomaliesOf(course.report.verdicts)[0]?.name ?? '';
  const harm = losses[0] ?? anomaly;
  // If the same faults caused the loss and the outage, only the outage's blockers are added to the causal chain.
  const isRelated = faultsOf(course, [outage]).some((fault) => faultsOf(course, [harm]).includes(fault));
  const blockers = (isRelated ? (outage?.causes ?? []) : []).filter(({ part }) => part === 'blocker');
  const service = harm === undefined || isDown ? [outage] : blockers;
  const lastEvent =
    course.last(['promoted'], course.endMs) ??
    course.latest(course.endMs, ({ part }) => part === 'blocker') ??
    course.last(['ask', 'moved', 'migrating'], course.endMs);
  // Writes that went down with a server are finally lost only when another server replaces it without them.
  const sealed = harm?.causes.filter(({ atMs, code }) => atMs > harm.atMs && code !== 'back.rival') ?? [];
  return draft({ atMs: course.endMs }, code, WEIGHT.always, {
    tone: endingTone(course, results),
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

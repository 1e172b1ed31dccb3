/** Accounts for the deployment's downtime: the fault, whatever blocked recovery, and where the time went. */
import { groupBy } from '../groupBy.ts';
import type { ClientReport } from '../report.ts';
import { worstGroup } from '../outcome/availability.ts';
import { type ClientGroup, type Span, type Statement, statement } from '../outcome/outcome.ts';
import { groupName } from '../outcome/runSummary.ts';
import { LATE_MS, covers, endOf, lengthWithin } from '../outcome/spans.ts';
import { type Phrase, type Wording, allOf, inWords, phrase } from '../text/phrase.ts';
import { duration } from '../text/wording.ts';
import { nodeTimeouts } from '../topology/clusterSetup.ts';
import { downAfterMsOf } from '../topology/topology.ts';
import { type Course, isOneOf } from './course.ts';
import { type Phase, phasesOf, rounded } from './phases.ts';
import { RECOVERY_MS } from './serviceSteps.ts';
import { type Draft, justBefore, rejectionOf } from './step.ts';
import { stepPhrases } from './stepWords.ts';

/** Why clients could not write. */
export interface DowntimeAccount {
  /** In whole sentences: what blocked recovery, or else where the time went. `null` if that was not determined. */
  readonly cause: Statement | null;
  /** They add up to the downtime. Empty if it never ended. */
  readonly phases: readonly Phase[];
}

/** Reports show tenths of seconds. */
const SHOWN_MS = 100;
/** Lighter blockers repeat others, or blocked nothing that was needed. */
const BLOCKER_WEIGHT_MIN = 59;
/** Blockers of this weight are the origin of the others. */
const ROOT_WEIGHT = 93;

/** A blocker that appears in the last part of an outage did not make it long. */
const LASTING = 1 / 3;
/** A phase with this share is the cause. */
const MOSTLY = 3 / 4;

export const sentenceOf = (step: Draft): Phrase => {
  const { title, reason } = stepPhrases(step);
  return phrase('why.sentences', { first: title, second: reason });
};

export const sentences = (parts: readonly Wording[]): Wording =>
  parts.reduce((first, second) => phrase('why.sentences', { first, second }));

const allDown = (course: Course, { fromMs }: Span): Phrase | null => {
  const { dataNodes, endMs, scenario } = course;
  if (dataNodes.some((node) => course.isUp(node, endMs) || course.isUp(node, fromMs + LATE_MS))) return null;
  const isRestarted = scenario.topology.processes.some(
    ({ name, restart }) => dataNodes.includes(name) && restart !== 'no',
  );
  if (!isRestarted) return phrase('why.noRestart');
  return dataNodes.length === 1 ? phrase('why.noReplica') : null;
};

/** `outage`: the step that ends the longest outage, or says that it never ends. */
export const downtimeAccountOf = (
  course: Course,
  outage: Draft | undefined,
): { readonly account: DowntimeAccount; readonly line: Phrase } | null => {
  const { groups = [], downtime } = course.report.outcome?.availability ?? {};
  const group = worstGroup(groups);
  if (downtime?.measured !== true || group === undefined || group.outages.length === 0) return null;
  const isEndless = downtime.value.recovery === 'never';
  const totalMs = lengthWithin(group.outages, 0, course.endMs);
  const phases = isEndless ? [] : phasesOf(course, group);
  const known = phases.reduce((sum, { name, ms }) => sum + (name === 'undetermined' ? 0 : ms), 0);
  const time =
    phases.length === 0 ? null : phasesPhrase(totalMs < SHOWN_MS ? phases : rounded(phases, SHOWN_MS, totalMs));
  const lengthOf = (span: Span): number => endOf(span) - span.fromMs;
  const [longest = { fromMs: 0, toMs: null }] = [...group.outages].sort(
    (left, right) => lengthOf(right) - lengthOf(left),
  );
  const blocked =
    (outage === undefined ? null : blockerOf(course, outage, longest, phases)) ??
    (isEndless
      ? (strayWrites(course, group) ?? fixedAddress(course, group) ?? allDown(course, longest))
      : withoutFailover(course, longest, phases)) ??
    (phases.some(({ name, ms }) => name === 'discarded' && ms > totalMs * MOSTLY) ? phrase('why.discarded') : null) ??
    (2 * known < totalMs ? rejections(course, group) : null);
  const cause = blocked ?? (time !== null && 2 * known >= totalMs ? phrase('why.phases', { phases: time }) : null);
  const earlier = triggerAt(course, longest.fromMs, group.members);
  // These clients fail whatever was in effect when their outage began.
  const isUnrelated = blocked?.code === 'why.fixedReplica' && (earlier?.atMs ?? 0) < longest.fromMs - LATE_MS;
  const trigger = isUnrelated ? undefined : earlier;
  const count = outageCount(group);
  const forced = forcedFailover(course, group, longest, trigger);
  const why = [
    ...(trigger === undefined ? [] : [faultSentence(trigger), ...laterFaults(course, longest, trigger)]),
    ...(forced === undefined ? [] : [sentenceOf(forced)]),
    ...(blocked === null ? [] : [blocked]),
  ];
  const parts = [
    ...(cause === null || why.length === 0
      ? []
      : [count > 1 ? phrase('why.longest', { count, why: sentences(why) }) : sentences(why)]),
    ...(time === null || known === 0 ? [] : [phasesSentence(course, groups, group, time)]),
  ];
  return {
    account: { cause: cause === null ? null : statement(cause), phases },
    line:
      cause === null
        ? (sentences([phrase('summary.noDowntimeCause'), ...parts]) as Phrase)
        : why.length === 0
          ? (sentences(parts) as Phrase)
          : phrase('summary.downtimeCause', { cause: sentences(parts) }),
  };
};

/** Without those that are too short to be shown. */
const outageCount = ({ outages }: ClientGroup): number =>
  outages.filter((span) => endOf(span) - span.fromMs >= SHOWN_MS / 2).length;

/** The title of a partition does not say whom it separates. */
const faultSentence = (trigger: Draft): Phrase =>
  stepPhrases(trigger)[trigger.code.startsWith('partition') ? 'reason' : 'title'];

/**
 * Other faults of the outage: one that caused its first suspicion of a primary, and the first that hit a node which had
 * been promoted in it.
 */
const laterFaults = (course: Course, span: Span, trigger: Draft): readonly Phrase[] => {
  const [suspicion] = course.steps
    .filter((step) => isOneOf(step, ['suspected']) && covers(span, step.atMs))
    .sort((left, right) => left.atMs - right.atMs);
  const isLater = (step: Draft): boolean => step.atMs > trigger.atMs && step.code !== 'exited';
  const fault = suspicion?.causes.findLast((step) => step.atMs > trigger.atMs && hitsPrimary(course, step));
  const promotions = course.steps.filter((step) => isOneOf(step, ['promoted']) && covers(span, step.atMs));
  const successor = promotions.flatMap((promotion) => {
    const [node = ''] = promotion.about;
    const isSuspected = ({ atMs }: Draft): boolean =>
      course.all('suspected').some((one) => one.other === node && one.atMs >= atMs && covers(span, one.atMs));
    const isHit = (step: Draft): boolean =>
      step.part === 'trigger' && isLater(step) && step.atMs >= promotion.atMs && step.about.includes(node);
    const hit = course.steps.find((step) => step !== fault && isHit(step) && isSuspected(step));
    return hit === undefined ? [] : [[stepPhrases(promotion).title, faultSentence(hit)]];
  });
  return [
    ...(suspicion === undefined || fault === undefined || !isLater(fault)
      ? []
      : [faultSentence(fault), ...(suspicion.code === 'suspected.unfit' ? [sentenceOf(suspicion)] : [])]),
    ...(successor[0] ?? []),
  ];
};

/** A forced failover after another fault, which replaced a primary that was still accepting these clients' writes. */
const forcedFailover = (course: Course, { discarded }: ClientGroup, span: Span, trigger?: Draft): Draft | undefined =>
  course.steps.find(
    (step) =>
      isOneOf(step, ['forced']) &&
      covers(span, step.atMs) &&
      discarded.some((lost) => covers(lost, step.atMs)) &&
      !(trigger !== undefined && isOneOf(trigger, ['command']) && step.causes.includes(trigger)),
  );

/** Names the group if clients that were cut off had a longer downtime, which reports show first. */
const phasesSentence = (
  { endMs }: Course,
  groups: readonly ClientGroup[],
  group: ClientGroup,
  phases: Phrase,
): Phrase => {
  const totalOf = ({ outages }: ClientGroup): number => lengthWithin(outages, 0, endMs);
  return groups.some((other) => totalOf(other) >= totalOf(group) + LATE_MS / 2)
    ? phrase('why.phasesOf', { group: groupName(group), phases })
    : phrase(outageCount(group) > 1 ? 'why.allPhases' : 'why.phases', { phases });
};

/** Until they stopped, the clients got an OK from a node whose writes are lost. */
const strayWrites = ({ scenario, report }: Course, { discarded }: ClientGroup): Phrase | null => {
  const isLasting = discarded.some((span) => endOf(span) >= scenario.durationMs - LATE_MS);
  // The availability probes write on after the clients have stopped.
  const hasLost = report.ledger.lost > 0 || (report.apps ?? []).some(({ writes }) => (writes?.lost ?? 0) > 0);
  const hasBegun = discarded.some((span) => span.fromMs < scenario.durationMs);
  return isLasting && hasLost && hasBegun ? phrase('why.strayWrites') : null;
};

/** All of the clients know only one node, which is down or a replica while another is the primary. */
const fixedAddress = (course: Course, { members }: ClientGroup): Phrase | null => {
  const { clients, probes } = course.scenario.workload;
  const hosts = [...clients, ...probes]
    .filter(({ name }) => members.includes(name))
    .map(({ server }) => server?.split(':')[0]);
  const [node] = hosts;
  const [other] = course.primariesAt(course.endMs);
  if (course.isCluster || node === undefined || other === undefined || hosts.some((host) => host !== node)) return null;
  if (!course.dataNodes.includes(node)) return null;
  if (!course.isUp(node, course.endMs)) return phrase('why.fixedAddress', { node, other });
  return course.roleAt(node, course.endMs)?.isPrimary === false ? phrase('why.fixedReplica', { node, other }) : null;
};

const rejections = ({ report }: Course, { members }: ClientGroup): Phrase | null => {
  const error = usualError(
    [...(report.clients ?? []), ...(report.apps ?? [])].filter(({ name }) => members.includes(name)),
  );
  return error === null ? null : phrase('why.rejected', { error });
};

/** The error reply behind most failed requests, if any. Each also costs a request while reconnecting. */
export const usualError = (clients: readonly Pick<ClientReport, 'errors'>[]): string | null => {
  const errors = clients.flatMap((client) => Object.entries(client.errors));
  const total = (some: Readonly<typeof errors>): number => some.reduce((sum, [, count]) => sum + count, 0);
  const replies = errors.filter(([error]) => /^[A-Z]{3}/.test(error));
  const usual = groupBy(replies, ([error]) => error).find((same) => 3 * total(same) > total(errors));
  return usual?.[0][0].split(' ')[0] ?? null;
};

/** Why a primary that was unavailable was not replaced, if no node even suspected it. */
const withoutFailover = (course: Course, span: Span, phases: readonly Phase[]): Phrase | null => {
  const { topology } = course.scenario;
  const lengthMs = endOf(span) - span.fromMs;
  const isStall = phases.some(({ name, ms }) => (name === 'fault' || name === 'restart') && 2 * ms >= lengthMs);
  const trigger = triggerAt(course, span.fromMs);
  const isSuspected = course.all('suspected').some(({ atMs }) => covers(span, atMs));
  const isTried = (course.report.failovers ?? []).some(
    ({ atMs }) => atMs >= span.fromMs - LATE_MS && atMs < endOf(span),
  );
  if (
    !isStall ||
    isSuspected ||
    isTried ||
    lengthMs < LATE_MS ||
    trigger === undefined ||
    !hitsPrimary(course, trigger)
  )
    return null;
  // A failover is no remedy for a primary that is only cut off from a proxy or a client.
  const cut = trigger.facts.find((fact) => fact.is === 'cut');
  const hasData = (side: readonly string[]): boolean => side.some((node) => course.dataNodes.includes(node));
  if (trigger.code.startsWith('partition') && !(cut?.is === 'cut' && hasData(cut.left) && hasData(cut.right)))
    return null;
  if (course.dataNodes.length === 1) return phrase('why.noReplica');
  if (!course.isCluster && course.sentinels.length === 0)
    return (topology.operator ?? topology.managed) === undefined ? phrase('why.noSentinels') : null;
  const ms = course.isCluster ? Math.max(...nodeTimeouts(topology).values()) : downAfterMsOf(topology);
  const setting = course.isCluster ? 'cluster-node-timeout' : 'down-after-milliseconds';
  return lengthMs > ms + LATE_MS ? null : phrase('why.tooShort', { setting, ms });
};

const hitsPrimary = (course: Course, { about, atMs }: Draft): boolean =>
  course.primariesAt(justBefore(atMs)).some((node) => about.includes(node));

/** The step that began an outage: the latest in effect that hit a primary, else the clients' server, else anything. */
const triggerAt = (course: Course, fromMs: number, clients: readonly string[] = []): Draft | undefined => {
  // A client notices a fault with its next write, or has sent one just before it.
  const triggers = course.triggersAt(fromMs + LATE_MS / 10);
  const trigger =
    triggers.find((one) => hitsPrimary(course, one)) ??
    course.triggerOfSource(clients, fromMs + LATE_MS / 10) ??
    triggers[0];
  // A clean exit is the effect of the step that asked for it.
  return trigger?.code === 'exited' ? (trigger.causes[0] ?? trigger) : trigger;
};

const phasesPhrase = (phases: readonly Phase[]): Phrase => {
  const parts = phases.map(({ name, ms, detail }) => {
    const phase = phrase(`phase.${name}`, { time: duration(ms) });
    return detail === undefined ? phase : phrase('phase.detail', { phase, detail });
  });
  return { code: '{phases}', values: { phases: allOf(parts, 'list') } };
};

/** The deepest blocker, and of those the longest. The proof that recovery was impossible says more than one that is only a symptom. */
const blockerOf = (course: Course, outage: Draft, span: Span, phases: readonly Phase[]): Phrase | null => {
  const totalMs = endOf(span) - span.fromMs;
  const firstFaultMs = Math.min(...course.steps.filter(({ part }) => part === 'trigger').map(({ atMs }) => atMs));
  const lengthOf = (step: Draft): number => Math.min(course.untilMs.get(step) ?? Infinity, outage.atMs) - step.atMs;
  const isLasting = ({ atMs, weight }: Draft): boolean =>
    weight >= ROOT_WEIGHT || !isOneOf(outage, ['served']) || outage.atMs - atMs >= totalMs * LASTING;
  // A missing quorum is minor while the primary is healthy, unless these clients cannot reach it either.
  const isUnreachable = phases.some(({ name, ms }) => name === 'fault' && 2 * ms >= totalMs);
  // An error that takes most of the time matters more than how sentinels react to it.
  const rejected = phases.find(({ name, ms }) => name === 'rejected' && 2 * ms >= totalMs)?.detail;
  const weightOf = (step: Draft): number =>
    rejected !== undefined && rejectionOf(step) === rejected ? ROOT_WEIGHT - 1 : step.weight;
  // Outside clients leave before the recovery phase.
  const lastMs = course.scenario.workload.outside === undefined ? outage.atMs : course.scenario.durationMs;
  const [blocker] = outage.causes
    .filter(
      ({ part, weight, code }) =>
        part === 'blocker' && (weight >= BLOCKER_WEIGHT_MIN || (code === 'noQuorum' && isUnreachable)),
    )
    .filter(isLasting)
    // What followed a fault does not explain an outage that began without one.
    .filter(({ atMs }) => span.fromMs > firstFaultMs - LATE_MS || atMs < firstFaultMs)
    // What has ended does not explain why an outage never does.
    .filter(
      (step) =>
        step.weight >= ROOT_WEIGHT ||
        isOneOf(outage, ['served']) ||
        (course.untilMs.get(step) ?? Infinity) >= lastMs - RECOVERY_MS,
    )
    .filter((step) => rejected === undefined || !isOneOf(step, ['pingRefused']))
    // A server that these clients do not use may reject others.
    .filter((step) => {
      const error = rejectionOf(step);
      const names = phases.map(({ name, detail = '' }) => (name === 'loading' ? 'LOADING' : detail));
      return error === undefined || phases.length === 0 || names.some((name) => name.includes(error));
    })
    .sort((left, right) => weightOf(right) - weightOf(left) || lengthOf(right) - lengthOf(left));
  const { excuse } = outage.values;
  if (blocker !== undefined && (blocker.weight >= ROOT_WEIGHT || isOneOf(blocker, ['loop', 'expired'])))
    return sentenceOf(blocker);
  // Sentinels wait after any attempt, whatever made it fail.
  const isWaiting = blocker !== undefined && JSON.stringify(excuse ?? '').includes('stall.triedBefore');
  if (excuse !== undefined && !isWaiting) {
    const blocked = phrase('why.blocked', { why: excuse as Wording });
    const isUnsaid = blocker?.code === 'noReplica' && !/replica/i.test(inWords(blocked));
    return isUnsaid ? (sentences([blocked, sentenceOf(blocker)]) as Phrase) : blocked;
  }
  if (blocker === undefined) return null;
  // Sentinels in TILT mode confirm nothing.
  const tilt = blocker.code === 'noQuorum' ? outage.causes.find(({ code }) => code === 'tilt') : undefined;
  return tilt === undefined ? sentenceOf(blocker) : (sentences([sentenceOf(tilt), sentenceOf(blocker)]) as Phrase);
};

/** Explains the deployment's downtime: what blocked recovery, and how the time divides into phases. */
import { groupBy } from '../groupBy.ts';
import { type ClientGroup, type Span, statement } from '../results/outcome.ts';
import { LATE_MS, covers, endOf, lengthWithin } from '../outcome/spans.ts';
import type { ClientReport } from '../report.ts';
import { type Phrase, type Wording, phrase } from '../text/phrase.ts';
import { duration } from '../text/wording.ts';
import { nodeTimeouts } from '../topology/clusterSetup.ts';
import { downAfterMsOf } from '../topology/topology.ts';
import type { Course } from './course.ts';
import { type Outage, RECOVERY_MS, holdsOf, isAfterFault, sourceOf } from './outageSteps.ts';
import { phasesOf, rounded } from './phases.ts';
import type { Blocker, DowntimeAccount, Phase } from '../results/explanation.ts';
import { justBefore } from './step.ts';
import { namesPhrase, sentenceOf, sentences } from './stepWords.ts';
import { faultsOf, isFailing } from './symptoms.ts';

export interface Downtime {
  readonly account: DowntimeAccount;
  /** A cause that follows from the setup of the deployment or its clients, and that no step reports. */
  readonly circumstance: Phrase | null;
  /** A sentence that breaks the downtime down into phases. */
  readonly time: Phrase | null;
}

/** The precision of durations in reports: a tenth of a second. */
const SHOWN_MS = 100;
/** The fraction of an outage that a blocker must cover to count as the cause of its length. */
const LASTING = 1 / 3;
const BLOCKERS_MAX = 2;
/** A phase that exceeds this fraction of the downtime counts as its cause. */
const MOSTLY = 3 / 4;

/** Explains the downtime. `outage` is the longest outage of the group that determines the deployment's downtime. */
export const downtimeOf = (course: Course, outage: Outage): Downtime => {
  const { group, span } = outage;
  const isEndless = group.outages.at(-1)?.toMs === null;
  const totalMs = lengthWithin(group.outages, 0, course.endMs);
  const phases = isEndless ? [] : phasesOf(course, group);
  const knownMs = phases.reduce((sum, { name, ms }) => sum + (name === 'undetermined' ? 0 : ms), 0);
  const time =
    knownMs === 0 || 2 * knownMs < totalMs
      ? null
      : timePhrase(totalMs < SHOWN_MS ? phases : rounded(phases, SHOWN_MS, totalMs));
  const blockers = blockersOf(course, outage);
  const lasting = blockers.filter(({ fromMs, toMs }) =>
    isEndless ? toMs >= course.clientsEndMs - RECOVERY_MS : toMs - fromMs >= (endOf(span) - span.fromMs) * LASTING,
  );
  const ofClients = isEndless ? (strayWrites(course, group) ?? fixedAddress(course, group)) : null;
  const ofServers = isEndless ? allDown(course, span) : withoutFailover(course, outage, phases);
  const circumstance =
    ofClients ??
    (lasting.length > 0 ? null : (ofServers ?? (2 * knownMs < totalMs ? rejections(course, outage) : null)));
  const isDiscarded = phases.some(({ name, ms }) => name === 'discarded' && ms > totalMs * MOSTLY);
  const cause =
    lasting.length > 0
      ? (sentences(lasting.slice(0, BLOCKERS_MAX).map((blocker) => blocker.phrase)) as Phrase)
      : (circumstance ?? (isDiscarded ? phrase('why.discarded') : time));
  return { account: { cause: cause === null ? null : statement(cause), phases, blockers }, circumstance, time };
};

/** Returns an outage's blockers, with repeats merged. A proof that recovery was impossible covers the whole outage. */
const blockersOf = (course: Course, outage: Outage): readonly Blocker[] => {
  const { span, step: end } = outage;
  const isOwn = isAfterFault(course, outage);
  const steps = end.causes.filter(
    (step) => step.part === 'blocker' && (isOwn || faultsOf(course, [step]).length === 0),
  );
  const { excuse } = end.values;
  const proof = excuse === undefined ? [] : [phrase('why.blocked', { why: excuse as Wording })];
  return [
    ...proof.map((one) => ({ ...statement(one), fromMs: span.fromMs, toMs: end.atMs })),
    ...groupBy(steps, ({ code }) => code).map((same) => ({
      ...statement(sentenceOf(same[0])),
      fromMs: Math.max(span.fromMs, Math.min(...same.map(({ atMs }) => atMs))),
      toMs: Math.min(end.atMs, Math.max(...same.map((step) => course.untilMs.get(step) ?? Infinity))),
    })),
  ].sort((left, right) => right.toMs - right.fromMs - (left.toMs - left.fromMs));
};

/** Describes the phases of the downtime. Faults are not named, since the list of events already names them. */
const timePhrase = (phases: readonly Phase[]): Phrase => {
  const parts = phases.map(({ name, ms, detail }) => {
    const phase = phrase(`spent.${name}`, { time: duration(ms) });
    return detail === undefined || name === 'fault' ? phase : phrase('phase.detail', { phase, detail });
  });
  return phrase('account.spent', { phases: namesPhrase(parts, Infinity) });
};

const allDown = (course: Course, { fromMs }: Span): Phrase | null => {
  const { dataNodes, endMs, scenario } = course;
  if (dataNodes.some((node) => course.isUp(node, endMs) || course.isUp(node, fromMs + LATE_MS))) return null;
  const isRestarted = scenario.topology.processes.some(
    ({ name, restart }) => dataNodes.includes(name) && restart !== 'no',
  );
  if (!isRestarted) return phrase('why.noRestart');
  return dataNodes.length === 1 ? phrase('why.noReplica') : null;
};

/** Returns an explanation if the clients kept getting OK from a node whose writes were lost, until they stopped. */
const strayWrites = ({ clientsEndMs, report }: Course, { discarded }: ClientGroup): Phrase | null => {
  // The availability probes keep writing after the clients have stopped.
  const isLasting = discarded.some((span) => span.fromMs < clientsEndMs && endOf(span) >= clientsEndMs - LATE_MS);
  const hasLost = report.ledger.lost > 0 || (report.apps ?? []).some(({ writes }) => (writes?.lost ?? 0) > 0);
  return isLasting && hasLost ? phrase('why.strayWrites') : null;
};

/**
 * Returns an explanation if all clients connect to one fixed node, which is down or a replica while another is primary.
 */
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

const rejections = (course: Course, { group, span }: Outage): Phrase | null => {
  const error =
    sourceOf(course, group, span)?.error?.split(' ')[0] ??
    usualError((course.report.clients ?? []).filter(({ name }) => group.members.includes(name)));
  return error === null ? null : phrase('why.rejected', { error });
};

/** Returns the error code behind most failures. A third suffices, as each also fails a request while reconnecting. */
export const usualError = (clients: readonly Pick<ClientReport, 'errors'>[]): string | null => {
  const errors = clients.flatMap((client) => Object.entries(client.errors));
  const total = (some: Readonly<typeof errors>): number => some.reduce((sum, [, count]) => sum + count, 0);
  const replies = errors.filter(([error]) => /^[A-Z]{3}/.test(error));
  const usual = groupBy(replies, ([error]) => error).find((same) => 3 * total(same) > total(errors));
  return usual?.[0][0].split(' ')[0] ?? null;
};

/** Explains why an unavailable primary was not replaced, if no node even marked it SDOWN or PFAIL. */
const withoutFailover = (course: Course, { group, span }: Outage, phases: readonly Phase[]): Phrase | null => {
  const { topology } = course.scenario;
  const lengthMs = endOf(span) - span.fromMs;
  const isStall = phases.some(({ name, ms }) => (name === 'fault' || name === 'restart') && 2 * ms >= lengthMs);
  const isNoticed =
    course.all('suspected').some(({ atMs }) => covers(span, atMs)) ||
    (course.report.failovers ?? []).some(({ atMs }) => atMs >= span.fromMs - LATE_MS && atMs < endOf(span));
  // A failover would not help if the primary is only partitioned from a proxy or a client.
  const hasData = (names: readonly string[]): boolean => names.some((node) => course.dataNodes.includes(node));
  const fault = holdsOf(course, group, span).find(
    ({ fault: { step, sides = [] } }) =>
      course.primariesAt(justBefore(step.atMs)).some((node) => step.about.includes(node)) && sides.every(hasData),
  )?.fault;
  if (!isStall || isNoticed || lengthMs < LATE_MS || fault === undefined) return null;
  if (course.dataNodes.length === 1) return phrase('why.noReplica');
  if (!course.isCluster && course.sentinels.length === 0)
    return (topology.operator ?? topology.managed) === undefined ? phrase('why.noSentinels') : null;
  const ms = course.isCluster ? Math.max(...nodeTimeouts(topology).values()) : downAfterMsOf(topology);
  const setting = course.isCluster ? 'cluster-node-timeout' : 'down-after-milliseconds';
  return isFailing(fault) && lengthMs <= ms + LATE_MS ? phrase('why.tooShort', { setting, ms }) : null;
};

/** Explains the deployment's downtime: what blocked recovery, and how the time divides into phases. */
import { groupBy } from '../../base/groupBy.ts';
import { type ClientGroup, type Span, statement } from '../../model/results/outcome.ts';
import { LATE_MS, covers, endOf, lengthWithin } from '../outcome/spans.ts';
import type { ClientReport } from '../../model/report.ts';
import { type Phrase, type Wording, phrase } from '../../base/text/phrase.ts';
import { duration } from '../../base/text/formatValues.ts';
import { nodeTimeouts } from '../../model/topology/clusterSetup.ts';
import { downAfterMsOf } from '../../model/topology/topology.ts';
import type { RunHistory } from './runHistory.ts';
import { type ExplainedOutage, RECOVERY_MS, faultPeriodsOf, isAfterFault, sourceOf } from './outageSteps.ts';
import { phasesOf, roundPhases } from './phases.ts';
import type { Blocker, DowntimeAccount, Phase } from '../../model/results/explanation.ts';
import { justBefore } from './step.ts';
import { namesPhrase, sentenceOf, sentences } from './stepWords.ts';
import { faultsOf, isFailing } from './symptoms.ts';

export interface DowntimeExplanation {
  readonly account: DowntimeAccount;
  /**
   * A cause of the downtime that lies in the setup, such as a missing restart policy, and not in an event of the run.
   */
  readonly circumstance: Phrase | null;
  /** A sentence that breaks the downtime down into phases. */
  readonly time: Phrase | null;
}

/** The precision of durations in reports: a tenth of a second. */
const SHOWN_MS = 100;
/**
 * An obstacle to recovery, such as a missing quorum, explains an outage's length if it lasts for this fraction of the
 * outage.
 */
const LASTING = 1 / 3;
const BLOCKERS_MAX = 2;
/** A phase of an outage counts as its cause if it takes more than this fraction of the downtime. */
const MOSTLY = 3 / 4;

/** Explains the downtime. `outage` is the longest outage of the group that determines the deployment's downtime. */
export const explainDowntime = (runHistory: RunHistory, outage: ExplainedOutage): DowntimeExplanation => {
  const { group, span } = outage;
  const isEndless = group.outages.at(-1)?.toMs === null;
  const totalMs = lengthWithin(group.outages, 0, runHistory.endMs);
  const phases = isEndless ? [] : phasesOf(runHistory, group);
  const knownMs = phases.reduce((sum, { name, ms }) => sum + (name === 'undetermined' ? 0 : ms), 0);
  const time =
    knownMs === 0 || 2 * knownMs < totalMs
      ? null
      : timePhrase(totalMs < SHOWN_MS ? phases : roundPhases(phases, SHOWN_MS, totalMs));
  const blockers = blockersOf(runHistory, outage);
  const lasting = blockers.filter(({ fromMs, toMs }) =>
    isEndless ? toMs >= runHistory.clientsEndMs - RECOVERY_MS : toMs - fromMs >= (endOf(span) - span.fromMs) * LASTING,
  );
  const ofClients = isEndless ? (strayWrites(runHistory, group) ?? fixedAddress(runHistory, group)) : null;
  const ofServers = isEndless ? allDown(runHistory, span) : withoutFailover(runHistory, outage, phases);
  const circumstance =
    ofClients ??
    (lasting.length > 0 ? null : (ofServers ?? (2 * knownMs < totalMs ? rejections(runHistory, outage) : null)));
  const isDiscarded = phases.some(({ name, ms }) => name === 'discarded' && ms > totalMs * MOSTLY);
  const cause =
    lasting.length > 0
      ? (sentences(lasting.slice(0, BLOCKERS_MAX).map((blocker) => blocker.phrase)) as Phrase)
      : (circumstance ?? (isDiscarded ? phrase('why.discarded') : time));
  return { account: { cause: cause === null ? null : statement(cause), phases, blockers }, circumstance, time };
};

/**
 * Returns the obstacles to recovery during an outage, such as a missing quorum, longest first. If the run proved that
 * the deployment could not recover, the reason given by that proof is listed as an obstacle for the whole outage.
 */
const blockersOf = (runHistory: RunHistory, outage: ExplainedOutage): readonly Blocker[] => {
  const { span, step: end } = outage;
  const isOwn = isAfterFault(runHistory, outage);
  const steps = end.causes.filter(
    (step) => step.part === 'blocker' && (isOwn || faultsOf(runHistory, [step]).length === 0),
  );
  const { excuse } = end.values;
  const proof = excuse === undefined ? [] : [phrase('why.blocked', { why: excuse as Wording })];
  return [
    ...proof.map((one) => ({ ...statement(one), fromMs: span.fromMs, toMs: end.atMs })),
    ...groupBy(steps, ({ code }) => code).map((same) => ({
      ...statement(sentenceOf(same[0])),
      fromMs: Math.max(span.fromMs, Math.min(...same.map(({ atMs }) => atMs))),
      toMs: Math.min(end.atMs, Math.max(...same.map((step) => runHistory.untilMs.get(step) ?? Infinity))),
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

const allDown = (runHistory: RunHistory, { fromMs }: Span): Phrase | null => {
  const { dataNodes, endMs, scenario } = runHistory;
  if (dataNodes.some((node) => runHistory.isUp(node, endMs) || runHistory.isUp(node, fromMs + LATE_MS))) return null;
  const isRestarted = scenario.topology.processes.some(
    ({ name, restart }) => dataNodes.includes(name) && restart !== 'no',
  );
  if (!isRestarted) return phrase('why.noRestart');
  return dataNodes.length === 1 ? phrase('why.noReplica') : null;
};

/** Returns an explanation if, right up to the time they stopped, the clients got OK for writes that were then lost. */
const strayWrites = ({ clientsEndMs, report }: RunHistory, { discarded }: ClientGroup): Phrase | null => {
  // The availability probes keep writing after the clients have stopped.
  const isLasting = discarded.some((span) => span.fromMs < clientsEndMs && endOf(span) >= clientsEndMs - LATE_MS);
  const hasLost = report.ledger.lost > 0 || (report.apps ?? []).some(({ writes }) => (writes?.lost ?? 0) > 0);
  return isLasting && hasLost ? phrase('why.strayWrites') : null;
};

/**
 * Returns an explanation if all clients of the group connect to one fixed node, and that node is down or a replica at
 * the end while another node is the primary.
 */
const fixedAddress = (runHistory: RunHistory, { members }: ClientGroup): Phrase | null => {
  const { clients, probes } = runHistory.scenario.workload;
  const hosts = [...clients, ...probes]
    .filter(({ name }) => members.includes(name))
    .map(({ server }) => server?.split(':')[0]);
  const [node] = hosts;
  const { processes } = runHistory.around(node ?? '');
  const other = runHistory.primariesAt(runHistory.endMs).find((one) => processes.some(({ name }) => name === one));
  if (runHistory.isCluster || node === undefined || other === undefined || hosts.some((host) => host !== node))
    return null;
  if (!runHistory.dataNodes.includes(node)) return null;
  if (!runHistory.isUp(node, runHistory.endMs)) return phrase('why.fixedAddress', { node, other });
  return runHistory.roleAt(node, runHistory.endMs)?.isPrimary === false
    ? phrase('why.fixedReplica', { node, other })
    : null;
};

const rejections = (runHistory: RunHistory, { group, span }: ExplainedOutage): Phrase | null => {
  const error =
    sourceOf(runHistory, group, span)?.error?.split(' ')[0] ??
    usualError((runHistory.report.clients ?? []).filter(({ name }) => group.members.includes(name)));
  return error === null ? null : phrase('why.rejected', { error });
};

/**
 * Returns the error code that accounts for over a third of the clients' failures, or null. The threshold is only a
 * third because each error reply is followed by a second failure while the client reconnects.
 */
export const usualError = (clients: readonly Pick<ClientReport, 'errors'>[]): string | null => {
  const errors = clients.flatMap((client) => Object.entries(client.errors));
  const total = (some: Readonly<typeof errors>): number => some.reduce((sum, [, count]) => sum + count, 0);
  const replies = errors.filter(([error]) => /^[A-Z]{3}/.test(error));
  const usual = groupBy(replies, ([error]) => error).find((same) => 3 * total(same) > total(errors));
  return usual?.[0][0].split(' ')[0] ?? null;
};

/** Explains why an unavailable primary was not replaced, if no node even marked it SDOWN or PFAIL. */
const withoutFailover = (
  runHistory: RunHistory,
  { group, span }: ExplainedOutage,
  phases: readonly Phase[],
): Phrase | null => {
  const lengthMs = endOf(span) - span.fromMs;
  const isStall = phases.some(({ name, ms }) => (name === 'fault' || name === 'restart') && 2 * ms >= lengthMs);
  const isNoticed =
    runHistory.all('suspected').some(({ atMs }) => covers(span, atMs)) ||
    (runHistory.report.failovers ?? []).some(({ atMs }) => atMs >= span.fromMs - LATE_MS && atMs < endOf(span));
  // A failover would not help if the primary is only partitioned from a proxy or a client.
  const hasData = (names: readonly string[]): boolean => names.some((node) => runHistory.dataNodes.includes(node));
  const fault = faultPeriodsOf(runHistory, group, span).find(
    ({ fault: { step, sides = [] } }) =>
      runHistory.primariesAt(justBefore(step.atMs)).some((node) => step.about.includes(node)) && sides.every(hasData),
  )?.fault;
  if (!isStall || isNoticed || lengthMs < LATE_MS || fault === undefined) return null;
  const topology = runHistory.around(fault.step.about.find((name) => runHistory.dataNodes.includes(name)) ?? '');
  const isCluster = topology.cluster !== undefined;
  const count = (kind: string): number => topology.processes.filter((process) => process.kind === kind).length;
  if (count('redis') === 1) return phrase('why.noReplica');
  if (!isCluster && count('sentinel') === 0)
    return (topology.operator ?? topology.managed) === undefined ? phrase('why.noSentinels') : null;
  const ms = isCluster ? Math.max(...nodeTimeouts(topology).values()) : downAfterMsOf(topology);
  const setting = isCluster ? 'cluster-node-timeout' : 'down-after-milliseconds';
  return isFailing(fault) && lengthMs <= ms + LATE_MS ? phrase('why.tooShort', { setting, ms }) : null;
};

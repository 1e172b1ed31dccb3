/**
 * Builds the explanation steps for each client group's outages: what started an outage, what delayed the recovery, and
 * what ended the outage.
 */
import { isReplicaWait } from '../../applications/appRequestFailures.ts';
import { worstGroup } from '../outcome/availability.ts';
import { type DowntimePart, downtimeParts } from '../outcome/downtimeParts.ts';
import type { ClientGroup, Span } from '../../model/results/outcome.ts';
import { downtimeSeverity, worstOf } from '../outcome/severity.ts';
import { LATE_MS, covers, endOf } from '../outcome/spans.ts';
import type { OutageSource, RunReport } from '../../model/report.ts';
import { type Phrase, phrase } from '../../base/text/phrase.ts';
import { duration } from '../../base/text/formatValues.ts';
import { loopPhrase } from '../../model/results/outcomeText.ts';
import { type RunHistory, isOneOf } from './runHistory.ts';
import { type DraftStep, draft, justBefore, rejectionOf } from './step.ts';
import type { StepFact } from '../../model/results/explanation.ts';
import { areNumbered, namesPhrase } from './stepWords.ts';
import { type Fault, endsOf, faultsBehind, faultsOf, isFailing } from './symptoms.ts';

const WEIGHT = { stuck: 95, served: 78, further: 48, begun: 28 } as const;
/** The maximum number of a group's outages that become explanation steps. The longest are chosen. */
const OUTAGES_MAX = 6;
/** Clients are assumed to reconnect within this time after the servers work again. */
export const RECOVERY_MS = 15_000;
/** The client errors that mean only that there was no reply. */
const SILENCES: readonly string[] = ['timeout', 'disconnected'];

export interface ExplainedOutage {
  readonly group: ClientGroup;
  readonly span: Span;
  /** The explanation step that reports the end of the outage, or that it never ended. */
  readonly step: DraftStep;
}

/** A period in which a fault kept a client group's writes from reaching their primary. */
export interface FaultPeriod {
  readonly fault: Fault;
  readonly fromMs: number;
  readonly toMs: number;
  /** Whether the primary was reachable, and the fault hit a replica that the client awaited with WAIT or WAITAOF. */
  readonly isOfReplica: boolean;
}

const isLike = (one: Span, other: Span): boolean =>
  Math.abs(one.fromMs - other.fromMs) < LATE_MS &&
  (one.toMs === other.toMs || Math.abs(endOf(one) - endOf(other)) < LATE_MS);

/** Returns the group's outage that roughly equals `span`. An application with unmeasured downtime has none. */
const matchingOutageIn = ({ kind, downtime, outages }: ClientGroup, span: Span): Span | undefined =>
  kind === 'application' && !downtime.measured ? undefined : outages.find((other) => isLike(span, other));

/** Adds the steps for all outages, and returns them. The first is the longest outage of the most affected group. */
export const addOutageSteps = (runHistory: RunHistory, losses: readonly DraftStep[]): readonly ExplainedOutage[] => {
  const groups = runHistory.report.outcome?.availability.groups.filter(({ downtime }) => downtime.measured) ?? [];
  const worst = worstGroup(groups);
  const lengthOf = (span: Span): number => Math.min(runHistory.endMs, endOf(span) - span.fromMs);
  const losing = faultsOf(runHistory, losses);
  const reported: ExplainedOutage[] = [];
  for (const group of groups.toSorted((left, right) => Number(right === worst) - Number(left === worst))) {
    const spans = group.outages
      .toSorted((left, right) => lengthOf(right) - lengthOf(left))
      .filter((span, rank) => lengthOf(span) >= LATE_MS || (rank === 0 && group === worst))
      .filter((span) => !reported.some((other) => isLike(span, other.span)));
    for (const [rank, span] of spans.slice(0, OUTAGES_MAX).entries()) {
      const isMain = rank === 0 && (group === worst || group.discarded.length === 0);
      reported.push({ group, span, step: addOutage(runHistory, group, span, { isMain, losing }) });
    }
  }
  return reported;
};

/** Returns the server, command and error with which an application's outage began. */
export const sourceOf = ({ report }: RunHistory, { name }: ClientGroup, span: Span): OutageSource | undefined =>
  report.apps?.find((app) => app.name === name)?.outageSources?.find(({ fromMs }) => fromMs === span.fromMs);

/**
 * Returns the operation with the worst downtime among those that measure an application's progress. Undefined if the
 * client group is not an application.
 */
export const workOf = ({ report }: RunHistory, { name }: ClientGroup): Record<'work' | 'app', string> | undefined => {
  const { progress = [] } = report.apps?.find((app) => app.name === name) ?? {};
  const worst = worstOf(progress, ({ downtime }) => downtimeSeverity(downtime));
  return worst && { work: worst.work, app: name };
};

/**
 * Whether an application's outage never ends although the built-in clients and availability probes are served. Some of
 * the application's other requests may still succeed.
 */
export const isPartlyStuck = ({ report }: RunHistory, group: ClientGroup): boolean => {
  const isEndless = ({ outages }: ClientGroup): boolean => outages.at(-1)?.toMs === null;
  const builtIn = report.outcome?.availability.groups.filter(({ kind }) => kind !== 'application') ?? [];
  return group.kind === 'application' && isEndless(group) && group.discarded.length === 0 && !builtIn.some(isEndless);
};

/**
 * Returns the servers that a client group writes to at `atMs`, whether or not they are running. At the start of an
 * application's outage, only the server of the failing connection counts.
 */
const serversOf = (runHistory: RunHistory, group: ClientGroup, span: Span, atMs: number): readonly string[] => {
  const { clients, probes } = runHistory.scenario.workload;
  const source = sourceOf(runHistory, group, span);
  const isDiscardedFirst = group.discarded.some((lost) => covers(lost, span.fromMs));
  if (group.kind === 'application' && atMs <= span.fromMs && !isDiscardedFirst)
    return source === undefined ? [] : [source.server, ...runHistory.proxies];
  return [
    ...runHistory.unreplacedPrimariesAt(atMs),
    ...runHistory.proxies,
    ...[...clients, ...probes].flatMap(({ name, server }) =>
      group.members.includes(name) ? (server?.split(':')[0] ?? []) : [],
    ),
    ...(source === undefined ? [] : [source.server]),
  ];
};

/** Returns the faults that cut a primary off from its replicas, if an application's outage began in WAIT or WAITAOF. */
const replicaFaultsOf = (runHistory: RunHistory, group: ClientGroup, span: Span): readonly Fault[] => {
  const source = sourceOf(runHistory, group, span);
  if (source === undefined || !isReplicaWait(source)) return [];
  const sinceMs = span.fromMs - LATE_MS;
  const peers = runHistory.replicasOf(source.server, sinceMs);
  return faultsBehind(runHistory, {
    is: 'unserved',
    nodes: [source.server],
    peers,
    sinceMs,
    atMs: span.fromMs + LATE_MS,
  });
};

/**
 * Returns the faults that began an outage. Also returns the faults that kept the outage going after the first faults
 * had ended, or after a failover.
 */
export const faultPeriodsOf = (runHistory: RunHistory, group: ClientGroup, span: Span): readonly FaultPeriod[] => {
  const holds: FaultPeriod[] = [];
  for (
    let fromMs = span.fromMs, isFirst = true;
    isFirst || fromMs < Math.min(endOf(span), runHistory.endMs) - LATE_MS;
    isFirst = false
  ) {
    const nodes = serversOf(runHistory, group, span, isFirst ? justBefore(fromMs) : fromMs);
    const direct = faultsBehind(runHistory, {
      is: isFirst ? 'unserved' : 'unreachable',
      nodes,
      // The primaries of a cluster must also reach each other.
      peers: [...group.members, ...runHistory.proxies, ...(runHistory.isCluster ? nodes : [])],
      // Search on both sides of the outage's start. The first write to fail is either the first one after the fault, or
      // one that was sent just before the fault.
      sinceMs: isFirst ? fromMs - LATE_MS : fromMs + 1,
      atMs: fromMs + LATE_MS,
    });
    const isOfReplica = isFirst && direct.length === 0;
    const faults = isOfReplica ? replicaFaultsOf(runHistory, group, span) : direct;
    const promotion = runHistory.first(['promoted'], fromMs + 1);
    const found = faults.map((fault) => ({
      fault,
      fromMs,
      toMs: Math.min(fault.untilMs, promotion?.atMs ?? Infinity),
      isOfReplica,
    }));
    holds.push(...found);
    const nextMs = Math.max(fromMs, ...found.map(({ toMs }) => toMs));
    // A fault that only degrades service must not hide a later fault that stops it.
    const later = faults.some(isFailing)
      ? []
      : runHistory.faults.filter((fault) => isFailing(fault) && fault.step.atMs > fromMs + LATE_MS);
    fromMs = Math.min(nextMs > fromMs ? nextMs : (promotion?.atMs ?? Infinity), ...later.map(({ step }) => step.atMs));
  }
  return holds;
};

/** Returns the group's clients that were active in an outage, except cluster clients whose shards stayed available. */
const clientsOf = (
  runHistory: RunHistory,
  { kind, members }: ClientGroup,
  { fromMs, toMs }: Span,
): readonly string[] => {
  const { clients = [], ledger } = runHistory.report;
  const isActive = (name: string): boolean => {
    const spec = runHistory.scenario.workload.clients.find((client) => client.name === name);
    const lastMs = Math.min(toMs ?? Infinity, runHistory.clientsEndMs - 1);
    return (spec?.fromMs ?? 0) < (toMs ?? Infinity) && (spec?.untilMs ?? Infinity) > Math.max(fromMs, lastMs);
  };
  const isSpared = (name: string): boolean =>
    runHistory.isCluster &&
    clients.some(
      (client) => client.name === name && client.outageMs === 0 && Object.keys(client.errors).length === 0,
    ) &&
    ledger.lostWrites.every(({ client }) => client !== name);
  return members.filter(
    (name) => runHistory.clients.includes(name) && (kind !== 'zone' || (isActive(name) && !isSpared(name))),
  );
};

/**
 * Returns whether one of the faults linked to an outage was injected before the outage began. A fault that came only
 * during the outage does not explain its start.
 */
export const isAfterFault = (runHistory: RunHistory, { span, step }: ExplainedOutage): boolean =>
  faultsOf(runHistory, [step]).some((fault) => fault.step.atMs <= span.fromMs + LATE_MS);

/** Returns how long a group's writes failed or waited, excluding the time in which they were acknowledged and lost. */
export const failedMs = ({ endMs }: RunHistory, group: ClientGroup): number => downtimeParts(group, 0, endMs).down;

/** Returns a group's time with failed writes and its time with discarded writes, formatted for a message. */
export const partValues = (group: ClientGroup, fromMs: number, toMs: number): Record<DowntimePart, Phrase> => {
  const { down, lost } = downtimeParts(group, fromMs, toMs);
  return { down: duration(down), lost: duration(lost) };
};

/**
 * Returns whether an outage affects all clients. This ignores clients whose writes the write ledger does not track,
 * such as queue clients, because they belong to no client group. It also ignores clients that had finished before.
 */
export const isEveryone = (runHistory: RunHistory, group: ClientGroup, span: Span): boolean => {
  const { groups = [] } = runHistory.report.outcome?.availability ?? {};
  const hasFinished = (name: string): boolean =>
    runHistory.scenario.workload.clients.some(
      (client) => client.name === name && (client.untilMs ?? Infinity) <= span.fromMs,
    );
  const clientsIn = ({ members }: ClientGroup): number =>
    members.filter((name) => runHistory.clients.includes(name) && !hasFinished(name)).length;
  return groups.every((one) => {
    const like = matchingOutageIn(one, span);
    if (like === undefined) return clientsIn(one) === 0 && clientsIn(group) > 0;
    return clientsOf(runHistory, one, like).length === clientsIn(one);
  });
};

/** Whether an application shares the outage. Its failed requests need not include a write. */
export const isOfRequests = ({ report }: RunHistory, span: Span): boolean =>
  (report.outcome?.availability.groups ?? []).some(
    (group) => group.kind === 'application' && matchingOutageIn(group, span) !== undefined,
  );

/** Describes the clients that an outage affects: `the clients`, `the other 2 clients`, or their user-given names. */
const describeAffected = (runHistory: RunHistory, group: ClientGroup, span: Span): Phrase => {
  const { groups = [] } = runHistory.report.outcome?.availability ?? {};
  // Include other groups with the same outage, since they get no step of their own.
  const clients = groups.flatMap((one) => {
    const like = matchingOutageIn(one, span);
    return like === undefined ? [] : clientsOf(runHistory, one, like);
  });
  const [count, all] = [clients.length, runHistory.clients.length];
  if (!areNumbered(clients)) return namesPhrase(clients);
  if (count === all || isEveryone(runHistory, group, span)) return phrase('story.who.all', { count: all });
  if (count === 0) return phrase('story.who.probe');
  if (group.isCutOff) return phrase('story.who.cutOff', { count });
  const isolated = groups.flatMap(({ isCutOff, members }) => (isCutOff ? members : []));
  const isRest = runHistory.clients.every((name) => clients.includes(name) || isolated.includes(name));
  return isRest
    ? phrase('story.who.others', { count })
    : phrase('story.who.part', { count, all, names: namesPhrase(clients) });
};

const causesOf = (
  runHistory: RunHistory,
  group: ClientGroup,
  span: Span,
): Record<'first' | 'all', readonly DraftStep[]> => {
  const { fromMs, toMs } = span;
  const atMs = toMs ?? runHistory.endMs;
  const within = runHistory.steps.filter((step) => step.atMs >= fromMs - LATE_MS && step.atMs <= atMs);
  const blockers = runHistory.steps.filter((step) => {
    const untilMs = runHistory.untilMs.get(step) ?? step.atMs;
    if (step.part !== 'blocker' || step.atMs > atMs) return false;
    const error = rejectionOf(step);
    if (error === undefined) return step.code === 'expired' ? toMs === null : untilMs >= fromMs;
    // Ignore error replies from a server that the affected clients do not use or cannot reach.
    const nodes = step.about;
    const isAsked =
      error === 'READONLY' ||
      [step.atMs, untilMs].some((ms) => serversOf(runHistory, group, span, ms).includes(nodes[0] ?? ''));
    const isCut = faultsBehind(runHistory, { is: 'unreachable', nodes, peers: group.members, atMs: step.atMs }).some(
      ({ does, untilMs: endMs }) => does === 'cuts' && endMs >= untilMs,
    );
    return isAsked && !isCut && untilMs >= (toMs === null && error === 'LOADING' ? atMs - RECOVERY_MS : fromMs);
  });
  const all = within.filter((step) => isOneOf(step, ['promoted']));
  // A failover does not explain an application's outage if the application used none of the servers involved.
  const used = serversOf(runHistory, group, span, fromMs);
  const isUsed = group.kind !== 'application' || all.some(({ about }) => about.some((node) => used.includes(node)));
  const promotions = isUsed ? all : [];
  const demotion = runHistory.last(['demoted'], fromMs + LATE_MS / 10, (step) => within.includes(step));
  // Without a failover, recovery depends on the primary's restart, so a failed start is a cause.
  const awaited = promotions.length === 0 ? serversOf(runHistory, group, span, justBefore(fromMs)) : [];
  const failedStart = within.find(
    (step) =>
      isOneOf(step, ['exited']) &&
      step.about.some((node) => awaited.includes(node) && !runHistory.isUp(node, justBefore(step.atMs))),
  );
  const recorded = [...blockers, ...promotions, ...[demotion, failedStart].filter((step) => step !== undefined)];
  const known = faultsOf(runHistory, recorded);
  // A fault that only degrades service counts only if no recorded event explains how the outage began.
  const holds = faultPeriodsOf(runHistory, group, span).filter(
    ({ fault }) => isFailing(fault) || known.includes(fault) || known.every(({ step }) => step.atMs > fromMs + LATE_MS),
  );
  const faults = [...known, ...holds.map(({ fault }) => fault)];
  const isOfFault = ({ causes }: DraftStep): boolean => faults.some(({ step }) => causes.includes(step));
  // After a failover that nothing blocked, the outage did not wait for a restart or for the fault to end. In that case,
  // only a later DNS or proxy change is listed as having ended the outage.
  const isHindered = promotions.every((promotion) => blockers.some((step) => step.atMs < promotion.atMs));
  const repair = runHistory.latest(
    atMs,
    (step) =>
      step.atMs >= Math.max(fromMs, atMs - RECOVERY_MS) &&
      (isOneOf(step, ['point', 'endpointMoved', 'routed']) ||
        (isHindered && (isOneOf(step, ['demoted', 'fixSlots']) || (isOneOf(step, ['back']) && isOfFault(step))))),
  );
  const ends = isHindered ? endsOf(runHistory, faults, atMs).filter((end) => within.includes(end)) : [];
  return {
    first: holds.filter((hold) => hold.fromMs === fromMs).map(({ fault }) => fault.step),
    all: [...holds.map(({ fault }) => fault.step), ...recorded, ...ends, ...(repair === undefined ? [] : [repair])],
  };
};

/** Adds the steps for one outage. `losing` lists the faults that caused data loss, and so explain discarded writes. */
const addOutage = (
  runHistory: RunHistory,
  group: ClientGroup,
  span: Span,
  { isMain, losing }: { readonly isMain: boolean; readonly losing: readonly Fault[] },
): DraftStep => {
  const { fromMs, toMs } = span;
  const atMs = toMs ?? runHistory.endMs;
  const clients = clientsOf(runHistory, group, span);
  // `who` names the affected clients for programs that read the JSON report. The sentences use a separate value,
  // `sufferers`.
  const who = clients.length > 0 ? clients : phrase('group.zone', { name: group.name });
  const outage: StepFact = { is: 'outage', group: group.name, clients, fromMs, toMs };
  const causes = causesOf(runHistory, group, span);
  const hasDiscards = group.discarded.some((lost) => lost.fromMs < atMs && endOf(lost) > fromMs);
  const ofLoss = losing.flatMap(({ step, untilMs }) =>
    hasDiscards && step.atMs <= atMs && untilMs >= fromMs ? [step] : [],
  );
  const error = frequentError(runHistory.report, clients);
  const facts = error === null ? [outage] : [outage, { is: 'frequentError', clients, error } as const];
  const how =
    hasDiscards && toMs !== null
      ? phrase('story.how.parts', partValues(group, fromMs, toMs))
      : phrase(hasDiscards ? 'story.how.discarded' : 'story.how.failed');
  const sufferers = describeAffected(runHistory, group, span);
  const work = workOf(runHistory, group);
  const values = { who, sufferers, ...work, how: error === null ? how : phrase('story.how.error', { how, error }) };
  const common = { about: clients, facts, causes: [...causes.all, ...ofLoss] };
  const variant = !hasDiscards && isOfRequests(runHistory, span) ? '.requests' : '';
  if (!hasDiscards)
    runHistory.add(
      draft({ atMs: fromMs }, `outage${variant}`, WEIGHT.begun, {
        ...common,
        tone: 'outage',
        values,
        causes: causes.first,
      }),
    );
  if (toMs !== null)
    return runHistory.add(
      draft(
        { atMs },
        work === undefined || hasDiscards ? `served${variant}` : 'served.work',
        isMain ? WEIGHT.served : WEIGHT.further,
        {
          ...common,
          tone: 'good',
          values: {
            ...values,
            forMs: toMs - fromMs,
            state: phrase(hasDiscards ? 'story.state.kept' : 'story.state.working'),
          },
        },
      ),
    );
  const verdict = runHistory.report.verdicts.find(({ name }) => name === 'service-restored');
  const [loop] = runHistory.report.outcome?.size?.loops ?? [];
  const excuse = verdict?.excusePhrase ?? verdict?.excuse ?? (loop === undefined ? undefined : loopPhrase(loop));
  const undeclared = isPartlyStuck(runHistory, group) ? 'stuck.partly' : (`stuck${variant}` as const);
  const stuck = work === undefined ? undeclared : 'stuck.work';
  return runHistory.add(
    draft({ atMs }, excuse === undefined ? stuck : `stuck.excused${variant}`, WEIGHT.stuck, {
      ...common,
      part: excuse === undefined ? 'event' : 'blocker',
      tone: 'outage',
      values: {
        ...values,
        ...(stuck === 'stuck.partly' && { app: group.name }),
        fromMs,
        ...(excuse === undefined ? {} : { excuse }),
      },
    }),
  );
};

/** Returns the most frequent error of the named built-in clients, or null if that is a timeout or a disconnect. */
const frequentError = ({ clients = [] }: RunReport, names: readonly string[]): string | null => {
  const counts = new Map<string, number>();
  for (const { name, errors } of clients)
    if (names.includes(name))
      for (const [error, count] of Object.entries(errors)) counts.set(error, (counts.get(error) ?? 0) + count);
  const [[error] = []] = [...counts].sort(([, left], [, right]) => right - left);
  return error === undefined || SILENCES.includes(error) ? null : error;
};

/** How the deployment began, the outages of each group of clients, and how the run ended. All from the run's outcome. */
import { groupBy } from '../groupBy.ts';
import { worstGroup } from '../outcome/availability.ts';
import type { ClientGroup, Span } from '../outcome/outcome.ts';
import { LATE_MS, endOf } from '../outcome/spans.ts';
import type { RunReport } from '../report.ts';
import { type Phrase, phrase } from '../text/phrase.ts';
import type { StepCode } from '../text/stepPhrases.ts';
import { loopPhrase } from '../text/wording.ts';
import { type Course, isOneOf } from './course.ts';
import { anomaliesOf } from './dataSteps.ts';
import { REPEAT_MS } from '../events/dataNodeDecoder.ts';
import { type DomainEvent, REFUSALS } from '../events/domainEvent.ts';
import { downAfterMsOf } from '../topology/topology.ts';
import { deployedAt, replacementOf } from './nodeSteps.ts';
import { type Draft, type StepFact, draft, justBefore } from './step.ts';

const WEIGHT = { always: 100, stuck: 95, unnoticed: 93, served: 78, rejects: 59, further: 48, begun: 28 } as const;
/** The story begins this long before its first step. */
const LEAD_MS = 2000;
/** Servers without data have started by then. */
const STARTED_MS = 100;
/** Steps of no more weight, such as those of the setup, may come before the beginning. */
const MINOR = 20;
/** Only the longest outages of a group become steps. */
const OUTAGES_MAX = 6;
/** The chain of the outcome has room for this many losses. */
const LOSSES_MAX = 2;
/** Clients find a repaired deployment within this time. */
export const RECOVERY_MS = 15_000;
/** They say only that there was no reply. */
const SILENCES: readonly string[] = ['timeout', 'disconnected'];

export const beginning = (course: Course): Draft => {
  const firstMs = Math.min(
    course.endMs,
    ...course.steps.filter(({ weight }) => weight > MINOR).map(({ atMs }) => atMs),
  );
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

/** Servers that kept rejecting requests after a trigger. */
export const addRefusalSteps = (course: Course): void => {
  for (const error of REFUSALS)
    for (const same of groupBy(course.all(error), ({ node }) => node)) {
      const isFirst = (one: DomainEvent, index: number): boolean =>
        one.atMs - (same[index - 1]?.atMs ?? -Infinity) > 2 * REPEAT_MS;
      for (const [index, first] of same.entries()) {
        if (!isFirst(first, index)) continue;
        const next = same.findIndex((one, place) => place > index && isFirst(one, place));
        const last = same[(next < 0 ? same.length : next) - 1] ?? first;
        const { node, atMs } = first;
        const reason = course.last(
          ['followsItself', 'connectionsKept'],
          last.atMs,
          ({ about }) => error === 'READONLY' && about.includes(node),
        );
        const trigger = reason ?? course.triggerOf(node, atMs) ?? course.latest(atMs, ({ part }) => part === 'trigger');
        if (last === first || trigger === undefined) continue;
        const code =
          error === 'MISCONF' && course.isCluster ? 'rejects.MISCONF.cluster' : (`rejects.${error}` as const);
        const step = draft(first, code, course.last([code], atMs) === undefined ? WEIGHT.rejects : MINOR, {
          part: 'blocker',
          tone: 'outage',
          about: [node],
          values: { node },
          facts: [{ is: 'replied', node, error }],
          causes: [trigger],
        });
        course.untilMs.set(course.add(step), last.atMs);
        if (error === 'LOADING') addUnnoticed(course, step, last);
      }
    }
};

/** A primary loads for a while after a restart, and its sentinels never suspect it. */
const addUnnoticed = (course: Course, loading: Draft, { node: other, atMs }: DomainEvent): void => {
  const node = course.sentinels.find((name) => course.isUp(name, atMs) && !course.isPaused(name, atMs));
  const endedMs = course.stateAt(other, atMs)?.atMs ?? 0;
  const wasPrimary = course.roleAt(other, justBefore(endedMs))?.isPrimary === true && !course.isUp(other, atMs);
  const isSuspected = course
    .all('suspected')
    .some((one) => one.other === other && one.atMs >= loading.atMs && one.atMs <= atMs);
  const isReplaced = replacementOf(course, other, atMs) !== undefined;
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

/** The members of a group that are not availability probes. */
const clientsOf = ({ clients = [], apps = [] }: RunReport, { members }: ClientGroup): readonly string[] =>
  members.filter((member) => [...clients, ...apps].some(({ name }) => name === member));

/** In a cluster, a client may use only shards that stay available. */
const isSpared = ({ isCluster, report }: Course, name: string): boolean =>
  isCluster &&
  (report.clients ?? []).some(
    (one) => one.name === name && one.outageMs === 0 && Object.keys(one.errors).length === 0,
  ) &&
  report.ledger.lostWrites.every(({ client }) => client !== name);

/** Returns the ends of outages. The first is the longest of the group that the deployment's downtime is taken from. */
export const addOutageSteps = (course: Course): readonly Draft[] => {
  const groups = course.report.outcome?.availability.groups.filter(({ downtime }) => downtime.measured) ?? [];
  const worst = worstGroup(groups);
  const lengthOf = (span: Span): number => endOf(span) - span.fromMs;
  const told: Span[] = [];
  const isLike = (one: Span, other: Span): boolean =>
    Math.abs(one.fromMs - other.fromMs) < LATE_MS &&
    (one.toMs === other.toMs || Math.abs(endOf(one) - endOf(other)) < LATE_MS);
  return [...groups]
    .sort((left, right) => Number(right === worst) - Number(left === worst))
    .flatMap((group) =>
      group.outages
        .filter((span) => lengthOf(span) >= LATE_MS && !told.some((other) => isLike(span, other)))
        .sort((left, right) => Math.min(course.endMs, lengthOf(right)) - Math.min(course.endMs, lengthOf(left)))
        .slice(0, OUTAGES_MAX)
        .map((span, rank) => {
          told.push(span);
          return addOutage(course, group, span, rank === 0 && (group === worst || group.discarded.length === 0));
        }),
    );
};

const addOutage = (course: Course, group: ClientGroup, { fromMs, toMs }: Span, isMain: boolean): Draft => {
  // A client that stopped earlier has not seen how the outage ends.
  const isActive = (name: string): boolean => {
    const spec = course.scenario.workload.clients.find((client) => client.name === name);
    return (
      (spec?.fromMs ?? 0) < (toMs ?? Infinity) &&
      (spec?.untilMs ?? Infinity) > Math.min(toMs ?? Infinity, course.scenario.durationMs - 1)
    );
  };
  const clients = clientsOf(course.report, group).filter(
    (name) => group.kind !== 'zone' || (isActive(name) && !isSpared(course, name)),
  );
  const who = clients.length > 0 ? clients : phrase('group.zone', { name: group.name });
  const outage: StepFact = { is: 'outage', group: group.name, clients, fromMs, toMs };
  const atMs = toMs ?? course.endMs;
  const blockers = course.steps.filter(
    (step) =>
      step.part === 'blocker' &&
      step.atMs <= atMs &&
      // A server that has finished loading does not keep an outage from ending.
      (toMs !== null || step.code !== 'rejects.LOADING' || (course.untilMs.get(step) ?? 0) >= atMs - RECOVERY_MS) &&
      (step.code === 'expired' ? toMs === null : (course.untilMs.get(step) ?? step.atMs) >= fromMs),
  );
  // A client notices a fault with its next write, or has sent one just before it.
  const source = course.triggerOfSource(clients, fromMs + LATE_MS / 10);
  const latest = course.triggersAt(fromMs + LATE_MS / 10).slice(0, 2);
  const triggers = source === undefined || latest.includes(source) ? latest : [source];
  const isWithin = (step: Draft): boolean => step.atMs >= fromMs - LATE_MS;
  const promotion = course.last(['promoted'], atMs, isWithin);
  const needsReplica = promotion !== undefined || blockers.some(({ code }) => code === 'rejects.NOREPLICAS');
  const repair = course.last(
    ['back', 'healed', 'resumed', 'over', 'point', 'endpointMoved', 'demoted', 'fixSlots'],
    atMs,
    (step) =>
      isWithin(step) &&
      (step.code !== 'back.replica' || needsReplica) &&
      // A slow sync takes its time, whenever the fault ends.
      !(step.code === 'over' && step.causes.some(({ code }) => code === 'slowDisk')),
  );
  // After an unhindered failover, only a DNS record still has to change.
  const isNeeded =
    promotion === undefined ||
    (repair !== undefined && isOneOf(repair, ['point', 'endpointMoved'])) ||
    (blockers.some((step) => step.atMs < promotion.atMs) && repair?.code !== 'over');
  const isRepaired = isNeeded && repair !== undefined && atMs - repair.atMs <= RECOVERY_MS;
  const route = course.last(['routed'], atMs, isWithin);
  const demotion = course.last(['demoted'], fromMs + LATE_MS / 10, isWithin);
  const causes = [...triggers, demotion, ...blockers, promotion, route, isRepaired ? repair : undefined];
  const hasDiscards = group.discarded.some((span) => span.fromMs < atMs && endOf(span) > fromMs);
  const error = frequentError(course.report, clients);
  const facts = error === null ? [outage] : [outage, { is: 'frequentError', clients, error } as const];
  const how = phrase(hasDiscards ? 'story.how.discarded' : 'story.how.failed');
  const values = { who, how: error === null ? how : phrase('story.how.error', { how, error }) };
  const common = { about: clients, facts, causes };
  if (!hasDiscards)
    course.add(
      draft({ atMs: fromMs }, 'outage', WEIGHT.begun, { ...common, tone: 'outage', values, causes: triggers }),
    );
  if (toMs !== null)
    return course.add(
      draft({ atMs }, 'served', isMain ? WEIGHT.served : WEIGHT.further, {
        ...common,
        tone: 'good',
        values: { ...values, forMs: toMs - fromMs },
      }),
    );
  const verdict = course.report.verdicts.find(({ name }) => name === 'service-restored');
  const [loop] = course.report.outcome?.size?.loops ?? [];
  const hasCrashed = course.all('crashed').some(({ node }) => !course.isUp(node, course.endMs));
  // A clock that was set back excuses any stall, so it is a weaker reason than a server that does not start.
  const excuse =
    hasCrashed && verdict?.excusePhrase?.code === 'stall.clockBack'
      ? undefined
      : (verdict?.excusePhrase ?? verdict?.excuse ?? (loop === undefined ? undefined : loopPhrase(loop)));
  return course.add(
    draft({ atMs }, excuse === undefined ? 'stuck' : 'stuck.excused', WEIGHT.stuck, {
      ...common,
      part: excuse === undefined ? 'event' : 'blocker',
      tone: 'outage',
      values: { ...values, fromMs, ...(excuse === undefined ? {} : { excuse }) },
    }),
  );
};

/** The error that these clients got most often, unless that is the lack of a reply. */
const frequentError = ({ clients = [], apps = [] }: RunReport, names: readonly string[]): string | null => {
  const counts = new Map<string, number>();
  for (const { name, errors } of [...clients, ...apps])
    if (names.includes(name))
      for (const [error, count] of Object.entries(errors)) counts.set(error, (counts.get(error) ?? 0) + count);
  const [[error] = []] = [...counts].sort(([, left], [, right]) => right - left);
  return error === undefined || SILENCES.includes(error) ? null : error;
};

/** The results of a run, each list with the most important first. */
export interface Results {
  readonly losses: readonly Draft[];
  readonly anomalies: readonly Draft[];
  readonly outages: readonly Draft[];
}

export const ending = (course: Course, { losses, anomalies: [anomaly], outages: [outage] }: Results): Draft => {
  const { outcome, ledger } = course.report;
  const { acknowledged, lost } = ledger;
  const lineOf = (topic: string): Phrase | string =>
    outcome?.summary.find((line) => line.topic === topic)?.phrase ?? '';
  const isMeasured = outcome?.data.measured === true;
  const isDown = outage !== undefined && isOneOf(outage, ['stuck']);
  const codes: readonly (readonly [boolean, StepCode])[] = [
    [outcome === undefined, 'ends.unjudged'],
    [isMeasured && lost > 0, acknowledged === 1 ? 'ends.lost.only' : 'ends.lost'],
    [anomaly !== undefined, 'ends.violated'],
    [!isMeasured, 'ends.unmeasured'],
    [course.last(['loop', 'unsynced'], course.endMs) !== undefined, 'ends.degraded'],
  ];
  const code = codes.find(([applies]) => applies)?.[1] ?? 'ends';
  const check = anomaliesOf(course.report.verdicts)[0]?.name ?? '';
  const harm = losses[0] ?? anomaly;
  // Of an outage that comes with a loss, only what began and prolonged it adds to the explanation.
  const service =
    harm === undefined || isDown ? [outage] : (outage?.causes.filter(({ part }) => part !== 'event') ?? []);
  const lastEvent =
    course.last(['promoted'], course.endMs) ??
    course.latest(course.endMs, ({ part }) => part === 'blocker') ??
    course.last(['ask', 'moved', 'migrating'], course.endMs);
  const unsynced = course.last(['loop', 'unsynced'], course.endMs);
  // Writes that went down with a server are lost only once another one has taken its place without them.
  const sealed = harm?.causes.filter(({ atMs, code }) => atMs > harm.atMs && code !== 'back.rival') ?? [];
  return draft({ atMs: course.endMs }, code, WEIGHT.always, {
    tone:
      lost > 0 || anomaly !== undefined
        ? 'loss'
        : isDown || unsynced !== undefined
          ? 'outage'
          : code === 'ends'
            ? 'good'
            : 'plain',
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

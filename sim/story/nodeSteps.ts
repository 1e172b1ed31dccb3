/** Builds the explanation steps for nodes that exited, restarted, changed role, synced or redirected clients. */
import { phrase } from '../text/phrase.ts';
import type { StepCode } from '../text/stepPhrases.ts';
import { type Course, isOneOf } from './course.ts';
import type { EventOf } from '../events/domainEvent.ts';
import { type Draft, draft, justBefore } from './step.ts';
import type { StepFact } from '../results/explanation.ts';
import { behindEnd, disturbedMs, endsOf, faultsOf, stepsBehind } from './symptoms.ts';

const WEIGHT = {
  promoted: 92,
  ended: 72,
  emptyPrimary: 88,
  back: 62,
  operated: 60,
  redirected: 55,
  migrating: 50,
  demoted: 38,
  rivalDemoted: 61,
  fullSync: 36,
  partialSync: 24,
  repeated: 20,
} as const;
/** A command that changes a node's role takes effect within this time. */
const ORDER_MS = 1000;
/** A server exits within this time of a write that its disk has refused. */
const CRASH_MS = 5000;
/** An elected sentinel promotes its chosen replica within this time. */
const FAILOVER_MS = 60_000;

type Role = EventOf<'role'>;

/** Adds the steps for process exits and platform kills, and for the actions of an operator or a managed service. */
export const addPlatformSteps = (course: Course): void => {
  for (const { atMs, kind, pod, phrase: action } of course.report.operator?.actions ?? []) {
    if (pod === null || (kind !== 'promote' && kind !== 'delete' && kind !== 'reset')) continue;
    const isRepeated = course.last(['operated'], atMs, ({ values }) => values['kind'] === kind) !== undefined;
    // The operator records a promotion when it gets the reply, just after the server has changed its role.
    const obeyed = course
      .all('role')
      .findLast(
        (role) => kind === 'promote' && role.node === pod && role.isPrimary && Math.abs(atMs - role.atMs) <= ORDER_MS,
      );
    const weight = isRepeated ? WEIGHT.repeated : obeyed === undefined ? WEIGHT.operated : WEIGHT.promoted;
    course.add(
      draft({ atMs: Math.min(atMs, obeyed?.atMs ?? atMs) }, 'operated', weight, {
        about: [pod],
        values: { node: pod, action, kind },
        facts: [{ is: 'operated', node: pod, atMs }],
        causes: behindEnd(course, pod, atMs),
      }),
    );
  }
  addEndpointSteps(course);
  for (const milestone of course.all('ended')) {
    const { node, atMs, end } = milestone;
    if (end.why === undefined && (end.kind !== 'exit' || !course.dataNodes.includes(node))) continue;
    const code = end.why === undefined ? 'exited' : 'ended';
    const status = end.status ?? 0;
    const isRepeated =
      course.last(
        [code],
        atMs,
        ({ about, values }) => about.includes(node) && (values['status'] ?? status) === status,
      ) !== undefined;
    const isNotable = !isRepeated && (code === 'ended' || status !== 0);
    const { reason } =
      course.all('crashed').find((one) => one.node === node && one.atMs <= atMs && atMs - one.atMs < ORDER_MS) ?? {};
    const crash = reason === undefined ? [] : [{ is: 'crashed', node, reason } as const];
    const isCrash = code !== 'ended' && status !== 0;
    const state = course.stateAt(node, justBefore(atMs));
    const isRunning = state?.kind === 'role' && (state.change !== 'started' || state.atMs < atMs - CRASH_MS);
    const is = isCrash ? (isRunning ? 'crashed' : 'crashedAtStart') : code === 'ended' ? 'unhealthy' : 'down';
    const step = course.add(
      draft(milestone, reason === undefined ? code : 'exited.crashed', isNotable ? WEIGHT.ended : WEIGHT.repeated, {
        part: 'trigger',
        about: [node],
        values:
          end.why === undefined
            ? { node, status, ...(reason === undefined ? {} : { reason }) }
            : { node, why: end.why },
        facts: [end.why === undefined ? { is: 'exited', node, status } : { is: 'down', node }, ...crash],
        causes: stepsBehind(course, { is, nodes: [node], atMs, sinceMs: atMs - (isCrash ? CRASH_MS : 0) }),
      }),
    );
    course.faults.push({ step, does: 'stops', nodes: [node], untilMs: course.backMs(node, atMs, atMs) });
  }
};

const addEndpointSteps = (course: Course): void => {
  for (const { fromMs, toMs, former, primary: node } of course.report.managed?.interruptions ?? []) {
    if (toMs === null || node === null || node === former) continue;
    // The service moves the endpoint when it has the reply to its promotion.
    const { atMs: sinceMs = 0 } = course.roleAt(node, toMs) ?? {};
    course.add(
      draft({ atMs: toMs - sinceMs <= ORDER_MS ? sinceMs : toMs }, 'endpointMoved', WEIGHT.promoted, {
        about: [node],
        values: { node },
        facts: [{ is: 'endpoint', node, atMs: toMs }],
        causes: stepsBehind(course, { is: 'unserved', nodes: [former], peers: course.dataNodes, atMs: fromMs }),
      }),
    );
  }
};

/** Adds the steps for restarts, promotions and demotions. The failover steps must have been added first. */
export const addRoleSteps = (course: Course): void => {
  const sinceMs = disturbedMs(course);
  for (const role of course.all('role')) {
    const { node, atMs, isPrimary } = role;
    const before = course.stateAt(node, justBefore(atMs));
    // If a node changes state several times in one instant, only the last state is visible to others.
    if (before === undefined || course.stateAt(node, atMs) !== role) continue;
    if (before.kind === 'ended') course.add(restarted(course, role, before.atMs));
    else if (before.kind !== 'role' || before.isPrimary === isPrimary) continue;
    else if (isPrimary) course.add(promoted(course, role, course.primaryOf(before, atMs)));
    else if (atMs >= sinceMs) course.add(demoted(course, role));
  }
  for (const selection of course.all('selected')) addStaleChoice(course, selection);
};

/** Adds a promotion step if the sentinels chose a node that had restarted as a primary, so that no role changed. */
const addStaleChoice = (course: Course, { node: leader, other: node, atMs: selectedMs }: EventOf<'selected'>): void => {
  const election = course.last(['elected', 'forced'], selectedMs, ({ about }) => about[0] === leader);
  const end = [...course.all('switched'), ...course.all('timedOut')]
    .filter((one) => one.node === leader && one.atMs >= selectedMs)
    .sort((left, right) => left.atMs - right.atMs)[0];
  const [role, old] = [course.roleAt(node, justBefore(selectedMs)), election?.about[1]];
  if (end?.kind !== 'switched' || old === undefined || role?.isPrimary !== true) return;
  if (course.roleAt(node, end.atMs) !== role) return;
  course.add(
    draft({ atMs: selectedMs }, 'promoted.stale', WEIGHT.promoted, {
      about: [node, old],
      values: { node, other: old },
      facts: [roleFact(role), { is: 'chosen', node, other: old }],
      causes: [election, course.last(['back'], selectedMs, ({ about }) => about[0] === node)],
    }),
  );
};

const roleFact = ({ node, isPrimary, primary }: Role): StepFact =>
  isPrimary ? { is: 'primary', node } : { is: 'replica', node, of: primary };

const restarted = (course: Course, role: Role, endedMs: number): Draft => {
  const { node, atMs, isPrimary, primary, isEmpty } = role;
  const successor = isPrimary && !course.isCluster ? course.replacementOf(node, atMs) : undefined;
  const [rival = node] = successor?.about ?? [];
  const hasRival = rival !== node && course.roleAt(rival, atMs)?.isPrimary === true;
  const code = !isPrimary ? 'back.replica' : hasRival ? 'back.rival' : isEmpty ? 'back.empty' : 'back.primary';
  const downMs = atMs - endedMs;
  const isRepeated = course.last([code], atMs, ({ about }) => about.includes(node)) !== undefined;
  return draft(role, code, isRepeated ? WEIGHT.repeated : code === 'back.empty' ? WEIGHT.emptyPrimary : WEIGHT.back, {
    about: [node],
    values: { node, downMs, ...(hasRival ? { other: rival } : {}), ...(primary === null ? {} : { other: primary }) },
    facts: [
      roleFact(role),
      { is: 'restarted', node, downMs },
      ...(hasRival ? [{ is: 'primary', node: rival } as const] : []),
      ...(code === 'back.empty' ? [{ is: 'empty', node } as const] : []),
    ],
    causes: behindEnd(course, node, endedMs),
  });
};

const promoted = (course: Course, role: Role, old: string | null): Draft => {
  const { node, atMs } = role;
  const isRecent = (step: Draft, withinMs: number): boolean => atMs - step.atMs <= withinMs;
  const nodes = old === null ? [node] : [node, old];
  const order =
    course.last(['operated', 'endpointMoved'], atMs, (step) => isRecent(step, ORDER_MS) && step.about.includes(node)) ??
    stepsBehind(course, { is: 'ordered', nodes, atMs }).at(-1);
  const election = course.last(
    ['elected', 'forced'],
    atMs,
    (step) => isRecent(step, FAILOVER_MS) && (!course.isCluster || step.about[0] === node),
  );
  if (course.isCluster && election === undefined)
    return draft(role, 'detached', WEIGHT.repeated, {
      about: [node],
      values: { node },
      facts: [roleFact(role), { is: 'replica', node, of: old, atMs: justBefore(atMs) }],
      causes: [order],
    });
  const isOrdered = order !== undefined && order.atMs >= (election?.atMs ?? 0);
  const causes =
    isOrdered || election === undefined
      ? [
          order,
          ...stepsBehind(course, {
            is: 'silent',
            nodes: nodes.slice(1),
            peers: [node],
            atMs,
            sinceMs: atMs - ORDER_MS,
          }),
        ]
      : [election];
  const before = course.roleAt(node, justBefore(atMs));
  const { isEmpty = false, atMs: sinceMs = 0 } = before ?? {};
  const hasSynced = course.all('synced').some((one) => one.node === node && one.atMs >= sinceMs && one.atMs <= atMs);
  const { code, facts } =
    isEmpty && !hasSynced && !course.isCluster
      ? { code: 'promoted.empty' as const, facts: [{ is: 'empty', node } as const] }
      : old === null
        ? { code: 'promoted.alone' as const, facts: [] }
        : succession(course, role, old);
  const isMoved = code === 'promoted' && !hasSynced && before !== null && hasLeftShard(course, before);
  const moves = isMoved ? stepsBehind(course, { is: 'ordered', nodes: [node], atMs: sinceMs }) : [];
  return draft(role, isMoved ? 'promoted.moved' : code, WEIGHT.promoted, {
    about: nodes,
    values: old === null ? { node } : { node, other: old },
    tone: isOneOf({ code }, ['promoted.rival']) ? 'outage' : 'plain',
    facts: [roleFact(role), { is: 'replica', node, of: old, atMs: justBefore(atMs) }, ...facts],
    causes: [...causes, ...moves],
  });
};

/** Whether a cluster's replica has changed from one primary to another that never had a role in the same shard. */
const hasLeftShard = (course: Course, { node, atMs, primary, change }: Role): boolean => {
  const former = course.roleAt(node, justBefore(atMs))?.primary ?? null;
  const hasFollowed = (one: string, other: string): boolean =>
    course.all('role').some((role) => role.node === one && role.primary === other && role.atMs < atMs);
  if (!course.isCluster || change !== 'unchanged' || former === null || primary === null || former === primary)
    return false;
  const isOfShard = (other: string): boolean =>
    other === primary || hasFollowed(primary, other) || hasFollowed(other, primary);
  return !isOfShard(former) && !course.dataNodes.some((other) => hasFollowed(node, other) && isOfShard(other));
};

/**
 * Classifies a promotion by the old primary's state: down, paused, or still a primary. An old primary that steps down
 * immediately does not count as a second primary.
 */
const succession = (
  course: Course,
  { node, atMs }: Role,
  old: string,
): { readonly code: StepCode; readonly facts: readonly StepFact[] } => {
  const isPrimaryAt = (ms: number): boolean => course.roleAt(old, ms)?.isPrimary === true;
  if (!isPrimaryAt(atMs) || !isPrimaryAt(atMs + ORDER_MS)) return { code: 'promoted', facts: [] };
  // A node that restarted with a new cluster ID no longer owns the slots.
  const endedMs = course.all('ended').findLast((one) => one.node === old && one.atMs <= atMs)?.atMs ?? Infinity;
  if (course.all('newId').some((one) => one.node === old && one.atMs >= endedMs && one.atMs <= atMs))
    return { code: 'promoted', facts: [] };
  const rival: StepFact = { is: 'primary', node: old };
  if (course.isPaused(old, atMs)) return { code: 'promoted.paused', facts: [rival, { is: 'paused', node: old }] };
  if (course.isCluster) return { code: 'promoted.rival.slots', facts: [rival, { is: 'sameSlots', node, other: old }] };
  const primaries = course.primariesAt(atMs);
  return primaries.length === 2
    ? { code: 'promoted.rival.two', facts: [rival, deployedAt(course, atMs)] }
    : { code: 'promoted.rival', facts: [rival] };
};

export const deployedAt = (course: Course, atMs: number): StepFact & { readonly is: 'deployed' } => ({
  is: 'deployed',
  primaries: course.primariesAt(atMs),
  replicas: course.dataNodes.filter((node) => course.roleAt(node, atMs)?.isPrimary === false).length,
  sentinels: course.sentinels.filter((node) => course.isUp(node, atMs)).length,
});

const demoted = (course: Course, role: Role): Draft => {
  const { node, atMs, primary } = role;
  const promotion = course.replacementOf(node, atMs);
  const since = promotion?.atMs ?? atMs - ORDER_MS;
  const back = course.last(['back'], atMs, (step) => step.atMs >= since && step.about.includes(node));
  const own = course.last(['promoted'], atMs, ({ about }) => about.includes(node));
  const wasRival = own !== undefined && isOneOf(own, ['promoted.rival', 'promoted.paused']);
  return draft(role, 'demoted', wasRival || back !== undefined ? WEIGHT.rivalDemoted : WEIGHT.demoted, {
    about: [node],
    values: { node, other: primary ?? phrase('found.nobody') },
    facts: [{ is: 'primary', node, atMs: justBefore(atMs) }, roleFact(role)],
    causes: [
      wasRival ? own : promotion,
      back,
      ...endsOf(course, faultsOf(course, [promotion]), atMs).filter((end) => end.atMs >= since),
      ...stepsBehind(course, { is: 'ordered', nodes: [node], atMs }),
    ],
  });
};

/** Returns the steps that made a replica sync: a role change of it or its primary, or else a fault between the two. */
export const behindSync = (course: Course, node: string, atMs: number): readonly Draft[] => {
  const sinceMs = course.all('synced').findLast((one) => one.node === node && one.atMs < atMs)?.atMs ?? 0;
  const primary = course.lastRoleAt(node, atMs)?.primary ?? node;
  const change = course.last(
    ['demoted', 'back', 'promoted'],
    atMs,
    ({ about: [own], atMs: ms }) => ms >= sinceMs && (own === node || own === primary),
  );
  return change === undefined
    ? stepsBehind(course, { is: 'unsynced', nodes: [node], peers: [primary], atMs, sinceMs })
    : [change];
};

/** Adds a step for each full sync and partial resync, except the initial syncs. */
export const addSyncSteps = (course: Course): void => {
  for (const milestone of course.all('synced')) {
    const { node, atMs, isFull } = milestone;
    const causes = behindSync(course, node, atMs);
    const code = isFull ? 'fullSync' : 'partialSync';
    // A replica's first sync happens anyway, so it is not attributed to a plan step.
    const isFirst = course.all('synced').find((one) => one.node === node) === milestone;
    if (causes.every(({ planIndexes }) => isFirst && planIndexes.length > 0)) continue;
    const isRepeated = course.last([code], atMs, ({ about }) => about.includes(node)) !== undefined;
    course.add(
      draft(milestone, code, isRepeated ? WEIGHT.repeated : WEIGHT[code], {
        about: [node],
        values: { node },
        facts: [{ is: 'synced', node, isFull }],
        causes,
      }),
    );
  }
};

/** Adds the steps for the first migrating slot and the first ASK and MOVED replies of each slot migration. */
export const addMigrationSteps = (course: Course): void => {
  for (const milestone of course.all('migrating')) {
    const { node, slot, atMs } = milestone;
    const isRepeated = course.last(['migrating'], atMs) !== undefined;
    course.add(
      draft(milestone, 'migrating', isRepeated ? WEIGHT.repeated : WEIGHT.migrating, {
        about: [node],
        values: { node, slot },
        facts: [{ is: 'migrating', node, slot }],
        causes: stepsBehind(course, { is: 'migrated', nodes: course.dataNodes, atMs }),
      }),
    );
  }
  for (const move of course.steps.filter(({ code }) => code === 'moveSlots'))
    for (const error of ['ASK', 'MOVED'] as const) {
      const reply = course.all(error).find(({ node, atMs }) => atMs > move.atMs && move.about.includes(node));
      if (reply === undefined || course.steps.some(({ event }) => event === reply.event)) continue;
      const { node } = reply;
      const facts: readonly StepFact[] = [{ is: 'replied', node, error }];
      const code = error === 'ASK' ? 'ask' : 'moved';
      const weight = course.last([code], reply.atMs) === undefined ? WEIGHT.redirected : WEIGHT.repeated;
      course.add(draft(reply, code, weight, { about: [node], values: { node }, facts, causes: [move] }));
    }
};

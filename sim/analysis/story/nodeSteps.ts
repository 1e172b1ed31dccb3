/** Builds the explanation steps for nodes that exited, restarted, changed role, synced or redirected clients. */
import { phrase } from '../../base/text/phrase.ts';
import type { StepCode } from '../../base/text/stepPhrases.ts';
import { type RunHistory, isOneOf } from './runHistory.ts';
import type { EventOf } from '../../world/events/domainEvent.ts';
import { type DraftStep, draft, justBefore } from './step.ts';
import type { StepFact } from '../../model/results/explanation.ts';
import { causesOfExit, disturbedMs, endsOf, faultsOf, stepsBehind } from './symptoms.ts';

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
/** If a failed disk write makes a server exit, the exit follows within this time. */
const CRASH_MS = 5000;
/** An elected sentinel promotes its chosen replica within this time. */
const FAILOVER_MS = 60_000;

type Role = EventOf<'role'>;

/** Adds the steps for process exits and platform kills, and for the actions of an operator or a managed service. */
export const addPlatformSteps = (runHistory: RunHistory): void => {
  for (const { atMs, kind, pod, phrase: action } of runHistory.report.operator?.actions ?? []) {
    if (pod === null || (kind !== 'promote' && kind !== 'delete' && kind !== 'reset')) continue;
    const isRepeated = runHistory.last(['operated'], atMs, ({ values }) => values['kind'] === kind) !== undefined;
    // The operator records a promotion when it gets the reply, just after the server has changed its role.
    const obeyed = runHistory
      .all('role')
      .findLast(
        (role) => kind === 'promote' && role.node === pod && role.isPrimary && Math.abs(atMs - role.atMs) <= ORDER_MS,
      );
    const weight = isRepeated ? WEIGHT.repeated : obeyed === undefined ? WEIGHT.operated : WEIGHT.promoted;
    runHistory.add(
      draft({ atMs: Math.min(atMs, obeyed?.atMs ?? atMs) }, 'operated', weight, {
        about: [pod],
        values: { node: pod, action, kind },
        facts: [{ is: 'operated', node: pod, atMs }],
        causes: causesOfExit(runHistory, pod, atMs),
      }),
    );
  }
  addEndpointSteps(runHistory);
  for (const milestone of runHistory.all('ended')) {
    const { node, atMs, end } = milestone;
    if (end.why === undefined && (end.kind !== 'exit' || !runHistory.dataNodes.includes(node))) continue;
    const code = end.why === undefined ? 'exited' : 'ended';
    const status = end.status ?? 0;
    const isRepeated =
      runHistory.last(
        [code],
        atMs,
        ({ about, values }) => about.includes(node) && (values['status'] ?? status) === status,
      ) !== undefined;
    const isNotable = !isRepeated && (code === 'ended' || status !== 0);
    const { reason } =
      runHistory.all('crashed').find((one) => one.node === node && one.atMs <= atMs && atMs - one.atMs < ORDER_MS) ??
      {};
    const crash = reason === undefined ? [] : [{ is: 'crashed', node, reason } as const];
    const isCrash = code !== 'ended' && status !== 0;
    const state = runHistory.stateAt(node, justBefore(atMs));
    const isRunning = state?.kind === 'role' && (state.change !== 'started' || state.atMs < atMs - CRASH_MS);
    const is = isCrash ? (isRunning ? 'crashed' : 'crashedAtStart') : code === 'ended' ? 'unhealthy' : 'down';
    const step = runHistory.add(
      draft(milestone, reason === undefined ? code : 'exited.crashed', isNotable ? WEIGHT.ended : WEIGHT.repeated, {
        part: 'trigger',
        about: [node],
        values:
          end.why === undefined
            ? { node, status, ...(reason === undefined ? {} : { reason }) }
            : { node, why: end.why },
        facts: [end.why === undefined ? { is: 'exited', node, status } : { is: 'down', node }, ...crash],
        causes: stepsBehind(runHistory, { is, nodes: [node], atMs, sinceMs: atMs - (isCrash ? CRASH_MS : 0) }),
      }),
    );
    runHistory.faults.push({ step, does: 'stops', nodes: [node], untilMs: runHistory.backMs(node, atMs, atMs) });
  }
};

const addEndpointSteps = (runHistory: RunHistory): void => {
  for (const { fromMs, toMs, former, primary: node } of runHistory.report.managed?.interruptions ?? []) {
    if (toMs === null || node === null || node === former) continue;
    // The managed service moves its endpoint just after the promotion. Give this step the time of the promotion, so
    // that both appear at the same instant.
    const { atMs: sinceMs = 0 } = runHistory.roleAt(node, toMs) ?? {};
    runHistory.add(
      draft({ atMs: toMs - sinceMs <= ORDER_MS ? sinceMs : toMs }, 'endpointMoved', WEIGHT.promoted, {
        about: [node],
        values: { node },
        facts: [{ is: 'endpoint', node, atMs: toMs }],
        causes: stepsBehind(runHistory, { is: 'unserved', nodes: [former], peers: runHistory.dataNodes, atMs: fromMs }),
      }),
    );
  }
};

/** Adds the steps for restarts, promotions and demotions. The failover steps must have been added first. */
export const addRoleSteps = (runHistory: RunHistory): void => {
  const sinceMs = disturbedMs(runHistory);
  for (const role of runHistory.all('role')) {
    const { node, atMs, isPrimary } = role;
    const before = runHistory.stateAt(node, justBefore(atMs));
    // If a node changes state several times in one instant, only the last state is visible to others.
    if (before === undefined || runHistory.stateAt(node, atMs) !== role) continue;
    if (before.kind === 'ended') runHistory.add(restarted(runHistory, role, before.atMs));
    else if (before.kind !== 'role' || before.isPrimary === isPrimary) continue;
    else if (isPrimary) runHistory.add(promoted(runHistory, role, runHistory.primaryOf(before, atMs)));
    else if (atMs >= sinceMs) runHistory.add(demoted(runHistory, role));
  }
  for (const selection of runHistory.all('selected')) addStaleChoice(runHistory, selection);
};

/** Adds a promotion step if the sentinels chose a node that had restarted as a primary, so that no role changed. */
const addStaleChoice = (
  runHistory: RunHistory,
  { node: leader, other: node, atMs: selectedMs }: EventOf<'selected'>,
): void => {
  const election = runHistory.last(['elected', 'forced'], selectedMs, ({ about }) => about[0] === leader);
  const end = [...runHistory.all('switched'), ...runHistory.all('timedOut')]
    .filter((one) => one.node === leader && one.atMs >= selectedMs)
    .sort((left, right) => left.atMs - right.atMs)[0];
  const [role, old] = [runHistory.roleAt(node, justBefore(selectedMs)), election?.about[1]];
  if (end?.kind !== 'switched' || old === undefined || role?.isPrimary !== true) return;
  if (runHistory.roleAt(node, end.atMs) !== role) return;
  runHistory.add(
    draft({ atMs: selectedMs }, 'promoted.stale', WEIGHT.promoted, {
      about: [node, old],
      values: { node, other: old },
      facts: [roleFact(role), { is: 'chosen', node, other: old }],
      causes: [election, runHistory.last(['back'], selectedMs, ({ about }) => about[0] === node)],
    }),
  );
};

const roleFact = ({ node, isPrimary, primary }: Role): StepFact =>
  isPrimary ? { is: 'primary', node } : { is: 'replica', node, of: primary };

const restarted = (runHistory: RunHistory, role: Role, endedMs: number): DraftStep => {
  const { node, atMs, isPrimary, primary, isEmpty } = role;
  const successor = isPrimary && !runHistory.isInCluster(node) ? runHistory.replacementOf(node, atMs) : undefined;
  const [rival = node] = successor?.about ?? [];
  const hasRival = rival !== node && runHistory.roleAt(rival, atMs)?.isPrimary === true;
  const code = !isPrimary ? 'back.replica' : hasRival ? 'back.rival' : isEmpty ? 'back.empty' : 'back.primary';
  const downMs = atMs - endedMs;
  const isRepeated = runHistory.last([code], atMs, ({ about }) => about.includes(node)) !== undefined;
  return draft(role, code, isRepeated ? WEIGHT.repeated : code === 'back.empty' ? WEIGHT.emptyPrimary : WEIGHT.back, {
    about: [node],
    values: { node, downMs, ...(hasRival ? { other: rival } : {}), ...(primary === null ? {} : { other: primary }) },
    facts: [
      roleFact(role),
      { is: 'restarted', node, downMs },
      ...(hasRival ? [{ is: 'primary', node: rival } as const] : []),
      ...(code === 'back.empty' ? [{ is: 'empty', node } as const] : []),
    ],
    causes: causesOfExit(runHistory, node, endedMs),
  });
};

const promoted = (runHistory: RunHistory, role: Role, old: string | null): DraftStep => {
  const { node, atMs } = role;
  const isRecent = (step: DraftStep, withinMs: number): boolean => atMs - step.atMs <= withinMs;
  const nodes = old === null ? [node] : [node, old];
  const order =
    runHistory.last(
      ['operated', 'endpointMoved'],
      atMs,
      (step) => isRecent(step, ORDER_MS) && step.about.includes(node),
    ) ?? stepsBehind(runHistory, { is: 'ordered', nodes, atMs }).at(-1);
  const election = runHistory.last(
    ['elected', 'forced'],
    atMs,
    (step) => isRecent(step, FAILOVER_MS) && (!runHistory.isInCluster(node) || step.about[0] === node),
  );
  if (runHistory.isInCluster(node) && election === undefined)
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
          ...stepsBehind(runHistory, {
            is: 'silent',
            nodes: nodes.slice(1),
            peers: [node],
            atMs,
            sinceMs: atMs - ORDER_MS,
          }),
        ]
      : [election];
  const before = runHistory.roleAt(node, justBefore(atMs));
  const { isEmpty = false, atMs: sinceMs = 0 } = before ?? {};
  const hasSynced = runHistory
    .all('synced')
    .some((one) => one.node === node && one.atMs >= sinceMs && one.atMs <= atMs);
  const { code, facts } =
    isEmpty && !hasSynced && !runHistory.isInCluster(node)
      ? { code: 'promoted.empty' as const, facts: [{ is: 'empty', node } as const] }
      : old === null
        ? { code: 'promoted.alone' as const, facts: [] }
        : succession(runHistory, role, old);
  const isMoved = code === 'promoted' && !hasSynced && before !== null && hasLeftShard(runHistory, before);
  const moves = isMoved ? stepsBehind(runHistory, { is: 'ordered', nodes: [node], atMs: sinceMs }) : [];
  return draft(role, isMoved ? 'promoted.moved' : code, WEIGHT.promoted, {
    about: nodes,
    values: old === null ? { node } : { node, other: old },
    tone: isOneOf({ code }, ['promoted.rival']) ? 'outage' : 'plain',
    facts: [roleFact(role), { is: 'replica', node, of: old, atMs: justBefore(atMs) }, ...facts],
    causes: [...causes, ...moves],
  });
};

/**
 * Whether this role change moved a cluster replica to another shard. It did if the replication history of the nodes
 * shows no connection between the replica's old primary and its new one.
 */
const hasLeftShard = (runHistory: RunHistory, { node, atMs, primary, change }: Role): boolean => {
  const former = runHistory.roleAt(node, justBefore(atMs))?.primary ?? null;
  const hasFollowed = (one: string, other: string): boolean =>
    runHistory.all('role').some((role) => role.node === one && role.primary === other && role.atMs < atMs);
  if (
    !runHistory.isInCluster(node) ||
    change !== 'unchanged' ||
    former === null ||
    primary === null ||
    former === primary
  )
    return false;
  const isOfShard = (other: string): boolean =>
    other === primary || hasFollowed(primary, other) || hasFollowed(other, primary);
  return !isOfShard(former) && !runHistory.dataNodes.some((other) => hasFollowed(node, other) && isOfShard(other));
};

/**
 * Classifies a promotion by the old primary's state: down, paused, or still a primary. An old primary that steps down
 * immediately does not count as a second primary.
 */
const succession = (
  runHistory: RunHistory,
  { node, atMs }: Role,
  old: string,
): { readonly code: StepCode; readonly facts: readonly StepFact[] } => {
  const isPrimaryAt = (ms: number): boolean => runHistory.roleAt(old, ms)?.isPrimary === true;
  if (!isPrimaryAt(atMs) || !isPrimaryAt(atMs + ORDER_MS)) return { code: 'promoted', facts: [] };
  // A node that restarted with a new cluster ID no longer owns the slots.
  const endedMs = runHistory.all('ended').findLast((one) => one.node === old && one.atMs <= atMs)?.atMs ?? Infinity;
  if (runHistory.all('newId').some((one) => one.node === old && one.atMs >= endedMs && one.atMs <= atMs))
    return { code: 'promoted', facts: [] };
  const rival: StepFact = { is: 'primary', node: old };
  if (runHistory.isPaused(old, atMs)) return { code: 'promoted.paused', facts: [rival, { is: 'paused', node: old }] };
  if (runHistory.isInCluster(node))
    return { code: 'promoted.rival.slots', facts: [rival, { is: 'sameSlots', node, other: old }] };
  const primaries = runHistory.primariesAt(atMs);
  return primaries.length === 2
    ? { code: 'promoted.rival.two', facts: [rival, deployedAt(runHistory, atMs)] }
    : { code: 'promoted.rival', facts: [rival] };
};

export const deployedAt = (runHistory: RunHistory, atMs: number): StepFact & { readonly is: 'deployed' } => ({
  is: 'deployed',
  primaries: runHistory.primariesAt(atMs),
  replicas: runHistory.dataNodes.filter((node) => runHistory.roleAt(node, atMs)?.isPrimary === false).length,
  sentinels: runHistory.sentinels.filter((node) => runHistory.isUp(node, atMs)).length,
});

const demoted = (runHistory: RunHistory, role: Role): DraftStep => {
  const { node, atMs, primary } = role;
  const promotion = runHistory.replacementOf(node, atMs);
  const since = promotion?.atMs ?? atMs - ORDER_MS;
  const back = runHistory.last(['back'], atMs, (step) => step.atMs >= since && step.about.includes(node));
  const own = runHistory.last(['promoted'], atMs, ({ about }) => about.includes(node));
  const wasRival = own !== undefined && isOneOf(own, ['promoted.rival', 'promoted.paused']);
  return draft(role, 'demoted', wasRival || back !== undefined ? WEIGHT.rivalDemoted : WEIGHT.demoted, {
    about: [node],
    values: { node, other: primary ?? phrase('found.nobody') },
    facts: [{ is: 'primary', node, atMs: justBefore(atMs) }, roleFact(role)],
    causes: [
      wasRival ? own : promotion,
      back,
      ...endsOf(runHistory, faultsOf(runHistory, [promotion]), atMs).filter((end) => end.atMs >= since),
      ...stepsBehind(runHistory, { is: 'ordered', nodes: [node], atMs }),
    ],
  });
};

/**
 * Returns the steps that made a replica sync. The cause is a restart or role change of the replica or its primary. If
 * there was none, it is a fault that broke their replication link.
 */
export const causesOfSync = (runHistory: RunHistory, node: string, atMs: number): readonly DraftStep[] => {
  const sinceMs = runHistory.all('synced').findLast((one) => one.node === node && one.atMs < atMs)?.atMs ?? 0;
  const primary = runHistory.lastRoleAt(node, atMs)?.primary ?? node;
  const change = runHistory.last(
    ['demoted', 'back', 'promoted'],
    atMs,
    ({ about: [own], atMs: ms }) => ms >= sinceMs && (own === node || own === primary),
  );
  return change === undefined
    ? stepsBehind(runHistory, { is: 'unsynced', nodes: [node], peers: [primary], atMs, sinceMs })
    : [change];
};

/** Adds a step for each full sync and partial resync, except the initial syncs. */
export const addSyncSteps = (runHistory: RunHistory): void => {
  for (const milestone of runHistory.all('synced')) {
    const { node, atMs, isFull } = milestone;
    const causes = causesOfSync(runHistory, node, atMs);
    const code = isFull ? 'fullSync' : 'partialSync';
    // A replica's first sync happens anyway, so it is not attributed to a plan step.
    const isFirst = runHistory.all('synced').find((one) => one.node === node) === milestone;
    if (causes.every(({ planIndexes }) => isFirst && planIndexes.length > 0)) continue;
    const isRepeated = runHistory.last([code], atMs, ({ about }) => about.includes(node)) !== undefined;
    runHistory.add(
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
export const addMigrationSteps = (runHistory: RunHistory): void => {
  for (const milestone of runHistory.all('migrating')) {
    const { node, slot, atMs } = milestone;
    const isRepeated = runHistory.last(['migrating'], atMs) !== undefined;
    runHistory.add(
      draft(milestone, 'migrating', isRepeated ? WEIGHT.repeated : WEIGHT.migrating, {
        about: [node],
        values: { node, slot },
        facts: [{ is: 'migrating', node, slot }],
        causes: stepsBehind(runHistory, { is: 'migrated', nodes: runHistory.dataNodes, atMs }),
      }),
    );
  }
  for (const move of runHistory.steps.filter(({ code }) => code === 'moveSlots'))
    for (const error of ['ASK', 'MOVED'] as const) {
      const reply = runHistory.all(error).find(({ node, atMs }) => atMs > move.atMs && move.about.includes(node));
      if (reply === undefined || runHistory.steps.some(({ event }) => event === reply.event)) continue;
      const { node } = reply;
      const facts: readonly StepFact[] = [{ is: 'replied', node, error }];
      const code = error === 'ASK' ? 'ask' : 'moved';
      const weight = runHistory.last([code], reply.atMs) === undefined ? WEIGHT.redirected : WEIGHT.repeated;
      runHistory.add(draft(reply, code, weight, { about: [node], values: { node }, facts, causes: [move] }));
    }
};

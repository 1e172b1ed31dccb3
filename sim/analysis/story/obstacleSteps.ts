/**
 * Builds the explanation steps for obstacles to recovery: servers that reject sentinels' commands, lost node IDs,
 * replicas that cannot sync, and proxy routing.
 */
import { MS_PER_SECOND } from '../../../engine/core/units.ts';
import type { EventOf } from '../../world/events/domainEvent.ts';
import { groupBy } from '../../base/groupBy.ts';
import { LATE_MS } from '../outcome/spans.ts';
import type { StepCode } from '../../base/text/stepPhrases.ts';
import { phrase } from '../../base/text/phrase.ts';
import { amountText, duration } from '../../base/text/formatValues.ts';
import { sizeModelIn, sizeTimesOf } from '../../model/topology/size.ts';
import { type RunHistory } from './runHistory.ts';
import { causesOfSync } from './nodeSteps.ts';
import { type DraftStep, draft, justBefore } from './step.ts';
import type { StepFact } from '../../model/results/explanation.ts';
import { causesOfExit, stepsBehind } from './symptoms.ts';

/**
 * The importance of each kind of explanation step. Root causes rank above a blocked failover, which is often their
 * effect.
 */
const WEIGHT = { root: 93, loop: 92, several: 85, overflowed: 76, flushed: 75, syncBegan: 61, routed: 34 } as const;
/** The number of consecutive sync failures after which a replica is reported as unable to sync. */
const FAILURES_MIN = 3;

const addBlocker = (runHistory: RunHistory, step: DraftStep, untilMs: number): DraftStep => {
  const added = runHistory.add({ ...step, part: 'blocker', tone: 'outage' });
  runHistory.untilMs.set(added, untilMs);
  return added;
};

/** Adds the steps for obstacles to recovery. The role change steps must have been added first. */
export const addObstacleSteps = (runHistory: RunHistory): void => {
  addSentinelRefusals(runHistory);
  addIdentitySteps(runHistory);
  for (const role of runHistory.all('role')) addLoop(runHistory, role);
  addProxySteps(runHistory);
};

const addSentinelRefusals = (runHistory: RunHistory): void => {
  for (const same of groupBy(runHistory.all('orderRefused'), ({ other, command }) => `${other} ${command}`)) {
    const [{ node, other, command, error, atMs }] = same;
    const isRenamed = runHistory.scenario.topology.processes.some(
      ({ name, directives }) =>
        name === other &&
        directives.some(([word, from = '']) => word === 'rename-command' && from.toUpperCase() === command),
    );
    const change = runHistory.all('role').find((role) => role.node === other && role.atMs > (same.at(-1)?.atMs ?? 0));
    const step = draft({ atMs }, isRenamed ? 'orderRefused.renamed' : 'orderRefused', WEIGHT.root, {
      about: [other, node],
      values: { node, other, command, error },
      facts: [{ is: 'refusedOrder', node, other, error }],
      causes: [runHistory.last(['elected', 'forced'], atMs, ({ about }) => about[0] === node)],
    });
    addBlocker(runHistory, step, change?.atMs ?? runHistory.endMs);
  }
  for (const same of groupBy(runHistory.all('pingRefused'), ({ error }) => error)) {
    const [{ node, other, error, atMs }] = same;
    const lastMs = same.at(-1)?.atMs ?? atMs;
    if (lastMs - atMs < LATE_MS || isReplacedAnyway(runHistory, other, atMs)) continue;
    const step = draft({ atMs }, 'pingRefused', WEIGHT.root, {
      about: [other, node],
      values: { node, other, error },
      facts: [{ is: 'refusedPing', node, other, error }],
      causes: stepsBehind(runHistory, { is: 'refusing', nodes: [other], atMs }),
    });
    // A sentinel that never got a valid reply from the primary has not discovered its replicas. That keeps blocking a
    // failover even after the primary has gone.
    const isFromStart = runHistory.all('replicaFound').every((found) => found.node !== node);
    addBlocker(runHistory, step, isFromStart ? runHistory.endMs : lastMs);
  }
};

/** Returns whether a primary had already been marked down by `atMs`, and was then replaced. */
const isReplacedAnyway = (runHistory: RunHistory, primary: string, atMs: number): boolean => {
  const suspicion = runHistory.all('suspected').findLast((one) => one.other === primary && one.atMs < atMs);
  return runHistory.first(['promoted'], suspicion?.atMs ?? Infinity, ({ about }) => about[1] === primary) !== undefined;
};

/** Returns the steps that gave a node its role at `atMs`: a command, or its configuration at a restart. */
const causesOfRole = (runHistory: RunHistory, node: string, atMs: number): readonly (DraftStep | undefined)[] => [
  runHistory.last(['back', 'demoted'], atMs, ({ about }) => about[0] === node),
  ...stepsBehind(runHistory, { is: 'ordered', nodes: [node], atMs }),
];

const addIdentitySteps = (runHistory: RunHistory): void => {
  for (const role of runHistory.all('role')) {
    const { node, primary, atMs } = role;
    if (primary !== node || runHistory.roleAt(node, justBefore(atMs))?.primary === node) continue;
    const step = draft({ atMs }, 'followsItself', WEIGHT.root, {
      about: [node],
      values: { node },
      facts: [{ is: 'replica', node, of: node }],
      causes: causesOfRole(runHistory, node, atMs),
    });
    const next = runHistory.all('role').find((one) => one.node === node && one.atMs > atMs && one.primary !== node);
    addBlocker(runHistory, step, next?.atMs ?? runHistory.endMs);
  }
  for (const { node, atMs } of runHistory.all('newId')) {
    const endedMs = runHistory.all('ended').findLast((one) => one.node === node && one.atMs <= atMs)?.atMs ?? atMs;
    const primaries = runHistory.primariesAt(justBefore(endedMs));
    const isAlone = primaries.length === 1 && primaries[0] === node;
    const step = draft({ atMs }, isAlone ? 'newId.alone' : 'newId', WEIGHT.root, {
      about: [node],
      values: { node },
      facts: [{ is: 'newId', node }],
      causes: causesOfExit(runHistory, node, endedMs),
    });
    const promotion = runHistory.first(['promoted'], endedMs, ({ about }) => about[1] === node);
    // A new node ID blocks no writes if the node was a replica, or a primary that has already been replaced.
    if (primaries.includes(node) && (promotion?.atMs ?? Infinity) > atMs)
      addBlocker(runHistory, step, promotion?.atMs ?? runHistory.endMs);
    else runHistory.add(step);
  }
};

/** Adds a step if two nodes stay replicas of each other. In a planned failover, that lasts only for a moment. */
const addLoop = (runHistory: RunHistory, { node, primary: other, atMs }: EventOf<'role'>): void => {
  if (runHistory.isCluster || other === null || other === node || runHistory.roleAt(other, atMs)?.primary !== node)
    return;
  const untilMs = Math.min(
    runHistory.endMs,
    ...[...runHistory.all('role'), ...runHistory.all('ended')]
      .filter((one) => [node, other].includes(one.node) && one.atMs > atMs)
      .map((one) => one.atMs),
  );
  if (untilMs - atMs < LATE_MS) return;
  const step = draft({ atMs }, 'followsItself.loop', WEIGHT.root, {
    about: [node, other],
    values: node < other ? { node, other } : { node: other, other: node },
    facts: [
      { is: 'replica', node, of: other },
      { is: 'replica', node: other, of: node },
    ],
    causes: causesOfRole(runHistory, node, atMs),
  });
  addBlocker(runHistory, step, untilMs);
};

const addProxySteps = (runHistory: RunHistory): void => {
  for (const [{ node, other, count, atMs }] of groupBy(
    runHistory.all('connectionsKept'),
    ({ other, atMs }) => `${other} ${atMs}`,
  )) {
    const nextMs =
      runHistory.all('role').find((role) => role.node === other && role.atMs > atMs)?.atMs ?? runHistory.endMs;
    const refusals = runHistory
      .all('READONLY')
      .filter((one) => one.node === other && one.atMs > atMs && one.atMs <= nextMs);
    if (refusals.length < 2) continue;
    const step = draft({ atMs }, 'connectionsKept', WEIGHT.root, {
      about: [node, other],
      values: { node, other, count },
      facts: [{ is: 'keptConnections', node, other, count }],
      causes: [runHistory.last(['demoted', 'back'], atMs, ({ about }) => about[0] === other)],
    });
    addBlocker(runHistory, step, refusals.at(-1)?.atMs ?? atMs);
  }
  for (const same of groupBy(runHistory.all('routed'), ({ node }) => node))
    for (const [index, route] of same.entries()) addRoute(runHistory, route, same[index + 1]?.atMs ?? runHistory.endMs);
};

const addRoute = (runHistory: RunHistory, route: EventOf<'routed'>, untilMs: number): void => {
  const { node, servers, atMs } = route;
  const cause = runHistory.last(['promoted', 'back'], atMs, ({ about }) => servers.includes(about[0] ?? ''));
  const common = { about: [node, ...servers], facts: [{ is: 'routes', node, servers }] as readonly StepFact[] };
  // Skip the initial routes, since a proxy treats all servers as up until their first health check.
  if (untilMs - atMs < LATE_MS || (servers.length > 0 && cause === undefined && untilMs < runHistory.endMs)) return;
  if (servers.length === 0) {
    if (untilMs >= runHistory.endMs && runHistory.primariesAt(untilMs).length > 0)
      addBlocker(runHistory, draft(route, 'routed.none', WEIGHT.root, { ...common, values: { node } }), untilMs);
    return;
  }
  if (servers.length === 1 && cause === undefined) return;
  const several = runHistory.last(
    ['routed.several'],
    atMs,
    (one) => one.about[0] === node && runHistory.untilMs.get(one) === atMs,
  );
  const code = servers.length > 1 ? 'routed.several' : several === undefined ? 'routed' : 'routed.only';
  const step = draft(route, code, servers.length > 1 ? WEIGHT.several : WEIGHT.routed, {
    ...common,
    values: { node, servers },
    causes: [cause, several],
  });
  runHistory.untilMs.set(runHistory.add(step), untilMs);
};

/** Adds the steps for running replicas that are still out of sync at the end. The role steps must exist already. */
export const addUnsyncedSteps = (runHistory: RunHistory): void => {
  const { size } = runHistory.report.outcome ?? {};
  for (const loop of size?.loops ?? []) {
    const { node } = loop;
    const firstMs = size?.interruptions.find((interruption) => interruption.node === node)?.atMs ?? runHistory.endMs;
    const { during = 'service' } = size?.interruptions.findLast((interruption) => interruption.node === node) ?? {};
    const attempts = phrase('size.attempts', { cause: phrase(`size.${loop.cause}`), attempts: loop.attempts });
    const needed = loop.cause === 'outputBuffer' ? bufferNeeded(runHistory) : null;
    const step = draft({ atMs: runHistory.endMs }, needed === null ? 'loop' : 'loop.buffer', WEIGHT.loop, {
      about: [node],
      values: { node, work: phrase(`size.work.${during}`), loop: attempts, ...needed },
      facts: [{ is: 'unsynced', node }],
      causes: failedSync(runHistory, node, firstMs - LATE_MS) ?? [
        ...causesOfSync(runHistory, node, firstMs),
        runHistory.first(['ended'], firstMs, ({ about }) => about[0] === node),
      ],
    });
    addBlocker(runHistory, step, runHistory.endMs);
  }
  for (const node of runHistory.missing.filter((name) => size?.loops.every((loop) => loop.node !== name) !== false))
    if (runHistory.knownMs >= runHistory.endMs) addUnsynced(runHistory, node, runHistory.endMs);
};

/**
 * Estimates the replica output buffer that a full sync needs, from the disk and network speeds that the simulation
 * assumes. Returns null if a fault may have changed those speeds.
 */
const bufferNeeded = (runHistory: RunHistory): DraftStep['values'] | null => {
  const model = sizeModelIn(runHistory.scenario.topology);
  if (
    model === null ||
    runHistory.faults.some(({ does, delayMs = Infinity }) => (does === 'delays' || does === 'slows') && delayMs > 1)
  )
    return null;
  const { syncMs } = sizeTimesOf(model, 1, true);
  return { time: duration(syncMs), amount: amountText((model.writeBytesPerSecond * syncMs) / MS_PER_SECOND) };
};

/**
 * Adds the steps for a replica's first failed full sync at or after `fromMs`. A sync counts as failed if it overflowed
 * the primary's output buffer, or if the replica had already flushed its own data for it.
 */
const failedSync = (runHistory: RunHistory, node: string, fromMs: number): readonly DraftStep[] | undefined => {
  const overflow = runHistory.all('overflowed').find(({ other, atMs }) => other === node && atMs >= fromMs);
  const flush = runHistory.all('discarded').find((one) => one.node === node && one.isEarly && one.atMs >= fromMs);
  const atMs = overflow?.atMs ?? flush?.atMs;
  if (atMs === undefined) return undefined;
  const began = runHistory.all('syncBegan').findLast((one) => one.node === node && one.atMs <= atMs);
  const isInSync = runHistory
    .all('synced')
    .some((one) => one.node === node && one.atMs >= (began?.atMs ?? 0) && one.atMs <= atMs);
  const origin = causesOfSync(runHistory, node, began?.atMs ?? atMs);
  const add = (
    when: { readonly atMs: number },
    code: StepCode,
    weight: number,
    rest: Parameters<typeof draft>[3],
  ): readonly DraftStep[] => [runHistory.add(draft(when, code, weight, { about: [node], values: { node }, ...rest }))];
  const causes =
    began === undefined || isInSync
      ? origin
      : add(began, 'syncBegan', WEIGHT.syncBegan, { facts: [{ is: 'syncing', node }], causes: origin });
  if (overflow === undefined)
    return add({ atMs }, 'flushed', WEIGHT.flushed, { tone: 'outage', facts: [{ is: 'flushed', node }], causes });
  const { node: primary, bytes, limitBytes } = overflow;
  return add({ atMs }, 'overflowed', WEIGHT.overflowed, {
    tone: 'outage',
    about: [primary, node],
    values: { node: primary, other: node, amount: amountText(bytes), limit: amountText(limitBytes) },
    facts: [{ is: 'overflowed', node: primary, other: node }],
    causes,
  });
};

/** Adds a step if a replica's syncs kept failing until `endMs`, although its primary was running. */
export const addUnsynced = (runHistory: RunHistory, node: string, endMs: number): DraftStep | undefined => {
  const role = runHistory.roleAt(node, endMs);
  const [other, sinceMs] = role === null ? [null, 0] : [runHistory.primaryOf(role, endMs), role.atMs];
  if (other === null || other === node || !runHistory.isUp(other, endMs)) return undefined;
  const syncedMs = runHistory.all('synced').findLast((one) => one.node === node && one.atMs <= endMs)?.atMs ?? 0;
  const fromMs = Math.max(sinceMs, syncedMs);
  const failures = [...runHistory.all('syncFailed'), ...runHistory.all('connectFailed')]
    .filter((one) => one.node === node && one.atMs >= fromMs && one.atMs <= endMs)
    .sort((left, right) => left.atMs - right.atMs);
  const last = failures.at(-1);
  if (last === undefined || failures.length < FAILURES_MIN) return undefined;
  const known = runHistory.last(['unsynced'], endMs, ({ about, atMs }) => about[0] === node && atMs >= fromMs);
  if (known !== undefined) return known;
  const step = draft({ atMs: last.atMs }, 'unsynced', WEIGHT.loop, {
    about: [node, other],
    values: { node, other, detail: (last.text ?? '').replace(/\.$/, '') },
    facts: [
      { is: 'replica', node, of: other },
      { is: 'unlinked', node, atMs: endMs },
    ],
    causes: failedSync(runHistory, node, fromMs) ?? causesOfSync(runHistory, node, last.atMs),
  });
  // A failing sync affects only redundancy, so the step is not marked as a cause of downtime.
  return runHistory.add({ ...step, tone: 'outage' });
};

/**
 * Builds the explanation steps for obstacles to recovery: servers that reject sentinels' commands, lost node IDs,
 * replicas that cannot sync, and proxy routing.
 */
import { MS_PER_SECOND } from '../../engine/core/units.ts';
import type { EventOf } from '../events/domainEvent.ts';
import { groupBy } from '../groupBy.ts';
import { LATE_MS } from '../outcome/spans.ts';
import type { StepCode } from '../text/stepPhrases.ts';
import { phrase } from '../text/phrase.ts';
import { amountText, duration } from '../text/wording.ts';
import { sizeModelIn, sizeTimesOf } from '../topology/size.ts';
import { type Course } from './course.ts';
import { behindSync } from './nodeSteps.ts';
import { type Draft, draft, justBefore } from './step.ts';
import type { StepFact } from '../results/explanation.ts';
import { behindEnd, stepsBehind } from './symptoms.ts';

/** The steps' weights. Root causes rank above the blockers of a failover, which are often their effects. */
const WEIGHT = { root: 93, loop: 92, several: 85, overflowed: 76, flushed: 75, syncBegan: 61, routed: 34 } as const;
/** The number of consecutive sync failures after which a replica is reported as unable to sync. */
const FAILURES_MIN = 3;

const blocker = (course: Course, step: Draft, untilMs: number): Draft => {
  const added = course.add({ ...step, part: 'blocker', tone: 'outage' });
  course.untilMs.set(added, untilMs);
  return added;
};

/** Adds the steps for obstacles to recovery. The role change steps must have been added first. */
export const addObstacleSteps = (course: Course): void => {
  addSentinelRefusals(course);
  addIdentitySteps(course);
  for (const role of course.all('role')) addLoop(course, role);
  addProxySteps(course);
};

const addSentinelRefusals = (course: Course): void => {
  for (const same of groupBy(course.all('orderRefused'), ({ other, command }) => `${other} ${command}`)) {
    const [{ node, other, command, error, atMs }] = same;
    const isRenamed = course.scenario.topology.processes.some(
      ({ name, directives }) =>
        name === other &&
        directives.some(([word, from = '']) => word === 'rename-command' && from.toUpperCase() === command),
    );
    const change = course.all('role').find((role) => role.node === other && role.atMs > (same.at(-1)?.atMs ?? 0));
    const step = draft({ atMs }, isRenamed ? 'orderRefused.renamed' : 'orderRefused', WEIGHT.root, {
      about: [other, node],
      values: { node, other, command, error },
      facts: [{ is: 'refusedOrder', node, other, error }],
      causes: [course.last(['elected', 'forced'], atMs, ({ about }) => about[0] === node)],
    });
    blocker(course, step, change?.atMs ?? course.endMs);
  }
  for (const same of groupBy(course.all('pingRefused'), ({ error }) => error)) {
    const [{ node, other, error, atMs }] = same;
    const lastMs = same.at(-1)?.atMs ?? atMs;
    if (lastMs - atMs < LATE_MS || isReplacedAnyway(course, other, atMs)) continue;
    const step = draft({ atMs }, 'pingRefused', WEIGHT.root, {
      about: [other, node],
      values: { node, other, error },
      facts: [{ is: 'refusedPing', node, other, error }],
      causes: stepsBehind(course, { is: 'refusing', nodes: [other], atMs }),
    });
    // Sentinels that never had a valid reply know no replicas, even after the primary has gone.
    const isFromStart = course.all('replicaFound').every((found) => found.node !== node);
    blocker(course, step, isFromStart ? course.endMs : lastMs);
  }
};

/** Returns whether a primary had already been marked down by `atMs`, and was then replaced. */
const isReplacedAnyway = (course: Course, primary: string, atMs: number): boolean => {
  const suspicion = course.all('suspected').findLast((one) => one.other === primary && one.atMs < atMs);
  return course.first(['promoted'], suspicion?.atMs ?? Infinity, ({ about }) => about[1] === primary) !== undefined;
};

/** Returns the steps that gave a node its role at `atMs`: a command, or its configuration at a restart. */
const behindRole = (course: Course, node: string, atMs: number): readonly (Draft | undefined)[] => [
  course.last(['back', 'demoted'], atMs, ({ about }) => about[0] === node),
  ...stepsBehind(course, { is: 'ordered', nodes: [node], atMs }),
];

const addIdentitySteps = (course: Course): void => {
  for (const role of course.all('role')) {
    const { node, primary, atMs } = role;
    if (primary !== node || course.roleAt(node, justBefore(atMs))?.primary === node) continue;
    const step = draft({ atMs }, 'followsItself', WEIGHT.root, {
      about: [node],
      values: { node },
      facts: [{ is: 'replica', node, of: node }],
      causes: behindRole(course, node, atMs),
    });
    const next = course.all('role').find((one) => one.node === node && one.atMs > atMs && one.primary !== node);
    blocker(course, step, next?.atMs ?? course.endMs);
  }
  for (const { node, atMs } of course.all('newId')) {
    const endedMs = course.all('ended').findLast((one) => one.node === node && one.atMs <= atMs)?.atMs ?? atMs;
    const primaries = course.primariesAt(justBefore(endedMs));
    const isAlone = primaries.length === 1 && primaries[0] === node;
    const step = draft({ atMs }, isAlone ? 'newId.alone' : 'newId', WEIGHT.root, {
      about: [node],
      values: { node },
      facts: [{ is: 'newId', node }],
      causes: behindEnd(course, node, endedMs),
    });
    const promotion = course.first(['promoted'], endedMs, ({ about }) => about[1] === node);
    // A new node ID blocks no writes if the node was a replica, or a primary that has already been replaced.
    if (primaries.includes(node) && (promotion?.atMs ?? Infinity) > atMs)
      blocker(course, step, promotion?.atMs ?? course.endMs);
    else course.add(step);
  }
};

/** Adds a step if two nodes stay replicas of each other. In a planned failover, that lasts only for a moment. */
const addLoop = (course: Course, { node, primary: other, atMs }: EventOf<'role'>): void => {
  if (course.isCluster || other === null || other === node || course.roleAt(other, atMs)?.primary !== node) return;
  const untilMs = Math.min(
    course.endMs,
    ...[...course.all('role'), ...course.all('ended')]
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
    causes: behindRole(course, node, atMs),
  });
  blocker(course, step, untilMs);
};

const addProxySteps = (course: Course): void => {
  for (const [{ node, other, count, atMs }] of groupBy(
    course.all('connectionsKept'),
    ({ other, atMs }) => `${other} ${atMs}`,
  )) {
    const nextMs = course.all('role').find((role) => role.node === other && role.atMs > atMs)?.atMs ?? course.endMs;
    const refusals = course
      .all('READONLY')
      .filter((one) => one.node === other && one.atMs > atMs && one.atMs <= nextMs);
    if (refusals.length < 2) continue;
    const step = draft({ atMs }, 'connectionsKept', WEIGHT.root, {
      about: [node, other],
      values: { node, other, count },
      facts: [{ is: 'keptConnections', node, other, count }],
      causes: [course.last(['demoted', 'back'], atMs, ({ about }) => about[0] === other)],
    });
    blocker(course, step, refusals.at(-1)?.atMs ?? atMs);
  }
  for (const same of groupBy(course.all('routed'), ({ node }) => node))
    for (const [index, route] of same.entries()) addRoute(course, route, same[index + 1]?.atMs ?? course.endMs);
};

const addRoute = (course: Course, route: EventOf<'routed'>, untilMs: number): void => {
  const { node, servers, atMs } = route;
  const cause = course.last(['promoted', 'back'], atMs, ({ about }) => servers.includes(about[0] ?? ''));
  const common = { about: [node, ...servers], facts: [{ is: 'routes', node, servers }] as readonly StepFact[] };
  // Skip the initial routes, since a proxy treats all servers as up until their first health check.
  if (untilMs - atMs < LATE_MS || (servers.length > 0 && cause === undefined && untilMs < course.endMs)) return;
  if (servers.length === 0) {
    if (untilMs >= course.endMs && course.primariesAt(untilMs).length > 0)
      blocker(course, draft(route, 'routed.none', WEIGHT.root, { ...common, values: { node } }), untilMs);
    return;
  }
  if (servers.length === 1 && cause === undefined) return;
  const several = course.last(
    ['routed.several'],
    atMs,
    (one) => one.about[0] === node && course.untilMs.get(one) === atMs,
  );
  const code = servers.length > 1 ? 'routed.several' : several === undefined ? 'routed' : 'routed.only';
  const step = draft(route, code, servers.length > 1 ? WEIGHT.several : WEIGHT.routed, {
    ...common,
    values: { node, servers },
    causes: [cause, several],
  });
  course.untilMs.set(course.add(step), untilMs);
};

/** Adds the steps for running replicas that are still out of sync at the end. The role steps must exist already. */
export const addUnsyncedSteps = (course: Course): void => {
  const { size } = course.report.outcome ?? {};
  for (const loop of size?.loops ?? []) {
    const { node } = loop;
    const firstMs = size?.interruptions.find((one) => one.node === node)?.atMs ?? course.endMs;
    const { during = 'service' } = size?.interruptions.findLast((one) => one.node === node) ?? {};
    const attempts = phrase('size.attempts', { cause: phrase(`size.${loop.cause}`), attempts: loop.attempts });
    const needed = loop.cause === 'outputBuffer' ? bufferNeeded(course) : null;
    const step = draft({ atMs: course.endMs }, needed === null ? 'loop' : 'loop.buffer', WEIGHT.loop, {
      about: [node],
      values: { node, work: phrase(`size.work.${during}`), loop: attempts, ...needed },
      facts: [{ is: 'unsynced', node }],
      causes: failedSync(course, node, firstMs - LATE_MS) ?? [
        ...behindSync(course, node, firstMs),
        course.first(['ended'], firstMs, ({ about }) => about[0] === node),
      ],
    });
    blocker(course, step, course.endMs);
  }
  for (const node of course.missing.filter((name) => size?.loops.every((loop) => loop.node !== name) !== false))
    if (course.knownMs >= course.endMs) addUnsynced(course, node, course.endMs);
};

/**
 * Estimates the output buffer that a full sync needs, from the assumed speeds. Null if a fault may have changed them.
 */
const bufferNeeded = (course: Course): Draft['values'] | null => {
  const model = sizeModelIn(course.scenario.topology);
  if (
    model === null ||
    course.faults.some(({ does, delayMs = Infinity }) => (does === 'delays' || does === 'slows') && delayMs > 1)
  )
    return null;
  const { syncMs } = sizeTimesOf(model, 1, true);
  return { time: duration(syncMs), amount: amountText((model.writeBytesPerSecond * syncMs) / MS_PER_SECOND) };
};

/**
 * Adds the steps for a replica's first full sync from `fromMs` on that overflowed the buffer or left its data flushed.
 */
const failedSync = (course: Course, node: string, fromMs: number): readonly Draft[] | undefined => {
  const overflow = course.all('overflowed').find(({ other, atMs }) => other === node && atMs >= fromMs);
  const flush = course.all('discarded').find((one) => one.node === node && one.isEarly && one.atMs >= fromMs);
  const atMs = overflow?.atMs ?? flush?.atMs;
  if (atMs === undefined) return undefined;
  const began = course.all('syncBegan').findLast((one) => one.node === node && one.atMs <= atMs);
  const isInSync = course
    .all('synced')
    .some((one) => one.node === node && one.atMs >= (began?.atMs ?? 0) && one.atMs <= atMs);
  const origin = behindSync(course, node, began?.atMs ?? atMs);
  const add = (
    when: { readonly atMs: number },
    code: StepCode,
    weight: number,
    rest: Parameters<typeof draft>[3],
  ): readonly Draft[] => [course.add(draft(when, code, weight, { about: [node], values: { node }, ...rest }))];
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
export const addUnsynced = (course: Course, node: string, endMs: number): Draft | undefined => {
  const role = course.roleAt(node, endMs);
  const [other, sinceMs] = role === null ? [null, 0] : [course.primaryOf(role, endMs), role.atMs];
  if (other === null || other === node || !course.isUp(other, endMs)) return undefined;
  const syncedMs = course.all('synced').findLast((one) => one.node === node && one.atMs <= endMs)?.atMs ?? 0;
  const fromMs = Math.max(sinceMs, syncedMs);
  const failures = [...course.all('syncFailed'), ...course.all('connectFailed')]
    .filter((one) => one.node === node && one.atMs >= fromMs && one.atMs <= endMs)
    .sort((left, right) => left.atMs - right.atMs);
  const last = failures.at(-1);
  if (last === undefined || failures.length < FAILURES_MIN) return undefined;
  const known = course.last(['unsynced'], endMs, ({ about, atMs }) => about[0] === node && atMs >= fromMs);
  if (known !== undefined) return known;
  const step = draft({ atMs: last.atMs }, 'unsynced', WEIGHT.loop, {
    about: [node, other],
    values: { node, other, detail: (last.text ?? '').replace(/\.$/, '') },
    facts: [
      { is: 'replica', node, of: other },
      { is: 'unlinked', node, atMs: endMs },
    ],
    causes: failedSync(course, node, fromMs) ?? behindSync(course, node, last.atMs),
  });
  // A failing sync affects only redundancy, so the step is not marked as a cause of downtime.
  return course.add({ ...step, tone: 'outage' });
};

/**
 * Collects from a finished world what its outcome is computed from: each write with its fate, and the service that each
 * client had.
 */
import { type Bytes, keySlot } from '../../engine/index.ts';
import { type Phrase, phrase } from '../text/phrase.ts';
import type { AppRun } from '../app/appRun.ts';
import { commandText } from '../app/failures.ts';
import { worstOf } from './severity.ts';
import type { NodeView } from '../verify/views/nodeView.ts';
import type { Serving } from '../verify/views/serving.ts';
import { describeOperation } from '../client/history.ts';
import type { AppReport, LedgerReport, StrikeReport } from '../report.ts';
import type { World } from '../run/world.ts';
import type { AppService, Service } from './availability.ts';
import type { AcknowledgedWrite, ProbedWrite } from './dataLoss.ts';
import type { Span } from './outcome.ts';
import { type Partition, firstStepMsOf, partitionsOf, separates } from './partitions.ts';
import type { ExecutedWrite } from './probeWrites.ts';
import { LATE_MS, after, covers, discardedSpans, endOf, lengthWithin, unionOf, without } from './spans.ts';
import { type Witness, acknowledgedOf, attemptsOf, serviceOf, spansOf } from './services.ts';
import { instant } from '../text/wording.ts';
import { MICROS_PER_MS } from '../../engine/core/units.ts';
import { type Surroundings, stallsOf } from './stalls.ts';
import { allProcesses } from '../topology/proxies.ts';

/** An application whose last write is more recent than this is still writing. */
const WRITING_MS = 5000;
/** An application that has made no call for this long has stopped trying. */
const IDLE_MS = 5000;

/** A client that is refused usually tries again within this time. */
const QUIET_MS = 2000;

/** A world at the end of its run. */
export interface Ended {
  readonly world: World;
  readonly serving: Serving;
  readonly partitions: readonly Partition[];
  /** When the first step of the plan took effect; Infinity if none did. */
  readonly firstStepMs: number;
  /** When the recovery phase ended. */
  readonly endMs: number;
}

export const endedOf = (world: World, serving: Serving, strikes: readonly StrikeReport[], endMs: number): Ended => ({
  world,
  serving,
  partitions: partitionsOf(strikes, world.scenario.durationMs),
  firstStepMs: firstStepMsOf(strikes),
  endMs,
});

/** Empty if none was lost: then there is nothing to describe. */
export const acknowledgedWrites = (
  { world: { history, observers }, serving }: Ended,
  { lostWrites }: LedgerReport,
): readonly AcknowledgedWrite[] => {
  if (lostWrites.length === 0) return [];
  const lost = new Map(lostWrites.map((write) => [`${write.client} ${write.operation}`, write]));
  return history.operations
    .filter(({ outcome }) => outcome === 'ok')
    .map((operation) => ({
      client: operation.client,
      sentMs: operation.invokedAt / MICROS_PER_MS,
      acknowledgedMs: (operation.completedAt ?? 0) / MICROS_PER_MS,
      executed: observers.ledger.write(operation) ?? null,
      shard: serving.of(operation.key),
      lost: lost.get(`${operation.client} ${describeOperation(operation)}`) ?? null,
    }))
    .sort((left, right) => left.sentMs - right.sentMs);
};

const livingOwner = (world: World, key: Bytes): NodeView | null => {
  const owner = world.observers.clusterWatch.owner(keySlot(key))?.node;
  return owner?.isAlive === true ? owner : null;
};

/** The primary that serves the write's key at the end, if its history lacks the write. */
const primaryWithout = ({ world, serving }: Ended, write: ExecutedWrite): NodeView | null => {
  const { key } = write.operation;
  // The final read asks only for the slots of clients, and a probe may have another.
  const primary = serving.of(key) ?? livingOwner(world, key);
  return primary === null ||
    primary.id === null ||
    world.observers.ledger.moves.passes(primary.id, primary.offset, write)
    ? null
    : primary;
};

export const probedWrites = (ended: Ended): readonly ProbedWrite[] => {
  const writes: ProbedWrite[] = [];
  for (const probe of ended.world.probes)
    for (const { value, invokedAt, completedAt } of acknowledgedOf(probe)) {
      const write = ended.world.probeWrites.find(probe, value);
      if (write === undefined) continue;
      const [sentMs, acknowledgedMs] = [invokedAt / MICROS_PER_MS, completedAt / MICROS_PER_MS];
      writes.push({ id: write.id, sentMs, acknowledgedMs, isLost: primaryWithout(ended, write) !== null });
    }
  return writes;
};

/**
 * An acknowledged write is no service if its primary's history was given up. Writes that a crash of their primary
 * destroyed are data loss only, unless a partition had isolated that primary: it did serve until it crashed.
 */
const isGivenUp = (ended: Ended, write: ExecutedWrite | undefined, atMs: number): boolean => {
  const primary = write === undefined ? null : primaryWithout(ended, write);
  if (write === undefined || primary === null) return false;
  const [from, to] = [write.executedBy.process.machine.name, primary.process.machine.name];
  return (
    !ended.world.nodeLog.crashed.has(write.id) ||
    ended.partitions.some((one) => covers(one, atMs) && separates(one, from, to))
  );
};

export const witnessOf = (ended: Ended): Witness => {
  const { world, serving, firstStepMs, endMs } = ended;
  return {
    history: world.history,
    probes: world.probes,
    workload: world.scenario.workload,
    firstStepMs,
    endMs,
    shardOf: (key) => serving.of(key),
    isDiscarded: (operation, atMs) => isGivenUp(ended, world.observers.ledger.write(operation), atMs),
    isProbeDiscarded: (probe, value, atMs) => isGivenUp(ended, world.probeWrites.find(probe, value), atMs),
  };
};

export const surroundingsOf = ({ world, partitions, endMs }: Ended, app: AppRun): Surroundings => ({
  app: app.name,
  endMs: app.isOutside ? world.scenario.durationMs : endMs,
  nodes: [...world.nodeLog.histories(), ...world.proxies.histories()],
  partitions,
  machineOf: (node) => allProcesses(world.scenario.topology).find(({ name }) => name === node)?.machine ?? node,
});

/** The periods in which an application was not served. Writes that were discarded later count as served. */
const unservedOf = (ended: Ended, app: AppRun, failing: readonly Span[]): readonly Span[] => {
  const { late, waits, firstServedMs, waitingSinceMs } = app.activity();
  const surroundings = surroundingsOf(ended, app);
  const spans = [
    ...failing,
    ...late.map(inMs),
    ...waits.flatMap((wait) => stallsOf(wait, surroundings)),
    ...(waitingSinceMs !== null && waitingSinceMs < ended.endMs - LATE_MS
      ? [{ fromMs: waitingSinceMs, toMs: null }]
      : []),
  ];
  return without(after(unionOf(spans), Math.min(ended.firstStepMs, firstServedMs ?? 0)), app.skipped.map(inMs));
};

const inMs = ([from, to]: readonly [number, number]): Span => ({
  fromMs: from / MICROS_PER_MS,
  toMs: to / MICROS_PER_MS,
});

/** What began the longest outage: a wait that fills most of it, or else its first failure. */
const sourceOf = (ended: Ended, app: AppRun, outages: readonly Span[]): AppReport['outageSource'] => {
  const lengthOf = (spans: readonly Span[], { fromMs, toMs }: Span): number =>
    lengthWithin(unionOf(spans), fromMs, toMs ?? ended.endMs);
  const longest = worstOf(outages, (span) => [Number(span.toMs === null), lengthOf([span], span)]);
  if (longest === undefined) return undefined;
  const { waits, failures } = app.activity();
  const surroundings = surroundingsOf(ended, app);
  const wait = waits.find((one) => 2 * lengthOf(stallsOf(one, surroundings), longest) > lengthOf([longest], longest));
  if (wait !== undefined && wait.route.server !== null)
    return {
      command: commandText(wait.command?.name ?? 'subscribe', wait.command?.keys[0]),
      server: wait.route.server,
    };
  const failure = failures.find(({ atMicros }) => Math.abs(atMicros / MICROS_PER_MS - longest.fromMs) < LATE_MS);
  return failure && { command: failure.command, server: failure.server };
};

/** A period after the deployment had recovered, in which nothing shows whether an outside client wanted anything. */
const quietSpan = ({ world, partitions }: Ended, app: AppRun): Span | undefined => {
  const known = [...app.skipped.map(inMs), ...partitions, ...world.probes.flatMap(({ write }) => spansOf(write))];
  return (app.hasHiddenAttempts ? app.activity().silences : [])
    .map(inMs)
    .find((silence) => lengthWithin(without([silence], known), 0, Infinity) > QUIET_MS);
};

export const appService = (ended: Ended, app: AppRun): AppService => {
  const { outage, firstServedMs, idleSinceMs } = app.activity();
  const shards = attemptsOf(
    witnessOf(ended),
    ended.world.history.operations.filter(({ client, outcome }) => client === app.name && outcome === 'ok'),
  );
  const failing = spansOf(outage);
  // Only a command that succeeds ends an outage. Without commands, nothing shows that it lasts.
  const stoppedMs = outage.isOpen && idleSinceMs !== null && ended.endMs - idleSinceMs > IDLE_MS ? idleSinceMs : null;
  const seen = failing
    .map(({ fromMs, toMs }) => ({ fromMs, toMs: toMs ?? stoppedMs }))
    .filter((span) => endOf(span) >= span.fromMs);
  const outages = [...unservedOf(ended, app, seen), ...shards.flatMap(discardedSpans)];
  const service = serviceOf(ended, app.name, outages, shards, firstServedMs ?? undefined);
  const unmeasured = whyUnmeasured(ended, app, service, stoppedMs);
  return {
    ...service,
    unmeasured,
    source: unmeasured === null ? sourceOf(ended, app, unservedOf(ended, app, seen)) : undefined,
    unservedMs: lengthWithin(unservedOf(ended, app, unmeasured === null ? seen : failing), 0, ended.endMs),
  };
};

/** That a client library has reconnected does not show that the application works again. */
const whyUnmeasured = (ended: Ended, app: AppRun, { outages }: Service, stoppedMs: number | null): Phrase | null => {
  const { world, firstStepMs } = ended;
  const { lastServedMs, lastFailedMs, isListening, gap, lastNode } = app.activity();
  const { untrackedFromMs } = world.applications;
  if (app.isOutside && untrackedFromMs !== null)
    return phrase('unmeasured.untracked', { at: instant(untrackedFromMs) });
  if (lastServedMs === null)
    return phrase(isListening ? 'unmeasured.appListens' : 'unmeasured.appIdle', { app: app.name });
  if (outages.at(-1)?.toMs === null) return null;
  const quiet = quietSpan(ended, app);
  if (quiet !== undefined)
    return phrase('unmeasured.appQuiet', { app: app.name, since: instant(quiet.fromMs), at: instant(endOf(quiet)) });
  if (gap !== undefined)
    return phrase('unmeasured.shardUnused', {
      app: app.name,
      node: gap.server,
      at: instant(gap.fromMicros / MICROS_PER_MS),
    });
  const unfinished = outages.find(
    ({ fromMs, toMs }) => stoppedMs !== null && fromMs < stoppedMs && stoppedMs <= (toMs ?? 0),
  );
  if (stoppedMs !== null && unfinished !== undefined)
    return phrase('unmeasured.appGaveUp', { app: app.name, at: instant(stoppedMs), since: instant(unfinished.fromMs) });
  const sinceMs = Math.max(firstStepMs === Infinity ? 0 : firstStepMs, lastFailedMs ?? 0);
  if (lastServedMs > sinceMs) {
    // A test often ends by reading its data back. That it does so from a primary shows that it has recovered.
    if (app.isOutside && world.views.some(({ name, role }) => name === lastNode && role === 'primary')) return null;
    const lastWrite = world.history.operations.findLast(
      ({ client, outcome }) => client === app.name && outcome === 'ok',
    );
    const wroteMs = lastWrite === undefined ? -Infinity : (lastWrite.completedAt ?? 0) / MICROS_PER_MS;
    const brokeMs = outages.find((span) => endOf(span) > wroteMs)?.fromMs;
    // It was writing when an outage began, and has only read since.
    return brokeMs !== undefined && brokeMs - wroteMs < WRITING_MS && wroteMs <= brokeMs
      ? phrase('unmeasured.appOnlyReads', { app: app.name, at: instant(brokeMs) })
      : null;
  }
  return firstStepMs !== Infinity && lastServedMs <= firstStepMs
    ? phrase('unmeasured.appSilent', { app: app.name, at: instant(firstStepMs) })
    : phrase('unmeasured.appStopped', { app: app.name, at: instant(sinceMs) });
};

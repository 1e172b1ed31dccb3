/**
 * Collects from a finished world what its outcome is computed from: each write with its fate, and the service that each
 * client had.
 */
import { keySlot } from '../../engine/index.ts';
import { type Phrase, phrase } from '../text/phrase.ts';
import type { AppRun } from '../app/appRun.ts';
import type { NodeView } from '../check/views/nodeView.ts';
import type { Serving } from '../check/views/serving.ts';
import { type Operation, describeOperation } from '../client/history.ts';
import { type Outage, PROBE_PERIOD_MS, type ProbeRecord } from '../client/probe.ts';
import type { LedgerReport, StrikeReport } from '../report.ts';
import type { World } from '../run/world.ts';
import type { AppService, ClientService, Service, ZonedService } from './availability.ts';
import type { AcknowledgedWrite, ProbedWrite } from './dataLoss.ts';
import { groupBy } from '../groupBy.ts';
import type { Span } from './outcome.ts';
import { type Partition, partitionsOf, separates } from './partitions.ts';
import type { ExecutedWrite } from './probeWrites.ts';
import {
  type Attempt,
  LATE_MS,
  after,
  covers,
  discardedSpans,
  endOf,
  lengthWithin,
  outagesOf,
  unionOf,
} from './spans.ts';
import { instant } from '../text/wording.ts';
import { MICROS_PER_MS } from '../../engine/core/units.ts';
import { type Surroundings, stallsOf } from './stalls.ts';
import { allProcesses } from '../topology/proxies.ts';

/** An application whose last write is more recent than this is still writing. */
const WRITING_MS = 5000;
/** An application that has made no call for this long has stopped trying. */
const IDLE_MS = 5000;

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
  firstStepMs: Math.min(...strikes.flatMap(({ atMs, resolved }) => (atMs === null || resolved === null ? [] : [atMs]))),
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

/** The primary that serves the write's key at the end, if its history lacks the write. */
const primaryWithout = ({ world, serving }: Ended, write: ExecutedWrite): NodeView | null => {
  const { key } = write.operation;
  // The final read asks only for the slots of clients, and a probe may have another.
  const owner = world.observers.clusterWatch.owner(keySlot(key))?.node;
  const primary = serving.of(key) ?? (owner?.isAlive === true ? owner : null);
  return primary === null ||
    primary.id === null ||
    world.observers.ledger.moves.passes(primary.id, primary.offset, write)
    ? null
    : primary;
};

const acknowledgedOf = ({
  acknowledged: { values, invokedAt, completedAt },
}: ProbeRecord): readonly Record<'value' | 'invokedAt' | 'completedAt', number>[] =>
  values.map((value, index) => ({ value, invokedAt: invokedAt[index] ?? 0, completedAt: completedAt[index] ?? 0 }));

export const probedWrites = (ended: Ended): readonly ProbedWrite[] =>
  ended.world.probes.flatMap((probe) =>
    acknowledgedOf(probe).flatMap(({ value, invokedAt, completedAt }) => {
      const write = ended.world.probeWrites.find(probe, value);
      return write === undefined
        ? []
        : [
            {
              id: write.id,
              sentMs: invokedAt / MICROS_PER_MS,
              acknowledgedMs: completedAt / MICROS_PER_MS,
              isLost: primaryWithout(ended, write) !== null,
            },
          ];
    }),
  );

/**
 * An acknowledged write is no service if its primary's history was given up. Writes that a crash of their primary
 * destroyed are data loss only, unless a partition had isolated that primary: it did serve until it crashed.
 */
const acknowledgedAttempt = (
  ended: Ended,
  write: ExecutedWrite | undefined,
  sentAt: number,
  acknowledgedAt: number,
): Attempt => {
  const { world, partitions, firstStepMs } = ended;
  const [sentMs, atMs] = [sentAt / MICROS_PER_MS, acknowledgedAt / MICROS_PER_MS];
  const primary = write === undefined || atMs < firstStepMs ? null : primaryWithout(ended, write);
  const isDiscarded =
    write !== undefined &&
    primary !== null &&
    (!world.nodeLog.crashed.has(write.id) ||
      partitions.some(
        (one) =>
          covers(one, atMs) && separates(one, write.executedBy.process.machine.name, primary.process.machine.name),
      ));
  return isDiscarded ? { sentMs, servedMs: null, discardedMs: atMs } : { sentMs, servedMs: atMs };
};

const spansOf = ({ spans, openSince }: Outage): readonly Span[] => [
  ...spans.map(([from, to]) => ({ fromMs: from / MICROS_PER_MS, toMs: to / MICROS_PER_MS })),
  ...(openSince === null ? [] : [{ fromMs: openSince / MICROS_PER_MS, toMs: null }]),
];

/** The time that a deployment takes to start is no downtime, unless the plan interferes with it. */
const serviceOf = (
  { firstStepMs }: Ended,
  name: string,
  outages: readonly Span[],
  streams: readonly (readonly Attempt[])[],
  firstServedMs: number | undefined,
): Service => ({
  name,
  outages: after(unionOf(outages), Math.min(firstStepMs, firstServedMs ?? 0)),
  discarded: unionOf(streams.flatMap(discardedSpans)),
});

export const probeService = (ended: Ended, probe: ProbeRecord): ZonedService => {
  const acknowledged = acknowledgedOf(probe);
  const attempts = acknowledged.map(({ value, invokedAt, completedAt }) =>
    acknowledgedAttempt(ended, ended.world.probeWrites.find(probe, value), invokedAt, completedAt),
  );
  // The probe's own record ignores an interruption that ends within its timeout.
  const skipped = acknowledged.flatMap(({ invokedAt, completedAt }, index): readonly Span[] => {
    const dueMs = (acknowledged[index - 1]?.invokedAt ?? invokedAt) / MICROS_PER_MS + PROBE_PERIOD_MS;
    const lateMs = invokedAt / MICROS_PER_MS - dueMs;
    return lateMs > PROBE_PERIOD_MS / 2 && lateMs <= LATE_MS
      ? [{ fromMs: dueMs, toMs: completedAt / MICROS_PER_MS }]
      : [];
  });
  const outages = [...spansOf(probe.write), ...skipped, ...outagesOf(attempts, Infinity)];
  const first = acknowledged[0]?.completedAt;
  return {
    zone: probe.spec.zone,
    ...serviceOf(ended, probe.spec.name, outages, [attempts], first === undefined ? undefined : first / MICROS_PER_MS),
  };
};

/** A client's writes, apart for each shard: in a cluster each is available or not by itself. */
const attemptsOf = (ended: Ended, operations: readonly Operation[]): readonly (readonly Attempt[])[] =>
  groupBy(operations, ({ key }) => ended.serving.of(key)).map((shard) =>
    shard.map((operation) =>
      operation.outcome === 'ok'
        ? acknowledgedAttempt(
            ended,
            ended.world.observers.ledger.write(operation),
            operation.invokedAt,
            operation.completedAt ?? 0,
          )
        : { sentMs: operation.invokedAt / MICROS_PER_MS, servedMs: null },
    ),
  );

/** The built-in and custom clients whose writes the ledger follows. */
export const clientServices = (ended: Ended): readonly ClientService[] => {
  const { history, scenario } = ended.world;
  const decided = history.operations.filter(
    ({ kind, outcome, invokedAt }) =>
      kind !== 'command' && (outcome !== 'pending' || invokedAt / MICROS_PER_MS < ended.endMs - LATE_MS),
  );
  return groupBy(decided, ({ client }) => client)
    .map((operations) => {
      const [{ client, invokedAt }] = operations;
      const shards = attemptsOf(ended, operations);
      const [fromMs, toMs] = [invokedAt / MICROS_PER_MS, (operations.at(-1)?.invokedAt ?? 0) / MICROS_PER_MS];
      const first = operations.find(({ outcome }) => outcome === 'ok')?.completedAt ?? null;
      return {
        zone: scenario.workload.clients.find(({ name }) => name === client)?.zone ?? '',
        fromMs,
        toMs,
        hasMetReplica: 'READONLY' in (history.clients.get(client)?.errors.report() ?? {}),
        resolutionMs: (toMs - fromMs) / Math.min(...shards.map(({ length }) => length)),
        ...serviceOf(
          ended,
          client,
          shards.flatMap((attempts) => outagesOf(attempts)),
          shards,
          first === null ? undefined : first / MICROS_PER_MS,
        ),
      };
    })
    .sort((left, right) => (left.name < right.name ? -1 : 1));
};

export const surroundingsOf = ({ world, partitions }: Ended, app: string): Surroundings => ({
  app,
  nodes: [...world.nodeLog.histories(), ...world.proxies.histories()],
  partitions,
  machineOf: (node) => allProcesses(world.scenario.topology).find(({ name }) => name === node)?.machine ?? node,
});

/** The periods in which an application was not served. Writes that were discarded later count as served. */
const unservedOf = (ended: Ended, app: AppRun, failing: readonly Span[]): readonly Span[] => {
  const { late, waits, firstServedMs, waitingSinceMs } = app.activity();
  const surroundings = surroundingsOf(ended, app.name);
  const spans = [
    ...failing,
    ...late.map(([from, to]) => ({ fromMs: from / MICROS_PER_MS, toMs: to / MICROS_PER_MS })),
    ...waits.flatMap((wait) => stallsOf(wait, surroundings)),
    ...(waitingSinceMs !== null && waitingSinceMs < ended.endMs - LATE_MS
      ? [{ fromMs: waitingSinceMs, toMs: null }]
      : []),
  ];
  return after(unionOf(spans), Math.min(ended.firstStepMs, firstServedMs ?? 0));
};

export const appService = (ended: Ended, app: AppRun): AppService => {
  const { outage, firstServedMs, idleSinceMs } = app.activity();
  const shards = attemptsOf(
    ended,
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
    unservedMs: lengthWithin(unservedOf(ended, app, unmeasured === null ? seen : failing), 0, ended.endMs),
  };
};

/** That a client library has reconnected does not show that the application works again. */
const whyUnmeasured = (
  { world, firstStepMs }: Ended,
  app: AppRun,
  { outages }: Service,
  stoppedMs: number | null,
): Phrase | null => {
  const { lastServedMs, lastFailedMs, isListening, gap, lastNode } = app.activity();
  const { untrackedFromMs } = world.applications;
  if (app.isOutside && untrackedFromMs !== null)
    return phrase('unmeasured.untracked', { at: instant(untrackedFromMs) });
  if (lastServedMs === null)
    return phrase(isListening ? 'unmeasured.appListens' : 'unmeasured.appIdle', { app: app.name });
  if (outages.at(-1)?.toMs === null) return null;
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

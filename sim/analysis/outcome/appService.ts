/**
 * Computes an application's downtime. If the user has named the operations that show progress, as with `--progress`,
 * only those operations count. Otherwise the downtime comes from all of the application's failed or waiting requests.
 */
import { MICROS_PER_MS } from '../../../engine/core/units.ts';
import type { AppRun } from '../../applications/appRun.ts';
import { type AppRequestFailure, commandText, isReplicaWait } from '../../applications/appRequestFailures.ts';
import type { AppWait } from '../../applications/appWaits.ts';
import type { DeclaredWork } from '../../applications/workTracker.ts';
import type { Operation } from '../../world/client/history.ts';
import type { OutageSource } from '../../model/report.ts';
import { type Phrase, phrase } from '../../base/text/phrase.ts';
import { instant } from '../../base/text/formatValues.ts';
import { allProcesses } from '../../model/topology/proxies.ts';
import { type AppService, type ServiceRecord, downtimeOf } from './availability.ts';
import { declaredWorkDowntime, whyUnmatched } from './declaredWork.ts';
import { type FinishedRun, writeEvidenceOf } from './evidence.ts';
import { ObservedWork } from './observedWork.ts';
import { type Span, measured, notMeasured } from '../../model/results/outcome.ts';
import { attemptsOf, serviceOf, spansOf, withoutFirstSyncs } from './services.ts';
import {
  type Attempt,
  LATE_MS,
  after,
  covers,
  discardedOutages,
  endOf,
  inMs,
  lengthWithin,
  unionOf,
  without,
} from './spans.ts';
import { type ReachabilityHistory, stallsOf } from './stalls.ts';
import type { Circumstances } from './workOutages.ts';

/** The maximum number of outages for which the report names the failing command and server. The longest are chosen. */
const SOURCES_MAX = 20;

export const reachabilityOf = (
  { world, partitions, clientsEndMs, endMs }: FinishedRun,
  app: AppRun,
): ReachabilityHistory => ({
  app: app.name,
  endMs: app.isOutside ? clientsEndMs : endMs,
  nodes: [...world.nodeLog.histories(), ...world.proxies.histories()],
  partitions,
  machineOf: (node) => allProcesses(world.scenario.topology).find(({ name }) => name === node)?.machine ?? node,
});

const circumstancesOf = ({ world, partitions, firstStepMs, clientsEndMs }: FinishedRun, app: AppRun): Circumstances => {
  const steps = world.plan
    .reports()
    .flatMap(({ atMs, endedMs, resolved }) => (resolved === null ? [] : [atMs, endedMs]));
  const instants = [...steps, ...app.crashes.spans.map(({ fromMs }) => fromMs)].filter(
    (atMs) => typeof atMs === 'number',
  );
  const probed = world.probes.flatMap(({ write }) => spansOf(write));
  return {
    firstStepMs,
    endMs: app.exitedMs ?? (app.isOutside ? clientsEndMs : world.kernel.now / MICROS_PER_MS),
    disturbances: unionOf([
      ...instants.map((atMs) => ({ fromMs: atMs, toMs: atMs })),
      ...partitions,
      ...after(probed, firstStepMs),
    ]),
    skipped: app.skipped.map(inMs),
  };
};

/**
 * Builds an application's outages from `spans`. Adds the periods in which `operations` were acknowledged but later
 * discarded, and excludes startup and skipped time.
 */
const servedBy = (
  ended: FinishedRun,
  app: AppRun,
  spans: readonly Span[],
  operations: readonly Operation[],
): ServiceRecord & { readonly unserved: readonly Span[] } => {
  const skipped = app.skipped.map(inMs);
  const activity = app.activity();
  const firstServedMs = activity.firstServedMs ?? undefined;
  const afterStart = after(spans, Math.min(ended.firstStepMs, firstServedMs ?? 0));
  const unserved = without(withoutFirstSyncs(ended, afterStart, activity.firstWaits), skipped);
  const shards = attemptsOf(
    writeEvidenceOf(ended),
    operations.filter(({ outcome }) => outcome === 'ok'),
  );
  const failures = unserved.map(({ fromMs }): Attempt => ({ sentMs: fromMs, servedMs: null }));
  const discarded = shards.flatMap((writes) =>
    discardedOutages([...writes, ...failures].sort((left, right) => left.sentMs - right.sentMs)),
  );
  return {
    ...serviceOf(ended, app.name, [...unserved, ...without(discarded, skipped)], shards, firstServedMs),
    unserved,
  };
};

/**
 * Returns the command and server to blame for each of an application's longest outages. A call that hung for most of
 * the outage is blamed first. Without such a call, the first failed request is blamed, unless the outage began with
 * lost writes.
 */
const sourcesOf = (
  { outages, discarded }: ServiceRecord,
  failures: readonly AppRequestFailure[],
  waits: readonly AppWait[],
  reachability: ReachabilityHistory,
): readonly OutageSource[] => {
  const lengthOf = (spans: readonly Span[], { fromMs, toMs }: Span): number =>
    lengthWithin(unionOf(spans), fromMs, toMs ?? reachability.endMs);
  const rankOf = (span: Span): number => (span.toMs === null ? Number.MAX_SAFE_INTEGER : lengthOf([span], span));
  const stalled = waits.map((wait) => {
    const unresumed =
      wait.resumedMs === null && wait.isInterrupted === true ? [{ fromMs: endOf(wait), toMs: null }] : [];
    return { wait, stalls: [...stallsOf(wait, reachability), ...unresumed] };
  });
  const longest = outages.toSorted((left, right) => rankOf(right) - rankOf(left)).slice(0, SOURCES_MAX);
  return longest.flatMap((span): readonly OutageSource[] => {
    const { fromMs } = span;
    const own = failures.filter(({ atMicros }) =>
      covers({ ...span, fromMs: fromMs - LATE_MS }, atMicros / MICROS_PER_MS),
    );
    const [failure] = own;
    const { wait } =
      stalled.find(({ wait: one, stalls }) => {
        const isAfterFailure = typeof failure?.command === 'string' && one.fromMs > failure.atMicros / MICROS_PER_MS;
        const isFirst = !isAfterFailure && stalls.some((stall) => covers(stall, fromMs + LATE_MS));
        return isFirst && 2 * lengthOf(stalls, span) > lengthOf([span], span);
      }) ?? {};
    const sourceOn = (server: string, command: string | null): readonly OutageSource[] => {
      const last = own.findLast((candidate) => candidate.server === server);
      // Report the server's error only if requests to that server kept failing for most of the outage.
      const isLasting =
        last !== undefined && 2 * (last.atMicros / MICROS_PER_MS - fromMs) + LATE_MS > lengthOf([span], span);
      return [{ fromMs, command, server, ...(isLasting && last.error !== undefined && { error: last.error }) }];
    };
    if (typeof wait?.route.server === 'string')
      return sourceOn(wait.route.server, commandText(wait.subject.split(' ')[0] ?? '', wait.command?.keys[0]));
    const isDiscardedFirst = discarded.some((lost) => covers(lost, fromMs));
    return failure === undefined || isDiscardedFirst ? [] : sourceOn(failure.server, failure.command);
  });
};

/**
 * Returns why an application's downtime cannot be measured at all, for example because none of its requests succeeded.
 * Returns null if there is no such reason.
 */
const whyUnmeasurable = ({ world }: FinishedRun, app: AppRun): Phrase | null => {
  const { untrackedFromMs } = world.applications;
  const { lastServedMs, isListening } = app.activity();
  if (app.isOutside && untrackedFromMs !== null)
    return phrase('unmeasured.untracked', { at: instant(untrackedFromMs) });
  if (lastServedMs !== null || app.declared.some(({ successes }) => successes.length > 0)) return null;
  return phrase(isListening ? 'unmeasured.appListens' : 'unmeasured.appIdle', { app: app.name });
};

const isEndless = ({ outages }: ServiceRecord): boolean => outages.at(-1)?.toMs === null;

/** Computes an application's outages. Throws `ApplicationError` for a `--progress` pattern that matches nothing. */
export const appService = (ended: FinishedRun, app: AppRun): AppService => {
  const [circumstances, reachability] = [circumstancesOf(ended, app), reachabilityOf(ended, app)];
  const unseen = whyUnmatched(ended, app) ?? whyUnmeasurable(ended, app);
  const finished = (service: ReturnType<typeof servedBy>, doubt: Phrase | null): Omit<AppService, 'sources'> => ({
    ...service,
    unmeasured: unseen ?? (isEndless(service) ? null : doubt),
    unservedMs: lengthWithin(service.unserved, 0, reachability.endMs),
  });
  // Ignore a `--progress` operation that this application instance never ran. Another instance may be the one that runs
  // it, for example because that instance holds a lock.
  const works = app.isRecordingOver ? [] : app.declared.filter(({ isMatched }) => isMatched);
  const observed = new ObservedWork(ended, app, circumstances, reachability);
  const all = ended.world.history.operations.filter(({ client }) => client === app.name);
  const seen = servedBy(ended, app, observed.spans, all);
  if (works.length === 0) {
    const { failures, waits } = app.activity();
    const sources = sourcesOf(seen, failures, waits, reachability);
    return { ...finished(seen, observed.doubt(seen.outages)), sources, unresumed: observed.unresumed(seen.outages) };
  }
  // If the application reports its progress itself, it is unknown which writes belong to that work, so use all its
  // writes.
  const operationsOf = (work: DeclaredWork): readonly Operation[] => (work.isReported ? all : work.operations);
  const declared = works.map((work) => declaredWorkDowntime(ended, app, work, circumstances, reachability));
  const service = servedBy(
    ended,
    app,
    declared.flatMap(({ spans }) => spans),
    [...new Set(works.flatMap(operationsOf))].sort((left, right) => left.invokedAt - right.invokedAt),
  );
  // A late WAIT is not part of the declared work, but holds up the commands that follow it.
  const failures = [
    ...declared.flatMap((downtime) => downtime.failures),
    ...app.activity().failures.filter(isReplicaWait),
  ].sort((left, right) => left.atMicros - right.atMicros);
  return {
    ...finished(service, declared.find(({ doubt }) => doubt !== null)?.doubt ?? null),
    sources: sourcesOf(service, failures, [], reachability),
    otherWork: isEndless(service) ? null : observed.trouble(seen.outages),
    unresumed: observed.unresumedDeclared(unionOf([...service.outages, ...seen.outages])),
    progress: declared.map(({ work, spans, doubt }) => {
      const own = servedBy(ended, app, spans, operationsOf(work));
      const { unmeasured } = finished(own, doubt);
      const repairMs = ended.world.repairs ? ended.clientsEndMs : Infinity;
      const downtime = unmeasured === null ? measured(downtimeOf(own.outages, repairMs)) : notMeasured(unmeasured);
      return { work: work.title, successes: work.successes.length, downtime };
    }),
  };
};

/** The downtime of an application, from what it attempted, and the reason if that shows too little. */
import { MICROS_PER_MS } from '../../engine/core/units.ts';
import type { AppRun } from '../app/appRun.ts';
import { commandText } from '../app/failures.ts';
import { type Streak, type WorkKind, isRegular } from '../app/workKinds.ts';
import type { AppReport } from '../report.ts';
import { type Phrase, phrase } from '../text/phrase.ts';
import { instant } from '../text/wording.ts';
import { allProcesses } from '../topology/proxies.ts';
import type { AppService, Service } from './availability.ts';
import { type Ended, witnessOf } from './evidence.ts';
import type { Span } from './outcome.ts';
import { attemptsOf, serviceOf, spansOf } from './services.ts';
import { worstOf } from './severity.ts';
import {
  type Attempt,
  LATE_MS,
  after,
  covers,
  discardedOutages,
  endOf,
  lengthWithin,
  unionOf,
  without,
} from './spans.ts';
import { type Surroundings, isLeftFreely, stallsOf } from './stalls.ts';

/** An application whose last write is more recent than this is still writing. */
const WRITING_MS = 5000;
/** An application that has made no call for this long has stopped trying. */
const IDLE_MS = 5000;

/** A client that is refused usually tries again within this time. */
const QUIET_MS = 2000;

export const surroundingsOf = ({ world, partitions, clientsEndMs, endMs }: Ended, app: AppRun): Surroundings => ({
  app: app.name,
  endMs: app.isOutside ? clientsEndMs : endMs,
  nodes: [...world.nodeLog.histories(), ...world.proxies.histories()],
  partitions,
  machineOf: (node) => allProcesses(world.scenario.topology).find(({ name }) => name === node)?.machine ?? node,
});

/** The periods in which an application was not served. Writes that were discarded later count as served. */
const unservedOf = (ended: Ended, app: AppRun, failing: readonly Span[]): readonly Span[] => {
  const { late, waits, kinds, unheard, firstServedMs, waitingSinceMs } = app.activity();
  const surroundings = surroundingsOf(ended, app);
  const spans = [
    ...failing,
    ...late.map(inMs),
    ...stalledUnheard(kinds.all, unheard.map(inMs)),
    ...[...kinds.refusals].map(({ fromMicros, toMicros }) => inMs([fromMicros, toMicros])),
    ...waits.filter((wait) => !isLeftFreely(wait, surroundings)).flatMap((wait) => stallsOf(wait, surroundings)),
    ...(waitingSinceMs !== null && waitingSinceMs < ended.endMs - LATE_MS
      ? [{ fromMs: waitingSinceMs, toMs: null }]
      : []),
  ];
  const proven = unionOf(spans);
  // A library may close all its connections after a failure on one of them.
  const left = waits
    .filter((wait) => isLeftFreely(wait, surroundings))
    .flatMap((wait) => stallsOf(wait, surroundings))
    .filter(({ fromMs }) => proven.some((span) => span.fromMs <= fromMs + LATE_MS && fromMs <= endOf(span) + LATE_MS));
  const outages = unionOf([...proven, ...left]);
  // Other work that succeeds does not end the outage of regular work.
  const stopped = kinds.all
    // Work that also pauses without an outage, as that under a contended lock does, is not overdue.
    .filter(({ paused }) => paused.every(({ served }) => outageAfter(served, outages) !== undefined))
    .flatMap(({ paused }) => paused)
    .flatMap(({ served, untilMicros }) => {
      const outage = outageAfter(served, outages);
      const toMs = untilMicros / MICROS_PER_MS;
      if (outage === undefined || toMs <= endOf(outage) + Math.max(dueWithinMs(served), LATE_MS)) return [];
      const isReplaced = kinds.all.some((other) => standsIn(other, outage, toMs - dueWithinMs(served)));
      return isReplaced ? [] : [{ fromMs: outage.fromMs, toMs }];
    });
  return without(
    after(unionOf([...outages, ...stopped]), Math.min(ended.firstStepMs, firstServedMs ?? 0)),
    app.skipped.map(inMs),
  );
};

/** Other work may go on meanwhile, and libraries ask sentinels in the background: silence counts if regular work stops with it. */
const stalledUnheard = (kinds: readonly WorkKind[], unheard: readonly Span[]): readonly Span[] =>
  kinds
    .flatMap(({ paused }) => paused)
    .flatMap(({ served, untilMicros }) => {
      const wait = outageAfter(served, unheard);
      const pause = inMs([served.toMicros, untilMicros]);
      return wait === undefined || wait.fromMs < pause.fromMs - LATE_MS
        ? []
        : [{ fromMs: Math.max(wait.fromMs, pause.fromMs), toMs: Math.min(endOf(wait), endOf(pause)) }];
    });

/** Regular work is overdue after two of its usual intervals. */
const dueWithinMs = ({ fromMicros, toMicros, count }: Streak): number =>
  (2 * (toMicros - fromMicros)) / (count - 1) / MICROS_PER_MS;

/** Work that begins after an outage and lasts until overdue work goes on takes its place, as when a cache is refilled. */
const standsIn = ({ served, paused }: WorkKind, outage: Span, untilMs: number): boolean => {
  const streaks = [...paused.map((one) => one.served), ...(served === null ? [] : [served])];
  const index = streaks.findIndex(({ fromMicros }) => fromMicros / MICROS_PER_MS > outage.fromMs);
  const [before, next] = [streaks[index - 1], streaks[index]];
  if (next === undefined || (before !== undefined && outageAfter(before, [outage]) !== undefined)) return false;
  const span = inMs([next.fromMicros, next.toMicros]);
  return next.count > 2 && span.fromMs <= endOf(outage) + LATE_MS && endOf(span) >= untilMs;
};

/** The outage at which regular work stopped. */
const outageAfter = (work: Streak, outages: readonly Span[]): Span | undefined => {
  const lastMs = work.toMicros / MICROS_PER_MS;
  return outages.find((span) => lastMs < endOf(span) && span.fromMs <= lastMs + dueWithinMs(work));
};

const inMs = ([from, to]: readonly [number, number]): Span => ({
  fromMs: from / MICROS_PER_MS,
  toMs: to / MICROS_PER_MS,
});

/** What began the longest outage: a wait that fills most of it from its start, or else its first failure, unless discarded writes came before. */
const sourceOf = (ended: Ended, app: AppRun, { outages, discarded }: Service): AppReport['outageSource'] => {
  const lengthOf = (spans: readonly Span[], { fromMs, toMs }: Span): number =>
    lengthWithin(unionOf(spans), fromMs, toMs ?? ended.endMs);
  const longest = worstOf(outages, (span) => [Number(span.toMs === null), lengthOf([span], span)]);
  if (longest === undefined) return undefined;
  const { waits, failures } = app.activity();
  const surroundings = surroundingsOf(ended, app);
  const isDiscardedFirst = discarded.some((span) => covers(span, longest.fromMs));
  const failure = failures.find(({ atMicros }) => Math.abs(atMicros / MICROS_PER_MS - longest.fromMs) < LATE_MS);
  const wait = waits.find((one) => {
    const stalls = stallsOf(one, surroundings);
    const isAfterFailure =
      failure !== undefined && failure.command !== null && one.fromMs > failure.atMicros / MICROS_PER_MS;
    const isFirst = !isAfterFailure && stalls.some((stall) => covers(stall, longest.fromMs + LATE_MS));
    return isFirst && 2 * lengthOf(stalls, longest) > lengthOf([longest], longest);
  });
  if (wait !== undefined && wait.route.server !== null)
    return { command: commandText(wait.subject.split(' ')[0] ?? '', wait.command?.keys[0]), server: wait.route.server };
  if (isDiscardedFirst) return undefined;
  return failure && { command: failure.command, server: failure.server };
};

/** Why the client may have wanted nothing in a period after the deployment had recovered; null if there is no such period. */
const whyQuiet = ({ world, partitions }: Ended, app: AppRun): Phrase | null => {
  if (!app.isOutside) return null;
  const known = [...app.skipped.map(inMs), ...partitions, ...world.probes.flatMap(({ write }) => spansOf(write))];
  const isLong = (span: Span): boolean => lengthWithin(without([span], known), 0, Infinity) > QUIET_MS;
  const times = (span: Span): Record<'since' | 'at', Phrase> => ({
    since: instant(span.fromMs),
    at: instant(endOf(span)),
  });
  const { silences, endedGaps, failures } = app.activity();
  const silence = silences.map(inMs).find(isLong);
  if (silence !== undefined) return phrase('unmeasured.appQuiet', { app: app.name, ...times(silence) });
  for (const { server: node, fromMicros, toMicros } of endedGaps) {
    const failure = failures.findLast(({ atMicros, command }) => command !== null && atMicros <= toMicros);
    const unused = inMs([Math.max(fromMicros, failure?.atMicros ?? 0), toMicros]);
    if (isLong(unused)) return phrase('unmeasured.shardQuiet', { app: app.name, node, ...times(unused) });
  }
  return null;
};

/** Why one kind of work has not recovered, whatever others did; null if nothing shows that. */
const whyUnresumed = (app: AppRun, outages: readonly Span[]): Phrase | null => {
  const { kinds, unheard, lastServedMs, sources } = app.activity();
  // A consumer that dies in the middle of a job leaves no broken wait behind.
  for (const { key, lastMs } of sources) {
    const outage = outages.find((span) => lastMs < endOf(span) && span.fromMs - lastMs < WRITING_MS);
    if (outage !== undefined && (lastServedMs ?? 0) - endOf(outage) > QUIET_MS)
      return phrase('unmeasured.takingEnded', { app: app.name, key, at: instant(outage.fromMs) });
  }
  for (const { name, served, refused } of kinds.all) {
    const values = { app: app.name, command: name.startsWith('eval') ? 'EVAL/EVALSHA' : name.toUpperCase() };
    if (refused !== null && refused.count > 1) {
      const span = inMs([refused.fromMicros, refused.toMicros]);
      return phrase('unmeasured.workRefused', { ...values, since: instant(span.fromMs), at: instant(endOf(span)) });
    }
    const later = outages.filter(({ fromMs }) => fromMs * MICROS_PER_MS > (served?.fromMicros ?? 0));
    const outage = served !== null && isRegular(served) ? outageAfter(served, later) : undefined;
    if (outage !== undefined && (lastServedMs ?? 0) - endOf(outage) > QUIET_MS)
      return phrase('unmeasured.workEnded', { ...values, at: instant(outage.fromMs) });
    const wait = served !== null && isRegular(served) ? outageAfter(served, unheard.map(inMs)) : undefined;
    if (wait !== undefined && wait.fromMs > (served?.toMicros ?? 0) / MICROS_PER_MS - LATE_MS)
      return phrase('unmeasured.workEnded', { ...values, at: instant(wait.fromMs) });
  }
  return null;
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
  const unserved = unservedOf(ended, app, seen);
  const failures = unserved.map(({ fromMs }): Attempt => ({ sentMs: fromMs, servedMs: null }));
  const discarded = shards.flatMap((writes) =>
    discardedOutages([...writes, ...failures].sort((left, right) => left.sentMs - right.sentMs)),
  );
  const outages = [...unserved, ...without(discarded, app.skipped.map(inMs))];
  const service = serviceOf(ended, app.name, outages, shards, firstServedMs ?? undefined);
  const unmeasured = whyUnmeasured(ended, app, service, stoppedMs);
  return {
    ...service,
    unmeasured,
    source: unmeasured === null ? sourceOf(ended, app, service) : undefined,
    unservedMs: lengthWithin(
      unmeasured === null ? unserved : unservedOf(ended, app, failing),
      0,
      surroundingsOf(ended, app).endMs,
    ),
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
  const doubt = whyQuiet(ended, app) ?? whyUnresumed(app, outages);
  if (doubt !== null) return doubt;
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

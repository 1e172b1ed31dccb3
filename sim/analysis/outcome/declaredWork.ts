/**
 * Computes the downtime of application work that the user has declared, as with `--progress`.
 *
 * Invariant: the downtime of declared work depends only on its own attempts and connections, and on the faults.
 */
import { said } from '../../../engine/core/said.ts';
import { MICROS_PER_MS } from '../../../engine/core/units.ts';
import type { AppRun } from '../../applications/appRun.ts';
import { ApplicationError } from '../../applications/applicationError.ts';
import type { AppRequestFailure } from '../../applications/appRequestFailures.ts';
import type { DeclaredWork } from '../../applications/workTracker.ts';
import { groupBy } from '../../base/groupBy.ts';
import { type Phrase, phrase } from '../../base/text/phrase.ts';
import { instant, listPhrase } from '../../base/text/formatValues.ts';
import type { FinishedRun } from './evidence.ts';
import type { Span } from '../../model/results/outcome.ts';
import { LATE_MS, endOf } from './spans.ts';
import { type ReachabilityHistory, faultsOn } from './stalls.ts';
import { type Circumstances, type SuccessSeries, failurePeriodsOf, gapsOf } from './workOutages.ts';

export interface DeclaredWorkDowntime {
  readonly work: DeclaredWork;
  readonly spans: readonly Span[];
  /** Why the work's downtime is unknown, or null if it is known. */
  readonly doubt: Phrase | null;
  /** The failures on the connections that the work used. */
  readonly failures: readonly AppRequestFailure[];
}

const SUGGESTED_MAX = 5;

/** Returns every application's record of the same declared work, such as the same `--progress` pattern. */
const sameWorkInAllApps = ({ world }: FinishedRun, { title }: DeclaredWork): readonly DeclaredWork[] =>
  world.applications.apps.flatMap(({ declared }) => declared.filter((other) => other.title === title));

/**
 * Returns a message if a `--progress` pattern matched no command, or else null.
 *
 * If an application was already being served well before the first fault, the pattern is probably wrong, so this throws
 * `ApplicationError`. It never throws in an interactive run, which may be only one of several runs that use the
 * pattern.
 */
export const whyUnmatched = (ended: FinishedRun, app: AppRun): Phrase | null => {
  const { apps } = ended.world.applications;
  const work = app.declared.find((candidate) =>
    sameWorkInAllApps(ended, candidate).every(({ isMatched }) => !isMatched),
  );
  if (work === undefined) return null;
  const sent = [...new Set(apps.flatMap(({ works }) => works.shapes.map(({ title }) => title)))];
  const why = phrase(sent.length === 0 ? 'unmeasured.unmatched' : 'unmeasured.unmatchedAmong', {
    pattern: work.title,
    sent: listPhrase(sent, SUGGESTED_MAX),
  });
  const hasBegun = (run: AppRun): boolean => (run.activity().firstServedMs ?? Infinity) < ended.firstStepMs - LATE_MS;
  if (apps.some((run) => run.isOutside || run.isRecordingOver) || !apps.some(hasBegun)) return why;
  throw new ApplicationError(said`${why}`);
};

/** Groups the indexes of `slots` by shard. Returns an empty list if all slots are on one shard. */
export const indexesByShard = ({ world }: FinishedRun, slots: readonly number[]): readonly (readonly number[])[] => {
  const { ownerOf } = world.observers.clusterWatch.shards;
  const owners = new Map([...new Set(slots)].map((slot) => [slot, ownerOf(slot)]));
  const shards = groupBy([...slots.keys()], (index) => owners.get(slots[index] ?? 0));
  return shards.length > 1 ? shards : [];
};

export const declaredWorkDowntime = (
  ended: FinishedRun,
  app: AppRun,
  work: DeclaredWork,
  circumstances: Circumstances,
  reachability: ReachabilityHistory,
): DeclaredWorkDowntime => {
  const { successes, setbacks, carriers } = work;
  // The waits for a restart must not be learned as the work's pace, so a crash counts like the first fault.
  const crashMs = app.crashes.spans.find(({ fromMs }) => fromMs >= (successes[0] ?? Infinity))?.fromMs ?? Infinity;
  const around = {
    ...circumstances,
    firstStepMs: Math.min(circumstances.firstStepMs, crashMs),
    endMs: work.finishedMs ?? circumstances.endMs,
  };
  const others = sameWorkInAllApps(ended, work)
    .flatMap((other) => (other === work ? [] : other.successes))
    .sort((left, right) => left - right);
  const failures = [...(work.isReported ? app.activity().failures : work.failures.all)];
  /**
   * Takes the connection on which success number `index` occurred, and returns when it next failed or lost its server.
   * Returns undefined if that did not happen by `toMs`.
   */
  const brokenAt = (index: number, toMs: number): number | undefined => {
    const [connection, fromMs = 0] = [carriers[index]?.connection, successes[index]];
    if (connection === undefined) return undefined;
    const faults = faultsOn(connection, fromMs, reachability).filter((fault) => endOf(fault) > fromMs);
    const atMs = Math.min((connection.failedAt ?? Infinity) / MICROS_PER_MS, ...faults.map((fault) => fault.fromMs));
    if (atMs > toMs) return undefined;
    const { server } = connection;
    if (server !== null) failures.push({ atMicros: Math.max(atMs, fromMs) * MICROS_PER_MS, command: null, server });
    return Math.max(atMs, fromMs);
  };
  const whole: SuccessSeries = {
    times: successes,
    isShard: false,
    troubleAt: (index, toMs) => {
      const fromMs = successes[index] ?? 0;
      const setback = setbacks.find((streak) => streak.toMs > fromMs && streak.fromMs <= toMs);
      return brokenAt(index, toMs) ?? (setback && Math.max(setback.fromMs, fromMs));
    },
    takenOverAt: (fromMs, overdueMs) => {
      const nextMs = others.find((atMs) => atMs > fromMs - overdueMs);
      return nextMs !== undefined && nextMs > fromMs ? nextMs : undefined;
    },
  };
  const shards = indexesByShard(
    ended,
    carriers.map(({ slot }) => slot),
  );
  const ofShards = shards.map((indexes): SuccessSeries => ({
    ...whole,
    times: indexes.map((index) => successes[index] ?? 0),
    isShard: true,
    troubleAt: (index, toMs) => brokenAt(indexes[index] ?? 0, toMs),
  }));
  const all = [whole, ...ofShards].map((series) => gapsOf(series, around));
  const failing = failurePeriodsOf(work, around);
  const [firstMs] = successes;
  const waitingMs = app.waitingSinceMs(work);
  const early = setbacks[0] !== undefined && setbacks[0].fromMs < (firstMs ?? Infinity) ? setbacks[0] : undefined;
  const spans = [
    ...all.flatMap((gaps) => gaps.spans.map(({ fromMs, toMs }) => ({ fromMs, toMs }))),
    ...failing.spans,
    ...(early === undefined ? [] : [{ fromMs: early.fromMs, toMs: firstMs ?? null }]),
    ...(waitingMs < around.endMs - LATE_MS ? [{ fromMs: waitingMs, toMs: null }] : []),
  ];
  const values = { app: app.name, work: work.title };
  const whyUnknown = (): Phrase | null => {
    if (firstMs === undefined) return phrase('unmeasured.neverDone', values);
    const isLate = firstMs - around.firstStepMs > (all[0]?.overdueMs ?? 0) && (others[0] ?? Infinity) > firstMs;
    if (isLate && early === undefined) return phrase('unmeasured.doneLate', { ...values, at: instant(firstMs) });
    const { doubt } = all.find((gaps) => gaps.doubt !== undefined) ?? {};
    if (doubt !== undefined) {
      // An exit ends the observation of the work, so a longer run would show no more.
      const kind = doubt.kind === 'notDue' && app.exitedMs !== null && !app.isOutside ? 'exited' : doubt.kind;
      return phrase(`unmeasured.${kind}`, { ...values, at: instant(doubt.atMs) });
    }
    return failing.unsettled === undefined ? null : whyUnsettled(app, work.title, failing.unsettled);
  };
  return { work, spans, doubt: whyUnknown(), failures };
};

export const whyUnsettled = ({ name: app }: AppRun, command: string, { fromMs, toMs }: Span): Phrase =>
  phrase('unmeasured.workFailing', { app, command, since: instant(fromMs), at: instant(toMs ?? fromMs) });

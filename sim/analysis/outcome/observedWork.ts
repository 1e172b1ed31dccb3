/**
 * Computes an application's downtime when the user has not named the operations that show progress (`--progress`). The
 * downtime is then the time in which the application's requests failed or waited. If the requests do not show whether
 * the application recovered, the reason is reported instead.
 *
 * Invariant: an outage is endless only if a request still fails or waits at the end. Indirect signs, such as a regular
 * command that stopped, can mark the downtime as not measured, or keep it from meeting a bound, but never change its
 * value.
 */
import { MICROS_PER_MS } from '../../../engine/core/units.ts';
import type { AppRun } from '../../applications/appRun.ts';
import type { AppActivity } from '../../applications/appHealth.ts';
import { patternLike, patternOf } from '../../world/client/commands/commandPattern.ts';
import type { AppWait } from '../../applications/appWaits.ts';
import { GAP_MS, type WorkRecord } from '../../applications/workRecord.ts';
import { isPassive } from '../../applications/workTracker.ts';
import { bytesText } from '../../base/text/bytesText.ts';
import { quoteArgument } from '../../base/text/command.ts';
import { type Phrase, phrase } from '../../base/text/phrase.ts';
import { instant } from '../../base/text/formatValues.ts';
import { indexesByShard, whyUnsettled } from './declaredWork.ts';
import type { FinishedRun } from './evidence.ts';
import type { Span } from '../../model/results/outcome.ts';
import { type Overdue, overdueOf } from './overdueWork.ts';
import { spansOf } from './services.ts';
import { LATE_MS, endOf, inMs, lengthWithin, unionOf, without } from './spans.ts';
import { type ReachabilityHistory, isBroken, isEndedVoluntarily, stallsOf } from './stalls.ts';
import { type Circumstances, failurePeriodsOf } from './workOutages.ts';

/** An application whose last write is more recent than this is still writing. */
const WRITING_MS = 5000;
/** An application that has made no call for this long has stopped trying. */
const IDLE_MS = 5000;

/**
 * Adds suggested `--progress` patterns to a message that says why downtime was not measured. `pattern` matches the
 * commands that the application stopped sending, and `other` matches commands that it kept sending.
 */
const withSuggestedPatterns = (reason: Phrase, pattern: string, other?: string): Phrase =>
  phrase(other === undefined ? 'unmeasured.undeclared' : 'unmeasured.undeclaredOrOther', {
    reason,
    pattern: quoteArgument(pattern),
    other: quoteArgument(other ?? ''),
  });

export class ObservedWork {
  readonly spans: readonly Span[];
  private readonly ended: FinishedRun;
  private readonly app: AppRun;
  private readonly circumstances: Circumstances;
  private readonly activity: AppActivity;
  /** When the application stopped trying during an outage that no success has ended, or null if it did not. */
  private readonly stoppedMs: number | null;
  /** Blocking reads and subscriptions that broke and were not resumed, but that the application may no longer need. */
  private readonly dropped: readonly AppWait[];

  constructor(ended: FinishedRun, app: AppRun, circumstances: Circumstances, reachability: ReachabilityHistory) {
    const activity = app.activity();
    const { outage, idleSinceMs, works, late, waits, waitingSinceMs, isWanted } = activity;
    [this.ended, this.app, this.circumstances, this.activity] = [ended, app, circumstances, activity];
    const isIdle = idleSinceMs !== null && (app.exitedMs !== null || ended.endMs - idleSinceMs > IDLE_MS);
    this.stoppedMs = outage.isOpen && isIdle ? Math.max(idleSinceMs, (outage.openSince ?? 0) / MICROS_PER_MS) : null;
    const unresumed = waits.filter(
      (wait) =>
        wait.resumedMs === null && (wait.command === null || wait.isAbandoned === true) && isBroken(wait, reachability),
    );
    this.dropped = unresumed.filter((wait) => !isWanted(wait));
    const proven = unionOf([
      // A failure in the last second does not show whether the next attempt would fail too.
      ...spansOf(outage).map(({ fromMs, toMs }) => ({
        fromMs,
        toMs:
          toMs ??
          this.stoppedMs ??
          (circumstances.endMs - fromMs < LATE_MS ? Math.max(fromMs, circumstances.endMs) : null),
      })),
      ...late.map(inMs),
      ...works.flatMap((work) => failurePeriodsOf(work, circumstances).spans),
      // Ignore connection failures without an end: a library keeps reconnecting even if the application is idle.
      ...failurePeriodsOf(activity.connects.work, circumstances).spans.filter(({ toMs }) => toMs !== null),
      ...waits
        .filter((wait) => !isEndedVoluntarily(wait, reachability))
        .flatMap((wait) => stallsOf(wait, reachability)),
      ...unresumed.filter(isWanted).map(({ toMs }) => ({ fromMs: toMs ?? 0, toMs: null })),
      ...((waitingSinceMs ?? Infinity) < circumstances.endMs - LATE_MS
        ? [{ fromMs: waitingSinceMs ?? 0, toMs: null }]
        : []),
    ]);
    // Also count blocking reads that the application ended itself near an outage: a library may close all connections
    // when one fails.
    const left = waits
      .filter((wait) => isEndedVoluntarily(wait, reachability))
      .flatMap((wait) => stallsOf(wait, reachability))
      .filter(({ fromMs }) =>
        proven.some((span) => span.fromMs <= fromMs + LATE_MS && fromMs <= endOf(span) + LATE_MS),
      );
    this.spans = [...proven, ...left];
  }

  /** Returns why the observed downtime is unreliable, or null. A library's reconnection does not prove recovery. */
  doubt(outages: readonly Span[]): Phrase | null {
    const { app, stoppedMs, activity } = this;
    const {
      gap,
      connects: { unreached },
    } = activity;
    const doubt = this.whyQuiet() ?? this.whyOverdue(outages) ?? this.whyUnread(outages);
    if (doubt !== null) return doubt;
    if (gap !== undefined) {
      const at = instant(gap.fromMicros / MICROS_PER_MS);
      return phrase('unmeasured.shardUnused', { app: app.name, node: gap.server, at });
    }
    const unfinished = outages.find(
      ({ fromMs, toMs }) => stoppedMs !== null && fromMs < stoppedMs && stoppedMs <= (toMs ?? 0),
    );
    if (stoppedMs !== null && unfinished !== undefined)
      return phrase('unmeasured.appGaveUp', {
        app: app.name,
        at: instant(stoppedMs),
        since: instant(unfinished.fromMs),
      });
    if (app.hasCrashed) return phrase('unmeasured.appEnded', { app: app.name, at: instant(app.exitedMs ?? 0) });
    if (unreached !== null)
      return phrase('unmeasured.unreached', { app: app.name, node: unreached.server, at: instant(unreached.atMs) });
    return this.whyFailing() ?? this.whyUnserved(outages);
  }

  /**
   * Names a kind of command that succeeded before the last disturbance, and never after the recovery, or returns null.
   * A loop that has died looks like work that runs only at start-up, so the figure stays, but meets no bound.
   */
  unresumed(outages: readonly Span[]): Phrase | null {
    const { app, circumstances } = this;
    const { commands, waits, lastServedMs } = this.activity;
    const { firstStepMs } = circumstances;
    const disturbed = [...outages, ...(firstStepMs === Infinity ? [] : [{ fromMs: firstStepMs, toMs: firstStepMs }])];
    if (disturbed.length === 0) return null;
    const faultMs = Math.max(...disturbed.map(({ fromMs }) => fromMs));
    const recoveredMs = Math.max(...disturbed.map(endOf));
    // A success right at the recovery may be a queued call of a dead loop. It counts only for a test that then ends.
    const endsThere = app.isOutside && Math.min(app.leftMs, circumstances.endMs) < recoveredMs + GAP_MS;
    const fromMs = endsThere ? faultMs : recoveredMs + LATE_MS;
    const blocked = new Set(
      waits.flatMap(({ command, toMs }) =>
        command === null || (toMs ?? Infinity) <= fromMs
          ? []
          : [patternLike(command.name, undefined), patternLike(command.name, command.keys[0])],
      ),
    );
    // A subscriber gets no messages if none are published, and `whyUnread` notices if it has gone.
    const stopped = [...app.works.shapes, ...commands].filter(
      ({ title, successes }) =>
        (successes[0] ?? Infinity) <= faultMs &&
        (successes.at(-1) ?? 0) <= fromMs &&
        patternOf(title).name !== 'subscribe' &&
        !blocked.has(title),
    );
    return this.describeStopped(
      stopped.map((work) => ({ work })),
      lastServedMs ?? 0,
      (_, command) => phrase('unmeasured.unresumed', { app: app.name, command, at: instant(faultMs) }),
    );
  }

  /** Describes commands outside the `--progress` patterns that may not have recovered, or returns null. */
  trouble(outages: readonly Span[]): Phrase | null {
    const last = outages.at(-1);
    if (last?.toMs === null) return phrase('unmeasured.stillFailing', { at: instant(last.fromMs) });
    return this.whyUnread(outages) ?? this.whyFailing();
  }

  /**
   * Returns why the downtime of a client outside the simulation is unreliable, or null. It is unreliable if the client
   * sent nothing for a long time after a failure, since the service may have recovered during that silence.
   */
  private whyQuiet(): Phrase | null {
    const { app, circumstances } = this;
    const { world, partitions } = this.ended;
    if (!app.isOutside) return null;
    const known = [...circumstances.skipped, ...partitions, ...world.probes.flatMap(({ write }) => spansOf(write))];
    const isLong = (span: Span): boolean => lengthWithin(without([span], known), 0, Infinity) > GAP_MS;
    const times = (span: Span): Record<'since' | 'at', Phrase> => ({
      since: instant(span.fromMs),
      at: instant(endOf(span)),
    });
    const { silences, endedGaps, failures } = this.activity;
    const silence = silences.map(inMs).find(isLong);
    if (silence !== undefined) return phrase('unmeasured.appQuiet', { app: app.name, ...times(silence) });
    for (const { server: node, fromMicros, toMicros } of endedGaps) {
      const failure = failures.findLast(({ atMicros, command }) => command !== null && atMicros <= toMicros);
      const unused = inMs([Math.max(fromMicros, failure?.atMicros ?? 0), toMicros]);
      if (isLong(unused)) return phrase('unmeasured.shardQuiet', { app: app.name, node, ...times(unused) });
    }
    return null;
  }

  private whyFailing(): Phrase | null {
    const { app, circumstances } = this;

    for (const work of this.activity.works) {
      const { unsettled } = failurePeriodsOf(work, circumstances);
      if (unsettled !== undefined) return whyUnsettled(app, work.title, unsettled);
    }
    return null;
  }

  /**
   * Returns why the downtime is unreliable if a queue consumer or subscriber stopped reading, for example in the middle
   * of a job.
   */
  private whyUnread(outages: readonly Span[]): Phrase | null {
    const { name: app } = this.app;
    const { sources, lastServedMs } = this.activity;
    const [wait] = this.dropped;
    if (wait !== undefined) {
      const key = wait.command?.keys[0] ?? wait.subject.slice(wait.subject.indexOf(' ') + 1);
      const reason = phrase('unmeasured.takingEnded', { app, key: bytesText(key), at: instant(wait.toMs ?? 0) });
      return withSuggestedPatterns(reason, patternLike(wait.command?.name ?? 'subscribe', key));
    }
    const operations = sources.length === 0 ? [] : this.ended.world.history.operations;
    const filledMs = new Map<string, number>(operations.map(({ key, invokedAt }) => [key, invokedAt / MICROS_PER_MS]));
    for (const { name, key, lastMs } of sources) {
      const outage = outages.findLast((span) => span.fromMs - lastMs < WRITING_MS);
      if (outage === undefined) continue;
      if (lastMs < endOf(outage) && (lastServedMs ?? 0) - endOf(outage) > GAP_MS)
        return withSuggestedPatterns(
          phrase('unmeasured.takingEnded', { app, key: bytesText(key), at: instant(outage.fromMs) }),
          patternLike(name, key),
        );
      if ((filledMs.get(key) ?? 0) - Math.max(lastMs, endOf(outage)) > IDLE_MS)
        return withSuggestedPatterns(
          phrase('unmeasured.queueUnread', { app, key: bytesText(key), at: instant(lastMs) }),
          patternLike(name, key),
        );
    }
    return null;
  }

  /** Names a regular kind of command that a pattern of `--progress` covers, and that stopped while others continued. */
  unresumedDeclared(outages: readonly Span[]): Phrase | null {
    return this.whyOverdue(outages, this.app.works.declaredShapes, ({ resumedMs }) => resumedMs === null);
  }

  private whyOverdue(
    outages: readonly Span[],
    kinds: readonly WorkRecord[] = [...this.app.works.shapes, ...this.activity.commands],
    counts: (overdue: Overdue) => boolean = () => true,
  ): Phrase | null {
    const { app, circumstances } = this;
    const { unheardMs, lastServedMs, isLastLate } = this.activity;
    const troubles = unionOf([...outages, ...unheardMs.map((atMs) => ({ fromMs: atMs, toMs: atMs }))]);
    // A client outside the simulation, such as a test, may go idle, so expect no work after its last success. A late
    // reply does not count as such a success, since the client may have given up waiting for it.
    const untilMs = app.isOutside && !isLastLate ? (lastServedMs ?? 0) : circumstances.endMs;
    // Expect the operation that succeeded last to be repeated until the client disconnects. Its last success does not
    // prove recovery: it may have been a queued call that the client had already given up on.
    const stayedMs = Math.max(untilMs, Math.min(app.leftMs, circumstances.endMs));
    const idle = [...outages, ...circumstances.skipped];
    const overdueIn = (successes: readonly number[]): Overdue | undefined =>
      overdueOf(successes, troubles, idle, successes.at(-1) === lastServedMs ? stayedMs : untilMs);
    // Keys reach a shard irregularly, so only a shard that is never used again counts as abandoned.
    const abandoned = ({
      successes,
      slots = [],
    }: WorkRecord & { readonly slots?: readonly number[] }): Overdue | undefined =>
      indexesByShard(this.ended, slots)
        .map((indexes) => overdueIn(indexes.map((index) => successes[index] ?? 0)))
        .find((candidate) => candidate?.resumedMs === null);
    const overdue = kinds.flatMap((work) => {
      const found = isPassive(work) ? undefined : (overdueIn(work.successes) ?? abandoned(work));
      return found === undefined || !counts(found) ? [] : [{ work, ...found }];
    });
    return this.describeStopped(overdue, untilMs, ({ outageMs, resumedMs }, command) => {
      const values = { app: app.name, command, at: instant(outageMs) };
      return resumedMs === null
        ? phrase('unmeasured.workEnded', values)
        : phrase('unmeasured.workLate', { ...values, until: instant(resumedMs) });
    });
  }

  /**
   * Describes one of the kinds of command that have stopped, or returns null if there are none. It suggests the patterns
   * of `--progress` for that kind, and for one that continued until about `untilMs`.
   */
  private describeStopped<Stopped extends { readonly work: WorkRecord }>(
    stopped: readonly Stopped[],
    untilMs: number,
    reasonFor: (first: Stopped, command: string) => Phrase,
  ): Phrase | null {
    const { works } = this.app;
    const first = stopped.find(({ work }) => works.patternFor(work) !== undefined) ?? stopped[0];
    if (first === undefined) return null;
    const pattern = works.patternFor(first.work);
    const reason = reasonFor(first, pattern ?? first.work.title);
    const other = works.shapes.find(
      (shape) => stopped.every(({ work }) => work !== shape) && (shape.successes.at(-1) ?? 0) > untilMs - IDLE_MS,
    );
    return pattern === undefined ? reason : withSuggestedPatterns(reason, pattern, other && works.patternFor(other));
  }

  private whyUnserved(outages: readonly Span[]): Phrase | null {
    const { name: app, isOutside } = this.app;
    const { world, firstStepMs } = this.ended;
    const { lastFailedMs, lastNode } = this.activity;
    const lastServedMs = this.activity.lastServedMs ?? 0;
    const sinceMs = Math.max(firstStepMs === Infinity ? 0 : firstStepMs, lastFailedMs ?? 0);
    if (lastServedMs <= sinceMs)
      return firstStepMs !== Infinity && lastServedMs <= firstStepMs
        ? phrase('unmeasured.appSilent', { app, at: instant(firstStepMs) })
        : phrase('unmeasured.appStopped', { app, at: instant(sinceMs) });
    // A test often ends by reading its data back. If its last request went to a primary, it has recovered.
    if (isOutside && world.views.some(({ name, role }) => name === lastNode && role === 'primary')) return null;
    const lastWrite = world.history.operations.findLast(({ client, outcome }) => client === app && outcome === 'ok');
    const wroteMs = lastWrite === undefined ? -Infinity : (lastWrite.completedAt ?? 0) / MICROS_PER_MS;
    const brokeMs = outages.find((span) => endOf(span) > wroteMs)?.fromMs;
    // The application was writing when an outage began, and has only read since.
    return brokeMs !== undefined && brokeMs - wroteMs < WRITING_MS && wroteMs <= brokeMs
      ? phrase('unmeasured.appOnlyReads', { app, at: instant(brokeMs) })
      : null;
  }
}

/** Checks that each application completed commands and kept working after errors. Otherwise the run did not test it. */
import type { AppRun } from './appRun.ts';
import { instant } from '../base/text/formatValues.ts';
import { type Phrase, joinMessages, phrase } from '../base/text/phrase.ts';
import { type CheckResult, resultOf } from '../verify/check.ts';
import { MICROS_PER_MS } from '../../engine/core/units.ts';

export const APPS_CHECK = 'applications-served';
export const ASSERTIONS_CHECK = 'application-assertions';

/** An application counts as active when an outage began if it completed a command within this time before then. */
const ACTIVE_MS = 1000;
/** An application counts as stopped if it sends no command for this long after it has reconnected. */
const SILENT_MS = 10_000;

export const appsServed = (apps: readonly AppRun[], nowMs: number): CheckResult => {
  const problems = apps.flatMap((app) => {
    const what = problemOf(app, nowMs);
    if (what === null) return [];
    return [app.lastError === null ? what : phrase('app.printed', { what, line: app.lastError })];
  });
  if (problems.length > 0) return resultOf('violated', joinMessages(problems));
  const unseen = apps
    .filter((app) => app.isRecordingOver || app.activity().lastServedMs === null)
    .map(({ name }) => name);
  return unseen.length === 0
    ? resultOf('holds', phrase('app.served'), apps.length)
    : resultOf('not exercised', phrase('app.unseen', { apps: unseen.join(', ') }), 0);
};

/**
 * Returns a violation for the applications' failed assertions. Returns null if none failed, since passing assertions
 * are not observable.
 */
export const failedAssertions = (apps: readonly AppRun[]): CheckResult | null => {
  const failed = apps.flatMap(({ name, crashes: { assertion } }) =>
    assertion === null ? [] : [{ node: name, ...assertion }],
  );
  if (failed.length === 0) return null;
  return {
    ...resultOf(
      'violated',
      joinMessages(
        failed.map(({ node, atMs, text }) => phrase('app.assertion', { app: node, at: instant(atMs), error: text })),
      ),
    ),
    observations: failed.map(({ node, atMs, text }) => ({
      at: atMs * MICROS_PER_MS,
      node,
      what: phrase('seen.exits', { node, reason: text }),
    })),
  };
};

const problemOf = (app: AppRun, nowMs: number): Phrase | null => {
  const { outage, lastServedMs, lastFailedMs, waitingSinceMs, isListening } = app.activity();
  // Do not judge a recorded application after its recording ends, because it cannot react to a changed run.
  if (app.isRecordingOver) return null;
  if (lastServedMs === null) return isListening ? null : phrase('unmeasured.appIdle', { app: app.name });
  const [fromMicros = 0, toMicros = 0] = outage.spans.find(([, to]) => to > lastServedMs * MICROS_PER_MS) ?? [];
  const isReconnected =
    !outage.isOpen && waitingSinceMs === null && toMicros > 0 && nowMs - toMicros / MICROS_PER_MS > SILENT_MS;
  const hasStopped =
    isReconnected &&
    lastFailedMs !== null &&
    lastFailedMs >= lastServedMs &&
    fromMicros / MICROS_PER_MS - lastServedMs < ACTIVE_MS;
  return hasStopped
    ? phrase('unmeasured.appStopped', { app: app.name, at: instant(fromMicros / MICROS_PER_MS) })
    : null;
};

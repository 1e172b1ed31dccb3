/**
 * Whether each application ever worked, and went on working after an error. A run with one that did not says nothing
 * about it.
 */
import type { AppRun } from '../../app/appRun.ts';
import { instant } from '../../text/wording.ts';
import { type Phrase, allOf, phrase } from '../../text/phrase.ts';
import { type CheckResult, resultOf } from '../check.ts';
import { MICROS_PER_MS } from '../../../engine/core/units.ts';

export const APPS_CHECK = 'applications-served';
export const ASSERTIONS_CHECK = 'application-assertions';

/** An application that completed a command this shortly before a failure was still at work. */
const ACTIVE_MS = 1000;
/** One that could have sent a command for this long, and did not, has stopped. */
const SILENT_MS = 10_000;

export const appsServed = (apps: readonly AppRun[], nowMs: number): CheckResult => {
  const problems = apps.flatMap((app) => {
    const what = problemOf(app, nowMs);
    if (what === null) return [];
    return [app.lastError === null ? what : phrase('app.printed', { what, line: app.lastError })];
  });
  if (problems.length > 0) return resultOf('violated', allOf(problems));
  const unseen = apps
    .filter((app) => app.isRecordingOver || app.activity().lastServedMs === null)
    .map(({ name }) => name);
  return unseen.length === 0
    ? resultOf('holds', phrase('app.served'), apps.length)
    : resultOf('not exercised', phrase('app.unseen', { apps: unseen.join(', ') }), 0);
};

/** Null if no assertion has failed: nothing shows whether the applications have any. */
export const failedAssertions = (apps: readonly AppRun[]): CheckResult | null => {
  const failed = apps.flatMap(({ name, crashes: { assertion } }) =>
    assertion === null ? [] : [{ node: name, ...assertion }],
  );
  if (failed.length === 0) return null;
  return {
    ...resultOf(
      'violated',
      allOf(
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
  // A recording cannot react to a world that has changed.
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

/** Derives a deployment's timeouts from its configuration files or its logs. */
import { MS_PER_SECOND } from '../../../../engine/core/units.ts';
import type { LogEvidence } from './finding.ts';
import type { LogEvent } from '../history/logEvent.ts';
import type { LogHistory } from '../history/logHistory.ts';
import { lastUpTo } from '../within.ts';

export interface Timeout {
  readonly ms: number;
  readonly evidence: LogEvidence;
}

/** A sentinel checks its timeouts this often. */
const TICK_MS = 100;
const DOWN_AFTER_MS_DEFAULT = 30_000;
const SEARCH_MS = 3600 * MS_PER_SECOND;

export const givenTimeout = (history: LogHistory, name: string, unitMs: number, monitored?: string): Timeout | null => {
  const setting = history.given.only(name, monitored);
  const ms = Number(setting?.value) * unitMs;
  return setting === null || !(ms > 0) ? null : { ms, evidence: [setting] };
};

/**
 * Infers a sentinel's down-after-milliseconds from its log. After +switch-master, the sentinel monitors the former
 * primary as a new replica. If that server is still down, the sentinel marks it SDOWN exactly one timeout later.
 */
const measuredDownAfter = (history: LogHistory, node: string, { monitored, atMs }: LogEvent): Timeout | null => {
  for (const change of history.between('switched', atMs, atMs + SEARCH_MS, node).slice(0, 3)) {
    const isOfFormer = (event: LogEvent): boolean => 'other' in event && event.other === change.subject;
    const verdict = history.between('suspected', change.atMs, change.atMs + SEARCH_MS, node).find(isOfFormer);
    const wasDown = history.between('suspected', atMs - SEARCH_MS, change.atMs, node).findLast(isOfFormer);
    if (change.monitored !== monitored || verdict === undefined || wasDown === undefined) continue;
    const interruptions = [
      ...(['cleared', 'rebooted', 'converted', 'replicaOnline'] as const).flatMap((kind) =>
        history.between(kind, wasDown.atMs, verdict.atMs).filter(isOfFormer),
      ),
      ...(['tilt', 'reset', 'sentinelUp'] as const).flatMap((kind) =>
        history.between(kind, wasDown.atMs, verdict.atMs, node),
      ),
      // Each +switch-master restarts the SDOWN timer.
      ...history.between('switched', change.atMs + 1, verdict.atMs, node),
      ...history.between('role', wasDown.atMs, verdict.atMs, change.subject),
    ];
    if (interruptions.length === 0)
      return { ms: Math.floor((verdict.atMs - change.atMs) / TICK_MS) * TICK_MS, evidence: [change, verdict] };
  }
  return null;
};

/** Returns the down-after-milliseconds of the sentinel that logged an SDOWN, or null if it is unknown. */
export const downAfterOf = (history: LogHistory, suspicion: LogEvent): Timeout | null => {
  const { node, atMs, monitored } = suspicion;
  const set = lastUpTo(history.all('downAfterSet', node), atMs);
  if (set !== undefined && set.monitored === monitored) return { ms: set.timeoutMs, evidence: [set] };
  return givenTimeout(history, 'down-after-milliseconds', 1, monitored) ?? measuredDownAfter(history, node, suspicion);
};

/**
 * Returns a sentinel's +monitor event if the sentinel may never have reached its primary. The signs are that it logged
 * SDOWN as soon after +monitor as its timeout allows, and that it had discovered no replica or other sentinel.
 */
export const neverReached = (history: LogHistory, suspicion: LogEvent): LogEvent | undefined => {
  const { node, atMs } = suspicion;
  const start = lastUpTo(history.all('monitoring', node), atMs);
  const startMs = start?.atMs ?? -Infinity;
  // The time from `+monitor` to the first SDOWN of any server is an upper bound for `down-after-milliseconds`.
  const [first = suspicion] = history.between('suspected', startMs, atMs, node);
  const dueMs = Math.min(first.atMs, startMs + (downAfterOf(history, suspicion)?.ms ?? DOWN_AFTER_MS_DEFAULT));
  const hasLearnt = (['replicaFound', 'sentinelFound'] as const).some(
    (kind) => history.between(kind, start?.atMs ?? 0, atMs, node).length > 0,
  );
  return atMs < dueMs + 3 * MS_PER_SECOND && !hasLearnt ? start : undefined;
};

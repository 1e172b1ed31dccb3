/**
 * Finds periods in which a primary rejected writes because it had fewer replicas than the configured
 * `min-replicas-to-write`.
 */
import { said } from '../../../../engine/core/said.ts';
import { MS_PER_SECOND } from '../../../../engine/core/units.ts';
import { type LogEvent, isKind } from '../history/logEvent.ts';
import type { LogHistory } from '../history/logHistory.ts';
import { clockText } from '../logTime.ts';
import type { GivenSetting } from '../read/givenSettings.ts';
import { type IncidentFindings, type LogStatement, statementsAbout } from './finding.ts';

/** The minimum time without enough replicas that counts as an incident. */
const REJECTING_MS = 1.5 * MS_PER_SECOND;
const JOINS_MAX = 200;

/** Returns the `min-replicas-to-write` setting if all given files agree on a value above 0, otherwise null. */
export const minReplicasIn = (history: LogHistory): GivenSetting | null => {
  const setting = history.given.only('min-replicas-to-write');
  return Number(setting?.value) > 0 ? setting : null;
};

/**
 * Returns the event at which a primary had as many replicas as `min-replicas-to-write` requires. The count starts from
 * zero at `sinceMs`.
 */
export const enoughReplicas = (
  history: LogHistory,
  node: string,
  sinceMs: number,
  setting: GivenSetting,
): LogEvent | undefined => {
  const online = new Set<string>();
  return (['replicaOnline', 'resumeAccepted'] as const)
    .flatMap((kind) => history.between(kind, sinceMs, Infinity, node).slice(0, JOINS_MAX))
    .sort((left, right) => left.atMs - right.atMs)
    .find(({ address }) => online.add(address).size >= Number(setting.value));
};

const rejection = (setting: GivenSetting, first: LogEvent, last?: LogEvent): LogStatement => {
  const [{ node }, from] = [first, clockText(first.atMs)];
  return statementsAbout('writes').inferred(
    'tooFewReplicas',
    last === undefined
      ? said`${node} rejected writes with NOREPLICAS from ${from}. The logs show no end of that.`
      : said`${node} rejected writes with NOREPLICAS from ${from} until ${clockText(last.atMs)}.`,
    ['configured', 'complete'],
    first,
    last,
    setting,
  );
};

/** Reports the period in which a newly promoted primary rejected writes, because it starts without replicas. */
export const rejectionAfter = (history: LogHistory, promotion: LogEvent | undefined): readonly LogStatement[] => {
  const setting = minReplicasIn(history);
  if (setting === null || promotion === undefined) return [];
  const last = enoughReplicas(history, promotion.node, promotion.atMs, setting);
  return (last?.atMs ?? history.endMs) - promotion.atMs < REJECTING_MS ? [] : [rejection(setting, promotion, last)];
};

const tooFewReplicas = (setting: GivenSetting, first: LogEvent, last?: LogEvent): IncidentFindings => ({
  kind: 'replication',
  node: first.node,
  fromMs: first.atMs,
  toMs: (last ?? first).atMs,
  statements: [rejection(setting, first, last)],
});

export const minReplicasIncidents = (history: LogHistory): readonly IncidentFindings[] => {
  const setting = minReplicasIn(history);
  if (setting === null) return [];
  const needed = Number(setting.value);
  const isChange = isKind('replicaOnline', 'resumeAccepted', 'replicaLost', 'replicaTimedOut');
  return history.nodes.flatMap(({ name }) => {
    const events = history.of(name);
    const online = new Set<string>();
    const found: IncidentFindings[] = [];
    // The full set of replicas is known only if the log includes the server's start.
    let isKnown = false;
    let first: LogEvent | null = null;
    for (const event of events) {
      if (isKind('starting', 'role', 'stopping')(event)) {
        isKnown ||= event.kind === 'starting';
        if (event.kind === 'starting') online.clear();
        first = null;
      }
      if (!isKnown || !isChange(event)) continue;
      const had = online.size;
      if (event.kind === 'replicaOnline' || event.kind === 'resumeAccepted') online.add(event.address);
      else online.delete(event.address);
      if (had >= needed && online.size < needed && event.asPrimary === true) first = event;
      if (first === null || online.size < needed) continue;
      if (event.atMs - first.atMs >= REJECTING_MS) found.push(tooFewReplicas(setting, first, event));
      first = null;
    }
    return first === null || history.endMs - first.atMs < REJECTING_MS
      ? found
      : [...found, tooFewReplicas(setting, first)];
  });
};

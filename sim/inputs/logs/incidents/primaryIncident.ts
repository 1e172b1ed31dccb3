/**
 * Builds the incident for one failure of a primary: what happened, the downtime, the data loss and finally the cause.
 */
import type { Wording } from '../../../../engine/core/message.ts';
import { said } from '../../../../engine/core/said.ts';
import { MS_PER_SECOND } from '../../../../engine/core/units.ts';
import { duration } from '../../../base/text/formatValues.ts';
import { type Episode, promotionIn } from './episodes.ts';
import { UNNAMED, eventStatements } from './eventStatements.ts';
import { type FaultKind, causeOf } from './failureCause.ts';
import { type IncidentFindings, type LogStatement, namesPhrase, statementsAbout } from './finding.ts';
import { type LogEvent, isKind, isMarkedDown } from '../history/logEvent.ts';
import type { LogHistory } from '../history/logHistory.ts';
import { lossOf } from './loggedLoss.ts';
import { clockText } from '../logTime.ts';
import { minority, obstaclesOf } from './obstacles.ts';
import { rejectionAfter } from './minReplicas.ts';
import { neverReached } from './timeouts.ts';
import { type OutagePeriod, outageOf } from './outageBounds.ts';

const { unknown, inferred } = statementsAbout('writes');
/** A node is assumed to keep its role for this long, unless a log line shows otherwise. */
const RECENT_MS = 3600 * MS_PER_SECOND;

export interface PrimaryIncident {
  readonly incident: IncidentFindings;
  readonly episode: Episode;
  readonly fault: FaultKind;
}

/** Returns whether the failed node is known to be a primary. A cluster does not log the role of a failed node. */
const isPrimaryIn = (history: LogHistory, { primary, events, replaced, served, previous }: Episode): boolean => {
  const [first] = events;
  const isOnlyVerdict = (['failed', 'toldFailed'] as const).every((kind) =>
    history.between(kind, first.atMs - 200, first.atMs + 200, first.node).every(({ subject }) => subject === primary),
  );
  return (
    !history.isCluster ||
    replaced !== null ||
    history.isPrimaryAt(primary, first.atMs) === true ||
    (served?.kind === 'cleared' && served.isPrimary) ||
    (first.atMs - (previous?.served?.atMs ?? -Infinity) < RECENT_MS && (previous?.replaced ?? null) !== null) ||
    history.between('cleared', first.atMs - RECENT_MS, first.atMs).findLast(({ other }) => other === primary)
      ?.isPrimary === true ||
    !events.every(isMarkedDown) ||
    (history.between('clusterDown', first.atMs - 50, first.atMs + 200, first.node).length > 0 && isOnlyVerdict)
  );
};

/**
 * Describes what happened to writes during a failure or failover, if the logs do not prove an outage. For example, a
 * manual failover only pauses writes.
 */
const withoutOutage = (history: LogHistory, episode: Episode, name: Wording): LogStatement | null => {
  const { events, replaced } = episode;
  const [[first], promotion] = [events, promotionIn(episode)];
  const isPlain = events.every(
    ({ kind, text }) => kind !== 'timedOut' && (kind !== 'requested' || text === first.text),
  );
  if (
    first.kind === 'requested' &&
    ['CLUSTER FAILOVER', 'FAILOVER'].includes(first.text ?? '') &&
    promotion &&
    isPlain
  ) {
    const sentence = said`Writes were paused from about ${clockText(first.atMs)} until the promotion at ${clockText(promotion.atMs)}.`;
    return inferred('paused', sentence, ['served', 'complete'], first, promotion);
  }
  const complaints = events.filter(isKind('suspected', 'connectFailed', 'linkLost'));
  if (complaints.length === 0 || replaced !== null) return null;
  const start = first.kind === 'suspected' ? neverReached(history, first) : undefined;
  if (start !== undefined)
    return unknown(
      'neverReached',
      said`${first.node} may never have reached ${name}, as with a wrong address or a missing auth-pass.`,
      start,
      first,
    );
  const observers = namesPhrase(complaints.map(({ node }) => node));
  const [verdict, { served }] = [complaints.find(isKind('suspected')), episode];
  const missed =
    verdict !== undefined && served?.kind === 'cleared' && complaints.every(({ node }) => node === served.node)
      ? said`${observers} considered ${name} down for at least ${duration(served.atMs - verdict.atMs)}`
      : verdict === undefined
        ? said`${observers} could not reach ${name}`
        : said`${observers} considered ${name} down`;
  return unknown(
    complaints.some(isKind('suspected')) ? 'disputed' : 'onlyReplicas',
    said`${missed}. These logs do not show whether writes failed.`,
    ...complaints,
  );
};

/**
 * Builds the incident for one failure of a primary from its `events`. `nextMs` is the earliest start of the shard's
 * next outage.
 */
export const primaryIncident = (
  history: LogHistory,
  episode: Episode,
  events: readonly LogEvent[],
  stretches: readonly OutagePeriod[],
  nextMs: number,
): PrimaryIncident => {
  const [first] = episode.events;
  const name = episode.primary || said`${first.node}'s primary`;
  const told = eventStatements(history, events);
  const span = {
    node: episode.primary || UNNAMED,
    fromMs: events[0]?.atMs ?? 0,
    toMs: events.reduce((latest, event) => Math.max(latest, event.untilMs), 0),
  };
  if (!isPrimaryIn(history, episode)) {
    const doubt = unknown(
      'role',
      said`CLUSTER NODES or the log of ${name} would show whether it was a primary with slots.`,
      first,
    );
    return { incident: { kind: 'cluster', ...span, statements: [...told, doubt] }, episode, fault: 'unreachable' };
  }
  const account = stretches.length === 0 ? null : outageOf(history, episode, stretches, nextMs);
  const writes =
    account?.statements ??
    [withoutOutage(history, episode, name) ?? [], rejectionAfter(history, promotionIn(episode))].flat();
  const isAffected = account !== null || episode.replaced !== null || events.some(isKind('rebooted'));
  const loss = isAffected ? lossOf(history, episode, events, name, stretches[0]?.fromMs ?? first.atMs) : null;
  const { fault, statements: causes } = causeOf(history, episode, stretches, name);
  const down = events.find(
    ({ kind, node }) =>
      kind === 'clusterDown' && node !== episode.primary && history.all('roleDiffers', node).length === 0,
  );
  const isUnjudged =
    account !== null &&
    down !== undefined &&
    !events.some((event) => isMarkedDown(event) && event.atMs < down.atMs + MS_PER_SECOND);
  const incident: IncidentFindings = {
    kind: 'primary',
    ...span,
    ...(episode.successor === '' ? {} : { successor: episode.successor }),
    ...(account === null ? {} : { outage: account.outage }),
    ...(loss === null ? {} : { loss: loss.loss }),
    statements: [
      ...told,
      ...causes,
      ...(isUnjudged ? minority(history, down, 'noMajority') : []),
      ...writes,
      ...obstaclesOf(history, episode, events, account?.outage),
      ...(loss?.statements ?? []),
    ],
  };
  return { incident, episode, fault };
};

/**
 * Assigns each reportable log event to one incident. An event that is part of a primary's failure or failover (an
 * episode) goes to that incident. The remaining events form lesser incidents, such as a replica's failed sync.
 */
import { MS_PER_DAY } from '../../../../engine/core/units.ts';
import { groupBy } from '../../../base/groupBy.ts';
import { ELECTION_MS, type Episode, LATE_MS, isFirstDemotion, promotionIn } from './episodes.ts';
import { sentenceOf } from './eventStatements.ts';
import type { IncidentFindings, LoggedOutage } from './finding.ts';
import {
  type LogEvent,
  affectedServer,
  isKind,
  isLinkFailure,
  isResumeRefusal,
  isRoleChange,
  isSync,
  isTransientLinkError,
  isVote,
} from '../history/logEvent.ts';
import type { LogHistory } from '../history/logHistory.ts';
import { lesserIncidents } from './lesserIncidents.ts';
import { minReplicasIncidents } from './minReplicas.ts';
import { type OutagePeriod, earliestOutageStart, outagePeriodsOf } from './outageBounds.ts';
import { type PrimaryIncident, primaryIncident } from './primaryIncident.ts';
import { firstFrom, lastBefore, lastUpTo, within } from '../within.ts';

/** The maximum number of simultaneous primary failures (episodes) that are considered in a cluster. */
const CONCURRENT_MAX = 50;

/** The period during which a server's events belong to a primary's failure or failover (`episode`). */
interface EpisodeWindow {
  readonly episode: Episode;
  readonly atMs: number;
  /**
   * The time at which the shard was available again. `untilMs`, the end of the period, is later: it also allows time
   * for a former primary to rejoin as a replica.
   */
  readonly servedMs: number;
  readonly untilMs: number;
}

const claimOf = (history: LogHistory, episode: Episode, node: string): EpisodeWindow => {
  const { events, served, replaced, tenures } = episode;
  const servedMs = served?.atMs ?? Math.min(episode.untilMs, history.endMs);
  // If the promoted replica had lost its replication link earlier, include that in the incident.
  const promotion = node === episode.successor ? promotionIn(episode) : undefined;
  const lost = promotion && history.states.linkLoss(node, episode.primary, promotion.atMs);
  const lostMs = Math.max(lost?.atMs ?? Infinity, (episode.previous?.served?.atMs ?? -Infinity) + LATE_MS);
  const claim = { episode, atMs: Math.min(events[0].atMs - LATE_MS, lostMs), servedMs, untilMs: servedMs + LATE_MS };
  if (replaced === null || node === tenures.at(-1)?.node) return claim;
  const isLogged = history.of(node).length > 0;
  const rejoined = isLogged
    ? firstFrom(history.all('synced', node), replaced.atMs)
    : history.between('converted', replaced.atMs, replaced.atMs + MS_PER_DAY).find(({ other }) => other === node);
  return {
    ...claim,
    untilMs: Math.max(
      claim.untilMs,
      (rejoined?.atMs ?? replaced.atMs + MS_PER_DAY) + (isLogged ? LATE_MS : ELECTION_MS),
    ),
  };
};

const ownersIn = (
  history: LogHistory,
  episodes: ReadonlyMap<Episode, readonly OutagePeriod[]>,
): ((event: LogEvent) => Episode | undefined) => {
  const joined = new Map(
    [...episodes].flatMap(([episode, stretches]) =>
      [...stretches.map(({ sign }) => sign), ...episode.events, episode.served].map(
        (event) => [event, episode] as const,
      ),
    ),
  );
  const claims = [...episodes.keys()]
    .flatMap((episode) => episode.tenures.map(({ node }) => ({ node, ...claimOf(history, episode, node) })))
    .sort((left, right) => left.atMs - right.atMs);
  const byNode = new Map(groupBy(claims, ({ node }) => node).map((same) => [same[0].node, same]));
  const claimOn = (node: string, atMs: number): EpisodeWindow | undefined => {
    const begun = within(byNode.get(node) ?? [], atMs - 2 * LATE_MS, atMs);
    const near = [lastUpTo(byNode.get(node) ?? [], atMs - 2 * LATE_MS), ...begun];
    return near.find((one) => atMs <= (one?.servedMs ?? -Infinity)) ?? near.at(-1);
  };
  /**
   * Finds the primary failure whose outage contains a period. This assigns events that name no primary, such as a
   * cluster going down or a sentinel entering TILT.
   */
  const during = (fromMs: number, toMs: number, lateMs: number = 0): Episode | undefined =>
    lastBefore(claims, fromMs + LATE_MS, CONCURRENT_MAX).findLast(
      ({ servedMs, episode }) =>
        fromMs <= servedMs + lateMs && toMs <= servedMs + ELECTION_MS && episodes.get(episode)?.length !== 0,
    )?.episode;
  /**
   * For each replica, the primary failure (episode) in which it last lost its link. Its resync is attributed to the
   * same failure.
   */
  const broken = new Map<string, Episode | undefined>();
  const ownerOf = (event: LogEvent): Episode | undefined => {
    const { kind, node, atMs } = event;
    if (kind === 'discarded' || isResumeRefusal(event) || isSync(event)) return broken.get(affectedServer(event));
    if (joined.has(event)) return joined.get(event);
    if (isVote(event) && event.monitored === undefined)
      return [claimOn(event.candidate, atMs), ...lastBefore(claims, atMs, CONCURRENT_MAX).toReversed()].find(
        (window) => window !== undefined && atMs <= window.servedMs + ELECTION_MS,
      )?.episode;
    if (kind === 'clusterDown')
      return during(atMs, firstFrom(history.all('clusterUp', node), atMs)?.atMs ?? history.endMs);
    const down = kind === 'clusterUp' ? lastUpTo(history.all('clusterDown', node), atMs) : undefined;
    if (down !== undefined) return ownerOf(down);
    if (kind === 'tilt' || kind === 'unresolved') return during(atMs, atMs, kind === 'tilt' ? 0 : ELECTION_MS);
    if (kind === 'overflowed' || (kind === 'syncFailed' && !isTransientLinkError(event)) || history.isSetup(event))
      return undefined;
    const own = claimOn(affectedServer(event), atMs);
    if (own !== undefined && atMs <= own.untilMs) return own.episode;
    const isOfPeer =
      event.instance === 'sentinel' ||
      (event.instance === 'replica' && isKind('suspected', 'cleared', 'rebooted')(event));
    const isOfShard =
      isLinkFailure(event) ||
      isRoleChange('unchanged')(event) ||
      event.monitored !== undefined ||
      isKind('promotionSeen', 'candidate', 'cannotFailOver')(event);
    const shared = isOfShard && !isOfPeer ? claimOn(event.subject, atMs) : undefined;
    const untilMs = Math.max(
      (shared?.servedMs ?? 0) + ELECTION_MS,
      event.monitored === undefined ? 0 : (shared?.untilMs ?? 0),
    );
    return atMs <= untilMs ? shared?.episode : undefined;
  };
  return (event) => {
    const owner = ownerOf(event);
    if (isLinkFailure(event) || isKind('role', 'starting')(event)) broken.set(affectedServer(event), owner);
    return owner;
  };
};

const outerBounds = ({ began, ended }: LoggedOutage): readonly [fromMs: number, toMs: number] => [
  began.earliestMs ?? began.latestMs ?? 0,
  ended?.latestMs ?? ended?.earliestMs ?? Infinity,
];

/**
 * Withholds the outage of a lesser incident if it may overlap that of its server's failure as a primary. The same time
 * would otherwise count twice, and a wrong clock may have separated the two.
 */
const withoutOverlap = (incident: IncidentFindings, primaries: readonly PrimaryIncident[]): IncidentFindings => {
  const { outage, ...rest } = incident;
  if (outage === undefined) return incident;
  const [fromMs, toMs] = outerBounds(outage);
  const isOverlapping = primaries.some(({ incident: { node, successor, outage: other } }) => {
    if (other === undefined || (node !== incident.node && successor !== incident.node)) return false;
    const [otherFromMs, otherToMs] = outerBounds(other);
    return fromMs < otherToMs && otherFromMs < toMs;
  });
  return isOverlapping ? { ...rest, statements: rest.statements.filter(({ kind }) => kind !== 'outage') } : incident;
};

export interface AllIncidents {
  readonly primaries: readonly PrimaryIncident[];
  readonly others: readonly IncidentFindings[];
  /** The events that the incidents' statements describe. */
  readonly told: ReadonlySet<LogEvent>;
}

/** Groups the events from `fromMs` onwards into incidents. */
export const allIncidents = (history: LogHistory, episodes: readonly Episode[], fromMs: number): AllIncidents => {
  const stretches = new Map(episodes.map((episode) => [episode, outagePeriodsOf(history, episode)]));
  const ownerOf = ownersIn(history, stretches);
  const events = within(history.events, fromMs, Infinity).filter(
    (event) =>
      sentenceOf(history, event) !== null && !(isRoleChange('demoted')(event) && isFirstDemotion(history, event)),
  );
  const owners = new Map(events.map((event) => [event, ownerOf(event)]));
  const owned = new Map(groupBy(events, (event) => owners.get(event)).map((same) => [owners.get(same[0]), same]));
  const nextMs = new Map<Episode | null, number>();
  for (const [episode, own] of [...stretches].toReversed())
    nextMs.set(
      episode.previous,
      own.length === 0 ? (nextMs.get(episode) ?? Infinity) : earliestOutageStart(episode, own),
    );
  const primaries = [...stretches].map(([episode, own]) =>
    primaryIncident(history, episode, owned.get(episode) ?? episode.events, own, nextMs.get(episode) ?? Infinity),
  );
  const others = [...lesserIncidents(history, owned.get(undefined) ?? []), ...minReplicasIncidents(history)];
  return { primaries, others: others.map((incident) => withoutOverlap(incident, primaries)), told: new Set(events) };
};

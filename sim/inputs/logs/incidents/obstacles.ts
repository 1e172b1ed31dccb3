/**
 * Infers why a failover did not happen or was slow, and gives advice. Reasons that servers logged directly are reported
 * as events.
 */
import type { Phrase } from '../../../../engine/core/message.ts';
import { said } from '../../../../engine/core/said.ts';
import { MS_PER_SECOND } from '../../../../engine/core/units.ts';
import { groupBy } from '../../../base/groupBy.ts';
import { duration } from '../../../base/text/formatValues.ts';
import { type Episode, endOfTenure, promotionIn } from './episodes.ts';
import { type LogStatement, type LoggedOutage, namesPhrase, statementsAbout, withAdvice } from './finding.ts';
import { type LogEvent, type Logged, UNSERVED, isKind, isMarkedDown } from '../history/logEvent.ts';
import type { LogHistory } from '../history/logHistory.ts';
import { explanationFor } from '../messages/loggedMessages.ts';
import { durationRange } from './outageBounds.ts';
import { downAfterOf, givenTimeout } from './timeouts.ts';
import { lastUpTo } from '../within.ts';

const { shown, inferred, unknown } = statementsAbout('failover');
/** The time that a failover stage may take before it counts as blocked. */
const STAGE_MS = 3 * MS_PER_SECOND;
/** The report calls failure detection slow if its timeout is at least this long. */
const SLOW_DETECTION_MS = 10 * MS_PER_SECOND;

/** The period in which a failover should have happened, and its events. */
interface PendingFailover {
  readonly history: LogHistory;
  readonly episode: Episode;
  readonly signs: readonly LogEvent[];
  readonly toMs: number;
  readonly outage: LoggedOutage | undefined;
}

/**
 * Returns the SDOWN events of the replicas or sentinels that a sentinel still saw as down at the time of the given
 * event.
 */
const markedDownBy = (
  history: LogHistory,
  { node, atMs, monitored }: LogEvent,
  kind: 'replica' | 'sentinel',
): readonly Logged<'suspected'>[] => {
  const sinceMs = Math.max(
    ...(['sentinelUp', 'reset', ...(kind === 'replica' ? (['switched'] as const) : [])] as const).map(
      (one) => lastUpTo(history.all(one, node), atMs)?.atMs ?? 0,
    ),
  );
  const changes = [
    ...history.between('suspected', sinceMs, atMs, node),
    ...history.between('cleared', sinceMs, atMs, node),
  ]
    .filter((one) => one.instance === kind && one.monitored === monitored)
    .sort((left, right) => left.atMs - right.atMs);
  return groupBy(changes, ({ address }) => address).flatMap((same) => same.slice(-1).filter(isKind('suspected')));
};

const markedDown = (missed: readonly Logged<'suspected'>[], advice?: Phrase): readonly LogStatement[] => {
  const [first] = missed;
  if (first === undefined) return [];
  const sentence = said`${first.node} had marked ${namesPhrase(missed.map(({ other }) => other))} down.`;
  return withAdvice(shown(first.instance === 'replica' ? 'replicasDown' : 'sentinelsDown', sentence, missed), advice);
};

/**
 * Reports that a sentinel had not rediscovered its replicas or peers since SENTINEL RESET. A sentinel can rediscover
 * them only through a working primary.
 */
const notRediscovered = (
  history: LogHistory,
  { node, atMs }: LogEvent,
  kind: 'replicaFound' | 'sentinelFound',
): readonly LogStatement[] | null => {
  const reset = lastUpTo(history.all('reset', node), atMs);
  const none = reset && history.absent([kind], node, reset.atMs, atMs);
  if (!none) return null;
  const sentence =
    kind === 'replicaFound'
      ? said`${node} had not found the replicas again since its reset.`
      : said`${node} had not found the other sentinels again since its reset.`;
  return withAdvice(
    inferred('forgotten', sentence, [], none),
    said`Do not send SENTINEL RESET routinely: a sentinel finds the others and the replicas again only through a working primary.`,
  );
};

const votesNeeded = ({ known, quorum }: Logged<'notElected'>): number => Math.max(quorum, Math.floor(known / 2) + 1);

/** Returns whether a sentinel had marked so many of its peers down at `atMs` that it could not win an election. */
const lacksVoters = (history: LogHistory, lost: Logged<'notElected'>, atMs: number): boolean => {
  const missed = markedDownBy(history, { ...lost, atMs }, 'sentinel');
  return missed.length > 0 && lost.known - missed.length < votesNeeded(lost);
};

const lostElections = ({ history, signs }: PendingFailover): readonly LogStatement[] => {
  const [best] = signs.filter(isKind('notElected')).toSorted((left, right) => right.votes - left.votes);
  if (best === undefined) return [];
  const { node, votes, known, quorum } = best;
  const needed = votesNeeded(best);
  const missed = markedDownBy(history, best, 'sentinel');
  const sentence = said`${node} got ${votes} of the ${needed} or more votes that it needed, since it knew at least ${known} sentinels.`;
  const cure = explanationFor(best)?.next;
  const found = inferred('notElected', sentence, ['complete'], best);
  const [isMinority, isShort] = [quorum > 0 && votes >= quorum, lacksVoters(history, best, best.atMs)];
  return [
    ...(votes > 0 && votes < needed ? withAdvice(found, isMinority && !isShort ? cure : undefined) : []),
    ...(isShort ? markedDown(missed, cure) : []),
  ];
};

/**
 * Returns the events between which only its retry delay kept a sentinel from another election. The sentinel must have
 * had a quorum throughout, and enough peers to win.
 */
const waitAfter = (
  { history, toMs }: PendingFailover,
  lost: Logged<'notElected'>,
): readonly [LogEvent, LogEvent] | null => {
  const { node, subject, atMs } = lost;
  const [retry] = (['candidate', 'voted'] as const)
    .flatMap((kind) => history.between(kind, atMs, toMs).find((event) => event.subject === subject) ?? [])
    .toSorted((left, right) => left.atMs - right.atMs);
  if (retry === undefined) return null;
  const isUnbroken = history.absent(
    ['agreementEnded', 'agreed', 'tilt', 'sentinelUp', 'reset'],
    node,
    atMs,
    retry.atMs,
  );
  const from = [lost, ...history.between('cleared', atMs, retry.atMs, node)].find(
    (event) => !lacksVoters(history, lost, event.atMs),
  );
  return isUnbroken && from ? [from, retry] : null;
};

/** Reports the sentinels' waits after lost elections, if they took at least half of the proven outage. */
const electionWaits = (pending: PendingFailover): readonly LogStatement[] => {
  const { history, episode, signs, toMs, outage } = pending;
  const losses = signs.filter(isKind('notElected'));
  const hasOtherObstacle = signs.some(isKind('noGoodReplica', 'timedOut', 'requested'));
  if (!outage?.ended || episode.replaced === null || hasOtherObstacle) return [];
  const [fromMs, provenMs] = [outage.began.latestMs ?? Infinity, (outage.ended.earliestMs ?? 0) + MS_PER_SECOND];
  const wonMs = history.between('elected', fromMs, toMs).find(({ subject }) => subject === episode.primary)?.atMs;
  const waits = losses
    .filter(({ node, atMs }) => node === losses[0]?.node && atMs >= fromMs)
    .flatMap((lost) => {
      const [from, retry] = waitAfter(pending, lost) ?? [];
      const isProven = from && retry && retry.atMs <= Math.min(provenMs, wonMs ?? Infinity);
      return isProven ? { forMs: retry.atMs - from.atMs, evidence: [lost, retry] } : [];
    });
  const totalMs = waits.reduce((sum, { forMs }) => sum + forMs, 0);
  if (totalMs < Math.max(STAGE_MS, durationRange(outage.began, outage.ended)[0] / 2)) return [];
  const sentence = said`The sentinels spent ${duration(totalMs)} of the outage waiting after a lost election: they retry only after twice failover-timeout.`;
  return withAdvice(
    statementsAbout('time').inferred(
      'electionWait',
      sentence,
      ['complete'],
      ...waits.flatMap(({ evidence }) => evidence),
    ),
    said`Lower failover-timeout to shorten that wait, but keep it above the time of a full sync.`,
  );
};

const lostVotes = ({ history, signs, toMs }: PendingFailover): readonly LogStatement[] => {
  const [first, ...later] = signs.filter(isKind('candidate'));
  const endMs = later.find(({ node }) => node === first?.node)?.atMs ?? toMs + 1;
  const count = first && history.between('votesCounted', first.atMs, endMs - 1, first.node).at(-1);
  if (!first || !count || count.untilMs < first.atMs + STAGE_MS || count.votes >= count.needed) return [];
  const sentence = said`${count.node} had ${count.votes} of the ${count.needed} votes that it needed in its first election.`;
  return [shown('notElected', sentence, [count])];
};

const noReplica = ({ history, signs }: PendingFailover): readonly LogStatement[] => {
  const abort = signs.find(isKind('noGoodReplica'));
  if (abort === undefined) return [];
  const never = history.given.all('replica-priority').filter(({ value }) => value === '0');
  const sentence = said`replica-priority is 0 in ${namesPhrase(never.map(({ file }) => file))}, which rules a replica out.`;
  const cure = said`Raise replica-priority above 0 on each replica that may be promoted.`;
  const doubt = said`A sentinel does not log why it rules a replica out: that it is down, priority 0, no reply to INFO, or a link that was down for too long. SENTINEL REPLICAS shows these.`;
  const reasons =
    never.length > 0 ? withAdvice(shown('priority', sentence, never), cure) : [unknown('unfit', doubt, abort)];
  return (
    notRediscovered(history, abort, 'replicaFound') ?? [
      ...markedDown(markedDownBy(history, abort, 'replica')),
      ...reasons,
    ]
  );
};

/**
 * Detects a promotion that a sentinel reverted. Sentinels demote only servers that report being a primary, so the
 * demotion proves that the promotion took effect.
 */
const revertedPromotion = ({ history, episode }: PendingFailover): readonly LogStatement[] => {
  const [abort] = history
    .between('timedOut', episode.events[0].atMs, episode.untilMs)
    .filter(({ instance, subject }) => instance !== undefined && subject === episode.primary);
  const choice = abort && lastUpTo(history.all('selected', abort.node), abort.atMs);
  const undoing =
    choice && history.between('converted', choice.atMs, abort.atMs).find(({ other }) => other === choice.other);
  if (choice === undefined || undoing === undefined) return [];
  const sentence = said`${choice.other} did become a primary, but ${undoing.node} made it a replica again before ${choice.node} had seen that.`;
  return [inferred('promotionUndone', sentence, ['onlyFault'], choice, undoing, abort)];
};

/** Detects a failover that was blocked because a sentinel was still waiting after an earlier attempt. */
const earlierDelay = ({ history, signs }: PendingFailover): readonly LogStatement[] => {
  const verdict = signs.find(isKind('agreed'));
  const delay = verdict && lastUpTo(history.all('delayed', verdict.node), verdict.atMs);
  if (!delay || signs.includes(delay) || !(history.delayEndOf(delay) > verdict.atMs + STAGE_MS)) return [];
  const hasTried = (['candidate', 'sentinelUp', 'switched'] as const).some(
    (kind) => history.between(kind, delay.atMs + 1, verdict.atMs + STAGE_MS, delay.node).length > 0,
  );
  const sentence = said`${delay.node} would not try before ${delay.text ?? ''} on its clock: a sentinel waits twice failover-timeout after an attempt or a vote.`;
  return hasTried ? [] : [shown('delayed', sentence, [delay])];
};

const noQuorum = ({ history, episode, signs, toMs }: PendingFailover): readonly LogStatement[] => {
  const first = signs.find(isKind('suspected'));
  if (first === undefined || episode.replaced !== null || signs.some(isKind('agreed', 'candidate', 'tilt'))) return [];
  const { node, atMs } = first;
  const endMs = history.between('cleared', atMs, toMs, node).find(({ other }) => other === first.other)?.atMs ?? toMs;
  const none = endMs - atMs >= STAGE_MS && history.absent(['agreed'], node, atMs, atMs + STAGE_MS);
  if (!none) return [];
  const last = { ...first, atMs: atMs + STAGE_MS };
  return [
    inferred('noQuorum', said`${node} saw it down, but fewer sentinels than the quorum agreed.`, [], none),
    ...(notRediscovered(history, last, 'sentinelFound') ??
      markedDown(
        markedDownBy(history, last, 'sentinel'),
        said`Keep as many sentinels reachable as the quorum needs, on separate machines.`,
      )),
  ];
};

/**
 * Infers that a node could not reach a majority of the primaries, if it saw the cluster down without any node marked
 * FAIL.
 */
export const minority = (
  history: LogHistory,
  down: LogEvent | undefined,
  kind: 'minority' | 'noMajority',
): readonly LogStatement[] => {
  if (down?.kind !== 'clusterDown' || down.text === UNSERVED) return [];
  const { node, atMs } = down;
  const isUnjudged = (['failed', 'toldFailed', 'candidate', 'tooOld'] as const).every(
    // Look for elections too: an election proves that a node was marked FAIL, even if that log line is missing.
    (sign) =>
      history.between(sign, atMs - 7 * STAGE_MS, atMs + (sign.endsWith('ailed') ? MS_PER_SECOND : STAGE_MS), node)
        .length === 0,
  );
  const sentence = said`${node} could not reach a majority of the primaries, which a failover needs too.`;
  return isUnjudged
    ? [
        statementsAbout(kind === 'minority' ? 'cause' : 'failover').inferred(
          kind,
          sentence,
          ['allSlots', 'complete'],
          down,
        ),
      ]
    : [];
};

/**
 * Detects a replica that has not synced since its start. Such a replica logs that its data is too old for a failover,
 * however briefly it was down.
 */
const neverSynced = ({ history, signs }: PendingFailover): readonly LogStatement[] => {
  const stale = signs.find(isKind('tooOld'));
  const start = stale && lastUpTo(history.all('starting', stale.node), stale.atMs);
  const none = start && history.absent(['synced'], stale.node, start.atMs, stale.atMs);
  return none
    ? [inferred('tooOld', said`${stale.node} had not synced since its start, which counts as too old.`, [], none)]
    : [];
};

const slowDetection = ({ history, episode, signs }: PendingFailover): readonly LogStatement[] => {
  const suspicion = signs.find(isMarkedDown);
  if (suspicion === undefined || promotionIn(episode)?.by === 'client' || episode.replaced === null) return [];
  const setting = history.isCluster ? 'cluster-node-timeout' : 'down-after-milliseconds';
  const timeout = history.isCluster ? givenTimeout(history, setting, 1) : downAfterOf(history, suspicion);
  if (timeout === null || timeout.ms < SLOW_DETECTION_MS) return [];
  const sentence = said`Detection waited for ${setting}, which is about ${timeout.ms}.`;
  const found = inferred('slowDetection', sentence, ['complete'], suspicion, ...timeout.evidence);
  return withAdvice(found, said`Lower ${setting} for a faster failover, at the risk of needless ones.`);
};

const noFailover = ({ history, episode, signs }: PendingFailover): readonly LogStatement[] => {
  const [first] = episode.events;
  const barred = history.given.all('cluster-replica-no-failover').filter(({ value }) => value === 'yes');
  const ban = said`cluster-replica-no-failover is on in ${namesPhrase(barred.map(({ file }) => file))}.`;
  if (barred.length > 0 && signs.some(isMarkedDown)) return [shown('barred', ban, barred)];
  const isTold = signs.some(
    isKind('notElected', 'noGoodReplica', 'timedOut', 'tooOld', 'tilt', 'delayed', 'cannotFailOver'),
  );
  if (isTold || episode.served !== null || (!history.hasWatchers && history.all('connecting').length === 0)) return [];
  const sentence = history.hasWatchers
    ? said`These logs show no promotion after that. Later lines, or the logs of the replicas, would tell more.`
    : said`These logs show no promotion after that. If there are sentinels, their logs would tell why.`;
  return [unknown(history.hasWatchers ? 'noFailover' : 'noSentinelLog', sentence, first)];
};

export const obstaclesOf = (
  history: LogHistory,
  episode: Episode,
  events: readonly LogEvent[],
  outage: LoggedOutage | undefined,
): readonly LogStatement[] => {
  const toMs = Math.min(endOfTenure(episode), history.endMs);
  const wait = { history, episode, signs: events.filter(({ atMs }) => atMs <= toMs), toMs, outage };
  const rules = history.isCluster
    ? [lostVotes, neverSynced]
    : [lostElections, electionWaits, noReplica, revertedPromotion, noQuorum, earlierDelay];
  const found = [...rules, slowDetection].flatMap((rule) => rule(wait));
  return found.length > 0 || episode.replaced !== null || outage === undefined ? found : noFailover(wait);
};

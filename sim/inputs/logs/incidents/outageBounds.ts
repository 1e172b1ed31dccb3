/**
 * Derives from logs when a shard had no serving primary, and how that time divides into phases.
 *
 * Invariant: an outage's start and end each have an earliest and a latest possible time. The logs prove that the shard
 * was unavailable from the latest start to the earliest end. The latest end comes from proof that the shard served
 * again. Any other bound is null, unless a log line and a known timeout support it.
 */
import type { Phrase } from '../../../../engine/core/message.ts';
import { said } from '../../../../engine/core/said.ts';
import { MS_PER_MINUTE, MS_PER_SECOND, msAsSeconds } from '../../../../engine/core/units.ts';
import { duration } from '../../../base/text/formatValues.ts';
import { ELECTION_MS, type Episode, LATE_MS, type Tenure, eventsBeforeReplacement, promotionIn } from './episodes.ts';
import {
  type Assumption,
  type LogEvidence,
  type LogStatement,
  type LoggedOutage,
  type TimeBounds,
  statementsAbout,
} from './finding.ts';
import {
  type LogEvent,
  isFailedStart,
  isKind,
  isMarkedDown,
  isRefusal,
  isRoleChange,
  isSync,
} from '../history/logEvent.ts';
import type { LogHistory } from '../history/logHistory.ts';
import type { WriteBlocker } from '../history/serverStates.ts';
import { clockText } from '../logTime.ts';
import { enoughReplicas, minReplicasIn } from './minReplicas.ts';
import { downAfterOf, givenTimeout, neverReached } from './timeouts.ts';
import { firstFrom, lastUpTo, within } from '../within.ts';

/** Evidence that a primary did not serve from `fromMs` to `toMs`. The outage began no sooner than `earliestMs`. */
export interface OutagePeriod {
  readonly sign: LogEvent;
  readonly earliestMs: number | null;
  readonly fromMs: number;
  readonly toMs: number;
  readonly assumes: readonly Assumption[];
  readonly evidence: LogEvidence;
}

/** The maximum delay between an event and its log line, allowing for a busy machine and clock alignment errors. */
const SLACK_MS = 300;
/** The interval between a sentinel's PINGs, or a replica's connection attempts, plus a margin. */
const PING_MS = MS_PER_SECOND + SLACK_MS;
/** The time until all sentinels know of a promotion: the leader reads INFO within 1 s, and announces it within 2 s. */
const ANNOUNCED_MS = 3 * MS_PER_SECOND + SLACK_MS;
/**
 * After a power loss, a machine that has booted resets and refuses connections for this long, until its server starts.
 */
export const BOOT_MS: number = MS_PER_SECOND;
const SPREAD_MS = 5 * MS_PER_SECOND;
const TILT_MS = 31 * MS_PER_SECOND;
const TENTH_MS = 100;
const SIGNS_MAX = 200;

const { inferred, unknown } = statementsAbout('writes');

/**
 * Returns the event in which a replica lost its link because the primary's process exited, if there is one. An exiting
 * process closes its connections immediately. A machine that lost power resets them only after it boots. A
 * replica that has lost touch with its cluster may be partitioned, and then notices the exit late.
 */
const linkClosedByExit = (history: LogHistory, { subject: primary, node, atMs }: LogEvent): LogEvent | undefined => {
  const lost = history
    .between('linkLost', atMs - 2 * PING_MS, atMs, node)
    .findLast(({ subject, text }) => subject === primary && text !== 'timeout');
  if (lost === undefined || history.between('starting', lost.atMs - PING_MS, lost.atMs + BOOT_MS, primary).length > 0)
    return undefined;
  const mayBeLate =
    history.states.writeBlockers(node, lost.atMs).some(({ reason }) => reason === 'cluster') ||
    within(history.of(node), lost.atMs - ELECTION_MS, lost.atMs + SLACK_MS).some(
      ({ entry }) => entry.name === 'possiblyFailing',
    );
  return mayBeLate ? undefined : lost;
};

const byBlocker = (history: LogHistory, { reason, first, last, end }: WriteBlocker): OutagePeriod => {
  const { kind, node, atMs } = first;
  const before = lastUpTo(history.of(node), atMs - 1);
  const isLogged =
    reason === 'role' ? isRoleChange('demoted')(first) : isKind('stopping', 'crashed', 'MISCONF', 'clusterDown')(first);
  // If a log begins with a failed start or save, there may have been earlier ones, so the outage's start is unknown.
  const isDated = isLogged && !isFailedStart(first) && (!isKind('crashed', 'MISCONF')(first) || before !== undefined);
  return {
    sign: first,
    earliestMs: isDated ? atMs - SLACK_MS : kind === 'starting' ? (before?.untilMs ?? null) : null,
    fromMs: atMs,
    // AOF writes can recover without a log line.
    toMs: reason === 'aof' && end?.kind !== 'writable' ? last.untilMs : (end?.atMs ?? Infinity),
    assumes: reason === 'snapshot' ? ['stopsWrites'] : reason === 'role' ? ['used'] : [],
    evidence: [kind === 'starting' ? before : undefined, first],
  };
};

/** Returns the last time at which an observer's log shows that the observer still could not reach the primary. */
const missedUntil = (history: LogHistory, { node, subject, atMs, kind }: LogEvent): number => {
  const events = within(history.of(node), atMs, Infinity).slice(1, SIGNS_MAX);
  const isOfLink = kind === 'connectFailed' || kind === 'linkLost';
  const index = events.findIndex((event) =>
    isOfLink
      ? isKind('resumeAsked', 'syncBegan', 'syncFailed', 'starting', 'role')(event)
      : isKind('sentinelUp', 'starting', 'reset', 'tilt')(event) ||
        (event.kind === 'cleared' && event.other === subject),
  );
  const [before, end] = [index < 0 ? events : events.slice(0, index), events[index]];
  if (end?.kind === 'role' || (end?.kind === 'cleared' && !history.isCluster)) return end.atMs - PING_MS;
  return before.reduce(
    (latest, event) => (isOfLink && event.kind !== kind ? latest : Math.max(latest, event.untilMs)),
    atMs,
  );
};

const bySuspicion = (history: LogHistory, sign: LogEvent): OutagePeriod => {
  const { node, atMs } = sign;
  const timeout = downAfterOf(history, sign);
  const dueMs = atMs - (timeout?.ms ?? 0);
  // These events delay SDOWN or restart its timer. A primary that reports itself as a replica gets 20 s more.
  const isDelayed =
    history.isPrimaryAt(sign.subject, atMs) === false ||
    history.between('tilt', dueMs - TILT_MS, atMs, node).length > 0 ||
    (['reset', 'sentinelUp', 'monitoring', 'switched', 'tiltEnded'] as const).some((kind) =>
      history
        .between(kind, dueMs - PING_MS, atMs, node)
        .some(({ monitored }) => (monitored ?? sign.monitored) === sign.monitored),
    );
  const [earliestMs, fromMs] = [
    timeout === null || isDelayed ? null : dueMs - PING_MS,
    Math.min(atMs, dueMs + PING_MS),
  ];
  const evidence = [sign, ...(timeout?.evidence ?? [])];
  return {
    sign,
    earliestMs,
    fromMs,
    toMs: Math.max(fromMs, missedUntil(history, sign)),
    assumes: ['unreachable'],
    evidence,
  };
};

/**
 * Derives an outage period from a cluster's FAIL verdict. A node is pinged within half of `cluster-node-timeout`, and
 * failure reports spread within another half. The FAIL flag stays for some time after the node is back.
 */
const byFailure = (history: LogHistory, sign: LogEvent, endMs: number): OutagePeriod => {
  const { node, atMs } = sign;
  const timeout = givenTimeout(history, 'cluster-node-timeout', 1);
  const earliestMs = atMs - 2 * (timeout?.ms ?? 0) - PING_MS;
  // FAIL can be late: it needs a majority, and a node that starts counts the timeout from its start.
  const isDelayed =
    history.states.writeBlockers(node, earliestMs, atMs - PING_MS).some(({ reason }) => reason !== 'role') ||
    within(history.events, earliestMs - (timeout?.ms ?? 0), atMs - PING_MS).some(
      (event) =>
        isKind('clusterDown', 'clusterUp', 'starting')(event) && event.node !== sign.subject && !history.isSetup(event),
    );
  return {
    sign,
    earliestMs: timeout === null || isDelayed ? null : earliestMs,
    fromMs: Math.min(atMs, atMs - (timeout?.ms ?? 0) + SLACK_MS),
    toMs: endMs - atMs < LATE_MS ? endMs : atMs,
    assumes: ['unreachable'],
    evidence: [sign, ...(timeout?.evidence ?? [])],
  };
};

const byReplica = (history: LogHistory, sign: LogEvent): OutagePeriod => {
  const { kind, node, atMs, untilMs } = sign;
  const timeout = kind === 'linkLost' ? givenTimeout(history, 'repl-timeout', MS_PER_SECOND) : null;
  const lost = kind === 'connectFailed' && sign.text !== 'timeout' ? linkClosedByExit(history, sign) : undefined;
  const closed = lost && history.between('resumeAsked', lost.atMs, atMs, node).length === 0 ? lost : undefined;
  // The replica last received data at most one of the primary's PING intervals before the fault.
  const silentMs = timeout === null ? null : atMs - timeout.ms - 2 * PING_MS;
  // Without the primary's log, it must be assumed that clients had no other primary. If the link was closed, it must
  // also be assumed that the process exited, and not that its machine rebooted.
  const unseen: readonly Assumption[] = closed ? ['used', 'noReboot'] : ['used'];
  return {
    sign,
    earliestMs: closed === undefined ? silentMs : closed.atMs - SLACK_MS,
    fromMs: closed?.atMs ?? atMs,
    toMs: Math.max(untilMs, missedUntil(history, sign)),
    assumes: !isRefusal(sign) ? ['unreachable'] : history.of(sign.subject).length === 0 ? unseen : [],
    evidence: [closed, sign, ...(timeout?.evidence ?? [])],
  };
};

/** Returns whether a server's own log shows that it was running at `atMs`, or null if the log is inconclusive. */
export const wasRunning = (history: LogHistory, node: string, atMs: number): boolean | null => {
  const [before, after] = [lastUpTo(history.of(node), atMs), firstFrom(history.of(node), atMs)];
  if (history.states.writeBlockers(node, atMs).some(({ reason }) => reason === 'process')) return false;
  return before === undefined || after === undefined || after.kind === 'starting' ? null : true;
};

/**
 * Derives a primary's outage periods from the logs of other servers. Most periods count only if other evidence confirms
 * them, because the problem may have been on the observer's side.
 */
const byOthers = (history: LogHistory, episode: Episode, primary: string, endMs: number): readonly OutagePeriod[] => {
  const signs = episode.events
    .filter(({ subject, node }) => subject === primary && node !== primary)
    .slice(0, SIGNS_MAX);
  const all = signs.flatMap((sign): readonly OutagePeriod[] => {
    const { kind, node, atMs } = sign;
    if (kind === 'suspected') return neverReached(history, sign) === undefined ? [bySuspicion(history, sign)] : [];
    const since = { sign, earliestMs: null, fromMs: atMs, toMs: missedUntil(history, sign), evidence: [sign] };
    if (kind === 'converted') return [{ ...since, earliestMs: atMs - SLACK_MS, assumes: ['readOnly'] }];
    // A log may begin after its SDOWN or FAIL line. A cluster replica's election implies that its primary is in FAIL.
    const isCandidate =
      kind === 'candidate' &&
      history.isCluster &&
      !sign.isManual &&
      episode.replaced !== null &&
      history.absent(['cleared', 'synced', 'starting'], node, atMs, endMs) !== null;
    if (
      (isCandidate || (kind === 'agreed' && sign.agreeing > 1)) &&
      !signs.some((event) => isMarkedDown(event) && event.node === node)
    )
      return [{ ...since, ...(isCandidate && { toMs: endMs }), assumes: ['unreachable'] }];
    if (isMarkedDown(sign)) return [byFailure(history, sign, endMs)];
    return sign.kind === 'connectFailed' || sign.kind === 'linkLost' ? [byReplica(history, sign)] : [];
  });
  return all.flatMap((period): readonly OutagePeriod[] => {
    const { sign, fromMs, toMs } = period;
    const isRunning = wasRunning(history, primary, sign.atMs);
    const next = firstFrom(history.of(primary), sign.atMs);
    const readyMs = history
      .between('role', fromMs + 1, Infinity, primary)
      .find(({ change }) => change === 'started')?.atMs;
    // If the primary is running, an error other than a timeout is on the replica's side, such as a DNS failure.
    if (sign.kind === 'connectFailed' && sign.text !== 'timeout' && isRunning === true) return [];
    if (isRefusal(sign)) {
      const downMs = isRunning === null && history.of(primary).length > 0 ? (next?.atMs ?? Infinity) : toMs;
      return [{ ...period, toMs: Math.min(downMs, readyMs ?? Infinity) }];
    }
    const isShared =
      next?.kind === 'starting' ||
      isKind('candidate', 'converted')(sign) ||
      (isMarkedDown(sign) && (sign.kind !== 'suspected' || toMs >= endMs)) ||
      signs.some(
        (other) => other.kind === 'agreed' && other.agreeing > 1 && within([other], fromMs, toMs).length > 0,
      ) ||
      all.some(
        (other) => other.sign.node !== sign.node && other.fromMs <= toMs + LATE_MS && fromMs <= other.toMs + LATE_MS,
      );
    return isShared ? [{ ...period, toMs: Math.min(toMs, readyMs ?? Infinity) }] : [];
  });
};

/**
 * Returns the last time at which the logs show a primary as not yet replaced, or `endMs` if they show no such time. A
 * sentinel votes before the leader of that election promotes a replica.
 */
const lastUnreplacedMs = (history: LogHistory, episode: Episode, endMs: number): number => {
  const last = eventsBeforeReplacement(episode).findLast(
    isKind('elected', 'agreed', 'suspected', 'failed', 'toldFailed'),
  );
  if (last === undefined) return endMs;
  const vote = history
    .between('voted', last.atMs, episode.replaced?.atMs ?? endMs, last.node)
    .findLast(({ monitored, subject }) => monitored !== undefined && subject === episode.primary);
  return Math.max(last.atMs, (vote?.atMs ?? 0) - SLACK_MS);
};

/** Returns every period during one failure in which the logs show that the primary was unavailable, sorted by time. */
const allOutagePeriods = (history: LogHistory, episode: Episode): readonly OutagePeriod[] =>
  episode.tenures
    .flatMap(({ node, since }, index) => {
      const endMs = (episode.tenures[index + 1]?.since ?? episode.served)?.atMs ?? episode.untilMs;
      const own = history.states
        .writeBlockers(node, since.atMs, endMs)
        .filter(
          ({ first, end }) =>
            (first.atMs < endMs || end?.atMs === endMs) && (index === 0 || (end?.atMs ?? Infinity) > since.atMs),
        );
      const scripts = episode.events.filter(isKind('slowScript')).map((sign): OutagePeriod => {
        const fromMs = sign.atMs - sign.forMs;
        return { sign, earliestMs: fromMs - SLACK_MS, fromMs, toMs: sign.atMs, assumes: [], evidence: [sign] };
      });
      // Other servers log a promotion only some time after it has happened, so their lines do not give its time.
      const news = episode.tenures[index + 1]?.since;
      const isIndirect = news !== undefined && !isRoleChange('promoted')(news);
      const lastMs = isIndirect ? lastUnreplacedMs(history, episode, endMs) : endMs;
      const startMs = index === 0 ? (episode.previous?.served?.atMs ?? -Infinity) : since.atMs;
      return [
        ...own.map((blocker) => byBlocker(history, blocker)),
        ...(index === 0 ? scripts : []),
        ...byOthers(history, episode, node, endMs),
      ]
        .map((period) => ({
          ...period,
          earliestMs: index === 0 ? period.earliestMs : null,
          fromMs: Math.max(period.fromMs, startMs),
          toMs: Math.min(period.toMs, Math.max(lastMs, Math.min(period.fromMs, endMs))),
        }))
        .filter(({ fromMs, toMs }) => fromMs <= toMs);
    })
    .sort((left, right) => left.fromMs - right.fromMs);

/**
 * Returns the periods of unavailability during one failure or failover. Returns none if the servers only swapped roles,
 * and did so within a second.
 */
export const outagePeriodsOf = (history: LogHistory, episode: Episode): readonly OutagePeriod[] => {
  const all = allOutagePeriods(history, episode);
  return all.every(({ sign, fromMs, toMs }) => sign.kind === 'role' && toMs - fromMs < MS_PER_SECOND) ? [] : all;
};

/**
 * Returns the earliest and latest time at which an outage can have begun. The first period in `stretches` gives the
 * latest time, and other evidence of the same failure narrows the earliest.
 */
const beginOf = (episode: Episode, stretches: readonly OutagePeriod[]): OutagePeriod => {
  const [first] = stretches as [OutagePeriod];
  const { sign } = first;
  const best = stretches
    .filter(
      (stretch) =>
        (stretch.sign.node !== episode.primary || isRefusal(sign)) &&
        stretch.sign.atMs <= first.toMs + PING_MS * Number(isRefusal(sign)) &&
        (stretch.earliestMs ?? Infinity) <= first.fromMs,
    )
    .reduce((one, other) => ((other.earliestMs ?? 0) > (one.earliestMs ?? 0) ? other : one), first);
  // Distrust the estimated start if a peer reported trouble well before it: the link may have closed only when the
  // failed machine rebooted.
  const silences = stretches.flatMap((stretch) =>
    stretch.sign.kind === 'suspected' ? (stretch.earliestMs ?? []) : [],
  );
  const isDoubted =
    sign.node !== episode.primary && Math.min(episode.events[0].atMs, ...silences) < (best.earliestMs ?? 0) - LATE_MS;
  const limits = [isDoubted ? null : best.earliestMs, episode.previous?.served?.atMs].flatMap((ms) => ms ?? []);
  const earliestMs = limits.length === 0 ? null : Math.max(...limits);
  const assumes = best === first || isMarkedDown(best.sign) ? first.assumes : [...first.assumes, 'served' as const];
  return { ...first, earliestMs, assumes, evidence: [...first.evidence, ...best.evidence] };
};

/** Returns the latest time by which clients could use the primary again, or null if it may still have been loading. */
const latestEnd = (
  history: LogHistory,
  { tenures, events }: Episode,
  proof: LogEvent,
): readonly [number | null, LogEvent?] => {
  const primary = tenures.at(-1)?.node ?? '';
  const { kind, node, atMs } = proof;
  const isLogged = history.covers(primary, atMs, -Infinity);
  if (
    kind === 'role' &&
    node === primary &&
    proof.change === 'promoted' &&
    !history.isCluster &&
    proof.by !== 'client'
  ) {
    const switches = history.between('switched', atMs, atMs + ELECTION_MS).filter(({ other }) => other === primary);
    const last = switches.findLast((candidate) => candidate.atMs <= (switches[0]?.atMs ?? 0) + SPREAD_MS);
    return last === undefined ? [atMs + ANNOUNCED_MS] : [last.atMs, last];
  }
  // In a cluster, a role change may not prove recovery. If the log ends at a promotion, the cluster may still be down,
  // and a demotion may result from stale gossip.
  const isCut = history.all('clusterUp', node).length === 0 && !history.covers(node, atMs, atMs + PING_MS);
  if (history.isCluster && proof.kind === 'role' && (isCut || !proof.isPrimary)) return [null];
  // The other cluster nodes accept a new primary some seconds before it serves clients. They accept a restarted primary
  // while it is still loading its data.
  if (history.isCluster)
    return [isLogged ? atMs + SLACK_MS : tenures.length > 1 || kind.startsWith('sync') ? atMs + SPREAD_MS : null];
  if (node === primary || isKind('promotionSeen', 'switched')(proof)) return [atMs + SLACK_MS];
  const ready = history.between('role', atMs - LATE_MS, atMs, primary).at(-1);
  if (ready !== undefined) return [ready.atMs + SLACK_MS, ready];
  if (isLogged) return [atMs];
  // A log excerpt that shows neither a server's start nor a sentinel may be from a cluster.
  const mayBeCluster = !history.hasWatchers && !history.all('role', node).some(isRoleChange('started'));
  if (isSync(proof) || kind === 'syncBegan') return [mayBeCluster ? atMs + SPREAD_MS : atMs];
  // Sentinels consider a loading server to be up, but it does not serve clients.
  const reboots = history.between('rebooted', atMs - 2 * SPREAD_MS, atMs + 2 * SPREAD_MS);
  const isRestarted = events.some(isRefusal) || reboots.some(({ other }) => other === primary);
  const sync = history
    .between('syncBegan', atMs - SPREAD_MS, atMs + ELECTION_MS)
    .find(({ subject }) => subject === primary);
  return isRestarted ? [sync === undefined ? null : Math.max(atMs, sync.atMs)] : [atMs];
};

/** Adjusts an outage's end for `min-replicas-to-write`: a promoted or restarted primary first needs enough replicas. */
const withReplicas = (
  history: LogHistory,
  node: string,
  sinceMs: number,
  end: TimeBounds,
): readonly [TimeBounds, LogEvidence] => {
  const setting = minReplicasIn(history);
  const role = history.between('role', sinceMs, end.latestMs ?? end.earliestMs ?? 0, node).at(-1);
  if (setting === null || role === undefined) return [end, []];
  const enough = enoughReplicas(history, node, role.atMs, setting);
  if (enough === undefined) return [{ ...end, latestMs: null }, [setting]];
  const isUnbroken = (end.earliestMs ?? 0) >= role.atMs;
  const earliestMs = isUnbroken ? Math.max(end.earliestMs ?? 0, enough.atMs - SLACK_MS) : end.earliestMs;
  return [{ earliestMs, latestMs: end.latestMs && Math.max(end.latestMs, enough.atMs + SLACK_MS) }, [enough, setting]];
};

export const roundOutward = ({ earliestMs, latestMs }: TimeBounds): TimeBounds => ({
  earliestMs: earliestMs === null ? null : Math.floor(earliestMs / TENTH_MS) * TENTH_MS,
  latestMs: latestMs === null ? null : Math.ceil(latestMs / TENTH_MS) * TENTH_MS,
});

/** Returns the shortest and the longest possible duration between two uncertain times. */
export const durationRange = (from: TimeBounds, to: TimeBounds | null): readonly [number, number | null] => [
  Math.max(0, (to?.earliestMs ?? 0) - (from.latestMs ?? Infinity)),
  to === null || to.latestMs === null || from.earliestMs === null ? null : to.latestMs - from.earliestMs,
];

/**
 * Formats a range of durations, or returns null if neither bound is informative. With `isRough`, it rounds to whole
 * seconds, minutes or hours.
 */
export const lengthPhrase = (
  [shortest, longest]: ReturnType<typeof durationRange>,
  isRough: boolean = false,
): Phrase | null => {
  const size = shortest || (longest ?? 0);
  const unitMs = !isRough
    ? TENTH_MS
    : ([60 * MS_PER_MINUTE, MS_PER_MINUTE].find((ms) => size >= 3 * ms) ?? MS_PER_SECOND);
  const [low, high] = [Math.floor(shortest / unitMs), longest === null ? null : Math.ceil(longest / unitMs)];
  const textOf = (count: number): string => (isRough ? String(count) : msAsSeconds(count * unitMs, 1));
  const count = textOf(high ?? low);
  const last =
    unitMs <= MS_PER_SECOND
      ? said`${count} s`
      : unitMs === MS_PER_MINUTE
        ? said`${count} minutes`
        : said`${count} hours`;
  if (high === null) return low === 0 ? null : said`at least ${last}`;
  return low === high ? last : low === 0 ? said`at most ${last}` : said`${textOf(low)} to ${last}`;
};

export const outageStatement = (
  { began, ended }: LoggedOutage,
  assumes: readonly Assumption[],
  evidence: LogEvidence,
): LogStatement => {
  const [first = '', last = ''] = [began.earliestMs ?? began.latestMs, ended?.latestMs ?? ended?.earliestMs].map((ms) =>
    clockText(ms ?? 0),
  );
  const from = began.earliestMs === null ? said`${first} or earlier` : said`${first} at the earliest`;
  const to = ended?.latestMs === null ? said`${last} or later` : said`${last} at the latest`;
  const length = lengthPhrase(durationRange(began, ended));
  const sentence =
    ended === null
      ? began.earliestMs === null
        ? said`Writes stopped by ${first}. The logs show no end of that.`
        : said`Writes stopped at some time between ${first} and ${clockText(began.latestMs ?? 0)}. The logs show no end of that.`
      : length === null
        ? said`Writes failed from ${from} to ${to}.`
        : said`Writes failed for ${length}, from ${from} to ${to}.`;
  return inferred('outage', sentence, [...assumes, 'complete'], ...evidence);
};

const phasesOf = (episode: Episode, began: TimeBounds): readonly LogStatement[] => {
  const [verdict, promotion] = [
    eventsBeforeReplacement(episode).find(isKind('agreed', 'failed')),
    promotionIn(episode),
  ];
  if (verdict === undefined || promotion === undefined) return [];
  const detection = lengthPhrase(
    durationRange(began, roundOutward({ earliestMs: verdict.atMs, latestMs: verdict.atMs })),
  );
  if (detection === null) return [];
  const sentence = said`Detection took ${detection}, and the promotion followed ${duration(promotion.atMs - verdict.atMs)} later.`;
  return [statementsAbout('time').inferred('phases', sentence, ['complete'], verdict, promotion)];
};

export interface OutageAccount {
  readonly outage: LoggedOutage;
  readonly statements: readonly LogStatement[];
}

/**
 * Returns the outage caused by a primary's failure, and the report's statements about it. `nextMs` is the earliest
 * start of the shard's next outage.
 */
export const outageOf = (
  history: LogHistory,
  episode: Episode,
  stretches: readonly OutagePeriod[],
  nextMs: number,
): OutageAccount => {
  const begin = beginOf(episode, stretches);
  const chain = [begin];
  let knownMs = begin.toMs;
  for (const stretch of stretches) {
    const isBack = episode.tenures.some(({ node }) =>
      within(history.of(node), knownMs, stretch.fromMs - 1).some(isKind('role', 'clusterUp', 'writable')),
    );
    if (stretch.toMs <= knownMs || stretch.fromMs > knownMs + (isBack ? 0 : PING_MS)) continue;
    knownMs = stretch.toMs;
    chain.push(stretch);
  }
  const { served, tenures, events } = episode;
  // The new primary's log may end before it reports that the cluster is up.
  const { node: last, since } = tenures.at(-1) as Tenure;
  const isCutShort = served === null && tenures.length > 1 && !history.covers(last, Infinity, since.atMs + SPREAD_MS);
  if (isCutShort) knownMs = Math.min(knownMs, since.atMs);
  const [latestMs, news] = served === null ? [null] : latestEnd(history, episode, served);
  const end = { earliestMs: knownMs, latestMs: latestMs && Math.max(knownMs, latestMs) };
  const [limits, settings] = withReplicas(history, last, begin.fromMs, end);
  const [began, wide] = [roundOutward({ earliestMs: begin.earliestMs, latestMs: begin.fromMs }), roundOutward(limits)];
  const clipped = (ms: number | null): number | null => (nextMs < (ms ?? Infinity) ? nextMs : ms);
  const outage = {
    began: { ...began, latestMs: clipped(began.latestMs) },
    ended:
      served === null && !isCutShort
        ? null
        : { earliestMs: clipped(wide.earliestMs), latestMs: clipped(wide.latestMs) },
  };
  // An election alone does not prove that the failed primary owned slots: Valkey also replaces primaries without any.
  const isElected =
    episode.replaced?.kind === 'role' ? episode.replaced.change === 'promoted' : events.some(isKind('candidate'));
  const ownsSlots = isElected && history.between('clusterDown', begin.fromMs, knownMs).length > 0;
  const joins = within(history.of(last), since.atMs, (latestMs ?? Infinity) + LATE_MS).filter(isSync);
  const isAlone = isRoleChange('promoted')(since) && latestMs !== null && joins.length === 0;
  const assumes: readonly Assumption[] = [
    ...chain.flatMap((period) => period.assumes),
    ...(began.earliestMs === null || isMarkedDown(begin.sign) ? [] : (['served'] as const)),
    ...(history.isCluster && !ownsSlots ? (['slots'] as const) : []),
    ...(settings.length === 0 ? [] : (['configured'] as const)),
    ...(isAlone && history.given.settings.every(({ monitored }) => monitored !== '')
      ? (['noMinReplicas'] as const)
      : []),
  ];
  const setting = history.isCluster ? 'cluster-node-timeout' : 'down-after-milliseconds';
  const isUntimed = began.earliestMs === null && history.given.all(setting).length === 0 && isMarkedDown(begin.sign);
  return {
    outage,
    statements: [
      outageStatement(outage, assumes, [...begin.evidence, served ?? undefined, news, ...settings]),
      ...(isUntimed
        ? [unknown('untimed', said`The configuration file with ${setting} would tell when it began.`, begin.sign)]
        : []),
      ...phasesOf(episode, began),
    ],
  };
};

/** Returns the earliest possible start of an outage, rounded as in the report, or Infinity if it is unknown. */
export const earliestOutageStart = (episode: Episode, stretches: readonly OutagePeriod[]): number =>
  roundOutward({ earliestMs: beginOf(episode, stretches).earliestMs, latestMs: null }).earliestMs ?? Infinity;

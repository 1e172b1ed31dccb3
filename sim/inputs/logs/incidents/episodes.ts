/**
 * Tracks each shard's primary, and groups events into episodes. An episode lasts from the first evidence of a failure
 * until the shard is available again. Restarts and failovers are events within an episode, so a shard's episodes never
 * overlap.
 *
 * The table shows how each kind of event affects the shard's latest episode, which is either open or closed. A report
 * of a failure is "late" if it arrives just after the primary has recovered.
 *
 * | episode | a failure of the primary           | a promotion                                | proof of service |
 * |---------|------------------------------------|--------------------------------------------|------------------|
 * | open    | is added                           | is added, with a new primary               | closes it        |
 * | closed  | opens another; if late, reopens it | opens another; reopens after SDOWN or FAIL |                  |
 */
import { MS_PER_SECOND } from '../../../../engine/core/units.ts';
import { type LogEvent, isKind, isMarkedDown, isRoleChange } from '../history/logEvent.ts';
import type { LogHistory } from '../history/logHistory.ts';
import { lastUpTo, within } from '../within.ts';

/** A period in which one server is its shard's primary, from the event `since` until the next period begins. */
export interface Tenure {
  readonly node: string;
  readonly since: LogEvent;
}

export interface Episode {
  /** The shard's primary when the failure or failover began, or '' if no log names it. */
  readonly primary: string;
  readonly events: [LogEvent, ...LogEvent[]];
  readonly tenures: Tenure[];
  /** The first event that shows that the primary was replaced. `successor` is the new primary. */
  replaced: LogEvent | null;
  successor: string;
  /** The event that proves that the shard was available again, or null. */
  served: LogEvent | null;
  /** The same shard's previous failure or failover, or null. */
  readonly previous: Episode | null;
  /** The start time of the shard's next failure or failover, or Infinity. */
  untilMs: number;
}

interface Shard {
  primary: string;
  last: Episode | null;
  /** Whether peers have marked the shard's primary as down, and none has reached it since. */
  isMissed: boolean;
}

/** How long peers may still report a failure after the primary has recovered. */
export const LATE_MS: number = 2 * MS_PER_SECOND;
export const ELECTION_MS: number = 15 * MS_PER_SECOND;
/**
 * A primary that is demoted within this time after starting empty is assumed to be a new server that is being set up.
 */
const SETUP_MS = 60 * MS_PER_SECOND;
/**
 * The maximum number of log events kept for one failure of a primary. The earliest events and the latest one are kept.
 */
const EVENTS_MAX = 2000;

const isSelfReportedFailure = isKind('stopping', 'ended', 'crashed', 'starting', 'MISCONF', 'slowScript');
const isOwnRecovery = isKind('role', 'writable', 'shutdownFailed', 'clusterUp', 'replicaOnline', 'resumeAccepted');
const isFailoverEvent = isKind('agreed', 'candidate', 'elected', 'notElected', 'noGoodReplica', 'timedOut', 'tooOld');

const isOpen = (episode: Episode | null | undefined): boolean => episode?.served === null;

/**
 * Whether the node that an event marks FAIL was a replica. The node's own log decides this. If that log does not show
 * the role, the message that later cleared the FAIL mark decides.
 */
const isKnownReplica = (history: LogHistory, { subject, atMs, node }: LogEvent): boolean => {
  const own = history.isPrimaryAt(subject, atMs);
  if (own !== null) return !own;
  const cleared = history.between('cleared', atMs, Infinity, node).find(({ other }) => other === subject);
  const toMs = cleared?.atMs ?? 0;
  const wasReplaced = [
    ...history.between('role', atMs, toMs),
    ...history.between('promotionSeen', atMs, toMs + LATE_MS),
  ];
  return (
    /^(?:replica|slave)/.test(cleared?.text ?? '') &&
    !wasReplaced.some((one) => one.subject === subject) &&
    history.between('clusterDown', atMs - LATE_MS, atMs + LATE_MS, node).length === 0
  );
};

/**
 * Whether a demotion is only the setup of a new replica. That is so if it directly follows the server's first start,
 * and nothing suggests that the server had data.
 */
export const isFirstDemotion = (history: LogHistory, event: LogEvent): boolean => {
  const [start, next] = history.all('role', event.node);
  return (
    next === event &&
    event.by !== 'cluster' &&
    next.primary !== event.node &&
    start?.change === 'started' &&
    start.isEmpty &&
    history.isSetup(start) &&
    event.atMs - start.atMs < SETUP_MS &&
    history.between('replicaOnline', start.atMs, event.atMs, event.node).length === 0
  );
};

class Shards {
  readonly episodes: Episode[] = [];
  private readonly history: LogHistory;
  /** The shard of each primary and replica, by server name. */
  private readonly shards: Map<string, Shard> = new Map();

  constructor(history: LogHistory) {
    this.history = history;
  }

  add(event: LogEvent): void {
    const { node, subject, kind } = event;
    const own = this.shards.get(node);
    const isPrimary = own === undefined ? event.asPrimary === true : own.primary === node;
    if (kind === 'connecting' && (!isPrimary || !isOpen(own?.last))) this.shards.set(node, this.of(subject));
    // Put a new replica in its upstream server's shard. That server may itself be a replica, though its replicas call
    // it their primary.
    if (event.kind === 'replicaOnline' && event.other !== '' && !this.shards.get(event.other)?.last)
      this.shards.set(event.other, this.of(node));
    if (kind === 'clusterUp') this.onClusterUp(event);
    if (isRoleChange('promoted')(event)) return this.promoted(event);
    if (event.kind === 'promotionSeen' || event.kind === 'switched') return this.announced(event, event.other);
    if (isPrimary && (isSelfReportedFailure(event) || isOwnRecovery(event))) return this.addPrimaryEvent(event);
    // Skip the connection errors of a demoted primary: the server that it cannot reach is not its shard's primary.
    if (subject !== '' && !(isPrimary && event.asPrimary === false)) this.addPeerEvent(event);
    else if (isFailoverEvent(event) || kind === 'requested') this.addPeerEvent(event);
  }

  private of(name: string): Shard {
    const shard = this.shards.get(name) ?? { primary: name, last: null, isMissed: false };
    this.shards.set(name, shard);
    return shard;
  }

  private addPrimaryEvent(event: LogEvent): void {
    const { history } = this;
    const shard = this.of(event.node);
    const isReplica = event.kind === 'role' && !event.isPrimary;
    const isTrouble = (isSelfReportedFailure(event) || isReplica) && event.asPrimary === true && this.hasServed(event);
    if (isTrouble) this.join(shard, event, event.kind === 'role' ? this.continuesLastEpisode(shard, event) : false);
    else if (isOpen(shard.last) && (isSelfReportedFailure(event) || event.kind === 'role'))
      this.join(shard, event, false);
    const next = isReplica && event.primary !== event.node ? (event.primary ?? '') : '';
    const isOrdered = event.by !== undefined && event.by !== 'client';
    if (next !== '' && isOpen(shard.last) && (history.isPrimaryAt(next, event.atMs) ?? isOrdered))
      return this.replace(shard, next, event, history.of(next).length === 0);
    // After a restart, the primary no longer counts as down. In a cluster, it counts as down until the other nodes
    // clear FAIL.
    if (isRoleChange('started')(event) && !history.isCluster) shard.isMissed = false;
    if (isOwnRecovery(event) && !shard.isMissed) this.markAvailable(shard, event);
  }

  /**
   * Whether the node was already serving before this event. A new cluster node serves nothing until it sees the cluster
   * up.
   */
  private hasServed(event: LogEvent): boolean {
    const { history } = this;
    const waiting = history.states.writeBlockers(event.node, event.atMs - 1).find(({ reason }) => reason === 'cluster');
    const isNew = waiting?.first.kind === 'starting' && history.isSetup(waiting.first);
    return !history.isSetup(event) && !isNew && event.isUnordered !== true && !isFirstDemotion(history, event);
  }

  private addPeerEvent(event: LogEvent): void {
    const { history } = this;
    const { kind, subject, atMs, instance } = event;
    if (instance !== undefined && instance !== 'primary') return;
    const shard = this.of(subject);
    if (shard.primary !== subject && !this.adopts(shard, event)) return;
    const { last } = shard;
    if (kind === 'cleared' && shard.isMissed) shard.isMissed = false;
    else if (kind === 'cleared' && !isOpen(last)) return;
    if (kind === 'cleared' || kind === 'synced' || kind === 'syncBegan') {
      const isPending = kind === 'cleared' && last?.events[0].kind === 'requested' && !last.events.some(isMarkedDown);
      return shard.isMissed || isPending ? undefined : this.markAvailable(shard, event);
    }
    const isMissed =
      kind === 'converted' ||
      (isMarkedDown(event) && (kind !== 'toldFailed' || history.of(event.by ?? '').length === 0));
    const isComplaint = kind === 'connectFailed' || (kind === 'linkLost' && event.text === 'timeout');
    const isNews = isFailoverEvent(event) || kind === 'rebooted' || kind === 'requested';
    if (!(isMissed || isComplaint || isNews) || history.isSetup(event)) return;
    const isReplica =
      isMarkedDown(event) && kind !== 'suspected'
        ? isKnownReplica(history, event)
        : history.isPrimaryAt(subject, atMs) === false;
    if ((isReplica || (isComplaint && !this.hasLinked(event))) && !isOpen(last)) return;
    const sinceMs = atMs - (last?.served?.atMs ?? -Infinity);
    if (last !== null && kind !== 'requested' && !isMissed && sinceMs < (isNews ? ELECTION_MS : LATE_MS))
      return void last.events.push(event);
    this.join(shard, event, isMissed && sinceMs < LATE_MS && last?.replaced === null);
    shard.isMissed ||= isMissed || kind === 'agreed';
    if (kind === 'rebooted' && !shard.isMissed) this.markAvailable(shard, event);
  }

  /**
   * Whether the replica has begun a sync since it was last repointed. Otherwise the address may never have been a
   * primary.
   */
  private hasLinked({ node, atMs }: LogEvent): boolean {
    const [toldMs = 0, ...linkedMs] = (['role', 'synced', 'syncBegan'] as const).map(
      (kind) => lastUpTo(this.history.all(kind, node), atMs)?.atMs ?? 0,
    );
    return Math.max(...linkedMs) >= toldMs;
  }

  /**
   * Handles a node's report that the cluster is up again: ends the outage of the primary whose FAIL took the cluster
   * down.
   */
  private onClusterUp(up: LogEvent): void {
    const { history } = this;
    const downMs = lastUpTo(history.all('clusterDown', up.node), up.atMs)?.atMs ?? -Infinity;
    for (const { subject } of within(history.of(up.node), downMs - MS_PER_SECOND, downMs).filter(isMarkedDown)) {
      const shard = this.of(subject);
      if (shard.primary !== subject || history.of(subject).length > 0) continue;
      shard.isMissed = false;
      this.markAvailable(shard, up);
    }
  }

  /**
   * Accepts the server that a sentinel calls the primary as the shard's primary, since the logs may lack a failover.
   * Returns false if it is not accepted, for example because the sentinel is out of date.
   */
  private adopts(shard: Shard, { node, subject, instance, atMs, kind }: LogEvent): boolean {
    const switchedMs = lastUpTo(this.history.all('switched', node), atMs - 1)?.atMs ?? -Infinity;
    const isCurrent = instance === 'primary' && switchedMs >= (shard.last?.replaced?.atMs ?? -Infinity);
    if (
      !isCurrent ||
      isOpen(shard.last) ||
      !['suspected', 'agreed', 'candidate'].includes(kind) ||
      this.history.covers(subject, atMs, -Infinity)
    )
      return false;
    shard.primary = subject;
    return true;
  }

  /**
   * Whether an event still belongs to the shard's last failure. A failover started by SDOWN or FAIL can continue after
   * the primary recovers.
   */
  private continuesLastEpisode({ last }: Shard, { atMs }: LogEvent): boolean {
    return (
      last?.replaced === null && atMs - (last.served?.atMs ?? atMs) < ELECTION_MS && last.events.some(isMarkedDown)
    );
  }

  private promoted(event: LogEvent): void {
    const { node, subject } = event;
    const known = [this.shards.get(node), this.shards.get(subject)];
    // Outside a cluster, if only one primary has failed, assume that the promoted replica replaces that primary. The
    // replica may have known it under another name.
    const isUnknown = !this.history.isCluster && this.history.of(subject).length === 0;
    const [only, other] = isUnknown ? [...new Set(this.shards.values())].filter(({ last }) => isOpen(last)) : [];
    const shard =
      known.find((candidate) => isOpen(candidate?.last)) ??
      (other === undefined ? only : undefined) ??
      this.of(subject);
    if (shard.primary === node && !isOpen(shard.last) && shard.last?.successor === node)
      return void shard.last.events.push(event);
    this.join(shard, event, this.continuesLastEpisode(shard, event));
    if (shard.primary !== node) return this.replace(shard, node, event, true);
    shard.isMissed = false;
    this.markAvailable(shard, event);
  }

  /**
   * Handles a promotion that a node other than the new primary reports. The report is ignored if the new primary's own
   * log is available, because such a report can arrive as late as after the next failover.
   */
  private announced(event: LogEvent, successor: string): void {
    const shard = this.of(event.subject);
    if (shard.primary !== event.subject || successor === event.subject) return;
    const { history } = this;
    if (
      history.covers(successor, event.atMs - LATE_MS, event.atMs) ||
      history.all('role', successor).some(isRoleChange('promoted'))
    )
      return;
    const served = shard.last?.replaced === null && shard.last.served?.kind === 'clusterUp' ? shard.last.served : null;
    this.join(shard, event, served !== null || this.continuesLastEpisode(shard, event));
    this.replace(shard, successor, event, true);
    if (served !== null) (shard.last as Episode).served = served;
  }

  private join(shard: Shard, event: LogEvent, isLate: boolean): void {
    const { primary, last } = shard;
    // A manual failover that had no effect logs no end, so treat its episode as over after a while.
    const isStale =
      last !== null &&
      last.events.every((one, index) => one.kind === 'requested' || (index > 0 && isFailoverEvent(one))) &&
      event.kind !== 'timedOut' &&
      event.atMs - (last.events.at(-1)?.atMs ?? 0) > ELECTION_MS;
    if (last !== null && (isLate || (isOpen(last) && !isStale))) {
      last.served = null;
      if (last.events.length >= EVENTS_MAX) last.events.pop();
      if (last.events.at(-1) !== event) last.events.push(event);
      return;
    }
    if (last !== null) last.untilMs = event.atMs;
    const tenures = [{ node: primary, since: event }];
    shard.last = {
      primary,
      events: [event],
      tenures,
      replaced: null,
      successor: '',
      served: null,
      previous: last,
      untilMs: Infinity,
    };
    this.episodes.push(shard.last);
  }

  /**
   * Records that `successor` has replaced the shard's primary. `isProof` means that the event shows the successor
   * running.
   */
  private replace(shard: Shard, successor: string, event: LogEvent, isProof: boolean): void {
    const episode = shard.last as Episode;
    // A cluster node that has lost its slots becomes a replica of another shard's primary, which is not a failover.
    const wasPromoted = this.history
      .between('role', episode.events[0].atMs - ELECTION_MS, event.atMs + LATE_MS, successor)
      .some(isRoleChange('promoted'));
    if (this.history.isCluster && !isProof && !wasPromoted) {
      this.shards.set(
        shard.primary,
        this.of(successor) === shard ? { ...shard, primary: successor, last: null } : this.of(successor),
      );
      [episode.served, shard.primary] = [event, ''];
      return;
    }
    if (episode.replaced === null) [episode.replaced, episode.successor] = [event, successor];
    episode.tenures.push({ node: successor, since: event });
    [shard.primary, shard.isMissed] = [successor, false];
    this.shards.set(successor, shard);
    if (isProof) this.markAvailable(shard, event);
  }

  private markAvailable({ last, primary }: Shard, event: LogEvent): void {
    if (last?.served === null && this.history.states.writeBlockers(primary, event.atMs).length === 0)
      last.served = event;
  }
}

export const episodesOf = (history: LogHistory): readonly Episode[] => {
  const shards = new Shards(history);
  for (const event of history.events) shards.add(event);
  return shards.episodes;
};

/** Returns the log events of a primary's failure, up to the point at which another server replaced it. */
export const eventsBeforeReplacement = ({ events, replaced }: Episode): readonly LogEvent[] =>
  replaced === null ? events : events.slice(0, Math.max(0, events.indexOf(replaced)));

/** Returns the promotion event from the new primary's own log, if the episode has one. */
export const promotionIn = ({ events, successor }: Episode): LogEvent | undefined =>
  events.find((event) => isRoleChange('promoted')(event) && event.node === successor);

/** Returns when the failed primary was replaced or available again, or else when the shard's next failure began. */
export const endOfTenure = ({ replaced, served, untilMs }: Episode): number => (replaced ?? served)?.atMs ?? untilMs;

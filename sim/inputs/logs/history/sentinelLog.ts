/** Decodes a sentinel's log into events. */
import { SENTINEL_EVENT } from '../../../../engine/index.ts';
import type { Votes } from '../../../world/events/domainEvent.ts';
import { PLAIN_EVENTS } from '../../../world/events/sentinelDecoder.ts';
import type { Aliases } from './aliases.ts';
import type { Entry } from '../read/logCollector.ts';
import type { LogHappening } from './logEvent.ts';
import { type LoggedNode, START_MESSAGES } from './loggedNodes.ts';
import { type SentinelEvent, sentinelEventOf } from './sentinelEvent.ts';

/** The state of one monitored primary, as far as the sentinel's log has shown it. */
interface Watch {
  primary: string;
  quorum: number;
  /** The address of each peer sentinel that the log has mentioned, by ID. The sentinel may know more peers. */
  readonly others: Map<string, string>;
  /** The epoch of the sentinel's last failover attempt. */
  attempt: number;
  isRequested: boolean;
  /** Whether the log has shown the promotion in the failover that this sentinel leads. */
  hasPromoted: boolean;
}

/** Events that only the failover leader logs, and only after the promotion. */
const AFTER_PROMOTION: readonly string[] = [
  SENTINEL_EVENT.stateReconfReplicas,
  SENTINEL_EVENT.reconfSent,
  SENTINEL_EVENT.reconfInProgress,
  SENTINEL_EVENT.reconfDone,
  SENTINEL_EVENT.reconfSentTimeout,
];
/** The events that report a problem, and have no kind of their own. */
const WARNINGS = /^(?:-failover-abort|-script-(?:error|timeout)|-dup-|\+sentinel-invalid)/;
/** The maximum number of log entries between a leader's promotion of a replica and its `+switch-master`. */
const SWITCH_DISTANCE_MAX = 500;

export class SentinelLog {
  readonly isPrimary: null = null;
  readonly subject: string = '';
  private readonly node: LoggedNode;
  private readonly aliases: Aliases;
  private readonly watches: Map<string, Watch> = new Map();
  /** The last vote of each peer sentinel, by ID. This sentinel's own vote is under the empty ID. */
  private readonly votes: Map<string, { readonly candidate: string; readonly epoch: number }> = new Map();
  /**
   * The monitored name of the primary that last had a failure event. Log lines about votes and failover delays name no
   * primary, so they are attributed to this one.
   */
  private failingPrimary = '';
  private epoch = 0;
  private isStarting = false;
  private isStopping = false;

  constructor(node: LoggedNode, aliases: Aliases) {
    this.node = node;
    this.aliases = aliases;
  }

  follow(): readonly LogHappening[] {
    return [];
  }

  decode(index: number): readonly LogHappening[] {
    const entry = this.node.entries[index] as Entry;
    const event = sentinelEventOf(entry);
    if (event !== null) this.remember(event);
    const happening =
      event === null
        ? this.decodeMessage(entry)
        : (this.decodeFailoverProgress(event, index) ?? this.decodeEvent(event));
    if (happening === null)
      return [{ kind: entry.name === 'warning' || WARNINGS.test(entry.message) ? 'warning' : 'alive' }];
    const instance = event?.instance ?? null;
    const isOfGroup = instance !== null || ['voted', 'voteSeen', 'delayed', 'requested'].includes(happening.kind);
    if (!isOfGroup) return [happening];
    const monitored = event?.monitored || this.failingPrimary;
    const primary = event?.primary || this.watchOf(monitored).primary;

    return [
      {
        monitored,
        subject: this.aliases.name(primary),
        text: entry.message,
        ...(instance && { instance }),
        ...happening,
      },
    ];
  }

  private watchOf(name: string): Watch {
    const watch = this.watches.get(name) ?? {
      primary: '',
      quorum: 0,
      others: new Map(),
      attempt: 0,
      isRequested: false,
      hasPromoted: false,
    };
    this.watches.set(name, watch);
    return watch;
  }

  private decodeMessage({ name, groups: [first = '', second = '', third] }: Entry): LogHappening | null {
    if (START_MESSAGES.includes(name) || name === 'sentinelId') {
      const isNew = !this.isStarting || name === 'starting';
      [this.isStarting, this.isStopping] = [name !== 'sentinelId', false];
      // Forget the known peers on a restart, since the sentinel's configuration file may have been replaced.
      for (const { others } of this.watches.values()) others.clear();
      return isNew ? { kind: 'sentinelUp' } : null;
    }
    switch (name) {
      case 'voteSeen':
        this.votes.set(first, { candidate: second, epoch: Number(third) });
        return { kind: 'voteSeen', voter: this.aliases.name(first), candidate: this.aliases.name(second) };
      case 'failoverDelayed':
        return { kind: 'delayed', other: '', address: '', text: first };
      case 'failoverRequested':
        this.failingPrimary = first;
        this.watchOf(first).isRequested = true;
        return { kind: 'requested', text: 'SENTINEL FAILOVER' };
      case 'unresolved':
        return { kind: 'unresolved', text: first };
      case 'fileUnsaved':
        return { kind: 'fileUnsaved' };
      case 'signalled':
      case 'shutdownRequested': {
        const isNew = !this.isStopping;
        this.isStopping = true;
        return isNew ? { kind: 'stopping', text: first } : null;
      }
      case 'crashed':
      case 'fatal':
        return { kind: 'crashed', reason: first };
      case 'exiting':
        return { kind: 'ended', end: { kind: 'exit' } };
      default:
        return null;
    }
  }

  /** Counts the votes for this sentinel in its last attempt. `known`, the number of sentinels, is a lower bound. */
  private tally({ attempt, others, quorum }: Watch): Votes {
    const own = this.votes.get('');
    const isOwn = (candidate: string): boolean => this.aliases.owner(candidate) === this.node.name;
    const votes = [...this.votes.values()].filter(({ candidate, epoch }) => epoch === attempt && isOwn(candidate));
    return { votes: own === undefined ? 0 : votes.length, known: new Set(others.values()).size + 1, quorum };
  }

  private remember({ event, words, instance, address, monitored, primary }: SentinelEvent): void {
    if (event === SENTINEL_EVENT.newEpoch) this.epoch = Number(words[0]);
    if (instance === null) return;
    const watch = this.watchOf(monitored);
    watch.primary = event === SENTINEL_EVENT.switchPrimary ? address : primary;
    const isForgotten = [SENTINEL_EVENT.resetPrimary, SENTINEL_EVENT.unmonitor].some((one) => one === event);
    if (isForgotten) watch.others.clear();
    if (instance === 'sentinel' && event === SENTINEL_EVENT.sentinelInvalidAddress) watch.others.delete(words[1] ?? '');
    else if (instance === 'sentinel') watch.others.set(words[1] ?? '', address);
    if (event === SENTINEL_EVENT.monitor) watch.quorum = Number(words[5]) || 0;
    if (event === SENTINEL_EVENT.odown) watch.quorum = Number(words[5]?.split('/')[1]) || watch.quorum;
    if (event === SENTINEL_EVENT.tryFailover) watch.attempt = this.epoch;
    const isTrouble = [
      SENTINEL_EVENT.sdown,
      SENTINEL_EVENT.odown,
      SENTINEL_EVENT.tryFailover,
      SENTINEL_EVENT.abortNotElected,
    ];
    if (instance === 'primary' && (this.failingPrimary === '' || isTrouble.some((one) => one === event)))
      this.failingPrimary = monitored;
  }

  /**
   * Decodes the last stage of a failover that this sentinel leads, in which it reconfigures the replicas. If the log
   * has no line for the promotion, the promotion is inferred from the first line of this stage.
   */
  private decodeFailoverProgress({ event, monitored, primary }: SentinelEvent, index: number): LogHappening | null {
    const watch = this.watchOf(monitored);
    if (event === SENTINEL_EVENT.promotedReplica) watch.hasPromoted = true;
    if (event === SENTINEL_EVENT.switchPrimary || event === SENTINEL_EVENT.tryFailover) watch.hasPromoted = false;
    if (event === SENTINEL_EVENT.failoverEndForTimeout) return { kind: 'endedByTimeout' };
    if (!AFTER_PROMOTION.includes(event) || watch.hasPromoted) return null;
    watch.hasPromoted = true;
    const next = this.node.entries
      .slice(index, index + SWITCH_DISTANCE_MAX)
      .map(sentinelEventOf)
      .find((candidate) => candidate?.event === SENTINEL_EVENT.switchPrimary && candidate.monitored === monitored);
    return next?.primary === primary
      ? { kind: 'promotionSeen', other: this.aliases.name(next.address), address: next.address }
      : null;
  }

  private decodeEvent(parts: SentinelEvent): LogHappening | null {
    const { event, words, instance, address, monitored } = parts;
    const watch = this.watchOf(monitored);
    const peer = { other: this.aliases.name(address), address };
    const isPrimary = instance === 'primary';
    switch (event) {
      case SENTINEL_EVENT.sdown:
        return { kind: 'suspected', ...peer, isPrimary, ...(watch.quorum > 0 && { quorum: watch.quorum }) };
      case SENTINEL_EVENT.noSdown:
        return { kind: 'cleared', ...peer, isPrimary };
      case SENTINEL_EVENT.odown:
        return { kind: 'agreed', ...peer, agreeing: Number.parseInt(words[5] ?? '') || 0, of: watch.quorum };
      case SENTINEL_EVENT.tryFailover:
        return { kind: 'candidate', ...peer, epoch: this.epoch, isManual: watch.isRequested };
      case SENTINEL_EVENT.voteForLeader: {
        const [candidate = '', epoch] = words;
        this.votes.set('', { candidate, epoch: Number(epoch) });
        // Take the attempt's epoch from the vote, in case the log begins after the `+new-epoch` line.
        const troubled = this.watchOf(this.failingPrimary);
        troubled.attempt ||= Number(epoch);
        return { kind: 'voted', epoch: Number(epoch), voter: this.node.name, candidate: this.aliases.name(candidate) };
      }
      case SENTINEL_EVENT.electedLeader: {
        const isForced = watch.isRequested;
        watch.isRequested = false;
        return { kind: 'elected', ...peer, epoch: watch.attempt, isForced, ...this.tally(watch) };
      }
      case SENTINEL_EVENT.abortNotElected: {
        watch.isRequested = false;
        const { votes, known, quorum } = this.tally(watch);
        // A leader needs both the quorum and a majority. If this sentinel reached the quorum and still lost, it lacked
        // the majority. It must then know at least twice as many sentinels as voted for it.
        const isMinority = quorum > 0 && votes >= quorum && this.epoch <= watch.attempt;
        return { kind: 'notElected', ...peer, votes, quorum, known: Math.max(known, isMinority ? 2 * votes : 0) };
      }
      case SENTINEL_EVENT.selectedReplica:
        return { kind: 'selected', ...peer };
      case SENTINEL_EVENT.promotedReplica:
        return { kind: 'promotionSeen', ...peer };
      case SENTINEL_EVENT.convertToReplica:
        return { kind: 'converted', ...peer, ...(address === parts.primary && { instance: 'primary' }) };
      case SENTINEL_EVENT.reboot:
        return { kind: 'rebooted', ...peer };
      case SENTINEL_EVENT.monitor:
        return { kind: 'monitoring', quorum: watch.quorum };
      case SENTINEL_EVENT.set:
        return words[4] === 'down-after-milliseconds' ? { kind: 'downAfterSet', timeoutMs: Number(words[5]) } : null;
      case SENTINEL_EVENT.sentinel:
        return { kind: 'sentinelFound', id: words[1] ?? '' };
      case SENTINEL_EVENT.replica:
        return { kind: 'replicaFound', ...peer };
      case SENTINEL_EVENT.resetPrimary:
        return { kind: 'reset' };
      case SENTINEL_EVENT.tilt:
        return { kind: 'tilt' };
      case SENTINEL_EVENT.noTilt:
        return { kind: 'tiltEnded' };
      default: {
        const kind = Object.hasOwn(PLAIN_EVENTS, event) ? PLAIN_EVENTS[event] : undefined;
        return kind === undefined || instance === null ? null : { kind, ...peer };
      }
    }
  }
}

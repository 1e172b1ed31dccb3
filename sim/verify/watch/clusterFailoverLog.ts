/**
 * Records every failover that a cluster replica started, for the report: when its primary stopped responding, the
 * votes, the slots that it took, and when it began to serve them.
 */
import type { CauseId } from '../../../engine/index.ts';
import { MICROS_PER_MS } from '../../../engine/core/units.ts';
import type { DomainEvent, EventOf } from '../../world/events/domainEvent.ts';
import type { ClusterFailoverReport } from '../../model/report.ts';
import type { CauseRecords } from '../causes/causeRecord.ts';
import type { ClusterView } from '../views/clusterView.ts';
import { becauseOf } from '../causes/explain.ts';

const UNFINISHED = 'unfinished';
const SERVES = 'serves';
/** How long after a promotion its slots may be reported. A real server's slots are observed with a delay. */
const SLOTS_FOLLOW_MS = 1000;

/** The node state that the log needs in addition to the domain events. */
type Member = Pick<ClusterView, 'id' | 'ownsSlots' | 'reusedEpoch'>;

interface Attempt {
  readonly replica: string;
  /** The node ID of the primary being replaced. */
  readonly primary: string;
  readonly atMs: number;
  readonly event: number;
  readonly epoch: number;
  readonly isByHand: boolean;
  /** When the primary was first marked PFAIL before this failover. `failedMs` is the same for FAIL. */
  readonly silentMs: number | null;
  readonly failedMs: number | null;
  votes: ClusterFailoverReport['votes'];
  slots: readonly number[];
  switchedMs: number | null;
  isElected: boolean;
  outcome: string;
  /** Whether the replica won with the votes of an earlier election. */
  reusesVotes: boolean;
  steppedDownMs: number | null;
}

/** When each observer marked a node PFAIL or FAIL, keyed by that node's ID and then by observer. */
type MarkTimes = Map<string, Map<string, number>>;

export class ClusterFailoverLog {
  private readonly attempts: Attempt[] = [];
  private readonly silent: MarkTimes = new Map();
  private readonly failed: MarkTimes = new Map();
  private readonly memberNamed: (node: string) => Member | undefined;

  constructor(memberNamed: (node: string) => Member | undefined) {
    this.memberNamed = memberNamed;
  }

  add(event: DomainEvent): void {
    if (event.monitored !== undefined) return;
    switch (event.kind) {
      case 'suspected':
        return put(this.silent, event);
      case 'failed':
      case 'toldFailed':
        return put(this.failed, event);
      case 'cleared':
        for (const since of [this.silent, this.failed]) since.get(event.address)?.delete(event.node);
        return;
      case 'candidate':
        return this.began(event, event.isManual);
      case 'elected':
        return this.elected(event);
      case 'role':
        return this.promoted(event);
      case 'slotsAssigned':
        return this.took(event);
      case 'ended':
        return this.ended(event.node);
      default:
    }
  }

  /** Builds the failover reports. `called` maps a node ID to its process name. */
  report(records: CauseRecords, called: (id: string) => string): ClusterFailoverReport[] {
    return this.attempts.map((attempt) => {
      const { replica, atMs, event, epoch, isByHand, votes, silentMs, failedMs, switchedMs, outcome } = attempt;
      return {
        name: called(attempt.primary),
        replica,
        atMs,
        event,
        epoch,
        isByHand,
        votes,
        slots: rangesOf(attempt.slots),
        silentMs,
        failedMs,
        switchedMs,
        gapMs: silentMs === null || switchedMs === null ? null : roundToMicros(switchedMs - silentMs),
        outcome,
        ...(attempt.reusesVotes ? { reusesVotes: true, steppedDownMs: attempt.steppedDownMs } : {}),
        ...becauseOf(records, event as CauseId),
      };
    });
  }

  private ended(node: string): void {
    for (const since of [this.silent, this.failed]) for (const holders of since.values()) holders.delete(node);
    const attempt = this.open(node);
    if (attempt !== undefined) attempt.outcome = 'its node ended';
  }

  private began({ node, address, atMs, event, epoch }: EventOf<'candidate' | 'elected'>, isByHand: boolean): void {
    const before = this.open(node);
    if (before !== undefined) before.outcome = 'not elected';
    this.attempts.push({
      replica: node,
      primary: address,
      atMs,
      event,
      epoch,
      isByHand,
      silentMs: earliest(this.silent, address),
      failedMs: earliest(this.failed, address),
      votes: null,
      slots: [],
      switchedMs: null,
      isElected: false,
      outcome: UNFINISHED,
      reusesVotes: false,
      steppedDownMs: null,
    });
  }

  private elected(event: EventOf<'elected'>): void {
    const isRepeated = (this.memberNamed(event.node)?.reusedEpoch ?? null) !== null;
    if (event.isForced) this.began(event, true);
    // A replica that wins with the votes of an earlier election holds no new one, so record the failover's start here.
    // The failover counts as manual if the replica has not marked its primary FAIL.
    else if (isRepeated) this.began(event, this.failed.get(event.address)?.has(event.node) !== true);
    const attempt = this.open(event.node);
    if (attempt === undefined) return;
    attempt.isElected = true;
    if (event.isForced) return;
    attempt.votes = { given: event.votes, needed: event.quorum, primaries: event.known };
    attempt.reusesVotes = isRepeated;
  }

  /**
   * Marks a failover as complete when its replica is promoted. It does not wait until the replica takes the slots,
   * because a shard may have no slots.
   */
  private promoted({ node, change, atMs }: EventOf<'role'>): void {
    const attempt = this.open(node);
    if (change === 'promoted' && attempt?.isElected === true) this.succeeded(attempt, [], atMs);
  }

  private took({ node, owner, slots, isByCommand, atMs }: EventOf<'slotsAssigned'>): void {
    const last = this.attempts.findLast(({ replica }) => replica === node);
    if (last === undefined) return;
    const member = this.memberNamed(node);
    if (last.reusesVotes && last.outcome === SERVES && owner === last.primary && member?.ownsSlots === false)
      last.steppedDownMs ??= atMs;
    const wasPromoted = last.slots.length === 0 && last.switchedMs !== null && atMs - last.switchedMs < SLOTS_FOLLOW_MS;
    if (owner === member?.id && !isByCommand && (wasPromoted || last.outcome === UNFINISHED))
      this.succeeded(last, slots, atMs);
  }

  /** Marks a failover as successful, and other replicas' attempts for the same primary as overtaken. */
  private succeeded(attempt: Attempt, slots: readonly number[], atMs: number): void {
    Object.assign(attempt, { slots, switchedMs: atMs, outcome: SERVES });
    for (const other of this.attempts) {
      if (other.primary === attempt.primary && other.outcome === UNFINISHED) other.outcome = 'overtaken';
    }
  }

  private open(node: string): Attempt | undefined {
    return this.attempts.findLast(({ replica, outcome }) => replica === node && outcome === UNFINISHED);
  }
}

const put = (since: MarkTimes, { address, node, atMs }: EventOf<'suspected' | 'failed' | 'toldFailed'>): void => {
  since.set(address, (since.get(address) ?? new Map<string, number>()).set(node, atMs));
};

const earliest = (since: MarkTimes, id: string): number | null => {
  const times = [...(since.get(id)?.values() ?? [])];
  return times.length === 0 ? null : Math.min(...times);
};

/** Rounds a time in ms to whole microseconds, to remove floating-point error. */
const roundToMicros = (timeMs: number): number => Math.floor(timeMs * MICROS_PER_MS + 0.5) / MICROS_PER_MS;

/** Slots as ranges, both ends included. */
const rangesOf = (slots: readonly number[]): readonly (readonly [number, number])[] => {
  const ranges: [number, number][] = [];
  for (const slot of [...slots].sort((left, right) => left - right)) {
    const last = ranges.at(-1);
    if (last !== undefined && last[1] === slot - 1) last[1] = slot;
    else ranges.push([slot, slot]);
  }
  return ranges;
};

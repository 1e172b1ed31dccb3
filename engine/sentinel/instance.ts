/**
 * What a sentinel knows about other processes: the primaries that it watches, their replicas, and the other sentinels
 * of each primary. Mostly data; the logic is in the neighbouring files. Times are wall-clock milliseconds; 0 means
 * never.
 * Source: sentinelRedisInstance in sentinel.c of Redis 7.0.
 */
import { type Transitions, assertTransition } from '../core/transitions.ts';
import { type Bytes, EMPTY } from '../core/bytes.ts';
import { type CauseId, NO_CAUSE } from '../core/units.ts';
import type { ReplicationRole } from '../protocol/wireNames.ts';
import type { InstanceAddress } from './address.ts';
import type { InstanceLink } from './instanceLink.ts';

export type InstanceKind = 'primary' | 'replica' | 'sentinel';

/** The state shared by monitored primaries, replicas and peer sentinels. */
abstract class InstanceBase {
  abstract readonly kind: InstanceKind;
  /** The configured name of a primary, the address and port of a replica, or the run ID of a sentinel. */
  readonly name: Bytes;
  address: InstanceAddress;
  link: InstanceLink;
  runId: Bytes | null = null;
  isSdown = false;
  sdownSinceMs = 0;
  odownSinceMs = 0;
  /** The trace event that last set or cleared the instance's SDOWN state. */
  sdownCause: CauseId = NO_CAUSE;
  /** Whether SCRIPT KILL has been sent, so that it is not sent again. */
  scriptKillSent = false;
  lastPublishMs: number;
  infoMs = 0;
  /** The text of the last INFO. */
  infoText: Bytes = EMPTY;
  infoCause: CauseId = NO_CAUSE;
  /** Whether the last INFO showed a FAILOVER in progress. Null if the field was never reported (before Redis 6.2). */
  reportsFailover: boolean | null = null;
  reportsFailoverSinceMs = 0;
  /** The role in the instance's last INFO, or null if that had no role. */
  roleReported: ReplicationRole | null;
  roleReportedMs: number;
  downAfterMs: number;

  constructor(
    name: Bytes,
    address: InstanceAddress,
    link: InstanceLink,
    role: ReplicationRole,
    downAfterMs: number,
    nowMs: number,
  ) {
    this.name = name;
    this.address = address;
    this.link = link;
    this.lastPublishMs = nowMs;
    this.roleReported = role;
    this.roleReportedMs = nowMs;
    this.downAfterMs = downAfterMs;
  }

  /** Whether the instance has not been marked down in the last `forMs`. */
  wasUpFor(forMs: number, nowMs: number): boolean {
    const latest = Math.max(this.sdownSinceMs, this.odownSinceMs);
    return latest === 0 || nowMs - latest > forMs;
  }
}

/**
 * none --odown, or SENTINEL FAILOVER--> wait-start --elected--> select-replica --> send-replicaof-noone
 *       --sent--> wait-promotion --INFO says primary--> reconf-replicas --all done, or timeout--> update-config --> none
 *     each of the first four aborts to none
 */
export type SentinelFailoverState =
  | 'none'
  | 'wait-start'
  | 'select-replica'
  | 'send-replicaof-noone'
  | 'wait-promotion'
  | 'reconf-replicas'
  | 'update-config';

/** Options of `sentinel monitor` and SENTINEL SET. */
export interface PrimaryOptions {
  quorum: number;
  parallelSyncs: number;
  failoverTimeoutMs: number;
  authPass: Bytes | null;
  authUser: Bytes | null;
  notificationScript: Bytes | null;
  clientReconfigScript: Bytes | null;
  rebootDownAfterMs: number;
  /** The commands that are renamed on this primary's nodes, keyed by their original names in lower case. */
  readonly renamedCommands: Map<Bytes, RenamedCommand>;
}

export interface RenamedCommand {
  /** The original command name, as spelled in the configuration. */
  readonly from: Bytes;
  readonly to: Bytes;
}

export class WatchedPrimary extends InstanceBase {
  readonly kind = 'primary' as const;
  readonly options: PrimaryOptions;
  readonly replicas: Map<Bytes, WatchedReplica> = new Map();
  readonly sentinels: Map<Bytes, PeerSentinel> = new Map();
  isOdown = false;
  odownCause: CauseId = NO_CAUSE;
  /** Whether the primary has rebooted and not yet replied PONG. */
  isRebooting = false;
  rebootedMs = 0;
  configEpoch = 0;
  /** The run ID that this sentinel last voted for, in `leaderEpoch`. Null after a restart. */
  leader: Bytes | null = null;
  leaderEpoch = 0;
  voteCause: CauseId = NO_CAUSE;
  failoverState: SentinelFailoverState = 'none';
  failoverEpoch = 0;
  isForced = false;
  /** Whether the failover is coordinated, so that the primary hands over its role itself. */
  isCoordinated = false;
  failoverStartMs = 0;
  failoverStateChangedMs = 0;
  /** The `failoverStartMs` for which "Next failover delay" has been logged. */
  failoverDelayLoggedMs = 0;
  promoted: WatchedReplica | null = null;

  constructor(
    name: Bytes,
    address: InstanceAddress,
    link: InstanceLink,
    options: PrimaryOptions,
    downAfterMs: number,
    nowMs: number,
  ) {
    super(name, address, link, 'primary', downAfterMs, nowMs);
    this.options = options;
  }

  get isFailingOver(): boolean {
    return this.failoverState !== 'none';
  }

  /** Whether a failover has begun but no replica has been promoted yet. */
  get awaitsPromotion(): boolean {
    return this.isFailingOver && !this.hasPromoted;
  }

  private get hasPromoted(): boolean {
    return this.failoverState === 'reconf-replicas' || this.failoverState === 'update-config';
  }

  /** Whether the primary appears healthy enough for other nodes to be pointed at it. */
  looksSane(nowMs: number, infoPeriodMs: number): boolean {
    return this.roleReported === 'primary' && !this.isSdown && !this.isOdown && nowMs - this.infoMs < infoPeriodMs * 2;
  }

  /** The address for clients. During a failover, that is the promoted replica's as soon as it is promoted. */
  get currentAddress(): InstanceAddress {
    return this.hasPromoted && this.promoted !== null ? this.promoted.address : this.address;
  }
}

/** A replica's progress in being reconfigured to replicate from the new primary. */
export type ReconfState = 'none' | 'sent' | 'in-progress' | 'done';

/** The allowed reconfiguration transitions. REPLICAOF is resent after a timeout, and when the failover times out. */
const NEXT_RECONF: Transitions<ReconfState> = {
  none: ['sent'],
  sent: ['in-progress', 'none', 'sent'],
  'in-progress': ['done', 'sent'],
  done: [],
};

export class WatchedReplica extends InstanceBase {
  readonly kind = 'replica' as const;
  readonly primary: WatchedPrimary;
  isPromoted = false;
  reconf: ReconfState = 'none';
  reconfSentMs = 0;
  /** Whether reconfiguring this replica timed out, so that the failover no longer waits for it. */
  hasReconfTimedOut = false;
  /** How long the replica's link to its primary has been down according to INFO, in ms. -1000 if it was never up. */
  primaryLinkDownMs = 0;
  priority = 100;
  isAnnounced = true;
  replOffset = 0;
  primaryHost: Bytes | null = null;
  primaryPort = 0;
  primaryLinkUp = false;
  /** When the replica last reported a different primary. */
  confChangedMs: number;

  constructor(name: Bytes, address: InstanceAddress, link: InstanceLink, primary: WatchedPrimary, nowMs: number) {
    super(name, address, link, 'replica', primary.downAfterMs, nowMs);
    this.primary = primary;
    this.confChangedMs = nowMs;
  }

  enterReconf(state: ReconfState): void {
    assertTransition(NEXT_RECONF, this.reconf, state);
    this.reconf = state;
  }
}

export class PeerSentinel extends InstanceBase {
  readonly kind = 'sentinel' as const;
  readonly primary: WatchedPrimary;
  /** Whether this peer's last reply reported the primary as down. */
  reportsDown = false;
  lastDownReplyMs: number;
  downReplyCause: CauseId = NO_CAUSE;
  leader: Bytes | null = null;
  leaderEpoch = 0;
  lastHelloMs: number;

  constructor(runId: Bytes, address: InstanceAddress, link: InstanceLink, primary: WatchedPrimary, nowMs: number) {
    super(runId, address, link, 'primary', primary.downAfterMs, nowMs);
    this.primary = primary;
    this.runId = runId;
    this.lastDownReplyMs = nowMs;
    this.lastHelloMs = nowMs;
  }
}

export type Instance = WatchedPrimary | WatchedReplica | PeerSentinel;

/** The primary that an instance belongs to; a primary belongs to itself. */
export const primaryOf = (instance: Instance): WatchedPrimary =>
  instance.kind === 'primary' ? instance : instance.primary;

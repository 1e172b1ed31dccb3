/**
 * What a sentinel knows about other processes: the primaries that it watches, their replicas, and the other sentinels
 * of each primary. Mostly data; the logic is in the neighbouring files. Times are wall-clock milliseconds; 0 means
 * never.
 * Source: sentinelRedisInstance in sentinel.c of Redis 7.0.
 */
import { type Transitions, assertTransition } from '../core/transitions.ts';
import { type Bytes, EMPTY } from '../core/bytes.ts';
import { type CauseId, NO_CAUSE } from '../core/units.ts';
import type { Role } from '../protocol/wireNames.ts';
import type { InstanceAddress } from './address.ts';
import type { InstanceLink } from './instanceLink.ts';

export type InstanceKind = 'primary' | 'replica' | 'sentinel';

/** Common to all instances. */
abstract class InstanceBase {
  abstract readonly kind: InstanceKind;
  /** Primary: its configured name. Replica: address and port. Sentinel: its run ID. */
  readonly name: Bytes;
  address: InstanceAddress;
  link: InstanceLink;
  runId: Bytes | null = null;
  isSdown = false;
  sdownSinceMs = 0;
  odownSinceMs = 0;
  /** The event that made the instance SDOWN, or that ended it. */
  sdownCause: CauseId = NO_CAUSE;
  /** SCRIPT KILL has been sent, and is not sent again. */
  scriptKillSent = false;
  lastPublishMs: number;
  infoMs = 0;
  /** The text of the last INFO. */
  infoText: Bytes = EMPTY;
  infoCause: CauseId = NO_CAUSE;
  /** Whether it was in a FAILOVER at its last INFO, as nodes say from Redis 6.2 on; null: it never said. */
  reportsFailover: boolean | null = null;
  reportsFailoverSinceMs = 0;
  /** Null: the last INFO contained no role. */
  roleReported: Role | null;
  roleReportedMs: number;
  downAfterMs: number;

  constructor(
    name: Bytes,
    address: InstanceAddress,
    link: InstanceLink,
    role: Role,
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

  /** Whether it has not been down in the last `forMs`. */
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
export type FailoverState =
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
  /** Commands that its nodes know by another name. The keys are the original names in lower case. */
  readonly renamedCommands: Map<Bytes, RenamedCommand>;
}

export interface RenamedCommand {
  /** As it was written in the configuration. */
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
  /** It has rebooted and not answered PONG yet. */
  isRebooting = false;
  rebootedMs = 0;
  configEpoch = 0;
  /** Our last vote and its epoch; null after a restart. */
  leader: Bytes | null = null;
  leaderEpoch = 0;
  voteCause: CauseId = NO_CAUSE;
  failoverState: FailoverState = 'none';
  failoverEpoch = 0;
  isForced = false;
  /** The primary is to hand its role over itself. */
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

  /** A failover has begun, and no replica has been promoted yet. */
  get awaitsPromotion(): boolean {
    return this.isFailingOver && !this.hasPromoted;
  }

  private get hasPromoted(): boolean {
    return this.failoverState === 'reconf-replicas' || this.failoverState === 'update-config';
  }

  /** Whether it seems to work, so that other instances can be made to follow it. */
  looksSane(nowMs: number, infoPeriodMs: number): boolean {
    return this.roleReported === 'primary' && !this.isSdown && !this.isOdown && nowMs - this.infoMs < infoPeriodMs * 2;
  }

  /** The address for clients. During a failover, that is the promoted replica's as soon as it is promoted. */
  get currentAddress(): InstanceAddress {
    return this.hasPromoted && this.promoted !== null ? this.promoted.address : this.address;
  }
}

/** A replica's progress in following the new primary. */
export type ReconfState = 'none' | 'sent' | 'in-progress' | 'done';

/** The command is sent again after a timeout, and to every unfinished replica when the failover times out. */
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
  /** It took too long: the failover does not wait for it any more. */
  hasReconfTimedOut = false;
  /** From its INFO, in milliseconds; -1000 if it never had a link. */
  primaryLinkDownMs = 0;
  priority = 100;
  isAnnounced = true;
  replOffset = 0;
  primaryHost: Bytes | null = null;
  primaryPort = 0;
  primaryLinkUp = false;
  /** When its primary last changed. */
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
  /** Its last answer to the question whether the primary is down. */
  saysDown = false;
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

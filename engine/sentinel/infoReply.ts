/**
 * Reads the INFO replies of nodes, and corrects nodes whose role is not the expected one.
 * Source: sentinelRefreshInstanceInfo in sentinel.c of Redis 7.0.
 */
import { type Bytes, detach, slice } from '../core/bytes.ts';
import { mark } from '../core/marks.ts';
import { INFO_REPLICATION, infoReplicaIndex, infoReplicaName, roleWord } from '../protocol/wireNames.ts';
import { SENTINEL_EVENT } from '../protocol/sentinelNames.ts';
import type { ReplicationRole } from '../protocol/wireNames.ts';
import { followUpPromotion } from './failover.ts';
import { hurryHellos } from './hello.ts';
import type { WatchedPrimary, WatchedReplica } from './instance.ts';
import { sendReplicaof } from './reconfigure.ts';
import { callReconfigScript } from './reconfigScript.ts';
import { ID_LENGTH, type Sentinel } from './sentinel.ts';

/**
 * The hello periods to wait before demoting a node that claims to be a primary, in case a new configuration arrives.
 */
const CONVERT_HELLO_PERIODS = 4;

const LINE_END = '\r\n';

/** The first letters of all fields that are read here. */
const FIELD_INITIALS: string = [
  'run_id',
  'role',
  'replica_announced',
  infoReplicaName(0),
  INFO_REPLICATION.primaryLinkDownSinceSeconds,
  INFO_REPLICATION.primaryHost,
  INFO_REPLICATION.primaryPort,
  INFO_REPLICATION.primaryLinkStatus,
  INFO_REPLICATION.replicaPriority,
  INFO_REPLICATION.replicaReplOffset,
  INFO_REPLICATION.failoverState,
]
  .map((name) => name.charAt(0))
  .join('');

/** Reads an INFO reply, then acts on it, except in TILT mode. */
export const refreshInfo = (sentinel: Sentinel, instance: WatchedPrimary | WatchedReplica, text: Bytes): void => {
  // No copy is needed, because the text is a slice of a buffer that is barely larger.
  instance.infoText = text;
  if (instance.kind === 'replica') instance.primaryLinkDownMs = 0;
  let role: ReplicationRole | null = null;
  for (let start = 0, end = 0; start < text.length; start = end + LINE_END.length) {
    end = text.indexOf(LINE_END, start);
    if (end < 0) end = text.length;
    // Skips most lines quickly.
    if (!FIELD_INITIALS.includes(text.charAt(start))) continue;
    const colon = text.indexOf(':', start);
    if (colon <= start || colon >= end) continue;
    const field = text.slice(start, colon);
    const value = slice(text, colon + 1, end);
    if (field === 'run_id') takeRunId(sentinel, instance, value);
    else if (field === 'role')
      role = value === roleWord('primary') ? 'primary' : value === roleWord('replica') ? 'replica' : role;
    else if (field === INFO_REPLICATION.failoverState) takeFailover(sentinel, instance, value !== 'no-failover');
    else if (instance.kind === 'primary') takeReplica(sentinel, instance, field, value);
    else takeReplicaField(sentinel, instance, field, value, role);
  }
  instance.infoMs = sentinel.nowMs;
  instance.infoCause = sentinel.host.cause();
  takeRole(sentinel, instance, role);
  if (!sentinel.isTilted && instance.kind === 'replica') {
    if (role === 'primary') handlePrimaryClaim(sentinel, instance);
    else if (role === 'replica') handleReplicaRole(sentinel, instance);
  }
};

const takeRunId = (sentinel: Sentinel, instance: WatchedPrimary | WatchedReplica, value: Bytes): void => {
  if (value.length < ID_LENGTH) return;
  const runId = detach(slice(value, 0, ID_LENGTH));
  if (instance.runId !== null && instance.runId !== runId) {
    sentinel.event('notice', SENTINEL_EVENT.reboot, instance);
    mark(sentinel.host, 'sentinelRebootSeen');
    if (instance.kind === 'primary' && instance.options.rebootDownAfterMs !== 0) {
      instance.isRebooting = true;
      instance.rebootedMs = sentinel.nowMs;
    }
  }
  instance.runId = runId;
};

const takeFailover = (sentinel: Sentinel, instance: WatchedPrimary | WatchedReplica, isOn: boolean): void => {
  if (instance.reportsFailover === isOn) return;
  instance.reportsFailover = isOn;
  instance.reportsFailoverSinceMs = sentinel.nowMs;
};

/** Adds the replica from a primary's INFO line such as `slave0:ip=…,port=…,…`, if it is new. */
const takeReplica = (sentinel: Sentinel, primary: WatchedPrimary, field: string, value: Bytes): void => {
  if (infoReplicaIndex(field) === null) return;
  const fields = new Map(value.split(',').map((pair) => pair.split('=', 2) as [string, string]));
  const ip = fields.get('ip');
  const port = Number(fields.get('port'));
  if (ip === undefined || !Number.isInteger(port)) return;
  const replica = sentinel.addReplica(primary, detach(ip as Bytes), port);
  if (replica === null) return;
  sentinel.event('notice', SENTINEL_EVENT.replica, replica);
  sentinel.services.saveConfig();
};

/** Reads a replica's INFO field. Most fields count only after `role:slave`, which Redis writes first. */
const takeReplicaField = (
  sentinel: Sentinel,
  replica: WatchedReplica,
  field: string,
  value: Bytes,
  role: ReplicationRole | null,
): void => {
  if (field === INFO_REPLICATION.primaryLinkDownSinceSeconds) {
    replica.primaryLinkDownMs = Math.trunc(Number(value)) * 1000;
    return;
  }
  if (role !== 'replica') return;
  switch (field) {
    case INFO_REPLICATION.primaryHost:
      if (replica.primaryHost !== value) {
        replica.primaryHost = detach(value);
        replica.confChangedMs = sentinel.nowMs;
      }
      break;
    case INFO_REPLICATION.primaryPort:
      if (replica.primaryPort !== Number(value)) {
        replica.primaryPort = Number(value);
        replica.confChangedMs = sentinel.nowMs;
      }
      break;
    case INFO_REPLICATION.primaryLinkStatus:
      replica.primaryLinkUp = value === 'up';
      break;
    case INFO_REPLICATION.replicaPriority:
      replica.priority = Number(value);
      break;
    case INFO_REPLICATION.replicaReplOffset:
      replica.replOffset = Number(value);
      break;
    case 'replica_announced':
      replica.isAnnounced = Number(value) !== 0;
      break;
  }
};

/** Records a change of the reported role. If INFO had no role, the event reports the node as a replica. */
const takeRole = (
  sentinel: Sentinel,
  instance: WatchedPrimary | WatchedReplica,
  role: ReplicationRole | null,
): void => {
  if (role === instance.roleReported) return;
  instance.roleReportedMs = sentinel.nowMs;
  instance.roleReported = role;
  if (role === 'replica' && instance.kind === 'replica') instance.confChangedMs = sentinel.nowMs;
  const event = instance.kind === role ? SENTINEL_EVENT.roleChange : SENTINEL_EVENT.roleMismatch;
  sentinel.event('verbose', event, instance, ` new reported role is ${roleWord(role ?? 'replica')}`);
};

/** Handles a replica that reports itself as a primary: either its promotion has succeeded, or it must be demoted. */
const handlePrimaryClaim = (sentinel: Sentinel, replica: WatchedReplica): void => {
  const { primary } = replica;
  if (replica.isPromoted && primary.failoverState === 'wait-promotion') {
    followUpPromotion(sentinel, primary, replica);
    callReconfigScript(sentinel, primary, 'leader', primary.address, replica.address);
    hurryHellos(sentinel, primary);
    return;
  }
  const waitMs = sentinel.periods.publish * CONVERT_HELLO_PERIODS;
  const now = sentinel.nowMs;
  if (
    replica.isPromoted ||
    !primary.looksSane(now, sentinel.periods.info) ||
    !replica.wasUpFor(waitMs, now) ||
    now - replica.roleReportedMs <= waitMs
  )
    return;
  if (!sendReplicaof(sentinel, replica, primary.address)) return;
  mark(sentinel.host, 'sentinelConvertedPrimary');
  sentinel.event('notice', SENTINEL_EVENT.convertToReplica, replica, '', [replica.infoCause, primary.infoCause]);
};

const handleReplicaRole = (sentinel: Sentinel, replica: WatchedReplica): void => {
  const { primary } = replica;
  const now = sentinel.nowMs;
  const host = replica.primaryHost;
  if (host === null) return;
  const isStuck = replica.reportsFailover === true && sentinel.services.settings.version.behaviour.coordinatesFailovers;
  if (isStuck || replica.primaryPort !== primary.address.port || !sentinel.isAt(primary.address, host)) {
    const waitMs = primary.options.failoverTimeoutMs;
    const sinceMs = isStuck ? replica.reportsFailoverSinceMs : replica.confChangedMs;
    if (
      primary.looksSane(now, sentinel.periods.info) &&
      replica.wasUpFor(waitMs, now) &&
      now - sinceMs > waitMs &&
      sendReplicaof(sentinel, replica, primary.address)
    ) {
      mark(sentinel.host, 'sentinelFixedReplica');
      sentinel.event('notice', SENTINEL_EVENT.fixReplicaConfig, replica, '', [replica.infoCause, primary.infoCause]);
    }
  }
  const { promoted } = primary;
  if (
    replica.reconf === 'sent' &&
    promoted !== null &&
    replica.primaryPort === promoted.address.port &&
    sentinel.isAt(promoted.address, host)
  ) {
    replica.enterReconf('in-progress');
    sentinel.event('notice', SENTINEL_EVENT.reconfInProgress, replica, '', [replica.infoCause]);
  }
  if (replica.reconf === 'in-progress' && replica.primaryLinkUp) {
    replica.enterReconf('done');
    sentinel.event('notice', SENTINEL_EVENT.reconfDone, replica, '', [replica.infoCause]);
  }
};

/**
 * SENTINEL MONITOR, REMOVE, RESET and FAILOVER.
 * Source: sentinelCommand, sentinelResetMastersByPattern in sentinel.c of Redis 7.0.
 */
import { type Bytes, detach } from '../core/bytes.ts';
import { parseInt64 } from '../core/integers.ts';
import { isKeyword } from '../commands/arguments.ts';
import { globMatch } from '../commands/glob.ts';
import type { Client } from '../commands/client.ts';
import { NO_REPLY, OK, type Reply, error } from '../protocol/reply.ts';
import { SENTINEL_EVENT, SENTINEL_TEXT } from '../protocol/sentinelNames.ts';
import { saveAndReply, withPrimary } from './commandSupport.ts';
import { createPrimary } from './createInstance.ts';
import { askOthers } from './down.ts';
import { start } from './failover.ts';
import type { WatchedPrimary } from './instance.ts';
import { selectReplica } from './replicaSelection.ts';
import { numericAddress } from '../core/numericAddress.ts';
import { resetPrimary } from './reset.ts';
import type { Sentinel } from './sentinel.ts';

/**
 * Emits `+monitor` after the primary's host name is looked up. An unresolved name at start-up gives an empty address.
 */
export const announceMonitored = (sentinel: Sentinel, primary: WatchedPrimary): void => {
  sentinel.event('warning', SENTINEL_EVENT.monitor, primary, ` quorum ${primary.options.quorum}`);
};

const NO_SUCH_HOST = error('ERR Invalid IP address or hostname specified');

/** Handles MONITOR name host port quorum. A host name is resolved first, which blocks the sentinel. */
export const monitor = (sentinel: Sentinel, client: Client, argv: readonly Bytes[]): Reply => {
  const [, , name, hostname, portText, quorumText] = argv as readonly [Bytes, Bytes, Bytes, Bytes, Bytes, Bytes];
  const quorum = parseInt64(quorumText);
  if (quorum === null) return error('ERR Invalid quorum');
  const port = parseInt64(portText);
  if (port === null) return error('ERR Invalid port');
  if (quorum <= 0n) return error('ERR Quorum must be 1 or greater.');
  const watched = {
    name: detach(name),
    hostname: detach(hostname),
    port: Number(port),
    quorum: Number(BigInt.asUintN(32, quorum)),
  };
  if (numericAddress(hostname) !== null) return watch(sentinel, watched);
  if (hostname.length === 0 || !sentinel.resolveHostnames) return NO_SUCH_HOST;
  const answer = sentinel.services.answerLater(client);
  sentinel.lookUp(watched.hostname, (isFound) => answer(isFound ? watch(sentinel, watched) : NO_SUCH_HOST));
  return NO_REPLY;
};

const watch = (
  sentinel: Sentinel,
  {
    name,
    hostname,
    port,
    quorum,
  }: { readonly name: Bytes; readonly hostname: Bytes; readonly port: number; readonly quorum: number },
): Reply => {
  const primary = createPrimary(sentinel, name, hostname, port, quorum);
  if (typeof primary === 'string') return error(`ERR ${primary}`);
  sentinel.noteEpochs(primary);
  const reply = saveAndReply(sentinel);
  announceMonitored(sentinel, primary);
  return reply;
};

export const remove = (sentinel: Sentinel, name: Bytes): Reply =>
  withPrimary(sentinel, name, (primary) => {
    sentinel.event('warning', SENTINEL_EVENT.unmonitor, primary);
    sentinel.removePrimary(primary);
    return saveAndReply(sentinel);
  });

/**
 * Resets the matching primaries and returns their number. As in Redis, the file is not rewritten until a later change.
 */
export const reset = (sentinel: Sentinel, pattern: Bytes): Reply => {
  const matching = [...sentinel.primaries.values()].filter(({ name }) => globMatch(pattern, name));
  for (const primary of matching) {
    const reported = primary.currentAddress;
    resetPrimary(sentinel, primary, true);
    sentinel.event('warning', SENTINEL_EVENT.resetPrimary, primary);
    // A reset during a failover makes the leader report the old primary again, instead of the promoted replica.
    if (primary.currentAddress !== reported) sentinel.notePrimaryView(primary);
  }
  return matching.length;
};

/** Handles SENTINEL FAILOVER. It needs the other sentinels' votes only with the COORDINATED option. */
export const failover = (sentinel: Sentinel, name: Bytes, option?: Bytes): Reply =>
  withPrimary(sentinel, name, (primary) => {
    const { coordinatesFailovers } = sentinel.services.settings.version.behaviour;
    if (option !== undefined && !isKeyword(option, 'coordinated'))
      return error('ERR Unknown failover option specified');
    if (option !== undefined && primary.reportsFailover === null) return error(SENTINEL_TEXT.noGoodPrimary);
    if (primary.isFailingOver) return error('INPROG Failover already in progress');
    if (selectReplica(sentinel, primary) === null) return error(SENTINEL_TEXT.noGoodReplica);
    sentinel.host.log('warning', `Executing user requested FAILOVER of '${primary.name}'`);
    // Mark the primary SDOWN, because votes are requested only for a primary that is down.
    if (coordinatesFailovers) Object.assign(primary, { isSdown: true, sdownSinceMs: sentinel.nowMs });
    start(sentinel, primary);
    primary.isForced = option === undefined;
    primary.isCoordinated = option !== undefined;
    if (option !== undefined) askOthers(sentinel, primary, true);
    return OK;
  });

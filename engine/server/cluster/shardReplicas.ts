/**
 * Cluster commands that a Valkey primary sends to its replicas through the replication stream.
 * Source: clusterCommandSetSlot of Valkey 8.0; clusterAutoFailoverOnShutdown of Valkey 9.1.
 */
import type { Host } from '../../host.ts';
import { bytes } from '../../core/bytes.ts';
import type { Call } from '../../commands/command.ts';
import { encodeCommand } from '../../protocol/encode.ts';
import { ErrorReply, NO_REPLY, type Reply, error } from '../../protocol/reply.ts';
import type { PrimarySide } from '../../replication/primarySide.ts';
import type { ReplicaLink } from '../../replication/replicaLink.ts';
import type { BlockedClients } from '../clients/blockedClients.ts';
import type { ServerState } from '../state/serverState.ts';

interface ShardReplicaDependencies {
  readonly host: Host;
  readonly state: ServerState;
  readonly primarySide: PrimarySide;
  readonly blocked: BlockedClients;
}

const NOT_ACKNOWLEDGED = error('NOREPLICAS Not enough good replicas to write.');
/** The first major versions of Valkey whose replicas understand each command. Redis replicas report no version. */
const SETSLOT_SINCE = 8;
const HANDOVER_SINCE = 9;

const majorOf = ({ version }: ReplicaLink): number => Number.parseInt(version ?? '0', 10);

/**
 * Replicates the current command, and calls `apply` when every online replica that supports it has acknowledged it. A
 * timeout of 0 means none.
 */
export const applyAfterReplicas = (
  deps: ShardReplicaDependencies,
  call: Call,
  timeoutMs: number,
  apply: () => Reply,
): Reply => {
  const { state, primarySide, blocked } = deps;
  const count = primarySide
    .replicas()
    .filter((link) => link.state === 'online' && majorOf(link) >= SETSLOT_SINCE).length;
  if (count === 0) return apply();
  call.propagateToReplicas();
  if (call.denyBlocking) return apply();
  blocked.blockOnNextWrite(call.client, {
    count,
    offset: state.history.offset,
    deadlineMs: timeoutMs === 0 ? Infinity : call.nowMs + timeoutMs,
    finish: (isAcknowledged) => {
      const reply = isAcknowledged ? apply() : NOT_ACKNOWLEDGED;
      if (reply instanceof ErrorReply) state.countError(reply);
      return reply;
    },
  });
  return NO_REPLY;
};

/** Tells a replica that has acknowledged every write to start an election immediately. */
export const handOver = ({ host, state, primarySide }: ShardReplicaDependencies): void => {
  const replicas = primarySide.replicas();
  if (replicas.some((link) => majorOf(link) < HANDOVER_SINCE)) {
    host.log('notice', 'Unable to perform auto failover on shutdown since there are legacy replicas.');
    return;
  }
  const nodeId = replicas.findLast(
    (link) => link.state === 'online' && link.ackOffset === state.history.offset && link.nodeId !== null,
  )?.nodeId;
  if (nodeId === undefined || nodeId === null) {
    host.log('notice', 'Unable to find a replica to perform the auto failover on shutdown.');
    return;
  }
  const words = ['CLUSTER', 'FAILOVER', 'FORCE', 'REPLICAID', nodeId];
  primarySide.feedBytes(encodeCommand(words.map((word) => bytes(word))), 'primary');
  host.log('notice', `Perform auto failover to replica ${nodeId} on shutdown.`);
};

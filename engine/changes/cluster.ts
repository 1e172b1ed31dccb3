/** Changes since Redis 7.0 to failure detection, elections and slot ownership in a cluster. */
import type { Change } from './change.ts';

export type ClusterChange =
  | 'announcesReplicate'
  | 'announcesRole'
  | 'breaksRankTies'
  | 'clearsElectionTimer'
  | 'correctsCandidates'
  | 'countsOnlyVoters'
  | 'delaysEmptyReplica'
  | 'deletesForeignKeys'
  | 'deletesForeignKeysWhenPromoted'
  | 'electsBestAtOnce'
  | 'emptiesSlotlessPrimary'
  | 'failsAlone'
  | 'hidesForeignKeys'
  | 'failsOnOwnReport'
  | 'failsOverAtShutdown'
  | 'failsOverEmptyShard'
  | 'failsReplacedNode'
  | 'followsGossipedAddress'
  | 'ignoresStaleDemotion'
  | 'infersFailover'
  | 'inheritsSlots'
  | 'leavesDemotedPrimary'
  | 'ranksFailedPrimaries'
  | 'replicatesSetSlot'
  | 'restartsManualElection'
  | 'resyncsAcrossShards'
  | 'retriesLostElection'
  | 'unsubscribesMovedReplica'
  | 'savesNodesAtExit'
  | 'scalesElectionDelay'
  | 'setsManualTimeout'
  | 'survivesFailedSave'
  | 'throttlesReconnects'
  | 'votesOnceSettled'
  | 'votesWithoutPause';

export const CLUSTER_CHANGES: Readonly<Record<ClusterChange, Change>> = {
  announcesReplicate: {
    since: '8.8',
    valkey: 8,
    source: 'valkey #445',
    noticed: 'A node tells all nodes immediately that CLUSTER REPLICATE has made it a replica.',
  },
  announcesRole: {
    since: '8.8',
    valkey: 8.1,
    source: 'valkey #1295',
    noticed:
      'A node that follows a new primary for any reason tells all nodes immediately. Previously they learned it from its next ping.',
  },
  breaksRankTies: {
    since: null,
    valkey: 8,
    source: 'valkey #762',
    noticed:
      'Of two replicas with the same offset, the one with the smaller node ID starts its election first. In Redis chance decides.',
  },
  clearsElectionTimer: {
    since: null,
    valkey: 8,
    source: 'valkey #782',
    noticed:
      'A replica that follows a new primary can start an election immediately. In Redis it waits four node timeouts after its last one, which delays a second failover.',
  },
  correctsCandidates: {
    since: null,
    valkey: 9,
    source: 'clusterSendFailoverAuthIfNeeded',
    noticed:
      'A primary that refuses a vote because of an outdated slot map sends the current one, so the next election can succeed.',
  },
  countsOnlyVoters: {
    since: null,
    valkey: 8,
    source: 'valkey #634',
    noticed: 'Primaries without slots do not count towards marking a node as failed.',
  },
  delaysEmptyReplica: {
    since: null,
    valkey: 9,
    source: 'clusterHandleReplicaFailover',
    noticed: 'A replica that has received no data starts its election 500 ms later.',
  },
  deletesForeignKeys: {
    since: '8.8',
    valkey: 8,
    source: 'verifyClusterConfigWithData',
    noticed:
      "A primary that starts with keys of another node's slot deletes them. Previously it marked the slot as importing.",
  },
  deletesForeignKeysWhenPromoted: {
    since: null,
    valkey: 9,
    source: 'clusterFailoverReplaceYourPrimary',
    noticed: 'A promoted replica deletes the keys of slots that belong to other nodes.',
  },
  electsBestAtOnce: {
    since: null,
    valkey: 9,
    source: 'valkey #2227',
    noticed:
      'The best replica starts its election immediately once all replicas of the shard see the primary as failed.',
  },
  emptiesSlotlessPrimary: {
    since: null,
    valkey: 8.1,
    source: 'valkey 1285',
    noticed: 'A primary whose last slot is taken deletes the keys of that slot, as in Redis. Valkey 8.0 kept them.',
  },
  failsAlone: {
    since: '7.2',
    valkey: 8,
    source: 'clusterCron',
    noticed: 'The only primary of a cluster marks an unreachable node as failed by itself.',
  },
  hidesForeignKeys: {
    since: '8.8',
    valkey: null,
    source: 'clusterCanAccessKeysInSlot',
    noticed:
      'CLUSTER COUNTKEYSINSLOT and GETKEYSINSLOT find no keys in a slot that the node neither serves nor imports, so `redis-cli --cluster fix` leaves them behind.',
  },
  failsOnOwnReport: {
    since: null,
    valkey: 9,
    source: 'clusterCron',
    noticed:
      "A primary marks a node as failed as soon as its own timeout completes a majority. Previously it waited for another node's next report.",
  },
  failsOverAtShutdown: {
    since: null,
    valkey: 9,
    source: 'valkey #1091',
    noticed:
      'With shutdown-on-sigterm failover or SHUTDOWN FAILOVER, a primary hands over to a replica that has all its writes. With safe, a primary with slots refuses to shut down.',
  },
  failsOverEmptyShard: {
    since: null,
    valkey: 8,
    source: 'valkey #445',
    noticed: 'A primary without slots is replaced by its replica like any other.',
  },
  failsReplacedNode: {
    since: null,
    valkey: 8.1,
    source: 'clusterProcessPacket',
    noticed:
      'A node whose address answers with another node ID is marked as failed, so its replica takes over. Previously its slots stayed without a reachable owner.',
  },
  followsGossipedAddress: {
    since: null,
    valkey: 8,
    source: 'valkey #965',
    noticed:
      "A replica that learns its primary's new address from a third node reconnects there. In Redis it keeps trying the old address.",
  },
  ignoresStaleDemotion: {
    since: null,
    valkey: 8.1,
    source: 'valkey #1777',
    noticed:
      "A delayed message in which a primary calls itself a replica is ignored entirely. Previously it could make the shard's nodes follow each other.",
  },
  infersFailover: {
    since: '7.4',
    valkey: 8,
    source: 'clusterProcessPacket',
    noticed:
      'When a primary reports that it follows a node of its own shard, that node counts as the new primary. Previously the slots had no owner until it claimed them.',
  },
  unsubscribesMovedReplica: {
    since: '7.4',
    valkey: 8,
    source: 'removeAllNotOwnedShardChannelSubscriptions',
    noticed:
      'A replica that moves to another shard sends `sunsubscribe` to the subscribers of its former shard channels.',
  },
  inheritsSlots: {
    since: '7.4',
    valkey: 9,
    source: 'clusterMoveNodeSlots',
    noticed: "A demoted primary's slots go to its successor as soon as the demotion is known.",
  },
  leavesDemotedPrimary: {
    since: null,
    valkey: 8,
    source: 'clusterProcessPacket',
    noticed:
      'A replica whose primary becomes a replica follows the new primary immediately. In Redis it does so only when slots change their owner.',
  },
  ranksFailedPrimaries: {
    since: null,
    valkey: 8.1,
    source: 'valkey #1018',
    noticed:
      'When several primaries fail, their replicas hold elections in turn, in the order of the shard IDs. In Redis they can split the vote and wait four node timeouts.',
  },
  replicatesSetSlot: {
    since: null,
    valkey: 8,
    source: 'valkey #445',
    noticed:
      'CLUSTER SETSLOT reaches the replicas before it takes effect, so a slot move survives a failover of its source or target. In Redis the keys already moved become unreachable.',
  },
  restartsManualElection: {
    since: null,
    valkey: 8.1,
    source: 'valkey #1067, #1081, #1274',
    noticed:
      'Every CLUSTER FAILOVER holds a new election at once. In Redis one that follows within four node timeouts of the last can fail.',
  },
  resyncsAcrossShards: {
    since: null,
    valkey: 8,
    source: 'valkey #885',
    noticed:
      "A replica that moves to another shard has offset 0 until it has synchronised. In Redis it keeps its offset, and can win an election with the old shard's data.",
  },
  retriesLostElection: {
    since: null,
    valkey: 8.1,
    source: 'valkey #1009',
    noticed:
      'A replica starts a new election immediately when another node has won the same epoch. In Redis it waits four node timeouts.',
  },
  savesNodesAtExit: {
    since: null,
    valkey: 8,
    source: 'valkey 822',
    noticed: 'A node saves and syncs `nodes.conf` when it shuts down.',
  },
  scalesElectionDelay: {
    since: null,
    valkey: 9,
    source: 'valkey #2449',
    noticed:
      'The delay before an election is a thirtieth of cluster-node-timeout, at most 500 ms. Previously it was always 500 ms.',
  },
  setsManualTimeout: {
    since: null,
    valkey: 8.1,
    source: 'clusterCommandSpecial',
    noticed: 'cluster-manual-failover-timeout sets how long CLUSTER FAILOVER may take. Previously it was always 5 s.',
  },
  survivesFailedSave: {
    since: null,
    valkey: 9,
    source: 'valkey 3372',
    noticed: 'With `cluster-config-save-behavior best-effort`, a node that cannot save `nodes.conf` does not exit.',
  },
  throttlesReconnects: {
    since: null,
    valkey: 9,
    source: 'clusterNodeCronHandleReconnect',
    noticed:
      'A node tries to reconnect to a dead node ten times per node timeout instead of every 100 ms, so it can detect the failure slightly later.',
  },
  votesOnceSettled: {
    since: null,
    valkey: 9,
    source: 'clusterSendFailoverAuthIfNeeded',
    noticed: 'A primary does not vote during the first two seconds after it starts.',
  },
  votesWithoutPause: {
    since: null,
    valkey: 8.1,
    source: 'valkey #1305, #1356',
    noticed: 'A primary can vote again for the same shard in the next epoch. In Redis it waits two node timeouts.',
  },
};

/** Explanations of Redis Cluster's log messages. Each comment names the C function that logs the message. */
import type { Phrase } from '../../../../engine/core/message.ts';
import { said } from '../../../../engine/core/said.ts';
import type { MessageRow } from './messageRow.ts';

const ELECTION: Phrase = said`The replica's primary was marked as failed, or a manual failover was requested, as with CLUSTER FAILOVER.`;
const CHECK_VOTERS: Phrase = said`If no replica wins, look for "Failover auth denied" in the primaries' logs, and start a majority of them. CLUSTER FAILOVER TAKEOVER needs no votes, but can lose writes.`;

export const CLUSTER_MESSAGES: readonly MessageRow[] = [
  // Redis logs this message in markNodeAsFailingIfNeeded and clusterProcessPacket.
  {
    id: 'node-failed',
    names: ['failed', 'toldFailed'],
    words: /(?:^Marking node| about) (\w{8})\w{32}/,
    weight: 'problem',
    example: 'Marking node a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1a1 as failing (quorum reached).',
    explain: (_, node) => ({
      meaning: said`This node marked ${node} as failed, since a majority of the primaries had reported it unreachable. If that is a primary with slots, its replicas may hold an election.`,
      causes: said`That node stopped, or was blocked for cluster-node-timeout, 15 s by default. Its bus port, by default its port plus 10000, may also be unreachable.`,
      next: said`Find the address of ${node} in CLUSTER NODES, and read its log. If it kept running, check its SLOWLOG GET and the network.`,
    }),
  },
  // Redis logs this message in clusterUpdateState.
  {
    id: 'cluster-down',
    names: ['clusterState'],
    words: /: fail/,
    weight: 'problem',
    example: 'Cluster state changed: fail',
    explain: () => ({
      meaning: said`This node considers the cluster down. Until the state is ok again, it rejects writes to keys with CLUSTERDOWN, and by default reads too.`,
      causes: said`A slot has no working primary while cluster-require-full-coverage is on, which is the default, or this node cannot reach a majority of the primaries.`,
      next: said`Look in CLUSTER NODES for primaries with the flag fail or fail?, and check in CLUSTER INFO that all 16384 slots are assigned.`,
    }),
  },
  // Redis logs this message in clusterSendFailoverAuthIfNeeded.
  {
    id: 'vote-granted',
    names: ['voteGranted'],
    words: /^Failover auth granted to (\w{8})/,
    weight: 'step',
    example: 'Failover auth granted to b2b2b2b2b2b2b2b2b2b2b2b2b2b2b2b2b2b2b2b2 for epoch 7',
    explain: (_, node) => ({
      meaning: said`This node voted for the replica ${node} to replace that replica's primary. The failover happens if a majority of the primaries vote for it in time.`,
      causes: ELECTION,
      next: said`Look for "Failover election won" in the log of ${node}, or check its role in CLUSTER NODES.`,
    }),
  },
  // Redis logs this message in clusterSendFailoverAuthIfNeeded.
  {
    id: 'vote-denied',
    names: ['voteDenied'],
    words: /^Failover auth denied to (\w{8})/,
    weight: 'step',
    example: 'Failover auth denied to b2b2b2b2b2b2b2b2b2b2b2b2b2b2b2b2b2b2b2b2: its master is up',
    explain: (_, node) => ({
      meaning: said`This node refused to vote for the promotion of ${node}. The candidate can still win with the votes of other primaries, or in a later election.`,
      causes: said`This node had just voted, had not marked the candidate's primary as failed, or knew a newer epoch (version of the configuration) than the candidate.`,
      next: said`If no replica wins, compare CLUSTER NODES on ${node} and on the voter, and check the bus ports between the nodes.`,
    }),
  },
  // Redis logs this message in clusterLogCantFailover. Valkey logs it in successful elections too.
  {
    id: 'election-waiting',
    names: ['cannotFailOver'],
    words: /Waiting for votes/,
    weight: 'step',
    example: 'Currently unable to failover: Waiting for votes, but majority still not reached.',
    explain: () => ({
      meaning: said`This replica has asked to replace its primary, and does not have enough votes yet. It needs a majority of all primaries with slots, including failed ones.`,
      causes: said`A short wait is normal. If it lasts, primaries are unreachable or have denied their votes.`,
      next: CHECK_VOTERS,
    }),
  },
  // Redis logs this message in clusterLogCantFailover. The timeouts come from clusterHandleSlaveFailover.
  {
    id: 'election-expired',
    names: ['cannotFailOver'],
    words: /Failover attempt expired/,
    weight: 'problem',
    example: 'Currently unable to failover: Failover attempt expired.',
    explain: () => ({
      meaning: said`The time for this replica's last election has run out. Its next election usually begins four times cluster-node-timeout after the last, 60 s by default.`,
      causes: said`Half or more of the primaries were unreachable or denied their votes. Replicas that ask at the same time can split the vote.`,
      next: CHECK_VOTERS,
    }),
  },
  // Redis logs this message in clusterLogCantFailover. The limit comes from clusterHandleSlaveFailover.
  {
    id: 'replica-too-stale',
    names: ['cannotFailOver'],
    words: /Disconnected from \w+ for longer/,
    weight: 'problem',
    example:
      "Currently unable to failover: Disconnected from master for longer than allowed. Please check the 'cluster-replica-validity-factor' configuration option.",
    explain: () => ({
      meaning: said`This replica does not replace its failed primary automatically, because its link has been down for longer than cluster-replica-validity-factor allows.`,
      causes: said`It has not completed a sync since it started, replication broke long before the primary failed, or elections failed for too long.`,
      next: said`Bring the primary back if its data is intact. Otherwise, cluster-replica-validity-factor 0 lets the replica take over, which loses every write that it lacks.`,
    }),
  },
  // Redis logs this message in clusterHandleSlaveFailover.
  {
    id: 'election-won',
    names: ['electionWon'],
    weight: 'step',
    example: "Failover election won: I'm the new master.",
    explain: () => ({
      meaning: said`A majority of the primaries voted for this replica. It becomes a primary, and takes over the slots of its former primary.`,
      causes: ELECTION,
      next: said`Read the former primary's log for the cause, and check in CLUSTER NODES that the new primary gets a replica.`,
    }),
  },
  // Redis logs this message in clusterUpdateSlotsConfigWith and in CLUSTER SETSLOT.
  {
    id: 'node-reconfigured',
    names: ['reconfigured'],
    words: /replica of (?:node )?(\w{8})/,
    weight: 'step',
    example:
      'Configuration change detected. Reconfiguring myself as a replica of b2b2b2b2b2b2b2b2b2b2b2b2b2b2b2b2b2b2b2b2',
    explain: (_, node) => ({
      meaning: said`This node becomes a replica of ${node}, which took the last slots of this node or of its primary. A sync discards any data that the new primary lacks.`,
      causes: said`A failover happened in this shard, or resharding moved its last slot away.`,
      next: said`Look in the log of ${node} for the time of a failover. Check whether clients still wrote to the former primary after it.`,
    }),
  },
  // Redis logs this message in manualFailoverCheckTimeout, on the replica and on its primary.
  {
    id: 'manual-failover-timed-out',
    names: ['manualTimedOut'],
    weight: 'problem',
    example: 'Manual failover timed out.',
    explain: () => ({
      meaning: said`This node did not see a manual failover finish in time, within 5 s by default. A primary that paused writes for it resumes them.`,
      causes: said`The replica was too far behind, its primary did not reply, or too few primaries voted for it.`,
      next: said`Check the roles and offsets in INFO replication on both nodes before you retry. CLUSTER FAILOVER FORCE does not wait for the primary, but can lose writes.`,
    }),
  },
  // Redis logs this message in clusterLoadConfig. Valkey 9 reports it as a panic.
  {
    id: 'cluster-file-corrupt',
    names: ['fatal', 'crashed'],
    words: /corrupted cluster config file/,
    weight: 'problem',
    example: 'Unrecoverable error: corrupted cluster config file.',
    explain: () => ({
      meaning: said`This node exits at its start, because it cannot parse its cluster-config-file, nodes.conf by default. That file holds its ID and the owners of the slots.`,
      causes: said`A crash or a full disk truncated the file, a script edited it, another version wrote it, or cluster-config-file names the wrong file.`,
      next: said`Keep a copy of the data directory, with this file. Compare the file with CLUSTER NODES on another node, which also shows whether a replica has taken over its slots.`,
    }),
  },
  // Redis logs this message in clusterLockConfig.
  {
    id: 'cluster-file-locked',
    words: /^Sorry, the cluster configuration file (\S+) is already used/,
    weight: 'problem',
    example:
      'Sorry, the cluster configuration file nodes.conf is already used by a different Redis Cluster node. Please make sure that different nodes use different cluster configuration files.',
    explain: (_, file) => ({
      meaning: said`This node exits at its start, because another process holds the lock on ${file}.`,
      causes: said`Two nodes share a directory or a volume, or the previous process of this node is still running.`,
      next: said`Find the process that has ${file} open with lsof, and give each node its own dir. Do not delete the file: it holds a node's ID and slots.`,
    }),
  },
];

/**
 * The list of built-in scenarios.
 *
 * Invariant: scenario names are unique and have the form `family/name`.
 */
import type { Scenario } from '../../sim/model/scenario.ts';
import { claimScenarios } from './claims/claimScenarios.ts';
import { clusterChaos } from './cluster/chaos.ts';
import { epochCollision } from './cluster/epochCollision.ts';
import { hundredNodes } from './cluster/hundredNodes.ts';
import { loadingPrimaryReplaced } from './cluster/loadingPrimaryReplaced.ts';
import { clusterManualFailover } from './cluster/manualFailover.ts';
import { addingANode, removingANode } from './cluster/members.ts';
import { minorityPartition } from './cluster/minorityPartition.ts';
import { movedReplicaElected } from './cluster/movedReplicaElected.ts';
import { movesMissed } from './cluster/movesMissed.ts';
import { oneWayPartition } from './cluster/oneWayPartition.ts';
import { partialCoverage } from './cluster/partialCoverage.ts';
import { primariesInOneZone, takeoverByHand } from './cluster/primariesInOneZone.ts';
import { primaryKilled as clusterPrimaryKilled } from './cluster/primaryKilled.ts';
import { replicaMigration } from './cluster/replicaMigration.ts';
import { resharding } from './cluster/resharding.ts';
import { reshardingCrashes } from './cluster/reshardingCrashes.ts';
import { clusterStaleReplicaRefused } from './cluster/staleReplicaRefused.ts';
import { versionDifferences } from './cluster/versionDifferences.ts';
import { twoPrimariesAtOnce } from './cluster/twoPrimariesAtOnce.ts';
import { twoPrimariesInTurn } from './cluster/twoPrimariesInTurn.ts';
import { incidents } from './incidents/index.ts';
import { lessons } from './lessons/index.ts';
import { managedFailovers } from './managed/failovers.ts';
import { promotesEmptyPod, resetBeforeFailure } from './operator/harmfulRepairs.ts';
import { persistenceChaos } from './persistence/chaos.ts';
import { fullDiskPrimary, fullDiskReplica, slowDiskPrimary } from './persistence/diskTrouble.ts';
import { powerLossAlways, powerLossEverysec, powerLossSnapshots } from './persistence/powerLoss.ts';
import { persistedRestart, unpersistedRestart } from './persistence/primaryRestart.ts';
import { randomScenarios } from './random.ts';
import { replicationChaos } from './replication/chaos.ts';
import { chainedSubtree } from './replication/chainedSubtree.ts';
import { oneNodeIsLinearizable, replicaReadsNotLinearizable } from './replication/linearizability.ts';
import { linkCut } from './replication/linkCut.ts';
import { manualFailover } from './replication/manualFailover.ts';
import { minReplicas } from './replication/minReplicas.ts';
import { primaryIsolated } from './replication/primaryIsolated.ts';
import { primaryKilled } from './replication/primaryKilled.ts';
import { primaryPaused } from './replication/primaryPaused.ts';
import { primaryPowerLoss } from './replication/primaryPowerLoss.ts';
import { promotionKeepsPartialSync } from './replication/promotionKeepsPartialSync.ts';
import { replicaPowerLoss } from './replication/replicaPowerLoss.ts';
import { slowReplicaDropped, slowReplicaResumes } from './replication/slowReplica.ts';
import { staleReplicaReads } from './replication/staleReplicaReads.ts';
import { waitAndStillLost } from './replication/waitAndStillLost.ts';
import { sentinelChaos } from './sentinel/chaos.ts';
import { certificateExpires } from './sentinel/certificateExpires.ts';
import { clockJumpTilt } from './sentinel/clockJump.ts';
import { crashOfTheLeader } from './sentinel/crashOfTheLeader.ts';
import { helmAllPodsDown, helmFivePods, helmThreePods } from './sentinel/helmPods.ts';
import { helmPrimaryHangs, helmRollingUpdate } from './sentinel/helmUpkeep.ts';
import { counterGoesBack, lockHeldTwice, queueLosesJobs, registerNotLinearizable } from './sentinel/lostInFailover.ts';
import { coordinatedFailover, manualFailoverUnderLoad } from './sentinel/manualFailover.ts';
import { minorityPrimary, minorityPrimaryMinReplicas } from './sentinel/minorityPrimary.ts';
import {
  primaryIsolated as sentinelPrimaryIsolated,
  primaryKilled as sentinelPrimaryKilled,
  primaryPaused as sentinelPrimaryPaused,
  primaryPowerLoss as sentinelPrimaryPowerLoss,
} from './sentinel/primaryDies.ts';
import { proxyFailover, proxyTwoPrimaries } from './sentinel/behindProxy.ts';
import { primaryDiskFull } from './sentinel/primaryDiskFull.ts';
import { besideEachRedis, quorumAgainstMajority, twoSentinels } from './sentinel/quorum.ts';
import { stubbornClient } from './sentinel/stubbornClient.ts';
import { flappingPrimary, unpersistedPrimaryReborn } from './sentinel/undetectedFailures.ts';
import { replicaPriorities, staleReplicaRefused } from './sentinel/replicaSelection.ts';
import { backlogTooSmall, forkExceedsMemory, probeKillsLoading, resyncLoop } from './size/productionSize.ts';
import { mixedSentinels, slotsToOlderNode } from './upgrade/mixed.ts';
import { backAgain, failoverTooEarly, replicasFirst } from './upgrade/rolling.ts';

/** The built-in scenarios, in recommended reading order. */
export const scenarios: readonly Scenario[] = [
  primaryPowerLoss,
  primaryIsolated,
  minReplicas,
  waitAndStillLost,
  primaryKilled,
  primaryPaused,
  manualFailover,
  linkCut,
  promotionKeepsPartialSync,
  chainedSubtree,
  slowReplicaDropped,
  slowReplicaResumes,
  staleReplicaReads,
  replicaPowerLoss,
  oneNodeIsLinearizable,
  replicaReadsNotLinearizable,
  powerLossSnapshots,
  powerLossEverysec,
  powerLossAlways,
  unpersistedRestart,
  persistedRestart,
  fullDiskPrimary,
  fullDiskReplica,
  slowDiskPrimary,
  sentinelPrimaryKilled,
  sentinelPrimaryPowerLoss,
  sentinelPrimaryPaused,
  sentinelPrimaryIsolated,
  minorityPrimary,
  minorityPrimaryMinReplicas,
  besideEachRedis,
  twoSentinels,
  quorumAgainstMajority,
  crashOfTheLeader,
  replicaPriorities,
  staleReplicaRefused,
  manualFailoverUnderLoad,
  coordinatedFailover,
  stubbornClient,
  unpersistedPrimaryReborn,
  flappingPrimary,
  primaryDiskFull,
  proxyFailover,
  proxyTwoPrimaries,
  clockJumpTilt,
  certificateExpires,
  lockHeldTwice,
  queueLosesJobs,
  counterGoesBack,
  registerNotLinearizable,
  helmThreePods,
  helmAllPodsDown,
  helmFivePods,
  helmRollingUpdate,
  helmPrimaryHangs,
  clusterPrimaryKilled,
  twoPrimariesAtOnce,
  ...versionDifferences,
  twoPrimariesInTurn,
  primariesInOneZone,
  takeoverByHand,
  minorityPartition,
  loadingPrimaryReplaced,
  movedReplicaElected,
  movesMissed,
  oneWayPartition,
  partialCoverage,
  replicaMigration,
  clusterStaleReplicaRefused,
  clusterManualFailover,
  epochCollision,
  hundredNodes,
  resharding,
  addingANode,
  removingANode,
  ...reshardingCrashes,
  replicasFirst,
  failoverTooEarly,
  backAgain,
  mixedSentinels,
  slotsToOlderNode,
  resyncLoop,
  backlogTooSmall,
  probeKillsLoading,
  forkExceedsMemory,
  promotesEmptyPod,
  resetBeforeFailure,
  ...managedFailovers,
  ...lessons.map(({ scenario }) => scenario),
  ...incidents.map(({ scenario }) => scenario),
  ...claimScenarios,
  replicationChaos,
  persistenceChaos,
  sentinelChaos,
  clusterChaos,
  ...randomScenarios,
];

/** Returns the scenario with the given name, or `null` if there is none. */
export const findScenario = (name: string): Scenario | null =>
  scenarios.find((scenario) => scenario.name === name) ?? null;

/**
 * Returns the scenario for a run to which the user adds clients. A built-in scenario's bounds on downtime describe its
 * own clients, so they are dropped. The bounds of any other scenario stay.
 */
export const forAddedClients = <Kind extends Scenario>(scenario: Kind): Kind => {
  const { downtimeMs, ...expects } = scenario.expects;
  const isBuiltIn = downtimeMs !== undefined && downtimeMs === findScenario(scenario.name)?.expects.downtimeMs;
  return isBuiltIn ? { ...scenario, expects } : scenario;
};

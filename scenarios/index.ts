/**
 * The scenarios that come with Faultline, and how a scenario gets its topology. Everything here is data and pure
 * functions: files are read by whoever calls, through the reader that is handed in, so a browser uses the same module.
 *
 * Always holds: names are unique, `room/name`; this module never reaches code that needs Node.js.
 */
import type { Scenario } from '../sim/scenario.ts';
import { claimScenarios } from './catalog/claims/claimScenarios.ts';
import { clusterChaos } from './catalog/cluster/chaos.ts';
import { epochCollision } from './catalog/cluster/epochCollision.ts';
import { hundredNodes } from './catalog/cluster/hundredNodes.ts';
import { loadingPrimaryReplaced } from './catalog/cluster/loadingPrimaryReplaced.ts';
import { clusterManualFailover } from './catalog/cluster/manualFailover.ts';
import { addingANode, removingANode } from './catalog/cluster/members.ts';
import { minorityPartition } from './catalog/cluster/minorityPartition.ts';
import { movedReplicaElected } from './catalog/cluster/movedReplicaElected.ts';
import { movesMissed } from './catalog/cluster/movesMissed.ts';
import { oneWayPartition } from './catalog/cluster/oneWayPartition.ts';
import { partialCoverage } from './catalog/cluster/partialCoverage.ts';
import { primariesInOneZone, takeoverByHand } from './catalog/cluster/primariesInOneZone.ts';
import { primaryKilled as clusterPrimaryKilled } from './catalog/cluster/primaryKilled.ts';
import { replicaMigration } from './catalog/cluster/replicaMigration.ts';
import { resharding } from './catalog/cluster/resharding.ts';
import { reshardingCrashes } from './catalog/cluster/reshardingCrashes.ts';
import { clusterStaleReplicaRefused } from './catalog/cluster/staleReplicaRefused.ts';
import { versionDifferences } from './catalog/cluster/versionDifferences.ts';
import { twoPrimariesAtOnce } from './catalog/cluster/twoPrimariesAtOnce.ts';
import { twoPrimariesInTurn } from './catalog/cluster/twoPrimariesInTurn.ts';
import { incidents } from './catalog/incidents/index.ts';
import { lessons } from './catalog/lessons/index.ts';
import { managedFailovers } from './catalog/managed/failovers.ts';
import { promotesEmptyPod, resetBeforeFailure } from './catalog/operator/harmfulRepairs.ts';
import { persistenceChaos } from './catalog/persistence/chaos.ts';
import { fullDiskPrimary, fullDiskReplica, slowDiskPrimary } from './catalog/persistence/diskTrouble.ts';
import { powerLossAlways, powerLossEverysec, powerLossSnapshots } from './catalog/persistence/powerLoss.ts';
import { persistedRestart, unpersistedRestart } from './catalog/persistence/primaryRestart.ts';
import { randomScenarios } from './catalog/random.ts';
import { replicationChaos } from './catalog/replication/chaos.ts';
import { chainedSubtree } from './catalog/replication/chainedSubtree.ts';
import { oneNodeIsLinearizable, replicaReadsNotLinearizable } from './catalog/replication/linearizability.ts';
import { linkCut } from './catalog/replication/linkCut.ts';
import { manualFailover } from './catalog/replication/manualFailover.ts';
import { minReplicas } from './catalog/replication/minReplicas.ts';
import { primaryIsolated } from './catalog/replication/primaryIsolated.ts';
import { primaryKilled } from './catalog/replication/primaryKilled.ts';
import { primaryPaused } from './catalog/replication/primaryPaused.ts';
import { primaryPowerLoss } from './catalog/replication/primaryPowerLoss.ts';
import { promotionKeepsPartialSync } from './catalog/replication/promotionKeepsPartialSync.ts';
import { replicaPowerLoss } from './catalog/replication/replicaPowerLoss.ts';
import { slowReplicaDropped, slowReplicaResumes } from './catalog/replication/slowReplica.ts';
import { staleReplicaReads } from './catalog/replication/staleReplicaReads.ts';
import { waitAndStillLost } from './catalog/replication/waitAndStillLost.ts';
import { sentinelChaos } from './catalog/sentinel/chaos.ts';
import { certificateExpires } from './catalog/sentinel/certificateExpires.ts';
import { clockJumpTilt } from './catalog/sentinel/clockJump.ts';
import { crashOfTheLeader } from './catalog/sentinel/crashOfTheLeader.ts';
import { helmAllPodsDown, helmFivePods, helmThreePods } from './catalog/sentinel/helmPods.ts';
import { helmPrimaryHangs, helmRollingUpdate } from './catalog/sentinel/helmUpkeep.ts';
import {
  counterGoesBack,
  lockHeldTwice,
  queueLosesJobs,
  registerNotLinearizable,
} from './catalog/sentinel/lostInFailover.ts';
import { coordinatedFailover, manualFailoverUnderLoad } from './catalog/sentinel/manualFailover.ts';
import { minorityPrimary, minorityPrimaryMinReplicas } from './catalog/sentinel/minorityPrimary.ts';
import {
  primaryIsolated as sentinelPrimaryIsolated,
  primaryKilled as sentinelPrimaryKilled,
  primaryPaused as sentinelPrimaryPaused,
  primaryPowerLoss as sentinelPrimaryPowerLoss,
} from './catalog/sentinel/primaryDies.ts';
import { proxyFailover, proxyTwoPrimaries } from './catalog/sentinel/behindProxy.ts';
import { primaryDiskFull } from './catalog/sentinel/primaryDiskFull.ts';
import { besideEachRedis, quorumAgainstMajority, twoSentinels } from './catalog/sentinel/quorum.ts';
import { stubbornClient } from './catalog/sentinel/stubbornClient.ts';
import { flappingPrimary, unpersistedPrimaryReborn } from './catalog/sentinel/unseen.ts';
import { replicaPriorities, staleReplicaRefused } from './catalog/sentinel/whoIsPromoted.ts';
import { backlogTooSmall, forkExceedsMemory, probeKillsLoading, resyncLoop } from './catalog/size/productionSize.ts';
import { mixedSentinels, slotsToOlderNode } from './catalog/upgrade/mixed.ts';
import { backAgain, failoverTooEarly, replicasFirst } from './catalog/upgrade/rolling.ts';

export { checkDeployment } from './check/checkHere.ts';
export type { CheckDeploymentOptions, DeploymentCheck } from './check/checkDeployment.ts';
export type { CheckProgress } from './check/faultTable.ts';
export type { CheckJob, CheckPhase, CheckRunner } from './check/runs.ts';
export type { CheckOutcome } from './check/summary/checkOutcome.ts';
export type { Finding, FindingSeverity, FoldedFinding, Rollout } from './check/findings/finding.ts';
export type { Judgement } from './check/requirements.ts';
export type { CheckReport, CheckRow } from './check/table.ts';
export { findLesson, lessons } from './catalog/lessons/index.ts';
export type { Lesson, LessonAnchor, LessonClaim, LessonFigure, LessonStep } from './catalog/lessons/lesson.ts';
export { incidents } from './catalog/incidents/index.ts';
export type { Incident } from './catalog/incidents/incident.ts';
export { scenarioFor } from './check/importedScenario.ts';
export { defineScenario, readScenario, resolve } from './authoring/resolve.ts';
export { isSavedRun, readSavedRun, saveRun, savedRunText } from './authoring/savedRun.ts';
export type { OwnNames, SavedRun } from './authoring/savedRun.ts';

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

/**
 * The simulator's public API: it takes a scenario and a seed, and returns a report.
 *
 *     const report = runScenario(resolved, 7);
 *     report.ledger.lost;              // acknowledged writes that did not survive, each explained
 *     report.traceHash;                // the same for the same scenario and seed, everywhere
 */
import type { History as RunHistory } from './world/client/history.ts';

export * from './run/customCode.ts';
export type { AppWorkload } from './applications/appHost.ts';
export { type AnyProperty, PROPERTY_CHECK, type Property, type PropertyResult, withProperty } from './run/property.ts';
export type {
  Availability,
  ClientGroup,
  DataLoss,
  Downtime,
  GroupOutcome,
  LossExtent,
  Measurement,
  NodeHistory,
  NodeState,
  Redundancy,
  RunOutcome,
  RunTopic,
  Scope,
  Span,
  Statement,
  SummaryLine,
} from './model/results/outcome.ts';
export * from './model/report.ts';
export * from './model/scenario.ts';
export type { CommandWord, NodeIdOf } from './base/schema/commandWords.ts';
export type { PlanValue } from './base/schema/parameters.ts';
export type { SentinelService } from './model/topology/sentinelService.ts';
export type { ClusterService, FollowedService, Locator, ServerChoice } from './model/topology/serviceLocator.ts';
export type { ScenarioFile } from './run/validate/scenarioFile.ts';
export type { Strike, Target } from './run/validate/planInput.ts';
export * from './model/topology/topology.ts';
export type {
  HandOver,
  HealthProbe,
  HealthProbes,
  HealthQuestion,
  Pod,
  PodUpdate,
  PreStop,
  RestartDelays,
  Wrapper,
} from './model/topology/platform.ts';
export { redactSecrets } from './model/secrets/placeholders.ts';
export {
  type DeploymentChoice,
  type DeploymentFile,
  importDeployment,
  noOtherFiles,
} from './inputs/importers/deployment/importDeployment.ts';
export { sentinelServices } from './model/topology/sentinelService.ts';
export { type RunOptions, type Verification, runScenario, verifyScenario } from './run/run.ts';
export {
  type ClusterOutcome,
  type ClusterQuestion,
  type ServedSlots,
  observeCluster,
} from './search/explore/clusterOutcome.ts';
export { type FailoverOutcome, type FailoverQuestion, observeFailover } from './search/explore/failoverOutcome.ts';
export { type InteractiveOptions, InteractiveRun, type Reach } from './run/live/interactiveRun.ts';
export type { LiveEvent, LiveEventType } from './run/live/liveEvents.ts';
export type { LiveState, ServerState } from './run/live/liveState.ts';
export type { ActionMark, MarkName, TestAction } from './model/results/testActions.ts';
export { type OpenOptions, idleScenario, openScenario } from './run/live/openScenario.ts';
export type { Step } from './run/live/steps.ts';
export type { Arrival, OutsideSpec } from './model/results/recordings.ts';
export { validateScenario } from './run/validate/validateScenario.ts';
export type { Check, CheckResult, FinalState, Observation } from './verify/check.ts';
export type { Statements } from './verify/assertionRecorder.ts';
export { Violations } from './verify/check.ts';
export type { Operation } from './world/client/history.ts';
/** The history of a run. Exported as a type only, because only the simulator creates one. */
export type History = RunHistory;
export { RedisClient } from './world/client/redisClient.ts';
export type { Answered, OwnAnswer, OwnClient, OwnClientOptions, OwnReply } from './world/client/customClient.ts';
export {
  type Coverage,
  type NeverExercised,
  NO_COVERAGE,
  addCoverage,
  mergeCoverage,
  neverExercised,
} from './search/explore/coverage.ts';
export { TRACE_VERSION, type TraceHeader, type TraceRecord, type TraceSink } from './base/time/traceEvent.ts';
export { type CauseRecord, type CauseRecords, recordsOfTrace } from './verify/causes/causeRecord.ts';
export { explain } from './verify/causes/explain.ts';
export { expandScenario } from './fault/expandPlan.ts';
export { CHAOS_BOUNDS } from './fault/generate/bounds.ts';
export { CHAOS_KINDS, chaosKinds } from './fault/generate/chaosKinds.ts';
export { KINDS as PLAN_KINDS } from './fault/kinds.ts';
export { type FailureClass, failureClasses, sameFailure } from './search/explore/failureClass.ts';
export {
  SHRINK_PARTS,
  type ShrinkOptions,
  type ShrinkPart,
  type ShrinkStep,
  type Shrunk,
  shrink,
} from './search/explore/shrink.ts';

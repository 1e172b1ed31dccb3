/**
 * The simulator's public API: it takes a scenario and a seed, and returns a report.
 *
 *     const report = runScenario(resolved, 7);
 *     report.ledger.lost;              // acknowledged writes that did not survive, each explained
 *     report.traceHash;                // the same for the same scenario and seed, everywhere
 */
import type { History as RunHistory } from './world/client/history.ts';

export {
  type BinaryFactory,
  type CheckContext,
  type CheckFactory,
  type OwnKey,
  type OwnParts,
  type OwnWorkload,
  type WorkloadContext,
  type WorkloadFactory,
} from './run/customCode.ts';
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
export {
  type BoundReport,
  type CauseStep,
  type ClientReport,
  type ClusterFailoverReport,
  type CopyFate,
  type EndpointInterruption,
  type EvidenceCall,
  type EvidenceEvent,
  type ExcusedDefect,
  type FailoverReport,
  type LedgerReport,
  type LockConflict,
  type LostWrite,
  type ManagedReport,
  type NodeReport,
  type OperatorAction,
  type OperatorReport,
  type RunReport,
  type SentinelReport,
  type StalenessReport,
  type StrikeReport,
  type SyncsReport,
  type VerdictReport,
  type ViolationReport,
  type ZoneOutage,
  clusterFailovers,
  sentinelFailovers,
} from './model/report.ts';
export {
  type AwaitedState,
  type Bounds,
  CLIENT_LIBRARIES,
  type ClientExpectation,
  type ClientLibrary,
  type ClientSpec,
  type ClientWork,
  DURATION_MS_MAX,
  type EventPattern,
  type ExpandedScenario,
  type Expectations,
  type ExpectedVerdict,
  type LockSpec,
  type LogExpectation,
  type Overlaps,
  type Plan,
  type PlanEntry,
  type PlanGenerator,
  type PlanTime,
  type ProbeSpec,
  type QueueSpec,
  type RateChange,
  type ResolvedScenario,
  type Scenario,
  type ServerCommand,
  type Timers,
  type Tolerance,
  type Verdict,
  type WaitSpec,
  type WorkloadKind,
  type WorkloadSpec,
  type WriteKind,
} from './model/scenario.ts';
export type {
  AppCallsReport,
  AppCrash,
  AppJobsReport,
  AppLine,
  AppLocksReport,
  AppMessagesReport,
  AppProgress,
  AppReport,
  AppStreamsReport,
  AppTrafficReport,
  OutageSource,
} from './model/results/appReport.ts';
export type { CommandWord, NodeIdOf } from './base/schema/commandWords.ts';
export type { PlanValue } from './base/schema/parameters.ts';
export type { SentinelService } from './model/topology/sentinelService.ts';
export type { ClusterService, FollowedService, Locator, ServerChoice } from './model/topology/serviceLocator.ts';
export type { ScenarioFile } from './run/validate/scenarioFile.ts';
export type { Strike, Target } from './run/validate/planInput.ts';
export {
  ASSUMED_PASSWORDS,
  type AskSentinels,
  type AskedServers,
  type AskedService,
  type ClusterPart,
  type ClusterSetup,
  type ConfigFileKeeping,
  type DataDirectory,
  type Distance,
  type Entrypoint,
  type Erasure,
  LATER_FIELDS,
  type LeftOut,
  type MachineSpec,
  type NodeNames,
  OMISSION_NAMES,
  type Omission,
  type OmissionName,
  type ProcessKind,
  type ProcessSpec,
  type PublishedPort,
  RESTART_POLICIES,
  type ReadText,
  type RestartPolicy,
  type Revision,
  type SlotRange,
  type SubstitutedImage,
  TOPOLOGY_MACHINES_MAX,
  TOPOLOGY_PROCESSES_MAX,
  type Topology,
  UnreadableFileError,
  VERSION_DEFAULT,
  configFileOf,
  directiveOf,
  downAfterMsOf,
  hostOf,
  isClusterNode,
  passwordOf,
  sentinelTimeoutOf,
  speaksTls,
} from './model/topology/topology.ts';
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

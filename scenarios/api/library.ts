/**
 * The exports of `faultline` on Node.js, documented in `docs/reference/library.md`. Most tests need only `simulate`
 * from `faultline/test`, or these functions:
 *
 * - `explore` runs a scenario with many seeds, and `expectHolds` throws if one of them failed.
 * - `runScenario` runs it once, and `findCauses` finds what its loss or downtime depends on.
 * - `app` adds your application to the runs.
 * - `deployment` loads your Compose file, Helm values or redis.conf, and `checkDeployment` injects faults into it.
 * - `up` serves a deployment on real ports, for tests that make their own connections.
 * - `defineScenario` describes a scenario of your own.
 *
 * `faultline/vitest` and `faultline/matchers` provide matchers for run reports, explorations and deployment checks.
 */
export { explore, expectHolds } from './explore.ts';
export { runScenario } from './runScenario.ts';
export { findCauses } from './findCauses.ts';
export { app } from './app.ts';
export { deployment } from './deployment.ts';
export { checkDeployment } from './libraryCheck.ts';
export { up } from './up.ts';
export { defineScenario } from '../index.ts';

// The options and results of the main functions.
export { type Exploration, type ExploreOptions, FoundFailure } from './explore.ts';
export { App, type TestAppOptions } from './app.ts';
export type { AppOptions } from '../node/app/loadApp.ts';
export type { BinaryOptions, CustomCode } from './customCode.ts';
export type { FindCausesOptions } from './findCauses.ts';
export type { Causes, ChangeReport, Experiment, HarmReport } from '../../sim/model/results/experiments.ts';
export type { Harm, RunObservation as Observation } from '../../sim/model/results/experiments.ts';
export type { NodeCheckOptions } from './libraryCheck.ts';
export type { FailedRun } from './libraryFailure.ts';
export type { Headroom } from '../check/headroom.ts';
export type { DatasetSize, Speeds } from '../../sim/model/topology/size.ts';
export type { WrittenSize } from '../../sim/model/topology/sizeFields.ts';
export type { UpTarget } from './up.ts';
export type { Shape } from '../authoring/shapes.ts';
export type { ClientAccess, DeploymentState, LiveDeployment } from '../node/live/liveDeployment.ts';
export type { LiveResult } from '../node/live/liveResults.ts';
export type { TlsFiles } from '../node/live/serverTls.ts';
export type { UpOptions } from '../node/live/upOptions.ts';
export type { WaitOptions, WaitedFor } from '../node/session/waits.ts';
export type { FilePath } from '../node/io/paths.ts';
export type { SingleRunOptions } from './runScenario.ts';
export type { ScenarioSource } from './scenarioOf.ts';

// Building blocks for topologies, plans and expectations.
export { clusterTopology, sentinelTopology } from './deployment.ts';
export { atSize } from './atSize.ts';
export { topologyOf } from '../authoring/topologies.ts';
export {
  type ClientOptions,
  type ClusterToolOptions,
  type SentinelClientsOptions,
  addNode,
  afterStep,
  at,
  boot,
  client,
  clockJump,
  clog,
  command,
  definePlan,
  fixSlots,
  follow,
  fullDisk,
  heal,
  kill,
  lossy,
  moveReplica,
  moveSlots,
  newAddress,
  partition,
  partitionOneWay,
  pause,
  point,
  power,
  promote,
  recreate,
  removeNode,
  repair,
  sentinelClients,
  sentinelPlaces,
  slow,
  slowDisk,
  start,
  terminate,
  threeClients,
  threeClientsAt,
  upgrade,
} from '../authoring/plan.ts';
export { CHAOS } from '../authoring/chaos.ts';
export { chaosOn } from '../authoring/chaosOn.ts';
export { clusterHolds, everythingHolds, sentinelsHold } from '../authoring/expectations.ts';

// The simulator and the catalog, for tools. The names above take precedence.
export { expandScenario, shrink, verifyScenario } from './runScenario.ts';
export * from '../../sim/index.ts';
export * from '../index.ts';

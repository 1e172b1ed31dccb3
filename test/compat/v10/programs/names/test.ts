/** All that faultline/test exports. */
import {
  type AcceptedFailure, type AtCommandOptions, type ChaosKind, type ChaosOptions, type CommandFault, type DnsFault,
  type EveryFaultOptions, type Fault, type FaultOptions, type FaultTarget, type Faults, type NodeAddress,
  type NodeReply, type Outage, type PostgresOptions, type PreparedDatabase, type SentinelAccess, type Settings,
  type SimulateError, type SimulateOptions, type SimulatedNode, type Simulation, type StartOptions,
  type StartedDatabase, type StartedProgram, type SweepFault, type TestFailure, type TypedStep, postgres, simulate,
} from 'faultline/test';

type Has<Type, Field extends Type extends unknown ? keyof Type : never> = Field;

export type Fields = [
  Has<AcceptedFailure, 'fault' | 'at' | 'script' | 'fromMs' | 'error' | 'reason'>,
  Has<AtCommandOptions, 'machine' | 'nth' | 'forMs'>,
  Has<ChaosOptions, 'kinds' | 'killTasks'>,
  Has<EveryFaultOptions, 'kinds' | 'lengthsMs' | 'repeats' | 'accept' | 'recovery'>,
  Has<Faults, 'kill' | 'terminate' | 'pause' | 'slow' | 'power' | 'recreate' | 'newAddress' | 'clockJump' | 'drift' | 'clog' | 'jitter' | 'lossy' | 'bandwidth' | 'resetConnections' | 'silentNames' | 'slowNames' | 'wrongName' | 'slowDisk' | 'stuckDisk' | 'fullDisk' | 'ioError' | 'lyingFsync' | 'tornWrites' | 'undoneRename' | 'bitRot' | 'partition' | 'atCommand' | 'heal'>,
  Has<NodeAddress, 'name' | 'host' | 'port' | 'url' | 'password'>,
  Has<PostgresOptions, 'setUp'>,
  Has<PreparedDatabase, 'kind'>,
  Has<SentinelAccess, 'name' | 'sentinels' | 'password' | 'sentinelPassword' | 'tls' | 'enableTLSForSentinelMode' | 'sentinelTLS'>,
  Has<SimulateError, 'failures'>,
  Has<SimulateOptions, 'deployment' | 'version' | 'settings' | 'seeds' | 'machines' | 'limitMs' | 'progress' | 'saveTo' | 'bugs'>,
  Has<Simulation, 'seed' | 'url' | 'sentinel' | 'nodes' | 'node' | 'state' | 'inject' | 'chaos' | 'start' | 'startDatabase' | 'sleep' | 'wait' | 'always' | 'sometimes' | 'report'>,
  Has<StartOptions, 'env' | 'args' | 'port' | 'restart' | 'mocks' | 'watchdogMs' | 'watchdogMemoryMb'>,
  Has<StartedDatabase, 'url' | 'host' | 'port'>,
  Has<StartedProgram, 'output' | 'exits'>,
  Has<TestFailure, 'seed' | 'fault' | 'faultNumber' | 'command' | 'sourceLine' | 'message' | 'errorLine' | 'accept' | 'recording'>,
];

export type Others = [
  ChaosKind, CommandFault, DnsFault<never>, Fault<never>, FaultOptions<never>, FaultTarget, NodeReply, Outage, Settings,
  SimulatedNode, SweepFault, TypedStep,
];

export const values: readonly unknown[] = [
  postgres, simulate,
];
if (values.includes(undefined)) throw new Error('a value is not there');

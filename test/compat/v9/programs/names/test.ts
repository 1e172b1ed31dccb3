/** All that faultline/test exports. */
import {
  type AtCommandOptions, type ChaosKind, type ChaosOptions, type CommandFault, type DnsFault, type EveryFaultOptions,
  type Fault, type FaultOptions, type FaultTarget, type Faults, type NodeAddress, type NodeReply, type SentinelAccess,
  type Settings, type SimulateOptions, type SimulatedNode, type Simulation, type StartOptions, type StartedProgram,
  type TypedStep, simulate,
} from 'faultline/test';

type Has<Type, Field extends Type extends unknown ? keyof Type : never> = Field;

export type Fields = [
  Has<AtCommandOptions, 'machine' | 'nth' | 'forMs'>,
  Has<ChaosOptions, 'kinds' | 'killTasks'>,
  Has<EveryFaultOptions, 'kinds' | 'lengthsMs' | 'repeats'>,
  Has<Faults, 'kill' | 'terminate' | 'pause' | 'slow' | 'power' | 'recreate' | 'newAddress' | 'clockJump' | 'drift' | 'clog' | 'jitter' | 'lossy' | 'bandwidth' | 'resetConnections' | 'silentNames' | 'slowNames' | 'wrongName' | 'slowDisk' | 'stuckDisk' | 'fullDisk' | 'ioError' | 'lyingFsync' | 'tornWrites' | 'undoneRename' | 'bitRot' | 'partition' | 'atCommand' | 'heal'>,
  Has<NodeAddress, 'name' | 'host' | 'port' | 'url' | 'password'>,
  Has<SentinelAccess, 'name' | 'sentinels' | 'password' | 'sentinelPassword' | 'tls' | 'enableTLSForSentinelMode' | 'sentinelTLS'>,
  Has<SimulateOptions, 'deployment' | 'version' | 'settings' | 'seeds' | 'machines' | 'limitMs' | 'progress' | 'saveTo' | 'bugs'>,
  Has<Simulation, 'seed' | 'url' | 'sentinel' | 'nodes' | 'node' | 'state' | 'inject' | 'chaos' | 'start' | 'sleep' | 'wait' | 'always' | 'sometimes' | 'report'>,
  Has<StartOptions, 'env' | 'args' | 'port' | 'restart' | 'mocks' | 'watchdogMs' | 'watchdogMemoryMb'>,
  Has<StartedProgram, 'output' | 'exits'>,
];

export type Others = [
  ChaosKind, CommandFault, DnsFault<never>, Fault<never>, FaultOptions<never>, FaultTarget, NodeReply, Settings,
  SimulatedNode, TypedStep,
];

export const values: readonly unknown[] = [
  simulate,
];
if (values.includes(undefined)) throw new Error('a value is not there');

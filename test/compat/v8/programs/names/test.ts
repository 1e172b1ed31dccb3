/** All that faultline/test exports. */
import {
  type ChaosKind, type ChaosOptions, type DnsFault, type Fault, type FaultOptions, type FaultTarget, type Faults,
  type NodeAddress, type NodeReply, type SentinelAccess, type Settings, type SimulateOptions, type SimulatedNode,
  type Simulation, type TypedStep, simulate,
} from 'faultline/test';

type Has<Type, Field extends Type extends unknown ? keyof Type : never> = Field;

export type Fields = [
  Has<ChaosOptions, 'kinds' | 'killTasks'>,
  Has<Faults, 'kill' | 'terminate' | 'pause' | 'slow' | 'power' | 'recreate' | 'newAddress' | 'clockJump' | 'drift' | 'clog' | 'jitter' | 'lossy' | 'bandwidth' | 'resetConnections' | 'silentNames' | 'slowNames' | 'wrongName' | 'slowDisk' | 'stuckDisk' | 'fullDisk' | 'ioError' | 'lyingFsync' | 'tornWrites' | 'undoneRename' | 'bitRot' | 'partition' | 'heal'>,
  Has<NodeAddress, 'name' | 'host' | 'port' | 'url' | 'password'>,
  Has<SentinelAccess, 'name' | 'sentinels' | 'password' | 'sentinelPassword'>,
  Has<SimulateOptions, 'deployment' | 'version' | 'settings' | 'seeds' | 'machines' | 'limitMs' | 'progress' | 'saveTo' | 'bugs'>,
  Has<Simulation, 'seed' | 'url' | 'sentinel' | 'nodes' | 'node' | 'state' | 'inject' | 'chaos' | 'sleep' | 'wait' | 'always' | 'sometimes' | 'report'>,
];

export type Others = [
  ChaosKind, DnsFault<never>, Fault<never>, FaultOptions<never>, FaultTarget, NodeReply, Settings, SimulatedNode,
  TypedStep,
];

export const values: readonly unknown[] = [
  simulate,
];
if (values.includes(undefined)) throw new Error('a value is not there');

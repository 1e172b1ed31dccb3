/** Commands for observing the server: SLOWLOG, MONITOR, LATENCY, MEMORY, CLIENT TRACKING. */
import type { CommandRow } from '../../commands/command.ts';
import type { Command } from '../catalogue/commandTable.ts';
import type { Config } from '../config/config.ts';
import { latencyCommands } from './latencyCommands.ts';
import { memoryCommands } from '../memory/memoryCommands.ts';
import type { MemoryUse } from '../memory/memoryUse.ts';
import { monitorCommands } from './monitors.ts';
import type { Observation } from './observation.ts';
import { slowlogCommands } from './slowlog.ts';
import type { Tracking } from '../clients/tracking.ts';
import { trackingCommands } from '../clients/trackingCommands.ts';

export interface ObservingDependencies {
  readonly config: Config;
  readonly observation: Observation;
  readonly memory: MemoryUse;
  readonly tracking: Tracking;
  /** Returns all commands. This is a function, because the command table is still incomplete at construction. */
  commands(): ReadonlyMap<string, Command>;
}

export const observingCommands = ({
  config,
  observation,
  memory,
  tracking,
  commands,
}: ObservingDependencies): (readonly CommandRow[])[] => [
  slowlogCommands(observation.slowlog),
  monitorCommands(observation.monitors),
  memoryCommands(memory),
  trackingCommands(tracking),
  latencyCommands({ monitor: observation.latency, settings: config, commands }),
];

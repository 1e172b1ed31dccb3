/** All components of a data node, for code that uses several of them: commands, `TurnEnd` and `Cron`. */
import type { SlotMigrations } from '../cluster/migration/slotMigrations.ts';
import type { MemoryUse } from './memory/memoryUse.ts';
import type { BlockedClients } from './clients/blockedClients.ts';
import type { ListeningSockets } from './clients/listeningSockets.ts';
import type { Networking } from './clients/networking.ts';
import type { HeldHost } from './cluster/heldHost.ts';
import type { ClusterMode } from './cluster/clusterMode.ts';
import type { Migrations } from './cluster/migrate.ts';
import type { Dispatch, DispatchDependencies } from './dispatch.ts';
import type { ThroughputMeter } from './observe/machineInfo.ts';
import type { Scripting } from './scripts/scripting.ts';
import type { Shutdown } from './shutdown.ts';

export interface ServerComponents extends DispatchDependencies {
  readonly host: HeldHost;
  readonly dispatch: Dispatch;
  readonly networking: Networking;
  readonly listening: ListeningSockets;
  readonly blocked: BlockedClients;
  readonly migrations: Migrations;
  readonly scripting: Scripting;
  readonly memory: MemoryUse;
  readonly ending: Shutdown;
  readonly throughput: ThroughputMeter;
  /** The node's cluster support, or null outside cluster mode. */
  readonly clusterMode: ClusterMode | null;
  /** The atomic slot migrations, or null outside cluster mode and in versions that lack them. */
  readonly slotMigrations: SlotMigrations | null;
}

/** Connects atomic slot migration to the rest of the server. */
import type { MigrationServices } from '../../cluster/migration/job.ts';
import { SlotMigrations } from '../../cluster/migration/slotMigrations.ts';
import { keysOf } from '../catalogue/commandKeys.ts';
import type { Networking } from '../clients/networking.ts';
import type { Dispatch, DispatchDependencies } from '../dispatch.ts';
import type { ClusterMode } from './clusterMode.ts';

const servicesOf = (
  { host, keyspace, state, pause }: DispatchDependencies,
  dispatch: Dispatch,
  networking: Networking,
): MigrationServices => ({
  keyspace,
  writtenKeys: (argv) => {
    const command = dispatch.find(argv);
    return command?.isWrite === true ? keysOf(command, argv) : [];
  },
  watchStream: (listener) => {
    dispatch.propagation.streamListener = listener;
  },
  propagate: (argv) => dispatch.propagation.removed(0, argv),
  pauseWrites: (untilMs) => (untilMs === null ? pause.end('migration') : pause.start('migration', 'write', untilMs)),
  noteKeys: (stage, keys, checksums) => {
    const { id, position: offset } = state.history;
    if (keys.length > 0) host.note({ kind: 'moved', stage, id, offset, keys, checksums, target: null });
  },
  drop: (client, reason) => networking.drop(client, reason),
  bufferBytesMax: () => networking.replicaBytesMax,
  hasChild: () => state.saver.activeKind !== null,
  snapshotsBegun: () => state.saver.stats.forks,
});

/** Creates `SlotMigrations`, or returns null outside cluster mode and in versions without atomic slot migration. */
export const slotMigrationsOf = (
  deps: DispatchDependencies,
  clusterMode: ClusterMode | null,
  dispatch: Dispatch,
  networking: Networking,
): SlotMigrations | null =>
  clusterMode === null || !deps.behaviour.migratesSlots
    ? null
    : new SlotMigrations(clusterMode.cluster.state, servicesOf(deps, dispatch, networking));

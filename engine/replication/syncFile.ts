/**
 * The snapshot file of a node that keeps nothing on disk: with `rdb-del-sync-files yes` it is removed once it has
 * served a full synchronisation, so that the next start does not find old data. Source: replication.c of Redis 7.0
 * (removeRDBUsedToSyncReplicas, readSyncBulkPayload).
 */
import { HostFileError } from '../host.ts';
import { replOffset } from '../core/units.ts';
import { NO_ID } from './history.ts';
import type { ReplicationServices } from './services.ts';

/** Removes the snapshot file if the configuration asks for that, and logs `reason`. Returns whether it tried to. */
export const removeSyncFile = ({ host, settings, keepsFiles }: ReplicationServices, reason: string): boolean => {
  const path = settings.text('dbfilename');
  if (!settings.flag('rdb-del-sync-files') || keepsFiles() || !host.files.exists(path)) return false;
  host.log('notice', reason);
  try {
    host.files.remove(path);
    host.note({ kind: 'saved', id: NO_ID, offset: replOffset(0) });
  } catch (failure) {
    if (!(failure instanceof HostFileError)) throw failure;
    host.log('warning', `Cannot remove ${path}: ${failure.message}`);
  }
  return true;
};

/**
 * How a replica receives a snapshot. There are two ways: `FileIntake` writes it to disk and loads the file,
 * `SocketIntake` loads it as it arrives. `ReplicaSide` uses both through `SnapshotIntake`, and gets the outcome through
 * `IntakeOwner`.
 */
import type { Connection } from '../host.ts';
import type { Bytes } from '../core/bytes.ts';
import { snapshotProblem } from '../versions.ts';
import type { ReplicationServices } from './services.ts';

/** The log lines for flushing the old data and for loading the new snapshot. */
export const FLUSHING = 'MASTER <-> REPLICA sync: Flushing old data';
export const LOADING = 'MASTER <-> REPLICA sync: Loading DB in memory';

export interface SnapshotIntake {
  /** Whether the whole snapshot has arrived, after which a closed connection no longer fails the sync. */
  readonly hasAll: boolean;
  /** The simulated data volume that the transfer holds in memory, in addition to the dataset. */
  readonly ballastBytes: number;
  /** Handles a chunk of the snapshot from the connection. */
  receive(chunk: Bytes): void;
  /** Ends the attempt and discards what has arrived. */
  abandon(): void;
}

export interface IntakeOwner {
  /** Called just before the old data is discarded, which rules out partial resync for this node and its replicas. */
  discardHistory(): void;
  /** Called when the old data is gone and no new data has replaced it. A node promoted now would be empty. */
  emptied(): void;
  /** Called each time part of the snapshot has been read. */
  readonly progress: () => void;
  /** Called when the snapshot has become the dataset. `rest` is the stream data that arrived after it. */
  loaded(auxiliary: ReadonlyMap<Bytes, Bytes>, rest: Bytes): void;
  /** Called when the sync has failed. The reason has already been logged. */
  failed(reason: string): void;
}

/** One full synchronisation: its connection, and the history ID and offset of its snapshot. */
export interface IntakeDependencies {
  readonly services: ReplicationServices;
  readonly owner: IntakeOwner;
  readonly connection: Connection;
  readonly id: Bytes;
  readonly offset: number;
}

/** Exits the process because the snapshot is corrupt, as Redis does. */
export const exitForDamage = ({ host }: ReplicationServices, reason: string): void => {
  host.log('warning', reason);
  host.log('warning', 'Terminating server after rdb file reading failure.');
  host.exit(1);
};

/**
 * Fails the sync before the flush, if this version checks the format first and cannot read it. Returns whether it did.
 */
export const refusesFormat = (
  { services: { host, settings }, owner }: IntakeDependencies,
  signature: Bytes,
): boolean => {
  const problem = settings.version.behaviour.checksFormatFirst ? snapshotProblem(settings.version, signature) : null;
  if (problem === null) return false;
  host.log('warning', problem);
  host.log('notice', 'MASTER <-> REPLICA sync: RDB version or signature incompatible, old data preserved');
  owner.failed('snapshot cannot be loaded');
  return true;
};

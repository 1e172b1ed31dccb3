/**
 * How a replica receives a snapshot. There are two ways: `FileIntake` writes it to disk and loads the file,
 * `SocketIntake` loads it as it arrives. `ReplicaSide` uses both through `SnapshotIntake`, and gets the outcome through
 * `IntakeOwner`.
 */
import type { Connection } from '../host.ts';
import type { Bytes } from '../core/bytes.ts';
import { snapshotProblem } from '../versions.ts';
import type { ReplicationServices } from './services.ts';

/** What the log says when the old data go, and when the new ones are read. */
export const FLUSHING = 'MASTER <-> REPLICA sync: Flushing old data';
export const LOADING = 'MASTER <-> REPLICA sync: Loading DB in memory';

export interface SnapshotIntake {
  /** The whole snapshot has arrived, so it does not matter any more if the connection closes. */
  readonly hasAll: boolean;
  /** The ballast that it holds in memory beside the dataset. */
  readonly ballastBytes: number;
  /** A chunk from the connection. */
  receive(chunk: Bytes): void;
  /** Ends the attempt and discards what has arrived. */
  abandon(): void;
}

export interface IntakeOwner {
  /** Called right before the old data are discarded. With them ends partial resync, for us and for our own replicas. */
  discardHistory(): void;
  /** The old data are gone, and for now there are no others: whoever is promoted now has nothing. */
  emptied(): void;
  /** Some of the snapshot was read. */
  readonly progress: () => void;
  /** The snapshot is our data set now. `rest`: the part of the stream that has arrived after it. */
  loaded(auxiliary: ReadonlyMap<Bytes, Bytes>, rest: Bytes): void;
  /** The attempt failed; the reason is logged already. */
  failed(reason: string): void;
}

/** One full synchronisation: its connection, and the history ID and offset of its snapshot. */
export interface IntakeParts {
  readonly services: ReplicationServices;
  readonly owner: IntakeOwner;
  readonly connection: Connection;
  readonly id: Bytes;
  readonly offset: number;
}

/** The snapshot is damaged: the process exits, as Redis does. */
export const exitForDamage = ({ host }: ReplicationServices, reason: string): void => {
  host.log('warning', reason);
  host.log('warning', 'Terminating server after rdb file reading failure.');
  host.exit(1);
};

/** Ends the attempt before the old data go, if this version looks at the format first and cannot read it. */
export const refusesFormat = ({ services: { host, settings }, owner }: IntakeParts, signature: Bytes): boolean => {
  const problem = settings.version.behaviour.checksFormatFirst ? snapshotProblem(settings.version, signature) : null;
  if (problem === null) return false;
  host.log('warning', problem);
  host.log('notice', 'MASTER <-> REPLICA sync: RDB version or signature incompatible, old data preserved');
  owner.failed('snapshot cannot be loaded');
  return true;
};

/** What replication needs from the server around it. */
import type { Connection, Host } from '../host.ts';
import type { Bytes } from '../core/bytes.ts';
import type { Client } from '../commands/client.ts';
import type { Settings } from '../commands/settings.ts';
import type { Keyspace } from '../keyspace/keyspace.ts';
import { type AofBugs, NO_AOF_BUGS } from '../persistence/aof.ts';
import type { SnapshotSaver } from '../persistence/snapshotSaver.ts';
import type { ReplicationHistory } from './history.ts';

export interface ReplicationServices {
  readonly host: Host;
  readonly settings: Settings;
  readonly keyspace: Keyspace;
  readonly history: ReplicationHistory;
  readonly saver: SnapshotSaver;
  /** The bugs injected for tests. All are off in normal use. */
  readonly bugs: PlantedBugs;
  /** Our cluster node ID; null outside a cluster. */
  clusterNodeId(): Bytes | null;
  /** Adopts the migrating and importing slots that the primary's snapshot lists. */
  adoptOpenSlots(encoded: Bytes): void;
  /** Makes a client for an open connection. Its input comes through `receive`. */
  adoptConnection(connection: Connection): Client;
  /** Processes input that arrived for a client. */
  receive(client: Client, chunk: Bytes): void;
  /** Drops a client; its connection closes at the end of the turn. */
  drop(client: Client, reason: string): void;
  /** The client as CLIENT LIST shows it, for the log. */
  describe(client: Client): string;
  /** Called when the node becomes a replica or changes its primary. Releases the blocked clients. */
  onNewPrimary(): void;
  /** Whether a FAILOVER is in progress, so that PSYNC must ask the target to become the primary. */
  isFailingOver(): boolean;
  /** Called when the target of a FAILOVER replies to PSYNC. */
  psyncAnswered(accepted: boolean): void;
  /**
   * Stops a running save before our primary's snapshot is loaded, so that it cannot overwrite the new file with old
   * data.
   */
  stopSaving(from: 'a file' | 'the socket'): void;
  /**
   * Returns the `logOffset` up to which the AOF is fsynced, or null without an AOF or if this version never reports it.
   */
  offsetOnDisk(): number | null;
  /** Called when the primary's snapshot has been loaded, before any of the stream is applied. */
  adopted(): void;
  /** The hard output buffer limit for replicas; `Infinity` if there is none. */
  replicaBufferBytesMax(): number;
  /** Whether there are save points or an append-only file. */
  keepsFiles(): boolean;
  /** Removes all data, before our primary's snapshot is loaded from a file. That may take several turns. */
  empty(progress: () => void, done: () => void): void;
  /** Replaces the data by those of a snapshot file, in slices; calls `progress` after each, and `done` at the end. */
  load(path: Bytes, progress: () => void, done: (result: LoadResult) => void): void;
  /** Begins a blocking read. `timedOut` is called if no data arrive for `repl-timeout`. */
  blockOn(connection: Connection, timedOut: () => void): BlockingRead;
  /** Enters the loading state for a diskless load. With `isAsync`, the old data is served in the meantime. */
  startLoading(isAsync: boolean): void;
  /** Leaves the loading state after a diskless load has failed. */
  abortLoading(): void;
  /** Completes a diskless load. The callback `adopt` sets the node's replication position. */
  finishLoading(loaded: { readonly keys: number; readonly expired: number }, adopt: () => void): void;
}

/** A read that blocks the process: only data of its connection reach the program. */
export interface BlockingRead {
  /** Resets the read's timeout, because data has arrived or has been processed. */
  resetTimeout(): void;
  /** Calls `read` in another turn. */
  continueNextTurn(read: () => void): void;
  /** Calls `read` after the other clients have been served once, or for `forMs`. */
  serveOthers(read: () => void, forMs?: number): void;
  end(): void;
}

export type LoadResult =
  | {
      readonly ok: true;
      readonly auxiliary: ReadonlyMap<Bytes, Bytes>;
      /** Keys that were not loaded because they had expired. */
      readonly expired: readonly { readonly database: number; readonly key: Bytes }[];
    }
  /** A failed load. `isDamaged` means that the format is supported, but the content is corrupt. */
  | { readonly ok: false; readonly reason: string; readonly isDamaged: boolean };

/** Bugs that can be injected into the engine, to verify that the invariants detect them. */
export interface PlantedBugs extends AofBugs {
  /** A replica applies a command from the replication stream without advancing its offset. */
  readonly offsetNotAdvanced: boolean;
  /** A primary acknowledges one write in fifty without executing it. */
  readonly acknowledgedWriteDropped: boolean;
  /** A primary replies CONTINUE to an offset beyond the point at which its secondary replication ID diverged. */
  readonly partialSyncBeyondFork: boolean;
  /** A primary replies CONTINUE to any replication ID if its backlog contains the offset. */
  readonly partialSyncFromAnyHistory: boolean;
  /** A primary omits one write in fifty from the replication stream. */
  readonly writeNotPropagated: boolean;
  /** A primary deletes an expired key without propagating the deletion. */
  readonly expiryNotPropagated: boolean;
  /** Commands that form one unit are propagated without being wrapped in MULTI and EXEC. */
  readonly transactionSplit: boolean;
  /** WAIT counts every connected replica. */
  readonly waitCountsEveryReplica: boolean;
  /** `min-replicas-to-write` never rejects a write. */
  readonly minReplicasIgnored: boolean;
  /** A replica accepts writes from clients. */
  readonly replicaTakesWrites: boolean;
}

/** No injected bugs in a data node. */
export const NO_BUGS: PlantedBugs = {
  offsetNotAdvanced: false,
  acknowledgedWriteDropped: false,
  partialSyncBeyondFork: false,
  partialSyncFromAnyHistory: false,
  writeNotPropagated: false,
  expiryNotPropagated: false,
  transactionSplit: false,
  waitCountsEveryReplica: false,
  minReplicasIgnored: false,
  replicaTakesWrites: false,
  ...NO_AOF_BUGS,
};

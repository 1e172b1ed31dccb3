/** The handles through which embedding code controls a server or sentinel that it has started. */
import type { DataPreview } from '../keyspace/preview.ts';
import type { ServerStatus } from './observe/status.ts';
import type { LogLevel } from '../host.ts';
import type { Bytes } from '../core/bytes.ts';
import type { KeyExpiry } from '../keyspace/keyExpiry.ts';

/** A running server or sentinel. */
export interface ServerHandle {
  /** Exits with status 0, saving first if the configuration requires it for this signal. */
  shutdown(signal: 'SIGTERM' | 'SIGINT'): void;
  /** Returns the current phase. `ending` means that a shutdown is waiting for replicas. */
  phase(): 'loading' | 'serving' | 'ending';
  /** Returns the role character used in log lines, such as `M` or `S`. */
  roleLetter(): string;
  logLevel(): LogLevel;
}

/** A running data server. */
export interface DataServerHandle extends ServerHandle {
  /** Returns the estimated memory usage of the process and its child. */
  heldBytes(): number;
  /** Saves a snapshot immediately if there are save points, as if the server had been running for a long time. */
  saveIfConfigured?(): void;
  /** Returns whether the process is blocked by the final save of its ballast (the scenario's simulated bulk data). */
  isSavingAtExit?(): boolean;
  /**
   * Returns whether an automatic save or AOF rewrite is due within `withinMs`, given this many more changes and bytes of
   * the AOF. It has no effect on the server.
   */
  forksWithin?(withinMs: number, changes: number, aofBytes: number): boolean;
  /** Returns whether a FAILOVER command has paused the server's writes. */
  isHandingOver?(): boolean;
  /** Returns whether the server has a child process that it did not start through the Host, as a real binary can. */
  hasChild?(): boolean;
  /** Returns the slots that this cluster node is importing. */
  importingSlots(): readonly number[];
  /** Returns the slots that this cluster node is moving to another. */
  migratingSlots?(): readonly number[];
  /** Returns a digest of the dataset, which changes whenever the data does. */
  dataDigest?(): number;
  /** Returns a sample of keys and values, without any effect on the server. The sample is empty during loading. */
  preview?(onlyExpiring: boolean): DataPreview;
  /** Returns when a key expires, or undefined if it does not exist, without any effect on the server. */
  expiryOf?(database: number, key: Bytes): KeyExpiry | undefined;
  /** Returns whether the server is a replica with `replica-read-only no`. */
  isWritableReplica?(): boolean;
  /** Returns the server's replication and cluster state, without any effect on the server. */
  status?(): ServerStatus;
}

/** How the surrounding process controls a server or sentinel that it has started. */
import type { DataPreview } from '../keyspace/preview.ts';
import type { ServerStatus } from './observe/status.ts';
import type { LogLevel } from '../host.ts';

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
  /** Returns whether the process is blocked by the final save of a declared dataset. */
  isSavingAtExit?(): boolean;
  /** Returns whether a FAILOVER command has paused its writes. */
  isHandingOver?(): boolean;
  /** Returns whether it has a running child that it did not start through the Host, as a real binary does. */
  hasChild?(): boolean;
  /** Returns the slots that this cluster node is importing. */
  importingSlots(): readonly number[];
  /** Returns the slots that this cluster node is moving to another. */
  migratingSlots?(): readonly number[];
  /** Returns a number that changes with the data. */
  dataDigest?(): number;
  /** Returns some keys and their values, without any effect on the server. While it loads, it has none. */
  preview?(onlyExpiring: boolean): DataPreview;
  /** Returns its replication and cluster state, without any effect on the server. */
  status?(): ServerStatus;
}

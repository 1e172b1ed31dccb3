/**
 * The observer interface through which the simulated kernel reports a real server's actions. The server's
 * instrumentation events are derived from these callbacks alone. They need no commands, so observing never changes a
 * run.
 */
import type { Bytes, Connection } from '../../../../engine/index.ts';
import type { Task } from './task.ts';

/** The replication state in the server's memory. */
export interface Position {
  readonly id: Bytes;
  readonly offset: number;
  /** Whether the server has a previous replication ID (`replid2`), from which replicas can still resync partially. */
  readonly hasFormerId: boolean;
}

export interface ConnectionObserver {
  read(chunk: Bytes): void;
  /** Called when the server writes to the connection, even if the peer is gone. */
  wrote(chunk: Bytes): void;
}

/** Callbacks for a real server's actions. Paths are relative to the data directory. */
export interface KernelObserver {
  /** Called before the kernel handles a system call of the server. */
  calling?(): void;
  /** Called when the main thread is about to wait for events. */
  idle?(): void;
  printed?(line: string): void;
  moved?(position: Position): void;
  connected?(connection: Connection, isAccepted: boolean): ConnectionObserver | null;
  forked?(child: Task): void;
  opened?(path: Bytes, isForWriting: boolean): void;
  readFrom?(path: Bytes, chunk: Bytes): void;
  appended?(path: Bytes, chunk: Bytes, task: Task, hasFailed: boolean): void;
  /** Called when an fsync starts. Returns a callback for when it ends, or null. */
  syncing?(path: Bytes): ((hasFailed: boolean) => void) | null;
  renamed?(from: Bytes, to: Bytes): void;
}

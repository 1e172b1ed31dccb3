/** How the surrounding process controls a server or sentinel that it has started. */
import type { LogLevel } from '../host.ts';

/** A running server or sentinel. */
export interface ServerHandle {
  /** Exits with status 0, after saving if the configuration says so for this signal. */
  shutdown(signal: 'SIGTERM' | 'SIGINT'): void;
  /** `ending`: a shutdown is waiting for replicas. */
  phase(): 'loading' | 'serving' | 'ending';
  /** The role in log lines, for example `M` or `S`. */
  roleLetter(): string;
  logLevel(): LogLevel;
}

/** That of a server with data. */
export interface DataServerHandle extends ServerHandle {
  /** What the process and its child take of the machine's memory; an estimate. */
  heldBytes(): number;
  /** The slots that it imports as a node of a cluster. */
  importingSlots(): readonly number[];
}

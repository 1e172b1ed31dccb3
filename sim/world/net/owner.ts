/** The interfaces through which the network submits work to a process. The network never calls a program directly. */
import type { CauseId } from '../../../engine/core/units.ts';
import type { SimSocket } from './simSocket.ts';

/** Work for one iteration of a process's event loop, such as a due timer or a readable socket. */
export interface TurnWork {
  /** The trace record that caused the work. */
  cause: CauseId;
  /** Whether this is a timer. When a paused process resumes, timers usually run before buffered input. */
  readonly isTimer: boolean;
  /** Returns `false` if the work is no longer needed, in which case the event loop skips it. */
  isDue(): boolean;
  /** Runs this work's callbacks, as one iteration of the process's event loop. */
  runTurn(): void;
}

/** A running process, which owns sockets, listeners, timers and file callbacks. Each start creates a new owner. */
export interface Owner {
  /** The process's ID in the simulation kernel. */
  readonly node: number;
  /** A hash of the process name, used for the random values of its connections. */
  readonly nameHash: number;
  /**
   * Runs `work` in the process's event loop, now or as soon as the process is idle. Ignored if the process has exited.
   */
  submit(work: TurnWork): void;
  /**
   * Returns whether a child process also holds the connection. If so, the peer sees it close only when the child exits.
   */
  isHeldByChild(socket: SimSocket): boolean;
  /**
   * Whether the process handles a connection's close in a later event loop iteration than its last data, so that other
   * pending work runs in between.
   */
  readonly defersClose: boolean;
  /** Marks the socket to be flushed when the current event loop iteration ends. */
  touch(socket: SimSocket): void;
  /** Returns the number of connections that the process has previously opened to this address. */
  nextConnection(endpoint: string): number;
}

/** The interface for running real server binaries instead of the engine. `scenarios/node/binary` implements it. */
import type { Bytes, Directive, Host, LogLevel } from '../../engine/index.ts';
import type { ProcessSpec } from '../topology/topology.ts';
import type { SimProcess } from '../machine/simProcess.ts';

/** One start of a server, after its entrypoint. */
export interface ServerStart {
  readonly host: Host & {
    /** Logs a message. `line` is the full log line as the server printed it. */
    log(level: LogLevel, message: string, line: string): void;
  };
  readonly spec: ProcessSpec;
  readonly process: SimProcess;
  /** The server's configuration text. `path` is the file that contains it, or null if the server has no file. */
  readonly text: Bytes;
  readonly path: Bytes | null;
  readonly directives: readonly Directive[];
  /** The delay of the server's first cron tick in milliseconds, or undefined for the server's default. */
  readonly firstTickMs: number | undefined;
  /** Whether the directives come from the topology, so that an error in them aborts the run. */
  readonly isChecked: boolean;
}

/** The real servers of one run. */
export interface BinaryRun {
  /**
   * The versions that the real servers have logged, such as `Redis 7.0.15`, and the versions that the engine emulated.
   */
  readonly versions: ReadonlySet<string>;
  /** Whether any server of this run used the engine instead of a real binary. */
  readonly isMixed: boolean;
  /** Returns whether a real server may perform writes for this command that the simulator cannot observe. */
  readonly hidesWrites?: (command: string) => boolean;
  /** Starts a real server. Returns false if the engine should run this process instead. */
  start(start: ServerStart): boolean;
  /** Terminates the real servers that are still running. */
  close(): void;
}

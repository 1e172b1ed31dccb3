/** What runs real server binaries in place of the engine. `scenarios/node/binary` implements it. */
import type { Bytes, Directive, Host, LogLevel } from '../../engine/index.ts';
import type { ProcessSpec } from '../topology/topology.ts';
import type { SimProcess } from '../machine/simProcess.ts';

/** One start of a server, after its entrypoint. */
export interface ServerStart {
  readonly host: Host & {
    /** `line`: the message as the server printed it. */
    log(level: LogLevel, message: string, line: string): void;
  };
  readonly spec: ProcessSpec;
  readonly process: SimProcess;
  /** Its configuration, and the path of the file that contains it; null if it has no file. */
  readonly text: Bytes;
  readonly path: Bytes | null;
  readonly directives: readonly Directive[];
  /** When its timer is to fire first, in ms after the start. Undefined: as the server does by itself. */
  readonly firstTickMs: number | undefined;
  /** Whether the directives are the topology's own, so that an error in them ends the run. */
  readonly isChecked: boolean;
}

/** The real servers of one run. */
export interface BinaryRun {
  /** The versions that they have logged, such as `Redis 7.0.15`, and those of servers that the engine has run. */
  readonly versions: ReadonlySet<string>;
  /** Whether the engine has run any server. */
  readonly isMixed: boolean;
  /** Whether a real server may write for this command without that being seen. */
  readonly hidesWrites?: (command: string) => boolean;
  /** Returns false if the engine is to run this process. */
  start(start: ServerStart): boolean;
  /** Ends those that still run. */
  close(): void;
}

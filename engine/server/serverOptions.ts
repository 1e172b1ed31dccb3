/** The options that embedding code passes to a data server at start-up. */
import type { Bytes } from '../core/bytes.ts';
import type { CreateScriptEngine } from '../scripting/scriptEngine.ts';
import type { MachineFigures } from './observe/machineInfo.ts';
import type { Config } from './config/config.ts';
import type { PlantedBugs } from '../replication/services.ts';
import type { ClusterBugs } from '../cluster/clusterState.ts';
import type { VersionName } from '../versions.ts';

export interface ServerOptions {
  /** Maintain a digest of the dataset for instrumentation events. The simulation requires this. */
  readonly keepsDigest?: boolean;
  /** Whether the dataset digest includes expiry times, rather than only which keys have one. Default: true. */
  readonly hasExactExpiry?: boolean;
  /** When the server's cron first runs, in ms after the server is ready. Default: after one cron period. */
  readonly firstTickMs?: number | undefined;
  /**
   * The path of the configuration file in the host's file system, for INFO and CONFIG REWRITE. Empty if there is none.
   */
  readonly configFile?: Bytes;
  /** The absolute path of the data directory, for CONFIG. Default: the configured directory. */
  readonly dataDirectory?: Bytes;
  /** Creates the Lua engine. If omitted, scripting is unavailable. */
  readonly scripting?: CreateScriptEngine;
  /** Documentation for COMMAND DOCS, one line of JSON per command. Default: none. */
  readonly commandDocs?: readonly string[];
  /** Returns process metrics for INFO. Omit it if there is no real machine. */
  readonly machine?: () => MachineFigures;
  /** Called when the sockets are open. */
  readonly listens?: () => void;
  /** Called when the sockets are open, and whenever the process title may have changed. */
  readonly titled?: (config: Config) => void;
  /** Called before a graceful exit, after everything has been saved. */
  readonly leaves?: () => void;
  /**
   * If set, an unexpected error fails only the request that caused it, provided that the request changed nothing.
   * Otherwise, and in the simulation, the error is thrown to the code that runs the host.
   */
  readonly outlivesErrors?: boolean;
  /**
   * Set if nothing consumes instrumentation events. Writes are then not recorded while there is neither a replication
   * backlog nor an AOF.
   */
  readonly ignoresNotes?: boolean;
  /** Bugs injected for testing. */
  readonly bugs?: PlantedBugs;
  /** Cluster bugs injected for testing. */
  readonly clusterBugs?: ClusterBugs;
  /** The version to run as. Default: Redis 7.0. */
  readonly version?: VersionName;
}

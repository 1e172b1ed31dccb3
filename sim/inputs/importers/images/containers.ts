/**
 * Image-independent descriptions of what a container runs: a data node, a sentinel or a cluster node. They are built by
 * `bitnamiRedis.ts`, `bitnamiSentinel.ts`, `bitnamiCluster.ts` and `officialImage.ts`.
 */
import type { Sentence } from '../../../../engine/core/said.ts';
import type { LocatedText, SourceLocation } from '../sourceLocation.ts';
import type { ConfigFileKeeping, Entrypoint, ProcessSpec, DataDirectory } from '../../../model/topology/topology.ts';

export type Directives = ProcessSpec['directives'];

/** The locations where the image expects the primary's host, port and password, for messages about missing settings. */
export interface PrimarySettingLocations {
  readonly host: SourceLocation;
  readonly port: SourceLocation;
  readonly password: SourceLocation;
}

/** The reason why peers cannot connect to a node, and the location of the setting that causes it. */
export interface Unreachable {
  readonly at: LocatedText;
  readonly why: (other: string, host: string) => Sentence;
  /**
   * Whether the cause is protected mode despite a `bind` line. Redis 6.2 does not apply protected mode in that case.
   */
  readonly isSinceRedis7?: boolean;
}

export interface DataContainer {
  readonly role: 'primary' | 'replica';
  readonly port: number;
  /** The primary's host as written in the file, or null if it must be inferred. */
  readonly primaryHost: LocatedText | null;
  readonly primaryPort: LocatedText | null;
  /** The sentinel that a replica queries for its primary at start-up, or null. */
  readonly sentinel: QueriedSentinel | null;
  /** The password that clients need, and the one that a replica uses for its primary. */
  readonly password: LocatedText | null;
  readonly primaryPassword: LocatedText | null;
  /** The user as which a replica authenticates with its primary, or null for the default user. */
  readonly primaryUser: LocatedText | null;
  readonly keys: PrimarySettingLocations;
  /** Directives besides `replicaof`, in order. */
  readonly directives: Directives;
  readonly configFile: ConfigFileKeeping;
  /** How long the entrypoint waits for the primary's port on a restart, or 0 if it does not wait. */
  readonly waitForPrimaryMs: number;
  /** Why peers cannot connect to the node, such as a loopback-only `bind`, or null if they can. */
  readonly unreachable: Unreachable | null;
  /** Whether the data outlives the container. */
  readonly persistentData: boolean;
  readonly dataDirectory?: DataDirectory;
  /**
   * Identifies the node's data files: two containers that write the same files have the same value. Null or absent if
   * no other container can write these files.
   */
  readonly dataFiles?: string | null;
}

export interface QueriedSentinel {
  readonly host: LocatedText;
  readonly port: number;
  readonly primaryName: LocatedText;
}

/** One primary that a sentinel monitors. */
export interface MonitorDirective {
  readonly name: LocatedText;
  /** The monitored primary's host as written in the file, or null if it must be inferred. */
  readonly host: LocatedText | null;
  readonly port: LocatedText | null;
  readonly quorum: LocatedText;
  readonly password: LocatedText | null;
  /** The user as which the sentinel authenticates with the primary, or null for the default user. */
  readonly user: LocatedText | null;
}

export interface SentinelContainer {
  readonly port: number;
  /** The password that clients of the sentinel need. */
  readonly password: LocatedText | null;
  readonly watches: readonly MonitorDirective[];
  readonly resolvesNames: boolean;
  /** The source location of the `resolve-hostnames` setting. */
  readonly resolvesNamesAt: SourceLocation;
  readonly keys: PrimarySettingLocations;
  readonly configFile: ConfigFileKeeping;
  /** Whether the configuration file outlives the container. */
  readonly persistentData: boolean;
  /** Builds the sentinel's configuration, with this address for its first monitored primary. */
  configure(primaryHost: string, primaryPort: number): Directives;
}

export interface ClusterContainer extends Pick<ProcessSpec, 'nodesFileLostAt'>, Pick<DataContainer, 'dataFiles'> {
  readonly port: number;
  readonly password: LocatedText | null;
  readonly directives: Directives;
  readonly configFile: ConfigFileKeeping;
  /** The steps that the image runs before the server starts, or null if there are none. */
  readonly entrypoint: Entrypoint | null;
  /** The cluster that this node creates, or null if it is not the creator. */
  readonly creates: ClusterCreateCommand | null;
  readonly persistentData: boolean;
  readonly dataDirectory?: DataDirectory;
}

/** A request to create a cluster: its nodes and the number of replicas per primary. */
export interface ClusterCreateCommand {
  /** The nodes' host names, with or without ports, separated by spaces or commas. */
  readonly nodes: LocatedText;
  readonly replicas: number;
}

/**
 * What a container runs, in the same form for all images: a data node, a sentinel or a cluster node. `bitnamiRedis.ts`,
 * `bitnamiSentinel.ts`, `bitnamiCluster.ts` and `officialImage.ts` make these.
 */
import type { Sentence } from '../../../engine/core/said.ts';
import type { Place, Placed } from '../placed.ts';
import type { ConfigFileKeeping, Entrypoint, ProcessSpec, DataDirectory } from '../../topology/topology.ts';

export type Directives = ProcessSpec['directives'];

/** Where the image expects these settings, for messages about missing ones. */
export interface KeysOfPrimary {
  readonly host: Place;
  readonly port: Place;
  readonly password: Place;
}

/** Why others cannot connect to a node, and where that is said. */
export interface Unreachable {
  readonly at: Placed;
  readonly why: (other: string, host: string) => Sentence;
  /** Protected mode in spite of a `bind` line, which Redis 6.2 does not apply. */
  readonly isSinceRedis7?: boolean;
}

export interface DataContainer {
  readonly role: 'primary' | 'replica';
  readonly port: number;
  /** As written; null: it must be inferred. */
  readonly primaryHost: Placed | null;
  readonly primaryPort: Placed | null;
  /** For a replica that asks sentinels for its primary. */
  readonly sentinel: AskedSentinel | null;
  /** The password that clients need, and the one that a replica uses for its primary. */
  readonly password: Placed | null;
  readonly primaryPassword: Placed | null;
  /** The user with which a replica logs in; null: the default one. */
  readonly primaryUser: Placed | null;
  readonly keys: KeysOfPrimary;
  /** Directives besides `replicaof`, in order. */
  readonly directives: Directives;
  readonly configFile: ConfigFileKeeping;
  /** How long its entrypoint waits for the primary's port at a later start; 0: not at all. */
  readonly waitForPrimaryMs: number;
  /** Why others cannot connect to it, for example since it listens on the loopback only; null: they can. */
  readonly unreachable: Unreachable | null;
  /** The data outlive the container. */
  readonly persistentData: boolean;
  readonly dataDirectory?: DataDirectory;
  /** The same text for containers that write the same data files; null or absent: they are its own. */
  readonly dataFiles?: string | null;
}

export interface AskedSentinel {
  readonly host: Placed;
  readonly port: number;
  readonly primaryName: Placed;
}

/** One primary that a sentinel monitors. */
export interface Watch {
  readonly name: Placed;
  /** As written; null: it must be inferred. */
  readonly host: Placed | null;
  readonly port: Placed | null;
  readonly quorum: Placed;
  readonly password: Placed | null;
  /** The user with which it logs in; null: the default one. */
  readonly user: Placed | null;
}

export interface SentinelContainer {
  readonly port: number;
  /** The password that clients of the sentinel need. */
  readonly password: Placed | null;
  readonly watches: readonly Watch[];
  readonly resolvesNames: boolean;
  /** The place of the setting for resolving names. */
  readonly resolvesNamesAt: Place;
  readonly keys: KeysOfPrimary;
  readonly configFile: ConfigFileKeeping;
  /** The configuration file outlives the container. */
  readonly persistentData: boolean;
  /** Makes its configuration, with its first primary at this place. */
  configure(primaryHost: string, primaryPort: number): Directives;
}

export interface ClusterContainer extends Pick<ProcessSpec, 'nodesFileLostAt'>, Pick<DataContainer, 'dataFiles'> {
  readonly port: number;
  readonly password: Placed | null;
  readonly directives: Directives;
  readonly configFile: ConfigFileKeeping;
  /** Null: the image does nothing before the server starts. */
  readonly entrypoint: Entrypoint | null;
  /**
   * Only for the node that creates the cluster: the nodes, and the number of replicas per primary. Null for all others.
   */
  readonly creates: ClusterOrder | null;
  readonly persistentData: boolean;
  readonly dataDirectory?: DataDirectory;
}

/** An order to create a cluster. */
export interface ClusterOrder {
  /** Names, with or without ports, separated by spaces or commas. */
  readonly nodes: Placed;
  readonly replicas: number;
}

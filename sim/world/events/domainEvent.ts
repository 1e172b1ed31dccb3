/**
 * Domain events: what servers do in a failover, in the terms of Redis's own logs. Explanations, failover reports,
 * interactive runs and the web UI read them. Invariants read the engine's raw instrumentation events instead, so that
 * their verdicts do not depend on this decoding.
 *
 * These types do not depend on the engine. Most of the events can also be read from the logs of real servers. Those
 * logs do not show rejected requests, obstacles to a failover, redirections, slot assignments, or whether a server
 * started empty.
 */
import type { Phrase } from '../../base/text/phrase.ts';

/** How a process terminated. `why` is the platform's reason for terminating it. */
export interface ProcessTermination {
  readonly kind: 'exit' | 'kill' | 'power';
  readonly status?: number;
  readonly why?: Phrase | undefined;
}

/** Errors with which a running server rejects writes. */
export const REFUSALS = ['NOREPLICAS', 'MISCONF', 'LOADING', 'READONLY'] as const;

export type Refusal = (typeof REFUSALS)[number];

/** The node that an event is about. */
export interface EventPeer {
  /** The node's process name, or its `address` if no process has that address. */
  readonly other: string;
  /** The identifier by which the reporting server knows the node: `host:port`, or a cluster node ID. */
  readonly address: string;
}

export interface Votes {
  readonly votes: number;
  /** The number of possible voters: the sentinels that the candidate knows, or the primaries of the cluster. */
  readonly known: number;
  readonly quorum: number;
}

/** A data node starts, or changes the primary that it replicates from. */
export interface RoleChange {
  readonly kind: 'role';
  readonly change: 'started' | 'promoted' | 'demoted' | 'unchanged';
  readonly isPrimary: boolean;
  /** Whether the node was previously a primary, including before a restart. Null at its first start. */
  readonly wasPrimary: boolean | null;
  /** The name of the node's primary, or null if it is a primary itself. `address` is that primary's address. */
  readonly primary: string | null;
  readonly address: string | null;
  /** The address of the node's previous primary, if any. */
  readonly former: string | null;
  /** Whether the node started without data, and has not synced since. */
  readonly isEmpty: boolean;
}

type ProcessEventBody =
  | RoleChange
  | { readonly kind: 'ended'; readonly end: ProcessTermination }
  | { readonly kind: 'sentinelUp' | 'tilt' | 'tiltEnded' | 'memoryFull' | 'memoryFreed' | Refusal };

/**
 * The events of a replica's link. `syncBegan` starts a full sync, `linked` means that replication is running,
 * `connectFailed` is a failure before a sync began, and `connecting` is any other step.
 */
type ReplicationEventBody =
  | { readonly kind: 'connecting' | 'connectFailed' | 'syncBegan' | 'syncFailed' | 'linked' | 'linkLost' }
  /**
   * The replica discarded its dataset for a primary's snapshot. `isEarly` is set if it had not loaded the snapshot yet.
   */
  | { readonly kind: 'discarded'; readonly isEarly: boolean }
  | { readonly kind: 'synced'; readonly isFull: boolean; readonly replicationId: string; readonly offset: number };

/**
 * Failure detection events: `suspected` is SDOWN or PFAIL, `agreed` is ODOWN, and `failed` is FAIL. `isPrimary`
 * describes the node that is considered down, and is absent for a FAIL read from a log.
 */
type DetectionEventBody = EventPeer &
  (
    | { readonly kind: 'suspected'; readonly isPrimary: boolean; readonly quorum?: number; readonly timeoutMs?: number }
    | { readonly kind: 'cleared'; readonly isPrimary: boolean }
    | { readonly kind: 'agreed'; readonly agreeing: number; readonly of: number }
    | {
        readonly kind: 'failed';
        readonly isPrimary?: boolean;
        readonly agreeing?: number;
        readonly of?: number;
        readonly isReplaced?: boolean;
      }
    | { readonly kind: 'agreementEnded' }
    | { readonly kind: 'toldFailed' }
  );

/**
 * Failover events. The node in `other` and `address` is the primary being replaced, except in `selected` (the chosen
 * replica) and `announced` (the new primary).
 */
type FailoverEventBody =
  | { readonly kind: 'voted'; readonly epoch: number; readonly voter: string; readonly candidate: string }
  | (EventPeer &
      (
        | { readonly kind: 'candidate'; readonly epoch: number; readonly isManual: boolean }
        | ({ readonly kind: 'elected'; readonly epoch: number; readonly isForced: boolean } & Votes)
        | ({ readonly kind: 'notElected' } & Votes)
        | { readonly kind: 'noGoodReplica' | 'timedOut' | 'delayed' | 'selected' | 'switched' | 'failoverEnded' }
        | { readonly kind: 'announced'; readonly former: EventPeer | null }
      ));

type SentinelSetupEventBody =
  | { readonly kind: 'monitoring' | 'quorumSet'; readonly quorum: number }
  | { readonly kind: 'sentinelFound' | 'sentinelDropped'; readonly id: string }
  | ({ readonly kind: 'replicaFound' } & Partial<EventPeer>)
  | { readonly kind: 'reset' };

type ClusterEventBody =
  /** The node's cluster state became ok or fail. `address` is the node's own ID. */
  | { readonly kind: 'clusterUp' | 'clusterDown'; readonly address: string }
  | { readonly kind: 'tooOld' | 'ASK' | 'MOVED' | 'newId' }
  | { readonly kind: 'migrating'; readonly slot: number }
  /** The node assigned slots to a new owner. `owner` is a node ID. */
  | {
      readonly kind: 'slotsAssigned';
      readonly owner: string | null;
      readonly slots: readonly number[];
      readonly isByCommand: boolean;
    };

/** Events that explain a problem: a crash, an action that failed with a peer, or a change in a proxy's routing. */
type ObstacleEventBody =
  | { readonly kind: 'crashed'; readonly reason: string }
  | { readonly kind: 'routed'; readonly servers: readonly string[] }
  | (EventPeer &
      (
        | { readonly kind: 'orderRefused'; readonly command: string; readonly error: string }
        | { readonly kind: 'pingRefused'; readonly error: string }
        | { readonly kind: 'voteDenied'; readonly reason: string }
        | { readonly kind: 'unfit'; readonly reason: 'down' | 'priority' | 'noInfo' | 'oldData' }
        | { readonly kind: 'connectionsKept'; readonly count: number }
        | { readonly kind: 'overflowed'; readonly bytes: number; readonly limitBytes: number }
      ));

export type DomainEventBody = (
  | ProcessEventBody
  | ReplicationEventBody
  | DetectionEventBody
  | FailoverEventBody
  | SentinelSetupEventBody
  | ClusterEventBody
  | ObstacleEventBody
) & {
  /** For a sentinel's event, the name under which the sentinel monitors the primary. */
  readonly monitored?: string;
  /**
   * The server's original text, if any: the full message of a sentinel event, or the reason given for another event.
   */
  readonly text?: string;
};

export interface Origin {
  /** The process that acted. */
  readonly node: string;
  readonly atMs: number;
  /** The ID of the trace record from which the event was decoded, or the line number if it was read from a log. */
  readonly event: number;
}

export type DomainEvent = Origin & DomainEventBody;

export type EventOf<Kind extends DomainEvent['kind']> = DomainEvent & { readonly kind: Kind };

export type Subscriber = (event: DomainEvent) => void;

/** Whether a sentinel gave up a failover. */
export const isAbort = (event: DomainEvent): event is EventOf<'notElected' | 'noGoodReplica' | 'timedOut'> =>
  event.kind === 'notElected' || event.kind === 'noGoodReplica' || event.kind === 'timedOut';

/** Redis's name of a sentinel's event, such as `+sdown`. */
export const eventName = ({ text = '' }: DomainEvent): string => text.split(' ', 1)[0] ?? '';

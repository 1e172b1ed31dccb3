/**
 * The events decoded from Redis logs: those that a simulated run also emits, plus kinds that only log analysis needs.
 */
import type { DomainEventBody, EventPeer, Origin } from '../../../world/events/domainEvent.ts';
import type { Entry } from '../read/logCollector.ts';
import type { Instance } from './sentinelEvent.ts';

/**
 * The `text` of a `clusterDown` event whose logged reason is a slot that no node serves. The other possible reason is
 * that the server is in a minority partition.
 */
export const UNSERVED = 'unserved';

/** The data that a server had loaded when it became ready. */
export interface LoadedData {
  /** The source of the loaded data. It is `unknown` if the log lacks the beginning of the start-up. */
  readonly source: 'nothing' | 'snapshot' | 'aof' | 'unknown';
  /** The number of keys loaded from a snapshot, or null if the log does not show it. */
  readonly keys: number | null;
  readonly ageSeconds: number | null;
}

/**
 * Events about a server process. `warning` is a warning with no more specific kind, and `roleDiffers` means that a
 * line's role letter changed without a logged role change.
 */
type ProcessLogEvent =
  | { readonly kind: 'starting' | 'alive' | 'stopping' | 'savedAtExit' | 'syncedAtExit' | 'shutdownFailed' }
  | { readonly kind: 'allInSync' | 'slowDisk' | 'writable' | 'fileUnsaved' | 'unresolved' | 'truncated' }
  | { readonly kind: 'warning' | 'roleDiffers' | 'mixed' }
  | { readonly kind: 'slowScript' | 'dataLoaded'; readonly forMs: number };

/**
 * Replication events. `branched` gives the old replication ID of a promoted node, and the offset up to which it is
 * valid. `ahead` gives the bytes that a replica had beyond that offset.
 */
type ReplicationLogEvent =
  | {
      readonly kind: 'branched' | 'resumeAsked' | 'historyGiven';
      readonly replicationId: string;
      readonly offset: number;
    }
  | { readonly kind: 'snapshotStarted' | 'resumeRefused' }
  | (EventPeer & { readonly kind: 'lagging' | 'ahead'; readonly bytes: number })
  | (EventPeer & {
      readonly kind: 'replicaLost' | 'replicaTimedOut' | 'replicaOnline' | 'resumeAccepted' | 'backlogLacking';
    })
  /** A replica requested a partial resync with a replication ID that its primary does not have. */
  | (EventPeer & { readonly kind: 'otherHistory' });

/**
 * Failover events: another node observed a promotion (`promotionSeen`), a sentinel turned a primary into a replica
 * (`converted`), or a client requested a failover (`requested`).
 */
type FailoverLogEvent =
  | (EventPeer & { readonly kind: 'rebooted' | 'promotionSeen' | 'converted' })
  /** A manual failover request. `receiver` is the node that received the command, if another node logged it. */
  | { readonly kind: 'requested'; readonly receiver?: string }
  | { readonly kind: 'voteSeen'; readonly voter: string; readonly candidate: string }
  | { readonly kind: 'cannotFailOver' | 'endedByTimeout' }
  | { readonly kind: 'votesCounted'; readonly votes: number; readonly needed: number }
  | { readonly kind: 'downAfterSet'; readonly timeoutMs: number };

export type LogHappening = (
  | DomainEventBody
  | ((ProcessLogEvent | ReplicationLogEvent | FailoverLogEvent) & Pick<DomainEventBody, 'monitored' | 'text'>)
) & {
  /**
   * The primary that the event concerns: the logging node if it is a primary, or else the primary that it monitors or
   * replicates from. Empty if unknown.
   */
  readonly subject?: string;
  /** For a sentinel event, the kind of instance that it concerns. */
  readonly instance?: Instance;
  /**
   * The initiator of a role change: a sentinel's name, `sentinel` for a sentinel whose name is unknown, `client` or
   * `cluster`. For `toldFailed`, it is the sender of the FAIL message.
   */
  readonly by?: string;
  /** Whether a demotion has no logged reason, as when a cluster node without slots becomes a replica. */
  readonly isUnordered?: boolean;
  /** The data loaded by a start or a full sync. */
  readonly loaded?: LoadedData;
  /** For a failed sync, the log entry at which the transfer began. */
  readonly transfer?: Entry;
};

export type LogEvent = Origin &
  LogHappening & {
    readonly subject: string;
    /** Whether the logging node was a primary before the event. Null if that is unknown or the node is a sentinel. */
    readonly asPrimary: boolean | null;
    /** Whether the logging node was still starting up. */
    readonly isStarting?: boolean;
    /** The time at which the event's log line was last repeated. */
    readonly untilMs: number;
    readonly entry: Entry;
  };

export type Logged<Kind extends LogEvent['kind']> = LogEvent & { readonly kind: Kind };

export const isKind =
  <Kind extends LogEvent['kind']>(...kinds: readonly Kind[]) =>
  (event: LogEvent): event is Logged<Kind> =>
    (kinds as readonly string[]).includes(event.kind);

export const isRoleChange =
  (change: Logged<'role'>['change']) =>
  (event: LogEvent): event is Logged<'role'> =>
    event.kind === 'role' && event.change === change;

/** Whether an event marks a server as SDOWN or FAIL. */
export const isMarkedDown: (event: LogEvent) => event is Logged<'suspected' | 'failed' | 'toldFailed'> = isKind(
  'suspected',
  'failed',
  'toldFailed',
);

/**
 * Whether a replica's connection was refused. Unlike a timeout, this shows that the primary failed and not the network
 * link.
 */
export const isRefusal = ({ kind, text = '' }: LogEvent): boolean => kind === 'connectFailed' && /refused/i.test(text);

/** Whether an event is a transient replication error, which is normal while a primary changes or loads its data. */
export const isTransientLinkError = ({ kind, text = '' }: LogEvent): boolean =>
  kind === 'connectFailed' ||
  kind === 'linkLost' ||
  (kind === 'syncFailed' &&
    /^(?:LOADING|NO\w+LINK|\w+DOWN|BUSY|MISCONF|Reading from)|reading bulk count|read response|did not respond/.test(
      text,
    ));

/** Whether an event is a fatal error at start-up, by the preceding lines or because it can occur only then. */
export const isFailedStart = (event: LogEvent): boolean =>
  event.kind === 'crashed' &&
  (event.isStarting === true ||
    /loading the DB|RDB format|reading the append|corrupted cluster|listening/.test(event.reason));

export const isVote: (event: LogEvent) => event is Logged<'voted' | 'voteSeen'> = isKind('voted', 'voteSeen');

export const isResumeRefusal = (event: LogEvent): boolean =>
  isKind('resumeRefused', 'otherHistory', 'ahead', 'backlogLacking')(event);

/** Whether an event shows that a replication link broke or could not be established. */
export const isLinkFailure = (event: LogEvent): boolean =>
  isResumeRefusal(event) ||
  isKind('linkLost', 'connectFailed', 'syncFailed', 'discarded', 'replicaLost', 'replicaTimedOut', 'overflowed')(event);

export const isSync = ({ kind }: LogEvent): boolean =>
  kind === 'synced' || kind === 'replicaOnline' || kind === 'resumeAccepted';

/** The event kinds that need no explanation: recoveries, and steps that only accompany other events. */
const QUIET: ReadonlySet<LogEvent['kind']> = new Set<LogEvent['kind']>([
  ...(['alive', 'savedAtExit', 'syncedAtExit', 'allInSync', 'lagging', 'writable', 'clusterUp', 'cleared'] as const),
  ...(['connecting', 'resumeAsked', 'syncBegan', 'historyGiven', 'snapshotStarted', 'branched', 'synced'] as const),
  ...(['replicaOnline', 'resumeAccepted', 'monitoring', 'downAfterSet', 'sentinelFound', 'replicaFound'] as const),
  ...(['agreementEnded', 'votesCounted', 'elected', 'selected', 'failoverEnded', 'tiltEnded'] as const),
]);

/**
 * Whether an event matters enough that a report must describe it or list it as unexplained. Callers make an exception
 * for events of a server's initial setup.
 */
export const isNotable = ({ kind }: LogEvent): boolean => !QUIET.has(kind);

/** The server that an event is about. */
export const affectedServer = (event: LogEvent): string =>
  'other' in event &&
  !isKind('promotionSeen', 'switched', 'candidate', 'timedOut', 'delayed', 'notElected', 'noGoodReplica')(event)
    ? (event.other ?? '')
    : event.node;

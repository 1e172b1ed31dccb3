/**
 * Finds the log events of a new server's initial setup: its start without data files, its first connections, and its
 * first syncs.
 */
import { MS_PER_SECOND } from '../../../../engine/core/units.ts';
import { groupBy } from '../../../base/groupBy.ts';
import { type LogEvent, isKind, isNotable, isRoleChange, isTransientLinkError } from './logEvent.ts';
import { type LoggedNode, portOf } from './loggedNodes.ts';

/** The time allowed for a new replica's first sync. Replicas may start before their primary. */
const STARTUP_MS = 30 * MS_PER_SECOND;

/**
 * Whether `node` and `other`, two servers found in one log, may really be one server that restarted with its clock set
 * back.
 */
export const maySucceed = (node: LoggedNode, other: LoggedNode): boolean => {
  const [[first], [its]] = [node.entries, other.entries];
  if (first === undefined || its === undefined || first.followsText) return false;
  const [port, itsPort = port] = [portOf(node), portOf(other)];
  return first.line > its.line && Math.abs(first.ms - its.ms) > 2 * MS_PER_SECOND && (port ?? itsPort) === itsPort;
};

/**
 * Whether an event shows that the server started with existing data files or nodes.conf. Becoming a replica right after
 * logging "ready" as a primary (M) implies an existing nodes.conf.
 */
const showsOldFiles = (event: LogEvent): boolean =>
  event.kind === 'dataLoaded' ||
  event.entry.message.startsWith('Node configuration loaded') ||
  (isRoleChange('started')(event) && !event.isPrimary && event.entry.role === 'M');

/**
 * Returns those of one server's `events` that belong to its initial setup. Other logs are ignored, so adding a log
 * never hides an event.
 */
export const setupIn = (events: readonly LogEvent[]): readonly LogEvent[] => {
  const from = events.findIndex(({ kind }) => kind !== 'alive' && kind !== 'warning');
  const first = events[from];
  // Any earlier line, even a routine one, shows that this start is a restart.
  if (first === undefined || first.atMs - (events[0]?.atMs ?? 0) > MS_PER_SECOND) return [];
  if (!isKind('starting', 'sentinelUp')(first) && !isRoleChange('started')(first)) return [];
  const next = events.findIndex((event, index) => index > from && isKind('starting', 'stopping', 'crashed')(event));
  const life = events.slice(from, next < 0 ? undefined : next);
  if (life.some(showsOldFiles)) return [];
  const [start, synced] = [life.find(isRoleChange('started')), life.find(isKind('synced'))];
  const early = life.slice(0, synced === undefined ? undefined : life.indexOf(synced) + 1);
  const isPrompt = synced !== undefined && synced.atMs - first.atMs < STARTUP_MS;
  // Only a node without slots or keys accepts CLUSTER REPLICATE. It then requests a partial resync of its own empty
  // history.
  const isNewMember = life.some(({ entry }) => entry.message.startsWith('No cluster configuration'));
  const joining = early.find(
    (event) =>
      isNewMember && (event.kind === 'roleDiffers' || isRoleChange('demoted')(event)) && event.by !== 'cluster',
  );
  // In a new cluster, it is normal for replicas to ask for an unknown replication ID. Treat such requests as setup only
  // if the cluster comes up. If it does not, this node may be a primary that lost its files and is emptying its old
  // replicas.
  const up = life.find(isKind('clusterUp'));
  const joined = isNewMember && up !== undefined && joining === undefined ? life.filter(isKind('otherHistory')) : [];
  const isNewReplica = start?.isEmpty === true && (!start.isPrimary || joining !== undefined);
  return [
    ...[first, start ?? [], joining ?? [], up ?? []].flat(),
    ...groupBy(joined, ({ address }) => address).map(([request]) => request),
    ...(isNewReplica ? early : []).filter(
      (event) =>
        !isNotable(event) ||
        event.kind === 'discarded' ||
        (event.kind === 'resumeRefused' && isNewMember) ||
        (isPrompt && isTransientLinkError(event)),
    ),
    ...life.filter(({ kind, atMs }) => kind === 'clusterDown' && up !== undefined && atMs < up.atMs),
  ];
};

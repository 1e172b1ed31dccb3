/**
 * Describes log events in sentences, merging events that several servers log or that one server repeats.
 *
 * Invariant: a sentence says only what its own lines say, and begins with the name of a server.
 */
import type { Phrase, Wording } from '../../../../engine/core/message.ts';
import { said } from '../../../../engine/core/said.ts';
import { MS_PER_SECOND } from '../../../../engine/core/units.ts';
import { groupBy } from '../../../base/groupBy.ts';
import { renderMessage } from '../../../base/text/phrase.ts';
import { amountText, duration } from '../../../base/text/formatValues.ts';
import { type LogEvent, type Logged, isFailedStart, isTransientLinkError, isVote } from '../history/logEvent.ts';
import type { LogHistory } from '../history/logHistory.ts';
import { explanationFor } from '../messages/loggedMessages.ts';
import {
  type LogStatement,
  type LogTopic,
  type ShownKind,
  namesPhrase,
  statementsAbout,
  withAdvice,
} from './finding.ts';

type Sentence = readonly [kind: ShownKind, sentence: Phrase];

/** The time within which different servers log the same fault. */
const TOGETHER_MS = 5 * MS_PER_SECOND;
export const UNNAMED = '(unnamed)';

const CAUSE_KINDS: readonly ShownKind[] = [
  ...(['shutdown', 'crashed', 'diskError', 'slowScript', 'requested', 'overflowed', 'syncFailed'] as const),
  ...(['replicaTimedOut', 'backlog', 'ownReplica'] as const),
];
const FAILOVER_KINDS: readonly ShownKind[] = [
  ...(['notElected', 'noGoodReplica', 'notPromoted', 'manualTimedOut', 'endedByTimeout', 'delayed'] as const),
  ...(['resets', 'tilt', 'tooOld', 'voteDenied'] as const),
];

/** The kinds of report statements that take their advice from the table of known Redis log messages. */
const ADVISED: readonly ShownKind[] = ['crashed', 'diskError', 'slowScript', 'fileUnsaved', 'syncFailed', 'tooOld'];

/** Returns the text that the server logged, without its final full stop. */
const loggedText = ({ text = '' }: LogEvent): string => text.replace(/\.+$/, '');

const describeProcessEvent = (event: LogEvent, who: Wording): Sentence | null => {
  const text = loggedText(event);
  switch (event.kind) {
    case 'stopping':
      return ['shutdown', text === '' ? said`${who} was told to shut down.` : said`${who} received ${text}.`];
    case 'shutdownFailed':
      return ['shutdownFailed', said`${who} could not shut down, and kept running.`];
    case 'ended':
      return ['stopped', said`${who} exited.`];
    case 'crashed':
      if (event.reason === '')
        return [
          'crashed',
          said`${who} likely could not start: its last line is a warning that Faultline does not know.`,
        ];
      return isFailedStart(event)
        ? ['crashed', said`${who} could not start: ${event.reason}.`]
        : ['crashed', said`${who} logged a fatal error: ${event.reason}.`];
    case 'dataLoaded':
      return event.forMs < MS_PER_SECOND
        ? ['loaded', said`${who} started with existing data files.`]
        : [
            'slowLoad',
            said`${who} started with existing data, and could not serve while it loaded that for ${duration(event.forMs)}.`,
          ];
    case 'starting':
    case 'sentinelUp':
      return ['restarted', said`${who} started.`];
    case 'truncated':
      return ['truncated', said`${who} cut off the end of its AOF, which it could not read.`];
    case 'MISCONF':
      return ['diskError', said`${who} could not save its data: ${text}.`];
    case 'writable':
      return ['diskRecovered', said`${who} could save its data again.`];
    case 'slowDisk':
      return ['slowDisk', said`${who} waited over 2 s for an fsync of its AOF.`];
    case 'slowScript':
      return ['slowScript', said`${who} had been blocked by a script for ${event.forMs} ms.`];
    case 'fileUnsaved':
      return ['fileUnsaved', said`${who} could not save its configuration file.`];
    default:
      return null;
  }
};

/**
 * Describes a role change. A cluster node's start names no role, because a replica starts as a primary and reads its
 * role later.
 */
const describeRoleChange = (
  { change, isPrimary, by }: Logged<'role'>,
  who: Wording,
  next: Wording,
  isCluster: boolean,
): Sentence => {
  if (change === 'promoted')
    return [
      'promoted',
      by === 'client' ? said`${who} was promoted by a client that is not a sentinel.` : said`${who} was promoted.`,
    ];
  if (change === 'started')
    return [
      'started',
      isCluster
        ? said`${who} was running again.`
        : isPrimary
          ? said`${who} was running again, as a primary.`
          : said`${who} was running again, as a replica.`,
    ];
  if (change === 'unchanged') return ['following', said`${who} had ${next} as the new primary.`];
  return [
    'demoted',
    by === 'client'
      ? said`${who} was made a replica of ${next} by a client that is not a sentinel.`
      : said`${who} became a replica of ${next}.`,
  ];
};

const describeReplicationEvent = (event: LogEvent, who: Wording, other: Wording): Sentence | null => {
  const text = loggedText(event);
  switch (event.kind) {
    case 'linkLost':
      return [
        'unlinked',
        text === 'timeout'
          ? said`${who} heard nothing from the primary for repl-timeout.`
          : said`${who} lost the link to the primary.`,
      ];
    case 'connectFailed':
      return [
        'unlinked',
        text === '(null)'
          ? said`${who} could not reach the primary.`
          : said`${who} could not reach the primary: ${text}.`,
      ];
    case 'syncFailed':
      return ['syncFailed', said`${who} could not sync: ${text}.`];
    case 'resumeRefused':
      return ['resumeRefused', said`${who} was refused a partial resync, and began a full sync.`];
    case 'otherHistory':
    case 'ahead':
      return ['resumeRefused', said`${who} refused ${other} a partial resync, because their histories differ.`];
    case 'discarded':
      return ['discarded', said`${who} discarded its data for a full sync.`];
    case 'synced':
      return ['inSync', event.isFull ? said`${who} completed a full sync.` : said`${who} resumed replication.`];
    case 'replicaOnline':
      return ['inSync', said`${who} had sent ${other} a full sync.`];
    case 'resumeAccepted':
      return ['inSync', said`${who} let ${other} resume replication.`];
    case 'replicaLost':
      return ['replicaLost', said`${who} lost its replica ${other}.`];
    case 'replicaTimedOut':
      return ['replicaTimedOut', said`${who} dropped ${other} after no reply for repl-timeout.`];
    case 'backlogLacking':
      return ['backlog', said`${who} needed a full sync for ${other}, which had missed more than the backlog holds.`];
    case 'overflowed':
      return [
        'overflowed',
        said`${who} dropped a replica that exceeded client-output-buffer-limit replica, at ${amountText(event.bytes)}.`,
      ];
    default:
      return null;
  }
};

const describeDetectionEvent = (event: LogEvent, who: Wording, other: Wording): Sentence | null => {
  const { instance } = event;
  switch (event.kind) {
    case 'suspected':
      if (instance === 'primary') return ['suspected', said`${who} marked the primary ${other} down.`];
      return [instance === 'replica' ? 'replicaDown' : 'sentinelsDown', said`${who} marked ${other} down.`];
    case 'failed':
    case 'toldFailed':
      return ['failed', said`${who} marked ${other} as failed.`];
    case 'cleared':
      return [instance === 'replica' ? 'replicaBack' : 'cleared', said`${who} no longer marked ${other} down.`];
    case 'agreed':
      return ['agreed', said`${who} had a quorum that found ${other} down.`];
    case 'rebooted':
      return ['restarted', said`${who} noticed that ${other} had restarted.`];
    case 'converted':
      if (instance === 'primary') return ['ownReplica', said`${who} made the primary ${other} a replica of itself.`];
      return ['converted', said`${who} found ${other} acting as a primary, and demoted it.`];
    case 'clusterDown':
      return ['clusterDown', said`${who} found the cluster down.`];
    case 'clusterUp':
      return ['clusterUp', said`${who} found the cluster up.`];
    case 'tilt':
      return ['tilt', said`${who} entered TILT mode, in which a sentinel decides nothing for 30 s.`];
    case 'unresolved':
      return ['unresolved', said`${who} could not resolve ${event.text ?? ''}.`];
    default:
      return null;
  }
};

const describeFailoverEvent = (event: LogEvent, who: Wording, other: Wording): Sentence | null => {
  const text = loggedText(event);
  switch (event.kind) {
    case 'requested':
      return ['requested', said`${event.receiver ?? event.node} received ${text} from a client.`];
    case 'candidate':
      return ['attempted', said`${who} began a failover.`];
    case 'voted':
    case 'voteSeen':
      return ['voted', said`${who} voted for ${event.candidate} in a failover election.`];
    case 'promotionSeen':
    case 'switched':
      return ['announced', said`${who} recognised ${other} as the new primary.`];
    case 'notElected':
      return ['notElected', said`${who} did not get enough votes to lead a failover.`];
    case 'cannotFailOver':
      return ['notElected', said`${who} could not fail over: ${text}.`];
    case 'voteDenied':
      return ['voteDenied', said`${who} denied ${other} its vote: ${event.reason}.`];
    case 'noGoodReplica':
      return ['noGoodReplica', said`${who} found no replica that it could promote.`];
    case 'timedOut':
      return event.instance === undefined
        ? ['manualTimedOut', said`${who} gave up a failover that a client had requested.`]
        : ['notPromoted', said`${who} gave up, without having seen its chosen replica promoted.`];
    case 'endedByTimeout':
      return ['endedByTimeout', said`${who} waited until failover-timeout for the replicas to follow the new primary.`];
    case 'delayed':
      return ['delayed', said`${who} would not try a failover before ${text} on its clock.`];
    case 'reset':
      return ['resets', said`${who} was reset, and forgot the replicas and the other sentinels.`];
    case 'tooOld':
      return [
        'tooOld',
        said`${who} did not stand for election: its data was older than cluster-replica-validity-factor allows.`,
      ];
    default:
      return null;
  }
};

/** Returns the statement kind and sentence that describe an event, or null if the event is not reported. */
export const sentenceOf = (
  { isCluster, aliases }: LogHistory,
  event: LogEvent,
  who: Wording = event.node,
): Sentence | null => {
  const nameOf = (name: string | null | undefined, address: string | null | undefined): Wording =>
    [aliases.likely, aliases.assumed].some((doubtful) => doubtful.has(address ?? ''))
      ? said`${address ?? ''} (likely ${name ?? ''})`
      : (name ?? '');
  if (event.kind === 'role')
    return describeRoleChange(event, who, nameOf(event.primary, event.address) || said`another server`, isCluster);
  const other = ('other' in event && nameOf(event.other, event.address)) || said`a replica`;
  return (
    describeProcessEvent(event, who) ??
    describeReplicationEvent(event, who, other) ??
    describeDetectionEvent(event, who, other) ??
    describeFailoverEvent(event, who, other)
  );
};

const SHARED: readonly ShownKind[] = [
  ...(['unlinked', 'suspected', 'failed', 'replicaDown', 'sentinelsDown', 'cleared', 'replicaBack'] as const),
  ...(['agreed', 'announced', 'clusterDown', 'clusterUp', 'following', 'delayed', 'requested', 'voted'] as const),
];

/** Whether a promotion was only inferred, and is not stated in the event's log line. */
const isImplied = ({ kind, entry }: LogEvent): boolean =>
  kind === 'promotionSeen' && entry.name !== 'shardFailover' && !entry.message.startsWith('+promoted');

const statementOf = (history: LogHistory, same: readonly [LogEvent, ...LogEvent[]]): readonly LogStatement[] => {
  const [first] = same;
  const actors = namesPhrase(same.map((one) => (isVote(one) ? one.voter : one.node)));
  const [kind, sentence] = sentenceOf(history, first, actors) as Sentence;
  const topic: LogTopic =
    CAUSE_KINDS.includes(kind) && !isTransientLinkError(first)
      ? 'cause'
      : FAILOVER_KINDS.includes(kind)
        ? 'failover'
        : 'what';
  const counts = groupBy(same, ({ node }) => node).map((own) =>
    // Do not count repeats of these kinds: a leader logs a promotion twice, and also logs the other sentinels' votes.
    kind === 'announced' || kind === 'voted' ? 1 : own.reduce((sum, { entry }) => sum + entry.count, 0),
  );
  const untilMs = same.reduce((latest, one) => Math.max(latest, one.untilMs), 0);
  const event = { atMs: first.atMs, count: Math.max(...counts), untilMs };
  const { inferred, shown } = statementsAbout(topic);
  const began =
    first.kind === 'role' && first.change === 'started' && first.isEmpty && first.isPrimary && !history.isCluster;
  const found = began
    ? inferred('started', said`${first.node} was running again as a primary, likely without data.`, ['complete'], first)
    : isImplied(first)
      ? inferred('announced', sentence, [history.isCluster ? 'voteWon' : 'complete'], ...same)
      : first.kind === 'crashed' && first.reason === ''
        ? inferred('crashed', sentence, ['complete'], ...same)
        : shown(kind, sentence, same);
  return withAdvice(
    { ...found, event },
    ADVISED.includes(kind) && !isTransientLinkError(first) ? explanationFor(first)?.next : undefined,
  );
};

/** Converts events to statements. Repeated events are merged until a server changes its role. */
export const eventStatements = (history: LogHistory, events: readonly LogEvent[]): readonly LogStatement[] => {
  let open = new Map<string, [LogEvent, ...LogEvent[]][]>();
  const groups: [LogEvent, ...LogEvent[]][] = [];
  for (const event of events) {
    const [kind, sentence] = sentenceOf(history, event, '') ?? [];
    if (kind === undefined || sentence === undefined) continue;
    if (event.kind === 'role' && event.change !== 'unchanged')
      open = new Map(
        [...open].filter(
          ([, [group]]) =>
            group !== undefined &&
            event.atMs - group[0].atMs < TOGETHER_MS &&
            group[0].kind !== 'role' &&
            group[0].node !== event.node,
        ),
      );
    const words = kind === 'overflowed' ? '' : renderMessage(sentence);
    const key = `${kind} ${isImplied(event)} ${SHARED.includes(kind) ? '' : event.node} ${words}`;
    const known = open.get(key) ?? [];
    const group = known.findLast(
      (one) => event.atMs - one[0].atMs < TOGETHER_MS || one.some(({ node }) => node === event.node),
    );
    if (group !== undefined) group.push(event);
    else open.set(key, [...known, groups[groups.push([event]) - 1] as [LogEvent]]);
  }
  return groups.flatMap((same) => statementOf(history, same));
};

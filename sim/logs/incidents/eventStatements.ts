/**
 * Restates events in sentences, and joins those that several servers log, or one repeats.
 *
 * Always holds: a sentence says only what its own lines say, and begins with the name of a server.
 */
import type { Phrase, Wording } from '../../../engine/core/message.ts';
import { said } from '../../../engine/core/said.ts';
import { MS_PER_SECOND } from '../../../engine/core/units.ts';
import { groupBy } from '../../groupBy.ts';
import { inWords } from '../../text/phrase.ts';
import { amountText } from '../../text/wording.ts';
import type { LogEvent, Logged } from '../history/logEvent.ts';
import type { LogHistory } from '../history/logHistory.ts';
import { type LogStatement, type LogTopic, type ShownKind, about, advised, namesPhrase } from './finding.ts';

type Sentence = readonly [kind: ShownKind, sentence: Phrase, advice?: Phrase | undefined];

/** Servers that notice one fault log it within this time. */
const TOGETHER_MS = 5 * MS_PER_SECOND;
export const UNNAMED = '(unnamed)';

const OF_CAUSE: readonly ShownKind[] = [
  ...(['shutdown', 'crashed', 'diskError', 'slowScript', 'requested', 'overflowed', 'syncFailed'] as const),
  ...(['replicaTimedOut', 'backlog'] as const),
];
const OF_FAILOVER: readonly ShownKind[] = [
  ...(['notElected', 'noGoodReplica', 'notPromoted', 'manualTimedOut', 'endedByTimeout', 'delayed'] as const),
  ...(['resets', 'tilt', 'tooOld', 'voteDenied'] as const),
];

const syncAdvice = (text: string, who: Wording): Phrase | undefined => {
  if (/without any password configured|no password is set/.test(text))
    return said`Its primary has no password. Set requirepass there, or remove masterauth from ${who}.`;
  if (/NOAUTH|WRONGPASS|invalid password|NOPERM/.test(text))
    return said`Set masterauth, and masteruser if there is one, on every data node, including the first primary.`;
  return text.startsWith("Can't handle RDB format")
    ? said`The snapshot is from a newer version than ${who}. Upgrade that replica, and do not let it be promoted before it has synced.`
    : undefined;
};

/** The server's own words, without their full stop. */
const wordsOf = ({ text = '' }: LogEvent): string => text.replace(/\.+$/, '');

const ofProcess = (event: LogEvent, who: Wording): Sentence | null => {
  const text = wordsOf(event);
  switch (event.kind) {
    case 'stopping':
      return ['shutdown', text === '' ? said`${who} was told to shut down.` : said`${who} received ${text}.`];
    case 'shutdownFailed':
      return ['shutdownFailed', said`${who} could not shut down, and kept running.`];
    case 'ended':
      return ['stopped', said`${who} exited.`];
    case 'crashed':
      return [
        'crashed',
        said`${who} logged a fatal error: ${event.reason}.`,
        event.reason.includes('append only file')
          ? said`Back up the AOF, and repair it with redis-check-aof --fix.`
          : undefined,
      ];
    case 'starting':
    case 'sentinelUp':
      return ['restarted', said`${who} started.`];
    case 'truncated':
      return ['truncated', said`${who} cut an incomplete command off the end of its AOF.`];
    case 'MISCONF':
      return [
        'diskError',
        said`${who} could not save its data: ${text}.`,
        /fork: Cannot allocate/.test(text)
          ? said`Set vm.overcommit_memory to 1 on the machine of ${who}, or give it more memory.`
          : said`Check the free disk space, permissions and memory of ${who}.`,
      ];
    case 'writable':
      return ['diskRecovered', said`${who} could save its data again.`];
    case 'slowDisk':
      return ['slowDisk', said`${who} waited over 2 s for an fsync of its AOF.`];
    case 'slowScript':
      return [
        'slowScript',
        said`${who} had been blocked by a script for ${event.forMs} ms.`,
        said`Split the script into shorter ones.`,
      ];
    case 'fileUnsaved':
      return [
        'fileUnsaved',
        said`${who} could not save its configuration file.`,
        event.entry.message.includes('resource busy')
          ? said`Mount the directory of the file instead of the file itself, or ${who} forgets the primary when it restarts.`
          : said`Make the file and its directory writable, or ${who} forgets the primary when it restarts.`,
      ];
    default:
      return null;
  }
};

/** A replica in a cluster is ready as a primary, and reads its role a moment later. */
const ofRole = ({ change, primary, isPrimary, by }: Logged<'role'>, who: Wording, isCluster: boolean): Sentence => {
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
  if (change === 'unchanged') return ['following', said`${who} had ${primary ?? UNNAMED} as the new primary.`];
  return [
    'demoted',
    by === 'client'
      ? said`${who} was made a replica of ${primary ?? UNNAMED} by a client that is not a sentinel.`
      : said`${who} became a replica of ${primary ?? UNNAMED}.`,
  ];
};

const ofReplication = (event: LogEvent, who: Wording, other: Wording): Sentence | null => {
  const text = wordsOf(event);
  switch (event.kind) {
    case 'linkLost':
      return [
        'unlinked',
        text === 'timeout'
          ? said`${who} heard nothing from the primary for repl-timeout.`
          : said`${who} lost the link to the primary.`,
      ];
    case 'connectFailed':
      return ['unlinked', said`${who} could not reach the primary: ${text}.`];
    case 'syncFailed':
      return ['syncFailed', said`${who} could not sync: ${text}.`, syncAdvice(text, who)];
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

const ofDetection = (event: LogEvent, who: Wording, other: Wording): Sentence | null => {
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

const ofFailover = (event: LogEvent, who: Wording, other: Wording): Sentence | null => {
  const text = wordsOf(event);
  switch (event.kind) {
    case 'requested':
      return ['requested', said`${event.receiver ?? event.node} received ${text} from a client.`];
    case 'candidate':
      return ['attempted', said`${who} began a failover.`];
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
        said`Bring the primary back if its data is intact. Otherwise, cluster-replica-validity-factor 0 lets such a replica take over, and loses every write that it lacks.`,
      ];
    default:
      return null;
  }
};

/** Null if the event has no sentence. */
export const sentenceOf = (
  { isCluster, aliases }: LogHistory,
  event: LogEvent,
  who: Wording = event.node,
): Sentence | null => {
  if (event.kind === 'role') return ofRole(event, who, isCluster);
  const other =
    'other' in event && [aliases.likely, aliases.assumed].some((doubtful) => doubtful.has(event.address ?? ''))
      ? said`${event.address ?? ''} (likely ${event.other ?? ''})`
      : ('other' in event && event.other) || UNNAMED;
  return (
    ofProcess(event, who) ??
    ofReplication(event, who, other) ??
    ofDetection(event, who, other) ??
    ofFailover(event, who, other)
  );
};

const SHARED: readonly ShownKind[] = [
  ...(['unlinked', 'suspected', 'failed', 'replicaDown', 'sentinelsDown', 'cleared', 'replicaBack'] as const),
  ...(['agreed', 'announced', 'clusterDown', 'clusterUp', 'following', 'delayed', 'requested'] as const),
];

/** A promotion that its line does not name. */
const isImplied = ({ kind, entry }: LogEvent): boolean =>
  kind === 'promotionSeen' && (entry.name === 'clusterState' || entry.message.includes('reconf-'));

const statementOf = (history: LogHistory, same: readonly [LogEvent, ...LogEvent[]]): readonly LogStatement[] => {
  const [first] = same;
  const [kind, sentence, advice] = sentenceOf(history, first, namesPhrase(same.map(({ node }) => node))) as Sentence;
  const topic: LogTopic = OF_CAUSE.includes(kind) ? 'cause' : OF_FAILOVER.includes(kind) ? 'failover' : 'what';
  const counts = groupBy(same, ({ node }) => node).map((own) =>
    // A leader logs a promotion twice.
    kind === 'announced' ? 1 : own.reduce((sum, { entry }) => sum + entry.count, 0),
  );
  const untilMs = same.reduce((latest, one) => Math.max(latest, one.untilMs), 0);
  const event = { atMs: first.atMs, count: Math.max(...counts), untilMs };
  const { inferred, shown } = about(topic);
  const began =
    first.kind === 'role' && first.change === 'started' && first.isEmpty && first.isPrimary && !history.isCluster;
  const found = began
    ? inferred('started', said`${first.node} was running again as a primary, likely without data.`, ['complete'], first)
    : isImplied(first)
      ? inferred('announced', sentence, [history.isCluster ? 'voteWon' : 'complete'], ...same)
      : shown(kind, sentence, same);
  return advised({ ...found, event }, advice);
};

/** Repeats are joined until a server changes its role. */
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
    const words = kind === 'overflowed' ? '' : inWords(sentence);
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

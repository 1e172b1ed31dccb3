/**
 * Groups log entries by the server that wrote them, and names each server.
 *
 * Invariant: if in doubt, lines are assigned to two servers. Splitting one server only leaves questions open, whereas
 * merging two gives wrong conclusions.
 */
import { MS_PER_SECOND } from '../../../../engine/core/units.ts';
import { groupBy } from '../../../base/groupBy.ts';
import { type Entry, stemOf } from '../read/logCollector.ts';
import { NO_YEAR, hasYear, yearOf, yearsLater } from '../logTime.ts';
import { firstFrom } from '../within.ts';

export interface LoggedNode {
  readonly name: string;
  readonly isSentinel: boolean;
  /** Whether the entries appear to come from several servers, because they show two simultaneous starts or roles. */
  readonly isMixed: boolean;
  /** The addresses of the node's primaries and replicas. */
  readonly peers: ReadonlySet<string | undefined>;
  /** The node's log entries, sorted by time. */
  readonly entries: readonly Entry[];
}

/** A run of consecutive lines from one server's log. */
interface LogSegment {
  readonly stem: string;
  readonly label: string;
  readonly isSentinel: boolean;
  readonly entries: Entry[];
}

const SENTINEL_MESSAGES: readonly string[] = [
  'event',
  'sentinelId',
  'voteSeen',
  'failoverDelayed',
  'failoverRequested',
];
const PEER_MESSAGES: readonly string[] = ['connecting', 'following', 'replicaAsks', 'replicaOnline', 'replicaLost'];
export const START_MESSAGES: readonly string[] = ['starting', 'version', 'clusterId', 'mode', 'initialized'];
const READY_MESSAGES: readonly string[] = ['ready', 'sentinelId'];
export const ELECTION_MESSAGES: readonly string[] = ['electionWon', 'epochWon', 'takeover'];
export const DEMOTION_MESSAGES: readonly string[] = ['demoting', 'following', 'reconfigured'];
export const ROLE_CHANGE_MESSAGES: readonly string[] = [
  'branched',
  'promoted',
  ...ELECTION_MESSAGES,
  ...DEMOTION_MESSAGES,
];

/** Role change messages that a server still logs with the role letter of its former role. */
const ANNOUNCING: readonly string[] = [...ELECTION_MESSAGES, 'reconfigured'];

const firstOf = ({ entries }: LogSegment): Entry => entries[0] as Entry;
const lastOf = ({ entries }: LogSegment): Entry => entries.at(-1) as Entry;

/** Returns the port that a server logs at start-up. Redis 3.2 logs it only in its ready message. */
export const portOf = ({ entries }: Pick<LoggedNode, 'entries'>): string | undefined =>
  entries.find(({ name }) => name === 'mode')?.groups[1] ??
  (entries.find(({ name }) => name === 'ready')?.groups[0] || undefined);

/** Reverses the entries if they are newest first, as log stores list them. */
const oldestFirst = (entries: readonly Entry[]): readonly Entry[] => {
  const trend = groupBy(entries, ({ label }) => label).reduce(
    (total, same) => same.reduce((sum, { ms }, index) => sum + Math.sign(ms - (same[index - 1]?.ms ?? ms)), total),
    0,
  );
  const [ready, start] = [
    entries.findIndex(({ name }) => name === 'ready'),
    entries.findIndex(({ name }) => START_MESSAGES.includes(name)),
  ];
  return trend < 0 || (trend === 0 && ready >= 0 && ready < start) ? entries.toReversed() : entries;
};

/**
 * A log's timestamps may go backwards this many times, and each time is treated as a clock jump. If they go backwards
 * more often, the lines are assumed to be unsorted.
 */
const JUMPS_MAX = 3;
const JUMP_MS_MIN = 250;

/**
 * Keeps log lines in order after a clock was set back, by shifting the later timestamps forward.
 *
 * Timestamps also go backwards where an older log was appended to a newer one, and those lines are not shifted. Such a
 * log is recognised by two signs: it begins before the first line of the input, and no earlier line shows the start of
 * its process.
 */
const withoutJumps = (entries: readonly Entry[], onJump: (entry: Entry) => void): readonly Entry[] => {
  const jumps = entries.filter((entry, index) => {
    const last = entries[index - 1];
    if (last === undefined || entry.ms >= last.ms - JUMP_MS_MIN || entry.followsText) return false;
    return (
      entry.pid === last.pid && (entry.pid > 1 || entry.label !== '') && (entry.role === 'X') === (last.role === 'X')
    );
  });
  const isJump = (entry: Entry): boolean =>
    entry.ms > (entries[0]?.ms ?? 0) ||
    (!START_MESSAGES.includes(entry.name) &&
      entries
        .slice(0, entries.indexOf(entry))
        .some(({ name, pid }) => READY_MESSAGES.includes(name) && pid === entry.pid));
  for (const jump of jumps.length > JUMPS_MAX ? [] : jumps.filter(isJump)) {
    const index = entries.indexOf(jump);
    const shiftMs = (entries[index - 1]?.ms ?? 0) - jump.ms;
    for (const entry of entries.slice(index)) [entry.ms, entry.lastMs] = [entry.ms + shiftMs, entry.lastMs + shiftMs];
    onJump(jump);
  }
  return entries;
};

/** Whether a ready message appears without the start-up lines that must precede it. */
const isReadyWithoutStart = (last: Entry, next: Entry): boolean =>
  next.name === 'ready' && next.ms > last.ms + MS_PER_SECOND && !START_MESSAGES.includes(last.name);

/** The maximum number of entries between a role change message and the first line with the new role letter. */
const CHANGE_ENTRIES_MAX = 3;

/**
 * Whether `next` is from a different server than `open`. An unlabelled file may concatenate logs, and in containers
 * every PID is 1.
 */
const isFromOtherServer = (open: LogSegment, next: Entry): boolean => {
  const last = lastOf(open);
  if (next.label !== '') return false;
  if (!next.followsText) return next.pid <= 1 && next.ms < last.ms - MS_PER_SECOND;
  const isChanging =
    [...START_MESSAGES, ...ROLE_CHANGE_MESSAGES].includes(next.name) ||
    open.entries.slice(-CHANGE_ENTRIES_MAX).some(({ name, role }) => role === last.role && ANNOUNCING.includes(name));
  return next.ms < last.ms || isReadyWithoutStart(last, next) || (next.role !== last.role && !isChanging);
};

const segmentsOf = (ofSource: readonly Entry[]): readonly LogSegment[] => {
  const sentinels = new Set(ofSource.filter(({ name }) => SENTINEL_MESSAGES.includes(name)).map(({ pid }) => pid));
  const isOfSentinel = ({ role, pid }: Entry): boolean => role === 'X' || (role === '' && sentinels.has(pid));
  const served = ofSource
    .filter(({ role }) => role !== 'C')
    .map(({ ms }) => ({ atMs: ms }))
    .sort((a, b) => a.atMs - b.atMs);
  // A server that becomes a daemon logs its first lines under another pid.
  const isFailedStart = ({ name, ms }: Entry): boolean =>
    START_MESSAGES.includes(name) && (firstFrom(served, ms)?.atMs ?? Infinity) > ms + 2 * MS_PER_SECOND;
  return groupBy(ofSource, (entry) => `${entry.pid} ${isOfSentinel(entry)}`).flatMap((same) => {
    const stretches: LogSegment[] = [];
    for (const entry of same) {
      const open = stretches.at(-1);
      if (open !== undefined && (lastOf(open).role === 'C' || !isFromOtherServer(open, entry)))
        open.entries.push(entry);
      else
        stretches.push({
          stem: stemOf(entry.file),
          label: entry.label,
          isSentinel: isOfSentinel(entry),
          entries: [entry],
        });
    }
    return stretches.filter(({ entries }) =>
      entries.some((entry) =>
        entry.role === 'C' ? isFailedStart(entry) : entry.role !== '' || entry.name !== 'routine',
      ),
    );
  });
};

const idOf = ({ entries }: LogSegment): string | undefined =>
  entries.findLast(({ name }) => name === 'sentinelId')?.groups[0];

/**
 * Whether `next` is pasted text with a different sentinel ID than `chain`. A sentinel that loses its configuration file
 * gets a new ID too, but a second sentinel is the more likely explanation.
 */
const isOtherSentinel = (chain: LogSegment, next: LogSegment): boolean =>
  next.label === '' && firstOf(next).followsText && (idOf(chain) ?? idOf(next)) !== (idOf(next) ?? idOf(chain));

/**
 * Whether older lines follow newer lines in a container's log. They may come from another server, or follow a clock
 * jump.
 */
const isOutOfOrder = (older: Entry, newer: LogSegment, { pid, label, file, line }: Entry = lastOf(newer)): boolean =>
  pid === 1 && label === '' && file === older.file && firstOf(newer).line < line && line < older.line;

/** Joins log segments with the same name that belong to one server, across log rotations and restarts. */
const joined = (stretches: readonly LogSegment[]): readonly LogSegment[] => {
  for (const { entries } of stretches) entries.sort((left, right) => left.ms - right.ms);
  const chains: (LogSegment & { port: string | undefined })[] = [];
  for (const next of stretches.toSorted((left, right) => firstOf(left).ms - firstOf(right).ms)) {
    const [first, port] = [firstOf(next), portOf(next)];
    const isRotated = (chain: LogSegment): boolean =>
      lastOf(chain).pid === first.pid && lastOf(chain).file !== first.file && chain.stem === next.stem;
    const isRestart =
      first.label !== '' ||
      next.entries.every(
        ({ name, ms }) => (name === 'routine' || name === 'unresolved') && ms - first.ms < MS_PER_SECOND,
      ) ||
      next.entries
        .filter(({ name }) => name !== 'unresolved')
        .slice(0, 3)
        .some(({ name }) => START_MESSAGES.includes(name) || name === 'sentinelId');
    const recent = chains.slice(-CHAINS_MAX);
    const ended = recent
      .filter((chain) => isRestart && lastOf(chain).ms <= first.ms && (chain.port ?? port) === (port ?? chain.port))
      .filter((chain) => !isOtherSentinel(chain, next) && !isOutOfOrder(firstOf(chain), next));
    // If the earlier log segments never overlap in time, append this segment to the last of them. They may all come
    // from one server whose restarts are missing from the log.
    const isSeries =
      !first.followsText &&
      ended.length === chains.length &&
      ended.slice(1).every((one, index) => firstOf(one).ms >= lastOf(ended[index] as LogSegment).ms);
    const [chain] = ended.length === 1 || (ended.length > 1 && isSeries) ? ended.slice(-1) : recent.filter(isRotated);
    if (chain === undefined) chains.push({ ...next, port });
    else {
      for (const entry of next.entries) chain.entries.push(entry);
      chain.port ??= port;
    }
  }
  for (const { entries } of chains) entries.sort((left, right) => left.ms - right.ms);
  return chains;
};

const CHAINS_MAX = 200;
/** Matches standard input, and file and folder names that do not identify a server. */
const NO_NAME = /^(?:<.*|\.*|pasted?|clipboard|logs?|out(?:put)?|std(?:in|out|err)|nohup|excerpt|untitled|te?mp)$/i;

/** Gives each server the first of its candidate names that is unique. */
const namesOf = (stretches: readonly LogSegment[]): readonly string[] => {
  const choices = stretches.map((stretch): readonly string[] => {
    const { stem, label, isSentinel } = stretch;
    const parts = stem.split('/').filter((part) => !NO_NAME.test(part));
    const paths = parts.map((_, index) => parts.slice(-1 - index).join('/'));
    // If the file name is generic, such as `out2.log`, prefer the name "server" or "sentinel". Use the file's folder or
    // number only if that name is not unique.
    if (NO_NAME.test(stem.replace(/^.*\/|(?<=[a-z])[-_ (]{0,2}\d\d?\)?$/gi, '')))
      paths.unshift(isSentinel ? 'sentinel' : 'server');
    const own = label === '' ? paths : [label, ...paths.map((path) => `${path}/${label}`)];
    const [short = ''] = own;
    const more = [isSentinel ? '/sentinel' : '', `:${portOf(stretch) ?? ''}`, `[${firstOf(stretch).pid}]`];
    return [...own, ...more.filter((end) => end !== ':').map((end) => `${short}${end}`)];
  });
  const takers = new Map<string, number>();
  for (const name of choices.flatMap((names) => [...new Set(names)])) takers.set(name, (takers.get(name) ?? 0) + 1);
  const numbers = new Map<string, number>();
  return choices
    .map((names, index) => {
      const own = names.find((name) => takers.get(name) === 1);
      if (own !== undefined) return own;
      const isShared = stretches[index]?.isSentinel === true && names[0] !== 'sentinel';
      const base = `${names[0]}${isShared ? '/sentinel' : ''}`;
      numbers.set(base, (numbers.get(base) ?? 0) + 1);
      return `${base}#${numbers.get(base)}`;
    })
    .map((name) => (name.endsWith('#1') && numbers.get(name.slice(0, -2)) === 1 ? name.slice(0, -2) : name));
};

/**
 * The number of times that the role letter (M or S) may change without a logged role change. With more changes, the log
 * is assumed to mix several servers.
 */
const FLIPS_MAX = 4;

const isMixed = (entries: readonly Entry[]): boolean => {
  const identities = entries.filter(({ name }) => READY_MESSAGES.includes(name) || name === 'clusterId');
  const isTwin = ({ name, ms, role, message }: Entry, index: number): boolean => {
    const last = identities[index - 1];
    return (
      last?.name === name &&
      ms - last.ms < JUMP_MS_MIN &&
      (name === 'ready' ? role !== last.role : message !== last.message)
    );
  };
  const letters = entries.filter(({ role }) => role === 'M' || role === 'S');
  const flips = letters.filter(({ role }, index) => role !== (letters[index - 1]?.role ?? role)).length;
  const changes = entries.filter(({ name }) => [...ROLE_CHANGE_MESSAGES, 'starting', 'linkLost'].includes(name)).length;
  return identities.some(isTwin) || flips > FLIPS_MAX + 2 * changes;
};

/**
 * Groups entries by server, and returns the data nodes first. Lines without a year take the year of the other lines.
 */
export const loggedNodes = (entries: readonly Entry[], onJump: (entry: Entry) => void): readonly LoggedNode[] => {
  const dated = entries.find(({ ms }) => hasYear(ms));
  for (const entry of entries)
    if (dated !== undefined && !hasYear(entry.ms)) {
      const shiftMs = yearsLater(entry.ms, yearOf(dated.ms) - NO_YEAR) - entry.ms;
      entry.ms += shiftMs;
      entry.lastMs += shiftMs;
    }
  const stretches = groupBy(entries, ({ file }) => file).flatMap((ofFile) => {
    const ordered = oldestFirst(ofFile);
    // Do not look for clock jumps in newest-first input, which a log store has sorted by its own clock.
    return groupBy(ordered, ({ label }) => label).flatMap((own) =>
      segmentsOf(ordered === ofFile ? withoutJumps(own, onJump) : own),
    );
  });
  const servers = groupBy(stretches, ({ stem, label, isSentinel }) => `${label || stem}\n${isSentinel}`).flatMap(
    joined,
  );
  const names = namesOf(servers);
  return servers
    .map(({ isSentinel, entries: own }, index) => ({
      name: names[index] ?? '',
      isSentinel,
      isMixed: isMixed(own),
      peers: new Set(own.filter(({ name }) => PEER_MESSAGES.includes(name)).map(({ groups }) => groups[0])),
      entries: own,
    }))
    .sort((a, b) => Number(a.isSentinel) - Number(b.isSentinel) || (a.name < b.name ? -1 : 1));
};

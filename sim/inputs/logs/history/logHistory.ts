/** The events of all logs on a common clock, indexed for the queries that incident analysis needs. */
import { MS_PER_DAY } from '../../../../engine/core/units.ts';
import { groupBy } from '../../../base/groupBy.ts';
import {
  type Aliases,
  CLUSTER_MESSAGES,
  aliasesOf,
  claimByElimination,
  claimByTime,
  nodeLogEntries,
} from './aliases.ts';
import { type Clock, clocksOf } from './clocks.ts';
import { DataNodeLog } from './dataNodeLog.ts';
import { withFailedStarts } from './failedStarts.ts';
import type { GivenSettings } from '../read/givenSettings.ts';
import type { Entry } from '../read/logCollector.ts';
import {
  type LogEvent,
  type Logged,
  affectedServer,
  isKind,
  isMarkedDown,
  isRefusal,
  isRoleChange,
} from './logEvent.ts';
import { type LoggedNode, START_MESSAGES, loggedNodes } from './loggedNodes.ts';
import { timeOfDayMs } from '../logTime.ts';
import { ServerStates } from './serverStates.ts';
import { maySucceed, setupIn } from './setup.ts';
import { SentinelLog } from './sentinelLog.ts';
import { firstFrom, lastUpTo, within } from '../within.ts';

const indexed = (
  events: readonly LogEvent[],
  keyOf: (event: LogEvent) => string,
): ReadonlyMap<string, readonly LogEvent[]> => new Map(groupBy(events, keyOf).map((same) => [keyOf(same[0]), same]));

const redacted = (entries: readonly Entry[], given: GivenSettings): readonly Entry[] => {
  const clean = given.redactor();
  return entries.map((entry) => {
    const message = clean(entry.message);
    return message === entry.message ? entry : { ...entry, message, groups: entry.groups.map(clean) };
  });
};

const PRELUDE_MS = 200;
const LOOKAHEAD = 20;
/** The sentinels announce a promotion within this time. */
const ANNOUNCED_MS_MAX = 60_000;

/**
 * Evidence that a server did not log some event during a period. `around` holds the server's log events just before and
 * just after the period. The evidence is valid only if the log has no gaps.
 */
export interface Absence {
  readonly around: readonly [LogEvent, LogEvent];
}

export class LogHistory {
  readonly nodes: readonly LoggedNode[];
  readonly aliases: Aliases;
  readonly clocks: ReadonlyMap<LoggedNode, Clock>;
  readonly given: GivenSettings;
  /** The events of all servers, sorted by time. */
  readonly events: readonly LogEvent[];
  readonly isCluster: boolean;
  /** Whether the logs show an automatic failover mechanism: sentinels or a cluster. */
  readonly hasWatchers: boolean;
  readonly endMs: number;
  /** The lines at which a clock was set back. */
  readonly jumps: Entry[] = [];
  readonly states: ServerStates;
  /**
   * For each server, the events that show whether its peers saw it as down: it refused a peer's connection, a peer
   * marked it as down, or a peer cleared that mark.
   */
  readonly signsOfFailure: ReadonlyMap<string, readonly LogEvent[]>;
  private readonly setup: ReadonlySet<LogEvent>;
  private readonly byNode: ReadonlyMap<string, readonly LogEvent[]>;
  private readonly byKind: ReadonlyMap<string, readonly LogEvent[]>;
  private readonly byNodeAndKind: ReadonlyMap<string, readonly LogEvent[]>;

  constructor(entries: readonly Entry[], given: GivenSettings) {
    this.given = given;
    this.nodes = loggedNodes(redacted(entries, given), (entry) => this.jumps.push(entry));
    // Skip logs that mix several data nodes, whose roles and links would be confused. A mixed sentinel log is still
    // usable.
    const usable = this.nodes.filter(({ isMixed, isSentinel }) => isSentinel || !isMixed);
    this.aliases = aliasesOf(usable, given);
    this.clocks = clocksOf(usable, this.aliases);
    for (const [node, { aheadMs }] of this.clocks)
      for (const entry of node.entries) {
        entry.ms -= aheadMs;
        entry.lastMs -= aheadMs;
      }
    const all = nodeLogEntries(usable);
    claimByTime(this.aliases, all);
    claimByElimination(this.aliases, all);
    const decoded = this.nodes.flatMap((node) => withFailedStarts(this.decode(node))).sort((a, b) => a.atMs - b.atMs);
    this.events = withLaterNames(withPredecessors(decoded));
    this.byNode = indexed(this.events, ({ node }) => node);
    this.byKind = indexed(this.events, ({ kind }) => kind);
    this.byNodeAndKind = indexed(this.events, ({ node, kind }) => `${kind} ${node}`);
    const signs = this.events.filter((event) => isRefusal(event) || isMarkedDown(event) || event.kind === 'cleared');
    this.signsOfFailure = indexed(signs, (event) => (isRefusal(event) ? event.subject : affectedServer(event)));
    this.isCluster = all.some(({ entry }) => CLUSTER_MESSAGES.includes(entry.name) || entry.groups[0] === 'cluster');
    this.hasWatchers = this.isCluster || this.nodes.some(({ isSentinel }) => isSentinel);
    this.endMs = this.events.reduce((latest, { untilMs }) => Math.max(latest, untilMs), 0);
    const fresh = groupBy(this.nodes, ({ entries: [first] }) => `${first?.file} ${first?.label}`).flatMap((same) =>
      same.filter((node) => !same.slice(0, LOOKAHEAD).some((other) => maySucceed(node, other))),
    );
    this.setup = new Set(fresh.flatMap(({ name }) => setupIn(this.of(name))));
    this.states = new ServerStates(this);
  }

  isSetup(event: LogEvent): boolean {
    return this.setup.has(event);
  }

  /** Returns the events of one kind, for `node` or for all nodes. */
  all<Kind extends LogEvent['kind']>(kind: Kind, node?: string): readonly Logged<Kind>[] {
    const events = node === undefined ? this.byKind.get(kind) : this.byNodeAndKind.get(`${kind} ${node}`);
    return (events ?? []) as readonly Logged<Kind>[];
  }

  between<Kind extends LogEvent['kind']>(
    kind: Kind,
    fromMs: number,
    toMs: number,
    node?: string,
  ): readonly Logged<Kind>[] {
    return within(this.all(kind, node), fromMs, toMs);
  }

  /** Returns the events that a node logged, or an empty list if its log was not given. */
  of(node: string): readonly LogEvent[] {
    return this.byNode.get(node) ?? [];
  }

  /** Whether a node's log spans the whole period from `fromMs` to `toMs`. */
  covers(node: string, fromMs: number, toMs: number): boolean {
    const events = this.of(node);
    return (events[0]?.atMs ?? Infinity) <= fromMs && (events.at(-1)?.untilMs ?? -Infinity) >= toMs;
  }

  /**
   * Returns evidence that a node logged no event of the given `kinds` in a period. Returns null if the node logged such
   * an event, or if its log does not span the period.
   */
  absent(kinds: readonly LogEvent['kind'][], node: string, fromMs: number, toMs: number): Absence | null {
    const events = this.of(node);
    const [before, last] = [lastUpTo(events, fromMs), lastUpTo(events, toMs)];
    const after =
      firstFrom(events, Math.max(fromMs, toMs)) ?? (last !== undefined && last.untilMs >= toMs ? last : undefined);
    const isAbsent = kinds.every((kind) => this.between(kind, fromMs, toMs, node).length === 0);
    return before !== undefined && after !== undefined && isAbsent ? { around: [before, after] } : null;
  }

  /**
   * Returns the time at which a sentinel's "Next failover delay" ends, corrected for the sentinel's clock offset.
   * Returns NaN if the log line gives no time.
   */
  delayEndOf({ node, atMs, text = '' }: LogEvent): number {
    const aheadMs = [...this.clocks].find(([{ name }]) => name === node)?.[1].aheadMs ?? 0;
    return atMs + timeOfDayMs(text) - ((atMs + aheadMs) % MS_PER_DAY);
  }

  /** Whether the clock offset between two nodes is known, so that their log timestamps can be compared. */
  areAligned(one: string, other: string): boolean {
    const [left, right] = [one, other].map((name) => [...this.clocks].find(([node]) => node.name === name)?.[1].group);
    return left === right;
  }

  /** Whether a node was a primary at `atMs` according to its own log, or null if the log does not show it. */
  isPrimaryAt(node: string, atMs: number): boolean | null {
    const last = lastUpTo(this.of(node), atMs);
    if (last === undefined) return firstFrom(this.of(node), atMs)?.asPrimary ?? null;
    return last.kind === 'role' ? last.isPrimary : last.asPrimary;
  }

  private decode(node: LoggedNode): readonly LogEvent[] {
    const [first, untilMs] = [node.entries[0] as Entry, node.entries.at(-1)?.lastMs ?? 0];
    if (node.isMixed && !node.isSentinel)
      return [
        {
          kind: 'mixed',
          node: node.name,
          atMs: first.ms,
          untilMs,
          event: first.line,
          entry: first,
          subject: '',
          asPrimary: null,
        },
      ];
    const log = node.isSentinel ? new SentinelLog(node, this.aliases) : new DataNodeLog(node, this.aliases);
    return node.entries.flatMap((entry, index) => {
      // A starting server may log a warning before its banner. Do not take that as evidence that the previous process
      // was alive.
      const next = node.entries[index + 1];
      const preludeMs =
        entry.name === 'routine' && START_MESSAGES.includes(next?.name ?? '') ? (next?.ms ?? 0) - PRELUDE_MS : Infinity;
      if (entry.ms > preludeMs || (node.isMixed && [...START_MESSAGES, 'sentinelId'].includes(entry.name))) return [];
      const unannounced = log.follow(index);
      const origin = {
        node: node.name,
        atMs: entry.ms,
        untilMs: entry.lastMs > preludeMs ? entry.ms : entry.lastMs,
        event: entry.line,
        entry,
      };
      const isStarting = log instanceof DataNodeLog && log.isStartingAt(index);
      const before = { asPrimary: log.isPrimary, subject: log.subject, isStarting };
      return [...unannounced, ...log.decode(index)].map((happening): LogEvent => ({
        ...origin,
        ...before,
        ...happening,
      }));
    });
  }
}

/**
 * Fills in the primary that promotions and sentinel events concern. Their lines may omit it, or name it differently
 * from other logs.
 */
const withPredecessors = (events: readonly LogEvent[]): readonly LogEvent[] => {
  const witnesses = events.filter(({ kind }) => kind === 'selected' || kind === 'promotionSeen' || kind === 'switched');
  const demotions = events.filter(isRoleChange('demoted'));
  const verdicts = events.filter(({ kind }) => kind === 'failed' || kind === 'toldFailed');
  return events.map((event, index) => {
    if (event.subject === '' && event.monitored !== undefined) {
      const named = events
        .slice(index, index + LOOKAHEAD)
        .find(
          ({ node, subject, monitored }) =>
            node === event.node && subject !== '' && (event.monitored || monitored) === monitored,
        );
      return { ...event, subject: named?.subject ?? '' };
    }
    if (!isRoleChange('promoted')(event)) return event;
    const { node, atMs } = event;
    const witness = within(witnesses, atMs - 5000, atMs + ANNOUNCED_MS_MAX).find(
      (candidate) => 'other' in candidate && candidate.other === node,
    );
    const [failed, ...others] = new Set(within(verdicts, atMs - ANNOUNCED_MS_MAX, atMs).map(({ subject }) => subject));
    const demotion = within(demotions, atMs - 5000, atMs + 10 * ANNOUNCED_MS_MAX).find(
      ({ primary }) => primary === node,
    );
    const guess = (others.length === 0 ? failed : undefined) ?? demotion?.node ?? '';
    return { ...event, subject: witness?.subject ?? (event.subject || guess) };
  });
};

/** Fills in the primary of a replica's earlier events, if its log names that primary only later. */
const withLaterNames = (events: readonly LogEvent[]): readonly LogEvent[] => {
  const [primaries, dials] = [new Map<string, string>(), new Map<string, LogEvent>()];
  const namesPrimary = isKind('connectFailed', 'resumeAsked', 'syncBegan', 'synced');
  return events
    .toReversed()
    .map((event) => {
      const { node, kind, subject, entry } = event;
      // Repeated connection failures are merged into one event, which has the time of the first failure. That time may
      // precede the first "Connecting" line, which names the primary.
      const dial = kind === 'connectFailed' ? dials.get(node) : undefined;
      if (kind === 'connecting') dials.set(node, event);
      if (subject === '' && dial !== undefined && dial.atMs <= event.untilMs) primaries.set(node, dial.subject);
      if (subject !== '' && (namesPrimary(event) || isRoleChange('promoted')(event))) primaries.set(node, subject);
      else if (kind === 'role' || kind === 'starting') primaries.delete(node);
      return subject === '' && entry.role === 'S' ? { ...event, subject: primaries.get(node) ?? '' } : event;
    })
    .toReversed();
};

/** Builds the timeline of a log report: a short label for each event of each server, with repeats merged. */
import type { Phrase } from '../../../engine/core/message.ts';
import { said } from '../../../engine/core/said.ts';
import { type Statement, statement } from '../../model/results/outcome.ts';
import { amountText } from '../../base/text/formatValues.ts';
import type { LogLocation } from './read/givenSettings.ts';
import { type LogEvent, type Logged, isRefusal } from './history/logEvent.ts';

/** An event of one server, with its repeats. */
export interface TimelineRow extends Statement, LogLocation {
  readonly node: string;
  /** The kind of event, such as `suspected` or `synced`. */
  readonly kind: string;
  /** Whether the event is good, neutral or bad, which determines the row's colour. */
  readonly tone: 'good' | 'neutral' | 'bad';
  readonly atMs: number;
  /** How many times the server logged this event, including the first. */
  count: number;
  /** The time at which the server last logged this event. */
  untilMs: number;
}

const roleLabel = ({ change, isPrimary, isEmpty, primary }: Logged<'role'>): Phrase => {
  if (change === 'promoted') return said`promoted`;
  if (change === 'demoted') return said`demoted, replicates from ${primary ?? '?'}`;
  if (change === 'unchanged') return said`replicates from ${primary ?? '?'}`;
  return !isPrimary ? said`ready as a replica` : isEmpty ? said`ready as a primary, empty` : said`ready as a primary`;
};

const failoverLabel = (event: LogEvent): Phrase | null => {
  const other = 'other' in event ? (event.other ?? '') : '';
  switch (event.kind) {
    case 'suspected':
      return said`SDOWN ${other}`;
    case 'cleared':
      return said`${other} is back`;
    case 'agreed':
      return said`ODOWN ${other}`;
    case 'failed':
    case 'toldFailed':
      return said`FAIL ${other}`;
    case 'rebooted':
      return said`${other} has restarted`;
    case 'requested':
      return event.receiver === undefined ? said`gets ${event.text ?? ''}` : said`pauses writes for ${event.receiver}`;
    case 'candidate':
      return event.epoch === 0 ? said`candidate` : said`candidate in epoch ${event.epoch}`;
    case 'voted':
      return event.candidate === event.node ? null : said`votes for ${event.candidate}`;
    case 'voteDenied':
      return said`denies ${other} its vote`;
    case 'elected':
      return said`elected`;
    case 'notElected':
      return said`not elected`;
    case 'noGoodReplica':
      return said`finds no good replica`;
    case 'timedOut':
      return said`failover timed out`;
    case 'endedByTimeout':
      return said`ends the failover by timeout`;
    case 'tooOld':
      return said`data too old for an election`;
    case 'selected':
      return said`selects ${other}`;
    case 'promotionSeen':
      return event.instance === undefined ? null : said`sees ${other} promoted`;
    case 'switched':
      return said`switches to ${other}`;
    case 'converted':
      return said`demotes ${other}`;
    case 'reset':
      return said`is reset`;
    case 'tilt':
      return said`enters TILT`;
    case 'tiltEnded':
      return said`leaves TILT`;
    case 'unresolved':
      return said`cannot resolve ${event.text ?? ''}`;
    case 'clusterDown':
      return said`cluster down`;
    case 'clusterUp':
      return said`cluster up`;
    default:
      return null;
  }
};

/** Returns an event's timeline label, or null to omit the event. `nodes` are the servers whose logs were given. */
const labelOf = (event: LogEvent, nodes: ReadonlySet<string>): Phrase | null => {
  const primary = event.subject || said`its primary`;
  switch (event.kind) {
    case 'starting':
    case 'sentinelUp':
      return said`starts`;
    case 'role':
      return roleLabel(event);
    case 'stopping':
      return said`shuts down`;
    case 'shutdownFailed':
      return said`cannot shut down, and keeps running`;
    case 'ended':
      return said`exits`;
    case 'crashed':
      return said`fatal error`;
    case 'MISCONF':
    case 'fileUnsaved':
      return said`cannot save`;
    case 'writable':
      return said`saves again`;
    case 'slowDisk':
      return said`slow fsync`;
    case 'slowScript':
      return said`slow script`;
    case 'linkLost':
      return said`loses ${primary}`;
    case 'connectFailed':
      return isRefusal(event) ? said`refused by ${primary}` : said`cannot reach ${primary}`;
    case 'syncBegan':
      return said`full sync from ${primary}`;
    case 'syncFailed':
      return said`sync failed`;
    case 'discarded':
      return said`discards its data`;
    case 'synced':
      return event.isFull ? said`in sync` : said`in sync, by partial resync`;
    case 'replicaLost':
      return said`loses ${event.other}`;
    case 'replicaTimedOut':
      return said`${event.other} timed out`;
    case 'replicaOnline':
      return event.other === '' || nodes.has(event.other) ? null : said`${event.other} is in sync, by a full sync`;
    case 'resumeAccepted':
      return nodes.has(event.other) ? null : said`${event.other} is in sync, by partial resync`;
    case 'overflowed':
      return said`buffer of ${event.other} is full`;
    case 'ahead':
      return said`${event.other} is ${amountText(event.bytes)} ahead`;
    default:
      return failoverLabel(event);
  }
};

const GOOD: readonly string[] = [
  ...['synced', 'replicaOnline', 'resumeAccepted', 'cleared', 'clusterUp', 'writable', 'tiltEnded'],
];
const NEUTRAL: readonly string[] = [
  ...['starting', 'sentinelUp', 'role', 'syncBegan', 'candidate', 'voted', 'elected', 'selected'],
  ...['promotionSeen', 'switched', 'converted', 'requested'],
];
/** The maximum number of different events in a repeating sequence in one server's log. */
const LOOP_LENGTH_MAX = 4;
const LOOP_GAP_MS_MAX = 15 * 60_000;

/** Builds the timeline. A repeat is merged into an earlier row only if no server has done anything new since. */
export const timelineOf = (events: readonly LogEvent[]): readonly TimelineRow[] => {
  const rows: TimelineRow[] = [];
  const nodes = new Set(events.map(({ node }) => node));
  let recent = new Map<string, TimelineRow>();
  for (const event of events) {
    const label = labelOf(event, nodes);
    if (label === null) continue;
    const { node, kind, atMs, untilMs, entry } = event;
    const words = statement(label);
    const key = `${node} ${words.text}`;
    const same = recent.get(key);
    if (same !== undefined && atMs - same.untilMs < LOOP_GAP_MS_MAX) {
      same.count += entry.count;
      same.untilMs = untilMs;
      continue;
    }
    const tone = GOOD.includes(kind) ? 'good' : NEUTRAL.includes(kind) ? 'neutral' : 'bad';
    const row = {
      ...words,
      node,
      kind,
      tone,
      atMs,
      untilMs,
      count: entry.count,
      file: entry.file,
      line: entry.line,
    } as const;
    const isLooping = [...recent.values()].some(({ count }) => count > 1);
    if (isLooping || recent.size >= LOOP_LENGTH_MAX * nodes.size || CHANGES.includes(kind)) recent = new Map();
    if (!CHANGES.includes(kind)) recent.set(key, row);
    rows.push(row);
  }
  return rows;
};

/**
 * The kinds of log events that always get their own timeline row. After one of them, a repeated event starts a new row
 * instead of being merged into an earlier one.
 */
const CHANGES: readonly string[] = ['starting', 'sentinelUp', 'role', 'switched', 'cleared', 'clusterUp'];

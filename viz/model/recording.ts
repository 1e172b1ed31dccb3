/**
 * Stores a run's trace for the timeline: each record is a row of typed columns, and rare records also keep their
 * details. The details of frequent records (stream bytes, poll replies) are dropped, and are recovered by replaying the
 * run.
 *
 * Invariant: row i is record i + 1 of the trace, a parent's row precedes its children, and times never decrease.
 */
import { withoutAnsi } from '../../sim/base/text/withoutAnsi.ts';
import { ScenarioError } from '../../engine/core/errors.ts';
import { said } from '../../engine/core/said.ts';
import { KIND, KIND_NAMES, type TraceKindName } from '../../sim/base/time/kinds.ts';
import { type Bytes, detach } from '../../engine/core/bytes.ts';
import type { Note } from '../../engine/core/notes.ts';
import type { MessageDecoder } from '../../sim/world/trace/messageDecoder.ts';
import { Contents } from './mechanism/contents.ts';
import { Gauges } from './mechanism/gauges.ts';
import { type ReceivedStream, ReceivedStreams } from './receivedStreams.ts';
import type { Message, Miss } from './story/flights.ts';
import {
  type DataGauge,
  type Gauge,
  SHOWN_EVENTS_MAX,
  type TraceDetail,
  type TraceRecord,
  type TraceSink,
} from '../../sim/base/time/traceEvent.ts';

const ROWS_FIRST = 1 << 16;
const MESSAGES_FIRST = 1 << 14;
/** The maximum number of trace records. A run from an untrusted link could otherwise produce any number. */
export const RECORDS_MAX: number = SHOWN_EVENTS_MAX;
/** The internal events that servers report for every write. Their details are not kept. */
const COMMON_NOTES: ReadonlySet<string> = new Set(['stream', 'write', 'logged']);
/** The kinds of trace record whose details are not kept, because the typed arrays hold all that is needed. */
const PLAIN_KINDS: ReadonlySet<TraceKindName> = new Set<TraceKindName>([
  'segment',
  'timer',
  'invoke',
  'fileSync',
  'window',
  'keepAlive',
]);
/**
 * The maximum number of messages whose first `PAYLOAD_BYTES` are kept. A cluster bus message keeps only 14 bytes, which
 * include its type.
 */
const PAYLOADS_MAX = 200_000;
const PAYLOAD_BYTES = 200;
const BUS_BYTES = 14;
/** The routine messages, whose payloads are not kept because their names are enough. */
const ROUTINE: ReadonlySet<string> = new Set([
  '',
  '+PONG',
  'INFO',
  'MESSAGE',
  'PUBLISH __sentinel__:hello',
  'REPLCONF ACK',
]);
const ADDRESS_OR_ID = /\b(?:[0-9a-f]{40}|[\w.-]{1,253}:\d{1,5})\b/g;
export const NONE = -1;

/** Messages that arrived, in the order of their arrival. */
export interface MessageColumns {
  /** The trace row of each message's arrival. */
  row: Int32Array;
  /** The time at which each message was sent, in simulated microseconds. */
  sentAt: Float64Array;
  from: Uint16Array;
  bytes: Int32Array;
  connection: Int32Array;
  /** The index of each message's decoded text. */
  text: Int32Array;
  /** The position of each accepted message's end in its receiver's stream. */
  end: Float64Array;
}

export interface RowColumns {
  /** The simulated time, in microseconds. */
  at: Float64Array;
  /** The ID of each record's parent, or 0 if it has none. */
  parent: Int32Array;
  kind: Uint8Array;
  /** An index into `words`, giving an instrumentation event's kind, a message's name, or `''`. */
  word: Uint16Array;
  node: Uint16Array;
  a: Float64Array;
  b: Float64Array;
  /** The index into `messages` if the record is a network segment, otherwise `NONE`. */
  message: Int32Array;
}

export class Recording implements TraceSink {
  count = 0;
  messageCount = 0;
  rows: RowColumns = {
    at: new Float64Array(ROWS_FIRST),
    parent: new Int32Array(ROWS_FIRST),
    kind: new Uint8Array(ROWS_FIRST),
    word: new Uint16Array(ROWS_FIRST),
    node: new Uint16Array(ROWS_FIRST),
    a: new Float64Array(ROWS_FIRST),
    b: new Float64Array(ROWS_FIRST),
    message: new Int32Array(ROWS_FIRST),
  };
  messages: MessageColumns = {
    row: new Int32Array(MESSAGES_FIRST),
    sentAt: new Float64Array(MESSAGES_FIRST),
    from: new Uint16Array(MESSAGES_FIRST),
    bytes: new Int32Array(MESSAGES_FIRST),
    connection: new Int32Array(MESSAGES_FIRST),
    text: new Int32Array(MESSAGES_FIRST),
    end: new Float64Array(MESSAGES_FIRST),
  };
  readonly gauges: Gauges = new Gauges();
  readonly contents: Contents = new Contents();
  /** The offsets of the acknowledged writes, by replication ID. */
  readonly acknowledged: Map<string, number[]> = new Map();
  readonly nodes: string[] = [];
  readonly words: string[] = [''];
  private readonly nodeIndex: Map<string, number> = new Map();
  private readonly wordIndex: Map<string, number> = new Map([['', 0]]);
  private readonly details: Map<number, TraceDetail> = new Map();
  private readonly payloads: Map<number, string> = new Map();
  private readonly texts: string[] = [];
  private readonly textIndex: Map<string, number> = new Map();
  protected readonly streams: ReceivedStreams = new ReceivedStreams();
  /** The stream that accepted each message, or null if the message was dropped. */
  private readonly streamOfMessage: (ReceivedStream | null)[] = [];
  private readonly decoder: MessageDecoder | null;
  /** Process names by address and by ID, used by `withNames`. */
  names: ReadonlyMap<string, string> = new Map();
  /** The time after which records, such as those of the final read, are not drawn. */
  shownUntil: number = Infinity;

  /** If `decoder` is null, a message's text is taken from its record, or else is the message's name. */
  constructor(decoder: MessageDecoder | null = null) {
    this.decoder = decoder;
  }

  record(record: TraceRecord): void {
    const { id, at, parent, kind, node, a, b, detail, payload = '' } = record;
    const row = this.count;
    if (id !== row + 1) throw new Error(`record ${id} follows ${row}`);
    if (row === RECORDS_MAX)
      throw new ScenarioError(said`the run has more than ${RECORDS_MAX} events: too many for the web UI`);
    if (row === this.rows.at.length) this.rows = grown(this.rows);
    this.count++;
    this.sample(record);
    const stream = this.streams.follow(record);
    const { rows } = this;
    rows.at[row] = at;
    rows.parent[row] = parent;
    rows.kind[row] = KIND[kind];
    rows.node[row] = this.indexOfNode(node);
    rows.a[row] = a;
    rows.b[row] = b;
    rows.message[row] = NONE;
    let word = '';
    if (detail !== null) {
      if (kind === 'segment') word = this.addMessage(row, detail, payload, stream);
      else if (kind === 'note') word = (detail['note'] as { readonly kind: string }).kind;
      if (kind === 'log') this.details.set(row, { ...detail, message: withoutAnsi(String(detail['message'] ?? '')) });
      else if (!isPlain(kind, word)) this.details.set(row, detail);
    }
    rows.word[row] = this.indexOfWord(word);
  }

  watch(gauge: Gauge): void {
    this.gauges.add(gauge);
  }

  watchData(gauge: DataGauge): void {
    this.contents.add(gauge);
  }

  acknowledge(id: string, offset: number): void {
    const offsets = this.acknowledged.get(id);
    if (offsets === undefined) this.acknowledged.set(id, [offset]);
    else offsets.push(offset);
  }

  /** The first bytes of a message; empty if they were not kept. */
  payload(message: number): string {
    return this.payloads.get(message) ?? '';
  }

  /** Returns a message's decoded text, with addresses and IDs not yet replaced by names. */
  text(message: number): string {
    return this.texts[this.messages.text[message] as number] as string;
  }

  withNames(text: string): string {
    return text.replace(
      ADDRESS_OR_ID,
      (found) => this.names.get(found) ?? (found.includes(':') ? found : found.slice(0, 8)),
    );
  }

  message(index: number): Message {
    const { messages, rows, nodes } = this;
    const row = messages.row[index] as number;
    const miss = this.miss(index);
    return {
      sentAt: messages.sentAt[index] as number,
      at: rows.at[row] as number,
      from: nodes[messages.from[index] as number] as string,
      to: this.nodeName(row),
      word: this.word(row),
      payload: this.payload(index),
      ...(miss !== undefined && { miss }),
    };
  }

  /** Returns how a message missed its receiver, or undefined if the receiver got all of it. */
  miss(index: number): Miss | undefined {
    const stream = this.streamOfMessage[index] as ReceivedStream | null;
    if (stream === null) return 'dropped';
    const bytes = this.messages.bytes[index] as number;
    const unread = (this.messages.end[index] as number) - stream.unreadFrom;
    return bytes > 0 && unread > 0 ? (unread >= bytes ? 'unread' : 'partlyRead') : undefined;
  }

  /** Returns a record's details beyond its columns, or null if it has none or they were not kept. */
  detail(row: number): TraceDetail | null {
    return this.details.get(row) ?? null;
  }

  /** Returns whether a record's details may have been dropped, in which case a replay can recover them. */
  hasDropped(row: number): boolean {
    return isPlain(this.kindName(row), this.word(row));
  }

  /** Returns the row number and `TraceDetail` of each event whose detail was stored, in order. */
  detailed(): IterableIterator<[number, TraceDetail]> {
    return this.details.entries();
  }

  kindName(row: number): TraceKindName {
    return KIND_NAMES[this.rows.kind[row] as number] as TraceKindName;
  }

  nodeName(row: number): string {
    return this.nodes[this.rows.node[row] as number] as string;
  }

  word(row: number): string {
    return this.words[this.rows.word[row] as number] as string;
  }

  /** The first row at or after `at` (virtual microseconds); `count` when there is none. */
  firstAt(at: number): number {
    let low = 0;
    let high = this.count;
    while (low < high) {
      const middle = (low + high) >>> 1;
      if ((this.rows.at[middle] as number) < at) low = middle + 1;
      else high = middle;
    }
    return low;
  }

  /** The end of the time axis. */
  get endAt(): number {
    return this.count === 0 ? 0 : Math.min(this.shownUntil, this.rows.at[this.count - 1] as number);
  }

  /** Returns the index of a node name, assigning a new index on first use. */
  indexOfNode(name: string): number {
    return interned(name, this.nodes, this.nodeIndex);
  }

  /** Samples the state that trace records do not report, such as pod readiness and node contents. */
  protected sample({ at, kind, node, detail }: TraceRecord): void {
    const note = kind === 'note' ? (detail?.['note'] as Note | undefined) : undefined;
    this.gauges.sample(at);
    this.contents.touch(at, node, kind === 'start' || (note?.kind === 'history' && REPLACING.includes(note.reason)));
    if (kind === 'log') this.contents.readLog(at, node, String(detail?.['message']));
    else if (kind === 'power' || kind === 'fault' || kind === 'action') this.contents.touchAll(at);
  }

  private indexOfWord(word: string): number {
    return interned(word, this.words, this.wordIndex);
  }

  private addMessage(row: number, detail: TraceDetail, payload: string, stream: ReceivedStream | null): string {
    const at = this.messageCount;
    if (at === this.messages.row.length) this.messages = grown(this.messages);
    this.messageCount++;
    const { messages } = this;
    messages.row[at] = row;
    messages.sentAt[at] = detail['sent'] as number;
    messages.from[at] = this.indexOfNode(detail['from'] as string);
    messages.bytes[at] = detail['bytes'] as number;
    messages.connection[at] = detail['connection'] as number;
    this.rows.message[row] = at;
    const word = detail['message'] as string;
    const text = this.decoder?.decode(detail, payload) ?? String(detail['text'] ?? word);
    // Copy the text, since a substring would keep the whole payload in memory.
    messages.text[at] = this.textIndex.get(text) ?? interned(detach(text as Bytes), this.texts, this.textIndex);
    messages.end[at] = stream?.accepted ?? 0;
    this.streamOfMessage.push(stream);
    if (!ROUTINE.has(word) && this.payloads.size < PAYLOADS_MAX) this.payloads.set(at, payloadKept(word, payload));
    return word;
  }
}

const REPLACING: readonly string[] = ['start', 'load', 'emptied', 'full-sync'];

/** Returns the prefix of a message's payload that the recording keeps. */
export const payloadKept = (word: string, payload: string): string => {
  const length = word === 'bus' ? BUS_BYTES : PAYLOAD_BYTES;
  return payload.length <= length ? payload : detach(payload.slice(0, length) as Bytes);
};

const isPlain = (kind: TraceKindName, word: string): boolean =>
  PLAIN_KINDS.has(kind) || (kind === 'note' && COMMON_NOTES.has(word));

const interned = (name: string, names: string[], index: Map<string, number>): number => {
  const known = index.get(name);
  if (known !== undefined) return known;
  index.set(name, names.length);
  names.push(name);
  return names.length - 1;
};

type Column = Float64Array | Int32Array | Uint8Array | Uint16Array;

/** Returns a copy of the columns with twice the capacity. */
const grown = <Columns extends { [Name in keyof Columns]: Column }>(columns: Columns): Columns => {
  const larger: Record<string, Column> = {};
  for (const [name, column] of Object.entries<Column>(columns)) {
    const Kind = column.constructor as new (length: number) => Column;
    const next = new Kind(column.length * 2);
    next.set(column);
    larger[name] = next;
  }
  return larger as Columns;
};

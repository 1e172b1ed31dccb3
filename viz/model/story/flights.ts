/**
 * Selects the messages that the web UI's diagram draws: requests, replies, replication, votes and reconfiguration
 * commands. Pings are omitted. In a busy run, requests and replication are sampled at intervals, and replies are
 * omitted.
 *
 * Invariant: the selected messages are sorted by arrival time.
 */
import { SENTINEL_COMMAND } from '../../../engine/protocol/sentinelNames.ts';
import { COMMAND_REPLICAOF, COMMAND_SLAVEOF } from '../../../engine/protocol/wireNames.ts';
import type { Lane, LaneKind } from '../lanes.ts';
import type { Recording } from '../recording.ts';
import { electionText, isSnapshot, replyLine, requestText } from './messageText.ts';
import { SNAPSHOT_TEXT } from '../../../sim/world/trace/messageDecoder.ts';

/** The kinds of drawn message. `protocol` is a key migration, or any other message that a lesson discusses. */
export const FLIGHT_KINDS = ['ask', 'reply', 'copy', 'vote', 'order', 'protocol'] as const;
export type FlightKind = (typeof FLIGHT_KINDS)[number];

/**
 * How a message missed its receiver. `dropped` means that the network or a closed socket refused it. `unread` means
 * that it was discarded before the program got it, and `partlyRead` that this happened to its end.
 */
export type Miss = 'dropped' | 'unread' | 'partlyRead';

/** Returns whether the receiver got nothing of a message. */
export const isMissed = ({ miss }: { readonly miss?: Miss | undefined }): boolean =>
  miss === 'dropped' || miss === 'unread';

export interface Flight {
  /** When the message was sent, in simulated microseconds. `at` is its arrival. */
  readonly sentAt: number;
  readonly at: number;
  readonly from: string;
  readonly to: string;
  readonly kind: FlightKind;
  /** The message's commands or reply, or only their name if the payload was not kept. */
  readonly text: string;
  readonly isError?: true;
  readonly miss?: Miss;
}

/** A message from the trace. `payload` is its first bytes, or empty if they were not kept. */
export interface Message extends Omit<Flight, 'kind' | 'text'> {
  readonly word: string;
  readonly payload: string;
}

/**
 * The approximate maximum number of messages of one kind drawn for each link in a busy run. A run is busy if it has
 * over twice this many in total.
 */
const SAMPLES_MAX = 600;
/** The minimum interval between the sampled messages of a link. */
const DISTANCE_MICROS = 250_000;

const VOTE = `SENTINEL ${SENTINEL_COMMAND.isPrimaryDown}`;
const ORDERS: readonly string[] = [
  COMMAND_REPLICAOF,
  COMMAND_SLAVEOF,
  'multi',
  'failover',
  'cluster failover',
  'cluster replicate',
];
/** Matches messages between data nodes that are not replicated writes: keep-alives, the handshake and replies. */
const NOT_COPIED =
  /^(?:|PING|[-+]\w+|REPLCONF.*|PUBLISH __sentinel__.*|PSYNC|AUTH|SELECT|:|bytes|MASTER|ROLE|integer|array|bulk|null)$/;

/** The messages that a proxy sends on its own behalf, such as health checks. */
const PROXY_CHECKS: readonly string[] = ['', 'bytes', 'PING'];

/** Classifies a message for the diagram, or returns null if it is not drawn. */
export const flightKindOf = (word: string, payload: string, from: LaneKind, to: LaneKind): FlightKind | null => {
  if (word === VOTE) return 'vote';
  if (word === 'bus') return electionText(payload) === '' ? null : 'vote';
  if (word === '' || (word === 'bytes' && from === 'client')) return null;
  if (to === 'client') return from === 'data' || from === 'proxy' ? 'reply' : null;
  if (from === 'client') return to === 'data' || to === 'proxy' ? 'ask' : null;
  if (to !== 'data') return null;
  if (from === 'proxy') return PROXY_CHECKS.includes(word) ? null : 'ask';
  if (from !== 'data') return ORDERS.includes(word.toLowerCase()) ? 'order' : null;
  const isFramed = (word === 'SELECT' || word === 'PING') && requestText(payload) !== '';
  return !NOT_COPIED.test(word) || isFramed || isSnapshot(payload) ? 'copy' : null;
};

const textOf = (kind: FlightKind, { word, payload }: Message): string => {
  if (word === 'bus') return electionText(payload);
  if (kind === 'reply') return payload === '' ? '' : replyLine(payload);
  return kind === 'copy' && isSnapshot(payload) ? SNAPSHOT_TEXT : requestText(payload) || word;
};

/**
 * Returns the messages to draw. `pending` are the messages still in transit. `followed` is a command argument that
 * identifies the lost write that the diagram tracks. Sampling never drops a message that contains it.
 */
export const buildFlights = (
  recording: Recording,
  lanes: readonly Lane[],
  { pending = [], followed }: { readonly pending?: readonly Message[]; readonly followed?: string | undefined } = {},
): readonly Flight[] => {
  const { messageCount, nodes, rows, messages, words } = recording;
  const kinds = new Map(lanes.map(({ name, kind }) => [name, kind]));
  const kindOf = (name: string): LaneKind => kinds.get(name) ?? 'other';
  const kindOfNode = nodes.map(kindOf);
  const alike = new Map<number, { readonly kind: FlightKind; readonly indexes: number[] }>();
  for (let index = 0; index < messageCount; index++) {
    const row = messages.row[index] as number;
    const [from, to] = [messages.from[index] as number, rows.node[row] as number];
    const word = words[rows.word[row] as number] as string;
    const kind = flightKindOf(word, recording.payload(index), kindOfNode[from] as LaneKind, kindOfNode[to] as LaneKind);
    if (kind === null) continue;
    const key = (from * nodes.length + to) * FLIGHT_KINDS.length + FLIGHT_KINDS.indexOf(kind);
    if (!alike.has(key)) alike.set(key, { kind, indexes: [] });
    alike.get(key)?.indexes.push(index);
  }
  const isBusy = [...alike.values()].reduce((sum, { indexes }) => sum + indexes.length, 0) > 2 * SAMPLES_MAX;
  const distance = Math.max(DISTANCE_MICROS, recording.endAt / SAMPLES_MAX);
  const flightOf = (kind: FlightKind, message: Message): Flight => {
    const { sentAt, at, from, to, miss } = message;
    const route = { sentAt, at, from, to, ...(miss !== undefined && { miss }) };
    const text = textOf(kind, message);
    // A migrating key does not use a replication link. Its value is binary, so only the command and key are shown.
    const [moved] = /^RESTORE-ASKING \S+/.exec(text) ?? [];
    if (moved !== undefined) return { ...route, kind: 'protocol', text: moved };
    return { ...route, kind, text, ...(message.payload.startsWith('-') && { isError: true }) };
  };
  const arrived = [...alike.values()].flatMap(({ kind, indexes }) => {
    let lastAt = -Infinity;
    const isKept = (index: number): boolean => {
      const at = rows.at[messages.row[index] as number] as number;
      const isDue = at - lastAt >= distance;
      if (isDue) lastAt = at;
      return isDue || (followed !== undefined && recording.payload(index).includes(`\n${followed}\r`));
    };
    const kept =
      !isBusy || kind === 'vote' || kind === 'order' ? indexes : kind === 'reply' ? [] : indexes.filter(isKept);
    return kept.map((index) => flightOf(kind, recording.message(index)));
  });
  const coming = pending.flatMap((message) => {
    const kind = flightKindOf(message.word, message.payload, kindOf(message.from), kindOf(message.to));
    return kind === null ? [] : [flightOf(kind, message)];
  });
  return [...arrived, ...coming].sort((one, other) => one.at - other.at);
};

/**
 * A few real messages of a run, for the whiteboard: what clients ask, what a primary copies to its replicas, votes, and
 * orders. Of many alike between the same two only some, at a distance; pings and answers not at all.
 *
 * Always holds: flights stand in the order of their arrival.
 */
import { SENTINEL_COMMAND } from '../../../engine/protocol/sentinelNames.ts';
import { COMMAND_REPLICAOF, COMMAND_SLAVEOF } from '../../../engine/protocol/wireNames.ts';
import type { Lane, LaneKind } from '../lanes.ts';
import type { Recording } from '../recording.ts';

export type FlightKind = 'ask' | 'copy' | 'vote' | 'order';
export const FLIGHT_KINDS: readonly FlightKind[] = ['ask', 'copy', 'vote', 'order'];

export interface Flights {
  /** Virtual microseconds of its arrival. */
  readonly at: ArrayLike<number>;
  /** Places in `RunView.nodes`. */
  readonly from: ArrayLike<number>;
  readonly to: ArrayLike<number>;
  /** Places in `FLIGHT_KINDS`. */
  readonly kind: ArrayLike<number>;
}

/** Between two alike. */
const DISTANCE_MICROS = 250_000;
/** However long a run is, two alike have at most so many. */
const ALIKE_MAX = 600;

const VOTE = `SENTINEL ${SENTINEL_COMMAND.isPrimaryDown}`;
const ORDERS: readonly string[] = [
  COMMAND_REPLICAOF,
  COMMAND_SLAVEOF,
  'multi',
  'failover',
  'cluster failover',
  'cluster replicate',
];
/** Between data nodes: what keeps a connection alive, and first words. */
const NOT_COPIED = /^(?:|PING|\+\w+|REPLCONF.*|PSYNC|SELECT|:|bytes|MASTER|ROLE|integer|array|bulk|null|bus)$/;

/** What a proxy sends of its own. */
const OF_CHECKS: readonly string[] = ['', 'bytes', 'PING'];

/** Null: such a message is not drawn. */
export const flightKindOf = (word: string, from: LaneKind, to: LaneKind): FlightKind | null => {
  if (word === VOTE) return 'vote';
  if (from === 'client' && to === 'proxy') return word === '' ? null : 'ask';
  if (to !== 'data') return null;
  if (from === 'proxy') return OF_CHECKS.includes(word) ? null : 'ask';
  if (from === 'client') return word === '' ? null : 'ask';
  if (ORDERS.includes(word.toLowerCase())) return 'order';
  return from === 'data' && !NOT_COPIED.test(word) ? 'copy' : null;
};

export const buildFlights = (recording: Recording, lanes: readonly Lane[]): Flights => {
  const { rows, messages, nodes, words } = recording;
  const kinds = new Map(lanes.map(({ name, kind }) => [name, kind]));
  const kindOfNode = nodes.map((name): LaneKind => kinds.get(name) ?? 'other');
  const distance = Math.max(DISTANCE_MICROS, recording.endAt / ALIKE_MAX);
  const last = new Map<number, number>();
  const found: { readonly at: number; readonly from: number; readonly to: number; readonly kind: number }[] = [];
  for (let message = 0; message < recording.messageCount; message++) {
    const row = messages.row[message] as number;
    const from = messages.from[message] as number;
    const to = rows.node[row] as number;
    const kind = flightKindOf(
      words[rows.word[row] as number] as string,
      kindOfNode[from] as LaneKind,
      kindOfNode[to] as LaneKind,
    );
    if (kind === null) continue;
    const at = rows.at[row] as number;
    const alike = (from * nodes.length + to) * FLIGHT_KINDS.length + FLIGHT_KINDS.indexOf(kind);
    if (at - (last.get(alike) ?? -Infinity) < distance) continue;
    last.set(alike, at);
    found.push({ at, from, to, kind: FLIGHT_KINDS.indexOf(kind) });
  }
  return {
    at: Float64Array.from(found, ({ at }) => at),
    from: Uint16Array.from(found, ({ from }) => from),
    to: Uint16Array.from(found, ({ to }) => to),
    kind: Uint8Array.from(found, ({ kind }) => kind),
  };
};

/**
 * What a client outside the simulation did, as a list of arrivals. Arrivals are its only way in, so the list reproduces
 * the run without the client.
 */
import { type Bytes, isBytes } from '../../../engine/core/bytes.ts';
import { ScenarioError } from '../../../engine/core/errors.ts';
import { said } from '../../../engine/core/said.ts';
import { type Field, made } from '../../schema/field.ts';
import { name } from '../../schema/parameters.ts';
import { readAs } from '../../schema/readField.ts';
import { ANYTHING, count, listOf, record } from '../../schema/stored.ts';

/** Something that an outside client does to one of its connections, which are numbered from 0. */
export type Arrival =
  | readonly [atMicros: number, what: 'connect', connection: number, host: Bytes, port: number]
  | readonly [atMicros: number, what: 'write', connection: number, chunk: Bytes]
  | readonly [atMicros: number, what: 'close' | 'reset' | 'pause' | 'resume', connection: number];

/** Simulated time that passed at full speed, while the client's own clock hardly moved. */
export type Skip = readonly [fromMicros: number, toMicros: number];

/** A client outside the simulation, such as a test in another language or a console. It has a machine of its own. */
export interface OutsideSpec {
  readonly name: string;
  readonly zone: string;
  /** In chronological order. */
  readonly arrivals: readonly Arrival[];
  /**
   * For each arrival, a hash of everything that the client had received by then. A replay in which it receives something
   * else stops there. Without this list, all arrivals happen whatever the replies are.
   */
  readonly heard?: readonly number[];
  /** It does not count as the client's downtime. */
  readonly skipped?: readonly Skip[];
}

export const OUTSIDE_CLIENTS_MAX = 16;
/** Of one client. */
export const ARRIVALS_MAX = 0x40_0000;
const PORT_MAX = 65_535;

const isCount = (value: unknown, max: number = Number.MAX_SAFE_INTEGER): value is number =>
  typeof value === 'number' && Number.isInteger(value) && value >= 0 && value <= max;
const isText = (value: unknown): boolean => typeof value === 'string' && isBytes(value);

const isArrival = (value: unknown): value is Arrival => {
  const [at, what, connection, ...rest]: readonly unknown[] = Array.isArray(value) ? value : [];
  if (!isCount(at) || !isCount(connection, ARRIVALS_MAX)) return false;
  if (what === 'connect') return rest.length === 2 && isText(rest[0]) && isCount(rest[1], PORT_MAX);
  if (what === 'write') return rest.length === 1 && isText(rest[0]);
  return rest.length === 0 && ['close', 'reset', 'pause', 'resume'].includes(String(what));
};

/** Stops at the first wrong one: there may be millions. */
const readArrivals = (value: unknown, path: string): readonly Arrival[] => {
  let lastAt = 0;
  return readAs<unknown[]>(listOf(ANYTHING, ARRIVALS_MAX), value, path).map((arrival, index) => {
    if (!isArrival(arrival)) throw new ScenarioError(said`${path}[${index}]: is not a valid arrival`);
    if (arrival[0] < lastAt) throw new ScenarioError(said`${path}[${index}]: is earlier than the previous arrival`);
    [lastAt] = arrival;
    return arrival;
  });
};

const readSkips = (value: unknown, path: string): readonly Skip[] =>
  readAs<number[][]>(listOf(listOf(count(0, Number.MAX_SAFE_INTEGER), 2), ARRIVALS_MAX), value, path).map(
    ([from = 0, to = 0], index) => {
      if (to <= from) throw new ScenarioError(said`${path}[${index}]: must be a time and a later one`);
      return [from, to];
    },
  );

export const OUTSIDE: Field = record(
  { name: name(''), zone: name(''), arrivals: made('', readArrivals) },
  { heard: listOf(count(0, 0xffff_ffff), ARRIVALS_MAX), skipped: made('', readSkips) },
);

/**
 * Records the socket operations of a client outside the simulation as a list of arrivals. They are its only input to
 * the run, so the list reproduces the run without the client.
 */
import { isBytes } from '../../../engine/core/bytes.ts';
import { ScenarioError } from '../../../engine/core/errors.ts';
import { said } from '../../../engine/core/said.ts';
import { BYTES_PER_MIB } from '../../../engine/core/units.ts';
import { LABEL_LENGTH_MAX, OPAQUE_BYTES_MAX } from '../../world/net/opaqueData.ts';
import { type Field, generated } from '../../base/schema/field.ts';
import { type Parameter, name, text } from '../../base/schema/parameters.ts';
import { readAs } from '../../base/schema/readField.ts';
import { ANYTHING, FLAG, count, listOf, record } from '../../base/schema/stored.ts';
import { PROGRESS } from '../progress.ts';
import {
  type AppNotice,
  type Arrival,
  PLAIN_NOTICES,
  TEXT_NOTICES,
  type SkippedPeriod,
  WORK_RESULTS,
  type WorkResult,
} from '../../model/results/recordings.ts';

export const OUTSIDE_CLIENTS_MAX = 16;
/** The maximum number of recorded socket operations of one external client. */
export const ARRIVALS_MAX = 0x40_0000;
/** The most data that a client's `send` operations may stand for. A replay needs memory for it. */
const SENT_BYTES_MAX = 512 * BYTES_PER_MIB;
const PORT_MAX = 65_535;
const STATUS_MAX = 255;

const isCount = (value: unknown, max: number = Number.MAX_SAFE_INTEGER): value is number =>
  typeof value === 'number' && Number.isInteger(value) && value >= 0 && value <= max;
const isText = (value: unknown): boolean => typeof value === 'string' && isBytes(value);

const isLabel = (value: unknown): boolean =>
  typeof value === 'string' && value.length <= LABEL_LENGTH_MAX && /^[ -~]*$/.test(value);

const NOTICES: ReadonlySet<unknown> = new Set([...TEXT_NOTICES, ...PLAIN_NOTICES]);

export const isNotice = (arrival: Arrival): arrival is AppNotice => NOTICES.has(arrival[1]);

const isArrival = (value: unknown): value is Arrival => {
  const [at, what, connection, ...rest]: readonly unknown[] = Array.isArray(value) ? value : [];
  if (!isCount(at) || !isCount(connection, ARRIVALS_MAX)) return false;
  if (what === 'connect' || what === 'listen' || what === 'dial') {
    const isKnown = (rest.length === 2 && what === 'connect') || (rest.length === 3 && typeof rest[2] === 'boolean');
    return isKnown && isText(rest[0]) && isCount(rest[1], PORT_MAX);
  }
  if (PLAIN_NOTICES.some((name) => name === what)) return rest.length === 0;
  if (NOTICES.has(what))
    return rest.length === 1 && (String(what).endsWith('subscribes') ? isText(rest[0]) : typeof rest[0] === 'string');
  if (what === 'keepAlive') return (rest.length === 1 || rest.length === 3) && rest.every((one) => isCount(one));
  if (what === 'exit') return rest.length === 1 && isCount(rest[0], STATUS_MAX);
  if (what === 'write') return rest.length === 1 && isText(rest[0]);
  if (what === 'send') return rest.length === 2 && isCount(rest[0], OPAQUE_BYTES_MAX) && isLabel(rest[1]);
  return (
    rest.length === 0 && ['close', 'shutdown', 'reset', 'pause', 'resume', 'unlisten', 'trap'].includes(String(what))
  );
};

/** Validates a client's recorded socket operations. Stops at the first invalid one, because there may be millions. */
const readArrivals = (value: unknown, path: string): readonly Arrival[] => {
  let [lastAt, sent] = [0, 0];
  return readAs<unknown[]>(listOf(ANYTHING, ARRIVALS_MAX), value, path).map((arrival, index) => {
    if (!isArrival(arrival)) throw new ScenarioError(said`${path}[${index}]: is not a valid arrival`);
    if (arrival[0] < lastAt) throw new ScenarioError(said`${path}[${index}]: is earlier than the previous arrival`);
    if (arrival[1] === 'send' && (sent += arrival[3]) > SENT_BYTES_MAX)
      throw new ScenarioError(said`${path}[${index}]: is not a valid arrival`);
    [lastAt] = arrival;
    return arrival;
  });
};

const readSkips = (value: unknown, path: string): readonly SkippedPeriod[] =>
  readAs<number[][]>(listOf(listOf(count(0, Number.MAX_SAFE_INTEGER), 2), ARRIVALS_MAX), value, path).map(
    ([from = 0, to = 0], index) => {
      if (to <= from) throw new ScenarioError(said`${path}[${index}]: must be a time and a later one`);
      return [from, to];
    },
  );

const readResults = (value: unknown, path: string): readonly WorkResult[] => {
  let lastAt = 0;
  return readAs<unknown[]>(listOf(ANYTHING, ARRIVALS_MAX), value, path).map((item, index) => {
    const [at, work, word]: readonly unknown[] = Array.isArray(item) ? item : [];
    const result = WORK_RESULTS.find((candidate) => candidate === word);
    if (!isCount(at) || at < lastAt || result === undefined)
      throw new ScenarioError(said`${path}[${index}]: is not a valid result`);
    lastAt = at;
    return [at, readAs<string>(WORK_NAME, work, `${path}[${index}][1]`), result];
  });
};

export const WORK_NAME: Parameter = { ...text('the name of the work, as reports show it'), min: 1 };

export const ARRIVALS: Field = generated('', readArrivals);
export const HEARD: Field = listOf(count(0, 0xffff_ffff), ARRIVALS_MAX);

export const OUTSIDE: Field = record(
  { name: name(''), zone: name(''), arrivals: ARRIVALS },
  {
    hasLatency: FLAG,
    heard: HEARD,
    skipped: generated('', readSkips),
    progress: PROGRESS,
    results: generated('', readResults),
  },
);

/** Parses sizes and rates in scenarios, `faultline.yaml` and command-line options: `20GB`, `30MB/s`, `10Gbit/s`. */
import { type Sentence, said } from '../../../engine/core/said.ts';
import { BYTES_PER_MIB } from '../../../engine/core/units.ts';
import {
  type Field,
  type FieldDescriptions,
  type ObjectField,
  type ValidationContext,
  either,
  needed,
  object,
} from '../../base/schema/field.ts';
import { number, text, whole } from '../../base/schema/parameters.ts';
import { type DatasetSize, SPEED_NAMES, type SpeedName } from './size.ts';

/**
 * A size or a rate: either a number (bytes, or bytes per second) or a string such as `20GB` or `30MB/s`. A GB is 1024
 * MB, as in Redis.
 */
export type Amount = number | string;

/** A dataset size and write rate; see `DatasetSize`. */
export interface WrittenSize {
  readonly data: Amount;
  /** The growth of the replication stream, such as `30MB/s`. Default: 0. */
  readonly writeRate?: Amount;
  /** The number of keys, as a number or a string such as `20M`. */
  readonly keys?: number | string;
  readonly writesPerSecond?: number;
  readonly speeds?: Readonly<Partial<Record<SpeedName, Amount>>>;
}

const AMOUNT = /^(\d{1,15}(?:\.\d{1,9})?) ?([kmgt]?)(bit|bps|i?b?)(\/s)?$/i;
const AMOUNT_MAX = 1024 * 1024 * 1024 * BYTES_PER_MIB;
const KEYS_MAX = 1e12;
const SPEED_MIN = BYTES_PER_MIB;
/** The minimum size of a key in memory, and of a command in the replication stream. */
const ITEM_BYTES_MIN = 16;

/** Parses an amount into bytes. Returns null if it is invalid, or if it is a rate and `isRate` is false. */
export const parseAmount = (amount: Amount, isRate: boolean): number | null => {
  if (typeof amount === 'number') return Math.floor(amount);
  const [, digits, prefix = '', unit = '', perSecond] = AMOUNT.exec(amount.trim()) ?? [];
  // Read `Gb/s` and `Mb/s` as bits, as in network speeds, but `gb` and `mb` as bytes, as in redis.conf.
  const isBits = /^b(?:it|ps)$/i.test(unit) || (/^[KMGT]b$/.test(prefix + unit) && perSecond !== undefined);
  if (digits === undefined || (!isRate && (isBits || perSecond !== undefined))) return null;
  let size = Number(digits) / (isBits ? 8 : 1);
  for (let step = prefix === '' ? 0 : 'kmgt'.indexOf(prefix.toLowerCase()) + 1; step > 0; step--)
    size *= isBits ? 1000 : 1024;
  return size > AMOUNT_MAX ? null : Math.floor(size);
};

/** Parses a key count such as `500000`, `500,000` or `20M`. Returns null if it is invalid. */
const parseKeys = (written: string): number | null => {
  const [, digits, unit = ''] = /^(\d{1,13}(?:\.\d{1,6})?)([km]?)$/i.exec(written.replace(/[,_]/g, '')) ?? [];
  const keys = Math.floor(Number(digits) * ({ k: 1e3, m: 1e6 }[unit.toLowerCase()] ?? 1));
  return keys >= 1 && keys <= KEYS_MAX ? keys : null;
};

/**
 * Converts a user's size settings, such as `data: '20GB'`, to numbers. Calls `wrong` for each invalid field, in which
 * case the result is meaningless.
 */
export const readSize = (written: WrittenSize, wrong: (name: string, what: Sentence) => void): DatasetSize => {
  const read = (name: string, amount: Amount, isRate: boolean, min: number): number => {
    const size = parseAmount(amount, isRate);
    if (size !== null && size >= min) return size;
    if (size !== null) wrong(name, isRate ? said`must be at least 1MB/s` : said`must be at least 1MB`);
    else if (isRate) wrong(name, said`expected a rate such as 30MB/s or 1Gbit/s, got '${amount}'`);
    else wrong(name, said`expected a size such as 500MB or 20GB, got '${amount}'`);
    return Infinity;
  };
  const { writesPerSecond, speeds } = written;
  const keys = typeof written.keys === 'string' ? (parseKeys(written.keys) ?? undefined) : written.keys;
  if (keys === undefined && written.keys !== undefined)
    wrong('keys', said`expected a count such as 500000 or 20M, got '${written.keys}'`);
  const data = read('data', written.data, false, BYTES_PER_MIB);
  const writeRate = read('writeRate', written.writeRate ?? 0, true, 0);
  if (keys !== undefined && data / keys < ITEM_BYTES_MIN) wrong('keys', said`is too many for this dataset size`);
  if (writesPerSecond !== undefined && writeRate / writesPerSecond < ITEM_BYTES_MIN)
    wrong('writesPerSecond', said`is too many for this write rate`);
  const given = SPEED_NAMES.flatMap((name) => {
    const speed = speeds?.[name];
    return speed === undefined ? [] : [[name, read(`speeds.${name}`, speed, true, SPEED_MIN)] as const];
  });
  return {
    data,
    writeRate,
    ...(keys === undefined ? {} : { keys }),
    ...(writesPerSecond === undefined ? {} : { writesPerSecond }),
    ...(given.length === 0 ? {} : { speeds: Object.fromEntries(given) }),
  };
};

const amount = (says: string): Field => {
  const [inBytes, withUnit] = [number('bytes', says, { max: AMOUNT_MAX }), text(says)];
  return either(says, [inBytes, withUnit], (value) => (typeof value === 'number' ? inBytes : withUnit));
};

const count = (says: string): Field => {
  const [plain, withUnit] = [whole('', says, { min: 1, max: KEYS_MAX }), text(says)];
  return either(says, [plain, withUnit], (value) => (typeof value === 'string' ? withUnit : plain));
};

const SPEEDS: FieldDescriptions<NonNullable<WrittenSize['speeds']>> = {
  network: amount('the outgoing network bandwidth of each server (default: 10Gbit/s)'),
  disk: amount("the throughput of each server's disk (default: 250MB/s)"),
  save: amount(
    "how much of its dataset a server's CPU can save to a snapshot per second (default: derived from the average key size)",
  ),
  load: amount(
    "how much of its dataset a server's CPU can load from a snapshot per second (default: derived from the average key size)",
  ),
  write: amount(
    "how many bytes of write commands a server's CPU can execute per second (default: derived from the average write size)",
  ),
  flush: amount(
    "how much of its dataset a server's CPU can free per second (default: derived from the average key size)",
  ),
  fork: amount('how fast a server forks, in bytes of its memory per second (default: 80GB/s)'),
};

const DATA: Field = amount('the memory that all keys use, such as 20GB');

const SIZE_FIELDS: FieldDescriptions<WrittenSize> = {
  data: needed(DATA),
  writeRate: amount('the write rate, measured as the growth of the replication stream, such as 30MB/s (default: 0)'),
  keys: count('the number of keys, such as 20M (default: one for each KB of `data`)'),
  writesPerSecond: whole(
    '',
    'the number of write commands per second (default: `writeRate` divided by the average key size)',
    { min: 1, max: 1e9 },
  ),
  speeds: object('Speeds', 'the network, disk and CPU speeds of each server, each as a rate such as 200MB/s', SPEEDS),
};

/**
 * The schema of a dataset size in which every field is optional, because another source, such as a server's INFO
 * output, supplies the rest. Amounts such as `20GB` are left unparsed.
 */
export const PARTIAL_SIZE: ObjectField = object<Partial<WrittenSize>>('Size', 'the dataset size and write rate', {
  ...SIZE_FIELDS,
  data: DATA,
});

export const SIZE: ObjectField = object<WrittenSize>(
  'Size',
  'the dataset size and write rate to simulate (default: a tiny dataset)',
  SIZE_FIELDS,
  (written, { reject }: ValidationContext) => readSize(written, reject),
);

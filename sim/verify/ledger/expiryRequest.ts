/**
 * Reads what a write command asks of the TTL of its keys or hash fields. Real servers report a command as the client
 * sent it, and the built-in engine reports it as it is replicated, so both forms are read.
 *
 * Source: Redis, "EXPIRE" and "HEXPIRE".
 */
import type { Bytes } from '../../../engine/index.ts';
import { MICROS_PER_MS, MS_PER_SECOND } from '../../../engine/core/units.ts';

export interface ExpiryRequest {
  /** The command's name in lower case. */
  readonly name: string;
  /** Its options in lower case, with a TTL in the form that SET uses. */
  readonly options: readonly string[];
  /** The hash fields that it writes. The options then apply to these, and not to the key. */
  readonly fields: readonly Bytes[];
}

/** Maps each command whose second argument is a TTL to the SET option with the same unit, such as PEXPIRE to PX. */
const UNITS: ReadonlyMap<string, string> = new Map([
  ['setex', 'ex'],
  ['psetex', 'px'],
  ['expire', 'ex'],
  ['pexpire', 'px'],
  ['expireat', 'exat'],
  ['pexpireat', 'pxat'],
]);

/** The commands that list their fields after `FIELDS count`. */
const COUNTS_FIELDS = /^h(?:p?expire(?:at)?|persist|[gs]etex|getdel)$/;

const everyOther = (words: readonly Bytes[]): readonly Bytes[] => words.filter((_, index) => index % 2 === 0);

const optionsOf = (name: string, argv: readonly string[]): readonly string[] => {
  const unit = UNITS.get(name);
  if (unit !== undefined) return [unit, ...argv.slice(2, name.endsWith('setex') ? 3 : undefined)];
  if (name === 'set') return argv.slice(3);
  if (name === 'msetex') return argv.slice(2 + 2 * Number(argv[1]));
  if (name === 'getex' || name === 'increx') return argv.slice(2);
  if (name === 'persist') return [name];
  if (!name.startsWith('restore') || argv[2] === '0') return [];
  return [argv.slice(4).some((word) => word.toLowerCase() === 'absttl') ? 'pxat' : 'px', argv[2] ?? ''];
};

const fieldsOf = (name: string, argv: readonly Bytes[]): readonly Bytes[] => {
  if (name === 'hset' || name === 'hmset') return everyOther(argv.slice(2));
  if (name === 'hdel') return argv.slice(2);
  return name === 'hsetnx' || name.startsWith('hincrby') ? argv.slice(2, 3) : [];
};

export const expiryRequestOf = (argv: readonly Bytes[]): ExpiryRequest => {
  const name = argv[0]?.toLowerCase() ?? '';
  const request = (options: readonly string[], fields: readonly Bytes[]): ExpiryRequest => ({
    name,
    options: options.map((word) => word.toLowerCase()),
    fields,
  });
  if (!COUNTS_FIELDS.test(name)) return request(optionsOf(name, argv), fieldsOf(name, argv));
  const at = argv.findIndex((word, index) => index > 1 && word.toLowerCase() === 'fields');
  const end = at + 2 + Number(argv[at + 1]) * (name === 'hsetex' ? 2 : 1);
  const [listed, others] = [argv.slice(at + 2, end), argv.toSpliced(at, end - at)];
  return name === 'hsetex'
    ? request(others.slice(2), everyOther(listed))
    : request(optionsOf(name.slice(1), others), listed);
};

/** Returns the time that the options ask for, in microseconds, or null if they set no TTL. */
export const requestedTime = (
  options: readonly string[],
): { readonly micros: number; readonly isAbsolute: boolean } | null => {
  const index = options.findIndex((word) => /^[ep]x(?:at)?$/.test(word));
  const unit = options[index];
  if (unit === undefined) return null;
  const micros = Number(options[index + 1]) * MICROS_PER_MS * (unit.startsWith('e') ? MS_PER_SECOND : 1);
  return { micros, isAbsolute: unit.endsWith('at') };
};

/** Whether EXPIRE's options NX, XX, GT and LT allow changing the expiry time from `old` to `wanted`. */
export const isAllowed = (options: readonly string[], old: number, wanted: number): boolean =>
  !options.includes(old === Infinity ? 'xx' : 'nx') && !options.includes(wanted > old ? 'lt' : 'gt');

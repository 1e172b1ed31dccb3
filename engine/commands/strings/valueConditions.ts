/**
 * Conditions on a string's value: IFEQ and IFNE compare the value, IFDEQ and IFDNE its digest. Redis 8.8 accepts them
 * in SET and DELEX. Valkey 9 has SET IFEQ and DELIFEQ. Source: replies of Redis 8.8.0 and Valkey 9.1.0.
 */
import { type Bytes, bytes } from '../../core/bytes.ts';
import { xxh3 } from '../../core/xxh3.ts';
import { ErrorReply, type Reply, WRONG_TYPE, error } from '../../protocol/reply.ts';
import { arityError, isKeyword, readString } from '../arguments.ts';
import { type Call, type CommandRow, type Handler, ONE_KEY } from '../command.ts';

const WORDS = ['ifeq', 'ifne', 'ifdeq', 'ifdne'] as const;
export type ComparisonKeyword = (typeof WORDS)[number];

export interface ValueCondition {
  readonly word: ComparisonKeyword;
  readonly operand: Bytes;
}

const DIGEST_LENGTH = 16;
const WRONG_DIGEST = error('ERR must be exactly 16 hexadecimal characters');
const UNKNOWN = error('ERR Invalid condition. Use IFEQ, IFNE, IFDEQ, or IFDNE');
const NOT_A_STRING = error('ERR Key should be of string type if conditions are specified');

const DEL = bytes('DEL');

export const comparisonKeyword = (argument: Bytes | undefined): ComparisonKeyword | undefined =>
  WORDS.find((word) => isKeyword(argument, word));

const digestOf = (value: Bytes): Bytes => bytes(xxh3(value).toString(16).padStart(DIGEST_LENGTH, '0'));

export const holdsFor = (value: Bytes, { word, operand }: ValueCondition): boolean | ErrorReply => {
  const isAboutDigest = word === 'ifdeq' || word === 'ifdne';
  if (isAboutDigest && operand.length !== DIGEST_LENGTH) return WRONG_DIGEST;
  const isEqual = isAboutDigest ? digestOf(value) === operand.toLowerCase() : value === operand;
  return isEqual === (word === 'ifeq' || word === 'ifdeq');
};

/** Whether a missing key meets the condition. Only the "not equal" conditions match. */
export const isMetByMissingKey = ({ word }: ValueCondition): boolean => word === 'ifne' || word === 'ifdne';

const digest: Handler = (call, argv): Reply => {
  const value = readString(call, argv[1] as Bytes);
  if (value === undefined) return null;
  if (value instanceof ErrorReply) return value;
  call.cost(Math.ceil(value.length / 64));
  return digestOf(value);
};

const delex: Handler = (call, argv): Reply => {
  const key = argv[1] as Bytes;
  if (argv.length !== 2 && argv.length !== 4) return arityError('delex');
  const word = comparisonKeyword(argv[2]);
  const old = call.db.lookupWrite(key)?.value;
  if (old === undefined) return 0;
  if (argv.length === 4) {
    if (typeof old !== 'string') return NOT_A_STRING;
    if (word === undefined) return UNKNOWN;
    const holds = holdsFor(old, { word, operand: argv[3] as Bytes });
    if (holds instanceof ErrorReply) return holds;
    if (!holds) return 0;
    call.propagate([DEL, key]);
  }
  return remove(call, key);
};

const remove = (call: Call, key: Bytes): Reply => {
  call.db.remove(key);
  call.db.notify('g', 'del', key);
  call.changed(1);
  return 1;
};

const delifeq: Handler = (call, argv): Reply => {
  const key = argv[1] as Bytes;
  const old = call.db.lookupWrite(key)?.value;
  if (old !== undefined && typeof old !== 'string') return WRONG_TYPE;
  if (old !== argv[2]) return 0;
  call.propagate([DEL, key]);
  return remove(call, key);
};

export const valueConditionCommands: readonly CommandRow[] = [
  { name: 'digest', arity: 2, flags: ['readonly', 'fast'], keys: ONE_KEY, since: '8.4.0', handler: digest },
  { name: 'delex', arity: -2, flags: ['write', 'fast'], keys: ONE_KEY, since: '8.4.0', handler: delex },
  { name: 'delifeq', arity: 3, flags: ['write', 'fast'], keys: ONE_KEY, since: '9.0.0', handler: delifeq },
];

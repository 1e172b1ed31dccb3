/**
 * INCREX increments a number within bounds, and sets its TTL. A result outside the bounds is rejected, or clamped with
 * SATURATE. The command is propagated as the equivalent SET. Source: replies of Redis 8.8.0.
 */
import { type Bytes, bytes } from '../../core/bytes.ts';
import { INT64_MAX, INT64_MIN, narrow, parseInt64 } from '../../core/integers.ts';
import {
  DoubleReply,
  ErrorReply,
  NOT_AN_INTEGER,
  NOT_A_FLOAT,
  type Reply,
  SYNTAX_ERROR,
  WRONG_TYPE,
  error,
} from '../../protocol/reply.ts';
import { fitsInt64, isKeyword } from '../arguments.ts';
import { type Call, type CommandRow, type Handler, ONE_KEY } from '../command.ts';
import {
  type ExpiryForm,
  deleteAlreadyExpired,
  expiryForm,
  isAlreadyPast,
  msText,
  readExpiry,
  storedMs,
} from '../keys/expireTime.ts';
import {
  LONG_DOUBLE_ZERO,
  type LongDouble,
  addLongDouble,
  longDoubleText,
  negated,
  parseLongDouble,
} from '../longDouble.ts';
import { NO_EXPIRY } from '../../keyspace/entry.ts';

const INFINITE = error('ERR BYFLOAT increment cannot be Infinity');
const REVERSED_BOUNDS = error("ERR LBOUND can't be greater than UBOUND");
const NO_TIME = error('ERR ENX flag requires an expiration');
const TOO_FAR = error('ERR applied increment would overflow');

const SET = bytes('SET');
const KEEPTTL = bytes('KEEPTTL');
const PXAT_WORD = bytes('PXAT');
const ONE = bytes('1');

interface Request {
  isFloat: boolean;
  by: Bytes | null;
  lower: Bytes | null;
  upper: Bytes | null;
  saturates: boolean;
  persists: boolean;
  /** Whether ENX was given, so that the expiry is set only if the key has none. */
  onlyFirst: boolean;
  form: ExpiryForm | null;
  time: Bytes | null;
}

/** Parses the options of INCREX. A repeated option is a syntax error. */
const readRequest = (argv: readonly Bytes[]): Readonly<Request> | ErrorReply => {
  const request: Request = {
    isFloat: false,
    by: null,
    lower: null,
    upper: null,
    saturates: false,
    persists: false,
    onlyFirst: false,
    form: null,
    time: null,
  };
  for (let at = 2; at < argv.length; at++) {
    const word = argv[at] as Bytes;
    const value = argv[at + 1];
    const form = expiryForm(word);
    if (isKeyword(word, 'saturate') && !request.saturates) request.saturates = true;
    else if (isKeyword(word, 'persist') && !request.persists && request.form === null) request.persists = true;
    else if (isKeyword(word, 'enx') && !request.onlyFirst) request.onlyFirst = true;
    else if (value === undefined) return SYNTAX_ERROR;
    else {
      at++;
      if ((isKeyword(word, 'byint') || isKeyword(word, 'byfloat')) && request.by === null) {
        request.by = value;
        request.isFloat = isKeyword(word, 'byfloat');
      } else if (isKeyword(word, 'lbound') && request.lower === null) request.lower = value;
      else if (isKeyword(word, 'ubound') && request.upper === null) request.upper = value;
      else if (form !== undefined && request.form === null && !request.persists) {
        request.form = form;
        request.time = value;
      } else return SYNTAX_ERROR;
    }
  }
  if (request.onlyFirst && request.persists) return SYNTAX_ERROR;
  return request.onlyFirst && request.form === null ? NO_TIME : request;
};

/** The result of an increment. `reply` holds the new value and the amount that was actually added. */
interface Sum {
  readonly text: Bytes;
  readonly reply: readonly [Reply, Reply];
  readonly isRefused: boolean;
}

/** Applies the increment to a key's value. Created before the key lookup, so that arguments are validated first. */
type Adder = (old: Bytes | undefined) => Sum | ErrorReply;

const integerAdder = ({ by, lower, upper, saturates }: Readonly<Request>): Adder | ErrorReply => {
  const step = parseInt64(by ?? ONE);
  if (step === null) return error('ERR Increment is not an integer or out of range');
  const least = lower === null ? INT64_MIN : parseInt64(lower);
  if (least === null) return error('ERR LBOUND is not an integer or out of range');
  const most = upper === null ? INT64_MAX : parseInt64(upper);
  if (most === null) return error('ERR UBOUND is not an integer or out of range');
  if (least > most) return REVERSED_BOUNDS;
  return (old) => {
    const before = old === undefined ? 0n : parseInt64(old);
    if (before === null) return NOT_AN_INTEGER;
    const wanted = before + step;
    const bounded = wanted < least ? least : wanted > most ? most : wanted;
    const isRefused = bounded !== wanted && !saturates;
    const after = isRefused ? before : bounded;
    return fitsInt64(after - before)
      ? { text: bytes(String(after)), reply: [narrow(after), narrow(after - before)], isRefused }
      : TOO_FAR;
  };
};

const isBelow = (left: LongDouble, right: LongDouble): boolean => {
  const difference = addLongDouble(left, negated(right));
  return difference === null ? left.mantissa < 0n : difference.mantissa < 0n;
};

const asDouble = (text: Bytes): Reply => new DoubleReply(Number(text), false, text);

const floatAdder = ({ by, lower, upper, saturates }: Readonly<Request>): Adder | ErrorReply => {
  const step = parseLongDouble(by ?? ONE);
  if (step === null) return error('ERR Increment is not a valid float');
  if (step === 'infinite') return INFINITE;
  const [least, most] = [lower, upper].map((bound) => (bound === null ? 'infinite' : parseLongDouble(bound))) as [
    ReturnType<typeof parseLongDouble>,
    ReturnType<typeof parseLongDouble>,
  ];
  if (least === null) return error('ERR LBOUND is not a valid float');
  if (most === null) return error('ERR UBOUND is not a valid float');
  if (least !== 'infinite' && most !== 'infinite' && isBelow(most, least)) return REVERSED_BOUNDS;
  return (old) => {
    const before = old === undefined ? LONG_DOUBLE_ZERO : parseLongDouble(old);
    if (before === null || before === 'infinite') return NOT_A_FLOAT;
    const wanted = addLongDouble(before, step);
    const bounded =
      wanted === null
        ? null
        : least !== 'infinite' && isBelow(wanted, least)
          ? least
          : most !== 'infinite' && isBelow(most, wanted)
            ? most
            : wanted;
    const isRefused = bounded === null || (bounded !== wanted && !saturates);
    const after = isRefused ? before : bounded;
    const text = longDoubleText(after);
    return {
      text,
      reply: [asDouble(text), asDouble(longDoubleText(addLongDouble(after, negated(before)) ?? LONG_DOUBLE_ZERO))],
      isRefused,
    };
  };
};

const increx: Handler = (call, argv): Reply => {
  const key = argv[1] as Bytes;
  const request = readRequest(argv);
  if (request instanceof ErrorReply) return request;
  const add = request.isFloat ? floatAdder(request) : integerAdder(request);
  if (add instanceof ErrorReply) return add;
  const when = request.form === null ? null : readExpiry(call, request.time as Bytes, request.form, 'increx');
  if (when instanceof ErrorReply) return when;
  const entry = call.db.lookupWrite(key);
  if (entry !== undefined && typeof entry.value !== 'string') return WRONG_TYPE;
  const sum = add(entry?.value as Bytes | undefined);
  if (sum instanceof ErrorReply || sum.isRefused) return sum instanceof ErrorReply ? sum : sum.reply;
  const had = entry !== undefined && entry.expireAtMs !== NO_EXPIRY;
  const sets = when !== null && !(request.onlyFirst && had);
  if (sets && isAlreadyPast(call, when)) {
    if (entry !== undefined) deleteAlreadyExpired(call, key);
    return sum.reply;
  }
  store(call, key, sum.text, request, sets ? when : null, had);
  return sum.reply;
};

const store = (
  call: Call,
  key: Bytes,
  text: Bytes,
  { isFloat, persists }: Readonly<Request>,
  when: bigint | null,
  hadTime: boolean,
): void => {
  const entry = call.db.put(key, text, !persists);
  if (isFloat) entry.form = 'printed';
  call.db.notify('$', isFloat ? 'incrbyfloat' : 'incrby', key);
  call.changed(1);
  if (when !== null) {
    call.db.setExpiry(entry, storedMs(when));
    call.db.notify('g', 'expire', key);
  } else if (persists && hadTime) call.db.notify('g', 'persist', key);
  call.propagate([SET, key, text, ...(when !== null ? [PXAT_WORD, msText(when)] : persists ? [] : [KEEPTTL])]);
};

export const increxCommands: readonly CommandRow[] = [
  { name: 'increx', arity: -2, flags: ['write', 'denyoom', 'fast'], keys: ONE_KEY, since: '8.8.0', handler: increx },
];

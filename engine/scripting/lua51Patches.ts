/**
 * Patches fengari (Lua 5.3) to behave like the Lua 5.1 of Redis: all numbers are doubles and print as `%.14g`, errors
 * name variables as in 5.1, tables can be read-only, and `next` visits array elements in order.
 *
 * Invariant: each replacement is a pure function of its arguments, so it does not matter when or how often the patches
 * are applied. They do modify fengari's own modules, for the whole process.
 * Source: lvm.c, lobject.c and ldebug.c of Lua 5.1, and Redis's read-only tables (lua_enablereadonlytable), for
 * behaviour.
 */
import type { Tagged } from 'fengari/src/lobject.js';
import type { Table } from 'fengari/src/ltable.js';
import type { LuaCall, LuaState, LuaText } from 'fengari/src/luaTypes.js';
import { CLOSURE_SIZE, ENTRY_SIZE, TABLE_SIZE } from './luaMemory.ts';
import { ldebug, lobject, lopcodes, lstate, lstring, ltable, ltm } from './luaModules.ts';
import { LUA53_OPERATORS } from './luaSource.ts';
import { fromLua, toLua } from './luaText.ts';
import { luaNumberText, readNumber } from './numberText.ts';

const READ_ONLY = toLua('Attempt to modify a readonly table');
const TYPE_ERROR = 'attempt to %s a %s value%s';
/** Lua 5.1's message for an invalid capture index. Lua 5.3 appends the index. */
const CAPTURE_ERROR = 'invalid capture index';
const NEAR = '%s near %s';
const TOKEN_KINDS: readonly string[] = ['<eof>', '<name>', '<string>', '<number>', '<integer>'];
const NUMBER_TAG = 3;
const STRING_TAG = 4;
/** The maximum length of a number converted to a string. */
const NUMBER_LENGTH = 24;
/** LUAI_MAXCALLS of Lua 5.1. */
const CALLS_MAX = 20_000;
const STACK_OVERFLOW = toLua('stack overflow');
const JS_STACK_OVERFLOW = 'JS stack overflow';
const TOO_MANY = 'too many %s (limit is %d) in %s';
/** Maps Lua 5.3's error messages for a cyclic metatable chain to those of Lua 5.1. */
const LOOPS: Readonly<Record<string, string>> = {
  "'__index' chain too long; possible loop": 'loop in gettable',
  "'__newindex' chain too long; possible loop": 'loop in settable',
};
const TOO_DEEP = 'chunk has too many syntax levels';
const VARIABLE = /^ \((\w+) '(.*)'\)$/s;

/** Patches fengari to behave like Lua 5.1. Further calls do nothing. */
export const applyLua51Patches = (): void => {
  // The `APPLIED` flag is stored on the patched module, so that this module has no state.
  if (Object.hasOwn(lobject, APPLIED)) return;
  Object.defineProperty(lobject, APPLIED, { value: true });
  makeNumbersDoubles();
  formatLikeLua51();
  guardTables();
  limitCalls();
  countMemory();
  keyStringsByHex();
};

const APPLIED = Symbol('rules of Lua 5.1');

/** Disables Lua 5.3's integer type, so that every operation uses doubles. */
const makeNumbersDoubles = (): void => {
  const { prototype } = lobject.TValue;
  prototype.ttisinteger = (): boolean => false;
  prototype.ttisfloat = prototype.ttisnumber;
  lobject.luaO_tostring = (L, value) => {
    value.setsvalue(lstring.luaS_bless(L, toLua(luaNumberText(value.value as number))));
  };
  lobject.luaO_str2num = (text, into) => {
    // A lexer's buffer may end with a null byte.
    const word = fromLua(text);
    const number = readNumber(word.endsWith('\0') ? word.slice(0, -1) : word);
    if (number === null) return 0;
    into.setfltvalue(number);
    return text.length + 1;
  };
};

/**
 * Formats messages like Lua 5.1: whole numbers have no decimal point, and variables are named as in `attempt to index
 * local 'x' (a nil value)`.
 */
const formatLikeLua51 = (): void => {
  const push = (L: LuaState, format: LuaText, values: readonly unknown[]): LuaText => {
    const message = toLua(formatted(fromLua(format), values));
    const slots = L as { top: number; stack: unknown[] };
    const value = new lobject.TValue(0, null);
    value.setsvalue(lstring.luaS_bless(L, message));
    slots.stack[slots.top++] = value;
    return message;
  };
  lobject.luaO_pushvfstring = push;
  lobject.luaO_pushfstring = (L, format, ...values) => push(L, format, values);
};

const formatted = (format: string, values: readonly unknown[]): string => {
  if (format === TYPE_ERROR) return typeErrorText(values.map(textOf));
  if (format === NEAR) return nearText(textOf(values[0]), textOf(values[1]));
  if (format.startsWith(CAPTURE_ERROR)) return CAPTURE_ERROR;
  if (format === JS_STACK_OVERFLOW) return 'C stack overflow';
  const loop = LOOPS[format];
  if (loop !== undefined) return loop;
  if (format === TOO_MANY && textOf(values[0]) === 'JS levels') return TOO_DEEP;
  let next = 0;
  return format.replace(/%(.)/gs, (_all, kind: string) => {
    if (kind === '%') return '%';
    const value = values[next++];
    if (kind === 'c') return characterText(value as number);
    return typeof value === 'number' ? luaNumberText(value) : textOf(value);
  });
};

/**
 * Converts a format argument to text, up to its first null byte as in C. Token kinds such as `<eof>` are quoted like
 * other tokens.
 */
const textOf = (value: unknown): string => {
  if (!(value instanceof Uint8Array)) return value === null ? '(null)' : String(value);
  const [text = ''] = fromLua(value).split('\0', 1);
  return TOKEN_KINDS.includes(text) ? `'${text}'` : text;
};

/** Builds a Lua 5.1 parser error. Lua 5.3's `syntax error` becomes `'=' expected` or `unexpected symbol`. */
const nearText = (message: string, token: string): string => {
  if (message.endsWith(TOO_DEEP)) return message;
  const expected = message
    .replace(/ \(starting at line \d+\)$/, '')
    .replace(/: syntax error$/, token === "'='" || token === "','" ? ': unexpected symbol' : ": '=' expected");
  return `${expected} near ${token}`;
};

/** Formats a single-character token for an error message. */
const characterText = (code: number): string =>
  code >= 32 && code < 127 ? String.fromCharCode(code) : LUA53_OPERATORS.charAt(code - 1) || `<\\${code}>`;

const typeErrorText = ([operation = '', type = '', variable = '']: readonly string[]): string => {
  const [, kind = '', name = ''] = VARIABLE.exec(variable) ?? [];
  return kind === '' || kind === 'constant'
    ? `attempt to ${operation} a ${type} value`
    : `attempt to ${operation} ${kind} '${name}' (a ${type} value)`;
};

/** Limits the call depth, so that infinite recursion is detected before memory runs out. */
const limitCalls = (): void => {
  const { luaE_extendCI: extend } = lstate;
  lstate.luaE_extendCI = (L) => {
    const depth = (L.ci.depth ?? 0) + 1;
    if (depth > CALLS_MAX) ldebug.luaG_runerror(L, STACK_OVERFLOW);
    const call = extend(L);
    call.depth = depth;
    return call;
  };
};

/**
 * Charges the interpreter's memory account before each instruction that allocates. Also disables the `__len` metamethod
 * of tables, which Lua 5.1 ignores.
 */
const countMemory = (): void => {
  const { OP_CLOSURE, OP_CONCAT, OP_NEWTABLE } = lopcodes.OpCodesI;
  const { luaG_traceexec: trace } = ldebug;
  ldebug.luaG_traceexec = (L) => {
    const { l_base: base, l_code: code, l_savedpc: next } = L.ci;
    const { opcode, B: first, C: last } = code[next - 1] as LuaCall['l_code'][number];
    if (opcode === OP_CONCAT) L.l_G.account?.take(L, joinedLength(L, base + first, base + last));
    else if (opcode === OP_NEWTABLE) L.l_G.account?.take(L, TABLE_SIZE);
    else if (opcode === OP_CLOSURE) L.l_G.account?.take(L, CLOSURE_SIZE);
    // Fengari does not re-enable hooks after an error ends a protected call, which would make the script impossible to
    // interrupt.
    L.allowhook = 1;
    trace(L);
  };
  const { fasttm: findHandler } = ltm;
  ltm.fasttm = (L, metatable, event) => (event === ltm.TMS.TM_LEN ? null : findHandler(L, metatable, event));
};

const joinedLength = ({ stack }: LuaState, first: number, last: number): number => {
  let length = 0;
  for (let stackIndex = first; stackIndex <= last; stackIndex++) {
    const { type, value } = stack[stackIndex] as Tagged;
    length +=
      (type & 15) === STRING_TAG ? (value as { readonly realstring: LuaText }).realstring.length : NUMBER_LENGTH;
  }
  return length;
};

/**
 * Replaces the hex key by which fengari compares strings and looks them up in tables. Fengari omits leading zeros, so
 * some strings collide or sort wrongly. It also appends digit by digit, which takes forty times the memory.
 */
const keyStringsByHex = (): void => {
  const digits = Array.from({ length: 256 }, (_, byte) => byte.toString(16).padStart(2, '0'));
  const keyOf = (text: LuaText): string => {
    if (text.length > KEY_MAX) throw new RangeError('a string is too long for a key');
    if (text.length > SHORT_KEY) return `|${fromLua(toHexDigits(text))}`;
    let key = '|';
    for (const byte of text) key += digits[byte] as string;
    return key;
  };
  Object.defineProperty(lstring.TString.prototype, 'hash', {
    get(this: { readonly realstring: LuaText; digits?: string }): string {
      this.digits ??= keyOf(this.realstring);
      return this.digits;
    },
    // Ignore assignments: fengari's `TString` constructor resets `hash`.
    set: () => {},
  });
};

const toHexDigits = (text: LuaText): LuaText => {
  const out = new Uint8Array(text.length * 2);
  for (let at = 0; at < text.length; at++) {
    const byte = text[at] as number;
    out[at * 2] = digitCode(byte >> 4);
    out[at * 2 + 1] = digitCode(byte & 15);
  }
  return out;
};

const digitCode = (digit: number): number => (digit < 10 ? 48 + digit : 87 + digit);

/** The string length up to which concatenation is the faster way to build a hex key. */
const SHORT_KEY = 40;
/** The length limit of a string that is compared or used as a table key. A longer one raises an out-of-memory error. */
const KEY_MAX = 64 * 1024 * 1024;

const guardTables = (): void => {
  const { luaH_setfrom: setValue, luaH_setint: setByIndex, luaH_next: nextEntry } = ltable;
  ltable.luaH_setfrom = (L, table, key, value) => {
    if (table.isReadOnly === true) ldebug.luaG_runerror(L, READ_ONLY);
    const { size } = table.strong;
    setValue(L, table, key, value);
    if (table.strong.size <= size) return;
    table.arrayEnd = -1;
    // `L` is undefined when the Lua compiler is the caller.
    (L as LuaState | undefined)?.l_G.account?.take(L, ENTRY_SIZE);
  };
  ltable.luaH_setint = (table, key, value) => {
    const { size } = table.strong;
    setByIndex(table, key, value);
    if (table.strong.size > size) table.arrayEnd = -1;
  };
  ltable.luaH_next = (L, table, stackIndex) => nextInOrder(L, table, stackIndex, nextEntry);
};

/**
 * Implements Lua's `next`: visits the indices 1, 2, 3, … first, then the other keys in insertion order. The array
 * length is computed when a traversal begins and cached until a key is added, which Lua forbids during a traversal.
 */
const nextInOrder = (
  L: LuaState,
  table: Table,
  stackIndex: number,
  nextEntry: (L: LuaState, table: Table, stackIndex: number) => boolean,
): boolean => {
  const key = L.stack[stackIndex] as Tagged;
  if (key.type === 0 && (table.arrayEnd ?? -1) < 0) table.arrayEnd = ltable.luaH_getn(table);
  const end = table.arrayEnd ?? 0;
  if (key.type === 0 || isArrayIndex(key, end)) {
    for (let at = key.type === 0 ? 1 : (key.value as number) + 1; at <= end; at++) {
      const value = ltable.luaH_getint(table, at);
      if (value.type === 0) continue;
      put(L, stackIndex, NUMBER_TAG, at);
      put(L, stackIndex + 1, value.type, value.value);
      return true;
    }
    put(L, stackIndex, 0, null);
  }
  while (nextEntry(L, table, stackIndex)) if (!isArrayIndex(L.stack[stackIndex] as Tagged, end)) return true;
  return false;
};

const isArrayIndex = (key: Pick<Tagged, 'type' | 'value'>, end: number): boolean =>
  (key.type & 15) === NUMBER_TAG &&
  (key.value as number) >= 1 &&
  (key.value as number) <= end &&
  Number.isInteger(key.value);

const put = (L: LuaState, stackIndex: number, type: number, value: unknown): void => {
  const slot = L.stack[stackIndex] as { type: number; value: unknown };
  slot.type = type;
  slot.value = value;
};

/** Returns the internal key under which a fengari table stores the field `name`. */
export const keyOfName = (name: string): unknown =>
  (lstring.luaS_bless(null, toLua(name)) as { readonly hash: unknown }).hash;

/** Makes a table read-only, so that scripts cannot modify it in any way. */
export const makeReadOnly = (table: Table): void => {
  table.isReadOnly = true;
};

/** Makes a read-only table writable while `change` runs. */
export const withWritableTable = (table: Table, change: () => void): void => {
  table.isReadOnly = false;
  change();
  table.isReadOnly = true;
};

/**
 * Converts a script's return value to a reply. A table with a field `ok`, `err`, `double`, `map`, `set`, `big_number`
 * or `verbatim_string` becomes that reply type. Any other table becomes an array up to its first nil.
 *
 * Invariant: no value is too deep or too large to handle. Nesting levels are kept in an array, and cannot overflow the
 * JavaScript stack, either here or in code that traverses the reply.
 * Source: script_lua.c of Redis 7.0 (luaReplyToRedisReply), for behaviour.
 */
import type { LuaState } from 'fengari/src/luaTypes.js';
import { type Bytes, bytes } from '../core/bytes.ts';
import { encodeReply } from '../protocol/encode.ts';
import {
  BooleanReply,
  DoubleReply,
  MapReply,
  RawReply,
  type Reply,
  SetReply,
  Status,
  VerbatimReply,
  error,
} from '../protocol/reply.ts';
import { lua } from './luaModules.ts';
import { keyOfName } from './lua51Patches.ts';
import { withoutFinalBreaks } from './luaReplies.ts';
import { C_SLOTS_MAX, pushText, tableAt, textAt } from './luaStack.ts';
import { CountedError } from './scriptEngine.ts';

/** The number of free Lua stack slots that Redis requires before it converts a value. */
const SLOTS_PER_VALUE = 4;
/** The number of Lua stack slots that Redis already uses when it converts the outermost value. */
const SLOTS_BEFORE = 2;
const STACK_LIMIT = error('ERR reached lua stack limit');
const TOO_LARGE = error('ERR not enough memory');
const INTEGER_MIN = -(2n ** 63n);
/** The maximum nesting depth of reply objects. Deeper structures are encoded as RESP in advance. */
const HEIGHT_MAX = 64;
/**
 * The size limit of a reply, slightly below JavaScript's maximum string length. Each value counts as `VALUE_LENGTH`
 * plus its text, because a few million values take seconds to convert.
 */
const WIRE_LENGTH_MAX = 510_000_000;
const VALUE_LENGTH = 200;

const SPECIAL_FIELDS: readonly string[] = ['err', 'ok', 'double', 'big_number', 'verbatim_string', 'map', 'set'];

/** The RESP versions of the client that receives the reply, and of the script (`redis.setresp`). */
export interface RespVersions {
  readonly client: 2 | 3;
  readonly script: 2 | 3;
}

/** Pops the top value of the Lua stack and returns it as a reply. */
export const popReply = (L: LuaState, shape: RespVersions): Reply => {
  const top = lua.lua_gettop(L) - 1;
  const reply = new ReplyConverter(L, shape).take();
  lua.lua_settop(L, top);
  return reply;
};

/** A table whose values are being converted. */
interface Level {
  readonly kind: 'list' | 'map' | 'set';
  readonly parts: Reply[];
  /** The number of Lua stack slots that Redis would use below this table's values. */
  readonly slots: number;
  /** The nesting depth of the table's converted values so far, counting the table itself. */
  height: number;
}

class ReplyConverter {
  private readonly L: LuaState;
  private readonly shape: RespVersions;
  private readonly levels: Level[] = [];
  private length = 0;
  /** The table keys of the special fields (`err`, `ok`, `map`, …) that select a reply type other than an array. */
  private readonly names: readonly unknown[] = SPECIAL_FIELDS.map(keyOfName);

  constructor(L: LuaState, shape: RespVersions) {
    this.L = L;
    this.shape = shape;
  }

  take(): Reply {
    const { levels } = this;
    for (;;) {
      let reply = this.begin();
      while (reply !== undefined) {
        const level = levels.at(-1);
        if (level === undefined) return reply;
        level.parts.push(reply);
        reply = this.advance(level);
      }
      if (this.length > WIRE_LENGTH_MAX) return TOO_LARGE;
    }
  }

  /** Pops and converts the top value. For a table with elements, pushes the first one and returns undefined. */
  private begin(): Reply | undefined {
    const { L } = this;
    const slots = this.slots();
    this.length += VALUE_LENGTH;
    if (slots + SLOTS_PER_VALUE > C_SLOTS_MAX) {
      lua.lua_pop(L, 1);
      return STACK_LIMIT;
    }
    lua.lua_checkstack(L, SLOTS_PER_VALUE + 2);
    const isTable = lua.lua_type(L, -1) === lua.LUA_TTABLE;
    const isList = isTable && !this.hasSpecialField();
    const reply = isList ? null : isTable ? this.simpleTable() : this.scalar();
    if (reply === null && isTable) return this.open(slots, isList);
    if (typeof reply === 'string') this.length += reply.length;
    lua.lua_pop(L, 1);
    return reply;
  }

  /** Returns whether the table on top of the stack has a special field such as `err`. Most tables have none. */
  private hasSpecialField(): boolean {
    const { strong } = tableAt(this.L, -1);
    return this.names.some((name) => strong.has(name));
  }

  private slots(): number {
    const level = this.levels.at(-1);
    if (level === undefined) return SLOTS_BEFORE;
    // While a map's key is converted, its value occupies another stack slot below it.
    return level.slots + (level.kind === 'map' && level.parts.length % 2 === 0 ? 2 : 1);
  }

  private scalar(): Reply {
    const { L, shape } = this;
    switch (lua.lua_type(L, -1)) {
      case lua.LUA_TSTRING:
        return textAt(L, -1);
      case lua.LUA_TNUMBER:
        return integerOf(lua.lua_tonumber(L, -1));
      case lua.LUA_TBOOLEAN: {
        const isTrue = lua.lua_toboolean(L, -1);
        if (shape.script === 3) return new BooleanReply(isTrue);
        return isTrue ? 1 : null;
      }
      default:
        return null;
    }
  }

  /** Converts a table such as `{ok=…}` or `{err=…}` on top of the stack. Returns null for an array, map or set. */
  private simpleTable(): Reply {
    const { L, shape } = this;
    const failure = fieldText(L, 'err');
    if (failure !== null) {
      const text = withoutFinalBreaks(failure).replace(/[\r\n]/g, ' ');
      return field(L, 'ignore_error_stats_update', lua.LUA_TBOOLEAN, () => lua.lua_toboolean(L, -1)) === true
        ? new CountedError(text)
        : error(text);
    }
    const status = fieldText(L, 'ok');
    if (status !== null) return new Status(status.replace(/[\r\n]/g, ' '));
    return (
      field(L, 'double', lua.LUA_TNUMBER, () => doubleReply(lua.lua_tonumber(L, -1), shape)) ??
      field(L, 'big_number', lua.LUA_TSTRING, () => bigNumber(textAt(L, -1) as Bytes, shape)) ??
      field(L, 'verbatim_string', lua.LUA_TTABLE, () => verbatimOnTop(L))
    );
  }

  /** Starts converting the elements of the table on top of the stack. */
  private open(slots: number, isList: boolean): Reply | undefined {
    const { L } = this;
    const kind = isList ? 'list' : this.pushTable('map') ? 'map' : this.pushTable('set') ? 'set' : 'list';
    const level: Level = { kind, parts: [], slots: slots + (kind === 'list' ? 0 : 2), height: 1 };
    this.levels.push(level);
    if (kind !== 'list') lua.lua_pushnil(L);
    return this.advance(level);
  }

  /** Pushes the field `name` of the table on top of the stack. Returns false instead if the field is not a table. */
  private pushTable(name: string): boolean {
    const { L } = this;
    pushRawField(L, name);
    if (lua.lua_type(L, -1) === lua.LUA_TTABLE) return true;
    lua.lua_pop(L, 1);
    return false;
  }

  /** Pushes the table's next value and returns undefined. After the last value, returns the table as a reply. */
  private advance(level: Level): Reply | undefined {
    const { L } = this;
    const { kind, parts } = level;
    if (kind === 'list') {
      if (lua.lua_rawgeti(L, -1, parts.length + 1) !== lua.LUA_TNIL) return undefined;
    } else {
      // After a map's key is converted, its value is already on top of the stack.
      if (kind === 'map' && parts.length % 2 === 1) return undefined;
      if (lua.lua_next(L, -2) !== 0) {
        if (kind === 'set') lua.lua_pop(L, 1);
        lua.lua_pushvalue(L, kind === 'set' ? -1 : -2);
        return undefined;
      }
    }
    // Pop the table and the value above it: the nil that ended the array, or the inner `map` or `set` table.
    lua.lua_pop(L, 2);
    return this.close(level);
  }

  private close({ kind, parts, height }: Level): Reply {
    const { levels, shape } = this;
    levels.pop();
    const reply = kind === 'list' ? parts : kind === 'set' ? new SetReply(parts) : new MapReply(inPairs(parts));
    const isFlattened = height >= HEIGHT_MAX;
    const parent = levels.at(-1);
    if (parent !== undefined) parent.height = Math.max(parent.height, isFlattened ? 1 : height + 1);
    return isFlattened ? new RawReply(encodeReply(reply, shape.client)) : reply;
  }
}

const inPairs = (parts: readonly Reply[]): (readonly [Reply, Reply])[] => {
  const pairs: (readonly [Reply, Reply])[] = [];
  for (let index = 0; index < parts.length; index += 2) pairs.push([parts[index] as Reply, parts[index + 1] as Reply]);
  return pairs;
};

/** Truncates a number like a cast to int64 on x86, where a value out of range becomes the minimum. */
const integerOf = (value: number): number | bigint => {
  const whole = Math.trunc(value);
  if (Number.isSafeInteger(whole)) return whole + 0;
  if (!Number.isFinite(value)) return INTEGER_MIN;
  const exact = BigInt(whole);
  return exact >= INTEGER_MIN && exact < -INTEGER_MIN ? exact : INTEGER_MIN;
};

const fieldText = (L: LuaState, name: string): Bytes | null => {
  pushRawField(L, name);
  const text = lua.lua_type(L, -1) === lua.LUA_TSTRING ? textAt(L, -1) : null;
  lua.lua_pop(L, 1);
  return text;
};

const pushRawField = (L: LuaState, name: string): void => {
  pushText(L, name);
  lua.lua_rawget(L, -2);
};

/** Reads a field of the table on top of the stack. Returns null if the field is missing or has another type. */
const field = <Value>(L: LuaState, name: string, type: number, read: () => Value): Value | null => {
  pushRawField(L, name);
  const value = lua.lua_type(L, -1) === type ? read() : null;
  lua.lua_pop(L, 1);
  return value;
};

/** Converts a double to a reply. NaN becomes `-nan`, because 0/0 on x86 has its sign bit set and C prints the sign. */
const doubleReply = (value: number, { client }: RespVersions): Reply => {
  if (!Number.isNaN(value)) return new DoubleReply(value);
  return client === 3 ? new RawReply(bytes(',-nan\r\n')) : bytes('-nan');
};

const bigNumber = (digits: Bytes, { client }: RespVersions): Reply => {
  const line = bytes(digits.replace(/[\r\n]/g, ' '));
  return client === 3 ? new RawReply(bytes(`(${line}\r\n`)) : line;
};

const verbatimOnTop = (L: LuaState): Reply => {
  const text = fieldText(L, 'string');
  const format = fieldText(L, 'format');
  if (text === null || format === null) return null;
  return new VerbatimReply(bytes(format.slice(0, 3).padEnd(3, ' ')), text);
};

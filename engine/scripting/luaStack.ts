/** Lua stack helpers for native functions: reading arguments, pushing results and raising errors. */
import type { Table } from 'fengari/src/ltable.js';
import type { LuaFunction, LuaState, LuaText } from 'fengari/src/luaTypes.js';
import type { Bytes } from '../core/bytes.ts';
import { lauxlib, lobject, lstring, lua } from './luaModules.ts';
import { fromLua, toLua } from './luaText.ts';

/** Slots that a C function has on the stack of Lua 5.1 (LUAI_MAXCSTACK). */
export const C_SLOTS_MAX = 8000;
const LONG_LIMIT = 9223372036854775808;
/** The memory overhead of a Lua string in bytes, excluding its contents. */
const STRING_SIZE = 80;

export const pushText = (L: LuaState, text: string): void => {
  L.l_G.account?.take(L, text.length + STRING_SIZE);
  pushUncounted(L, toLua(text));
};

/** Pushes bytes as a Lua string without copying them. The caller must not modify them afterwards. */
export const pushBytes = (L: LuaState, text: LuaText): void => {
  L.l_G.account?.take(L, text.length + STRING_SIZE);
  pushUncounted(L, text);
};

/**
 * Pushes bytes as a Lua string without copying them or accounting for their memory. Also works in the stack frame of a
 * function written in Lua.
 */
export const pushUncounted = (L: LuaState, text: LuaText): void => {
  const value = new lobject.TValue(0, null);
  value.setsvalue(lstring.luaS_bless(L, text));
  const slots = L as { top: number; stack: unknown[] };
  slots.stack[slots.top++] = value;
};

/** Returns the string or number at `index` as text, or null for other types. A number is not converted in place. */
export const textAt = (L: LuaState, index: number): Bytes | null => {
  const type = lua.lua_type(L, index);
  if (type !== lua.LUA_TSTRING && type !== lua.LUA_TNUMBER) return null;
  if (type === lua.LUA_TSTRING) return fromLua(lua.lua_tolstring(L, index) as Uint8Array);
  lua.lua_pushvalue(L, index);
  const text = fromLua(lua.lua_tolstring(L, -1) as Uint8Array);
  lua.lua_pop(L, 1);
  return text;
};

/** Returns a string or number argument as text. Raises an error for other types. */
export const checkText = (L: LuaState, argument: number): Bytes => fromLua(lauxlib.luaL_checklstring(L, argument));

export const checkNumber = (L: LuaState, argument: number): number => lauxlib.luaL_checknumber(L, argument);

export const isMissing = (L: LuaState, argument: number): boolean => lua.lua_type(L, argument) <= lua.LUA_TNIL;

/** Returns an argument truncated like a cast to int64 on x86, where a value out of range becomes the minimum. */
export const checkLong = (L: LuaState, argument: number): number => {
  const whole = Math.trunc(checkNumber(L, argument));
  return Math.abs(whole) < LONG_LIMIT ? whole : -LONG_LIMIT;
};

/** Returns the low 32 bits of an integer argument, as a signed value. */
export const checkInteger = (L: LuaState, argument: number): number => {
  const whole = checkLong(L, argument);
  return (whole | 0) === whole ? whole : Number(BigInt.asIntN(32, BigInt(whole)));
};

/** Returns whether a function can push `count` more values within Lua 5.1's stack limit. */
export const hasSlots = (L: LuaState, count: number): boolean =>
  lua.lua_gettop(L) + count <= C_SLOTS_MAX && lua.lua_checkstack(L, count);

/** Raises a stack overflow error unless `count` more values fit on the Lua stack. */
export const checkSlots = (L: LuaState, count: number, message: string): void => {
  if (!hasSlots(L, count)) raise(L, `stack overflow (${message})`);
};

export const argumentError = (L: LuaState, argument: number, message: string): never =>
  lauxlib.luaL_argerror(L, argument, toLua(message));

/** Raises a Lua error, prefixed with the caller's source location. */
export const raise = (L: LuaState, message: string): never => {
  lauxlib.luaL_where(L, 1);
  const where = fromLua(lua.lua_tolstring(L, -1) as Uint8Array);
  pushText(L, where + message);
  return lua.lua_error(L);
};

/** Raises a Lua error without a source location. */
export const raisePlain = (L: LuaState, message: string): never => {
  pushText(L, message);
  return lua.lua_error(L);
};

export const tableAt = (L: LuaState, index: number): Table => lua.lua_topointer(L, index) as unknown as Table;

/** Adds functions to the table on top of the stack. */
export const setFunctions = (L: LuaState, functions: Readonly<Record<string, LuaFunction>>): void => {
  for (const [name, called] of Object.entries(functions)) {
    lua.lua_pushcfunction(L, called);
    lua.lua_setfield(L, -2, toLua(name));
  }
};

export const setNumbers = (L: LuaState, numbers: Readonly<Record<string, number>>): void => {
  for (const [name, value] of Object.entries(numbers)) {
    lua.lua_pushnumber(L, value);
    lua.lua_setfield(L, -2, toLua(name));
  }
};

export const setText = (L: LuaState, name: string, text: string): void => {
  pushText(L, text);
  lua.lua_setfield(L, -2, toLua(name));
};

/** Removes fields from the table on top of the stack. */
export const dropFields = (L: LuaState, names: readonly string[]): void => {
  for (const name of names) {
    lua.lua_pushnil(L);
    lua.lua_setfield(L, -2, toLua(name));
  }
};

/** Short words for what functions written for Lua do all the time: take arguments, give results, fail. */
import type { Table } from 'fengari/src/ltable.js';
import type { LuaFunction, LuaState, LuaText } from 'fengari/src/luaTypes.js';
import type { Bytes } from '../core/bytes.ts';
import { lauxlib, lobject, lstring, lua } from './luaModules.ts';
import { fromLua, toLua } from './luaText.ts';

/** Slots that a C function has on the stack of Lua 5.1 (LUAI_MAXCSTACK). */
export const C_SLOTS_MAX = 8000;
const LONG_LIMIT = 9223372036854775808;
/** A string's own size beside its text. */
const STRING_SIZE = 80;

export const pushText = (L: LuaState, text: string): void => {
  L.l_G.account?.take(L, text.length + STRING_SIZE);
  pushOwn(L, toLua(text));
};

/** Nobody else may change these bytes. */
export const pushBytes = (L: LuaState, text: LuaText): void => {
  L.l_G.account?.take(L, text.length + STRING_SIZE);
  pushOwn(L, text);
};

/** Without the copy that Lua would make, in functions written in Lua too, and not counted. */
export const pushOwn = (L: LuaState, text: LuaText): void => {
  const value = new lobject.TValue(0, null);
  value.setsvalue(lstring.luaS_bless(L, text));
  const slots = L as { top: number; stack: unknown[] };
  slots.stack[slots.top++] = value;
};

/** A string or number at `index`; null for anything else. A number in a table or upvalue stays one. */
export const textAt = (L: LuaState, index: number): Bytes | null => {
  const type = lua.lua_type(L, index);
  if (type !== lua.LUA_TSTRING && type !== lua.LUA_TNUMBER) return null;
  if (type === lua.LUA_TSTRING) return fromLua(lua.lua_tolstring(L, index) as Uint8Array);
  lua.lua_pushvalue(L, index);
  const text = fromLua(lua.lua_tolstring(L, -1) as Uint8Array);
  lua.lua_pop(L, 1);
  return text;
};

/** A parameter that must be a string, or a number, which reads as one. */
export const checkText = (L: LuaState, argument: number): Bytes => fromLua(lauxlib.luaL_checklstring(L, argument));

export const checkNumber = (L: LuaState, argument: number): number => lauxlib.luaL_checknumber(L, argument);

export const isMissing = (L: LuaState, argument: number): boolean => lua.lua_type(L, argument) <= lua.LUA_TNIL;

/** As x86 casts a double to a 64-bit integer: what does not fit is the smallest. */
export const checkLong = (L: LuaState, argument: number): number => {
  const whole = Math.trunc(checkNumber(L, argument));
  return Math.abs(whole) < LONG_LIMIT ? whole : -LONG_LIMIT;
};

/** The low 32 bits of that. */
export const checkInteger = (L: LuaState, argument: number): number => {
  const whole = checkLong(L, argument);
  return (whole | 0) === whole ? whole : Number(BigInt.asIntN(32, BigInt(whole)));
};

/** Whether a function may push so many more values: the stack of Lua 5.1 ends there. */
export const hasSlots = (L: LuaState, count: number): boolean =>
  lua.lua_gettop(L) + count <= C_SLOTS_MAX && lua.lua_checkstack(L, count);

/** The same, or the error. */
export const checkSlots = (L: LuaState, count: number, message: string): void => {
  if (!hasSlots(L, count)) raise(L, `stack overflow (${message})`);
};

export const argumentError = (L: LuaState, argument: number, message: string): never =>
  lauxlib.luaL_argerror(L, argument, toLua(message));

/** An error with the place of the caller in front. */
export const raise = (L: LuaState, message: string): never => {
  lauxlib.luaL_where(L, 1);
  const where = fromLua(lua.lua_tolstring(L, -1) as Uint8Array);
  pushText(L, where + message);
  return lua.lua_error(L);
};

/** The same without a place. */
export const raisePlain = (L: LuaState, message: string): never => {
  pushText(L, message);
  return lua.lua_error(L);
};

export const tableAt = (L: LuaState, index: number): Table => lua.lua_topointer(L, index) as unknown as Table;

/** Sets fields of the table on top. */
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

/** Takes a field away from the table on top. */
export const dropFields = (L: LuaState, names: readonly string[]): void => {
  for (const name of names) {
    lua.lua_pushnil(L);
    lua.lua_setfield(L, -2, toLua(name));
  }
};

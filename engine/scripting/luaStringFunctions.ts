/**
 * Lua's basic string functions, such as `string.sub` and `table.concat`. They work directly on bytes, so that they are
 * fast on long strings. Source: lstrlib.c and ltablib.c of Lua 5.1, for behaviour and messages.
 */
import type { LuaFunction, LuaState, LuaText } from 'fengari/src/luaTypes.js';
import { lauxlib, lua } from './luaModules.ts';
import { LuaStringBuilder } from './luaSearch.ts';
import { argumentError, checkInteger, checkLong, checkSlots, isMissing, pushBytes, raise } from './luaStack.ts';
import { fromLua, toLua } from './luaText.ts';

const CASE_BIT = 32;
const LETTERS = 26;

const textArgument = (L: LuaState, argument: number): LuaText => lauxlib.luaL_checklstring(L, argument);

/** Resolves a 1-based string position. A negative position counts from the end. */
const resolvePosition = (position: number, length: number): number =>
  position >= 0 ? position : Math.max(0, position + length + 1);

const substring: LuaFunction = (L) => {
  const text = textArgument(L, 1);
  const first = Math.max(1, resolvePosition(checkLong(L, 2), text.length));
  const last = Math.min(text.length, resolvePosition(isMissing(L, 3) ? -1 : checkLong(L, 3), text.length));
  pushBytes(L, text.slice(first - 1, Math.max(first - 1, last)));
  return 1;
};

const codes: LuaFunction = (L) => {
  const text = textArgument(L, 1);
  const wanted = resolvePosition(isMissing(L, 2) ? 1 : checkLong(L, 2), text.length);
  const last = Math.min(text.length, resolvePosition(isMissing(L, 3) ? wanted : checkLong(L, 3), text.length));
  const first = Math.max(1, wanted);
  if (first > last) return 0;
  checkSlots(L, last - first + 1, 'string slice too long');
  for (let position = first; position <= last; position++) lua.lua_pushnumber(L, text[position - 1] as number);
  return last - first + 1;
};

const characters: LuaFunction = (L) => {
  const text = new Uint8Array(lua.lua_gettop(L));
  for (let argument = 1; argument <= text.length; argument++) {
    const code = checkInteger(L, argument);
    if (code < 0 || code > 255) argumentError(L, argument, 'invalid value');
    text[argument - 1] = code;
  }
  pushBytes(L, text);
  return 1;
};

const repeat: LuaFunction = (L) => {
  const text = textArgument(L, 1);
  const length = text.length * Math.max(0, checkInteger(L, 2));
  L.l_G.account?.take(L, length);
  const out = new Uint8Array(length);
  out.set(text.subarray(0, length));
  // Fill the output by repeatedly doubling the part already written.
  for (let done = text.length; done > 0 && done < length; done *= 2)
    out.copyWithin(done, 0, Math.min(done, length - done));
  pushBytes(L, out);
  return 1;
};

/** Pushes the string argument after swapping the case of the 26 letters that start at character code `first`. */
const swapCase = (L: LuaState, first: number): number => {
  const text = textArgument(L, 1).slice();
  for (let at = 0; at < text.length; at++) {
    const code = text[at] as number;
    if (code >= first && code < first + LETTERS) text[at] = code ^ CASE_BIT;
  }
  pushBytes(L, text);
  return 1;
};

export const STRING_FUNCTIONS: Readonly<Record<string, LuaFunction>> = {
  sub: substring,
  byte: codes,
  char: characters,
  rep: repeat,
  len: (L) => {
    lua.lua_pushnumber(L, textArgument(L, 1).length);
    return 1;
  },
  lower: (L) => swapCase(L, 65),
  upper: (L) => swapCase(L, 97),
  reverse: (L) => {
    pushBytes(L, textArgument(L, 1).toReversed());
    return 1;
  },
};

/** Implements Lua's `table.concat`. */
export const tableConcat: LuaFunction = (L) => {
  const separator = isMissing(L, 2) ? toLua('') : textArgument(L, 2);
  lauxlib.luaL_checktype(L, 1, lua.LUA_TTABLE);
  const first = isMissing(L, 3) ? 1 : checkInteger(L, 3);
  const last = isMissing(L, 4) ? lua.lua_rawlen(L, 1) : checkInteger(L, 4);
  const out = new LuaStringBuilder(L);
  for (let position = first; position <= last; position++) {
    const type = lua.lua_rawgeti(L, 1, position);
    if (type !== lua.LUA_TSTRING && type !== lua.LUA_TNUMBER) {
      raise(L, `invalid value (${fromLua(lua.lua_typename(L, type))}) at index ${position} in table for 'concat'`);
    }
    out.add(lua.lua_tolstring(L, -1) as LuaText);
    if (position < last) out.add(separator);
    lua.lua_pop(L, 1);
  }
  pushBytes(L, out.joined());
  return 1;
};

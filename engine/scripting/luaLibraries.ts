/**
 * The string, table and math libraries of Lua 5.1. They use fengari's 5.3 functions where the versions agree, and
 * replacements elsewhere.
 * Source: lstrlib.c, ltablib.c and lmathlib.c of Lua 5.1; redis_math_random in script_lua.c of Redis 7.0, for
 * behaviour.
 */
import type { LuaFunction, LuaState } from 'fengari/src/luaTypes.js';
import { bytes } from '../core/bytes.ts';
import { lauxlib, lua, lualib } from './luaModules.ts';
import type { Random48 } from './random48.ts';
import { loadText } from './luaBase.ts';
import { formatText } from './luaFormat.ts';
import { SEARCH_FUNCTIONS } from './luaSearch.ts';
import {
  argumentError,
  checkInteger,
  checkNumber,
  dropFields,
  isMissing,
  raise,
  setFunctions,
  setNumbers,
} from './luaStack.ts';
import { toLua } from './luaText.ts';
import { STRING_FUNCTIONS, tableConcat } from './luaStringFunctions.ts';

const LUA_53_MATH: readonly string[] = ['tointeger', 'ult', 'type', 'maxinteger', 'mininteger'];
/** The most elements that `table.insert` may shift. More would take Redis minutes, and could not be interrupted. */
const MOVED_MAX = 10_000_000;

/** Library functions that are simplest to write in Lua. The libraries are passed in, so that no global is changed. */
const PRELUDE = bytes(`
local string, table, math = ...
local find, type, tostring = string.find, type, tostring
local floor, exp, log, huge = math.floor, math.exp, math.log, math.huge
function math.pow(x, y) return x ^ y end
function math.log10(x) return log(x, 10) end
local atan = math.atan
function math.atan2(y, x) return atan(y, x) end
function math.sinh(x) return (exp(x) - exp(-x)) / 2 end
function math.cosh(x) return (exp(x) + exp(-x)) / 2 end
function math.tanh(x)
  local a, b = exp(x), exp(-x)
  if a == huge then return 1 elseif b == huge then return -1 end
  return (a - b) / (a + b)
end
function table.foreach(t, f)
  for k, v in pairs(t) do
    local r = f(k, v)
    if r ~= nil then return r end
  end
end
function table.foreachi(t, f)
  for i = 1, #t do
    local r = f(i, t[i])
    if r ~= nil then return r end
  end
end
`);

/** Sets the globals `string`, `table` and `math`. `random` is the generator for `math.random`. */
export const openLibraries = (L: LuaState, random: Random48): void => {
  openString(L);
  openTable(L);
  openMath(L, random);
  if (!loadText(L, PRELUDE, '=prelude')) lua.lua_error(L);
  for (const name of ['string', 'table', 'math']) {
    lua.lua_pushglobaltable(L);
    lua.lua_getfield(L, -1, toLua(name));
    lua.lua_remove(L, -2);
  }
  lua.lua_call(L, 3, 0);
  // Empty `_LOADED`, in which Lua 5.3 looks up function names for error messages. Lua 5.1 does not.
  lua.lua_newtable(L);
  lua.lua_setfield(L, lua.LUA_REGISTRYINDEX, toLua('_LOADED'));
};

const openString = (L: LuaState): void => {
  lauxlib.luaL_requiref(L, toLua('string'), lualib.luaopen_string, true);
  dropFields(L, ['pack', 'packsize', 'unpack']);
  setFunctions(L, {
    ...SEARCH_FUNCTIONS,
    ...STRING_FUNCTIONS,
    format: formatText,
    dump: (state) => raise(state, 'unable to dump given function'),
  });
  lua.lua_pop(L, 1);
};

const openTable = (L: LuaState): void => {
  lauxlib.luaL_requiref(L, toLua('table'), lualib.luaopen_table, true);
  dropFields(L, ['pack', 'unpack', 'move']);
  setFunctions(L, {
    insert: tableInsert,
    remove: tableRemove,
    maxn: greatestKey,
    concat: tableConcat,
    getn: (state) => {
      lauxlib.luaL_checktype(state, 1, lua.LUA_TTABLE);
      lua.lua_pushnumber(state, lua.lua_rawlen(state, 1));
      return 1;
    },
    setn: (state) => {
      lauxlib.luaL_checktype(state, 1, lua.LUA_TTABLE);
      return raise(state, "'setn' is obsolete");
    },
  });
  lua.lua_pop(L, 1);
};

const tableInsert: LuaFunction = (L) => {
  lauxlib.luaL_checktype(L, 1, lua.LUA_TTABLE);
  let end = lua.lua_rawlen(L, 1) + 1;
  let position = end;
  switch (lua.lua_gettop(L)) {
    case 2:
      break;
    case 3:
      position = checkInteger(L, 2);
      end = Math.max(end, position);
      if (end - position > MOVED_MAX) raise(L, 'too many places to move');
      for (let at = end; at > position; at--) {
        lua.lua_rawgeti(L, 1, at - 1);
        setElement(L, at);
      }
      break;
    default:
      return raise(L, "wrong number of arguments to 'insert'");
  }
  lua.lua_pushvalue(L, -1);
  setElement(L, position);
  return 0;
};

/** Pops a value into the table at this index. Uses `lua_rawset`, which checks whether the table is read-only. */
const setElement = (L: LuaState, position: number): void => {
  lua.lua_pushnumber(L, position);
  lua.lua_insert(L, -2);
  lua.lua_rawset(L, 1);
};

const tableRemove: LuaFunction = (L) => {
  lauxlib.luaL_checktype(L, 1, lua.LUA_TTABLE);
  const end = lua.lua_rawlen(L, 1);
  const position = isMissing(L, 2) ? end : checkInteger(L, 2);
  if (position < 1 || position > end) return 0;
  lua.lua_rawgeti(L, 1, position);
  for (let at = position; at < end; at++) {
    lua.lua_rawgeti(L, 1, at + 1);
    setElement(L, at);
  }
  lua.lua_pushnil(L);
  setElement(L, end);
  return 1;
};

const greatestKey: LuaFunction = (L) => {
  lauxlib.luaL_checktype(L, 1, lua.LUA_TTABLE);
  let greatest = 0;
  lua.lua_pushnil(L);
  while (lua.lua_next(L, 1) !== 0) {
    lua.lua_pop(L, 1);
    if (lua.lua_type(L, -1) === lua.LUA_TNUMBER) greatest = Math.max(greatest, lua.lua_tonumber(L, -1));
  }
  lua.lua_pushnumber(L, greatest);
  return 1;
};

const openMath = (L: LuaState, random: Random48): void => {
  lauxlib.luaL_requiref(L, toLua('math'), lualib.luaopen_math, true);
  dropFields(L, LUA_53_MATH);
  setNumbers(L, { huge: Infinity });
  setFunctions(L, {
    random: (state) => mathRandom(state, random),
    randomseed: (state) => {
      random.seed(checkInteger(state, 1));
      return 0;
    },
    mod: remainder,
    fmod: remainder,
    max: (state) => pushExtreme(state, (value, found) => value > found),
    min: (state) => pushExtreme(state, (value, found) => value < found),
    frexp: (state) => {
      const [mantissa, exponent] = splitDouble(checkNumber(state, 1));
      lua.lua_pushnumber(state, mantissa);
      lua.lua_pushnumber(state, exponent);
      return 2;
    },
    ldexp: (state) => {
      lua.lua_pushnumber(state, scaleDouble(checkNumber(state, 1), checkInteger(state, 2)));
      return 1;
    },
    modf: (state) => {
      const value = checkNumber(state, 1);
      lua.lua_pushnumber(state, Math.trunc(value));
      lua.lua_pushnumber(state, Number.isFinite(value) ? value - Math.trunc(value) : Number.isNaN(value) ? value : 0);
      return 2;
    },
  });
  lua.lua_pop(L, 1);
};

const pushExtreme = (L: LuaState, isBetter: (value: number, found: number) => boolean): number => {
  let found = checkNumber(L, 1);
  for (let argument = 2; argument <= lua.lua_gettop(L); argument++) {
    const value = checkNumber(L, argument);
    if (isBetter(value, found)) found = value;
  }
  lua.lua_pushnumber(L, found);
  return 1;
};

const remainder: LuaFunction = (L) => {
  lua.lua_pushnumber(L, checkNumber(L, 1) % checkNumber(L, 2));
  return 1;
};

const mathRandom = (L: LuaState, random: Random48): number => {
  const drawn = random.fraction();
  const parameters = lua.lua_gettop(L);
  if (parameters === 0) {
    lua.lua_pushnumber(L, drawn);
    return 1;
  }
  if (parameters > 2) return raise(L, 'wrong number of arguments');
  const least = parameters === 1 ? 1 : checkInteger(L, 1);
  const most = checkInteger(L, parameters);
  if (least > most) argumentError(L, parameters, 'interval is empty');
  lua.lua_pushnumber(L, Math.floor(drawn * (most - least + 1)) + least);
  return 1;
};

/** Splits a double like C's frexp: a mantissa from 0.5 to below 1, and a power of two. */
const splitDouble = (value: number): readonly [number, number] => {
  if (value === 0 || !Number.isFinite(value)) return [value, 0];
  let mantissa = value;
  let exponent = 0;
  for (; Math.abs(mantissa) >= 1; exponent++) mantissa /= 2;
  for (; Math.abs(mantissa) < 0.5; exponent--) mantissa *= 2;
  return [mantissa, exponent];
};

const SCALE_MAX = 2200;

const scaleDouble = (value: number, exponent: number): number => {
  let scaled = value;
  const steps = Math.min(SCALE_MAX, Math.abs(exponent));
  for (let step = 0; step < steps; step++) scaled = exponent > 0 ? scaled * 2 : scaled / 2;
  return scaled;
};

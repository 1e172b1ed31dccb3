/**
 * Converts replies to Lua values; `luaResults.ts` does the reverse. A reply type without a direct Lua equivalent
 * becomes a table with one named field: `ok`, `err`, `double`, `map`, `set`, `big_number` or `verbatim_string`.
 * Source: script_lua.c of Redis 7.0 (redisProtocolToLuaType_*), for behaviour.
 */
import type { LuaState } from 'fengari/src/luaTypes.js';
import { type Bytes, bytes } from '../core/bytes.ts';
import { encodeReply } from '../protocol/encode.ts';
import {
  BooleanReply,
  DoubleReply,
  ErrorReply,
  MapReply,
  NO_REPLY,
  NULL_ARRAY,
  PushReply,
  RawReply,
  type Reply,
  SetReply,
  Status,
  VerbatimReply,
} from '../protocol/reply.ts';
import { ReplyDecoder } from '../protocol/replyDecoder.ts';
import { lua } from './luaModules.ts';
import { pushText, setText } from './luaStack.ts';
import { toLua } from './luaText.ts';

/** The number of Lua stack slots that each level of a nested reply needs. */
const SLOTS = 6;

/** Pushes a reply as a Lua value, using the RESP version that the script selected. */
export const pushReply = (L: LuaState, reply: Reply, protocol: 2 | 3): void => {
  lua.lua_checkstack(L, SLOTS);
  if (typeof reply === 'string') pushText(L, reply);
  else if (typeof reply === 'number' || typeof reply === 'bigint') lua.lua_pushnumber(L, Number(reply));
  else if (reply === null || reply === NULL_ARRAY || reply === NO_REPLY) pushNull(L, protocol);
  else if (Array.isArray(reply)) pushItems(L, reply as readonly Reply[], protocol);
  else pushOther(L, reply as OtherReply, protocol);
};

type OtherReply = Exclude<
  Reply,
  Bytes | number | bigint | null | readonly Reply[] | typeof NULL_ARRAY | typeof NO_REPLY
>;

const pushOther = (L: LuaState, reply: OtherReply, protocol: 2 | 3): void => {
  if (reply instanceof Status) pushField(L, 'ok', () => pushText(L, reply.text));
  else if (reply instanceof ErrorReply) pushError(L, reply);
  else if (reply instanceof PushReply) pushItems(L, reply.items, protocol);
  else if (reply instanceof RawReply) pushRaw(L, reply.wire, protocol);
  else if (protocol === 2) pushReply(L, inResp2(reply), protocol);
  else if (reply instanceof MapReply) pushField(L, 'map', () => pushPairs(L, reply.entries, protocol));
  else if (reply instanceof SetReply) pushField(L, 'set', () => pushMembers(L, reply.items, protocol));
  else if (reply instanceof DoubleReply) pushField(L, 'double', () => lua.lua_pushnumber(L, reply.value));
  else if (reply instanceof BooleanReply) lua.lua_pushboolean(L, reply.value);
  else {
    pushField(L, 'verbatim_string', () => {
      lua.lua_newtable(L);
      setText(L, 'string', reply.text);
      setText(L, 'format', reply.format);
    });
  }
};

/** Pushes a reply that is already encoded. A big number is kept as text. */
const pushRaw = (L: LuaState, wire: Bytes, protocol: 2 | 3): void => {
  if (wire.startsWith('(')) pushField(L, 'big_number', () => pushText(L, bytes(wire.slice(1, wire.indexOf('\r')))));
  else pushReply(L, decoded(wire), protocol);
};

const inResp2 = (reply: MapReply | SetReply | DoubleReply | BooleanReply | VerbatimReply): Reply => {
  if (reply instanceof MapReply) return reply.entries.flat();
  if (reply instanceof SetReply) return reply.items;
  if (reply instanceof VerbatimReply) return reply.text;
  return decoded(encodeReply(reply, 2));
};

const decoded = (wire: Bytes): Reply => {
  const decoder = new ReplyDecoder();
  decoder.push(wire);
  return decoder.next() ?? null;
};

const pushNull = (L: LuaState, protocol: 2 | 3): void => {
  if (protocol === 3) lua.lua_pushnil(L);
  else lua.lua_pushboolean(L, false);
};

const pushField = (L: LuaState, name: string, pushValue: () => void): void => {
  lua.lua_newtable(L);
  pushValue();
  lua.lua_setfield(L, -2, toLua(name));
};

/**
 * Pushes the error table that `redis.pcall` returns and `redis.call` raises, marked as already counted in errorstats.
 */
export const pushError = (L: LuaState, reply: ErrorReply): void => {
  pushField(L, 'err', () => pushText(L, withoutFinalBreaks(reply.text)));
  lua.lua_pushboolean(L, true);
  lua.lua_setfield(L, -2, toLua('ignore_error_stats_update'));
};

/** Removes the line breaks from the end of an error's text. */
export const withoutFinalBreaks = (text: string): string => {
  let end = text.length;
  while (text[end - 1] === '\r' || text[end - 1] === '\n') end--;
  return text.slice(0, end);
};

const pushItems = (L: LuaState, items: readonly Reply[], protocol: 2 | 3): void => {
  lua.lua_newtable(L);
  for (const [index, item] of items.entries()) {
    pushReply(L, item, protocol);
    lua.lua_rawseti(L, -2, index + 1);
  }
};

const pushPairs = (L: LuaState, entries: readonly (readonly [Reply, Reply])[], protocol: 2 | 3): void => {
  lua.lua_newtable(L);
  for (const [key, value] of entries) {
    pushReply(L, key, protocol);
    pushReply(L, value, protocol);
    lua.lua_rawset(L, -3);
  }
};

const pushMembers = (L: LuaState, items: readonly Reply[], protocol: 2 | 3): void => {
  lua.lua_newtable(L);
  for (const item of items) {
    pushReply(L, item, protocol);
    lua.lua_pushboolean(L, true);
    lua.lua_rawset(L, -3);
  }
};

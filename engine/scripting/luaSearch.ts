/** `find`, `match`, `gmatch` and `gsub` of Lua 5.1. Source: lstrlib.c of Lua 5.1, for behaviour and messages. */
import type { LuaFunction, LuaState, LuaText } from 'fengari/src/luaTypes.js';
import { StepCounter } from './luaAccount.ts';
import { lauxlib, lua } from './luaModules.ts';
import { Matcher, POSITION } from './luaPattern.ts';
import { argumentError, checkLong, checkInteger, isMissing, pushBytes, raise } from './luaStack.ts';
import { fromLua } from './luaText.ts';

const ESCAPE = 37;
const ZERO = 48;
const CARET = 94;
/** The special characters of Lua patterns. A pattern without any is searched for as plain text. */
const SPECIAL = /[\^$*+?.([%-]/;

/** Pushes the capture at `index`. If the pattern has no captures, index 0 is the whole match. */
const pushCapture = (L: LuaState, { captures, subject }: Matcher, index: number, from: number, end: number): void => {
  const capture = captures[index] ?? (index === 0 ? { from, length: end - from } : raise(L, 'invalid capture index'));
  if (capture.length === POSITION) lua.lua_pushnumber(L, capture.from + 1);
  else if (capture.length < 0) raise(L, 'unfinished capture');
  else pushBytes(L, subject.slice(capture.from, capture.from + capture.length));
};

/** Pushes all captures and returns their count. If there are none and `isWhole` is set, pushes the whole match. */
const pushCaptures = (L: LuaState, matcher: Matcher, from: number, end: number, isWhole = true): number => {
  const count = matcher.captures.length === 0 && isWhole ? 1 : matcher.captures.length;
  lua.lua_checkstack(L, count);
  for (let index = 0; index < count; index++) pushCapture(L, matcher, index, from, end);
  return count;
};

/** Returns the first index of `wanted` in `subject` at or after `from`, or -1 if it is not found. */
const plainIndexOf = (L: LuaState, subject: LuaText, wanted: LuaText, from: number): number => {
  if (wanted.length === 0) return from;
  const steps = new StepCounter(L, 'search takes too long');
  const last = subject.length - wanted.length;
  for (
    let at = subject.indexOf(wanted[0] as number, from);
    at >= 0 && at <= last;
    at = subject.indexOf(wanted[0] as number, at + 1)
  ) {
    let length = 1;
    while (length < wanted.length && subject[at + length] === wanted[length]) length++;
    if (length === wanted.length) return at;
    steps.add(length);
  }
  steps.end();
  return -1;
};

const search = (L: LuaState, isFind: boolean): number => {
  const subject = lauxlib.luaL_checklstring(L, 1);
  const pattern = lauxlib.luaL_checklstring(L, 2);
  const wanted = isMissing(L, 3) ? 1 : checkLong(L, 3);
  const first = Math.min(
    subject.length,
    Math.max(0, (wanted >= 0 ? wanted : Math.max(0, subject.length + wanted + 1)) - 1),
  );
  if (isFind && (lua.lua_toboolean(L, 4) || !SPECIAL.test(fromLua(pattern).split('\0', 1)[0] ?? ''))) {
    const at = plainIndexOf(L, subject, pattern, first);
    if (at < 0) lua.lua_pushnil(L);
    else {
      lua.lua_pushnumber(L, at + 1);
      lua.lua_pushnumber(L, at + pattern.length);
    }
    return at < 0 ? 1 : 2;
  }
  const matcher = new Matcher(L, subject, pattern);
  const isAnchored = pattern[0] === CARET;
  for (let at = first; at <= subject.length; at++) {
    const end = matcher.find(at, isAnchored ? 1 : 0);
    if (end >= 0) {
      matcher.steps.end();
      if (!isFind) return pushCaptures(L, matcher, at, end);
      lua.lua_pushnumber(L, at + 1);
      lua.lua_pushnumber(L, end);
      return pushCaptures(L, matcher, at, end, false) + 2;
    }
    if (isAnchored) break;
  }
  matcher.steps.end();
  lua.lua_pushnil(L);
  return 1;
};

/** Implements `string.gmatch`: pushes an iterator that remembers where the next search starts. */
const eachMatch: LuaFunction = (L) => {
  const subject = lauxlib.luaL_checklstring(L, 1);
  const pattern = lauxlib.luaL_checklstring(L, 2);
  let next = 0;
  lua.lua_settop(L, 2);
  // The closure keeps both strings as upvalues, so that memory accounting includes them.
  lua.lua_pushcclosure(
    L,
    (state) => {
      const matcher = new Matcher(state, subject, pattern);
      for (let at = next; at <= subject.length; at++) {
        const end = matcher.find(at, 0);
        if (end < 0) continue;
        matcher.steps.end();
        next = end === at ? end + 1 : end;
        return pushCaptures(state, matcher, at, end);
      }
      matcher.steps.end();
      return 0;
    },
    2,
  );
  return 1;
};

const REPLACEMENT_TYPES: readonly number[] = [lua.LUA_TNUMBER, lua.LUA_TSTRING, lua.LUA_TTABLE, lua.LUA_TFUNCTION];

const replaceAll: LuaFunction = (L) => {
  const subject = lauxlib.luaL_checklstring(L, 1);
  const pattern = lauxlib.luaL_checklstring(L, 2);
  const kind = lua.lua_type(L, 3);
  const most = isMissing(L, 4) ? subject.length + 1 : checkInteger(L, 4);
  if (!REPLACEMENT_TYPES.includes(kind)) argumentError(L, 3, 'string/function/table expected');
  const template = kind === lua.LUA_TNUMBER || kind === lua.LUA_TSTRING ? lauxlib.luaL_checklstring(L, 3) : null;
  const isAnchored = pattern[0] === CARET;
  const matcher = new Matcher(L, subject, pattern);
  const out = new LuaStringBuilder(L);
  let count = 0;
  let copied = 0;
  for (let at = 0; count < most && at <= subject.length;) {
    const end = matcher.find(at, isAnchored ? 1 : 0);
    if (end >= 0) {
      count++;
      out.add(subject.subarray(copied, at));
      copied = end;
      if (template === null) out.add(replacement(L, matcher, kind, at, end));
      else addTemplate(L, out, template, matcher, at, end);
    }
    if (isAnchored) break;
    at = end > at ? end : at + 1;
  }
  matcher.steps.end();
  out.add(subject.subarray(copied));
  pushBytes(L, out.joined());
  lua.lua_pushnumber(L, count);
  return 2;
};

/** Returns the replacement from the table or function passed to `gsub`. For nil or false, returns the match itself. */
const replacement = (L: LuaState, matcher: Matcher, kind: number, from: number, end: number): LuaText => {
  if (kind === lua.LUA_TTABLE) {
    pushCapture(L, matcher, 0, from, end);
    lua.lua_gettable(L, 3);
  } else {
    lua.lua_pushvalue(L, 3);
    lua.lua_call(L, pushCaptures(L, matcher, from, end), 1);
  }
  const type = lua.lua_type(L, -1);
  const isKept = !lua.lua_toboolean(L, -1);
  if (!isKept && type !== lua.LUA_TSTRING && type !== lua.LUA_TNUMBER)
    raise(L, `invalid replacement value (a ${fromLua(lua.lua_typename(L, type))})`);
  const text = isKept ? matcher.subject.subarray(from, end) : (lua.lua_tolstring(L, -1) as LuaText);
  lua.lua_pop(L, 1);
  return text;
};

/**
 * Expands a `gsub` replacement string into `out`. `%0` to `%9` are captures, any other character after `%` is literal,
 * and a trailing `%` gives a null byte.
 */
const addTemplate = (
  L: LuaState,
  out: LuaStringBuilder,
  template: LuaText,
  matcher: Matcher,
  from: number,
  end: number,
): void => {
  let at = 0;
  for (let next = template.indexOf(ESCAPE); next >= 0; next = template.indexOf(ESCAPE, at)) {
    out.add(template.subarray(at, next));
    const code = template[next + 1] ?? 0;
    at = next + 2;
    if (code === ZERO) out.add(matcher.subject.subarray(from, end));
    else if (code > ZERO && code <= ZERO + 9) {
      pushCapture(L, matcher, code - ZERO - 1, from, end);
      out.add(lua.lua_tolstring(L, -1) as LuaText);
      lua.lua_pop(L, 1);
    } else out.add(Uint8Array.of(code));
  }
  out.add(template.subarray(at));
};

/** The number of buffered pieces at which `LuaStringBuilder` joins them into a single piece. */
const PIECES_MAX = 100_000;

/** Builds a Lua string from pieces. */
export class LuaStringBuilder {
  private readonly L: LuaState;
  private pieces: LuaText[] = [];
  private length = 0;

  constructor(L: LuaState) {
    this.L = L;
  }

  add(piece: LuaText): void {
    if (piece.length === 0) return;
    this.length += piece.length;
    this.pieces.push(piece);
    if (this.pieces.length >= PIECES_MAX) this.pieces = [this.joined()];
  }

  joined(): LuaText {
    this.L.l_G.account?.take(this.L, this.length);
    const all = new Uint8Array(this.length);
    let at = 0;
    for (const piece of this.pieces) {
      all.set(piece, at);
      at += piece.length;
    }
    return all;
  }
}

export const SEARCH_FUNCTIONS: Readonly<Record<string, LuaFunction>> = {
  find: (L) => search(L, true),
  match: (L) => search(L, false),
  gmatch: eachMatch,
  gfind: eachMatch,
  gsub: replaceAll,
};

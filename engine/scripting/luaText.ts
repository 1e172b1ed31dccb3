/** Converts byte strings to Lua strings and back. Lua strings are immutable, so names need converting only once. */
import type { LuaText } from 'fengari/src/luaTypes.js';
import { type Bytes, EMPTY, join } from '../core/bytes.ts';

/** The number of bytes converted per call, which is within the argument limit of every JavaScript engine. */
const CHUNK = 4096;

export const toLua = (text: string): LuaText => {
  const out = new Uint8Array(text.length);
  for (let index = 0; index < text.length; index++) out[index] = text.charCodeAt(index);
  return out;
};

/** Converts a chunk of bytes to a string. `apply` is about thirty times as fast as spread syntax. */
const charactersOf = (text: LuaText): Bytes => String.fromCharCode.apply(null, text as unknown as number[]) as Bytes;

export const fromLua = (text: LuaText): Bytes => {
  if (text.length === 0) return EMPTY;
  if (text.length <= CHUNK) return charactersOf(text);
  const parts: Bytes[] = [];
  for (let from = 0; from < text.length; from += CHUNK) parts.push(charactersOf(text.subarray(from, from + CHUNK)));
  return join(parts);
};

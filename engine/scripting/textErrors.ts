/**
 * The errors of scripts before Redis 7.0, which are plain text. They have no error code of their own, and name their
 * source location in front. The change `keepsScriptErrorCodes` replaces them with tables.
 * Source: the replies of redis-server 6.2.6.
 */
import type { LuaState } from 'fengari/src/luaTypes.js';
import { type Bytes, bytes } from '../core/bytes.ts';
import { lua } from './luaModules.ts';
import { textAt } from './luaStack.ts';
import { fromLua, toLua } from './luaText.ts';

const SOURCE_AND_LINE = toLua('Sl');
const NATIVE_CALLER = '=[C]: -1';

/** Redis 6.2 guards the globals with Lua code of its own, so these errors name a line of that code. */
const GUARD_LINES: readonly (readonly [message: string, line: number])[] = [
  [': Script attempted to create global variable', 8],
  [': Script attempted to access nonexistent global variable', 15],
];

/** An error's text, and the source location that is reported with it. */
interface LocatedError {
  readonly message: Bytes;
  readonly source: Bytes;
  readonly line: number;
}

/** Prefixes a message with the location from which the running function of the `redis` library was called. */
export const withCaller = (L: LuaState, message: string): string => {
  const at = new lua.lua_Debug();
  if (lua.lua_getstack(L, 1, at) !== 1) return message;
  lua.lua_getinfo(L, SOURCE_AND_LINE, at);
  const caller = at.currentline < 0 || at.source === null ? NATIVE_CALLER : `${fromLua(at.source)}: ${at.currentline}`;
  return `${caller}: ${message}`;
};

/**
 * Describes the error value on top of the stack, which was raised at `where`. Redis 6.2 can report only text and
 * numbers. For any other value, it reports the failure of its own error handler.
 */
export const textErrorOf = (L: LuaState, where: Omit<LocatedError, 'message'>): LocatedError => {
  const message = textAt(L, -1);
  if (message === null) {
    const type = fromLua(lua.lua_typename(L, lua.lua_type(L, -1)));
    return {
      message: bytes(`err_handler_def:8: attempt to concatenate local 'err' (a ${type} value)`),
      source: bytes('@err_handler_def'),
      line: 8,
    };
  }
  const guard = GUARD_LINES.find(([text]) => message.includes(text));
  return guard === undefined ? { message, ...where } : { message, source: bytes('@enable_strict_lua'), line: guard[1] };
};

/** Returns the text of the error reply for the failed script `sha`. */
export const textErrorReply = ({ message, source, line }: LocatedError, sha: Bytes): string =>
  `ERR Error running script (call to f_${sha}): ${line > 0 ? `${source}:${line}: ` : ''}${message}`;

/** Returns a script as Redis 6.2 compiles it. Its syntax errors can therefore mention the function's `end`. */
export const asFunctionBody = (script: Bytes): Bytes => bytes(`function script() ${script}\nend`);

/**
 * The Lua table `redis`: the server API for scripts and functions.
 * Source: luaRegisterRedisAPI and the functions it names in script_lua.c of Redis 7.0, for behaviour and messages.
 */
import type { LuaFunction, LuaState } from 'fengari/src/luaTypes.js';
import { type Bytes, bytes, toHex } from '../core/bytes.ts';
import { sha1 } from '../core/sha.ts';
import { ErrorReply } from '../protocol/reply.ts';
import { SCRIPT_REPL_SLAVE } from '../protocol/wireNames.ts';
import { commandNumberText } from './luaFormat.ts';
import { lua } from './luaModules.ts';
import { pushError, pushReply, withoutFinalBreaks } from './luaReplies.ts';
import { pushText, raisePlain, setFunctions, setNumbers, setText, textAt } from './luaStack.ts';
import { toLua } from './luaText.ts';
import {
  REPLICATE_TO_ALL,
  REPLICATE_TO_AOF,
  REPLICATE_TO_REPLICAS,
  RefusedCall,
  type ScriptLogLevel,
  type ScriptServices,
  type ScriptedVersion,
} from './scriptEngine.ts';
import { withCaller } from './textErrors.ts';

const LEVELS: readonly ScriptLogLevel[] = ['debug', 'verbose', 'notice', 'warning'];

/** The RESP version that the running script has selected with `redis.setresp`. */
export interface ScriptSession {
  protocol: 2 | 3;
}

/** Raises a Lua table with an `err` field, which is the form of all errors of the `redis` library in Redis 7.0. */
export const raiseError = (L: LuaState, message: string): never => {
  lua.lua_newtable(L);
  setText(L, 'err', `ERR ${message}`);
  return lua.lua_error(L);
};

const hasErrorTables = ({ version }: ScriptServices): boolean => version.behaviour.keepsScriptErrorCodes;

/** Raises the error for wrong arguments to a function of the `redis` library, in the form of the server's version. */
const raiseMisuse = (L: LuaState, services: ScriptServices, message: string): never =>
  hasErrorTables(services) ? raiseError(L, message) : raisePlain(L, message);

/** Pushes the `redis` table. Redis Functions get it without the members in `SCRIPTS_ONLY`. */
export const pushRedisLibrary = (
  L: LuaState,
  services: ScriptServices,
  session: ScriptSession,
  isForFunctions: boolean,
): void => {
  lua.lua_newtable(L);
  pushLogging(L, services);
  pushVersion(L, services.version);
  setNumbers(L, {
    REPL_NONE: 0,
    REPL_AOF: REPLICATE_TO_AOF,
    REPL_REPLICA: REPLICATE_TO_REPLICAS,
    REPL_ALL: REPLICATE_TO_ALL,
  });
  setNumbers(L, { [SCRIPT_REPL_SLAVE]: REPLICATE_TO_REPLICAS });
  setFunctions(L, {
    call: (state) => runCommand(state, services, session, true),
    pcall: (state) => runCommand(state, services, session, false),
    sha1hex: (state) => hashText(state, services),
    error_reply: (state) => singleField(state, services, 'err'),
    status_reply: (state) => singleField(state, services, 'ok'),
    setresp: (state) => setProtocol(state, services, session),
    set_repl: (state) => setReplication(state, services),
    acl_check_cmd: (state) => checkPermission(state, services),
  });
  if (!isForFunctions) setFunctions(L, SCRIPTS_ONLY);
};

/** Members of `redis` that only EVAL scripts have: a legacy call, and stubs for the unimplemented Lua debugger. */
const SCRIPTS_ONLY: Readonly<Record<string, LuaFunction>> = {
  replicate_commands: (L) => {
    lua.lua_pushboolean(L, true);
    return 1;
  },
  breakpoint: (L) => {
    lua.lua_pushboolean(L, false);
    return 1;
  },
  debug: () => 0,
};

/** Adds the server's version constants to the table on top of the stack. */
export const pushVersion = (L: LuaState, { product, number, compatible }: ScriptedVersion): void => {
  setNumbers(L, { REDIS_VERSION_NUM: packed(compatible) });
  setText(L, 'REDIS_VERSION', compatible);
  if (product === 'redis') return;
  setNumbers(L, { VALKEY_VERSION_NUM: packed(number) });
  setText(L, 'VALKEY_VERSION', number);
  setText(L, 'SERVER_NAME', product);
};

/** Packs a dotted version into an integer, with one byte per component. */
const packed = (number: string): number => number.split('.').reduce((all, part) => all * 256 + Number(part), 0);

/** Adds `log` and its levels to the table on top of the stack. Function libraries can use them during loading. */
export const pushLogging = (L: LuaState, services: ScriptServices): void => {
  setNumbers(L, { LOG_DEBUG: 0, LOG_VERBOSE: 1, LOG_NOTICE: 2, LOG_WARNING: 3 });
  setFunctions(L, { log: (state) => logLine(state, services) });
};

const logLine = (L: LuaState, services: ScriptServices): number => {
  const count = lua.lua_gettop(L);
  if (count < 2) return raiseMisuse(L, services, 'redis.log() requires two arguments or more.');
  if (lua.lua_type(L, 1) !== lua.LUA_TNUMBER)
    return raiseMisuse(L, services, 'First argument must be a number (log level).');
  const level = LEVELS[lua.lua_tonumber(L, 1)];
  if (level === undefined) return raiseMisuse(L, services, 'Invalid debug level.');
  const words: Bytes[] = [];
  for (let argument = 2; argument <= count; argument++) {
    const text = textAt(L, argument);
    if (text !== null) words.push(text);
  }
  services.log(level, bytes(words.join(' ')));
  return 0;
};

/** Returns the Lua arguments as a command's argv, or null if any is neither a string nor a number. */
const commandArgv = (L: LuaState): readonly Bytes[] | null => {
  const words: Bytes[] = [];
  const count = lua.lua_gettop(L);
  for (let argument = 1; argument <= count; argument++) {
    const word =
      lua.lua_type(L, argument) === lua.LUA_TNUMBER
        ? commandNumberText(lua.lua_tonumber(L, argument))
        : textAt(L, argument);
    if (word === null) return null;
    words.push(word);
  }
  return words;
};

const runCommand = (L: LuaState, services: ScriptServices, session: ScriptSession, raises: boolean): number => {
  const hasTables = hasErrorTables(services);
  const words = commandArgv(L);
  if (words === null || words.length === 0) {
    const problem =
      words === null
        ? `Lua ${hasTables ? 'redis lib' : 'redis()'} command arguments must be strings or integers`
        : `Please specify at least one argument for ${hasTables ? 'this redis lib call' : 'redis.call()'}`;
    return failed(L, services, libraryErrorText(L, services, problem), raises);
  }
  const reply = services.call(words, session.protocol);
  if (!(reply instanceof ErrorReply)) {
    pushReply(L, reply, session.protocol);
    return 1;
  }
  if (!hasTables)
    return failed(L, services, reply instanceof RefusedCall ? withCaller(L, reply.text) : reply.text, raises);
  pushError(L, reply);
  return raises ? lua.lua_error(L) : 1;
};

/** Returns the text of an error that the `redis` library itself reports in an error table. */
const libraryErrorText = (L: LuaState, services: ScriptServices, problem: string): string =>
  hasErrorTables(services) ? `ERR ${problem}` : withCaller(L, problem);

/** Raises an error, or returns it to the script as a table. The error statistics count it if it becomes a reply. */
const failed = (L: LuaState, services: ScriptServices, text: string, raises: boolean): number => {
  if (raises && !hasErrorTables(services)) return raisePlain(L, text);
  lua.lua_newtable(L);
  setText(L, 'err', text);
  return raises ? lua.lua_error(L) : 1;
};

const hashText = (L: LuaState, services: ScriptServices): number => {
  if (lua.lua_gettop(L) !== 1) return raiseMisuse(L, services, 'wrong number of arguments');
  pushText(L, toHex(sha1(textAt(L, 1) ?? bytes(''))));
  return 1;
};

const singleField = (L: LuaState, services: ScriptServices, name: 'err' | 'ok'): number => {
  if (lua.lua_gettop(L) !== 1 || lua.lua_type(L, 1) !== lua.LUA_TSTRING)
    return failed(L, services, libraryErrorText(L, services, 'wrong number or type of arguments'), false);
  const text = textAt(L, 1) as Bytes;
  lua.lua_newtable(L);
  setText(L, name, name === 'err' && hasErrorTables(services) ? errorText(text) : text);
  return 1;
};

/**
 * Normalises the argument of `redis.error_reply`: strips a leading `-` and the line breaks around the message, and adds
 * `ERR` if it has no error code.
 */
const errorText = (given: Bytes): string => {
  const text = given.startsWith('-') ? given.slice(1) : given;
  const start = text.indexOf(' ') + 1;
  const message = withoutFinalBreaks(text.slice(start)).replace(/^[\r\n]+/, '');
  return (start === 0 ? 'ERR ' : text.slice(0, start)) + message;
};

const setProtocol = (L: LuaState, services: ScriptServices, session: ScriptSession): number => {
  if (lua.lua_gettop(L) !== 1) return raiseMisuse(L, services, 'redis.setresp() requires one argument.');
  const version = Math.trunc(lua.lua_tonumber(L, -1));
  if (version !== 2 && version !== 3) return raiseMisuse(L, services, 'RESP version must be 2 or 3.');
  session.protocol = version;
  return 0;
};

const setReplication = (L: LuaState, services: ScriptServices): number => {
  if (lua.lua_gettop(L) !== 1) return raiseMisuse(L, services, 'redis.set_repl() requires two arguments.');
  const flags = Math.trunc(lua.lua_tonumber(L, -1));
  if ((flags & ~REPLICATE_TO_ALL) !== 0) {
    return raiseMisuse(L, services, 'Invalid replication flags. Use REPL_AOF, REPL_REPLICA, REPL_ALL or REPL_NONE.');
  }
  services.setReplication(flags);
  return 0;
};

const checkPermission = (L: LuaState, services: ScriptServices): number => {
  if (lua.lua_gettop(L) === 0)
    return raiseMisuse(L, services, 'Please specify at least one argument for this redis lib call');
  const words = commandArgv(L);
  if (words === null) return raiseMisuse(L, services, 'Lua redis lib command arguments must be strings or integers');
  const mayRun = services.mayCall(words);
  if (mayRun === null) return raiseMisuse(L, services, 'Invalid command passed to redis.acl_check_cmd()');
  lua.lua_pushboolean(L, mayRun);
  return 1;
};

/** Pops the top value of the Lua stack and assigns it to the global `name`. */
export const setGlobal = (L: LuaState, name: string): void => {
  lua.lua_pushglobaltable(L);
  lua.lua_insert(L, -2);
  lua.lua_setfield(L, -2, toLua(name));
  lua.lua_pop(L, 1);
};

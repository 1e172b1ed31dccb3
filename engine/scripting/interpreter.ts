/**
 * A Lua state set up as Redis does for scripts: sandboxed, with read-only globals and the bundled libraries. Scripts
 * run in its threads, in time slices.
 *
 * Invariant: a script leaves nothing behind except its compiled code, the state of the random number generator, and
 * library settings.
 * Source: scriptingInit in eval.c and script_lua.c of Redis 7.0, for behaviour.
 */
import type { LuaFunction, LuaState } from 'fengari/src/luaTypes.js';
import { type Bytes, bytes } from '../core/bytes.ts';
import { type Reply, error } from '../protocol/reply.ts';
import { pushBitLibrary } from './bitLibrary.ts';
import { pushJsonLibrary } from './json.ts';
import { LuaAccount } from './luaAccount.ts';
import { luaToString, openBase } from './luaBase.ts';
import { type SliceState, openCoroutines } from './luaCoroutines.ts';
import { openLibraries } from './luaLibraries.ts';
import { lua } from './luaModules.ts';
import { applyLua51Patches, makeReadOnly, withWritableTable } from './lua51Patches.ts';
import { pushText, raise, raisePlain, setFunctions, setText, tableAt, textAt } from './luaStack.ts';
import { fromLua, toLua } from './luaText.ts';
import { pushMessagePackLibrary } from './messagePack.ts';
import type { Random48 } from './random48.ts';
import { type ScriptSession, pushRedisLibrary, setGlobal } from './redisLibrary.ts';
import { CountedError, type ScriptServices } from './scriptEngine.ts';
import { pushStructLibrary } from './structLibrary.ts';
import { textErrorOf, textErrorReply } from './textErrors.ts';
import { withoutFinalBreaks } from './luaReplies.ts';

/** The number of instructions between calls of the hook that accounts for a script's time. */
const TICK = 1000;
const STEPS_PER_INSTRUCTION = 8;
/** The instruction limit for code that cannot be interrupted, such as a `table.sort` or `string.gsub` callback. */
const UNINTERRUPTIBLE_MAX = 20_000_000;
const SOURCE_AND_LINE = toLua('Sl');
const LIBRARY_NAMES: readonly string[] = [
  'string',
  'table',
  'math',
  'coroutine',
  'redis',
  'cjson',
  'cmsgpack',
  'struct',
  'bit',
];

export type ResumeOutcome =
  | { readonly kind: 'sliceEnded' }
  | { readonly kind: 'returned' }
  | { readonly kind: 'failed'; readonly failure: ScriptFailure };

/** The error that terminated a script, and its source location. */
export interface ScriptFailure {
  readonly message: Bytes;
  readonly source: Bytes;
  readonly line: number;
  /** Whether the error statistics already include this error, because it came from a failed command. */
  readonly isCounted: boolean;
}

export class Interpreter {
  readonly state: LuaState;
  readonly session: ScriptSession = { protocol: 2 };
  /** Whether errors are tables with an error code, as from Redis 7.0 on. Otherwise they are plain text. */
  readonly hasErrorTables: boolean;
  private readonly services: ScriptServices;
  private readonly slices: SliceState = { isEnding: false, unbroken: 0, scripts: new WeakSet(), running: [] };
  /** The source location at which the last time slice ended. */
  stoppedAt: { readonly source: Bytes; readonly line: number } = { source: bytes(''), line: 0 };
  /** The instruction budget of the current time slice, and the number of instructions used so far. */
  private budget = 0;
  private taken = 0;
  /** The number of instructions by which the next call of the hook has been brought forward. */
  private early = 0;
  /** An internal engine error, saved so that it is rethrown instead of being reported as a script error. */
  private internalError: { readonly cause: unknown } | null = null;

  constructor(given: ScriptServices, random: Random48, isForFunctions: boolean) {
    applyLua51Patches();
    const services: ScriptServices = {
      version: given.version,
      call: (argv, protocol) => this.callServer(() => given.call(argv, protocol)),
      mayCall: (argv) => this.callServer(() => given.mayCall(argv)),
      log: (level, message) => given.log(level, message),
      setReplication: (flags) => given.setReplication(flags),
      cost: (instructions) => given.cost(instructions),
    };
    this.services = services;
    this.hasErrorTables = given.version.behaviour.keepsScriptErrorCodes;
    const L = lua.lua_newstate();
    this.state = L;
    L.l_G.account = new LuaAccount(this.slices.running, (state, steps) => this.chargeSteps(state, steps));
    openBase(L, this.hasErrorTables);
    lua.lua_pop(L, 1);
    openLibraries(L, random);
    openCoroutines(L, this.slices);
    pushRedisLibrary(L, services, this.session, isForFunctions);
    if (given.version.product === 'valkey') {
      lua.lua_pushvalue(L, -1);
      setGlobal(L, 'server');
    }
    setGlobal(L, 'redis');
    pushJsonLibrary(L);
    setGlobal(L, 'cjson');
    pushMessagePackLibrary(L);
    setGlobal(L, 'cmsgpack');
    pushStructLibrary(L);
    setGlobal(L, 'struct');
    pushBitLibrary(L);
    setGlobal(L, 'bit');
    if (!isForFunctions) {
      lua.lua_pushcfunction(L, asErrorTable);
      setGlobal(L, '__redis__err__handler');
    }
    this.protect();
    lua.lua_atnativeerror(L, (state) => this.handleNativeError(state));
    lua.lua_sethook(L, (state) => this.tick(state), lua.LUA_MASKCOUNT, TICK);
  }

  /** Creates a thread for a script. `push` must push the function and its arguments onto the thread's stack. */
  begin(push: (thread: LuaState) => void): LuaState {
    const thread = lua.lua_newthread(this.state);
    lua.lua_pop(this.state, 1);
    this.slices.scripts.add(thread);
    this.session.protocol = 2;
    push(thread);
    return thread;
  }

  /** Runs a thread until it ends or has used about `instructions`. `parameters` counts the arguments on its stack. */
  resume(thread: LuaState, parameters: number, instructions: number): ResumeOutcome {
    this.budget = instructions;
    this.taken = 0;
    this.early = 0;
    this.slices.isEnding = false;
    this.slices.running.push(thread);
    const status = lua.lua_resume(thread, this.state, parameters);
    this.slices.running.length = 0;
    this.slices.unbroken = 0;
    const { internalError } = this;
    this.internalError = null;
    if (internalError !== null) throw internalError.cause;
    if (status === lua.LUA_YIELD) return { kind: 'sliceEnded' };
    return status === lua.LUA_OK ? { kind: 'returned' } : { kind: 'failed', failure: this.failureOf(thread) };
  }

  /** Returns the source location of a running or failed thread. */
  private sourceLocation(thread: LuaState): { readonly source: Bytes; readonly line: number } {
    const at = new lua.lua_Debug();
    for (let level = 0; lua.lua_getstack(thread, level, at) === 1; level++) {
      lua.lua_getinfo(thread, SOURCE_AND_LINE, at);
      // Skip native functions, which have no line numbers.
      if (at.currentline < 0) continue;
      return { source: at.source === null ? bytes('?') : fromLua(at.source), line: at.currentline };
    }
    return { source: bytes(''), line: 0 };
  }

  /** Sets a global that scripts can read but not change. */
  setGlobal(name: string, push: (L: LuaState) => void): void {
    const L = this.state;
    lua.lua_pushglobaltable(L);
    const globals = tableAt(L, -1);
    pushText(L, name);
    push(L);
    withWritableTable(globals, () => lua.lua_rawset(L, -3));
    lua.lua_pop(L, 1);
  }

  /** Returns the error reply for a failed script, with the message, the script's name and the source location. */
  failureReply(failure: ScriptFailure, name: Bytes): Reply {
    if (!this.hasErrorTables) return error(withoutFinalBreaks(textErrorReply(failure, name)).replace(/[\r\n]/g, ' '));
    const { message, source, line, isCounted } = failure;
    const text = message.replace(/[\r\n]/g, ' ');
    const where = line > 0 && source !== '' ? ` script: ${name}, on ${source}:${line}.` : '';
    return isCounted ? new CountedError(text + where) : error(text + where);
  }

  private failureOf(thread: LuaState): ScriptFailure {
    const where = this.sourceLocation(thread);
    const L = this.state;
    // Move the error value to the main thread, because a dead thread has no spare stack space.
    const top = lua.lua_gettop(L);
    lua.lua_xmove(thread, L, 1);
    const failure = this.hasErrorTables
      ? { ...tableErrorOf(L), ...where }
      : { ...textErrorOf(L, where), isCounted: false };
    lua.lua_settop(L, top);
    return failure;
  }

  /** Makes the globals and libraries read-only, and makes access to an undefined global an error. */
  private protect(): void {
    const L = this.state;
    lua.lua_pushglobaltable(L);
    const globals = tableAt(L, -1);
    for (const name of LIBRARY_NAMES) {
      lua.lua_getfield(L, -1, toLua(name));
      makeReadOnly(tableAt(L, -1));
      lua.lua_pop(L, 1);
    }
    guardMissing(L, this.hasErrorTables ? {} : { __newindex: refuseNewGlobal });
    makeReadOnly(globals);
    lua.lua_pop(L, 1);
    // Also protect the metatable that all strings share.
    pushText(L, '');
    if (lua.lua_getmetatable(L, -1)) {
      makeReadOnly(tableAt(L, -1));
      lua.lua_pop(L, 1);
    }
    lua.lua_pop(L, 1);
  }

  private tick(L: LuaState): void {
    const instructions = Math.max(1, TICK - this.early);
    this.early = 0;
    this.taken += instructions;
    this.services.cost(instructions);
    if (this.taken < this.budget) return;
    if (this.slices.unbroken === 0 && lua.lua_isyieldable(L)) {
      this.slices.isEnding = true;
      this.stoppedAt = this.sourceLocation(L);
      lua.lua_yield(L, 0);
    } else if (this.taken > UNINTERRUPTIBLE_MAX) raisePlain(L, 'a callback that cannot be interrupted took too long');
  }

  /**
   * Runs server code for a script. An exception is saved as an internal error, and all further calls by the script
   * fail, because the work may be half done.
   */
  private callServer<Result>(work: () => Result): Result {
    if (this.internalError !== null) throw this.internalError.cause;
    try {
      return work();
    } catch (cause) {
      this.internalError = { cause };
      throw cause;
    }
  }

  /** Charges a library function's work to the time slice. Several steps count as one instruction. */
  private chargeSteps(L: LuaState, steps: number): void {
    const instructions = Math.floor(steps / STEPS_PER_INSTRUCTION);
    this.taken += instructions;
    if (instructions >= TICK) this.services.cost(instructions);
    if (this.taken < this.budget) return;
    // The budget is used up, so run the hook at the next instruction.
    this.early += L.hookcount - 1;
    L.hookcount = 1;
  }

  /** Handles a JavaScript exception in a script. A `RangeError` means out of memory; any other is an internal error. */
  private handleNativeError(L: LuaState): number {
    const cause = lua.lua_touserdata(L, 1);
    if (!(cause instanceof RangeError)) this.internalError ??= { cause };
    pushText(L, 'not enough memory');
    return 1;
  }
}

/** Redis's `__redis__err__handler`, which scripts can see. It wraps an error value in a table with an `err` field. */
const asErrorTable = (L: LuaState): number => {
  lua.lua_settop(L, 1);
  if (lua.lua_type(L, 1) === lua.LUA_TTABLE) return 1;
  lua.lua_newtable(L);
  setText(L, 'err', `ERR ${luaToString(L, 1)}`);
  return 1;
};

/** Describes the error value on top of the stack as Redis 7.0 does. */
const tableErrorOf = (L: LuaState): Pick<ScriptFailure, 'message' | 'isCounted'> =>
  lua.lua_type(L, -1) === lua.LUA_TTABLE
    ? {
        message: rawField(L, 'err', () => textAt(L, -1)) ?? bytes('ERR unknown error'),
        isCounted: rawField(L, 'ignore_error_stats_update', () => lua.lua_toboolean(L, -1)),
      }
    : { message: bytes(`ERR ${luaToString(L, -1)}`), isCounted: false };

/** Reads a field of the table on top of the stack. Bypasses metatables, which could raise an error. */
const rawField = <Value>(L: LuaState, name: string, read: () => Value): Value => {
  pushText(L, name);
  lua.lua_rawget(L, -2);
  const value = read();
  lua.lua_pop(L, 1);
  return value;
};

/**
 * Gives the table on top of the stack a metatable that raises an error when a missing field is read. `others` are
 * further metamethods.
 */
export const guardMissing = (L: LuaState, others: Readonly<Record<string, LuaFunction>> = {}): void => {
  lua.lua_newtable(L);
  setFunctions(L, others);
  lua.lua_pushcfunction(L, (state) => {
    const name = textAt(state, -1);
    return raise(
      state,
      name === null
        ? 'Script attempted to access nonexistent global variable'
        : `Script attempted to access nonexistent global variable '${name}'`,
    );
  });
  lua.lua_setfield(L, -2, toLua('__index'));
  makeReadOnly(tableAt(L, -1));
  lua.lua_setmetatable(L, -2);
};

/** The `__newindex` of the globals before Redis 7.0, which names the variable in its error. */
const refuseNewGlobal = (L: LuaState): number =>
  raise(L, `Script attempted to create global variable '${luaToString(L, 2)}'`);

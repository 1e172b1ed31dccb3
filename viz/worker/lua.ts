/**
 * Loads Lua on demand in the web UI, when a run first executes a script. The build substitutes this module for the
 * engine's (`luaBuild.ts`). Callers catch `LuaNotLoaded`, load Lua and restart, which is safe because runs are
 * deterministic.
 */
import type { CreateScriptEngine } from '../../engine/index.ts';

export class LuaNotLoaded extends Error {
  constructor() {
    super('Lua is not loaded yet');
  }
}

let loaded: CreateScriptEngine | null = null;

export const createLuaEngine: CreateScriptEngine = (services) => {
  if (loaded === null) throw new LuaNotLoaded();
  return loaded(services);
};

type Maybe<Made> = Made | Promise<Made>;

export const loadLua = async (): Promise<void> => {
  loaded = (await import('../../engine/scripting/luaEngine.ts')).createLuaEngine;
};

/** Calls `work`. If it needs Lua, loads Lua and calls it again. */
export const withLua = <Made>(work: () => Maybe<Made>): Maybe<Made> => {
  const again = (error: unknown): Promise<Made> => {
    if (!(error instanceof LuaNotLoaded)) throw error;
    return loadLua().then(work);
  };
  try {
    const made = work();
    return made instanceof Promise ? made.catch(again) : made;
  } catch (error) {
    return again(error);
  }
};

/** If `error` is `LuaNotLoaded`, loads Lua and calls `again`. Returns null for any other error. */
export const afterLua = <Made>(error: unknown, again: () => Maybe<Made>): Promise<Made> | null =>
  error instanceof LuaNotLoaded ? loadLua().then(again) : null;

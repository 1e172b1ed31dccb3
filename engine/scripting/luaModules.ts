/**
 * The one way to fengari's modules. They require each other in a circle, in which `defs` must come before `luaconf`, or
 * constants are NaN: so `lua.js`, which begins with `defs`, is the first one here. Bundlers run a package's modules
 * where they are first imported, whatever order other files would give them.
 */
import lua from 'fengari/src/lua.js';
import lauxlib from 'fengari/src/lauxlib.js';
import lualib from 'fengari/src/lualib.js';
import ldebug from 'fengari/src/ldebug.js';
import lobject from 'fengari/src/lobject.js';
import lopcodes from 'fengari/src/lopcodes.js';
import lstate from 'fengari/src/lstate.js';
import lstring from 'fengari/src/lstring.js';
import ltable from 'fengari/src/ltable.js';
import ltm from 'fengari/src/ltm.js';

export { lauxlib, ldebug, lobject, lopcodes, lstate, lstring, ltable, ltm, lua, lualib };

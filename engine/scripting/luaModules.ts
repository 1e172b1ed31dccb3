/**
 * The only file that may import fengari's modules. Their imports are circular, and `defs` must load before `luaconf` or
 * some constants are NaN. `lua.js` loads `defs` first, so it must be the first import here. Bundlers run modules where
 * they are first imported, so importing them elsewhere could change the order.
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

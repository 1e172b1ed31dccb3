/**
 * What every build needs for fengari, the Lua in the engine, and for seedrandom: behind `typeof process` they hold
 * branches for Node, whose modules no browser has. The engine wants none of it on Node either (scripts have no files),
 * so these branches are left out everywhere.
 */
import { fileURLToPath } from 'node:url';
import { type Plugin, normalizePath } from 'vite';

const moduleId = (path: string): string => normalizePath(fileURLToPath(new URL(path, import.meta.url)));

const FOR_BOTH_WORLDS = /\/node_modules\/(?:fengari|seedrandom)\//;
const NODE_ONLY = /^(?:child_process|crypto|fs|os|path|readline-sync|tmp|tty)$/;
const NO_MODULE = moduleId('noModule.ts');

export const withoutNode = (): Plugin => ({
  name: 'without-node',
  enforce: 'pre',
  resolveId: (source, importer) =>
    NODE_ONLY.test(source) && FOR_BOTH_WORLDS.test(normalizePath(importer ?? '')) ? NO_MODULE : null,
  transform: (code, id) =>
    FOR_BOTH_WORLDS.test(normalizePath(id))
      ? code.replaceAll('typeof process', "'undefined'").replaceAll('process.env.FENGARICONF', 'undefined')
      : null,
});

const ENGINE = /\/engine\/index\.ts$/;
const ON_DEMAND = moduleId('../worker/lua.ts');

/** The page's Lua in the place of the engine's: see `lua.ts`. */
export const luaOnDemand = (): Plugin => ({
  name: 'lua-on-demand',
  enforce: 'pre',
  resolveId: (source, importer) =>
    source === './scripting/luaEngine.ts' && ENGINE.test(normalizePath(importer ?? '')) ? ON_DEMAND : null,
});

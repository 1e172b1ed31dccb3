/**
 * Build plugins for fengari (the engine's Lua) and seedrandom. Behind `typeof process`, both packages use Node.js
 * modules that browsers lack. The engine does not need that code on Node.js either, since Lua scripts have no file
 * access, so every build removes it.
 */
import { join } from 'node:path';
import { type Plugin, normalizePath } from 'vite';

const moduleId = (path: string): string => normalizePath(join(import.meta.dirname, path));

const ISOMORPHIC_PACKAGES = /\/node_modules\/(?:fengari|seedrandom)\//;
const NODE_ONLY = /^(?:child_process|crypto|fs|os|path|readline-sync|tmp|tty)$/;
const NO_MODULE = moduleId('noModule.ts');

export const withoutNode = (): Plugin => ({
  name: 'without-node',
  enforce: 'pre',
  resolveId: (source, importer) =>
    NODE_ONLY.test(source) && ISOMORPHIC_PACKAGES.test(normalizePath(importer ?? '')) ? NO_MODULE : null,
  transform: (code, id) =>
    ISOMORPHIC_PACKAGES.test(normalizePath(id))
      ? code.replaceAll('typeof process', "'undefined'").replaceAll('process.env.FENGARICONF', 'undefined')
      : null,
});

const ENGINE = /\/engine\/index\.ts$/;
const ON_DEMAND = moduleId('../worker/lua.ts');

/** Returns a plugin that replaces the engine's Lua module with the web UI's on-demand loader, `lua.ts`. */
export const luaOnDemand = (): Plugin => ({
  name: 'lua-on-demand',
  enforce: 'pre',
  resolveId: (source, importer) =>
    source === './scripting/luaEngine.ts' && ENGINE.test(normalizePath(importer ?? '')) ? ON_DEMAND : null,
});

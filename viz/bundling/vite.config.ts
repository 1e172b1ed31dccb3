/** The build of the web UI. URLs are relative, so that `dist/page` can be served from any path. */
import { join } from 'node:path';
import type { UserConfig } from 'vite';
import { luaOnDemand, withoutNode } from './luaBuild.ts';
import { notices } from './notices.ts';
import { recordedOpening } from './openingBuild.ts';

const { collect, emit } = notices();

const config: UserConfig = {
  base: './',
  build: {
    // The simulator is one large chunk, since every page runs it.
    outDir: '../dist/page',
    emptyOutDir: true,
    target: 'es2022',
    chunkSizeWarningLimit: 1200,
    rolldownOptions: {
      input: ['index', 'sandbox'].map((page) => join(import.meta.dirname, `../${page}.html`)),
      checks: { pluginTimings: false },
    },
  },
  worker: {
    format: 'es',
    plugins: () => [withoutNode(), luaOnDemand(), collect()],
    rolldownOptions: { checks: { pluginTimings: false } },
  },
  plugins: [withoutNode(), luaOnDemand(), recordedOpening(), emit()],
  server: { host: '127.0.0.1' },
};

export default config;

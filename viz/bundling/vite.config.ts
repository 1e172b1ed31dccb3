/** The browser timeline's build: relative addresses, so that `dist/page` can be served from anywhere. */
import { fileURLToPath } from 'node:url';
import type { UserConfig } from 'vite';
import { luaOnDemand, withoutNode } from './luaBuild.ts';
import { recordedOpening } from './openingBuild.ts';

const config: UserConfig = {
  base: './',
  build: {
    // The simulator is one chunk, as every page runs it.
    outDir: '../dist/page',
    emptyOutDir: true,
    target: 'es2022',
    chunkSizeWarningLimit: 1200,
    license: { fileName: 'licenses.md' },
    rolldownOptions: {
      input: ['index', 'sandbox'].map((page) => fileURLToPath(new URL(`../${page}.html`, import.meta.url))),
      checks: { pluginTimings: false },
    },
  },
  worker: {
    format: 'es',
    plugins: () => [withoutNode(), luaOnDemand()],
    rolldownOptions: { checks: { pluginTimings: false } },
  },
  plugins: [withoutNode(), luaOnDemand(), recordedOpening()],
  server: { host: '127.0.0.1' },
};

export default config;

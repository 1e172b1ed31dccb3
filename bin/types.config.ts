/**
 * Part of `npm run build`: bundles the type declarations of package.json's exports into one file per entry point, plus
 * shared chunks.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import type { Plugin, RolldownOptions } from 'rolldown';
import { dts } from 'rolldown-plugin-dts';

const LIBRARY = 'scenarios/api/library.ts';
/** The opening comment of the main entry, which names the exports that most tests need. */
const [INTRODUCTION = ''] = /^\/\*\*.*?\*\//s.exec(readFileSync(LIBRARY, 'utf8')) ?? [];

/** Writes the declarations of `bin/arbitraries.mjs`. As in CommonJS, the default export holds all the exports. */
const arbitrariesForModules: Plugin = {
  name: 'arbitraries-for-modules',
  writeBundle: () =>
    writeFileSync(
      'dist/types/arbitraries.d.mts',
      `${readFileSync('dist/types/arbitraries.d.cts', 'utf8')}\nexport * as default from './arbitraries.mjs';\n`,
    ),
};

const config: RolldownOptions = {
  input: {
    index: LIBRARY,
    browser: 'scenarios/index.ts',
    test: 'scenarios/api/test.ts',
    matchers: 'scenarios/api/matchers.ts',
    arbitraries: 'scenarios/api/arbitraries.ts',
    sim: 'sim/index.ts',
    engine: 'engine/index.ts',
  },
  platform: 'node',
  checks: { pluginTimings: false },
  external: ['fast-check'],
  plugins: [dts({ generator: 'oxc', dtsOnly: true, tsconfig: false }), arbitrariesForModules],
  output: {
    dir: 'dist/types',
    cleanDir: true,
    format: 'es',
    postBanner: ({ fileName }) => (fileName === 'index.d.cts' ? INTRODUCTION : ''),
    entryFileNames: '[name].cts',
    chunkFileNames: ({ name }) => `${name.replace(/\.d$/, '')}-[hash].d.cts`,
  },
};

export default config;

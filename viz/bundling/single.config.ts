/**
 * Builds the single-file web UI, `dist/single/index.html.br`. Scripts, styles, the worker and licences are inlined, so
 * that it opens from `file://`. `faultline run --html` embeds a run in a copy (`scenarios/cli/output/singlePage.ts`),
 * and `loadInitialRun` reads it.
 */
import { brotliCompressSync, constants } from 'node:zlib';
import type { Plugin, UserConfig } from 'vite';
import { luaOnDemand, withoutNode } from './luaBuild.ts';
import { NOTICES_FILE, SBOM_FILE, notices } from './notices.ts';

/** The Brotli settings. The window spans the whole file, so code shared by the UI and its worker is stored once. */
const COMPRESSION = { [constants.BROTLI_PARAM_QUALITY]: 9, [constants.BROTLI_PARAM_LGWIN]: 24 };

/**
 * Returns a plugin that inlines every asset where `index.html` references it. An unreferenced asset fails the build.
 */
const intoOneFile = (): Plugin => ({
  name: 'into-one-file',
  enforce: 'post',
  // Run last, because the bundler completes dynamic imports in its own `generateBundle` hook.
  generateBundle: {
    order: 'post',
    handler(_options, bundle) {
      const page = bundle['index.html'];
      if (page === undefined || page.type !== 'asset') throw new Error('the build did not produce index.html');
      const licences = bundle[NOTICES_FILE];
      if (licences?.type !== 'asset') throw new Error(`the build did not produce ${NOTICES_FILE}`);
      delete bundle[NOTICES_FILE];
      // Drop this build's SBOM, since the SBOM of the regular web UI build lists its packages too.
      delete bundle[SBOM_FILE];
      let html = String(page.source).replace(
        '</body>',
        () => `<script type="text/plain" id="licenses">${inScript(String(licences.source))}</script></body>`,
      );
      for (const [file, made] of Object.entries(bundle)) {
        if (file === 'index.html') continue;
        const place = new RegExp(
          `<(script|link)\\b[^>]*\\b(?:src|href)="\\./${file.replaceAll('.', '\\.')}"[^>]*>(?:</script>)?`,
        );
        if (!place.test(html)) throw new Error(`${file}: cannot be inlined because index.html does not reference it`);
        // Use a replacer function, because `replace` would interpret the dollar signs in a string.
        html = html.replace(place, () =>
          made.type === 'chunk'
            ? `<script type="module">${inScript(made.code)}</script>`
            : `<style>${String(made.source)}</style>`,
        );
        delete bundle[file];
      }
      delete bundle['index.html'];
      this.emitFile({
        type: 'asset',
        fileName: 'index.html.br',
        source: brotliCompressSync(html, { params: COMPRESSION }),
      });
    },
  },
});

/**
 * Escapes sequences that would close a script element or hide its end. They occur only in strings, where the backslash
 * is harmless.
 */
const inScript = (code: string): string => code.replaceAll('</script', '<\\/script').replaceAll('<!--', '<\\!--');

const withInlineWorker = (): Plugin => ({
  name: 'with-inline-worker',
  enforce: 'pre',
  resolveId(source, importer) {
    return source === './startWorker.ts' ? this.resolve('./startWorkerInline.ts', importer) : null;
  },
});

/**
 * Returns a plugin that resolves `d3` to d3-array, the only part that the web UI uses. Without code splitting, the
 * bundler would keep every package that d3 re-exports. Importing another part of d3 fails the build.
 */
const withoutUnusedD3 = (): Plugin => ({
  name: 'without-unused-d3',
  enforce: 'pre',
  async resolveId(source, importer) {
    return source === 'd3' ? this.resolve('d3-array', (await this.resolve(source, importer))?.id) : null;
  },
});

const { collect, emit } = notices();

const config: UserConfig = {
  base: './',
  define: { 'import.meta.env.IS_ONE_FILE': 'true' },
  build: {
    outDir: '../dist/single',
    emptyOutDir: true,
    target: 'es2022',
    modulePreload: false,
    assetsInlineLimit: Number.MAX_SAFE_INTEGER,
    cssCodeSplit: false,
    // Include the modules that other builds load on demand.
    rolldownOptions: { output: { codeSplitting: false }, checks: { pluginTimings: false } },
  },
  worker: {
    format: 'iife',
    plugins: () => [withoutNode(), luaOnDemand(), collect()],
    rolldownOptions: { output: { codeSplitting: false }, checks: { pluginTimings: false } },
  },
  plugins: [withoutNode(), luaOnDemand(), withInlineWorker(), withoutUnusedD3(), emit(), intoOneFile()],
};

export default config;

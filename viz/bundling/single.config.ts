/**
 * The build of the one-file page, `dist/single/index.html.br`: scripts, style, worker and licences are in it, so that it opens
 * from `file://`. `faultline run --html` puts a run into a copy of it (`scenarios/cli/output/singlePage.ts`);
 * `given.ts` finds it there.
 */
import { brotliCompressSync, constants } from 'node:zlib';
import type { Plugin, UserConfig } from 'vite';
import { luaOnDemand, withoutNode } from './luaBuild.ts';
import { NOTICES_FILE, SBOM_FILE, notices } from './notices.ts';

/** The window spans the whole page, so the code that it shares with its worker is stored once. */
const COMPRESSION = { [constants.BROTLI_PARAM_QUALITY]: 9, [constants.BROTLI_PARAM_LGWIN]: 24 };

/**
 * Everything that the page would load is put where it loads it. Whatever is left over is an error: the page would lack
 * it.
 */
const intoOneFile = (): Plugin => ({
  name: 'into-one-file',
  enforce: 'post',
  // The bundler fills in what concerns imports on demand in a hook of the same name.
  generateBundle: {
    order: 'post',
    handler(_options, bundle) {
      const page = bundle['index.html'];
      if (page === undefined || page.type !== 'asset') throw new Error('the build did not produce index.html');
      const licences = bundle[NOTICES_FILE];
      if (licences?.type !== 'asset') throw new Error(`the build did not produce ${NOTICES_FILE}`);
      delete bundle[NOTICES_FILE];
      // The list of the web UI covers this copy of it.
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
        // A function, since the texts hold dollar signs.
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

/** What would end a script, or hide its end, stands in strings only, where a backslash changes nothing. */
const inScript = (code: string): string => code.replaceAll('</script', '<\\/script').replaceAll('<!--', '<\\!--');

const withInlineWorker = (): Plugin => ({
  name: 'with-inline-worker',
  enforce: 'pre',
  resolveId(source, importer) {
    return source === './startWorker.ts' ? this.resolve('./startWorkerInline.ts', importer) : null;
  },
});

/**
 * Without code splitting, the bundler keeps every package that d3 re-exports. The page uses only d3-array, and an import
 * from another part of d3 fails the build.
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
    // What is loaded on demand elsewhere is in the page from the beginning.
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

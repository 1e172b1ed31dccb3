/**
 * Part of `npm run build`: bundles the Node programs and the library as CommonJS in `dist/lib`. Each program and entry
 * point gets one file, and shared code goes into chunks. Dependencies are bundled, so users install no other packages.
 */
import { join } from 'node:path';
import { minifySync } from 'rolldown/utils';
import type { Plugin, UserConfig } from 'vite';
import { withoutNode } from '../viz/bundling/luaBuild.ts';
import { notices } from '../viz/bundling/notices.ts';

const ROOT: string = join(import.meta.dirname, '..');

/** The entry points: first package.json's `exports`, then the programs that run as processes or worker threads. */
const ENTRIES: Readonly<Record<string, string>> = {
  index: 'scenarios/api/library',
  browser: 'scenarios/index',
  test: 'scenarios/api/test',
  matchers: 'scenarios/api/matchers',
  arbitraries: 'scenarios/api/arbitraries',
  sim: 'sim/index',
  engine: 'engine/index',
  main: 'scenarios/cli/main',
  serverMain: 'engine/node/serverMain',
  snapshotChild: 'engine/node/snapshotChild',
  realMain: 'scenarios/node/real/realMain',
  seedWorker: 'scenarios/node/runner/seedWorker',
  samplerWorker: 'scenarios/node/runtime/watchdog/samplerWorker',
  silenceWorker: 'scenarios/node/live/silenceWorker',
  setUpWorker: 'scenarios/node/postgres/setUpWorker',
  claimsWorker: 'scenarios/cli/catalog/claimsWorker',
  compareWorker: 'scenarios/cli/compare/compareWorker',
  quorumWorker: 'scenarios/cli/catalog/quorumWorker',
};

/** The modules that run inside an application's context. They are loaded by these names (`insidePath`). */
const INSIDE: readonly string[] = ['calls', 'fileStreams', 'globals', 'timerPromises', 'transports'];

const AS_WRITTEN = { mangle: false, compress: false } as const;
const WITH_SHORT_LOCALS = {
  mangle: { toplevel: false, keepNames: { function: true, class: true } },
  compress: false,
} as const;
/**
 * The chunks to minify to one line: the largest ones that throw no errors at users. Other chunks keep their line
 * breaks, because Node prints the source line of an uncaught error.
 */
const ON_ONE_LINE: readonly string[] = [
  'engine',
  'ciReports',
  'checkCommand',
  'explainCommand',
  'realRun',
  'ko',
  'redisConnection',
  'esm',
];

const GETTER =
  /^Object\.defineProperty\(exports, "([\w$]+)", \{\s+enumerable: true,\s+get: function\(\) \{\s+return ([\w$]+);\s+\}\s+\}\);$/gm;
/** Matches top-level definitions. It includes `var` because the bundler turns both `const` and `let` into `var`. */
const DEFINED = /^(?:function|class|(?:const|var)(?= [\w$]+ = )) ([\w$]+)/gm;
const REASSIGNED = /(?<![\w$.]|(?:const|let|var) )[\w$]+(?= [-+*/|&?]*= |\+\+|--)|(?<=\+\+|--)[\w$]+/g;

/**
 * Replaces the bundler's export getters with plain assignments for constants. The getters cost a simulation about 4 %
 * of its time.
 */
const withPlainExports = (code: string): string => {
  const constants = new Set([...code.matchAll(DEFINED)].map(([, name]) => name));
  for (const [name] of code.matchAll(REASSIGNED)) constants.delete(name);
  return code.replace(GETTER, (getter, key: string, name: string) =>
    constants.has(name) ? `exports.${key} = ${name};` : getter,
  );
};

const optimised = (): Plugin => ({
  name: 'optimised',
  generateBundle(_options, bundle) {
    let hasRewritten = false;
    for (const chunk of Object.values(bundle)) {
      if (chunk.type !== 'chunk' || chunk.isEntry) continue;
      const plain = withPlainExports(chunk.code);
      hasRewritten ||= plain !== chunk.code;
      chunk.code = plain;
      if (!ON_ONE_LINE.includes(chunk.name)) continue;
      // Node reads a file faster if all of it is ASCII, but escapes would double the size of Korean text.
      const codegen = { removeWhitespace: true, asciiOnly: chunk.name !== 'ko' };
      chunk.code = minifySync(chunk.fileName, chunk.code, { ...WITH_SHORT_LOCALS, codegen }).code;
    }
    if (!hasRewritten) this.error('found no export getter; the bundler may have changed its output');
  },
});

const STRING_WIDTH = `${ROOT}/node_modules/string-width/index.js`.replaceAll('\\', '/');

/**
 * A plugin that compiles string-width's emoji pattern lazily. Parsing it takes 2 % of a single run's time, and ASCII
 * text never needs it.
 */
const emojiOnDemand = (): Plugin => ({
  name: 'emoji-on-demand',
  buildEnd(error) {
    if (error === undefined && this.getModuleInfo(STRING_WIDTH) === null) this.error(`did not find ${STRING_WIDTH}`);
  },
  transform(code, id) {
    if (id !== STRING_WIDTH) return null;
    const [declaration, source] =
      /const emojiPrefixRegex = \/(.*)\/v;/.exec(code) ?? this.error('has no emoji pattern');
    return code
      .replace(declaration, 'let emojiPrefixRegex;')
      .replaceAll('emojiPrefixRegex.', () => `(emojiPrefixRegex ??= new RegExp(${JSON.stringify(source)}, 'v')).`);
  },
});

const config: UserConfig = {
  root: ROOT,
  publicDir: false,
  plugins: [withoutNode(), emojiOnDemand(), optimised(), notices().emit()],
  // Use the browser build of `yaml`, because the simulator also runs in browsers.
  resolve: { alias: [{ find: /^yaml$/, replacement: `${ROOT}/node_modules/yaml/browser/index.js` }] },
  ssr: { noExternal: true, external: ['fast-check'] },
  build: {
    ssr: true,
    target: 'node26',
    outDir: 'dist/lib',
    emptyOutDir: true,
    rolldownOptions: {
      input: {
        ...Object.fromEntries(Object.entries(ENTRIES).map(([name, module]) => [name, `${ROOT}/${module}.ts`])),
        ...Object.fromEntries(
          INSIDE.map((name) => [`inside/${name}`, `${ROOT}/scenarios/node/runtime/inside/${name}.cjs`]),
        ),
      },
      // An entry point exposes only its module's exports, not internals that other chunks need.
      preserveEntrySignatures: 'strict',
      // BullMQ's backend for PostgreSQL is not used.
      treeshake: { moduleSideEffects: [{ test: /bullmq[\\/]dist[\\/]\w+[\\/]postgres/, sideEffects: false }] },
      // Keep names, so that the functions in a stack trace can be found in the sources.
      output: {
        format: 'cjs',
        entryFileNames: '[name].cjs',
        chunkFileNames: '[name]-[hash].cjs',
        minify: { ...AS_WRITTEN, codegen: { removeWhitespace: false, asciiOnly: true } },
        // Strip JSDoc, because the type declarations already contain it.
        comments: { jsdoc: false },
      },
    },
  },
};

export default config;

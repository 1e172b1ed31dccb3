/** Enforces the layout in `docs/architecture.md`: each folder's allowed imports, allowed packages and maximum size. */
import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path/posix';
import { describe, expect, test } from 'vitest';
import { ROOT, filesIn, needsNode, sources } from './support/sources.ts';

const FOLDER_FILES_MAX = 30;

/**
 * The source layers, lowest first. A file imports values and types only from its own layer and earlier ones. It belongs
 * to the longest path that contains it. Layers in the same inner list must not import each other.
 */
const LAYERS: readonly (string | readonly string[])[] = [
  'engine/changes',
  'engine/versions.ts',
  'engine/core',
  'engine/host.ts',
  'engine/protocol',
  'engine/keyspace',
  ['engine/commands', 'engine/scripting'],
  'engine/persistence',
  'engine/replication',
  ['engine/sentinel', 'engine/cluster'],
  'engine/server',
  'engine/index.ts',
  'engine/node',
  'sim/base/groupBy.ts',
  'sim/base/protocolNames.ts',
  'sim/base/text',
  'sim/base/schema',
  'sim/base/random',
  'sim/base/time',
  'sim/model/proxy',
  'sim/model/topology',
  'sim/model/results',
  'sim/model/scenario.ts',
  'sim/model/report.ts',
  'sim/model/secrets',
  'sim/world/disk',
  'sim/world/net',
  'sim/world/events',
  'sim/world/client',
  'sim/world/trace',
  'sim/world/shell',
  'sim/world/startup',
  'sim/world/machine',
  'sim/world/operators',
  'sim/verify',
  'sim/fault',
  'sim/applications',
  'sim/analysis/outcome',
  'sim/analysis/story',
  'sim/analysis/actions',
  'sim/run',
  'sim/run/validate',
  'sim/run/live',
  'sim/inputs/importers',
  'sim/inputs/logs',
  'sim/search/explore',
  'sim/search/why',
  'sim/stored',
  'sim/index.ts',
  'scenarios/locale',
  'scenarios/authoring',
  'scenarios/catalog',
  'scenarios/check',
  'scenarios/index.ts',
  'scenarios/node/io',
  'scenarios/node/store',
  'scenarios/node/internals',
  'scenarios/node/runtime',
  'scenarios/node/errors',
  'scenarios/node/binary',
  'scenarios/node/replay',
  'scenarios/node/session',
  'scenarios/node/sweep',
  'scenarios/node/postgres',
  'scenarios/node/loop',
  'scenarios/node/loop/addOns',
  'scenarios/node/loop/intercept',
  'scenarios/node/loop/program',
  'scenarios/node/app',
  'scenarios/node/script/body',
  'scenarios/node/script/modules',
  'scenarios/node/script/testRunner',
  'scenarios/node/script/outside',
  'scenarios/node/script/database',
  'scenarios/node/script/programs',
  'scenarios/node/script/everyFault',
  'scenarios/node/script/run',
  'scenarios/node/script/repeat',
  'scenarios/node/script/failures',
  'scenarios/node/script/division',
  'scenarios/node/runner',
  'scenarios/node/real',
  'scenarios/node/live',
  'scenarios/node/service',
  'scenarios/api',
  'scenarios/cli/documents',
  'scenarios/cli/output',
  'scenarios/cli/options',
  'scenarios/cli/run',
  'scenarios/cli/ci',
  'scenarios/cli/check',
  'scenarios/cli/explore',
  'scenarios/cli/explain',
  'scenarios/cli/compare',
  'scenarios/cli/view',
  'scenarios/cli/up',
  'scenarios/cli/sweep',
  'scenarios/cli/catalog',
  'scenarios/cli',
  'viz/texts',
  'viz/model',
  'viz/worker',
  'viz/ui',
  'viz/timeline',
  'viz/board',
  'viz/export',
  'viz/panels',
  'viz/explore',
  'viz/quorum',
  'viz/claims',
  'viz/app',
  'viz/check',
  'viz/logs',
  'viz/lessons',
  'viz/sandbox',
  'viz/main.ts',
  'viz/bundling',
];

/** Layers whose subfolders have no fixed order, but must not form an import cycle at run time. */
const ACYCLIC: readonly string[] = ['engine/server', 'engine/commands', 'sim/verify', 'sim/inputs/importers'];

/** The packages that the files below a folder may use. */
const PACKAGES: Readonly<Record<string, readonly string[]>> = {
  'engine/core': ['@noble/hashes'],
  'engine/scripting': ['fengari'],
  sim: ['diff', 'seedrandom', 'yaml'],
  'scenarios/node': ['acorn', 'eslint-scope', 'resolve.exports', 'yaml'],
  'scenarios/node/io': ['cli-table3', 'picocolors', 'string-width', 'wrap-ansi'],
  'scenarios/node/postgres': ['@electric-sql/pglite', 'pg-protocol'],
  'scenarios/node/service': ['cross-spawn'],
  'scenarios/api': ['fast-check'],
  'scenarios/cli': [
    'commander',
    'cli-progress',
    'cross-spawn',
    'junit-report-builder',
    'picocolors',
    'string-width',
    'wrap-ansi',
    'yaml',
    'bullmq',
    'ioredis',
  ],
  viz: ['d3'],
  'viz/bundling': ['vite'],
};

interface Import {
  readonly from: string;
  /** The imported file's path from the repository root, or the name of a package. */
  readonly to: string;
  readonly isPackage: boolean;
  /** Whether only types are imported, so that the import disappears at run time. */
  readonly isType: boolean;
}

const IMPORT =
  /(?:^(?:import|export)\b(?<names>[^;'=]*?)\bfrom\s*|^import\s*|\bimport\(\s*)'(?<specifier>[\w@./:-]+)(?:\?[\w&]+)?'/gm;

const imports: readonly Import[] = sources.flatMap(({ path, withStrings }) =>
  [...withStrings.matchAll(IMPORT)].map(({ groups: { names = '', specifier = '' } = {} }) => {
    const isPackage = !specifier.startsWith('.');
    const isType = /^\s*type\b/.test(names) || /^\s*\{(?:\s*type [\w ]+,?)+\s*\}\s*$/.test(names);
    return { from: path, to: isPackage ? specifier : join(dirname(path), specifier), isPackage, isType };
  }),
);
const internal = imports.filter(({ isPackage }) => !isPackage);

const isIn = (path: string, folder: string): boolean => path === folder || path.startsWith(`${folder}/`);
const RANKS = new Map(LAYERS.flatMap((entry, rank) => [entry].flat().map((layer) => [layer, rank] as const)));
const layerOf = (path: string): string => (path === '.' ? '' : RANKS.has(path) ? path : layerOf(dirname(path)));
const rankOf = (path: string): number => RANKS.get(layerOf(path)) ?? -1;
const named = (found: readonly Import[]): readonly string[] => found.map(({ from, to }) => `${from} imports ${to}`);

/** Returns the imports that involve a cycle between the layer's folders, by repeatedly removing leaf folders. */
const cyclesIn = (layer: string): readonly Import[] => {
  let uses = internal.filter(
    ({ from, to, isType }) => !isType && isIn(from, layer) && isIn(to, layer) && dirname(from) !== dirname(to),
  );
  expect(uses.length).toBeGreaterThan(5);
  for (;;) {
    const users = new Set(uses.map(({ from }) => dirname(from)));
    const left = uses.filter(({ to }) => users.has(dirname(to)));
    if (left.length === uses.length) return left;
    uses = left;
  }
};

describe('the source layout', () => {
  test('every source file belongs to a layer, and no layer is empty', () => {
    expect(internal.length).toBeGreaterThan(5000);
    expect([...new Set(sources.map(({ path }) => layerOf(path) || path))].sort()).toEqual(LAYERS.flat().sort());
  });

  test('files import only from their own layer and from earlier layers', () => {
    expect(
      named(internal.filter(({ from, to }) => layerOf(from) !== layerOf(to) && rankOf(to) >= rankOf(from))),
    ).toEqual([]);
  });

  test('a run depends neither on the inputs nor on the search', () => {
    const isOutsideRun = (path: string): boolean =>
      ['sim/inputs', 'sim/search', 'sim/stored'].some((one) => isIn(path, one));
    const ofRun = internal.filter(({ from }) => isIn(from, 'sim') && from !== 'sim/index.ts' && !isOutsideRun(from));
    expect(named(ofRun.filter(({ to }) => isOutsideRun(to)))).toEqual([]);
  });

  test.each([
    ['loop', 'sweep'],
    ['app', 'sweep'],
    ['script', 'app'],
    ['live', 'loop'],
    ['live', 'script'],
  ])('scenarios/node/%s does not depend on scenarios/node/%s', (user, used) => {
    const ofUser = internal.filter(({ from }) => isIn(from, `scenarios/node/${user}`));
    expect(ofUser.length).toBeGreaterThan(10);
    expect(named(ofUser.filter(({ to }) => isIn(to, `scenarios/node/${used}`)))).toEqual([]);
  });

  test('each folder of the simulated Node.js, of the sweep and of simulate is a layer', () => {
    const folders = ['loop', 'sweep', 'script', 'live']
      .flatMap((name) => filesIn(`scenarios/node/${name}`))
      .map(dirname);
    expect([...new Set(folders)].filter((folder) => !RANKS.has(folder))).toEqual([]);
  });

  test.each(ACYCLIC)('the subfolders of %s have no import cycle', (layer) =>
    expect(named(cyclesIn(layer))).toEqual([]),
  );

  test("the simulator and the scenarios do not import the engine's internals", () => {
    const outside = internal.filter(
      ({ from, to }) => /^(?:sim|scenarios)\//.test(from) && !needsNode(from) && isIn(to, 'engine'),
    );
    expect(
      named(
        outside.filter(
          ({ from, to }) =>
            !isIn(to, 'engine/core') && to !== 'engine/host.ts' && !(isIn(from, 'sim') && to === 'engine/index.ts'),
        ),
      ),
    ).toEqual([]);
  });

  test('code that runs in a browser imports nothing that needs Node.js', () => {
    expect(
      named(imports.filter(({ from, to }) => !needsNode(from) && (to.startsWith('node:') || needsNode(to)))),
    ).toEqual([]);
  });

  test('each folder imports only the packages that are allowed for it', () => {
    const isAllowed = ({ from, to }: Import): boolean =>
      Object.entries(PACKAGES).some(([folder, names]) => isIn(from, folder) && names.some((name) => isIn(to, name)));
    expect(named(imports.filter((one) => one.isPackage && !one.to.startsWith('node:') && !isAllowed(one)))).toEqual([]);
  });

  test(`no source folder has more than ${FOLDER_FILES_MAX} files`, () => {
    const folders = ['engine/server', 'engine/commands', 'sim', 'scenarios', 'viz']
      .flatMap(filesIn)
      .map((path) => dirname(path));
    expect(
      [...new Set(folders)].filter((folder) => folders.filter((one) => one === folder).length > FOLDER_FILES_MAX),
    ).toEqual([]);
  });

  test('docs/architecture.md lists every layer, and names only paths that exist', () => {
    const page = readFileSync(join(ROOT, 'docs/architecture.md'), 'utf8');
    const layers = LAYERS.flat().filter((layer) => !layer.endsWith('.ts') && !isIn(layer, 'engine'));
    expect(layers.filter((layer) => !page.includes(` ${layer.split('/').at(-1)}/`))).toEqual([]);
    const paths = [...page.matchAll(/`((?:engine|sim|scenarios|viz|test)\/[\w/.]+)`/g)].map(([, path = '']) =>
      path.replace(/\/$/, ''),
    );
    const files = ['engine', 'sim', 'scenarios', 'viz', 'test'].flatMap(filesIn);
    expect(paths.filter((path) => !files.some((file) => isIn(file, path)))).toEqual([]);
  });
});

test('no two exported types of one top-level folder have the same name', () => {
  // An entry point may export a class as a type only, under the same name.
  const names = sources
    .filter(({ path }) => !/^\w+\/index\.ts$/.test(path))
    .flatMap(({ path, code }) =>
      [...code.matchAll(/^export (?:abstract )?(?:interface|type|class) (\w+)/gm)].map(
        ([, name]) => `${name} in ${path.split('/')[0]}`,
      ),
    );
  expect(names.length).toBeGreaterThan(1000);
  expect(names.filter((name, index) => names.indexOf(name) !== index)).toEqual([]);
});

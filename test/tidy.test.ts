/**
 * Checks the conventions of every source file: no non-deterministic APIs, no module state, a file header, and where
 * `master` and `slave` may appear. `layout.test.ts` checks imports. Every error names the file and line.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { MARKS } from '../engine/core/marks.ts';
import { ROOT, type Source, complaintsOf, findAll, needsNode, sources } from './support/sources.ts';

/** The files whose strings may contain the protocol terms `master` and `slave`, each with the reason. */
const WIRE_FILES: Readonly<Record<string, string>> = {
  'engine/protocol/wireNames.ts': 'the one place for them',
  'engine/protocol/sentinelNames.ts': "the same for Sentinel's events, replies and directives",
  'engine/server/catalogue/commandDocs.ts': 'the names of commands and arguments',
  'scenarios/catalog/lessons/exhibits.ts': 'the fields of the replies that lessons show',
  'scenarios/catalog/lessons/replicaReads.ts': 'the error that the lesson expects',
  'sim/world/events/logMessages.ts': 'the words of log lines',
  'sim/inputs/importers/deployment/infoSize.ts': "the fields of users' INFO output",
  'sim/inputs/importers/deployment/managedServices.ts': "the provider's own arguments",
  'sim/inputs/importers/images/bitnamiRedis.ts': "the image's own variables and values",
  'sim/inputs/importers/helm/helm.ts': "the chart's own values",
  'sim/inputs/importers/helm/helmValues.ts': "the chart's own values",
  'sim/inputs/importers/helm/helmChart.ts': "the chart's own values",
  'sim/inputs/importers/helm/chartKeys.ts': "the chart's own values",
  'sim/inputs/importers/helm/chartNaming.ts': "the chart's own values",
  'sim/inputs/importers/helm/knownCharts.ts': "the chart's own values",
  'sim/inputs/importers/helm/cloudPiratesPods.ts': "the chart's own values",
  'sim/inputs/importers/helm/valkeySentinels.ts': "the chart's own values",
  'sim/inputs/importers/rendered/renderedOfficial.ts': "the chart's own values",
  'sim/inputs/importers/helm/helmHealth.ts': 'what probes want to hear',
  'sim/inputs/importers/helm/helmReplication.ts': "the chart's own values",
  'sim/inputs/importers/helm/olderPods.ts': "the chart's own values",
  'sim/inputs/importers/helm/haPods.ts': "the chart's own values",
  'sim/inputs/importers/images/bitnamiVariables.ts': "the image's own variables and values",
  'sim/inputs/importers/images/bitnamiDefaults.ts': "the image's own variables and values",
  'sim/inputs/importers/images/bitnamiSentinel.ts': "the image's own variables and values",
  'sim/inputs/importers/shell/rehearsal.ts': 'what INFO and ROLE say, word for word',
  'sim/inputs/importers/customProbes.ts': 'what PING is answered, word for word',
  'sim/inputs/importers/kubernetes/redisFailover.ts': "the operator's own values",
  'sim/inputs/importers/kubernetes/redisReplication.ts': "the operator's own values",
  'sim/inputs/importers/rendered/renderedChart.ts': "the charts' own values",
  'sim/inputs/importers/fix/editCompose.ts': "the image's own variables and values",
  'sim/inputs/importers/fix/editHelm.ts': "the chart's own values",
  'sim/inputs/importers/fix/chartSettings.ts': "the chart's own values",
};

/** Names of Redis's configuration parameters, which have no other spelling. */
const WIRE_PARAMETERS: readonly string[] = ['masterauth', 'masteruser'];

/** Matches the paths of Vite's configuration files. */
const BUILD_CONFIG = /^viz\/bundling\/\w+\.config\.ts$/;

const isPure = ({ path }: Source): boolean => !path.startsWith('viz/') && !needsNode(path);

const LUA_MODULES = 'engine/scripting/luaModules.ts';

/** Reports imports of fengari outside `LUA_MODULES`. Type imports are allowed, since they do not exist at run time. */
const checkLuaModules = (source: Source): readonly string[] =>
  source.path === LUA_MODULES
    ? []
    : findAll(
        source,
        source.withStrings,
        /^import (?!type )[^;]*'fengari\//gm,
        () => `fengari is loaded by ${LUA_MODULES}, in the right order`,
      );

const MATH_ALLOWED: readonly string[] = [
  'floor',
  'ceil',
  'trunc',
  'min',
  'max',
  'abs',
  'sign',
  'imul',
  'clz32',
  'sqrt',
];

/** APIs that would make a run depend on the machine, the browser or the real time. */
const BANNED: readonly (readonly [RegExp, string])[] = [
  [/(?<![.\w])Date\b(?=[.(\s)])/g, 'Date: clocks come from the Host'],
  [/\b(?:setTimeout|setInterval|setImmediate|queueMicrotask)\b/g, 'timers come from the Host'],
  [/(?<![.\w])performance\./g, 'performance: clocks come from the Host'],
  [/\bprocess\.(?:env|argv|nextTick|exit|stdout|stderr|hrtime|memoryUsage|on|cwd|platform)\b/g, 'process is for Node'],
  [/(?<![.\w])console\./g, 'console: log through the Host'],
  [/(?<![.\w])Intl\b/g, 'Intl depends on the machine'],
  [/\.(?:localeCompare|toLocale\w*)\b/g, 'locales depend on the machine'],
  [/\bTextDecoder\b/g, 'TextDecoder: latin1 is windows-1252 there'],
  [/(?<![.\w])(?:crypto|navigator|globalThis)\./g, 'not the same everywhere'],
];

const checkBanned = (source: Source): readonly string[] => {
  if (!isPure(source)) return [];
  const named = BANNED.flatMap(([pattern, message]) => findAll(source, source.code, pattern, () => message));
  const math = findAll(source, source.code, /\bMath\.(\w+)/g, ([, name = '']) =>
    MATH_ALLOWED.includes(name) ? null : `Math.${name} may differ between machines; see engine/core/math.ts`,
  );
  // Allow `**` on bigint literals, whose powers are exact.
  const powers = findAll(source, source.code, /(\w*)\s*\*\*/g, ([, base = '']) =>
    /^\d+n$/.test(base) ? null : '** may differ between machines',
  );
  return [...named, ...math, ...powers];
};

const checkCallbacks = (source: Source): readonly string[] => {
  if (!isPure(source) || source.path.startsWith('scenarios/')) return [];
  return findAll(
    source,
    source.code,
    /(?<![.\w])(async|await|Promise)\b/g,
    ([name]) => `${name}: callbacks, so that the Host alone orders what happens`,
  );
};

/** Returns the code with everything inside brackets blanked out, which leaves the module-level statements. */
const topLevel = (code: string): string => {
  let depth = 0;
  return [...code]
    .map((character) => {
      if (character === '}' || character === ')' || character === ']') depth -= 1;
      const shown = depth === 0 || character === '\n' ? character : ' ';
      if (character === '{' || character === '(' || character === '[') depth += 1;
      return shown;
    })
    .join('');
};

const checkModuleState = (source: Source): readonly string[] => {
  if (!isPure(source)) return [];
  const top = topLevel(source.code);
  const variables = findAll(source, top, /^(?:export )?(?:let|var)\b/gm, () => 'module-level variable');
  const collections = findAll(
    source,
    top,
    /^(?:export )?const (\w+)(?:: ([^=]+?))? =\s*(new (?:Map|Set|WeakMap|WeakSet|Array|ChunkList)\b|\[ *\])([^;]*)/gm,
    ([, name = '', type = '', , rest = '']) => {
      if (/^(?:readonly|Readonly)/.test(type.trim()) || /\bas const\b/.test(rest)) return null;
      return `module-level collection ${name} can be changed: give it a readonly type`;
    },
  );
  const statics = findAll(
    source,
    source.code,
    /^\s*(?:private |public )?static (?!readonly)(\w+)\s*[:=]/gm,
    ([, name = '']) => `mutable static field ${name}`,
  );
  return [...variables, ...collections, ...statics];
};

/** Reports code in `sim/analysis/story` that inspects messages. It must read recorded facts, so that rewording has no effect. */
const checkStory = (source: Source): readonly string[] =>
  source.path.startsWith('sim/analysis/story/')
    ? findAll(
        source,
        source.code,
        /hrase\??\.(?:code|values)|\.test\((?:renderMessage|text)\b/g,
        ([found]) => `${found}: record it as a fact`,
      )
    : [];

const checkHeader = (source: Source): readonly string[] =>
  /^(?:#!.*\n)?\/\*\*/.test(source.text) ? [] : [`${source.path}:1: does not open with what it is for (/** … */)`];

const checkExports = (source: Source): readonly string[] =>
  BUILD_CONFIG.test(source.path) || source.path.endsWith('.d.ts')
    ? []
    : findAll(source, source.code, /\bexport default\b/g, () => 'default export: exports have names');

/**
 * Reports single-word strings with `master` or `slave` outside `WIRE_FILES`. Longer strings are allowed: they are
 * Redis's log lines and errors, which tools match exactly.
 */
const checkWireWords = (source: Source): readonly string[] => {
  if (Object.hasOwn(WIRE_FILES, source.path)) return [];
  return source.strings
    .filter(({ text }) => /^\S*(?:master|slave)\S*$/i.test(text.trim()) && !WIRE_PARAMETERS.includes(text))
    .map(
      ({ line, text }) =>
        `${source.path}:${line}: '${text.slice(0, 40)}': the wire's words live in engine/protocol/wireNames.ts`,
    );
};

const CATALOGUE = 'engine/core/marks.ts';

/** Checks that each coverage point in `MARKS` is emitted in its declared module, and that none bypasses `mark()`. */
const checkMarks = (): readonly string[] => {
  const makers = sources.filter(({ path }) => path !== CATALOGUE && /^(?:engine|sim\/world\/client)\//.test(path));
  const missing = Object.entries(MARKS)
    .filter(([name, { room }]) => {
      const folder = room === 'client' ? 'sim/world/client/' : 'engine/';
      return !makers.some(
        ({ path, code, strings }) =>
          path.startsWith(folder) && /\bmark\(|\bmarked\(/.test(code) && strings.some(({ text }) => text === name),
      );
    })
    .map(([name]) => `${CATALOGUE}: nothing makes the mark ${name}`);
  const past = sources
    .filter(({ path }) => path !== CATALOGUE && !path.startsWith('viz/'))
    .flatMap((source) =>
      findAll(source, source.withStrings, /note\(\{ kind: 'mark'/g, () => `marks are made by mark() of ${CATALOGUE}`),
    );
  return [...missing, ...past];
};

const COMMAND_FILE = 'sim/base/text/command.ts';

/** The files of `--help` and its translation. They may print a bare `faultline`, since the reader has just run it. */
const HELP =
  /^(?:scenarios\/cli\/(?:helpExamples|program|liveCommands|runFlags|commandLine)|engine\/node\/(?:commandLine|serverMain)|scenarios\/locale\/ko\/(?:help|live))\.ts$/;
/** Matches the file with the Korean translations of retired messages, which stored files still contain. */
const STORED = /^scenarios\/locale\/ko\/retired\.ts$/;

/**
 * Reports printed commands that do not use `FAULTLINE`. The command is not on the user's PATH, and plain npx would
 * fetch an unrelated package if this one is not installed.
 */
const checkTypedCommands = (source: Source): readonly string[] =>
  source.path === COMMAND_FILE
    ? []
    : findAll(
        source,
        source.withStrings,
        /npx\W+(?:[\w-]+\W+){0,2}?faultline\b|\bfaultline (?:run|replay|shrink|explore|check|init|up|inject|merge|worker|new|schema|view|quorum|claims|compare|server|list|--help)\b/g,
        ([found]) =>
          (found.startsWith('npx') ? STORED : HELP).test(source.path)
            ? null
            : `'${found}': use FAULTLINE of ${COMMAND_FILE}`,
      );

const LOCKS: readonly string[] = [
  'package-lock.json',
  ...['commonjs', 'libraries'].map((name) => `test/installed/${name}/package-lock.json`),
];

/** Reports lock file entries that resolve outside the public npm registry, since users configure their own registry. */
const checkRegistries = (): readonly string[] =>
  LOCKS.flatMap((path) =>
    [
      ...readFileSync(join(ROOT, path), 'utf8').matchAll(/"resolved": "(?!https:\/\/registry\.npmjs\.org\/)([^"]+)"/g),
    ].map(([, from = '']) => `${path}: ${from}`),
  );

/** Reports dependencies that the lock file lacks. `npm ci` rejects these even if they are for another platform. */
const checkLock = (): readonly string[] => {
  const { packages } = JSON.parse(readFileSync(join(ROOT, 'package-lock.json'), 'utf8')) as {
    readonly packages: Readonly<
      Record<string, { readonly dependencies?: object; readonly optionalDependencies?: object }>
    >;
  };
  const names = Object.keys(packages);
  return Object.entries(packages).flatMap(([path, { dependencies = {}, optionalDependencies = {} }]) =>
    Object.keys({ ...dependencies, ...optionalDependencies })
      .filter((name) => !names.some((known) => known.endsWith(`node_modules/${name}`)))
      .map((name) => `package-lock.json: ${path} needs ${name}, which is not in it`),
  );
};

describe('conventions', () => {
  test('the convention checks find the source files', () => expect(sources.length).toBeGreaterThan(20));
  test('only luaModules.ts imports fengari at run time', () => expect(complaintsOf(checkLuaModules)).toEqual([]));
  test('simulation code uses no API that depends on the machine or the real time', () =>
    expect(complaintsOf(checkBanned)).toEqual([]));
  test('engine and sim use callbacks, not promises or async functions', () =>
    expect(complaintsOf(checkCallbacks)).toEqual([]));
  test('simulation code has no mutable module-level state', () => expect(complaintsOf(checkModuleState)).toEqual([]));
  test('every source file starts with a header comment', () => expect(complaintsOf(checkHeader)).toEqual([]));
  test('the code that explains a run never inspects the wording or ID of a message', () =>
    expect(complaintsOf(checkStory)).toEqual([]));
  test('source files have no default exports', () => expect(complaintsOf(checkExports)).toEqual([]));
  test('every declared coverage point is emitted somewhere in the sources', () => {
    expect(Object.keys(MARKS).length).toBeGreaterThan(40);
    expect(checkMarks()).toEqual([]);
  });
  test('npm ci finds all that it needs in the lock file', () => expect(checkLock()).toEqual([]));
  test('lock files refer only to the public npm registry', () => expect(checkRegistries()).toEqual([]));
  test('no command that Faultline prints can make npx download a package', () =>
    expect(complaintsOf(checkTypedCommands)).toEqual([]));
  test('the protocol terms master and slave appear only in the allowed files', () =>
    expect(complaintsOf(checkWireWords)).toEqual([]));
});

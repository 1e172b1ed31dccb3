/**
 * Loads an application for the CLI or a test. A TypeScript or ES module entry is first bundled with the user's Vite, as
 * CommonJS unless it needs top-level `await`. CommonJS packages are not bundled. Without Vite, JavaScript is loaded
 * file by file.
 */
import { existsSync, readFileSync, realpathSync, statSync } from 'node:fs';
import { createRequire, isBuiltin } from 'node:module';
import { basename, dirname, extname, isAbsolute, resolve } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { ScenarioError } from '../../../engine/core/errors.ts';
import { type Said, type Sentence, said } from '../../../engine/core/said.ts';
import { checkedPatterns } from '../../../sim/applications/progress.ts';
import type { AppModule, AppSpec } from '../runtime/appSpec.ts';
import { isDebugged } from '../runtime/modules/scriptNames.ts';
import { nodeRequire } from '../runtime/modules/nodeRequire.ts';
import { shownPath } from '../io/files.ts';
import { notFound } from '../runtime/modules/loadProblems.ts';
import { isCommonJs, needsCompiling, resolveCommonJs } from '../runtime/modules/moduleKind.ts';

/** How an application runs in the simulation. */
export interface AppOptions {
  /** The application name. Default: the file name without its extension. */
  readonly name?: string;
  /** Number of instances. Default: 1. */
  readonly instances?: number;
  /** Environment variables. They override those that locate Redis, such as `REDIS_SENTINELS`. */
  readonly env?: Readonly<Record<string, string>>;
  /** The zone to run in. Default: `zone-a`. */
  readonly zone?: string;
  /** The restart policy. Default: `always`, as is usual for application containers. */
  readonly restart?: AppSpec['restart'];
  /**
   * The commands whose successes measure the application's downtime: a command and a key pattern, such as `SET
   * order:*`, or a list of them. Default: only commands that were seen to fail or wait count as downtime.
   */
  readonly progress?: string | readonly string[];
  /**
   * A module that provides mocks for what the simulation does not support.
   * @deprecated Use `mocks` of `app`.
   */
  readonly standIns?: URL | string;
  /**
   * The CPU time for which the application may run without yielding, in milliseconds. 0 turns the watchdog off.
   * Default: 10,000.
   */
  readonly watchdogMs?: number;
  /**
   * The limit on memory growth, in megabytes. Default: half of Node's heap limit for a whole run, and 512 for a single
   * callback.
   */
  readonly watchdogMemoryMb?: number;
}

type Reading = (file: string) => void;

const INSTANCES_MAX = 100;
/** The largest allowed `watchdogMs`: one day. */
export const WATCHDOG_MS_MAX = 86_400_000;
/** The largest allowed `watchdogMemoryMb`: one terabyte. */
export const WATCHDOG_MB_MAX = 1_048_576;

/**
 * Validates the options and bundles the application and its mocks. Rejects with a `ScenarioError` that names the file.
 * `reading` is called with each file that goes into a bundle.
 */
export const loadApp = async (
  path: string,
  options: AppOptions = {},
  reading: Reading = () => {},
): Promise<AppSpec> => {
  const file = resolve(path);
  const {
    name = basename(file, extname(file)),
    instances = 1,
    env = {},
    zone = 'zone-a',
    restart = 'always',
  } = options;
  checkFile(path, said`specify the application's entry module`);
  if (!Number.isInteger(instances) || instances < 1 || instances > INSTANCES_MAX) {
    throw new ScenarioError(
      said`${path}: the number of instances must be from 1 to ${INSTANCES_MAX}, got ${instances}`,
    );
  }
  const progress = checkedPatterns([options.progress ?? []].flat(), 'progress');
  const spec = {
    file,
    name,
    instances,
    env,
    zone,
    restart,
    ...(progress.length > 0 && { progress }),
    ...limitsOf(path, options),
  };
  if (options.standIns === undefined) return { ...spec, ...(await bundleOf(path, file, reading)) };
  const standIns = await loadMocks(
    options.standIns instanceof URL ? fileURLToPath(options.standIns) : options.standIns,
    reading,
  );
  // Import lazily: reading mocks needs the whole application runtime, and every command loads this file.
  const { readMocks } = await import('./readMocks.ts');
  const { modules } = readMocks({ ...spec, bundle: null, standIns });
  return { ...spec, standIns, ...(await bundleOf(path, file, reading, modules)) };
};

const limitsOf = (path: string, { watchdogMs, watchdogMemoryMb }: AppOptions): Partial<AppSpec> => {
  const checked = (name: keyof AppOptions, value: number | undefined, min: number, max: number): Partial<AppSpec> => {
    if (value === undefined) return {};
    if (Number.isInteger(value) && value >= min && value <= max) return { [name]: value };
    throw new ScenarioError(said`${path}: ${name} must be an integer from ${min} to ${max}, got ${String(value)}`);
  };
  return {
    ...checked('watchdogMs', watchdogMs, 0, WATCHDOG_MS_MAX),
    ...checked('watchdogMemoryMb', watchdogMemoryMb, 1, WATCHDOG_MB_MAX),
    ...(isDebugged() ? { isDebugged: true } : {}),
  };
};

const checkFile = (path: string, wanted: Said): void => {
  if (!existsSync(path)) throw new ScenarioError(said`${path}: file not found`);
  if (!statSync(path).isFile()) throw new ScenarioError(said`${path}: not a file; ${wanted}`);
};

const loadMocks = async (path: string, reading: Reading): Promise<AppModule> => {
  checkFile(path, said`specify the module that exports the mocks`);
  const file = resolve(path);
  return bundleOf(path, file, reading);
};

/** Bundles a TypeScript or ES module with Vite. The packages in `replaced` are mocked, so they are not bundled. */
const bundleOf = async (
  path: string,
  file: string,
  reading: Reading,
  replaced: Pick<ReadonlyMap<string, unknown>, 'has'> = new Set(),
): Promise<AppModule> => {
  const vite = isCommonJs(file) ? null : await viteFor(path, file);
  if (vite === null) return { file, bundle: null };
  try {
    return await bundled(vite, file, reading, replaced, 'cjs').then(
      (bundle) => ({ file, bundle }),
      async (error: unknown) => {
        if (!/top-level await/i.test(String(error))) throw error;
        return { file, bundle: await bundled(vite, file, reading, replaced, 'es'), isEsBundle: true };
      },
    );
  } catch (error) {
    throw new ScenarioError(unresolvedIn(error) ?? said`${path}: ${reasonOf(error, path)}`, { cause: error });
  }
};

/** The part of Vite's API that is used here. Vite is loaded from the user's project. */
interface Vite {
  /** Present in Vite versions that bundle with Rolldown. */
  readonly rolldownVersion?: string;
  build(config: object): Promise<unknown>;
}

interface Output {
  readonly output: readonly { readonly type: string; readonly code?: string; readonly isEntry?: boolean }[];
}

const bundled = async (
  vite: Vite,
  file: string,
  reading: Reading,
  replaced: Pick<ReadonlyMap<string, unknown>, 'has'>,
  format: 'cjs' | 'es',
): Promise<string> => {
  /** Whether an import stays external to the bundle, because a run can load it with `require`. */
  const staysOutside = (id: string): boolean => {
    if (isBuiltin(id) || replaced.has(id)) return true;
    if (id.startsWith('.') || isAbsolute(id) || id.startsWith('\0')) return false;
    try {
      return isCommonJs(resolveCommonJs(dirname(file), id));
    } catch {
      return false;
    }
  };
  const made = await vite.build({
    configFile: false,
    root: dirname(file),
    logLevel: 'silent',
    plugins: [{ name: 'faultline', enforce: 'pre', load: (id: string) => void reading(id) }],
    ssr: { noExternal: true, target: 'node' },
    build: {
      // Nothing is written to `outDir`, but the paths in the source map are relative to it.
      ssr: file,
      write: false,
      outDir: dirname(file),
      minify: false,
      sourcemap: 'inline',
      target: 'node26',
      rollupOptions: {
        external: staysOutside,
        output: {
          format,
          ...(vite.rolldownVersion === undefined ? { inlineDynamicImports: true } : { codeSplitting: false }),
        },
      },
    },
  });
  const { output } = (Array.isArray(made) ? made[0] : made) as Output;
  const code = output.find(({ isEntry }) => isEntry === true)?.code;
  if (code === undefined) throw new Error('the bundler produced no output');
  return code;
};

interface BuildError {
  readonly message: string;
  readonly loc?: { readonly line: number; readonly column: number; readonly file?: string };
}

/**
 * Describes a Vite error about an unresolved import, adding the line that Vite omits. Returns null for other errors.
 */
const unresolvedIn = (error: unknown): Sentence | null => {
  const [, name, file] = /failed to resolve import "(.+?)" from "(.+?)"/.exec(String(error)) ?? [];
  if (name === undefined || file === undefined || !existsSync(file)) return null;
  const lines = readFileSync(file, 'utf8').split('\n');
  const index = lines.findIndex((line) => line.includes(`'${name}'`) || line.includes(`"${name}"`));
  return notFound(`${shownPath(file)}${index < 0 ? '' : `:${index + 1}`}`, name);
};

/** Formats the first build error on one line, with its location if Vite provides one. */
const reasonOf = (error: unknown, path: string): Sentence => {
  const { errors: [first] = [] } = error as { readonly errors?: readonly BuildError[] };
  const { message, loc } = first ?? ({ message: error instanceof Error ? error.message : String(error) } as BuildError);
  // Strip ANSI colours and the bundler's error code prefix.
  const [reason = ''] = message
    .replaceAll(/\x1b\[[\d;]*m/g, '')
    .replace(/^\[\w+\]\s*/, '')
    .split('\n');
  if (loc === undefined) return reason;
  return loc.file === undefined || basename(loc.file) === basename(path)
    ? said`line ${loc.line}: ${reason}`
    : said`line ${loc.line} of ${shownPath(loc.file)}: ${reason}`;
};

/** Imports Vite. If it is not installed, returns `null` for JavaScript and throws for a file that needs compiling. */
const viteFor = async (path: string, file: string): Promise<Vite | null> => {
  // With pnpm, the Vite that comes with Vitest can be found only from there.
  const places = [
    () => file,
    () => import.meta.url,
    () => realpathSync(createRequire(file).resolve('vitest/package.json')),
  ];
  for (const place of places) {
    try {
      const found = createRequire(place()).resolve('vite');
      // Jest refuses `import()`, and replaces `require`.
      return (await import(pathToFileURL(found).href).catch(() => nodeRequire(found))) as Vite;
    } catch {
      // Vite was not found from here; try the next location.
    }
  }
  if (!needsCompiling(file)) return null;
  throw new ScenarioError(
    said`${path}: TypeScript requires Vite, which is not installed; run npm install --save-dev vite`,
  );
};

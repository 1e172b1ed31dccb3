/**
 * Reads an application from the command line or a test. What Node's `require` could not take in a run (TypeScript, ES
 * modules) is made one CommonJS text first, by the user's own Vite; packages that are CommonJS anyhow stay where they
 * are.
 */
import { existsSync, statSync } from 'node:fs';
import { createRequire, isBuiltin } from 'node:module';
import { basename, dirname, extname, resolve } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { ScenarioError } from '../../../../engine/core/errors.ts';
import { type Said, type Sentence, said } from '../../../../engine/core/said.ts';
import type { AppModule, AppSpec } from '../appSpec.ts';
import { isCommonJs, resolveCommonJs } from './moduleKind.ts';
import { readStandIns } from './readStandIns.ts';

export interface AppOptions {
  /** The application name. Default: the file name without its extension. */
  readonly name?: string;
  /** Number of instances. Default: 1. */
  readonly instances?: number;
  readonly env?: Readonly<Record<string, string>>;
  /** The zone to run in. Default: `zone-a`. */
  readonly zone?: string;
  /** The restart policy. Default: `always`, as is usual for application containers. */
  readonly restart?: AppSpec['restart'];
  /** A module that provides mocks for what the simulation does not support. */
  readonly standIns?: URL | string;
}

const INSTANCES_MAX = 100;

/** Rejects with a `ScenarioError` that names the file. */
export const loadApp = async (path: string, options: AppOptions = {}): Promise<AppSpec> => {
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
  const spec = { file, name, instances, env, zone, restart };
  if (options.standIns === undefined) return { ...spec, bundle: await bundleOf(path, file) };
  const standIns = await loadStandIns(
    options.standIns instanceof URL ? fileURLToPath(options.standIns) : options.standIns,
  );
  const { modules } = readStandIns({ ...spec, bundle: null, standIns });
  return { ...spec, standIns, bundle: await bundleOf(path, file, modules) };
};

const checkFile = (path: string, wanted: Said): void => {
  if (!existsSync(path)) throw new ScenarioError(said`${path}: file not found`);
  if (!statSync(path).isFile()) throw new ScenarioError(said`${path}: not a file; ${wanted}`);
};

const loadStandIns = async (path: string): Promise<AppModule> => {
  checkFile(path, said`specify the module that exports the mocks`);
  const file = resolve(path);
  return { file, bundle: await bundleOf(path, file) };
};

/** `replaced`: packages that stay outside, since something else stands in their places. */
const bundleOf = async (
  path: string,
  file: string,
  replaced: Pick<ReadonlyMap<string, unknown>, 'has'> = new Set(),
): Promise<string | null> => (isCommonJs(file) ? null : bundled(path, file, replaced));

/** What is used of Vite, which is the user's. */
interface Vite {
  /** Since it bundles by Rolldown. */
  readonly rolldownVersion?: string;
  build(config: object): Promise<unknown>;
}

interface Output {
  readonly output: readonly { readonly type: string; readonly code?: string; readonly isEntry?: boolean }[];
}

const bundled = async (
  path: string,
  file: string,
  replaced: Pick<ReadonlyMap<string, unknown>, 'has'>,
): Promise<string> => {
  const vite = await viteFor(path, file);
  /** Whether a run can load it by `require`. */
  const staysOutside = (id: string): boolean => {
    if (isBuiltin(id) || replaced.has(id)) return true;
    if (id.startsWith('.') || id.startsWith('/') || id.startsWith('\0')) return false;
    try {
      return isCommonJs(resolveCommonJs(dirname(file), id));
    } catch {
      return false;
    }
  };
  try {
    const made = await vite.build({
      configFile: false,
      root: dirname(file),
      logLevel: 'silent',
      ssr: { noExternal: true, target: 'node' },
      build: {
        // Nothing is written, but places in the map are seen from there.
        ssr: file,
        write: false,
        outDir: dirname(file),
        minify: false,
        sourcemap: 'inline',
        target: 'node20',
        rollupOptions: {
          external: staysOutside,
          output: {
            format: 'cjs',
            ...(vite.rolldownVersion === undefined ? { inlineDynamicImports: true } : { codeSplitting: false }),
          },
        },
      },
    });
    const { output } = (Array.isArray(made) ? made[0] : made) as Output;
    const code = output.find(({ isEntry }) => isEntry === true)?.code;
    if (code === undefined) throw new Error('the bundler produced no output');
    return code;
  } catch (error) {
    throw new ScenarioError(said`${path}: ${reasonOf(error, path)}`, { cause: error });
  }
};

interface BuildError {
  readonly message: string;
  readonly loc?: { readonly line: number; readonly column: number; readonly file?: string };
}

/** The first error, in one line and with its place, where Vite names one. */
const reasonOf = (error: unknown, path: string): Sentence => {
  const { errors: [first] = [] } = error as { readonly errors?: readonly BuildError[] };
  const { message, loc } = first ?? ({ message: error instanceof Error ? error.message : String(error) } as BuildError);
  // Colours, and the name that the bundler has for the error.
  const [line = ''] = message
    .replaceAll(/\x1b\[[\d;]*m/g, '')
    .replace(/^\[\w+\]\s*/, '')
    .split('\n');
  const reason = line.includes('top-level await')
    ? said`top-level await is not supported; move it into an async function`
    : line;
  if (loc === undefined) return reason;
  return loc.file === undefined || basename(loc.file) === basename(path)
    ? said`line ${loc.line}: ${reason}`
    : said`line ${loc.line} of ${loc.file}: ${reason}`;
};

const viteFor = async (path: string, file: string): Promise<Vite> => {
  const places = [file, import.meta.url];
  for (const place of places) {
    try {
      return (await import(pathToFileURL(createRequire(place).resolve('vite')).href)) as Vite;
    } catch {
      // The next place may have it.
    }
  }
  throw new ScenarioError(
    said`${path}: TypeScript and ES modules require Vite, which is not installed; run npm install --save-dev vite`,
  );
};

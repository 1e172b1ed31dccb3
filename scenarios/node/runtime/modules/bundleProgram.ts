/**
 * Bundles a TypeScript or ES module entry with the user's Vite, as CommonJS unless it needs top-level `await`. CommonJS
 * packages are not bundled. With mocks no package is, so that the mocks can replace any of them when the program runs.
 * Without Vite, JavaScript is loaded file by file.
 */
import { existsSync, readFileSync, realpathSync } from 'node:fs';
import { createRequire, isBuiltin } from 'node:module';
import { basename, dirname, isAbsolute, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { ScenarioError } from '../../../../engine/core/errors.ts';
import { type Sentence, said } from '../../../../engine/core/said.ts';
import { realProcess } from '../../internals/process.ts';
import { shownPath } from '../../io/files.ts';
import type { AppModule } from '../spec.ts';
import { notFound } from './loadProblems.ts';
import { isCommonJs, needsCompiling, resolveCommonJs, resolveImport } from './moduleKind.ts';
import { nodeRequire } from './nodeRequire.ts';

type Reading = (file: string) => void;

/**
 * Bundles a program and its mocks. Rejects with a `ScenarioError` that names the file. `reading` is called with each
 * file that goes into a bundle.
 */
export const bundleProgram = async (
  path: string,
  mocks: string | undefined,
  reading: Reading = () => {},
): Promise<AppModule & { readonly mocks?: AppModule }> => {
  const { env } = realProcess;
  const isUnset = env['NODE_ENV'] === undefined;
  try {
    const bundled = mocks === undefined ? {} : { mocks: await bundleOf(mocks, reading, false) };
    return { ...(await bundleOf(path, reading, mocks !== undefined)), ...bundled };
  } finally {
    // Vite sets it.
    if (isUnset) delete env['NODE_ENV'];
  }
};

const bundleOf = async (path: string, reading: Reading, hasMocks: boolean): Promise<AppModule> => {
  const file = resolve(path);
  const vite = isCommonJs(file) ? null : await viteFor(path, file);
  if (vite === null) return { file, bundle: null };
  const packages: Record<string, string> = {};
  /** Whether an import stays outside the bundle. It notes the file of a package that does. */
  const staysOutside = (id: string, importer: string = file): boolean => {
    if (isBuiltin(id)) return true;
    if (/^[.#\0]/.test(id) || isAbsolute(id)) return false;
    const found = packageFile(dirname(importer), id);
    if (found === null) return hasMocks;
    if (needsCompiling(found) || !(hasMocks || isCommonJs(found))) return false;
    return (packages[id] ??= found) === found;
  };
  try {
    return await bundled(vite, file, reading, staysOutside, 'cjs').then(
      (bundle) => ({ file, bundle, packages }),
      async (error: unknown) => {
        if (!/top-level await/i.test(String(error))) throw error;
        return { file, bundle: await bundled(vite, file, reading, staysOutside, 'es'), packages, isEsBundle: true };
      },
    );
  } catch (error) {
    throw new ScenarioError(unresolvedIn(error) ?? said`${path}: ${reasonOf(error, path)}`, { cause: error });
  }
};

/** Returns the file that `require` finds for a package, or else `import`. Returns null if there is none. */
const packageFile = (directory: string, name: string): string | null => {
  for (const find of [resolveCommonJs, resolveImport]) {
    try {
      return find(directory, name);
    } catch {
      // The package is missing, or does not offer this kind of file.
    }
  }
  return null;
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
  staysOutside: (id: string, importer?: string) => boolean,
  format: 'cjs' | 'es',
): Promise<string> => {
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

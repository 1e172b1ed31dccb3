/**
 * Finds out where a project installs Faultline from, and whether a CI runner can install it from there too. This module
 * reads the files of npm, pnpm and Yarn, and contacts no host.
 *
 * Invariant: returned URLs never contain credentials.
 */
import { existsSync } from 'node:fs';
import { isAbsolute, join, resolve } from 'node:path';
import { pathFrom, readTextFile } from '../../node/io/files.ts';
import { parseJson } from '../../node/io/parseJson.ts';

/** The source of a project's dependency on Faultline. */
export interface InstallSource {
  /**
   * The kind of source:
   *   https      a git repository or a tarball; it may be private
   *   ssh        a git repository that needs a key
   *   tarball    a file in the repository
   *   local      a source that exists only on this machine, or an unbuilt folder
   *   registry   a version, which resolves to whichever package has this name on the npm registry
   */
  readonly kind: 'https' | 'ssh' | 'tarball' | 'local' | 'registry';
  /** The package specifier for `npm install`, run from the repository root. */
  readonly spec: string;
  /** The folder of the `package-lock.json` that lists Faultline, relative to the repository root, or null. */
  readonly npmFolder: string | null;
}

/** The key of Faultline under `packages` in `package-lock.json`. */
export const LOCK_FILE_KEY = 'node_modules/faultline';

const textIn = (file: string, ...path: readonly string[]): string | undefined => {
  const json = existsSync(file) ? parseJson(readTextFile(file), file) : null;
  const found = path.reduce((value, name) => (Object(value) as Readonly<Record<string, unknown>>)[name], json);
  return typeof found === 'string' ? found : undefined;
};

/**
 * Finds the source of the Faultline dependency, or returns null if there is none. `folders` lists the current folder
 * and its parents, up to the repository root.
 */
export const installSource = (folders: readonly string[]): InstallSource | null => {
  const root = folders.at(-1) ?? '.';
  for (const folder of folders) {
    const resolved = textIn(join(folder, 'package-lock.json'), 'packages', LOCK_FILE_KEY, 'resolved');
    if (resolved !== undefined) return { ...classifySource(resolved, folder, root), npmFolder: pathFrom(root, folder) };
  }
  for (const folder of folders) {
    const [declared] = ['devDependencies', 'dependencies', 'optionalDependencies'].flatMap(
      (section) => textIn(join(folder, 'package.json'), section, 'faultline') ?? [],
    );
    if (declared !== undefined) return { ...classifySource(pinned(declared, folders), folder, root), npmFolder: null };
  }
  return null;
};

const GIT = /^(?:git[+@:]|ssh:|(?:github|gitlab|bitbucket):)|\.git(?:#|$)|^\w[\w-]*\/[\w.-]+(?<!\.tgz|\.gz)(?:#|$)/;

/** Matches Faultline's commit in a pnpm or Yarn lock file, on the package's first line or the next two. */
const COMMIT = /^\s*["']?faultline@.*?(?:\n.*?){0,2}?\b([0-9a-f]{40})\b/m;

/** Pins a git dependency to the commit in the pnpm or Yarn lock file. Other specifiers are returned unchanged. */
const pinned = (declared: string, folders: readonly string[]): string => {
  if (!GIT.test(declared)) return declared;
  const [commit] = folders
    .flatMap((folder) => ['pnpm-lock.yaml', 'yarn.lock'].map((name) => join(folder, name)))
    .flatMap((lock) => (existsSync(lock) ? (COMMIT.exec(readTextFile(lock))?.[1] ?? []) : []));
  // npm needs the `git+` prefix. A Yarn project may lack it, because Yarn recognises git URLs by their ending.
  const spec = declared.replace(/^(?=https?:|ssh:)/, 'git+');
  return commit === undefined ? spec : `${spec.replace(/#.*/s, '')}#${commit}`;
};

const classifySource = (given: string, folder: string, root: string): Pick<InstallSource, 'kind' | 'spec'> => {
  const spec = given.replace(/^((?:git\+)?https?:\/\/)[^/]*@/, '$1').replace(/^([^?]*:\/\/[^?]*)\?[^#]*/, '$1');
  if (/^(?:[\d~^<>=*]|npm:|\w*$)|^https?:\/\/registry\.(?:npmjs\.org|yarnpkg\.com)\//.test(spec))
    return { kind: 'registry', spec };
  if (/^git\+file:|^[\w+]+:\/\/(?:[^/]*@)?(?:localhost|127\.[\d.]+|\[::1\])[:/]/.test(spec))
    return { kind: 'local', spec };
  // GitHub, GitLab and Bitbucket need no key: npm records SSH addresses for them, but tries HTTPS first.
  if (/^(?:git\+ssh:\/\/|git@)(?!(?:git@)?(?:github\.com|gitlab\.com|bitbucket\.org)[:/])/.test(spec))
    return { kind: 'ssh', spec };
  const written = spec.replace(/^file:/, '');
  const isPath = /^(?:file:|[./])/.test(spec) || existsSync(resolve(folder, written));
  if (/^https?:/.test(spec) || (GIT.test(spec) && !isPath)) return { kind: 'https', spec };
  const path = pathFrom(root, resolve(folder, written));
  const isShared =
    /\.(?:tgz|tar\.gz)$/.test(path) && !isAbsolute(written) && !isAbsolute(path) && !path.startsWith('../');
  return isShared ? { kind: 'tarball', spec: `./${path}` } : { kind: 'local', spec };
};

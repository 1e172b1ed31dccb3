/** A container's file system while its start script runs: the initial files, and the script's changes to them. */
import { hasWildcard, matchesGlob } from './shellPatterns.ts';
import type { ShellWork } from './shellWork.ts';

/** A file in a container as its server finds it. */
export interface StartFile {
  /** The user's file that the text came from, for messages. If the text is a value in that file, `key` names it. */
  readonly file: string;
  readonly key: string | null;
  readonly text: string;
  /** Whether the file is regenerated at every start. */
  readonly isRewritten: boolean;
  /** The command whose output the file contains, if that output cannot be known before the command runs. */
  readonly unknown?: string;
}

/** The files that exist in the container before its script runs. */
export interface ContainerFiles {
  /** Returns the file at a path, or null if there is none. */
  find(path: string): StartFile | null;
  hasDirectory(path: string): boolean;
  /** Returns the paths of the files that are known to exist, for globbing. If absent, no paths are known. */
  paths?(): readonly string[];
  /** The directories that may contain files beyond `paths`, such as directories mounted from the host. */
  readonly unlisted?: readonly string[];
  /** Called for each change of a file. `text` is null if the file is removed. */
  changed?(path: string, text: string | null): void;
  /** The source file to which messages attribute the text that the script writes. */
  readonly file: string;
  readonly key: string;
}

const DEVICE = /^\/(?:dev|proc|sys)\//;
/** Files that an image, the kernel or the platform may have, although the deployment's files do not show them. */
const SYSTEM_PATH =
  /^\/(?:(?:dev|proc|sys|usr\/share|(?:var\/)?run\/secrets)\/|etc\/(?:resolv\.conf|hosts|passwd|\w+-release)$)/;
/** The directories that are empty in the images. */
const EMPTY: readonly string[] = ['/data', '/tmp'];
/**
 * The name of a hidden file that is put in each directory that a script creates. Only files are kept across restarts,
 * so an empty directory would otherwise disappear.
 */
const DIRECTORY_MARK = '.faultline-directory';

const WRITTEN_LINES_MAX = 5000;

export const isWithin = (path: string, directory: string): boolean =>
  `${path}/`.startsWith(`${directory.replace(/\/$/, '')}/`);

export class ShellFiles {
  private readonly container: ContainerFiles;
  private readonly work: ShellWork;
  /** Files that the kernel and the container's runtime provide. */
  private readonly provided: ReadonlyMap<string, string>;
  /** The files that the script has written, by absolute path. Null marks a removed file. */
  private readonly files: Map<string, StartFile | null>;
  private readonly removed: Set<string> = new Set();
  /** The target of each symbolic link, by the link's path. A link is modelled as a copy of its target. */
  private readonly links: Map<string, string> = new Map();
  private readonly skip: (construct: string) => void;
  /** The files that the commands of the current pipeline have read, or null outside a pipeline. */
  reads: Set<string> | null = null;
  /**
   * The files read by earlier commands of the pipeline, which a real shell runs concurrently with the current command.
   */
  contested: ReadonlySet<string> = new Set();
  /** The script line that wrote each line of text, keyed by that text. */
  readonly writtenAt: Map<string, number> = new Map();
  directory = '/data';
  /**
   * The number of file changes so far. A shell loop that changes no file or variable is assumed to be waiting for
   * something.
   */
  changes = 0;

  /** `files` are the files left by an earlier start. */
  constructor(
    container: ContainerFiles,
    files: ReadonlyMap<string, StartFile>,
    provided: ReadonlyMap<string, string>,
    work: ShellWork,
    skip: (construct: string) => void,
  ) {
    this.skip = skip;
    this.provided = provided;
    this.container = container;
    this.work = work;
    this.files = new Map(files);
  }

  absolute(path: string): string {
    this.work.chargeScan(this.directory.length + path.length);
    const parts: string[] = [];
    for (const part of (path.startsWith('/') ? path : `${this.directory}/${path}`).split('/')) {
      if (part === '..') parts.pop();
      else if (part !== '' && part !== '.') parts.push(part);
    }
    return `/${parts.join('/')}`;
  }

  at(path: string): StartFile | null {
    const absolutePath = this.absolute(path);
    const own = this.files.get(absolutePath);
    if (own !== undefined) return own;
    const text = this.provided.get(absolutePath);
    const { file, key } = this.container;
    return this.container.find(absolutePath) ?? (text === undefined ? null : { file, key, text, isRewritten: true });
  }

  read(path: string): string | null {
    this.reads?.add(this.absolute(path));
    return this.at(path)?.text ?? null;
  }

  /** Returns whether all files in this path's directory are known, so that a file that is not found does not exist. */
  isComplete(path: string): boolean {
    return EMPTY.some((directory) => isWithin(this.absolute(path), directory)) && !this.isUnlisted(path);
  }

  isSystemPath(path: string): boolean {
    return SYSTEM_PATH.test(this.absolute(path));
  }

  /** Whether the directory of this path is known to be missing. */
  lacksDirectory(path: string): boolean {
    return this.isComplete(`${path}/..`) && !this.isDirectory(`${path}/..`);
  }

  isLink(path: string): boolean {
    return this.links.has(this.absolute(path));
  }

  /** Returns the sorted paths that match a glob pattern, or null if a directory's contents are unknown. */
  matching(pattern: string, withHidden: boolean): readonly string[] | null {
    let found: readonly string[] = [''];
    for (const [index, part] of pattern.split('/').entries()) {
      const prefixes = found.map((path) => (index === 0 ? '' : `${path}/`));
      if (!hasWildcard(part)) {
        found = prefixes.map((prefix) => prefix + part.replace(/\\(.)/gs, '$1'));
        continue;
      }
      const lists = prefixes.map((prefix) => this.list(prefix, /\.(?:conf|sh|acl)$/.test(part)));
      if (lists.includes(null)) return null;
      const isFound = (name: string): boolean =>
        (withHidden || !name.startsWith('.') || part.startsWith('.')) && matchesGlob(name, part, this.work);
      found = prefixes.flatMap((prefix, at) => (lists[at] ?? []).filter(isFound).map((name) => prefix + name));
    }
    const isListed = hasWildcard(pattern.slice(pattern.lastIndexOf('/') + 1));
    return found.filter(
      (path) => isListed || this.isDirectory(path) || (!path.endsWith('/') && this.at(path) !== null),
    );
  }

  /**
   * Returns the sorted names in a directory, or null if they are unknown. A `/data` directory mounted from the host may
   * have unknown files. These are assumed to be data files and are ignored, unless `isForSettings` says that the caller
   * is looking for configuration files or scripts.
   */
  list(directory: string, isForSettings: boolean = false): readonly string[] | null {
    const absolutePath = this.absolute(directory);
    if (
      this.isUnlisted(absolutePath)
        ? isForSettings || !absolutePath.endsWith('/data')
        : SYSTEM_PATH.test(`${absolutePath}/`)
    )
      return null;
    const names = new Set(this.below(directory).map((name) => name.split('/', 1).join()));
    return [...names].filter((name) => name !== DIRECTORY_MARK).sort();
  }

  /** The paths of all known files in a directory and its subdirectories, relative to it. */
  below(directory: string): readonly string[] {
    const within = `${this.absolute(directory)}/`.replace('//', '/');
    const paths = [...new Set([...(this.container.paths?.() ?? []), ...this.files.keys()])];
    this.work.chargeScan(paths.length);
    return paths
      .filter((path) => path.startsWith(within) && this.files.get(path) !== null)
      .map((path) => path.slice(within.length));
  }

  isDirectory(path: string): boolean {
    const absolutePath = this.absolute(path);
    if (path === '') return false;
    return (
      ['/', ...EMPTY].includes(absolutePath) ||
      (![...this.removed].some((one) => isWithin(absolutePath, one)) && this.container.hasDirectory(absolutePath)) ||
      this.below(absolutePath).length > 0
    );
  }

  /** Creates a directory and any missing parents. */
  makeDirectory(path: string): void {
    const { file, key } = this.container;
    const missing: string[] = [];
    for (
      let absolutePath = this.absolute(path);
      !this.isDirectory(absolutePath);
      absolutePath = this.absolute(`${absolutePath}/..`)
    )
      missing.push(absolutePath);
    for (const absolutePath of missing)
      this.put(`${absolutePath}/${DIRECTORY_MARK}`, { file, key, text: '', isRewritten: true });
  }

  /** Writes a file. Pass false for `isCounted` if the caller updates the count of file changes itself. */
  write(path: string, text: string, isCounted: boolean = true): void {
    this.work.checkSize(text.length);
    if (DEVICE.test(path)) return;
    const before = this.at(path);
    this.noteLines(before?.text ?? '', text);
    if (isCounted && before?.text !== text) this.changes++;
    const { file, key } = this.container;
    this.put(this.absolute(path), { file, key, ...before, text, isRewritten: true });
  }

  /** Copies a file, including its source location and other metadata. */
  copy(from: string, to: string): void {
    const source = this.at(from);
    if (source === null) return;
    if (!to.endsWith(DIRECTORY_MARK) && this.at(to)?.text !== source.text) this.changes++;
    this.put(this.absolute(to), { ...source, isRewritten: true });
  }

  link(from: string, to: string): void {
    this.remove(to);
    this.copy(from, to);
    this.links.set(this.absolute(to), this.absolute(from));
  }

  /** Removes a file, or a directory with all its contents. */
  remove(path: string): void {
    const absolutePath = this.absolute(path);
    const isDirectory = this.isDirectory(absolutePath);
    this.links.delete(absolutePath);
    for (const one of isDirectory ? this.below(absolutePath).map((name) => `${absolutePath}/${name}`) : [absolutePath])
      this.put(one, null);
    if (isDirectory) this.removed.add(absolutePath);
  }

  /** Returns all files that the script has written, in this start or an earlier start. */
  all(): ReadonlyMap<string, StartFile> {
    return new Map([...this.files].flatMap(([path, file]) => (file === null ? [] : [[path, file] as const])));
  }

  private noteLines(before: string, text: string): void {
    const isAppended = text.startsWith(before);
    const kept = new Set(isAppended ? [] : before.split('\n'));
    for (const line of text.slice(isAppended ? before.lastIndexOf('\n') + 1 : 0).split('\n'))
      if (!kept.has(line) && this.writtenAt.size < WRITTEN_LINES_MAX) this.writtenAt.set(line.trim(), this.work.line);
  }

  private isUnlisted(path: string): boolean {
    return this.container.unlisted?.some((directory) => isWithin(this.absolute(path), directory)) === true;
  }

  private put(absolutePath: string, file: StartFile | null): void {
    this.work.chargeScan(this.links.size);
    if ([...this.links].some((ends) => ends.includes(absolutePath))) this.skip('ln');
    if (this.contested.has(absolutePath)) this.skip(`… ${absolutePath} | … > ${absolutePath}`);
    this.files.set(absolutePath, file);
    this.container.changed?.(absolutePath, file?.text ?? null);
  }
}

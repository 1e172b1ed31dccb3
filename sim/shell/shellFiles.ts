/** A container's files while its start script runs: those that were there, and what the script makes of them. */
import type { ShellWork } from './shellWork.ts';

/** A file in a container as its server finds it. */
export interface StartFile {
  /** The place of the text for messages; `key`: it is the value of that key. */
  readonly file: string;
  readonly key: string | null;
  readonly text: string;
  /** It is made anew at every start. */
  readonly isRewritten: boolean;
  /** The command whose output is in it, which nobody knows before it runs. */
  readonly unknown?: string;
}

/** What is in the container before its script runs. */
export interface ContainerFiles {
  /** Null: there is no such file. */
  find(path: string): StartFile | null;
  hasDirectory(path: string): boolean;
  /** Paths of files that are known to be there, for patterns; if missing: none. */
  paths?(): readonly string[];
  /** Called for each change. `text`: null if the file is removed. */
  changed?(path: string, text: string | null): void;
  /** Place of what the script writes. */
  readonly file: string;
  readonly key: string;
}

const DEVICE = /^\/(?:dev|proc|sys)\//;

export class ShellFiles {
  private readonly container: ContainerFiles;
  private readonly work: ShellWork;
  /** Files that the kernel and the container's runtime provide. */
  private readonly provided: ReadonlyMap<string, string>;
  /** Null: it was removed. */
  private readonly files: Map<string, StartFile | null>;
  private readonly directories = new Set<string>();
  directory = '/data';
  /** Counts what changed: a loop that changes nothing waits for others. */
  changes = 0;

  /** `files`: those of an earlier start. */
  constructor(
    container: ContainerFiles,
    files: ReadonlyMap<string, StartFile>,
    provided: ReadonlyMap<string, string>,
    work: ShellWork,
  ) {
    this.provided = provided;
    this.container = container;
    this.work = work;
    this.files = new Map(files);
  }

  absolute(path: string): string {
    this.work.looked(this.directory.length + path.length);
    const parts: string[] = [];
    for (const part of (path.startsWith('/') ? path : `${this.directory}/${path}`).split('/')) {
      if (part === '..') parts.pop();
      else if (part !== '' && part !== '.') parts.push(part);
    }
    return `/${parts.join('/')}`;
  }

  at(path: string): StartFile | null {
    const place = this.absolute(path);
    const own = this.files.get(place);
    if (own !== undefined) return own;
    const text = this.provided.get(place);
    const { file, key } = this.container;
    return this.container.find(place) ?? (text === undefined ? null : { file, key, text, isRewritten: true });
  }

  /** The files that `/directory/*` and its likes mean; the path itself if it is no pattern, or means none. */
  matching(path: string): readonly string[] {
    const [, directory = '', pattern = ''] = /^(.*\/)?([^/]*)$/.exec(path) ?? [];
    const parts = pattern.split('*');
    const [start = '', end = ''] = parts;
    if (parts.length !== 2) return [path];
    const within = `${this.absolute(directory)}/`.replace('//', '/');
    const found = this.list(within).filter(
      (name) =>
        !name.startsWith('.') &&
        name.length >= start.length + end.length &&
        name.startsWith(start) &&
        name.endsWith(end),
    );
    return found.length === 0 ? [path] : found.map((name) => `${within}${name}`);
  }

  /** The names of the files and directories in a directory, in order. */
  list(directory: string): readonly string[] {
    return [...new Set(this.below(directory).map((name) => name.split('/', 1).join()))].sort();
  }

  /** The paths of all files in a directory and its subdirectories, relative to it. */
  below(directory: string): readonly string[] {
    const within = `${this.absolute(directory)}/`.replace('//', '/');
    const paths = [...new Set([...(this.container.paths?.() ?? []), ...this.files.keys()])];
    this.work.looked(paths.length);
    return paths
      .filter((path) => path.startsWith(within) && this.files.get(path) !== null)
      .map((path) => path.slice(within.length));
  }

  isDirectory(path: string): boolean {
    const place = this.absolute(path);
    this.work.looked(this.files.size);
    return (
      this.directories.has(place) ||
      this.container.hasDirectory(place) ||
      [...this.files.keys()].some((file) => file.startsWith(`${place}/`))
    );
  }

  makeDirectory(path: string): void {
    this.directories.add(this.absolute(path));
  }

  write(path: string, text: string): void {
    this.work.kept(text.length);
    if (DEVICE.test(path)) return;
    const before = this.at(path);
    this.put(this.absolute(path), {
      file: this.container.file,
      key: this.container.key,
      ...before,
      text,
      isRewritten: true,
    });
  }

  /** With all that is known of the file. False: there is none. */
  copy(from: string, to: string, isKept: boolean): boolean {
    const source = this.at(from);
    if (source === null) return false;
    const place = this.absolute(
      to.endsWith('/') || this.isDirectory(to) ? `${to}/${from.split('/').at(-1) ?? ''}` : to,
    );
    if (!isKept || this.at(place) === null) this.put(place, { ...source, isRewritten: true });
    return true;
  }

  remove(path: string): void {
    this.files.set(this.absolute(path), null);
    this.container.changed?.(this.absolute(path), null);
  }

  /** All that it has made, or that was there from an earlier start. */
  all(): ReadonlyMap<string, StartFile> {
    return new Map([...this.files].flatMap(([path, file]) => (file === null ? [] : [[path, file] as const])));
  }

  private put(place: string, file: StartFile): void {
    if (this.at(place)?.text !== file.text) this.changes++;
    this.files.set(place, file);
    this.container.changed?.(place, file.text);
  }
}

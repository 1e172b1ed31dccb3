/** A container's files while its start script runs: those that were there, and what the script makes of them. */
import type { ShellWork } from './shellWork.ts';
import type { StartFile } from './startScript.ts';

/** What is in the container before its script runs. */
export interface ContainerFiles {
  /** Null: there is no such file. */
  find(path: string): StartFile | null;
  hasDirectory(path: string): boolean;
  /** Paths of files that are known to be there, for patterns; if missing: none. */
  readonly paths?: readonly string[];
  /** Place of what the script writes. */
  readonly file: string;
  readonly key: string;
}

export class ShellFiles {
  private readonly container: ContainerFiles;
  private readonly work: ShellWork;
  /** Null: it was removed. */
  private readonly files: Map<string, StartFile | null>;
  private readonly directories = new Set<string>();
  directory = '/data';
  /** Counts what changed: a loop that changes nothing waits for others. */
  changes = 0;

  /** `files`: those of an earlier start. */
  constructor(container: ContainerFiles, files: ReadonlyMap<string, StartFile>, work: ShellWork) {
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
    return own === undefined ? this.container.find(place) : own;
  }

  /** The files that `/directory/*` and its likes mean; the path itself if it is no pattern, or means none. */
  matching(path: string): readonly string[] {
    const [, directory = '', pattern = ''] = /^(.*\/)?([^/]*)$/.exec(path) ?? [];
    const parts = pattern.split('*');
    const [start = '', end = ''] = parts;
    if (parts.length !== 2) return [path];
    const within = `${this.absolute(directory)}/`.replace('//', '/');
    const names = [...(this.container.paths ?? []), ...this.files.keys()]
      .filter((file) => file.startsWith(within))
      .map((file) => file.slice(within.length));
    const found = [...new Set(names)].filter(
      (name) =>
        !name.includes('/') &&
        !name.startsWith('.') &&
        name.length >= start.length + end.length &&
        name.startsWith(start) &&
        name.endsWith(end),
    );
    return found.length === 0 ? [path] : found.sort().map((name) => `${within}${name}`);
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
  }

  /** All that it has made, or that was there from an earlier start. */
  all(): ReadonlyMap<string, StartFile> {
    return new Map([...this.files].flatMap(([path, file]) => (file === null ? [] : [[path, file] as const])));
  }

  private put(place: string, file: StartFile): void {
    if (this.at(place)?.text !== file.text) this.changes++;
    this.files.set(place, file);
  }
}

/**
 * The entries of one data directory, both as programs see them and as they would be on disk after a power loss.
 *
 * Directory changes are kept in order, like a journal, until the directory is synced or the kernel writes back. A power
 * loss keeps these changes up to a random point: an unsynced rename can be undone, but only together with all later
 * changes. Unsynced writes are also ordered, across all files, and also survive up to a random point. As in journalling
 * file systems, syncing a new file also makes its creation durable, but not a rename.
 */
import { type Bytes, EMPTY, bytes, compare } from '../../../engine/core/bytes.ts';
import { hashText } from '../../../engine/core/hash.ts';
import { type FileError, HostFileError } from '../../../engine/host.ts';
import type { RandomStream } from '../../base/random/streams.ts';
import { Inode } from './inode.ts';

type NameChange =
  | { readonly kind: 'create'; readonly path: Bytes; readonly inode: Inode }
  | { readonly kind: 'rename'; readonly from: Bytes; readonly to: Bytes }
  | { readonly kind: 'remove'; readonly path: Bytes };

export class SimDirectory {
  readonly name: string;
  /** The hash of the directory's name, which seeds the random latency of its syncs. */
  readonly hash: number;
  /** The number of fsyncs in this directory so far. It is hashed to give each fsync its own random latency. */
  syncs = 0;
  /** Whether a power loss has undone a rename. */
  hasLostRename = false;
  private files: Map<Bytes, Inode> = new Map();
  private readonly directories: Set<Bytes> = new Set([EMPTY]);
  private readonly durableFiles: Map<Bytes, Inode> = new Map();
  private changes: NameChange[] = [];

  constructor(name: string) {
    this.name = name;
    this.hash = hashText(name);
  }

  find(path: Bytes): Inode | null {
    return this.files.get(normalisePath(path)) ?? null;
  }

  exists(path: Bytes): boolean {
    const name = normalisePath(path);
    return this.files.has(name) || this.directories.has(name);
  }

  /**
   * Returns the file with the given name. If it does not exist, creates it if `mayCreate` is set, and throws otherwise.
   */
  open(path: Bytes, mayCreate: boolean): Inode {
    const name = normalisePath(path);
    if (this.directories.has(name)) throw fileError('isDirectory', path);
    const known = this.files.get(name);
    if (known !== undefined) return known;
    if (!mayCreate || !this.directories.has(parentOf(name))) throw fileError('notFound', path);
    const inode = new Inode();
    this.files.set(name, inode);
    this.changes.push({ kind: 'create', path: name, inode });
    return inode;
  }

  /** Returns the entries of a directory, sorted by name. */
  list(path: Bytes): readonly Bytes[] {
    const directory = normalisePath(path);
    if (!this.directories.has(directory)) throw fileError('notFound', path);
    const names: Bytes[] = [];
    for (const name of [...this.files.keys(), ...this.directories]) {
      if (name !== EMPTY && parentOf(name) === directory) names.push(bytes(name.slice(name.lastIndexOf('/') + 1)));
    }
    return names.sort(compare);
  }

  /** Returns the paths of all files. */
  paths(): readonly Bytes[] {
    return [...this.files.keys()];
  }

  /** Returns the path and size of each file, including its ballast (simulated bulk data). */
  sizes(): readonly (readonly [path: string, bytes: number])[] {
    return [...this.files].map(([path, { size, ballastBytes }]) => [path, size + ballastBytes]);
  }

  makeDirectory(path: Bytes): void {
    const name = normalisePath(path);
    if (this.files.has(name)) throw fileError('exists', path);
    if (!this.directories.has(parentOf(name))) throw fileError('notFound', path);
    this.directories.add(name);
  }

  rename(from: Bytes, to: Bytes): void {
    const source = normalisePath(from);
    const target = normalisePath(to);
    const inode = this.files.get(source);
    if (inode === undefined) throw fileError('notFound', from);
    if (this.directories.has(target)) throw fileError('isDirectory', to);
    if (!this.directories.has(parentOf(target))) throw fileError('notFound', to);
    this.files.delete(source);
    this.files.set(target, inode);
    this.changes.push({ kind: 'rename', from: source, to: target });
  }

  remove(path: Bytes): void {
    const name = normalisePath(path);
    if (this.directories.has(name)) {
      if (this.list(name).length > 0) throw fileError('exists', path);
      this.directories.delete(name);
      return;
    }
    if (!this.files.delete(name)) throw fileError('notFound', path);
    this.changes.push({ kind: 'remove', path: name });
  }

  /**
   * Removes the matching files and directories, including their durable state. Other files do not become more durable.
   */
  forget(isLost: (path: Bytes) => boolean): void {
    for (const names of [this.files, this.durableFiles, this.directories])
      for (const name of [...names.keys()]) if (name !== EMPTY && isLost(name)) names.delete(name);
    const targets = new Map(
      this.changes.flatMap((change) => (change.kind === 'rename' ? [[change.from, change.to] as const] : [])),
    );
    this.changes = this.changes.filter(
      (change) => !isLost(change.kind === 'rename' ? change.to : (targets.get(change.path) ?? change.path)),
    );
  }

  /** Adds durable copies of another directory's files, as programs see them now. */
  copyFrom(other: SimDirectory): void {
    for (const name of other.directories) this.directories.add(name);
    for (const [name, source] of other.files) {
      const inode = this.open(name, true);
      inode.append(source.read(0, source.size), source.ballastBytes > 0);
      inode.synced(inode.size);
    }
    this.syncNames();
  }

  /** Makes all directory entries durable. */
  syncNames(): void {
    this.commit(this.changes.length);
  }

  /** Makes a file's creation durable, along with all earlier directory changes, as syncing the file does. */
  syncNameOf(inode: Inode): void {
    for (let index = this.changes.length - 1; index >= 0; index--) {
      const change = this.changes[index] as NameChange;
      if (change.kind === 'create' && change.inode === inode) {
        this.commit(index + 1);
        return;
      }
    }
  }

  /**
   * Applies a power loss. A surviving rename over an existing file normally makes the renamed file's contents durable.
   * That does not happen if `hasLied` is set, which means that the disk ignores fsync.
   */
  losePower(random: RandomStream, isOutOfOrder: boolean, undoesNames = false, hasLied = false): void {
    // Consume this random number even if `undoesNames` makes it unnecessary, so that later random values stay the same.
    const kept = this.changes.length > 0 ? random.below(this.changes.length + 1) : 0;
    if (!undoesNames) this.commit(kept, !hasLied);
    this.hasLostRename ||= this.changes.some(({ kind }) => kind === 'rename');
    this.changes = [];
    this.files = new Map(this.durableFiles);
    const keptEnds = isOutOfOrder ? null : this.chooseSurvivingWrites(random);
    for (const inode of this.files.values())
      inode.losePower(random, keptEnds === null ? null : (keptEnds.get(inode) ?? inode.durable));
  }

  /**
   * Chooses a random prefix of the non-durable writes to survive. Returns the end of the surviving data for each file.
   */
  private chooseSurvivingWrites(random: RandomStream): ReadonlyMap<Inode, number> {
    const writes = [...new Set(this.files.values())]
      .flatMap((inode) => inode.pending.map((write) => ({ inode, ...write })))
      .sort((left, right) => left.order - right.order);
    const ends = new Map<Inode, number>();
    let total = 0;
    for (const { inode, end } of writes) {
      total += end - (ends.get(inode) ?? inode.durable);
      ends.set(inode, end);
    }
    ends.clear();
    let left = total === 0 ? 0 : random.below(total + 1);
    for (const { inode, end } of writes) {
      const from = ends.get(inode) ?? inode.durable;
      ends.set(inode, Math.min(end, from + left));
      left -= Math.min(left, end - from);
      if (left === 0) break;
    }
    return ends;
  }

  /** Returns the total size of the directory's files, in bytes. */
  size(): number {
    let total = 0;
    for (const inode of this.files.values()) total += inode.size + inode.ballastBytes;
    return total;
  }

  /**
   * Makes the first `count` directory changes durable. Renaming over a file also flushes the contents, as Linux does
   * (`auto_da_alloc` in ext4), so programs see either the old or the new contents.
   */
  private commit(count: number, takesContents = true): void {
    for (const change of this.changes.splice(0, count)) {
      if (change.kind === 'create') this.durableFiles.set(change.path, change.inode);
      else if (change.kind === 'remove') this.durableFiles.delete(change.path);
      else {
        const inode = this.durableFiles.get(change.from);
        this.durableFiles.delete(change.from);
        if (takesContents && this.durableFiles.has(change.to)) inode?.synced(inode.size);
        if (inode !== undefined) this.durableFiles.set(change.to, inode);
      }
    }
  }
}

export const fileError = (code: FileError, path: string): HostFileError => new HostFileError(code, `${path}: ${code}`);

const NOT_PLAIN = /(?:^|\/)\.?(?:\/|$)/;

/** Normalises a path by removing `./`, repeated slashes and a trailing slash. The root becomes the empty string. */
const normalisePath = (path: Bytes): Bytes =>
  NOT_PLAIN.test(path)
    ? bytes(
        path
          .split('/')
          .filter((part) => part !== '' && part !== '.')
          .join('/'),
      )
    : path;

const parentOf = (name: Bytes): Bytes => bytes(name.slice(0, Math.max(0, name.lastIndexOf('/'))));

/**
 * The disk of one application instance: an in-memory overlay on the real disk. It lasts for one run, across restarts.
 *
 * Invariant: the real disk is only read.
 */
import fs from 'node:fs';
import { constants } from 'node:os';
import { basename, dirname, join, sep } from 'node:path';

/** The maximum total size of the files that an instance can write. */
const DISK_BYTES_MAX = 256 * 2 ** 20;

const REASONS = {
  EBADF: 'bad file descriptor',
  EEXIST: 'file already exists',
  EISDIR: 'illegal operation on a directory',
  ENOENT: 'no such file or directory',
  ENOSPC: 'no space left on device',
  ENOTDIR: 'not a directory',
  ENOTEMPTY: 'directory not empty',
} as const;

/** Creates a file system error with Node's message and fields. */
export const fileError = (code: keyof typeof REASONS, syscall: string, path?: string): Error =>
  Object.assign(new Error(`${code}: ${REASONS[code]}, ${syscall}${path === undefined ? '' : ` '${path}'`}`), {
    code,
    errno: -constants.errno[code],
    syscall,
    ...(path === undefined ? {} : { path }),
  });

/** A file or directory that the application has created or changed. */
export interface Entry {
  readonly kind: 'file' | 'directory';
  readonly createdMs: number;
  changedMs: number;
  /** The file's contents. The buffer may be longer than `size`; the rest is zeros. */
  bytes: Buffer;
  size: number;
}

/** An in-memory overlay file system. All methods take absolute paths. */
export class AppDisk {
  /** The created or changed entries by path. `null` marks a real file or directory as removed. */
  private readonly entries: Map<string, Entry | null> = new Map();
  private usedBytes = 0;

  /**
   * Looks up a path in the overlay. Returns `null` if it does not exist, or `undefined` to fall back to the real disk.
   */
  entry(path: string): Entry | null | undefined {
    if (this.entries.size === 0 || this.entries.has(path)) return this.entries.get(path);
    // A directory that was created or removed in the overlay hides everything below it on the real disk.
    return dirname(path) === path || this.entry(dirname(path)) === undefined ? undefined : null;
  }

  kindOf(path: string): Entry['kind'] | null {
    const entry = this.entry(path);
    if (entry !== undefined) return entry?.kind ?? null;
    if (!fs.existsSync(path)) return null;
    return fs.statSync(path).isDirectory() ? 'directory' : 'file';
  }

  /** Creates an empty file or directory, in place of what was there. */
  create(path: string, kind: Entry['kind'], nowMs: number, syscall: string): Entry {
    const entry = { kind, createdMs: nowMs, changedMs: nowMs, bytes: Buffer.alloc(0), size: 0 };
    this.checkParent(path, syscall);
    this.remove(path);
    this.entries.set(path, entry);
    return entry;
  }

  /** Returns the writable entry of a file, first copying it from the real disk if necessary. */
  changeable(path: string, nowMs: number): Entry {
    const known = this.entry(path);
    if (known !== undefined && known !== null) return known;
    const bytes = fs.readFileSync(path);
    const entry = this.create(path, 'file', nowMs, 'open');
    this.write(entry, bytes, 0, nowMs);
    return entry;
  }

  write(entry: Entry, bytes: Uint8Array, at: number, nowMs: number): void {
    this.resize(entry, Math.max(entry.size, at + bytes.length), nowMs);
    entry.bytes.set(bytes, at);
  }

  resize(entry: Entry, size: number, nowMs: number): void {
    if (this.usedBytes + size - entry.size > DISK_BYTES_MAX) throw fileError('ENOSPC', 'write');
    if (size < entry.size) entry.bytes.fill(0, size, entry.size);
    if (size > entry.bytes.length) entry.bytes = Buffer.concat([entry.bytes], Math.max(size, 2 * entry.bytes.length));
    this.usedBytes += size - entry.size;
    entry.size = size;
    entry.changedMs = nowMs;
  }

  /** Removes a file, or a directory with all that is in it. */
  remove(path: string): void {
    for (const [other, entry] of this.entries) {
      if (other !== path && !other.startsWith(`${path}${sep}`)) continue;
      this.usedBytes -= entry?.size ?? 0;
      this.entries.delete(other);
    }
    if (this.entry(path) === undefined && fs.existsSync(path)) this.entries.set(path, null);
  }

  /** Renames a file or directory. Open file descriptors stay valid. */
  rename(from: string, to: string, nowMs: number): void {
    const kind = this.kindOf(from);
    if (kind === null) throw fileError('ENOENT', 'rename', from);
    if (from === to) return;
    if (this.kindOf(to) === 'directory' && (kind === 'file' || this.names(to).length > 0))
      throw fileError(kind === 'file' ? 'EISDIR' : 'ENOTEMPTY', 'rename', to);
    this.create(to, kind, nowMs, 'rename');
    if (kind === 'directory') for (const name of this.names(from)) this.rename(join(from, name), join(to, name), nowMs);
    else {
      this.entries.set(to, this.changeable(from, nowMs));
      this.entries.delete(from);
    }
    this.remove(from);
  }

  /** Whether the application has changed what a directory contains. */
  hasChanged(directory: string): boolean {
    return this.entry(directory) !== undefined || this.changedIn(directory).length > 0;
  }

  /** The sorted contents of a directory. */
  names(directory: string): readonly string[] {
    const real = this.entry(directory) === undefined ? fs.readdirSync(directory) : [];
    const names = new Set([...real, ...this.changedIn(directory)]);
    return [...names].filter((name) => this.entry(join(directory, name)) !== null).sort();
  }

  private changedIn(directory: string): readonly string[] {
    return [...this.entries.keys()].filter((path) => dirname(path) === directory).map((path) => basename(path));
  }

  private checkParent(path: string, syscall: string): void {
    const kind = this.kindOf(dirname(path));
    if (kind !== 'directory') throw fileError(kind === null ? 'ENOENT' : 'ENOTDIR', syscall, path);
  }
}

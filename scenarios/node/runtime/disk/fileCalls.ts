/**
 * The synchronous functions of `fs` for one process, on its `AppDisk`. Descriptors 1 and 2 are its output. Permissions
 * and owners are accepted and ignored.
 */
import fs from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { type AppDisk, type Entry, fileError } from './appDisk.ts';

type Path = string | Buffer | URL;
type Data = string | NodeJS.ArrayBufferView;

interface Options {
  readonly encoding?: BufferEncoding | null;
  readonly flag?: string | number;
  readonly recursive?: boolean;
  readonly force?: boolean;
  readonly withFileTypes?: boolean;
  readonly throwIfNoEntry?: boolean;
}

type OptionsArgument = Options | BufferEncoding | number | null;

interface OpenFile {
  readonly entry: Entry;
  readonly appends: boolean;
  readonly isWritable: boolean;
  position: number;
}

/** The supported `fs` functions, named without the `Sync` suffix. */
export const FILE_CALLS = [
  ...['access', 'exists', 'lstat', 'readdir', 'readFile', 'readlink', 'realpath', 'stat'],
  ...['appendFile', 'copyFile', 'mkdir', 'mkdtemp', 'rename', 'rm', 'rmdir', 'truncate', 'unlink', 'writeFile'],
  ...['close', 'fstat', 'ftruncate', 'open', 'read', 'write', 'writev'],
] as readonly string[];

/** The `fs` functions that are accepted but do nothing. */
export const IGNORED_CALLS: readonly string[] = [
  ...['chmod', 'chown', 'utimes'],
  ...['fchmod', 'fchown', 'fdatasync', 'fsync', 'futimes'],
];

const { O_APPEND, O_CREAT, O_EXCL, O_RDWR, O_TRUNC, O_WRONLY, S_IFDIR, S_IFREG } = fs.constants;
const FIRST_DESCRIPTOR = 3;
const OUTPUTS: readonly string[] = ['/dev/stdout', '/dev/stderr'];
const NULL_DEVICE = '/dev/null';

const pathOf = (path: Path): string => resolve(path instanceof URL ? fileURLToPath(path) : String(path));

/** The working directory of Faultline's own process. A program can change only its own. */
const REAL_DIRECTORY = process.cwd();

const onDisk = (path: Path): Path => (resolve() === REAL_DIRECTORY ? path : pathOf(path));

const optionsOf = (given?: OptionsArgument): Options =>
  typeof given === 'string' ? { encoding: given } : typeof given === 'object' && given !== null ? given : {};

const bytesOf = (data: Data, encoding?: BufferEncoding | null): Buffer =>
  typeof data === 'string'
    ? Buffer.from(data, encoding ?? 'utf8')
    : Buffer.from(data.buffer, data.byteOffset, data.byteLength);

const bitsOf = (flags: string | number): number => {
  if (typeof flags === 'number') return flags;
  const bits = { w: O_WRONLY | O_CREAT | O_TRUNC, a: O_WRONLY | O_CREAT | O_APPEND, x: O_EXCL, '+': O_RDWR };
  return Object.entries(bits).reduce((all, [letter, bit]) => (flags.includes(letter) ? all | bit : all), 0);
};

const kindTests = (kind: Entry['kind'] | null): object => ({
  isFile: () => kind === 'file',
  isDirectory: () => kind === 'directory',
  ...Object.fromEntries(
    ['SymbolicLink', 'FIFO', 'Socket', 'BlockDevice', 'CharacterDevice'].map((name) => [`is${name}`, () => false]),
  ),
});

const statsOf = ({ kind, size, createdMs, changedMs }: Entry): object => ({
  ...kindTests(kind),
  size,
  mode: kind === 'file' ? S_IFREG | 0o644 : S_IFDIR | 0o755,
  nlink: 1,
  uid: 0,
  gid: 0,
  ...Object.fromEntries(
    Object.entries({ atime: changedMs, mtime: changedMs, ctime: changedMs, birthtime: createdMs }).flatMap(
      ([name, atMs]): [string, unknown][] => [
        [name, new Date(atMs)],
        [`${name}Ms`, atMs],
      ],
    ),
  ),
});

const detached = (bytes: Buffer): Entry => ({ kind: 'file', createdMs: 0, changedMs: 0, bytes, size: bytes.length });

export class FileCalls {
  private readonly disk: AppDisk;
  private readonly nowMs: () => number;
  private readonly say: (text: string) => void;
  private readonly files: Map<number, OpenFile | 'output' | 'discard'> = new Map([
    [1, 'output'],
    [2, 'output'],
  ]);
  private nextDescriptor: number = FIRST_DESCRIPTOR;

  constructor(disk: AppDisk, nowMs: () => number, say: (text: string) => void) {
    this.disk = disk;
    this.nowMs = nowMs;
    this.say = say;
  }

  exists(path: Path): boolean {
    return this.disk.kindOf(pathOf(path)) !== null;
  }

  access(path: Path): void {
    if (!this.exists(path)) throw fileError('ENOENT', 'access', String(path));
  }

  stat(path: Path, options?: Options, real: typeof fs.statSync = fs.statSync): unknown {
    if (options?.throwIfNoEntry === false && !this.exists(path)) return undefined;
    const entry = this.overlayEntry(path, 'stat');
    return entry === null ? real(onDisk(path), options) : statsOf(entry);
  }

  lstat(path: Path, options?: Options): unknown {
    return this.stat(path, options, fs.lstatSync);
  }

  readlink(path: Path, options?: BufferEncoding): unknown {
    return fs.readlinkSync(onDisk(path), options);
  }

  realpath(path: Path, options?: BufferEncoding): unknown {
    return this.overlayEntry(path, 'realpath') === null ? fs.realpathSync(onDisk(path), options) : pathOf(path);
  }

  readdir(path: Path, given?: OptionsArgument): unknown {
    const { disk } = this;
    const { recursive = false, withFileTypes = false } = optionsOf(given);
    const directory = pathOf(path);
    if (!disk.hasChanged(directory)) return fs.readdirSync(onDisk(path), given as BufferEncoding);
    if (this.overlayEntry(path, 'scandir')?.kind === 'file') throw fileError('ENOTDIR', 'scandir', String(path));
    const below = (inner: string): readonly unknown[] =>
      disk.names(join(directory, inner)).flatMap((name) => {
        const kind = disk.kindOf(join(directory, inner, name));
        const parentPath = join(String(path), inner);
        const one = withFileTypes ? { name, parentPath, path: parentPath, ...kindTests(kind) } : join(inner, name);
        return recursive && kind === 'directory' ? [one, ...below(join(inner, name))] : [one];
      });
    return below('');
  }

  readFile(path: Path | number, given?: OptionsArgument): string | Buffer {
    const entry = typeof path === 'number' ? this.file(path, 'read').entry : this.overlayEntry(path, 'open');
    if (entry?.kind === 'directory') throw fileError('EISDIR', 'read');
    const bytes =
      entry === null ? fs.readFileSync(onDisk(path as Path)) : Buffer.from(entry.bytes.subarray(0, entry.size));
    const { encoding } = optionsOf(given);
    return encoding === undefined || encoding === null ? bytes : bytes.toString(encoding);
  }

  writeFile(path: Path | number, data: Data, given?: OptionsArgument): void {
    const { flag = 'w', encoding } = optionsOf(given);
    const bytes = bytesOf(data, encoding);
    const fd = typeof path === 'number' ? path : this.open(path, flag);
    try {
      this.write(fd, bytes);
    } finally {
      if (fd !== path) this.close(fd);
    }
  }

  appendFile(path: Path | number, data: Data, given?: OptionsArgument): void {
    this.writeFile(path, data, { flag: 'a', ...optionsOf(given) });
  }

  copyFile(from: Path, to: Path, mode = 0): void {
    this.writeFile(to, this.readFile(from), { flag: (mode & fs.constants.COPYFILE_EXCL) === 0 ? 'w' : 'wx' });
  }

  truncate(path: Path, size = 0): void {
    const fd = this.open(path, 'r+');
    this.ftruncate(fd, size);
    this.close(fd);
  }

  /** Implements `fs.mkdirSync`. With `recursive`, returns the first directory that it created. */
  mkdir(path: Path, given?: OptionsArgument): string | undefined {
    const { recursive = false } = optionsOf(given);
    const place = pathOf(path);
    const kind = this.disk.kindOf(place);
    if (kind === 'directory' && recursive) return undefined;
    if (kind !== null) throw fileError('EEXIST', 'mkdir', String(path));
    const first = recursive ? (this.mkdir(dirname(place), given) ?? place) : undefined;
    this.disk.create(place, 'directory', this.nowMs(), 'mkdir');
    return first;
  }

  mkdtemp(prefix: string): string {
    for (let count = 0; ; count++) {
      const path = `${prefix}${String(count).padStart('XXXXXX'.length, '0')}`;
      if (this.exists(path)) continue;
      this.mkdir(path);
      return path;
    }
  }

  rename(from: Path, to: Path): void {
    this.disk.rename(pathOf(from), pathOf(to), this.nowMs());
  }

  unlink(path: Path): void {
    this.rm(path, {}, 'unlink');
  }

  rm(path: Path, { force = false, recursive = false }: Options = {}, syscall = 'rm'): void {
    const kind = this.disk.kindOf(pathOf(path));
    if (kind === null && !force) throw fileError('ENOENT', syscall, String(path));
    if (kind === 'directory' && !recursive) throw fileError('EISDIR', syscall, String(path));
    this.disk.remove(pathOf(path));
  }

  rmdir(path: Path, { recursive = false }: Options = {}): void {
    const kind = this.disk.kindOf(pathOf(path));
    if (kind !== 'directory') throw fileError(kind === null ? 'ENOENT' : 'ENOTDIR', 'rmdir', String(path));
    if (!recursive && this.disk.names(pathOf(path)).length > 0) throw fileError('ENOTEMPTY', 'rmdir', String(path));
    this.disk.remove(pathOf(path));
  }

  open(path: Path, flags?: string | number | null): number {
    const place = pathOf(path);
    const device = OUTPUTS.includes(place) ? 'output' : place === NULL_DEVICE ? 'discard' : null;
    this.files.set(this.nextDescriptor, device ?? this.opened(path, bitsOf(flags ?? 'r')));
    return this.nextDescriptor++;
  }

  close(fd: number): void {
    if (fd >= FIRST_DESCRIPTOR && !this.files.delete(fd)) throw fileError('EBADF', 'close');
  }

  fstat(fd: number): unknown {
    return statsOf(this.file(fd, 'fstat').entry);
  }

  ftruncate(fd: number, size = 0): void {
    const { entry, isWritable } = this.file(fd, 'ftruncate');
    if (!isWritable) throw fileError('EBADF', 'ftruncate');
    this.disk.resize(entry, size, this.nowMs());
  }

  read(fd: number, into: NodeJS.ArrayBufferView, ...range: readonly unknown[]): number {
    const file = this.file(fd, 'read');
    const { part, position } = partOf(into, range);
    const from = Math.min(position ?? file.position, file.entry.size);
    const count = file.entry.bytes.copy(part, 0, from, file.entry.size);
    if (position === null) file.position += count;
    return count;
  }

  write(fd: number, data: Data, ...range: readonly unknown[]): number {
    const { part, position } = partOf(data, range);
    const device = this.files.get(fd);
    if (device === 'output') this.say(part.toString());
    if (typeof device === 'string') return part.length;
    const file = this.file(fd, 'write');
    if (!file.isWritable) throw fileError('EBADF', 'write');
    const at = file.appends ? file.entry.size : (position ?? file.position);
    this.disk.write(file.entry, part, at, this.nowMs());
    if (position === null) file.position = at + part.length;
    return part.length;
  }

  writev(fd: number, parts: readonly Data[], position?: number): number {
    return this.write(fd, Buffer.concat(parts.map((part) => bytesOf(part))), { position });
  }

  private opened(path: Path, bits: number): OpenFile {
    const { disk } = this;
    const place = pathOf(path);
    const has = (bit: number): boolean => (bits & bit) !== 0;
    const kind = disk.kindOf(place);
    const file = { appends: has(O_APPEND), isWritable: has(O_WRONLY | O_RDWR), position: 0 };
    if (kind === null && !has(O_CREAT)) throw fileError('ENOENT', 'open', String(path));
    if (kind !== null && has(O_EXCL)) throw fileError('EEXIST', 'open', String(path));
    if (kind === 'directory' && file.isWritable) throw fileError('EISDIR', 'open', String(path));
    if (kind === null || (has(O_TRUNC) && disk.entry(place) === undefined))
      return { ...file, entry: disk.create(place, 'file', this.nowMs(), 'open') };
    if (!file.isWritable)
      return { ...file, entry: disk.entry(place) ?? detached(kind === 'file' ? fs.readFileSync(place) : Buffer.of()) };
    const entry = disk.changeable(place, this.nowMs());
    if (has(O_TRUNC)) disk.resize(entry, 0, this.nowMs());
    return { ...file, entry };
  }

  private file(fd: number, syscall: string): OpenFile {
    const file = this.files.get(fd);
    if (file === undefined) throw fileError('EBADF', syscall);
    return typeof file === 'string'
      ? { entry: detached(Buffer.of()), appends: false, isWritable: false, position: 0 }
      : file;
  }

  /**
   * Returns the overlay's entry for a path, or `null` to fall back to the real disk. Throws ENOENT if it was removed.
   */
  private overlayEntry(path: Path, syscall: string): Entry | null {
    const entry = this.disk.entry(pathOf(path));
    if (entry === null) throw fileError('ENOENT', syscall, String(path));
    return entry ?? null;
  }
}

/** Parses the offset, length and position arguments of `read` and `write`, in all the forms that Node accepts. */
const partOf = (data: Data, range: readonly unknown[]): { readonly part: Buffer; readonly position: number | null } => {
  const [first, second, third] = range;
  const positionOf = (value: unknown): number | null => (typeof value === 'number' && value >= 0 ? value : null);
  if (typeof data === 'string')
    return { part: bytesOf(data, second as BufferEncoding | undefined), position: positionOf(first) };
  const { offset, length, position } = (
    typeof first === 'object' && first !== null ? first : { offset: first, length: second, position: third }
  ) as Readonly<Record<string, unknown>>;
  const start = positionOf(offset) ?? 0;
  const part = bytesOf(data).subarray(start, typeof length === 'number' ? start + length : undefined);
  return { part, position: positionOf(position) };
};

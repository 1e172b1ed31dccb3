/**
 * Simulates a real server's file system calls on the simulated disk. Only its data directory, `/data`, exists, so no
 * path leads to the real machine.
 */
import { posix } from 'node:path';
import { type Bytes, EMPTY, type File, type FileError, HostFileError, bytes } from '../../../../engine/index.ts';
import type { Disk } from '../../../../sim/world/disk/disk.ts';
import type { Inode } from '../../../../sim/world/disk/inode.ts';
import { CALL, ERROR, OPEN } from './linux.ts';
import { waitForCallback } from './socketCalls.ts';
import { type Handler, type Handlers, OpenFile, type System, type Task, type Wait, onFile } from './task.ts';
import { PROMISE, type Syscall, type SyscallResult, TRANSFER_MAX, int32s, int64s } from './wire.ts';
import type { KernelObserver } from './kernelObserver.ts';

const DATA_DIRECTORY = '/data';
const RANDOM = '/dev/urandom';
const MODE = { file: 0o100644, directory: 0o040755, other: 0o010600 } as const;
const BLOCK_BYTES = 4096;
const STAT_BYTES = 144;

const errorOf = (failure: unknown): number => {
  if (!(failure instanceof HostFileError)) throw failure;
  return ERROR[failure.code];
};

const withErrno =
  (handle: Handler): Handler =>
  (call, thread) => {
    try {
      return handle(call, thread);
    } catch (failure) {
      return errorOf(failure);
    }
  };

export const inDataDirectory = (path: string): Bytes =>
  bytes(posix.relative(DATA_DIRECTORY, posix.resolve(DATA_DIRECTORY, path)));

/** Returns a path relative to the data directory. Throws if the path is outside it. */
const inside = (path: string = ''): Bytes => {
  const relative = inDataDirectory(path);
  if (path === '' || `${relative}/`.startsWith('../')) throw new HostFileError('notFound', path);
  return relative;
};

class RegularFile extends OpenFile {
  path: Bytes;
  readonly file: File;
  at = 0;
  private readonly flags: number;
  private readonly inode: Inode;
  private readonly disk: Disk;
  private readonly observer: KernelObserver;

  constructor(path: Bytes, file: File, flags: number, { directory, disk }: System, observer: KernelObserver) {
    super();
    this.inode = directory.find(path) as Inode;
    this.disk = disk;
    this.path = path;
    this.file = file;
    this.flags = flags;
    this.observer = observer;
  }

  /**
   * Returns what the system call shim in the server may assume about this file. The shim may report a write as
   * successful without asking the simulator. That is not allowed if the disk has a size limit, or if a running fsync
   * would block the write.
   */
  override promises(): number {
    const isSure =
      (this.flags & OPEN.access) !== 0 && this.inode.syncsRunning === 0 && this.disk.room(Infinity) === Infinity;
    return super.promises() | (isSure ? PROMISE.takesWrites : 0);
  }

  override read(size: number): Bytes {
    const chunk = this.file.read(this.at, size);
    this.at += chunk.length;
    this.observer.readFrom?.(this.path, chunk);
    return chunk;
  }

  /**
   * Writes at the current position. The simulated disk can only append, so an overwrite truncates the file and appends
   * the new contents. An overwrite is made durable immediately, so that a power loss cannot leave the file empty.
   */
  override write(chunk: Bytes, task: Task): number {
    const { file } = this;
    const from = (this.flags & OPEN.append) !== 0 ? file.size() : this.at;
    const replaced = from < file.size() ? this.inode.read(from, file.size()) : EMPTY;
    if (from !== file.size()) file.truncate(from);
    let error = 0;
    try {
      file.append(bytes(chunk + replaced.slice(chunk.length)));
    } catch (failure) {
      error = errorOf(failure);
    }
    const count = Math.min(chunk.length, file.size() - from);
    this.at = from + count;
    const inode = replaced === EMPTY ? null : this.inode;
    if (error !== 0) inode?.append(bytes(replaced.slice(file.size() - from)));
    inode?.synced(inode.size);
    this.observer.appended?.(this.path, chunk, task, error !== 0);
    return count || error;
  }
}

class Directory extends OpenFile {
  readonly path: Bytes;
  readonly unlisted: string[];

  constructor(path: Bytes, names: readonly string[]) {
    super();
    this.path = path;
    this.unlisted = [...names];
  }

  /** Returns the next directory entry in the format of `getdents64`, or 0 at the end. */
  next(): SyscallResult {
    const name = this.unlisted.shift();
    if (name === undefined) return 0;
    const size = Math.ceil((name.length + 20) / 8) * 8;
    return { value: size, output: (int64s(1, 0) + int32s(size).slice(0, 3) + name).padEnd(size, '\0') };
  }
}

class RandomDevice extends OpenFile {
  override readonly read: (size: number) => Bytes;

  constructor(read: (size: number) => Bytes) {
    super();
    this.read = read;
  }
}

/**
 * A dummy for the user's configured `logfile`, which discards writes. Faultline overrides that setting, but a server
 * may open the file before it reads the override.
 */
class UnusedLog extends OpenFile {
  override write(chunk: Bytes): number {
    return chunk.length;
  }
}

/** The paths in the server's configuration. `dir` is treated as an alias of the data directory. */
export interface ConfiguredPaths {
  readonly dir: string | undefined;
  readonly logFile: string | undefined;
}

const statusOf = (file: OpenFile): SyscallResult => {
  const mode = file instanceof RegularFile ? MODE.file : file instanceof Directory ? MODE.directory : MODE.other;
  const size = file instanceof RegularFile ? file.file.size() : 0;
  const fields = int64s(1, 1, 1) + int32s(mode, 0, 0, 0) + int64s(0, size, BLOCK_BYTES, Math.ceil(size / 512));
  return { value: 0, output: fields.padEnd(STAT_BYTES, '\0') };
};

const opener =
  (system: System, observer: KernelObserver): ((given: string | undefined, flags: number) => OpenFile) =>
  (given, flags) => {
    const { host } = system;
    if (given === RANDOM) return new RandomDevice((size) => host.entropy(size));
    const { files } = host;
    const path = inside(given);
    const isForWriting = (flags & OPEN.access) !== 0;
    const exists = files.exists(path);
    if (!exists && (flags & OPEN.create) === 0) throw new HostFileError('notFound', path);
    if (exists && (flags & OPEN.exclusive) !== 0) throw new HostFileError('exists', path);
    try {
      const mode = (flags & OPEN.truncate) !== 0 ? 'create' : isForWriting || !exists ? 'append' : 'read';
      return new RegularFile(path, files.open(path, mode), flags, system, observer);
    } catch (failure) {
      if (isForWriting || errorOf(failure) !== ERROR.isDirectory) throw failure;
      return new Directory(path, files.list(path));
    }
  };

const synced = ({ host }: System, observer: KernelObserver): Handler =>
  onFile(OpenFile, (file): SyscallResult | Wait => {
    if (file instanceof Directory) {
      host.files.syncDirectory(file.path);
      return 0;
    }
    if (!(file instanceof RegularFile)) return ERROR.invalid;
    const ended = observer.syncing?.(file.path);
    return waitForCallback((done) =>
      file.file.sync((error: FileError | null) => {
        ended?.(error !== null);
        done(error === null ? 0 : ERROR[error]);
      }),
    );
  });

/** A handler that returns 0 unless `act` throws. */
const done =
  (act: (call: Syscall, paths: readonly string[]) => void): Handler =>
  (call) => {
    act(call, call.texts());
    return 0;
  };

/**
 * Returns the file system call handlers. Also wraps `read` from `descriptors.ts`, so that disk errors become errno
 * values.
 */
export const fileCalls = (
  system: System,
  observer: KernelObserver,
  general: Handlers,
  configured: ConfiguredPaths,
): Handlers => {
  const { files } = system.host;
  const find = opener(system, observer);
  const open = (call: Syscall, task: Task, flags: number): number => {
    const [path] = call.texts();
    const file = path !== undefined && path === configured.logFile ? new UnusedLog() : find(path, flags);
    if (file instanceof RegularFile) observer.opened?.(file.path, (flags & OPEN.access) !== 0);
    return task.add(file);
  };
  const stat: Handler = (call) => statusOf(find(call.texts()[0], 0));
  const fstat = onFile(OpenFile, statusOf);
  const remove = done((_, [path]) => files.remove(inside(path)));
  const handlers: Handlers = {
    [CALL.read]: general[CALL.read] as Handler,
    [CALL.open]: (call, { task }) => open(call, task, call.int(1)),
    [CALL.openat]: (call, { task }) => open(call, task, call.int(2)),
    [CALL.stat]: stat,
    [CALL.lstat]: stat,
    [CALL.fstat]: fstat,
    [CALL.fstatat]: (call, thread) => (call.texts()[0] === EMPTY ? fstat : stat)(call, thread),
    [CALL.access]: (call) => (files.exists(inside(call.texts()[0])) ? 0 : ERROR.notFound),
    [CALL.getdents]: onFile(Directory, (directory) => directory.next(), ERROR.notDirectory),
    [CALL.lseek]: onFile(
      RegularFile,
      (file, call) => (file.at = ([0, file.at, file.file.size()][call.int(2)] ?? 0) + call.long(1)),
      ERROR.notSeekable,
    ),
    [CALL.pread]: onFile(RegularFile, ({ file }, call) => {
      const output = file.read(call.long(3), Math.min(call.long(2), TRANSFER_MAX));
      return { value: output.length, output };
    }),
    [CALL.fsync]: synced(system, observer),
    [CALL.fdatasync]: synced(system, observer),
    [CALL.ftruncate]: onFile(RegularFile, ({ file }, call) => {
      file.truncate(call.long(1));
      return 0;
    }),
    [CALL.truncate]: done((call, [path]) => files.open(inside(path), 'append').truncate(call.long(1))),
    [CALL.rename]: done((_, paths) => {
      const [from, to] = [inside(paths[0]), inside(paths[1])];
      files.rename(from, to);
      for (const file of system.tasks.flatMap((task) => task.files))
        if (file instanceof RegularFile && file.path === from) file.path = to;
      observer.renamed?.(from, to);
    }),
    [CALL.unlink]: remove,
    [CALL.rmdir]: remove,
    [CALL.mkdir]: done((_, [path]) => {
      if (files.exists(inside(path))) throw new HostFileError('exists', path ?? '');
      files.makeDirectory(inside(path));
    }),
    [CALL.chdir]: (call) =>
      call.texts()[0] === configured.dir || inside(call.texts()[0]) === EMPTY ? 0 : ERROR.notFound,
    [CALL.getcwd]: () => ({ value: DATA_DIRECTORY.length + 1, output: `${DATA_DIRECTORY}\0` }),
  };
  return Object.fromEntries(Object.entries(handlers).map(([number, handle]) => [number, withErrno(handle)]));
};

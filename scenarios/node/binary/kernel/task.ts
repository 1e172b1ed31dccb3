/** The state of the simulated kernel: processes, their threads and their descriptors. */
import type { Bytes, Host } from '../../../../engine/index.ts';
import type { SimDirectory } from '../../../../sim/world/disk/simDirectory.ts';
import type { Disk } from '../../../../sim/world/disk/disk.ts';
import type { RandomStream } from '../../../../sim/base/random/streams.ts';
import { ERROR } from './linux.ts';
import { PROMISE, type Syscall, type SyscallResult } from './wire.ts';

export const DESCRIPTORS_MAX = 16_384;

/** The open file behind a descriptor. A forked child shares it with its parent. */
export abstract class OpenFile {
  referenceCount = 0;
  isBlocking = true;
  /** The timeout of a blocking read, in microseconds. */
  readTimeout: number = Infinity;
  writeTimeout: number = Infinity;

  /** Returns the `POLL` bits for which the file is ready. */
  readiness(): number {
    return 0;
  }

  /**
   * Returns the `PROMISE` bits. They tell the shim library in the server which system calls on this file it can answer
   * without asking the simulator.
   */
  promises(): number {
    return this.isBlocking ? PROMISE.isOpen : PROMISE.isOpen | PROMISE.isNonBlocking;
  }

  /** Returns the bytes read, or an error code such as `ERROR.again`. */
  read(_size: number, _task: Task): Bytes | number {
    return ERROR.invalid;
  }

  /** Returns the number of bytes accepted, or an error. */
  write(_chunk: Bytes, _task: Task): number {
    return ERROR.invalid;
  }

  /** Called when the last descriptor of this file is closed. */
  close(): void {}
}

/** A process in the simulated kernel: the server or one of its children. */
export class Task {
  readonly pid: number;
  readonly parent: Task | null;
  readonly files: (OpenFile | undefined)[];
  readonly signals: number[] = [];
  /** The exit status, encoded as for `wait4`, or null while the process runs. */
  status: number | null = null;
  /** Whether the parent has reaped this process with `wait4`. */
  isReaped = false;

  constructor(pid: number, parent: Task | null) {
    this.pid = pid;
    this.parent = parent;
    this.files = [...(parent?.files ?? [])];
    for (const file of this.files) if (file !== undefined) file.referenceCount++;
  }

  /** Assigns the lowest free descriptor to `file` and returns it. */
  add(file: OpenFile): number {
    const free = this.files.indexOf(undefined);
    const fd = free < 0 ? this.files.length : free;
    if (fd >= DESCRIPTORS_MAX) return ERROR.tooManyFiles;
    this.files[fd] = file;
    file.referenceCount++;
    return fd;
  }

  close(fd: number): number {
    const file = this.files[fd];
    if (file === undefined) return ERROR.badDescriptor;
    this.files[fd] = undefined;
    if (--file.referenceCount === 0) file.close();
    return 0;
  }
}

/** A blocked system call. */
export class Wait {
  /** Retries the call. Returns its result, or null if it is still blocked. */
  readonly attempt: () => SyscallResult | null;
  /** The time at which the call times out, on the monotonic clock. */
  readonly untilMicros: number;
  readonly timeoutResult: SyscallResult;
  readonly isInterruptible: boolean;

  constructor(
    attempt: () => SyscallResult | null,
    untilMicros: number = Infinity,
    late: SyscallResult = 0,
    isInterruptible: boolean = true,
  ) {
    this.attempt = attempt;
    this.untilMicros = untilMicros;
    this.timeoutResult = late;
    this.isInterruptible = isInterruptible;
  }
}

export interface Thread {
  /** The index by which the shim library in the server identifies this thread, to let it run. */
  readonly slot: number;
  readonly id: number;
  readonly task: Task;
  /** The call in which the thread is blocked, or null while it runs. */
  wait: Wait | null;
  /** The address of the futex that the thread waits on, or null. */
  futex: number | null;
}

/** The simulated resources that system call handlers can use. */
export interface System {
  readonly host: Host;
  /** The IP address of the server's machine. */
  readonly address: string;
  readonly directory: SimDirectory;
  readonly disk: Disk;
  /** The random stream that decides partial writes to sockets. */
  readonly cuts: RandomStream;
  readonly tasks: Task[];
  readonly threads: Thread[];
}

export type Handler = (call: Syscall, thread: Thread) => SyscallResult | Wait;

/** System call handlers, by call number. */
export type Handlers = Readonly<Record<number, Handler>>;

/** Builds a handler for a call whose first argument must be a descriptor of the file class `kind`. */
export const onFile =
  <File extends OpenFile>(
    kind: abstract new (...given: never[]) => File,
    handle: (file: File, call: Syscall, thread: Thread) => SyscallResult | Wait,
    otherwise: number = ERROR.invalid,
  ): Handler =>
  (call, thread) => {
    const file = thread.task.files[call.int(0)];
    if (file === undefined) return ERROR.badDescriptor;
    return file instanceof kind ? handle(file, call, thread) : otherwise;
  };

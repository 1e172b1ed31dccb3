/** The state of the simulated kernel: processes, their threads and their descriptors. */
import type { Bytes, Host } from '../../../../engine/index.ts';
import type { DataDirectory } from '../../../../sim/disk/dataDirectory.ts';
import type { Disk } from '../../../../sim/disk/disk.ts';
import type { RandomStream } from '../../../../sim/random/streams.ts';
import { ERROR } from './linux.ts';
import { type Call, PROMISE, type Result } from './wire.ts';

export const DESCRIPTORS_MAX = 16_384;

/** What a descriptor refers to. A child shares it with its parent. */
export abstract class OpenFile {
  users = 0;
  isBlocking = true;
  /** How long a blocking call waits, in microseconds. */
  readTimeout: number = Infinity;
  writeTimeout: number = Infinity;

  /** The `POLL` bits that are set. */
  readiness(): number {
    return 0;
  }

  /** The `PROMISE` bits that are set. */
  promises(): number {
    return this.isBlocking ? PROMISE.isOpen : PROMISE.isOpen | PROMISE.isNonBlocking;
  }

  /** Returns an error, such as `ERROR.again`, in place of bytes. */
  read(_size: number, _task: Task): Bytes | number {
    return ERROR.invalid;
  }

  /** Returns the number of bytes accepted, or an error. */
  write(_chunk: Bytes, _task: Task): number {
    return ERROR.invalid;
  }

  /** Called when its last descriptor is closed. */
  close(): void {}
}

/** The server's process, or a child of it. */
export class Task {
  readonly pid: number;
  readonly parent: Task | null;
  readonly files: (OpenFile | undefined)[];
  readonly signals: number[] = [];
  /** In the form of `wait4`; null while it runs. */
  status: number | null = null;
  /** Whether its parent has learned of its end. */
  isCollected = false;

  constructor(pid: number, parent: Task | null) {
    this.pid = pid;
    this.parent = parent;
    this.files = [...(parent?.files ?? [])];
    for (const file of this.files) if (file !== undefined) file.users++;
  }

  /** Returns the lowest free descriptor. */
  add(file: OpenFile): number {
    const free = this.files.indexOf(undefined);
    const fd = free < 0 ? this.files.length : free;
    if (fd >= DESCRIPTORS_MAX) return ERROR.tooManyFiles;
    this.files[fd] = file;
    file.users++;
    return fd;
  }

  close(fd: number): number {
    const file = this.files[fd];
    if (file === undefined) return ERROR.badDescriptor;
    this.files[fd] = undefined;
    if (--file.users === 0) file.close();
    return 0;
  }
}

/** A call that has not returned yet. */
export class Wait {
  /** Returns null while the call must go on waiting. */
  readonly attempt: () => Result | null;
  /** On the monotonic clock. */
  readonly untilMicros: number;
  readonly late: Result;
  readonly isInterruptible: boolean;

  constructor(
    attempt: () => Result | null,
    untilMicros: number = Infinity,
    late: Result = 0,
    isInterruptible: boolean = true,
  ) {
    this.attempt = attempt;
    this.untilMicros = untilMicros;
    this.late = late;
    this.isInterruptible = isInterruptible;
  }
}

export interface Thread {
  /** Its baton in the shim. */
  readonly slot: number;
  readonly id: number;
  readonly task: Task;
  /** Null while it runs. */
  wait: Wait | null;
  /** The address of the futex that it waits on. */
  futex: number | null;
}

/** What a call can use. */
export interface System {
  readonly host: Host;
  /** That of its machine. */
  readonly address: string;
  readonly directory: DataDirectory;
  readonly disk: Disk;
  /** Decides where writes to sockets are cut. */
  readonly cuts: RandomStream;
  readonly tasks: Task[];
  readonly threads: Thread[];
}

export type Handler = (call: Call, thread: Thread) => Result | Wait;

/** Handlers by the numbers of their calls. */
export type Handlers = Readonly<Record<number, Handler>>;

/** A handler of a call whose first argument is a descriptor of this class. */
export const onFile =
  <File extends OpenFile>(
    kind: abstract new (...given: never[]) => File,
    handle: (file: File, call: Call, thread: Thread) => Result | Wait,
    otherwise: number = ERROR.invalid,
  ): Handler =>
  (call, thread) => {
    const file = thread.task.files[call.int(0)];
    if (file === undefined) return ERROR.badDescriptor;
    return file instanceof kind ? handle(file, call, thread) : otherwise;
  };

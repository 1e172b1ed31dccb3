/** Simulates pipes, and the system calls that work on any file descriptor. */
import { type Bytes, EMPTY, bytes } from '../../../../engine/index.ts';
import { CALL, ERROR, OPEN, POLL } from './linux.ts';
import { type Handler, type Handlers, OpenFile, type System, type Task, Wait, onFile } from './task.ts';
import { PROMISE, type SyscallResult, TRANSFER_MAX, int32s, int64s } from './wire.ts';

const PIPE_BYTES = 65_536;
/** A write to a pipe of at most this size is never split. */
const ATOMIC_BYTES = 4096;
const GET_FLAGS = 3;
const SET_FLAGS = 4;

interface Pipe {
  unread: string;
  isClosed: boolean;
}

class PipeReader extends OpenFile {
  readonly pipe: Pipe = { unread: '', isClosed: false };

  override readiness(): number {
    return (this.pipe.unread === '' ? 0 : POLL.in) | (this.pipe.isClosed ? POLL.hangUp : 0);
  }

  override read(size: number): Bytes | number {
    const { pipe } = this;
    if (pipe.unread === '') return pipe.isClosed ? EMPTY : ERROR.again;
    const chunk = pipe.unread.slice(0, size);
    pipe.unread = pipe.unread.slice(size);
    return bytes(chunk);
  }

  override close(): void {
    this.pipe.isClosed = true;
  }
}

/** Returns the read end of a pipe that contains `unread` and whose write end is closed. */
export const pipeWith = (unread: Bytes): OpenFile => {
  const reader = new PipeReader();
  Object.assign(reader.pipe, { unread, isClosed: true });
  return reader;
};

class PipeWriter extends OpenFile {
  private readonly pipe: Pipe;

  constructor(pipe: Pipe) {
    super();
    this.pipe = pipe;
  }

  override readiness(): number {
    return (
      (this.pipe.unread.length + ATOMIC_BYTES <= PIPE_BYTES ? POLL.out : 0) | (this.pipe.isClosed ? POLL.error : 0)
    );
  }

  override write(chunk: Bytes): number {
    const { pipe } = this;
    if (pipe.isClosed) return ERROR.brokenPipe;
    const room = PIPE_BYTES - pipe.unread.length;
    if (room < Math.min(chunk.length, ATOMIC_BYTES)) return ERROR.again;
    pipe.unread += chunk.slice(0, room);
    return Math.min(room, chunk.length);
  }

  override close(): void {
    this.pipe.isClosed = true;
  }
}

/** A simulated `eventfd`. */
class EventFd extends OpenFile {
  count = 0;

  override readiness(): number {
    return POLL.out | (this.count > 0 ? POLL.in : 0);
  }

  override read(): Bytes | number {
    const { count } = this;
    this.count = 0;
    return count === 0 ? ERROR.again : bytes(int64s(count));
  }

  override write(chunk: Bytes): number {
    this.count += Buffer.from(chunk, 'latin1').readUInt32LE();
    return chunk.length;
  }
}

/** The server's standard output or standard error, which passes each complete line to `print`. */
export class Printer extends OpenFile {
  private readonly print: (line: string) => void;
  private partialLine = '';

  constructor(print: (line: string) => void) {
    super();
    this.print = print;
  }

  override promises(): number {
    return super.promises() | PROMISE.takesWrites;
  }

  override write(chunk: Bytes): number {
    const lines = (this.partialLine + chunk).split('\n');
    this.partialLine = lines.pop() ?? '';
    for (const line of lines) this.print(line);
    return chunk.length;
  }
}

/** Adds a file to the descriptor table, non-blocking if `flags` has O_NONBLOCK. Returns the descriptor. */
export const addFile = (task: Task, file: OpenFile, flags: number): number => {
  file.isBlocking = (flags & OPEN.nonBlocking) === 0;
  return task.add(file);
};

const openPipe = (task: Task, flags: number): SyscallResult => {
  const reader = new PipeReader();
  return { value: 0, output: int32s(addFile(task, reader, flags), addFile(task, new PipeWriter(reader.pipe), flags)) };
};

export const descriptorCalls = ({ host }: System): Handlers => {
  /** Attempts an I/O call. If it gives EAGAIN on a blocking descriptor, waits and retries until the timeout. */
  const waiting = (file: OpenFile, timeout: number, attempt: () => SyscallResult): SyscallResult | Wait => {
    const result = attempt();
    if (result !== ERROR.again || !file.isBlocking) return result;
    const again = (): SyscallResult | null => {
      const later = attempt();
      return later === ERROR.again ? null : later;
    };
    return new Wait(again, host.monotonicMicros() + timeout, ERROR.again);
  };
  const read: Handler = onFile(OpenFile, (file, call, { task }) =>
    waiting(file, file.readTimeout, () => {
      const output = file.read(Math.min(call.long(2), TRANSFER_MAX), task);
      return typeof output === 'number' ? output : { value: output.length, output };
    }),
  );
  const write: Handler = onFile(OpenFile, (file, { input }, { task }) =>
    waiting(file, file.writeTimeout, () => file.write(input, task)),
  );
  return {
    [CALL.read]: read,
    [CALL.recvfrom]: read,
    [CALL.write]: write,
    [CALL.writev]: write,
    [CALL.sendto]: write,
    [CALL.close]: (call, { task }) => task.close(call.int(0)),
    [CALL.pipe]: (_, { task }) => openPipe(task, 0),
    [CALL.pipe2]: (call, { task }) => openPipe(task, call.int(1)),
    [CALL.eventfd]: (call, { task }) =>
      addFile(task, Object.assign(new EventFd(), { count: call.int(0) }), call.int(1)),
    [CALL.ioctl]: () => ERROR.notTerminal,
    [CALL.fcntl]: onFile(OpenFile, (file, call) => {
      if (call.int(1) === SET_FLAGS) file.isBlocking = (call.int(2) & OPEN.nonBlocking) === 0;
      return call.int(1) === GET_FLAGS ? OPEN.readWrite | (file.isBlocking ? 0 : OPEN.nonBlocking) : 0;
    }),
  };
};

/**
 * Encodes and decodes the messages between the simulator and the shim, the library that intercepts a real server's
 * system calls. `shim.h` describes the format.
 */
import { type Bytes, EMPTY } from '../../../../engine/index.ts';

/** The maximum number of bytes that one system call reads or writes. */
export const TRANSFER_MAX: number = 256 * 1024;
export const FRAME_MAX: number = 4 * TRANSFER_MAX;
export const THREADS_MAX = 256;
const PROMISED_FDS = 1024;
export const TICK_NANOS = 250;
export const CALL_TICKS = 4;

const FRAME_HEADER = 8;
const ARGUMENTS_AT = 16;
/** The number of 32-bit words decoded per call: four 64-bit arguments. No simulated call needs a fifth. */
const ARGUMENT_WORDS = 8;
const CALL_HEADER = 64;
const REPLY_HEADER = 48;
const INPUT_HEADER = 16;
/**
 * The maximum number of a socket's unread bytes that are sent to the shim before the server asks for them. A server
 * reads this much in one call.
 */
const AHEAD_BYTES = 16 * 1024;
/**
 * The number of free file descriptors, after the last open one, that each reply lists. The shim library in the server
 * may assign them to new sockets.
 */
const SPARE_FDS = 8;

/**
 * Flags that describe a file descriptor, so that the shim library in the server can answer some system calls locally.
 * They are valid until the simulator's next reply. The higher bits hold a socket's pending error.
 */
export const PROMISE = {
  isOpen: 1,
  isNonBlocking: 2,
  /** Writes are guaranteed to succeed in full. On a socket, this applies only to small writes. */
  takesWrites: 4,
  isEpoll: 8,
  isSocket: 16,
  /** A socket that neither listens nor has begun to connect. */
  isNew: 32,
  isConnected: 64,
  /** A socket with unread bytes, or with connections to accept. */
  hasInput: 128,
  errorShift: 8,
} as const;

export const CHILDREN = { none: 0, allRun: 1, someEnded: 2 } as const;

export class Syscall {
  readonly number: number;
  /**
   * The result that the shim library has already returned to the server. Unused for the last call of a batch, which
   * still waits for its result.
   */
  readonly result: number;
  readonly input: Bytes;
  /** The call's 64-bit arguments, each as a low and a high 32-bit word. */
  private readonly words: readonly number[];

  constructor(number: number, result: number, words: readonly number[], input: Bytes) {
    this.number = number;
    this.result = result;
    this.words = words;
    this.input = input;
  }

  int(index: number): number {
    return this.words[2 * index] ?? 0;
  }

  long(index: number): number {
    return (this.int(index) >>> 0) + (this.words[2 * index + 1] ?? 0) * 2 ** 32;
  }

  /** Returns the call's NUL-separated string arguments. */
  texts(): readonly string[] {
    return this.input.split('\0');
  }

  /** Returns the call's input as a buffer, for reading a C struct. */
  buffer(): Buffer {
    return Buffer.from(this.input, 'latin1');
  }

  /** Decodes a `timespec` input to microseconds. For a `timeval`, pass 1 as `fractionsPerMicro`. */
  micros(fractionsPerMicro: number = 1000): number {
    const time = this.buffer();
    return Number(time.readBigInt64LE(0)) * 1e6 + Math.ceil(Number(time.readBigInt64LE(8)) / fractionsPerMicro);
  }
}

export interface SyscallFrame {
  /** The CPU time that the server has used since the last reply, in units of `TICK_NANOS`. */
  readonly ticks: number;
  /** The server's system calls, in order. Only the last one is waiting for a reply. */
  readonly calls: readonly Syscall[];
}

/** What a call returns: a number, with the bytes for its output argument if it has one. */
export type SyscallResult = number | Output;

export interface Output {
  readonly value: number;
  readonly output: string;
  readonly ahead?: readonly Unread[];
}

/**
 * A socket's unread input. The first `AHEAD_BYTES` are sent to the shim in advance, so that the server can read them
 * without a round trip to the simulator.
 */
export interface Unread {
  readonly fd: number;
  readonly unread: string;
}

export interface Reply {
  readonly thread: number;
  readonly pid: number;
  /** The signal to deliver before the call returns, or 0 for none. */
  readonly signal: number;
  readonly result: SyscallResult;
  readonly monotonicMicros: number;
  readonly wallMicros: number;
  /** The state of the process's children, as a value of `CHILDREN`. */
  readonly children: number;
  readonly files: readonly ({ promises(): number } | undefined)[];
}

/** Decodes call frames and encodes replies, using a single shared buffer. */
export class FrameCodec {
  private readonly buffer: Buffer;
  private readonly view: DataView;

  constructor(buffer: Buffer) {
    this.buffer = buffer;
    this.view = new DataView(buffer.buffer, buffer.byteOffset, buffer.length);
  }

  decode(): SyscallFrame {
    const { buffer, view } = this;
    const calls: Syscall[] = [];
    for (let at = FRAME_HEADER, size = view.getUint32(0, true); at < size;) {
      const from = at + CALL_HEADER;
      const end = from + view.getUint32(at + 8, true);
      const words = new Array<number>(ARGUMENT_WORDS);
      for (let word = 0; word < ARGUMENT_WORDS; word++) words[word] = view.getInt32(at + ARGUMENTS_AT + 4 * word, true);
      const input = end === from ? EMPTY : (buffer.toString('latin1', from, end) as Bytes);
      calls.push(new Syscall(view.getInt32(at, true), view.getInt32(at + 4, true), words, input));
      at = end;
    }
    return { ticks: view.getUint32(4, true), calls };
  }

  /** Encodes a reply into the buffer, and returns its size in bytes. */
  encode(reply: Reply): number {
    const { view } = this;
    const { result, files } = reply;
    const count = Math.min(files.length + SPARE_FDS, PROMISED_FDS);
    view.setInt32(4, reply.thread, true);
    view.setInt32(8, reply.pid, true);
    view.setInt32(12, reply.signal, true);
    view.setFloat64(16, typeof result === 'number' ? result : result.value, true);
    view.setFloat64(24, reply.monotonicMicros, true);
    view.setFloat64(32, reply.wallMicros, true);
    view.setUint32(40, typeof result === 'number' ? 0 : result.output.length, true);
    view.setUint16(44, count, true);
    view.setUint16(46, reply.children, true);
    let at = REPLY_HEADER;
    for (let fd = 0; fd < count; fd++, at += 2)
      view.setUint16(at, fd < files.length ? (files[fd]?.promises() ?? 0) : 0, true);
    if (typeof result !== 'number') at = this.encodeOutput(result, at);
    view.setUint32(0, at, true);
    return at;
  }

  private encodeOutput({ output, ahead = [] }: Output, from: number): number {
    const { buffer, view } = this;
    let at = from + buffer.write(output, from, 'latin1');
    for (const { fd, unread } of ahead) {
      const size = Math.min(unread.length, AHEAD_BYTES);
      if (at + INPUT_HEADER + size > FRAME_MAX) break;
      view.setInt32(at, fd, true);
      view.setUint32(at + 4, size, true);
      view.setUint32(at + 8, 0, true);
      view.setUint32(at + 12, Number(size === unread.length), true);
      at += INPUT_HEADER + buffer.write(unread, at + INPUT_HEADER, size, 'latin1');
    }
    return at;
  }
}

export const int32 = (value: number): string =>
  String.fromCharCode(value & 255, (value >> 8) & 255, (value >> 16) & 255, value >>> 24);

/** Encodes values as little-endian 32-bit integers. */
export const int32s = (...values: readonly number[]): string => values.map(int32).join('');

/** Encodes non-negative values as little-endian 64-bit integers. */
export const int64s = (...values: readonly number[]): string =>
  values.map((value) => int32s(value % 2 ** 32, Math.floor(value / 2 ** 32))).join('');

/** The pair of pipes between the simulator and one real server process. */
export interface Channel {
  /** Sends the reply, and waits for the next frame. Returns null if the server has died. */
  exchange(reply: Reply): SyscallFrame | null;
  /** Kills the server and its children. */
  close(): void;
}

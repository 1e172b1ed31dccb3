/**
 * Starts real servers synchronously, through one launcher process per thread (`shim/launcher.c`).
 *
 * Invariant: a server exits when its pipes are closed, and the launcher exits when this process does, for any reason.
 */
import { execFileSync, spawn } from 'node:child_process';
import { closeSync, constants, mkdtempSync, openSync, readSync, rmSync, unlinkSync, writeSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { ConfigError, said } from '../../../engine/index.ts';
import { type Channel, FRAME_MAX, FrameCodec, int32s } from './kernel/wire.ts';
import { builtTools } from './toolchain.ts';

/**
 * The size in bytes of the first message from the shim library in a server: a header and one system call. Any other
 * first output is an error message from the launcher or the binary.
 */
const FIRST_FRAME = 72;
const MESSAGE_MAX = 300;

/** Writes `size` bytes to a pipe. Returns false if the reader has closed it. */
const send = (fd: number, buffer: Buffer, size: number): boolean => {
  try {
    for (let at = 0; at < size;) at += writeSync(fd, buffer, at, size - at);
    return true;
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'EPIPE') throw error;
    return false;
  }
};

/** Creates a FIFO and returns its read and write descriptors, since Node.js has no blocking pipes of its own. */
const openPipe = (path: string): readonly [number, number] => {
  execFileSync('mkfifo', [path]);
  const both = openSync(path, constants.O_RDWR);
  const ends = [openSync(path, constants.O_RDONLY), openSync(path, constants.O_WRONLY)] as const;
  closeSync(both);
  // Unlink the FIFO now. If `rmSync` were to `stat` it, Node.js would fail to resolve symbolic links for the next
  // module that it loads.
  unlinkSync(path);
  return ends;
};

export class Launcher {
  readonly pid: number;
  private readonly requestFd: number;
  private readonly responseFd: number;
  /** The frame buffer. All servers share it, because only one runs at a time. */
  private readonly frame = Buffer.alloc(FRAME_MAX + FIRST_FRAME);
  private readonly frames = new FrameCodec(this.frame);

  /** Spawns the launcher. Tests can pass a replacement `shim`, to check which guarantees hold without the real one. */
  constructor(shim?: string) {
    const tools = builtTools();
    const directory = mkdtempSync(join(tmpdir(), 'faultline-'));
    try {
      const [input, orders] = openPipe(join(directory, 'orders'));
      const [answers, output] = openPipe(join(directory, 'answers'));
      const child = spawn(tools.launcher, [shim ?? tools.shim], {
        stdio: [input, output, 'ignore'],
        cwd: '/',
        env: {},
      });
      child.on('error', () => undefined).unref();
      for (const fd of [input, output]) closeSync(fd);
      this.pid = child.pid ?? 0;
      this.requestFd = orders;
      this.responseFd = answers;
    } finally {
      rmSync(directory, { recursive: true });
    }
  }

  /** Starts a server and returns the channel to it. Throws `ConfigError` if it does not start under the shim. */
  start(path: string, argv: readonly string[]): Channel {
    const { frame, frames } = this;
    const order = Buffer.from([path, basename(path), ...argv, ''].join('\0'));
    const whole = Buffer.concat([Buffer.from(int32s(order.length), 'latin1'), order]);
    if (!send(this.requestFd, whole, whole.length) || readSync(this.responseFd, frame, 0, 8, null) !== 8)
      throw new ConfigError(
        said`--binary: the launcher has ended; check that its cache directory allows programs to run`,
      );
    const replies = openSync(`/proc/${this.pid}/fd/${frame.readInt32LE(0)}`, constants.O_WRONLY);
    const calls = openSync(`/proc/${this.pid}/fd/${frame.readInt32LE(4)}`, constants.O_RDONLY);
    send(this.requestFd, frame, 1);
    let isOpen = true;
    const close = (): void => {
      if (isOpen) for (const fd of [replies, calls]) closeSync(fd);
      isOpen = false;
    };
    const size = readSync(calls, frame, 0, MESSAGE_MAX, null);
    if (size !== FIRST_FRAME || frame.readUInt32LE(0) !== size) {
      close();
      const printed = frame.toString('utf8', 0, size).split('\n')[0] || said`it did not load the shim`;
      throw new ConfigError(said`${path}: cannot run in the simulation: ${printed}`);
    }
    const exchange: Channel['exchange'] = (reply) => {
      if (!isOpen || !send(replies, frame, frames.encode(reply))) return null;
      for (let at = 0, count = 0; at < 4 || at < frame.readUInt32LE(0); at += count) {
        count = readSync(calls, frame, at, frame.length - at, null);
        if (count === 0) return null;
      }
      return frames.decode();
    };
    return { exchange, close };
  }
}

let shared: Launcher | null = null;

export const sharedLauncher = (): Launcher => (shared ??= new Launcher());

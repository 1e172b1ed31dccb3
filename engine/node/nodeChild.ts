/**
 * The snapshot child on a real host: a real process that gets the engine's data through a pipe.
 *
 * Invariant: each pass of the event loop reads at most one slice of the snapshot, so that clients are served in
 * between; nothing is read while the pipe is full; `done` is called exactly once, at the end; however the process ends,
 * even by a signal from outside, everything but a complete snapshot is reported as a failure.
 */
import { type ChildProcessByStdio, spawn } from 'node:child_process';
import { constants } from 'node:os';
import type { Readable, Writable } from 'node:stream';
import { type Bytes, bytes } from '../core/bytes.ts';
import type { Child, ChildResult, ChildTarget } from '../host.ts';
import { builtProgram } from './packageRoot.ts';
import { LAST_FRAME, encodeFrame } from './snapshotFrames.ts';
import type { Turn } from './turn.ts';

/** The maximum bytes and chunks of a snapshot that are read in one pass of the event loop. */
const SLICE_BYTES = 64 * 1024;
const SLICE_CHUNKS = 512;
/** How much of the child's error output is kept. */
const ERROR_OUTPUT_MAX = 512;

/** The path of the child's built program, which is used even when this file runs from source. */
const PROGRAM: string = builtProgram('snapshotChild');

export class NodeChild implements Child {
  readonly pid: number;
  private readonly process: ChildProcessByStdio<Writable, Readable | null, Readable>;
  private readonly turn: Turn;
  private readonly chunks: Iterator<Bytes, void>;
  private readonly done: (result: ChildResult) => void;
  private readonly gapMicros: number;
  /** The chunks sent per slice. Timers have a resolution of 1 ms, so shorter gaps are met by batching chunks. */
  private readonly chunksAtOnce: number;
  private finished = false;
  private fedAll = false;
  private errorOutput = '';

  /** Spawns the child. The target's relative paths are resolved against `directory`. */
  constructor(
    turn: Turn,
    directory: string,
    chunks: Iterator<Bytes, void>,
    target: ChildTarget,
    done: (result: ChildResult) => void,
  ) {
    this.turn = turn;
    this.chunks = chunks;
    this.done = done;
    this.gapMicros = target.gapMicros ?? 0;
    this.chunksAtOnce = this.gapMicros === 0 ? SLICE_CHUNKS : Math.min(SLICE_CHUNKS, Math.ceil(1000 / this.gapMicros));
    const child = spawn(process.execPath, [PROGRAM, target.kind], {
      cwd: directory,
      // The parent's profiler or debugger must not start in the child.
      env: { ...process.env, NODE_OPTIONS: '' },
      stdio: ['pipe', target.kind === 'pipe' ? 'pipe' : 'ignore', 'pipe'],
    }) as ChildProcessByStdio<Writable, Readable | null, Readable>;
    this.process = child;
    this.pid = child.pid ?? 0;
    child.on('error', (error) => this.finish({ ok: false, reason: error.message }));
    child.on('exit', (status, signal) => this.ended(status, signal));
    // Ignore write errors: they occur if the child has exited, and its exit status gives the reason.
    child.stdin.on('error', () => {});
    child.stdin.on('drain', () => this.feedLater());
    child.stderr.setEncoding('latin1');
    child.stderr.on('data', (text: string) => {
      this.errorOutput = (this.errorOutput + text).slice(0, ERROR_OUTPUT_MAX);
    });
    child.on('close', (status) => this.closed(status));
    if (target.kind === 'pipe')
      child.stdout?.on('data', (chunk: Buffer) => {
        if (this.finished) return;
        this.turn.arm();
        target.onChunk(bytes(chunk.toString('latin1')));
      });
    else child.stdin.write(encodeFrame(target.temporaryPath) + encodeFrame(target.path), 'latin1');
    this.feedLater();
  }

  kill(): void {
    this.process.kill('SIGKILL');
  }

  /** Stops reading the child's output. Once the pipe is full, back-pressure also stops the reading of the snapshot. */
  pause(): void {
    this.process.stdout?.pause();
  }

  resume(): void {
    if (!this.finished) this.process.stdout?.resume();
  }

  private feedLater(): void {
    if (this.fedAll) return;
    if (this.gapMicros === 0) setImmediate(() => this.feed());
    else setTimeout(() => this.feed(), (this.gapMicros * this.chunksAtOnce) / 1000);
  }

  private feed(): void {
    if (this.finished || this.fedAll) return;
    const slice = this.nextSlice();
    let frame = slice === '' ? '' : encodeFrame(slice);
    if (this.fedAll) frame += LAST_FRAME;
    const room = this.process.stdin.write(frame, 'latin1');
    if (this.fedAll) this.process.stdin.end();
    else if (room) this.feedLater();
  }

  /** Reads the next slice of the snapshot. This runs engine code, so it must happen within a host turn. */
  private nextSlice(): string {
    const parts: Bytes[] = [];
    let length = 0;
    this.turn.arm();
    while (length < SLICE_BYTES && parts.length < this.chunksAtOnce) {
      const step = this.chunks.next();
      if (step.done === true) {
        this.fedAll = true;
        break;
      }
      parts.push(step.value);
      length += step.value.length;
    }
    return parts.join('');
  }

  /** Handles the child's exit. A signal is reported immediately, an exit status only after stderr has been read. */
  private ended(status: number | null, signal: NodeJS.Signals | null): void {
    if (signal !== null) this.finish({ ok: false, reason: `terminated by signal ${constants.signals[signal]}` });
    // A paused stdout would prevent the `close` event.
    else if (status !== 0) this.process.stdout?.destroy();
  }

  private closed(status: number | null): void {
    if (status === 0 && this.fedAll) this.finish({ ok: true });
    else this.failed(status);
  }

  private failed(status: number | null): void {
    const said = this.errorOutput === '' ? '' : `: ${this.errorOutput}`;
    this.finish({ ok: false, reason: `exited with status ${status}${said}` });
  }

  private finish(result: ChildResult): void {
    if (this.finished) return;
    this.finished = true;
    this.process.stdout?.destroy();
    this.turn.arm();
    this.done(result);
  }
}

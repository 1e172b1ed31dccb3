/**
 * Runs a real server binary on a simulated machine. At the end of each simulated event loop iteration, the server's
 * threads run one at a time, in a fixed order, until all are blocked.
 *
 * Invariant: everything that the real server can observe is simulated, so its run depends only on the seed and the
 * binary.
 */
import { assert } from '../../../../engine/core/errors.ts';
import { type Bytes, EMPTY, type Host, type Timer, ms } from '../../../../engine/index.ts';
import type { SimDirectory } from '../../../../sim/world/disk/simDirectory.ts';
import type { Disk } from '../../../../sim/world/disk/disk.ts';
import type { RandomStream } from '../../../../sim/base/random/streams.ts';
import { Printer, descriptorCalls, pipeWith } from './descriptors.ts';
import { type ConfiguredPaths, fileCalls } from './files.ts';
import { CALL, ERROR, SIGKILL, SIGTERM, SIGSEGV } from './linux.ts';
import { machineCalls } from './machine.ts';
import { pollingCalls } from './polling.ts';
import { processCalls } from './processes.ts';
import { Socket } from './socket.ts';
import { socketCalls } from './socketCalls.ts';
import { type Handlers, type System, Task, type Thread, Wait } from './task.ts';
import { CALL_TICKS, CHILDREN, type Channel, type Syscall, type SyscallResult, TICK_NANOS } from './wire.ts';
import type { KernelObserver } from './kernelObserver.ts';

/**
 * The maximum number of system call batches that one `Guest.run` handles, so that a server that never blocks cannot
 * stall simulated time.
 */
const FRAMES_PER_TURN = 1000;
const SIGNAL_BITS = 0x7f;
const WRITES: readonly number[] = [CALL.write, CALL.writev, CALL.sendto];

export interface GuestOptions extends Pick<System, 'address' | 'directory' | 'disk' | 'cuts'> {
  readonly channel: Channel;
  readonly witness: KernelObserver;
  readonly pid: number;
  /** The contents of the server's standard input. */
  readonly input: Bytes;
  /** The paths of the modules that the server may load. */
  readonly modules: readonly string[];
  readonly paths: ConfiguredPaths;
  /** Charges simulated CPU time to the server. The time is multiplied while a `slow` fault affects the server. */
  work(nanos: number): void;
  /** Whether the server is writing a crash report. With corrupt memory, it may die or spin before it finishes. */
  isCrashing?(): boolean;
  /** Called when the real process has died for a reason outside the simulation. */
  lost(): never;
  /** Called when the real process has run for 5 s without a system call. It is then treated as killed. */
  hung(): void;
}

export class Guest implements System {
  readonly host: Host;
  readonly address: string;
  readonly directory: SimDirectory;
  readonly disk: Disk;
  readonly cuts: RandomStream;
  readonly tasks: Task[];
  readonly threads: Thread[];
  private readonly options: GuestOptions;
  private readonly main: Task;
  private readonly handlers: Handlers;
  private timer: { readonly handle: Timer; readonly atMicros: number } | null = null;
  /**
   * The latest monotonic time that the server may have read. The server is never given an earlier time, even if its
   * machine's clock runs slow.
   */
  private shownMicros = 0;
  /** The server's last known replication ID. The shim library in the server sends it only when it changes. */
  private replicationId: Bytes = EMPTY;
  /**
   * The thread to resume first, and the result of its system call, if the last `run` stopped at its limit
   * (`FRAMES_PER_TURN`).
   */
  private ready: readonly [Thread, SyscallResult] | null;

  constructor(host: Host, options: GuestOptions) {
    const { witness, modules } = options;
    const task = new Task(options.pid, null);
    const first: Thread = { slot: 0, id: options.pid, task, wait: null, futex: null };
    this.host = host;
    this.address = options.address;
    this.directory = options.directory;
    this.disk = options.disk;
    this.cuts = options.cuts;
    this.options = options;
    this.main = task;
    this.tasks = [task];
    this.threads = [first];
    this.ready = [first, 0];
    const printer = new Printer((line) => witness.printed?.(line));
    for (const file of [pipeWith(options.input), printer, printer]) task.add(file);
    const general = descriptorCalls(this);
    this.handlers = {
      ...general,
      ...fileCalls(this, witness, general, options.paths),
      ...socketCalls(this, witness),
      ...pollingCalls(this, witness),
      ...processCalls(this, witness),
      ...machineCalls(this, modules),
    };
  }

  terminate(): void {
    this.main.signals.push(SIGTERM);
  }

  /**
   * Runs the server's threads until all are blocked. Must be called at the end of each simulated event loop iteration.
   */
  run(): void {
    for (let frames = 0; this.main.status === null; frames++) {
      this.ready ??= this.nextReady();
      if (this.ready === null)
        return this.wakeAt(Math.min(...this.threads.map(({ wait }) => wait?.untilMicros ?? Infinity)));
      if (frames === FRAMES_PER_TURN) return this.wakeAt(0);
      this.ready = this.resume(...this.ready);
    }
    const { status } = this.main;
    this.host.exit((status & SIGNAL_BITS) === 0 ? status >> 8 : 128 + status);
  }

  private nextReady(): readonly [Thread, SyscallResult] | null {
    const now = this.host.monotonicMicros();
    for (const thread of this.threads) {
      const { wait, task, id } = thread;
      if (wait === null) continue;
      const isSignalled = wait.isInterruptible && task.signals.length > 0 && id === task.pid;
      const result =
        wait.attempt() ?? (wait.untilMicros <= now ? wait.timeoutResult : isSignalled ? ERROR.interrupted : null);
      if (result === null) continue;
      thread.wait = null;
      thread.futex = null;
      return [thread, result];
    }
    return null;
  }

  /** Runs a thread up to its next system call. Returns the thread and the result if that call does not block. */
  private resume(thread: Thread, result: SyscallResult): readonly [Thread, SyscallResult] | null {
    const { host, options } = this;
    const { task } = thread;
    const monotonicMicros = Math.max(this.shownMicros, host.monotonicMicros());
    const signal = task.signals.shift() ?? 0;
    const reply = {
      thread: thread.slot,
      pid: task.pid,
      signal,
      result,
      monotonicMicros,
      wallMicros: host.wallMicros(),
      children: this.childrenOf(task),
      files: task.files,
    };
    const { ticks = 0, calls = [] } = options.channel.exchange(reply) ?? {};
    const last = calls.at(-1);
    if (last === undefined || last.number === CALL.spins) {
      const isCrashing = options.isCrashing?.() === true;
      if (!isCrashing) (last === undefined ? options.lost : options.hung)();
      this.main.status = isCrashing ? SIGSEGV : SIGKILL;
      return null;
    }
    this.shownMicros = monotonicMicros + Math.ceil((ticks * TICK_NANOS) / 1000);
    options.work((ticks + CALL_TICKS) * TICK_NANOS);
    for (const call of calls) if (call !== last) this.applyBatchedCall(call, thread);
    this.notifyObserver(last);
    const outcome = this.handlers[last.number]?.(last, thread) ?? ERROR.notImplemented;
    if (!this.threads.includes(thread)) return null;
    if (!(outcome instanceof Wait)) return [thread, outcome];
    thread.wait = outcome;
    return null;
  }

  /**
   * Notifies the observer of a system call, which shows that the server has finished its current Redis command. `futex`
   * is skipped, because the allocator may call it in the middle of a command.
   */
  private notifyObserver({ number }: Syscall): void {
    if (number !== CALL.futex) this.options.witness.calling?.();
  }

  private childrenOf(task: Task): number {
    let children: number = CHILDREN.none;
    for (const { parent, status } of this.tasks)
      if (parent === task) children = Math.max(children, status === null ? CHILDREN.allRun : CHILDREN.someEnded);
    return children;
  }

  /**
   * Applies the effect of a system call that the shim library in the server has already answered locally, so it needs
   * no reply.
   */
  private applyBatchedCall(call: Syscall, thread: Thread): void {
    const { task } = thread;
    const { witness } = this.options;
    if (call.number === CALL.position) {
      if (task !== this.main) return;
      if (call.input !== EMPTY) this.replicationId = call.input;
      witness.moved?.({ id: this.replicationId, offset: call.long(0), hasFormerId: call.long(1) >= 0 });
      return;
    }
    this.notifyObserver(call);
    const file = WRITES.includes(call.number) ? task.files[call.int(0)] : undefined;
    if (file instanceof Socket) return file.send(call.input);
    const outcome = this.handlers[call.number]?.(call, thread);
    const result = typeof outcome === 'object' && 'value' in outcome ? outcome.value : outcome;
    assert(result === call.result, 'the shim gave the server another result than the call has');
  }

  private wakeAt(atMicros: number): void {
    const { host, timer } = this;
    if (timer?.atMicros === atMicros) return;
    if (timer !== null) host.clearTimer(timer.handle);
    this.timer = null;
    if (atMicros === Infinity) return;
    const delayMs = Math.max(0, atMicros - host.monotonicMicros()) / 1000;
    this.timer = { atMicros, handle: host.setTimer(ms(delayMs), () => (this.timer = null)) };
  }
}

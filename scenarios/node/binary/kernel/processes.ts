/** Simulates the system calls for threads, child processes, signals and sleeping. */
import { CALL, ERROR, SIGKILL } from './linux.ts';
import { type Handler, type Handlers, type System, Task, type Thread, Wait } from './task.ts';
import { type Syscall, type SyscallResult, THREADS_MAX, int32s } from './wire.ts';
import type { KernelObserver } from './kernelObserver.ts';

const CLONE_THREAD = 0x10000;
const NO_HANG = 1;
const ABSOLUTE = 1;
const FUTEX = { wait: 0, wake: 1, waitUntil: 9, wakeSome: 10, operation: 0x7f, wallClock: 0x100 } as const;
/** How long after `fork` the child first runs. */
const FORK_MICROS = 500;

const never = (): null => null;

/** Terminates a process. `status` is encoded as for `wait4`. */
const endTask = ({ threads }: System, task: Task, status: number): void => {
  task.status = status;
  threads.splice(0, Infinity, ...threads.filter((thread) => thread.task !== task));
  // Close only a child's descriptors. The simulated machine closes the connections of the main process.
  if (task.parent !== null) for (const fd of task.files.keys()) task.close(fd);
};

const cloning = ({ host, tasks, threads }: System, observer: KernelObserver): Handler => {
  let lastId = host.pid;
  return (call, { task: parent }) => {
    const used = new Set(threads.map(({ slot }) => slot));
    const slot = Array.from({ length: THREADS_MAX }, (_, index) => index).find((index) => !used.has(index));
    if (slot === undefined) return ERROR.again;
    const id = ++lastId;
    const isThread = (call.int(0) & CLONE_THREAD) !== 0;
    const task = isThread ? parent : new Task(id, parent);
    const wait = new Wait(never, host.monotonicMicros() + (isThread ? 0 : FORK_MICROS), 0, false);
    threads.push({ slot, id, task, wait, futex: null });
    if (!isThread) {
      tasks.push(task);
      observer.forked?.(task);
    }
    return { value: id, output: int32s(slot) };
  };
};

const waitForChild = ({ tasks }: System, call: Syscall, { task: parent }: Thread): SyscallResult | Wait => {
  const children = tasks.filter((task) => task.parent === parent && (call.int(0) <= 0 || call.int(0) === task.pid));
  if (children.length === 0) return ERROR.noChild;
  const attempt = (): SyscallResult | null => {
    const ended = children.find(({ status }) => status !== null);
    if (ended === undefined) return null;
    tasks.splice(tasks.indexOf(ended), 1);
    ended.isReaped = true;
    return { value: ended.pid, output: int32s(ended.status ?? 0) };
  };
  return attempt() ?? ((call.int(2) & NO_HANG) === 0 ? new Wait(attempt) : 0);
};

const futex = ({ host, threads }: System, call: Syscall, thread: Thread): SyscallResult | Wait => {
  const operation = call.int(1) & FUTEX.operation;
  if (operation === FUTEX.wake || operation === FUTEX.wakeSome) {
    const woken = threads
      .filter((candidate) => candidate.task === thread.task && candidate.futex === call.long(0))
      .slice(0, call.int(2));
    for (const one of woken) one.futex = null;
    // Return 0 instead of the number of threads woken, to match the shim library when it answers this call locally. C
    // libraries ignore the result.
    return 0;
  }
  if (operation !== FUTEX.wait && operation !== FUTEX.waitUntil) return ERROR.notImplemented;
  const now = host.monotonicMicros();
  const origin = operation === FUTEX.wait ? now : (call.int(1) & FUTEX.wallClock) === 0 ? 0 : now - host.wallMicros();
  thread.futex = call.long(0);
  const untilMicros = call.input === '' ? Infinity : origin + call.micros();
  return new Wait(() => (thread.futex === null ? 0 : null), untilMicros, ERROR.timeout);
};

export const processCalls = (system: System, observer: KernelObserver): Handlers => {
  const { host, tasks, threads } = system;
  const sleep = (micros: number): Wait => new Wait(never, host.monotonicMicros() + Math.max(1, micros));
  // Queues a signal, with SIGKILL at the front. The shim terminates a process that has no handler for the signal.
  const signal = (pid: number, number: number): number => {
    const task = tasks.find((candidate) => candidate.pid === pid);
    if (task === undefined) return ERROR.noProcess;
    if (number > 0 && number <= 64) task.signals[number === SIGKILL ? 'unshift' : 'push'](number);
    return 0;
  };
  const ending =
    (statusOf: (call: Syscall) => number): Handler =>
    (call, { task }) => {
      endTask(system, task, statusOf(call));
      return 0;
    };
  return {
    [CALL.clone]: cloning(system, observer),
    [CALL.exit]: (_, thread) => threads.splice(threads.indexOf(thread), 1).length,
    [CALL.exitGroup]: ending((call) => (call.int(0) & 255) << 8),
    [CALL.killed]: ending((call) => call.int(0)),
    [CALL.wait4]: (call, thread) => waitForChild(system, call, thread),
    [CALL.kill]: (call) => signal(call.int(0), call.int(1)),
    [CALL.tgkill]: (call) => signal(call.int(0), call.int(2)),
    [CALL.gettid]: (_, { id }) => id,
    [CALL.getppid]: (_, { task }) => task.parent?.pid ?? 0,
    [CALL.futex]: (call, thread) => futex(system, call, thread),
    [CALL.yield]: () => sleep(0),
    [CALL.nanosleep]: (call) => sleep(call.micros()),
    [CALL.clockNanosleep]: (call) => {
      const now = call.int(0) === 0 ? host.wallMicros() : host.monotonicMicros();
      return sleep(call.micros() - (call.int(1) === ABSOLUTE ? now : 0));
    },
  };
};

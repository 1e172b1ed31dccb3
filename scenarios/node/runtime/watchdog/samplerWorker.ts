/**
 * The watchdog thread that `sampler.ts` starts. It interrupts the simulation only if a slice of work exceeds its CPU
 * limit or memory has grown a lot, so ordinary runs are never interrupted.
 */
import { once } from 'node:events';
import { Session } from 'node:inspector/promises';
import { setTimeout as sleep } from 'node:timers/promises';
import { workerData } from 'node:worker_threads';
import { cpuMs } from './cpuTime.ts';
import { BYTES_PER_MB } from './memory.ts';
import { CELLS, STOPPED, STOPPING, type SamplerSetup } from './samplerSetup.ts';

const POLL_MS = 25;
/**
 * The minimum CPU time counted against the watched thread per poll, so that even a thread that blocks forever reaches
 * its limit.
 */
const CHARGE_MS_MIN = POLL_MS / 20;
/** The number of stack samples taken before a termination, since a single sample may fall between two microtasks. */
const STACKS = 5;
/** Memory is sampled whenever the process has grown by this fraction of the limit. */
const GROWTH = 0.25;

const { cells, hook, threadId, cpuFile } = workerData as SamplerSetup;

/** Sends a request to the inspector of one thread, and waits for the reply. */
type Post = (method: string, params?: object) => Promise<unknown>;

/**
 * Connects to the inspector of the watched thread only. Evaluating code in any other thread could cancel a pending
 * termination of that thread's work.
 */
const connectToWatchedThread = async (session: Session): Promise<Post> => {
  if (threadId === 0) return (method, params) => session.post(method, params);
  const sessionId = await new Promise<string>((resolve) => {
    session.on('NodeWorker.attachedToWorker', ({ params }) => {
      // The worker's title contains its thread ID, as in '[worker 3]'.
      if (/\d+/.exec(params.workerInfo.title)?.[0] === String(threadId)) resolve(params.sessionId);
    });
    void session.post('NodeWorker.enable', { waitForDebuggerOnStart: false });
  });
  return (method, params) =>
    Promise.all([
      once(session, 'NodeWorker.receivedMessageFromWorker'),
      session.post('NodeWorker.sendMessageToWorker', { sessionId, message: JSON.stringify({ id: 1, method, params }) }),
    ]);
};

/**
 * Samples the watched thread's stack and memory, and terminates its work if it is over the CPU limit (`isLate`) or the
 * memory limit.
 */
const interrupt = async (slice: number, isLate: boolean): Promise<void> => {
  // Keep this thread alive with a timer, because pending inspector replies do not.
  const alive = setInterval(() => {}, POLL_MS);
  const session = new Session();
  session.connectToMainThread();
  const post = await connectToWatchedThread(session);
  const expression = `globalThis[Symbol.for('${hook}')].sample(${isLate})`;
  for (let left = isLate ? STACKS : 1; left > 0; left--) await post('Runtime.evaluate', { expression, silent: true });
  const isOver = isLate || Atomics.load(cells, CELLS.isFull) === 1;
  if (isOver && Atomics.compareExchange(cells, CELLS.slice, slice, STOPPING) === slice) {
    const stopped = (): void => {
      Atomics.compareExchange(cells, CELLS.slice, STOPPING, STOPPED);
      Atomics.notify(cells, CELLS.slice);
    };
    post('Runtime.terminateExecution').then(stopped, stopped);
    while (Atomics.load(cells, CELLS.slice) === STOPPING) await sleep(1);
  }
  session.disconnect();
  clearInterval(alive);
};

const monitorSlice = async (slice: number): Promise<void> => {
  let [real, cpu, usedMs] = [performance.now(), cpuMs(cpuFile), 0];
  let bytes = process.memoryUsage.rss();
  for (await sleep(POLL_MS); Atomics.load(cells, CELLS.slice) === slice; await sleep(POLL_MS)) {
    const [realNow, cpuNow, bytesNow] = [performance.now(), cpuMs(cpuFile), process.memoryUsage.rss()];
    // If only the whole process's CPU time is known, cap it at the wall time, which one thread cannot exceed.
    usedMs += Math.max(CHARGE_MS_MIN, Math.min(cpuNow - cpu, cpuFile === null ? realNow - real : Infinity));
    [real, cpu] = [realNow, cpuNow];
    const isLate = usedMs > Atomics.load(cells, CELLS.limitMs);
    if (!isLate && bytesNow - bytes < GROWTH * Atomics.load(cells, CELLS.memoryMb) * BYTES_PER_MB) continue;
    bytes = bytesNow;
    await interrupt(slice, isLate);
    if (isLate) return;
  }
};

const watch = async (): Promise<never> => {
  for (;;) {
    Atomics.store(cells, CELLS.isAwake, 0);
    const slice = Atomics.load(cells, CELLS.slice);
    if (slice % 2 === 0) Atomics.wait(cells, CELLS.isAwake, 0);
    else await monitorSlice(slice);
  }
};

void watch();

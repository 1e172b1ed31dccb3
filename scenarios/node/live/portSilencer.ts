/**
 * Makes ports behave like those of a dead machine: attempts to connect get no reply. Linux drops them if a listener's
 * accept queue is full, so a thread listens without accepting, and connections of our own fill its queue.
 */
import { once } from 'node:events';
import { type Socket, connect } from 'node:net';
import { MessageChannel, type MessagePort, Worker } from 'node:worker_threads';
import { builtProgram } from '../../../engine/node/packageRoot.ts';
import type { SilenceData, SilenceRequest } from './silenceWorker.ts';

/** The number of connections that fill the accept queue. Linux queues one more than the backlog of 1. */
const QUEUE_LENGTH = 2;
/**
 * How long to wait for the dummy connections that fill a port's accept queue. One of them never connects if a real
 * client took its slot.
 */
const FILL_MS_MAX = 100;

export class PortSilencer {
  /**
   * Whether a port can be made to ignore connection attempts by filling its accept queue. This is reliable only on
   * Linux.
   */
  static readonly isSupported: boolean = process.platform === 'linux';
  private readonly orders: Int32Array = new Int32Array(new SharedArrayBuffer(Int32Array.BYTES_PER_ELEMENT));
  private readonly fillers: Map<number, readonly Socket[]> = new Map();
  private readonly waiting: ((isDone: boolean) => void)[] = [];
  private thread: {
    readonly worker: Worker;
    readonly channel: MessagePort;
    readonly started: Promise<boolean>;
  } | null = null;
  private hasFailed = false;

  /**
   * Starts the thread that listens without accepting, if necessary. Resolves to whether ports can be made to ignore
   * connection attempts.
   */
  prepare(): Promise<boolean> {
    if (!PortSilencer.isSupported || this.hasFailed) return Promise.resolve(false);
    if (this.thread !== null) return this.thread.started;
    const { port1: channel, port2 } = new MessageChannel();
    const workerData: SilenceData = { channel: port2, orders: this.orders };
    const worker = new Worker(builtProgram('silenceWorker'), { workerData, transferList: [port2], execArgv: [] });
    channel.on('message', (isDone: boolean) => this.waiting.shift()?.(isDone));
    worker
      .on('error', () => undefined)
      .on('exit', () => {
        this.hasFailed = true;
        for (const settle of this.waiting.splice(0)) settle(false);
      });
    this.thread = { worker, channel, started: new Promise((resolve) => this.waiting.push(resolve)) };
    return this.thread.started;
  }

  /**
   * Makes a port that has no listener ignore connection attempts, and resolves to whether that worked. `prepare` must
   * have succeeded.
   */
  async begin(port: number): Promise<boolean> {
    if (!(await this.sendRequest({ port, listens: true }))) return false;
    const fillers = Array.from({ length: QUEUE_LENGTH }, () => connect(port, '127.0.0.1').on('error', () => undefined));
    this.fillers.set(port, fillers);
    const signal = AbortSignal.timeout(FILL_MS_MAX);
    await Promise.allSettled(fillers.map((filler) => once(filler, 'connect', { signal })));
    return true;
  }

  async end(port: number): Promise<void> {
    for (const filler of this.fillers.get(port) ?? []) filler.destroy();
    if (this.fillers.delete(port)) await this.sendRequest({ port, listens: false });
  }

  async close(): Promise<void> {
    await Promise.all([...this.fillers.keys()].map((port) => this.end(port)));
    this.thread?.channel.close();
    await this.thread?.worker.terminate();
  }

  private sendRequest(order: SilenceRequest): Promise<boolean> {
    if (this.thread === null || this.hasFailed) return Promise.resolve(false);
    this.thread.channel.postMessage(order);
    Atomics.add(this.orders, 0, 1);
    Atomics.notify(this.orders, 0);
    return new Promise((resolve) => this.waiting.push(resolve));
  }
}

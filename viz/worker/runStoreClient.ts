/** The web UI's client for the worker that holds the runs. Each request returns a promise. */
import type { MessageToWorker, RunRequestName, WorkerRequestName, WorkerRequests, WorkerResponse } from './messages.ts';
import type { RunOutline } from '../model/runStore.ts';
import { startWorker } from './startWorker.ts';
import { language, text } from '../texts/text.ts';

interface PendingRequest {
  resolve(answer: WorkerRequests[WorkerRequestName]['answer']): void;
  reject(error: Error): void;
  readonly onProgress: ((done: number) => void) | undefined;
  readonly isRun: boolean;
}

/** Receives the progress of a run that is being opened. Forks are not reported. */
export interface OpeningListener {
  begin(name: string): void;
  outline(outline: RunOutline): void;
  advance(virtualMs: number): void;
  end(): void;
}

/** The error with which a run is rejected when the user cancels it. */
export class StoppedError extends Error {}

const RUN_REQUESTS: ReadonlySet<WorkerRequestName> = new Set<RunRequestName>(['open', 'openText', 'fork']);

export class RunStoreClient {
  /** The worker, started on the first request, since the start screen does not need it. */
  private worker: Worker | null = null;
  private readonly waiting: Map<number, PendingRequest> = new Map();
  private requestCount = 0;
  /** The ID of the latest request that opened a run. */
  private openingId = -1;
  opening: OpeningListener | null = null;
  /** Called when the worker starts computing runs, and when it finishes the last of them. */
  onRunning: (isRunning: boolean) => void = () => undefined;

  private get startedWorker(): Worker {
    if (this.worker !== null) return this.worker;
    const worker = startWorker();
    worker.addEventListener('message', ({ data }: MessageEvent<WorkerResponse>) => this.onResponse(data));
    worker.addEventListener('error', (event) => {
      for (const { reject } of this.waiting.values()) reject(new Error(event.message));
      this.waiting.clear();
      this.onRunning(false);
      this.opening?.end();
    });
    worker.postMessage({ id: 0, name: 'speak', ask: { language } } satisfies MessageToWorker);
    return (this.worker = worker);
  }

  /** Sends a request to the worker. Rejects with the worker's error message. */
  ask<Name extends WorkerRequestName>(
    name: Name,
    ask: WorkerRequests[Name]['ask'],
    onProgress?: (done: number) => void,
  ): Promise<WorkerRequests[Name]['answer']> {
    const id = ++this.requestCount;
    return new Promise((resolve, reject) => {
      const isRun = RUN_REQUESTS.has(name);
      const isFirst = isRun && !this.isRunning;
      this.waiting.set(id, { resolve: resolve as PendingRequest['resolve'], reject, onProgress, isRun });
      if (isFirst) this.onRunning(true);
      if (isRun && name !== 'fork') {
        const asked = ask as WorkerRequests['open' | 'openText']['ask'];
        this.openingId = id;
        this.opening?.begin('scenario' in asked ? asked.scenario : asked.name);
      }
      this.startedWorker.postMessage({ id, name, ask });
    });
  }

  /**
   * Cancels all runs being computed. Their requests reject with `StoppedError`, and the displayed run is unaffected.
   */
  stop(): void {
    this.worker?.postMessage({ name: 'stop' } satisfies MessageToWorker);
  }

  /** Terminates the worker. Pending requests never settle. */
  end(): void {
    this.worker?.terminate();
    this.waiting.clear();
  }

  private get isRunning(): boolean {
    return [...this.waiting.values()].some(({ isRun }) => isRun);
  }

  private onResponse(answer: WorkerResponse): void {
    const waiting = this.waiting.get(answer.id);
    if (waiting === undefined) return;
    const opening = answer.id === this.openingId ? this.opening : null;
    if (answer.kind === 'outline') return opening?.outline(answer.outline);
    if (answer.kind === 'progress') {
      opening?.advance(answer.done);
      waiting.onProgress?.(answer.done);
      return;
    }
    this.waiting.delete(answer.id);
    opening?.end();
    if (waiting.isRun && !this.isRunning) this.onRunning(false);
    if (answer.kind === 'answer') waiting.resolve(answer.answer);
    else waiting.reject(answer.kind === 'stopped' ? new StoppedError(text('page.stopped')) : new Error(answer.message));
  }
}

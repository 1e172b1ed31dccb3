/** The web UI's client for the sandbox worker. Each request returns a promise. */
import type { Localize } from '../texts/localizer.ts';
import type { SandboxRequest, SandboxRequests, SandboxResponse } from '../worker/sandboxMessages.ts';
import { startWorker } from '../worker/startWorker.ts';

export class SandboxClient {
  private readonly worker = startWorker('sandbox');
  private readonly waiting: Map<number, (answer: SandboxResponse) => void> = new Map();
  private readonly speak: Promise<Localize>;
  private questions = 0;

  constructor(speak: Promise<Localize>) {
    this.speak = speak;
    this.worker.addEventListener('message', ({ data }: MessageEvent<SandboxResponse>) =>
      this.waiting.get(data.id)?.(data),
    );
    this.worker.addEventListener('error', ({ message }) => {
      for (const [id, answered] of this.waiting) answered({ id, failure: message });
    });
  }

  get isBusy(): boolean {
    return this.waiting.size > 0;
  }

  /** Sends a request to the worker. Rejects with a one-line error in the language of the web UI. */
  async ask<Name extends keyof SandboxRequests>(
    name: Name,
    ask: Parameters<SandboxRequests[Name]>[0],
  ): Promise<ReturnType<SandboxRequests[Name]>> {
    const id = ++this.questions;
    const answer = await new Promise<SandboxResponse>((resolve) => {
      this.waiting.set(id, resolve);
      this.worker.postMessage({ id, name, ask } satisfies SandboxRequest);
    });
    this.waiting.delete(id);
    if ('failure' in answer) throw new Error((await this.speak)(answer.failure));
    return answer.answer as ReturnType<SandboxRequests[Name]>;
  }
}

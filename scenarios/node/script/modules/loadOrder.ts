/**
 * Makes an asynchronous loader evaluate modules in the same order in every run. A loader waits for files and other
 * processes only the first time, so the modules of concurrent imports would otherwise interleave differently later.
 */
import { setImmediate as nextIteration } from 'node:timers/promises';
import { runOutsideScript } from '../../loop/context.ts';
import { intercept } from '../../loop/replace.ts';

/** The latest `import()` of each run, and the one before it, until its loader has been called. */
const queues = new WeakMap<object, { readonly last: Promise<unknown>; ahead: Promise<unknown> | undefined }>();

/** Notes an `import()` that no module has made while it loads. Its loader is called next. */
export const queueImport = (loop: object, loaded: Promise<unknown>): void =>
  void queues.set(loop, { last: loaded, ahead: queues.get(loop)?.last });

/** Makes `owner[name]`, with which a loader begins each `import()`, wait until the one before has finished. */
export const importOneAtATime = (owner: object, name: string): void =>
  intercept(owner, name, ({ loop }, { args, real }) => {
    const queue = queues.get(loop);
    const ahead = queue?.ahead;
    if (queue === undefined || ahead === undefined) return real(...args);
    queue.ahead = undefined;
    return Promise.allSettled([ahead]).then(() => real(...args));
  });

/**
 * Answers the requests of a script in the order of their calls, each in its own iteration of Node's event loop, and none
 * during work that a later run would skip.
 */
export class LoadOrder {
  #last: Promise<unknown> = Promise.resolve();
  readonly #work = new Set<Promise<unknown>>();

  /** Orders the results of `owner[name]`, which each import calls, and which must not wait for a later call. */
  takeTurns(owner: object, name: string): void {
    intercept(owner, name, ({ loop }, { args, real }) => {
      const result = real(...args);
      if (!loop.waits.hasImports) return result;
      this.#last = runOutsideScript(() => this.#awaitTurn(this.#last, result));
      return this.#last.then(() => result);
    });
  }

  /** Holds back all results while a call of `owner[name]` is unsettled. */
  holdDuring(owner: object, name: string): void {
    intercept(owner, name, ({ loop }, { args, real }) => {
      const result = real(...args) as Promise<unknown>;
      const work: Promise<unknown> = new Promise<void>((resolve) => {
        loop.atEnd(resolve);
        result.then(() => resolve(), resolve);
      }).then(() => this.#work.delete(work));
      this.#work.add(work);
      return result;
    });
  }

  async #awaitTurn(previous: Promise<unknown>, result: unknown): Promise<void> {
    await Promise.allSettled([previous, result]);
    do {
      await Promise.all(this.#work);
      await nextIteration();
    } while (this.#work.size > 0);
  }
}

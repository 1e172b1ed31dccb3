/** What keeps the simulated time of an event loop still: modules that are loading, and other real work. */

/** How long, in real time, a script may wait for a module or other real work before it is assumed to hang. */
const STALL_MS_MAX = 30_000;
/** The same for a module that has begun to wait for the simulation, while no real work is known that could wake it. */
const BLOCKED_MS_MAX = 500;

export class RealWaits {
  /** The unsettled promises of `import()`. */
  readonly #imports = new Set<object>();
  /** The unfinished real work of those imports. It keeps the work whose end cannot be seen until they have settled. */
  readonly #loadWork = new Set<object>();
  /** The other real work, such as a request to the file system. Each has the error for its never finishing. */
  readonly #work = new Map<object, () => Error>();
  #requireDepth = 0;
  /** Whether a script has asked something of the simulation since the latest `import()` began. */
  #needsSimulation = false;
  #stalledMs = 0;

  get hasImports(): boolean {
    return this.#imports.size > 0;
  }

  /** The number of `require` calls on the stack. */
  get requireDepth(): number {
    return this.#requireDepth;
  }

  /** Whether an `import()` is unsettled, or `require` is on the stack. */
  get isLoading(): boolean {
    return this.#imports.size + this.#requireDepth > 0;
  }

  /** The number of unfinished pieces of real work, apart from those of imports. */
  get workCount(): number {
    return this.#work.size;
  }

  get isEmpty(): boolean {
    return this.#imports.size + this.#work.size === 0;
  }

  /** Returns a promise that settles like that of the `import()`, once the import no longer counts. */
  addImport(promise: Promise<unknown>): Promise<unknown> {
    this.#imports.add(promise);
    return promise.finally(() => this.#imports.delete(promise));
  }

  /** Call it when an `import()` has reserved the turn in which it resumes. */
  beginImport(): void {
    this.#needsSimulation = false;
  }

  /** Call it when a script has scheduled a callback or sent a command. */
  noteSimulatedWork(): void {
    this.#needsSimulation = true;
  }

  inRequire<Result>(load: () => Result): Result {
    this.#requireDepth++;
    try {
      return load();
    } finally {
      this.#requireDepth--;
    }
  }

  addWork(key: object, errorOf: () => Error): void {
    this.#work.set(key, errorOf);
  }

  addLoadWork(key: object): void {
    this.#loadWork.add(key);
  }

  /** Ends work of either kind. Returns whether it was awaited. */
  endWork(key: object): boolean {
    return this.#work.delete(key) || this.#loadWork.delete(key);
  }

  /**
   * Call it about once in a millisecond, with whether the loop has only waited since. If it has waited for too long,
   * calls `fail` with the error of the real work, or with none for an import, and forgets all waits.
   */
  poll(isStalled: boolean, fail: (error: Error | undefined) => void): void {
    this.#stalledMs = isStalled ? this.#stalledMs + 1 : 0;
    if (this.#imports.size === 0) this.#loadWork.clear();
    const isBlocked = this.#work.size + this.#loadWork.size === 0 && this.#needsSimulation;
    if (this.#stalledMs <= (isBlocked ? BLOCKED_MS_MAX : STALL_MS_MAX)) return;
    const [errorOf] = this.#work.values();
    this.#work.clear();
    fail(errorOf?.());
    this.#imports.clear();
  }
}

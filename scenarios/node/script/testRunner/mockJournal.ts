/**
 * Records what one run does to the mocks of a test runner, so that it can be undone. The files of the runners report each
 * use of a mock before it happens.
 *
 * Invariant: a mock that the run has not used is left alone, and no call by other code is removed.
 */

/** How the journal reads and writes one mock. */
export interface MockAccess {
  /** The object that has its list `calls`. */
  readonly state: object;
  count(): number;
  /** Returns the calls from an index on. */
  read(from: number): readonly MockCall[];
  write(calls: readonly MockCall[]): void;
  /** Returns a function that gives the mock its current implementations back. */
  saveImplementations(): () => void;
}

/** The arguments of a call, followed by whatever else the runner keeps about it. */
export type MockCall = readonly unknown[];

/** A mock from outside the body. */
export interface OuterMock {
  readonly state: object;
  /** The arguments of each call that the run has made. */
  readonly added: readonly unknown[];
}

interface Entry {
  readonly access: MockAccess;
  /** The calls that the run has not made. */
  others: MockCall[];
  /** The number of calls before the mock's latest use, and whether that use was the run's. */
  count: number;
  isOwn: boolean;
}

const journalled = new WeakSet<object>();

/** Whether an object is the state of a mock, or one of its lists, and so is restored before the next run. */
export const isJournalled = (object: object): boolean => journalled.has(object);

/** Reads and writes the calls of a mock that keeps parallel lists, beginning with that of the arguments. */
export const listAccess = (listsOf: () => readonly unknown[][]): Pick<MockAccess, 'count' | 'read' | 'write'> => ({
  count: () => listsOf()[0]?.length ?? 0,
  read: (from) => {
    const lists = listsOf();
    for (const list of lists) journalled.add(list);
    return (lists[0] ?? []).slice(from).map((_, index) => lists.map((list) => list[from + index]));
  },
  // A test may hold the lists, so they keep their identity.
  write: (calls) =>
    listsOf().forEach((list, column) => {
      list.length = 0;
      for (const [index, call] of calls.entries()) {
        // Vitest 3 leaves a gap for a result that has not settled.
        if (call[column] !== undefined) list[index] = call[column];
        else list.length++;
      }
    }),
});

/** The mocks that scripts have created. */
const madeByScripts = new WeakSet<object>();
let open: MockJournal | null = null;

/** Returns the journal to which the uses of mocks are reported, if there is one. */
export const openJournal = (): MockJournal | null => open;

/** Begins the journal of a run. `isOwn` says whether the running code belongs to it. */
export const beginJournal = (isOwn: () => boolean): MockJournal => (open = new MockJournal(isOwn));

export class MockJournal {
  /** Whether the running code belongs to the run. */
  readonly isOwn: () => boolean;
  readonly #entries = new Map<object, Entry>();
  readonly #undos: (() => void)[] = [];

  constructor(isOwn: () => boolean) {
    this.isOwn = isOwn;
  }

  close(): void {
    if (open === this) open = null;
  }

  /** Notes that a mock is about to be called, cleared or given an implementation. */
  use(mock: object, access: MockAccess): void {
    const [entry, isOwn] = [this.#entries.get(mock), this.isOwn()];
    if (entry !== undefined) this.#quietly(() => this.#settle(entry, isOwn));
    else if (isOwn) this.#quietly(() => this.#undos.push(access.saveImplementations(), this.#begin(mock, access)));
  }

  /** Notes a mock that the run has created. It keeps its implementations, which a module that it has loaded may need. */
  create(mock: object, access: MockAccess): void {
    madeByScripts.add(mock);
    this.#quietly(() => this.#undos.push(this.#begin(mock, access)));
  }

  /** Adds a step to `undo`, which takes them in reverse order. */
  onUndo(step: () => void): void {
    this.#undos.push(step);
  }

  /** Returns the mocks from outside the body that the run has used. */
  outer(): ReadonlyMap<object, OuterMock> {
    const outer = new Map<object, OuterMock>();
    this.#quietly(() => {
      for (const [mock, entry] of this.#entries) {
        if (madeByScripts.has(mock)) continue;
        this.#settle(entry, false);
        const others = new Set(entry.others.map(([args]) => args));
        const added = entry.access.read(0).flatMap(([args]) => (others.has(args) ? [] : [args]));
        outer.set(mock, { state: entry.access.state, added });
      }
    });
    return outer;
  }

  /** Returns a function that undoes only what the run does from now on. */
  mark(): () => void {
    const [known, undone] = [new Set(this.#entries.keys()), this.#undos.length];
    const restores: (() => void)[] = [];
    this.#quietly(() => {
      for (const entry of this.#entries.values()) {
        const { access } = entry;
        const before = new Set(access.read(0).map(([args]) => args));
        const calls = access.read(0);
        restores.push(access.saveImplementations(), () => {
          this.#settle(entry, true);
          access.write([...calls, ...entry.others.filter(([args]) => !before.has(args))]);
          entry.count = access.count();
        });
      }
    });
    return () =>
      this.#quietly(() => {
        for (const [mock, entry] of this.#entries) if (!known.has(mock)) this.#settle(entry, false);
        for (const step of [...this.#undos.splice(undone).reverse(), ...restores]) step();
        for (const mock of this.#entries.keys()) if (!known.has(mock)) this.#entries.delete(mock);
      });
  }

  undo(): void {
    this.close();
    for (const entry of this.#entries.values()) this.#settle(entry, false);
    for (const step of this.#undos.splice(0).reverse()) step();
    this.#entries.clear();
  }

  #begin(mock: object, access: MockAccess): () => void {
    const entry = { access, others: [...access.read(0)], count: access.count(), isOwn: true };
    this.#entries.set(mock, entry);
    journalled.add(access.state);
    return () => access.write(entry.others);
  }

  /** Notes what the latest use has done, if it was other code's, and whose the next one is. */
  #settle(entry: Entry, isOwn: boolean): void {
    const count = entry.access.count();
    if (!entry.isOwn && count < entry.count) entry.others = [...entry.access.read(0)];
    else if (!entry.isOwn) entry.others.push(...entry.access.read(entry.count));
    Object.assign(entry, { count, isOwn });
  }

  /** Reading a mock would be reported as another use. */
  #quietly(call: () => unknown): void {
    const before = open;
    open = null;
    try {
      call();
    } finally {
      open = before;
    }
  }
}

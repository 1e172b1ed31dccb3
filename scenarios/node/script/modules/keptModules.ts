/** Passes on the modules that a run imports without loading them again, since their state outlives it. */

type Listener = (file: string, exports: unknown) => void;

let listener: Listener | null = null;

/** Reports a module that the current run has imported, and that later runs will share with it. */
export const noteKeptModule: Listener = (file, exports) => listener?.(file, exports);

/** Sets the listener of the current run, or removes it. Runs take turns, so there is only one. */
export const watchKeptModules = (next: Listener | null): void => void (listener = next);

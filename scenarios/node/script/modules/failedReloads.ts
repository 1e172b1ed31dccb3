/** Explains why a module that a `simulate()` test body imports cannot be loaded in each run. */
import { ScenarioError } from '../../../../engine/core/errors.ts';
import { shownPath } from '../../io/files.ts';
import { userFrames } from '../../runtime/userFrames.ts';
import { withText } from '../../errors/errorText.ts';
import type { ScriptProcess } from '../../loop/scriptProcess.ts';

type Loop = ScriptProcess['loop'];

/** The files that each run is loading. */
const loading = new WeakMap<object, Set<string>>();
/** The files that runs have loaded, each with the call of `simulate` that did so last. */
const loaded = new Map<string, object>();
let currentCall: object = {};

/** Begins a run. `call` is the same object for all runs of one call of `simulate`. */
export const beginLoads = (call: object): void => void (currentCall = call);

export const noteLoading = (loop: Loop, file: string): void => void loading.getOrInsert(loop, new Set()).add(file);

/** Call it when an `import()` or an outermost `require` has succeeded. */
export const noteLoaded = (loop: Loop): void => {
  if (loop.waits.hasImports) return;
  for (const file of loading.get(loop) ?? []) loaded.set(file, currentCall);
  loading.delete(loop);
};

/** Returns the file whose top level has thrown the error. Without such a frame, the first file stands for all. */
const throwerOf = (error: unknown, files: readonly string[]): string | undefined => {
  const places = userFrames(error).map((frame) => frame.replace(/^Object\.<anonymous> \(/, ''));
  const [thrower] = places.flatMap((place) => files.filter((file) => place.startsWith(`${shownPath(file)}:`)));
  return thrower ?? (files.every((file) => loaded.has(file)) ? files[0] : undefined);
};

/**
 * Call it when an `import()` or an outermost `require` has failed. If the same body has loaded the module before, the run
 * fails even if it catches the error, which a sweep would otherwise take for the effect of its fault.
 */
export const noteLoadFailure = (loop: Loop, error: unknown): void => {
  const file = throwerOf(error, [...(loading.get(loop) ?? [])]);
  loading.delete(loop);
  if (file === undefined || !loaded.has(file)) return;
  const explained = withText(
    error,
    `${shownPath(file)} has loaded before, but fails to load again. Each run loads the modules that the body imports. If this one cannot be loaded twice, as when it registers a metric, run the application with sim.start, which also loads its packages again.`,
  );
  if (loaded.get(file) === currentCall) loop.fail(explained);
};

/** Returns the error for an `import()` that never settles. */
export const unfinishedImport = (loop: object): Error => {
  const [file] = loading.get(loop) ?? [];
  return new ScenarioError(
    `import() of ${file === undefined ? 'a package' : shownPath(file)} did not finish. Simulated time stands still meanwhile, so a top-level await cannot wait for Redis or a timer; move it into a function, or run the application with sim.start`,
  );
};

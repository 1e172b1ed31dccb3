/**
 * Gives each run of a `simulate()` test body its own copies of the user's modules that it imports. The loaders of
 * Node.js, Vitest and Jest keep loading as usual, but their caches show each run only its own copies. So nothing has to
 * be removed after a run, a module keeps its URL, and no other code ever gets a copy of a run.
 *
 * Invariants: a package, and a module that other code has loaded, has one copy. A task sees the copies of the body, and
 * otherwise has those of its process, which end with it.
 */
import { isAbsolute } from 'node:path';
import { fileURLToPath } from 'node:url';
import { packageOf } from '../../runtime/modules/loadProblems.ts';
import { isFaultlineFile } from '../../runtime/userFrames.ts';
import { currentProcess } from '../../loop/context.ts';
import { noteKeptModule } from './keptModules.ts';
import type { ScriptProcess } from '../../loop/scriptProcess.ts';
import { BODY_MACHINE } from '../body/tasks.ts';
import { noteLoading } from './failedReloads.ts';

/** Returns the process of the body or of a task, if its code is running. Programs have a loader of their own. */
export const importingProcess = (): ScriptProcess | undefined => {
  const process = currentProcess();
  return process?.program === null && process.loop.hooks.thread !== undefined ? process : undefined;
};

/** Returns the path in a loader's name for a module, which may be a URL and may have a query. */
export const fileOf = (id: string): string => (id.startsWith('file:') ? fileURLToPath(id) : id.replace(/\?.*/s, ''));

/** Whether the file is neither a package's, nor Faultline's, nor a native add-on. */
export const isUserFile = (file: string): boolean =>
  isAbsolute(file) && packageOf(file) === null && !isFaultlineFile(file) && !file.endsWith('.node');

/** Reports a module that outlives the run, unless it is built in, or one package has asked for another. */
export const noteKept = (file: string, exports: unknown, importer?: string): void => {
  const isInternal = importer !== undefined && !isUserFile(importer) && !isUserFile(file);
  if (isAbsolute(file) && !isInternal && !isFaultlineFile(file)) noteKeptModule(file, exports);
};

let keptDepth = 0;

/** Calls `load` so that what it loads has one copy, since a package will hold on to it. */
export const loadForPackage = <Result>(load: () => Result): Result => {
  keptDepth++;
  try {
    return load();
  } finally {
    keptDepth--;
  }
};

/** The part of a loader's cache that belongs to runs. Its methods work on what the running code can see. */
export class RunCache<Key, Value> {
  readonly #scopes = new WeakMap<object, Map<Key, Value>>();

  get(key: Key): Value | undefined {
    return this.#holderOf(key)?.get(key);
  }

  has(key: Key): boolean {
    return this.#holderOf(key) !== undefined;
  }

  /**
   * Stores the module of `file`, or returns false if it belongs in the loader's own cache. A mock stands for the world
   * outside, so all machines of a run share it.
   */
  add(key: Key, value: Value, file: string, isMock: boolean = false): boolean {
    const process = importingProcess();
    if (process === undefined) return false;
    let holder = this.#holderOf(key);
    if (holder === undefined) {
      if (keptDepth > 0 || !isUserFile(file)) return false;
      const scope = isMock || process.simulated.name === BODY_MACHINE ? process.loop : process;
      holder = this.#scopes.getOrInsert(scope, new Map());
      noteLoading(process.loop, file);
    }
    holder.set(key, value);
    return true;
  }

  delete(key: Key): boolean {
    return this.#holderOf(key)?.delete(key) ?? false;
  }

  clear(): void {
    for (const modules of this.#visible()) modules.clear();
  }

  #visible(): readonly Map<Key, Value>[] {
    const process = importingProcess();
    return process === undefined ? [] : [process, process.loop].flatMap((scope) => this.#scopes.get(scope) ?? []);
  }

  #holderOf(key: Key): Map<Key, Value> | undefined {
    return this.#visible().find((modules) => modules.has(key));
  }
}

/**
 * Tracks `import()` calls in a `simulate()` test body. `import()` cannot be replaced, and it may wait for a thread or
 * another process without any async hook showing that. However, its promise can be recognised by the function that
 * creates the promise. So can a request of Vitest to its main process, which simulated time waits for too.
 *
 * Invariant: the code after each `import()` resumes in its own event loop iteration, in call order, whether or not the
 * module was cached.
 */
import { ScenarioError } from '../../../../engine/core/errors.ts';
import { HOOK_DISPATCHER_FILE, IMPORT_FRAME } from '../../internals/asyncResources.ts';
import { callSites, isInLoader } from '../../errors/callSites.ts';
import { noteLoadFailure, noteLoaded } from './failedReloads.ts';
import { queueImport } from './loadOrder.ts';
import type { ScriptProcess } from '../../loop/scriptProcess.ts';
import { divert } from '../../loop/intercept/realWork.ts';

const FRAMES_MAX = 50;

/** Matches the name and file of the functions that implement `import()` in Vite, vite-node and Vitest. */
const IMPORTER = /^(?:dynamicRequest .*module-runner|request .*vite-node|import(?:Actual|Mock) .*vitest)/;

/** Matches the functions with which Vitest waits for its main process, as for `annotate`. */
const REQUESTER = /^(?:_call|sendCall|finishSendTasksUpdate) .*vitest/;

const nameOf = (site: NodeJS.CallSite): string => `${site.getFunctionName()} ${site.getFileName()}`;

const isImporter = (site: NodeJS.CallSite): boolean =>
  [IMPORT_FRAME, IMPORTER].some((frame) => frame.test(nameOf(site)));

/**
 * Tracks a promise if it comes from `import()`. `hook` is the V8 promise hook, which must call this function for each
 * new promise that has no parent promise. `sites` are the first frames below the hook.
 */
export const watchImport = (
  process: ScriptProcess,
  promise: Promise<unknown>,
  sites: readonly NodeJS.CallSite[],
  hook: (...args: never) => void,
): void => {
  const depth = HOOK_DISPATCHER_FILE.test(sites[0]?.getFileName() ?? '') ? 1 : 0;
  const { loop } = process;
  const [creator, { waits, state }] = [sites[depth], loop];
  if (creator !== undefined && REQUESTER.test(nameOf(creator))) {
    const forget = (): void => void waits.endWork(promise);
    if (waits.hasImports) waits.addLoadWork(promise);
    else waits.addWork(promise, () => new ScenarioError('the test runner did not reply'));
    return void promise.then(forget, forget);
  }
  if (creator === undefined || !isImporter(creator)) return;
  // Do not defer imports made by a module that is still loading: the event loop waits for that module, and would
  // deadlock.
  const isNested =
    waits.hasImports &&
    (state !== 'inTurn' ||
      callSites(hook, FRAMES_MAX)
        .slice(depth + 1)
        .some((site) => isInLoader(site) || isImporter(site)));
  const loaded = waits.addImport(promise);
  loaded.then(
    () => noteLoaded(loop),
    (error: unknown) => isNested || noteLoadFailure(loop, error),
  );
  if (isNested) return;
  queueImport(loop, loaded);
  divert(promise, new Promise((resolve) => process.post(() => resolve(loaded))));
  waits.beginImport();
};

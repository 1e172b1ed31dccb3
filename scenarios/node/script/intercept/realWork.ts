/**
 * Detects real asynchronous work that a `simulate()` test body starts through functions that are not simulated.
 * Simulated time waits for module loads and file access. Any other real work would race with it, and so fails the test.
 */
import { createHook, executionAsyncResource } from 'node:async_hooks';
import { promiseHooks } from 'node:v8';
import { unsupportedError } from '../../app/js/unsupportedError.ts';
import { callSites, withFrames } from '../callSites.ts';
import { currentProcess } from '../context.ts';
import { divert, watchImport } from './imports.ts';

const FRAMES_MAX = 30;
const NEVER = new Promise(() => {});

const FILE_REQUEST = /^(?:FSREQ|FILEHANDLECLOSEREQ)/;
const TIMER = /^(?:Timeout|Immediate)$/;
const HANDLE = /^(?:WORKER|FSEVENTWRAP|STATWATCHER)$/;
/**
 * Matches the async resource types of thread pool jobs. Synchronous calls create these resources too, so a job fails
 * the test only when it calls back.
 */
const JOB = /^(?:ZLIB|[A-Z\d]+REQUEST)$/;

/** The action to run when each asynchronous resource calls back. */
const completions = new WeakMap<object, () => unknown>();

/** Returns the error for real asynchronous work. It names the Node.js function and carries the caller's stack. */
const refusal = (type: string, sites: readonly NodeJS.CallSite[]): Error => {
  const caller = sites.findIndex((site) => !(site.getFileName() ?? 'node:').startsWith('node:'));
  const call = type === 'ZLIB' ? 'zlib' : (sites[caller - 1]?.getFunctionName() ?? type);
  const error = TIMER.test(type)
    ? unsupportedError(
        call,
        'a real timer, which the caller has kept from before the simulation',
        "import 'faultline/test' before that library, and use sim.until() in place of vi.waitFor() and expect.poll()",
      )
    : unsupportedError(
        call,
        'real asynchronous work',
        'use its synchronous form, mock it, or call it before simulate()',
      );
  return withFrames(
    error,
    sites.slice(caller).map((site) => `    at ${String(site)}`),
  );
};

const onResource = (_id: number, type: string, _trigger: number, resource: object): void => {
  const loop = type === 'PROMISE' ? undefined : currentProcess()?.loop;
  if (loop === undefined || loop.imports.size + loop.requireDepth > 0) return;
  if (FILE_REQUEST.test(type)) {
    loop.fileRequests.add(resource);
    completions.set(resource, () => loop.fileRequests.delete(resource));
  } else if (JOB.test(type)) {
    const sites = callSites(onResource, FRAMES_MAX);
    completions.set(resource, () => loop.fail(refusal(type, sites)));
  } else if (TIMER.test(type) || HANDLE.test(type)) loop.fail(refusal(type, callSites(onResource, FRAMES_MAX)));
};

const onPromise = (promise: Promise<unknown>, parent: Promise<unknown> | undefined): void => {
  const process = currentProcess();
  if (process === undefined || process.loop.state === 'ended') return;
  // An endless promise loop cannot be stopped by throwing from this hook, so make its next promise never settle.
  if (process.loop.countStep() !== null) divert(promise, NEVER);
  else if (parent === undefined) watchImport(process, promise, onPromise);
};

const resourceHook = createHook({ init: onResource, before: () => void completions.get(executionAsyncResource())?.() });
let stopPromiseHook: (() => void) | null = null;
let scripts = 0;

/**
 * Runs a test body with the async hooks enabled. The hooks slow down all promises, so they are on only while a test
 * body runs.
 */
export const watchRealWork = async (runScript: () => Promise<void>): Promise<void> => {
  if (scripts++ === 0) {
    resourceHook.enable();
    stopPromiseHook = promiseHooks.onInit(onPromise) as () => void;
  }
  try {
    await runScript();
  } finally {
    if (--scripts === 0) {
      resourceHook.disable();
      stopPromiseHook?.();
    }
  }
};

/**
 * Detects real asynchronous work that a script starts through functions that are not simulated.
 *
 * Invariant: real work never races with simulated time. Time stands still for module loads, file access and the work of
 * native add-ons. Node's internal timers move to the simulated clock. Any other real work fails the run.
 */
import { AsyncResource, createHook, executionAsyncResource } from 'node:async_hooks';
import timers from 'node:timers';
import { promiseHooks } from 'node:v8';
import { ScenarioError } from '../../../../engine/core/errors.ts';
import { unsupportedError } from '../../runtime/unsupportedError.ts';
import {
  FILE_REQUEST,
  HANDLE,
  JOB,
  NODE_TYPES,
  TIMER,
  TIMER_FILE,
  WEB_CRYPTO_FILE,
  hasCallback,
} from '../../internals/asyncResources.ts';
import { callSites, withFrames } from '../../errors/callSites.ts';
import { currentProcess, resumeInScript, runOutsideScript, wakingProcess } from '../context.ts';
import type { ScriptProcess } from '../scriptProcess.ts';
import { adoptTimeout } from './nodeTimeouts.ts';
import { checkPromiseCreator } from './realLibraries.ts';

const FRAMES_MAX = 30;
/** Enough frames to find a promise's creator, which may be below the hook dispatcher and `new Promise`. */
const CREATOR_FRAMES = 3;
const NEVER = new Promise(() => {});

/** The action to run when each asynchronous resource calls back. */
const completions = new WeakMap<object, () => unknown>();
/** The process that has started each job of an add-on. Node.js calls an add-on back without a context. */
const addOnOwners = new WeakMap<object, ScriptProcess>();
/** The promises that were created while a module loaded, or by their callbacks. They may be settled at any time. */
const loaderPromises = new WeakSet<object>();

/** Makes `await promise` and `promise.then` use the result of `other` instead. */
export const divert = (promise: Promise<unknown>, other: Promise<unknown>): void =>
  // oxlint-disable-next-line unicorn/no-thenable
  void Object.assign(promise, { constructor: undefined, then: other.then.bind(other) });

const fileOf = (site: NodeJS.CallSite): string => site.getFileName() ?? '';

/** Returns an error that names the function of Node.js, or else `name`, and that carries the caller's stack. */
const refusal = (name: string, sites: readonly NodeJS.CallSite[], what: string, wayOut: string): Error => {
  const caller = sites.findIndex((site) => !/^node:|^$/.test(fileOf(site)));
  const call = NODE_TYPES.has(name) || TIMER.test(name) ? (sites[caller - 1]?.getFunctionName() ?? name) : name;
  const frames = sites.slice(caller).map((site) => `    at ${String(site)}`);
  return withFrames(unsupportedError(call, what, wayOut), frames);
};

const workRefusal = (type: string, sites: readonly NodeJS.CallSite[]): Error =>
  refusal(type, sites, 'real asynchronous work', 'use its synchronous form, mock it, or call it before simulate()');

const awaitWork = (loop: ScriptProcess['loop'], resource: object, errorOf: () => Error): void => {
  loop.waits.addWork(resource, errorOf);
  // An add-on may call back again, at a time that nothing waits for.
  completions.set(resource, () => loop.waits.endWork(resource) || (loop.state === 'asleep' && loop.fail(errorOf())));
};

/** Keeps simulated time still until the real callbacks that are due in Node's next iteration have run. */
export const awaitNextIteration = (loop: ScriptProcess['loop']): void => {
  const key = {};
  loop.waits.addWork(key, () => new ScenarioError("Node's event loop did not continue"));
  runOutsideScript(() => timers.setImmediate(() => loop.waits.endWork(key)));
};

const onTimer = (process: ScriptProcess, type: string, resource: object, sites: readonly NodeJS.CallSite[]): void => {
  const isNodes =
    sites
      .map(fileOf)
      .find((file) => !TIMER_FILE.test(file))
      ?.startsWith('node:') === true;
  if (isNodes) return type === 'Timeout' ? adoptTimeout(process, resource) : awaitNextIteration(process.loop);
  process.loop.fail(
    refusal(
      type,
      sites,
      'a real timer, which the caller has kept from before the simulation',
      "import 'faultline/test' before that library, and use sim.until() in place of vi.waitFor() and expect.poll()",
    ),
  );
};

/** Refuses a job of `crypto` before simulated time passes, unless it was synchronous. */
const onJob = (loop: ScriptProcess['loop'], type: string, job: object, sites: readonly NodeJS.CallSite[]): void => {
  const fail = (): void => void loop.fail(workRefusal(type, sites));
  completions.set(job, fail);
  if (sites.some((site) => fileOf(site) === WEB_CRYPTO_FILE)) fail();
  else loop.schedule(0, () => void (hasCallback(job) && fail()));
};

const onResource = (_id: number, type: string, _trigger: number, resource: object): void => {
  const process = type === 'PROMISE' || type === 'TickObject' ? undefined : currentProcess();
  if (process === undefined || process.loop.state === 'ended') return;
  const { loop } = process;
  const isAddOn = !NODE_TYPES.has(type) && !TIMER.test(type) && !(resource instanceof AsyncResource);
  if (isAddOn) addOnOwners.set(resource, process);
  if (isAddOn ? process.isLoading() : loop.waits.isLoading) {
    if (isAddOn || FILE_REQUEST.test(type) || HANDLE.test(type)) loop.waits.addLoadWork(resource);
    if (isAddOn || FILE_REQUEST.test(type)) completions.set(resource, () => loop.waits.endWork(resource));
    return;
  }
  if (FILE_REQUEST.test(type))
    return awaitWork(loop, resource, () => new ScenarioError('a file access did not finish'));
  if (!isAddOn && !TIMER.test(type) && !JOB.test(type) && !HANDLE.test(type)) return;
  const sites = callSites(onResource, FRAMES_MAX);
  if (isAddOn)
    awaitWork(loop, resource, () =>
      refusal(
        type,
        sites,
        'native add-ons that keep working in the background',
        'mock it, or use up(), which has real ports',
      ),
    );
  else if (TIMER.test(type)) onTimer(process, type, resource, sites);
  else if (JOB.test(type)) onJob(loop, type, resource, sites);
  else loop.fail(workRefusal(type, sites));
};

const onCallback = (): void => {
  const resource = executionAsyncResource();
  const owner = addOnOwners.get(resource);
  if (owner !== undefined) resumeInScript(owner);
  completions.get(resource)?.();
  const loop = currentProcess()?.loop;
  if (loop?.state === 'asleep' && loop.hooks.isRunning() && 'then' in resource && !loaderPromises.has(resource))
    loop.fail(
      new ScenarioError(
        'the body awaited a promise that real work has settled, such as another thread or a call from before the body. Simulated time does not wait for that; await it before simulate(), or mock it',
      ),
    );
};

const onPromise = (promise: Promise<unknown>, parent: Promise<unknown> | undefined): void => {
  const process = currentProcess();
  const waker = process === undefined && parent === undefined ? wakingProcess() : undefined;
  if (waker !== undefined) checkPromiseCreator(waker, callSites(onPromise, CREATOR_FRAMES));
  if (process === undefined || process.loop.state === 'ended') return;
  const { loop } = process;
  if (loop.waits.isLoading || loop.state === 'asleep') loaderPromises.add(promise);
  // An endless promise loop cannot be stopped by throwing from this hook, so make its next promise never settle.
  if (loop.countStep() !== null) divert(promise, NEVER);
  else if (parent === undefined && process.program === null) {
    const sites = callSites(onPromise, CREATOR_FRAMES);
    checkPromiseCreator(process, sites);
    loop.hooks.thread?.promiseCreated(process, promise, sites, onPromise);
  }
};

const resourceHook = createHook({ init: onResource, before: onCallback });

/**
 * Runs an event loop with the async hooks enabled. The hooks slow down all promises, so they are on only during a
 * run. Runs take turns, so only one does at a time.
 */
export const watchRealWork = async (runScript: () => Promise<void>): Promise<void> => {
  resourceHook.enable();
  const stopPromiseHook = promiseHooks.onInit(onPromise) as () => void;
  try {
    await runScript();
  } finally {
    resourceHook.disable();
    stopPromiseHook();
  }
};
